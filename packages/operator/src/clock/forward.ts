import * as E from 'fp-ts/lib/Either.js'
import type { Clock } from '@hsmlab/ports'
import type { DueWorkMethods, ResultOf, ServiceApi, WorkDone } from '@hsmlab/protocol/local'
import type { CallResult } from '../services.ts'

type DueTime = ResultOf<DueWorkMethods['dueTime']>

/** A service with scheduled work. `owner` is its name in error messages. */
export type DueWorkHandle = ServiceApi<DueWorkMethods> & Readonly<{ owner: string }>

/** Dates with work that one command goes through: those of a daily backup in ten years, which is made, expires and goes. */
const DATES_MAX = 11_000

/** The times of all owners. Left: one of them does not answer. */
export const timesOf = async (owners: ReadonlyArray<DueWorkHandle>): CallResult<ReadonlyArray<DueTime>> => {
  const times: DueTime[] = []
  for (const { owner, dueTime } of owners) {
    const answer = await dueTime()
    if (E.isRight(answer)) {
      times.push(answer.right)
      continue
    }
    const { code, message } = answer.left
    return E.left({ code, message: `The ${owner} does not answer, so the Region's time is not known. ${message}` })
  }
  return E.right(times)
}

/** The Region's time. An owner that was down while the time moved may be behind, until the next move. */
export const nowIn = (times: ReadonlyArray<DueTime>): number => Math.max(...times.map(({ nowMicros }) => nowMicros))

/** The earliest date of planned work after `afterMicros`. */
export const nextDateIn = (times: ReadonlyArray<DueTime>, afterMicros: number): number | undefined => {
  const dates = times.flatMap(({ nextDueMicros }) => nextDueMicros ?? []).filter((date) => date > afterMicros)
  return dates.length === 0 ? undefined : Math.min(...dates)
}

type Report = (work: WorkDone) => Promise<unknown>

/** Moves one owner, and tells of its work. Left: its time did not move. */
const moveOne = async (
  { owner, dueTime, forwardTo }: DueWorkHandle,
  atMicros: number,
  report: Report,
): CallResult<void> => {
  const done = await forwardTo({ atMicros })
  if (E.isLeft(done)) return done
  for (const text of done.right.done) await report({ atMicros, text })
  const reached = await dueTime()
  if (E.isLeft(reached)) return reached
  if (reached.right.nowMicros >= atMicros) return E.right(undefined)
  return E.left({
    code: 'TimeNotMoved',
    message: `The ${owner} cannot write its log, so its time has not moved. Repeat the command when it can.`,
  })
}

/**
 * Moves the time of all owners forward by `byMicros`. They go to the earliest date of planned work, then to the next one, and
 * at last to the goal, so that all work is done in the order of its dates. `report` gets each piece; `isWanted` false ends the
 * command at the date that was reached. Answers whether that is the goal.
 */
export const forward = async (
  clock: Pick<Clock, 'monotonicMillis'>,
  owners: ReadonlyArray<DueWorkHandle>,
  byMicros: number,
  report: Report,
  isWanted: () => boolean = () => true,
): CallResult<boolean> => {
  let times = await timesOf(owners)
  if (E.isLeft(times)) return times
  const startMillis = clock.monotonicMillis()
  const start = nowIn(times.right)
  let reached = Math.min(...times.right.map(({ nowMicros }) => nowMicros))
  for (let dates = 0; dates < DATES_MAX && isWanted(); dates += 1) {
    // The time goes on while the work is done.
    const goal = start + byMicros + Math.round((clock.monotonicMillis() - startMillis) * 1000)
    // Work that could not be done at its date does not hold up the time: its owner tries it again.
    reached = Math.min(nextDateIn(times.right, reached) ?? goal, goal)
    for (const owner of owners) {
      const moved = await moveOne(owner, reached, report)
      if (E.isLeft(moved)) return moved
    }
    if (reached === goal) return E.right(true)
    times = await timesOf(owners)
    if (E.isLeft(times)) return times
  }
  return E.right(false)
}
