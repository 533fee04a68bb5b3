import * as E from 'fp-ts/lib/Either.js'
import type { CallResult, DueWorkMethods, ResultOf, ServiceApi, WorkDone } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'

type DueTime = ResultOf<DueWorkMethods['dueTime']>

/** A service with scheduled work. `owner` is its name in error messages. */
export type DueWorkHandle = ServiceApi<DueWorkMethods> & Readonly<{ owner: string }>

/** The maximum number of due dates per command. It allows for ten years of daily backups, each created, expired and deleted. */
const DATES_MAX = 11_000

/** The current time of each service. Left: a service is unreachable. */
export const timesOf = async (owners: ReadonlyArray<DueWorkHandle>): CallResult<ReadonlyArray<DueTime>> => {
  const times: DueTime[] = []
  for (const { owner, dueTime } of owners) {
    const answer = await dueTime()
    if (E.isRight(answer)) {
      times.push(answer.right)
      continue
    }
    const { code, message } = answer.left
    return E.left({ code, message: `The Region's time is not known without the ${owner}: ${message}` })
  }
  return E.right(times)
}

/** The Region's time. A service that was down while the time advanced may lag until the next advance. */
export const nowIn = (times: ReadonlyArray<DueTime>): number => Math.max(...times.map(({ nowMicros }) => nowMicros))

/** The earliest date of planned work after `afterMicros`. */
export const nextDateIn = (times: ReadonlyArray<DueTime>, afterMicros: number): number | undefined => {
  const dates = times.flatMap(({ nextDueMicros }) => nextDueMicros ?? []).filter((date) => date > afterMicros)
  return dates.length === 0 ? undefined : Math.min(...dates)
}

type Report = (work: WorkDone) => Promise<unknown>

/** Advances one service's time, and reports its completed work. Left: the time did not advance. */
const moveOne = async (
  { owner, dueTime, forwardTo }: DueWorkHandle,
  { atMicros, aheadMicros }: Readonly<{ atMicros: number; aheadMicros: number }>,
  report: Report,
): CallResult<void> => {
  const done = await forwardTo({ atMicros, aheadMicros })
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
 * Advances the time of all services by `byMicros`, one due date at a time, so that all work runs in date order. `report` receives each
 * completed item. If `isWanted` returns false, the command stops at the current date. Returns whether the target time was reached.
 */
export const forward = async (
  clock: Pick<Clock, 'monotonicMillis' | 'wallMicros'>,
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
    // Real time passes while the work runs.
    const goal = start + byMicros + Math.round((clock.monotonicMillis() - startMillis) * 1000)
    // Work that failed at its due date does not block the advance: its service retries it.
    reached = Math.min(nextDateIn(times.right, reached) ?? goal, goal)
    const step = { atMicros: reached, aheadMicros: reached - clock.wallMicros() }
    for (const owner of owners) {
      const moved = await moveOne(owner, step, report)
      if (E.isLeft(moved)) return moved
    }
    if (reached === goal) return E.right(true)
    times = await timesOf(owners)
    if (E.isLeft(times)) return times
  }
  return E.right(false)
}
