import type { StateLog } from '@hsmlab/event-store'
import type { HasClock, HasLogger } from '@hsmlab/ports'

/** A service's scheduled tasks. Dates are microseconds of the Region's time. */
export type DueTasks = Readonly<{
  /** The date of the next task, or `undefined` if none is scheduled. Called after every change, unless `wakeAt` is given. */
  nextDue: () => number | undefined
  /** The date at which to call `run`, for a service whose `nextDue` is slow. */
  wakeAt?: () => number | undefined
  /** After the Region's time was moved, these tasks run before those of other services. */
  runsFirst?: boolean
  /** Runs the tasks that are due, and returns one sentence for each. Tasks that are still due afterwards are retried. */
  run: () => Promise<ReadonlyArray<string>>
}>

/** The timer that runs the due work of one service, one run at a time. */
export interface DueRunner {
  readonly nextDue: () => number | undefined
  readonly runsFirst: boolean
  /** Runs the due tasks immediately, after the Region's time was moved. */
  readonly run: () => Promise<ReadonlyArray<string>>
  /** Starts the timer, and reschedules it as the state changes. */
  readonly start: () => void
  readonly close: () => Promise<void>
}

/** The longest timer delay. For a later date, the timer is set again when it fires. */
const WAIT_MILLIS_MAX = 3_600_000
const RETRY_MILLIS = 1000

type Env = HasClock & HasLogger & Readonly<{ now: () => number }>
type Log = Pick<StateLog<unknown, unknown>, 'onDurable' | 'settled'>

/** `title` names the service in log lines. */
export const dueRunner = ({ clock, logger, now }: Env, title: string, log: Log, tasks: DueTasks): DueRunner => {
  const wakeAt = tasks.wakeAt ?? tasks.nextDue
  let timer: Readonly<{ date: number; cancel: () => void }> | undefined
  let [isStarted, isClosed] = [false, false]
  let queue: Promise<unknown> = Promise.resolve()

  const runDue = async (): Promise<ReadonlyArray<string>> => {
    if (isClosed || !(await log.settled())) return []
    const done = await tasks.run()
    for (const sentence of done) logger.log('info', `${title}: work was due`, { done: sentence })
    return done
  }
  const run = (): Promise<ReadonlyArray<string>> => {
    const next = queue.then(runDue)
    queue = next.catch(() => undefined).then(() => plan(RETRY_MILLIS))
    return next
  }
  const wake = (date: number): void => {
    timer = undefined
    if (date > now()) return plan(0)
    run().catch((cause: unknown) =>
      logger.log('error', `${title}: due work failed, trying again`, { cause: String(cause) }),
    )
  }
  /** `overdueMillis` is the delay for tasks that are already due. */
  const plan = (overdueMillis: number): void => {
    timer?.cancel()
    timer = undefined
    const date = isStarted && !isClosed ? wakeAt() : undefined
    if (date === undefined) return
    const millis = Math.ceil((date - now()) / 1000)
    const cancel = clock.after(millis > 0 ? Math.min(millis, WAIT_MILLIS_MAX) : overdueMillis, () => wake(date))
    timer = { date, cancel }
  }

  return {
    nextDue: tasks.nextDue,
    runsFirst: tasks.runsFirst === true,
    run,
    start: () => {
      isStarted = true
      log.onDurable(() => {
        if (wakeAt() !== timer?.date) plan(0)
      })
      plan(0)
    },
    close: async () => {
      isClosed = true
      timer?.cancel()
      await queue
    },
  }
}
