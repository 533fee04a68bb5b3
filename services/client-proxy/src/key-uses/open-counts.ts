import { type CountUse, isDenial, type KeyFunction, type KeyUser, type UseCounter } from '@hsmlab/client'
import { reasonOf, type Rejection } from '@hsmlab/pkcs11'
import type { Clock } from '@hsmlab/ports'
import { type Count, isOutage, type Miss, type Refusal, type RequestCount } from './events.ts'
import { openMisses } from './open-misses.ts'
import { openRequests } from './open-requests.ts'

type OpenCount = { -readonly [Name in keyof Count]: Count[Name] }

/** Uses that were dropped at the memory limit, starting in the minute `fromMicros`. */
export type DroppedUses = Readonly<{ uses: number; fromMicros: number }>

/** The counts that have not been written to the log yet. */
export interface OpenCounts extends Omit<UseCounter, 'disclose'> {
  /** Returns the counts and resets them. */
  readonly take: () => Readonly<{
    counts: ReadonlyArray<Count>
    misses: ReadonlyArray<Miss>
    requests: ReadonlyArray<RequestCount>
    dropped: DroppedUses | undefined
  }>
}

/** A count is written this long after its first use, or at the end of its minute. A kill -9 loses the unwritten counts. */
export const DUE_MILLIS = 2000
/** The maximum number of counts kept in memory while the log is not writable. */
export const OPEN_COUNTS_MAX = 50_000
/**
 * The maximum number of distinct reasons per key, user, program, operation and return code between two writes. Reasons may include lengths,
 * so they vary widely.
 */
export const REASONS_MAX = 4
export const REASON_LENGTH_MAX = 400
const OTHER_REASONS = 'Other reasons.'
const MINUTE_MICROS = 60_000_000

const SLOTS: Readonly<Record<KeyFunction, number>> = {
  sign: 0,
  verify: 1,
  encrypt: 2,
  decrypt: 3,
  wrap: 4,
  unwrap: 5,
  derive: 6,
}
const SLOTS_PER_KEY = 8

const shortReason = (refusal: Rejection): string => {
  const reason = reasonOf(refusal)
  if (reason.length <= REASON_LENGTH_MAX) return reason
  return `${reason.slice(0, REASON_LENGTH_MAX - 1).replace(/[\uD800-\uDBFF]$/, '')}…`
}

const storedRefusal = (failure: Rejection, reason: string): Refusal => {
  const refusal = { code: failure._tag, reason }
  return isOutage(refusal) === isDenial(failure) ? { ...refusal, isOutage: !isDenial(failure) } : refusal
}

/** The time from a first use until the write is due. It ends with the minute of its first use, at the latest. */
type Period = Readonly<{ minuteMicros: number; cancel: () => void }>

/** Counts in memory, and calls `onDue` when the counts should be written. No timer runs while there are no uses. */
export const openCounts = (clock: Clock, onDue: () => void): OpenCounts => {
  /** Counts in one entry differ only in the reason of their refusal. */
  const open = new Map<string, OpenCount[]>()
  let size = 0
  let dropped: DroppedUses | undefined
  let period: Period | undefined

  const beginPeriod = (): Period => {
    const now = clock.wallMicros()
    const minuteMicros = now - (now % MINUTE_MICROS)
    const millis = Math.min(DUE_MILLIS, Math.ceil((minuteMicros + MINUTE_MICROS - now) / 1000))
    const cancel = clock.after(millis, () => {
      period = undefined
      onDue()
    })
    return { minuteMicros, cancel }
  }

  /** Returns `undefined` if the limit of counts is reached. */
  const countFor = (
    minuteMicros: number,
    who: KeyUser,
    ...[operation, handle, refusal]: Parameters<CountUse>
  ): OpenCount | undefined => {
    const name = JSON.stringify([minuteMicros, who, operation, handle, refusal?._tag, refusal && isDenial(refusal)])
    const alike = open.get(name) ?? []
    const given = refusal && shortReason(refusal)
    const withReason = (wanted: string | undefined) => alike.find((each) => each.refusal?.reason === wanted)
    const reason = withReason(given) === undefined && alike.length >= REASONS_MAX ? OTHER_REASONS : given
    const known = withReason(reason)
    if (known !== undefined || size >= OPEN_COUNTS_MAX) return known
    const refused = refusal && reason !== undefined && { refusal: storedRefusal(refusal, reason) }
    const count = { minuteMicros, ...who, handle, operation, count: 0, ...refused }
    open.set(name, [...alike, count])
    size += 1
    return count
  }

  const misses = openMisses(clock, () => void (period ??= beginPeriod()))
  const requests = openRequests(clock, OPEN_COUNTS_MAX)
  const drop = ({ minuteMicros }: Period): void => {
    dropped = { uses: (dropped?.uses ?? 0) + 1, fromMicros: dropped?.fromMicros ?? minuteMicros }
  }

  return {
    missesOf: misses.of,
    record: (who, request, refusal) => {
      period ??= beginPeriod()
      if (!requests.add(who, request, storedRefusal(refusal, shortReason(refusal)))) drop(period)
    },
    of: (who) => {
      /** The counts of successful uses in `recentPeriod`. */
      const recent = new Map<number, OpenCount>()
      let recentPeriod: Period | undefined
      return (operation, handle, refusal) => {
        period ??= beginPeriod()
        if (recentPeriod !== period) recent.clear()
        recentPeriod = period
        const slot = handle * SLOTS_PER_KEY + SLOTS[operation]
        let count = refusal === undefined ? recent.get(slot) : undefined
        if (count === undefined) {
          count = countFor(period.minuteMicros, who, operation, handle, refusal)
          if (count !== undefined && refusal === undefined) recent.set(slot, count)
        }
        if (count === undefined) return drop(period)
        count.count += 1
        count.lastMicros = clock.wallMicros()
        count.firstMicros ??= count.lastMicros
      }
    },
    take: () => {
      const taken = { counts: [...open.values()].flat(), misses: misses.take(), requests: requests.take(), dropped }
      period?.cancel()
      open.clear()
      ;[period, dropped, size] = [undefined, undefined, 0]
      return taken
    },
  }
}
