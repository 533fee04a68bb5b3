import { countText, isoTime } from '@hsmlab/base'
import type { NoticedLoss } from './open-use-log.ts'

/** Describes which uses may be missing, when the loss was detected, and its cause. */
export const usesLossText = ({ atMicros, why, records, fromMicros, toMicros, keptIn }: NoticedLoss): string => {
  const period =
    fromMicros === 0 ? `before ${isoTime(toMicros)}` : `between ${isoTime(fromMicros)} and ${isoTime(toMicros)}`
  const lost = records === 0 ? '' : ` (${countText(records, 'record')} lost)`
  const kept = keptIn === '' ? [] : [`  The damaged log is kept in ${keptIn}`]
  return [`Uses of keys ${period} may be missing${lost}.`, `  Noticed at ${isoTime(atMicros)}. ${why}`, ...kept].join(
    '\n',
  )
}
