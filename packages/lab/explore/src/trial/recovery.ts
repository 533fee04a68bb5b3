import { NO_ANSWER, OK, type Result } from '@hsmlab/scenario/engine'
import type { RecordedCall } from '../plan/failure-modes.ts'
import type { Lab } from './lab.ts'
import { CLEANS_UP } from './late-exit.ts'

/** The milliseconds in which most servers recover, and how many requests in a row must then succeed. */
export type RecoveryLimits = Readonly<{ recovery: number; successes: number }>

type Requests = Pick<Lab, 'now' | 'pause'> &
  Readonly<{ send: () => Promise<Result>; hasExited: () => boolean; signal: AbortSignal }>

/** `failure`: the last one, if the server does not recover. `isSlow`: it was still failing after `RecoveryLimits.recovery`. */
export type Recovery = Readonly<{ failure: Result | undefined; isSlow: boolean }>

/**
 * No server is reported as down before this time. It is longer than 60 s, for which the circuit breakers of Resilience4j and pybreaker stay
 * open by default.
 */
export const FULL_WAIT_MILLIS = 65_000
const PAUSE_MILLIS = 100
const FAILURES_MIN = 10
/** A long wait gives a server with a broken worker many chances of a lucky series, so it needs a longer series. */
const WHEN_SLOW = { pauseMillis: 500, successes: 30 }

/** The last call of each name, if it has failed with an error that it had before. They are in the order of `calls`. */
export const lastingErrorsIn = (calls: ReadonlyArray<RecordedCall>): ReadonlyArray<RecordedCall> => {
  const ended = calls.filter(({ name, result }) => result !== undefined && !CLEANS_UP.test(name))
  const byName = Map.groupBy(ended, ({ name }) => name)
  return ended.filter((call) => {
    const alike = byName.get(call.name) ?? []
    return (
      call === alike.at(-1) &&
      call.result !== 'OK' &&
      alike.some((each) => each !== call && each.result === call.result)
    )
  })
}

/**
 * Sends requests until enough succeed in a row, because a pool or a worker may still be broken. Each session of a pool may fail once, so
 * the test ends only after several failures, however slow the machine is. With `hasFullWait`, it lasts for at least `FULL_WAIT_MILLIS`.
 */
export const untilServing = async (
  { send, hasExited, now, pause, signal }: Requests,
  { recovery, successes }: RecoveryLimits,
  hasFullWait: boolean,
): Promise<Recovery> => {
  const begin = now()
  let isSlow = false
  for (let inARow = 0, failures = 0; inARow < Math.max(successes, isSlow ? WHEN_SLOW.successes : 0);) {
    const sentAfter = now() - begin
    const result = await send()
    inARow = result.code === OK ? inARow + 1 : 0
    if (inARow > 0) continue
    failures += 1
    isSlow ||= now() - begin > recovery && (failures >= Math.min(successes, FAILURES_MIN) || result.code === NO_ANSWER)
    const isOver = isSlow && (!hasFullWait || sentAfter > FULL_WAIT_MILLIS)
    if (isOver || hasExited() || signal.aborted) return { failure: result, isSlow }
    await pause(isSlow ? WHEN_SLOW.pauseMillis : PAUSE_MILLIS, signal)
  }
  return { failure: undefined, isSlow }
}
