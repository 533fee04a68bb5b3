import { isObject, parseJson, visible } from '@hsmlab/base'
import type { Colour } from '../colour.ts'

/** Parses a JSON log line. `undefined`: the line is plain text, such as crash output. */
const membersOf = (line: string): Readonly<Record<string, unknown>> | undefined => {
  const value: unknown = parseJson(line)
  return isObject(value) ? value : undefined
}

/** Returns the ISO 8601 time of a line, or an empty string. */
export const timeOf = (line: string): string => {
  const time = membersOf(line)?.['time']
  return typeof time === 'string' ? time : ''
}

const valueText = (value: unknown): string => {
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  return visible(/^[^\s"=]+$/.test(text) ? text : JSON.stringify(text))
}

const LEVEL_WIDTH = 5

const levelText = (level: unknown, colour: Colour): string => {
  const text = visible(typeof level === 'string' ? level : '').padEnd(LEVEL_WIDTH)
  if (level === 'error') return colour.bad(text)
  return level === 'warn' ? colour.strong(text) : colour.faint(text)
}

/**
 * `2026-01-31T12:00:00.000Z info  the HSM serves  hsmId=hsm-… position=8`. Lines that are not JSON are unchanged.
 * Control characters are escaped, because a log may hold text of any client.
 */
export const readableLine = (line: string, colour: Colour): string => {
  const members = membersOf(line)
  if (members === undefined) return visible(line)
  const { time, level, message, service, ...fields } = members
  const named = Object.entries(fields).map(([name, value]) => `${visible(name)}=${valueText(value)}`)
  const parts = [
    colour.faint(valueText(time ?? '-')),
    levelText(level, colour),
    ...(typeof service === 'string' ? [`${visible(service)}:`] : []),
    visible(typeof message === 'string' ? message : ''),
  ]
  return `${parts.join(' ')}${named.length === 0 ? '' : `  ${colour.faint(named.join(' '))}`}`
}
