import { countText, isoTime } from '@hsmlab/base'

/** Formats a time in UTC as `2026-12-24 18:05:09`. */
export const timeText = (micros: number): string => isoTime(micros).slice(0, 19).replace('T', ' ')

const SPANS = [
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
] as const

/** Formats a duration, rounded to its two largest units: `8 days 1 hour`. */
export const spanText = (micros: number): string => {
  const largest = SPANS.findIndex(([, seconds]) => micros / 1_000_000 >= seconds)
  const [, precision] = SPANS[largest + 1] ?? ['second', 1]
  let rest = Math.round(micros / 1_000_000 / precision) * precision
  const parts: string[] = []
  for (const [unit, seconds] of SPANS) {
    const count = Math.floor(rest / seconds)
    rest -= count * seconds
    if (count > 0) parts.push(countText(count, unit))
  }
  return parts.join(' ')
}

/** The time of an action as precisely as it is known: to the second, or to the minute. */
export const knownTimeText = (micros: number, isMinute = false): string => timeText(micros).slice(0, isMinute ? 16 : 19)

/** The notice that the Region's clock was moved. The list is empty if it was not. */
export const clockNotes = ({
  aheadMicros = 0,
}: Readonly<{ aheadMicros?: number | undefined }>): ReadonlyArray<string> =>
  spanText(aheadMicros) === ''
    ? []
    : [
        `The clock was moved forward by ${spanText(aheadMicros)} (hsmlab clock forward). All times are on the moved clock.`,
      ]

export const EVERY_ACCOUNT = '*'

export const accountText = (account: string): string =>
  account === EVERY_ACCOUNT ? 'every account' : `account ${account}`
