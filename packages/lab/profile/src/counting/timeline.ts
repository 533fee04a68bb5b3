import { type CallCounts, emptyInterval, type Interval, widerIntervals } from '@hsmlab/operator-api'
import type { CallKind } from './call-kind.ts'

const INTERVALS_MAX = 200

export interface Timeline {
  readonly add: (atMicros: number, kind: CallKind | 'failed', held: Pick<Interval, 'sessions' | 'sessionKeys'>) => void
  readonly finish: () => Pick<CallCounts, 'intervalMicros' | 'intervals'>
}

/** Counts calls over time. The intervals double in length whenever there are too many. */
export const timeline = (): Timeline => {
  let intervalMicros = 1000
  let intervals = new Map<number, { -readonly [Name in keyof Interval]: number }>()
  return {
    add: (atMicros, kind, { sessions, sessionKeys }) => {
      const start = atMicros - (atMicros % intervalMicros)
      const interval = intervals.getOrInsertComputed(start, () => ({ ...emptyInterval(start) }))
      interval[kind] += 1
      interval.sessions = Math.max(interval.sessions, sessions)
      interval.sessionKeys = Math.max(interval.sessionKeys, sessionKeys)
      while (intervals.size > INTERVALS_MAX) {
        intervalMicros *= 2
        intervals = new Map(
          widerIntervals(intervals.values(), intervalMicros).map((each) => [each.atMicros, { ...each }]),
        )
      }
    },
    finish: () => ({ intervalMicros, intervals: widerIntervals(intervals.values(), intervalMicros) }),
  }
}
