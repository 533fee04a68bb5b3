import type { SeenCall } from './evidence.ts'
import type { MissedCounts } from './statistics.ts'

/** Formats a duration of the Region's clock, rounded to seconds: `40 s`, `2 min`, `2 min 30 s`. */
export const minutes = (millis: number): string => {
  const all = Math.round(millis / 1000)
  if (all < 60) return `${all} s`
  return `${Math.floor(all / 60)} min${all % 60 === 0 ? '' : ` ${all % 60} s`}`
}

/** Formats a required share with the precision that it has in the scenario file. */
export const exactPercent = (share: number): string => `${Math.round(share * 1_000_000) / 10_000} %`

/** A measured share with one decimal, or more above 99.9 %. Never rounded up: 99.99999 % is not 100 %. */
export const percent = (share: number): string => {
  const steps = share > 0.999 ? 10_000 : 10
  return `${Math.floor(share * 100 * steps + 1e-9) / steps} %`
}

/** Describes the scheduled calls that were never sent. The text is appended to the number of sent calls. */
export const missedText = ({ whileFailing, behind }: MissedCounts): string =>
  (whileFailing === 0 ? '' : `; ${whileFailing} skipped while an earlier call was failing`) +
  (behind === 0 ? '' : `; ${behind} not sent, because the calls were too slow for the rate`)

/** Names a client in a sentence. The clients `command` and `request` stand for the user's own, from the command line. */
export const clientName = (name: string): string =>
  name === 'command' || name === 'request' ? `the ${name}` : `client ${name}`

/** A command is run. All other kinds of client make calls. */
export const unitOf = (kind: string | undefined): string => (kind === 'command' ? 'run' : 'call')

/** The result of a failed call or run: `CKR_DEVICE_ERROR`, `exit code 1`. */
export const codeText = (code: string): string => code.replace(/^exit (?=\d)/, 'exit code ')

const LISTED_NAMES_MAX = 5

export const listText = (names: ReadonlyArray<string>): string =>
  names.length <= LISTED_NAMES_MAX
    ? names.join(', ')
    : `${names.slice(0, LISTED_NAMES_MAX).join(', ')} and ${names.length - LISTED_NAMES_MAX} more`

export const timesText = (count: number): string => (count === 1 ? 'once' : `${count} times`)

/** Lists errors with their counts: `CKR_DEVICE_ERROR (3 times), exit code 1 (once)`. */
export const errorsText = (counts: Readonly<Record<string, number>>): string =>
  Object.entries(counts)
    .map(([code, count]) => `${codeText(code)} (${timesText(count)})`)
    .join(', ')

/** Describes the earlier attempts of a step. The text is appended to its result. */
export const retriesText = (retried: ReadonlyArray<string> = []): string =>
  retried.length === 0
    ? ''
    : ` (retried ${timesText(retried.length)}, after ${listText([...new Set(retried.map((code) => code.replace(/: .*/s, '')))])})`

/** The first sentence of a text, on one line. */
export const firstSentence = (text: string): string => text.split(/(?<=\.)\s/)[0]?.replaceAll(/\s+/g, ' ') ?? ''

/** A failed call, with hsmlab's reason. */
export const callText = ({ name, result, reason }: Pick<SeenCall, 'name' | 'result' | 'reason'>): string =>
  `${name} returned ${result}${reason === undefined ? '' : `: ${reason}`}`

/** A part of hsmlab's reason for an error that the fault `call` or `aws` has injected. */
export const INJECTED = 'asked for this error'
