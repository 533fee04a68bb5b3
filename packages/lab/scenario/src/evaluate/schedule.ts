/**
 * Converts the times of a scenario file to the times of its run.
 *
 * Late steps move the rest of the timeline. A window of an assertion must move with them, or it would miss the fault that it is about.
 * Adding the delay is not enough, because a step takes time itself, and calls may fail while it runs. So:
 *
 * 1. The time of a fault or an action means the moment at which that step began.
 * 2. Any other time is moved by the delay so far, and comes after the earlier steps and heals have taken effect.
 * 3. `for` counts real time, so a fault can end before the delayed steps. A window that starts within that fault starts within it still.
 */

import type { ScheduleMark } from '../ports/events.ts'
import type { Window } from './statistics.ts'

const actualTime = (schedule: ReadonlyArray<ScheduleMark>, time: number): number =>
  schedule.find(({ planned, begun }) => planned === time && begun !== undefined)?.begun ??
  schedule.reduce(
    (latest, { planned, reached, delay }) => (planned <= time ? Math.max(latest, reached, time + delay) : latest),
    time,
  )

/** The part of the run that `from` and `to` of an assertion mean. Without `to`, it includes the last calls, however late they end. */
export const actualWindow = (schedule: ReadonlyArray<ScheduleMark>, { from, to }: Partial<Window>): Window => ({
  from:
    from === undefined
      ? 0
      : schedule.reduce(
          (earliest, { faultAt = Infinity, planned, reached }) =>
            faultAt <= from && from < planned ? Math.min(earliest, reached - (planned - from)) : earliest,
          actualTime(schedule, from),
        ),
  to: to === undefined ? Infinity : actualTime(schedule, to),
})
