import type { NoticedLoss } from './open-use-log.ts'

// oxlint-disable-next-line no-restricted-globals -- Only the calendar is used, never the clock.
const timeOf = (micros: number): string => new Date(Math.floor(micros / 1000)).toISOString()

/** Describes which uses may be missing, when the loss was detected, and its cause. */
export const usesLossText = ({ atMicros, why, records, fromMicros, toMicros, keptIn }: NoticedLoss): string => {
  const period =
    fromMicros === 0 ? `before ${timeOf(toMicros)}` : `between ${timeOf(fromMicros)} and ${timeOf(toMicros)}`
  const lost = records === 0 ? '' : ` (${records} ${records === 1 ? 'record' : 'records'} lost)`
  const kept = keptIn === '' ? [] : [`  The damaged log is kept in ${keptIn}`]
  return [`Uses of keys ${period} may be missing${lost}.`, `  Noticed at ${timeOf(atMicros)}. ${why}`, ...kept].join(
    '\n',
  )
}
