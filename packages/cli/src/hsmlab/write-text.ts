import type { Writable } from 'node:stream'
import { parseJson } from '@hsmlab/event-sourcing'
import { visibleJson, visibleLines } from '@hsmlab/user-files'
import { withRealCodes } from './colour.ts'

/** Prepares text for a terminal: only line feeds and hsmlab's own codes take effect. A JSON document keeps its values. */
export const terminalText = (text: string): string => {
  const escaped = visibleLines(text)
  if (escaped !== text && parseJson(text) !== undefined) return visibleJson(text)
  return withRealCodes(escaped)
}

/** All text for people is written here, because labels, names and the output of programs can contain any character. */
export const writeText = (stream: Pick<Writable, 'write'>, text: string): void => void stream.write(terminalText(text))
