import { isoTimeText, spanText } from '@hsmlab/audit'
import { isoTime } from '@hsmlab/base'

/** A moment on the Region's clock, which is `aheadMicros` ahead of the machine's. */
type UsedMoment = Readonly<{ atMicros: number; aheadMicros?: number | undefined }>

const MINUTE_MICROS = 60_000_000

/** Empty unless the moment lies in the future. */
const distanceText = ({ atMicros, aheadMicros = 0 }: UsedMoment): string =>
  spanText(Math.max(0, atMicros - aheadMicros - Date.now() * 1000))

export const isFuture = (moment: UsedMoment): boolean => distanceText(moment) !== ''

/** The local time of this process with its offset, in a form that `--at` accepts. */
const localText = (atMicros: number): string => {
  const minutes = -Math.round(new Date(atMicros / 1000).getTimezoneOffset())
  const offset = `${minutes < 0 ? '-' : '+'}${isoTime(Math.abs(minutes) * MINUTE_MICROS).slice(11, 16)}`
  return `${isoTime(atMicros + minutes * MINUTE_MICROS).slice(0, 19)}${offset}`
}

/** The warning for a moment in the future. East of UTC, its usual cause is a local time without an offset. */
export const futureNotes = (moment: UsedMoment): ReadonlyArray<string> => {
  if (!isFuture(moment)) return []
  const offset = localText(moment.atMicros).slice(-6)
  const fix = offset === '+00:00' ? '' : ` A time without an offset is in UTC. For local time, append ${offset}.`
  return [`This time is ${distanceText(moment)} in the future. The logs end at the present.${fix}`]
}

/** The heading of a view of an earlier state. */
export const momentText = (moment: UsedMoment): string =>
  [`At ${isoTimeText(moment.atMicros)} (UTC), local time ${localText(moment.atMicros)}`, ...futureNotes(moment)].join(
    '\n',
  )
