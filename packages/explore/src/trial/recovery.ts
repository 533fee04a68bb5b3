import { NO_ANSWER, OK, type Result } from '@hsmlab/scenario/engine'
import type { Lab } from './lab.ts'

/** The milliseconds that a program gets to recover, and how many requests in a row must then succeed. */
export type RecoveryLimits = Readonly<{ recovery: number; successes: number }>

type Requests = Pick<Lab, 'now' | 'pause'> &
  Readonly<{ send: () => Promise<Result>; hasExited: () => boolean; signal: AbortSignal }>

const PAUSE_MILLIS = 100
const FAILURES_MIN = 10

/**
 * Sends requests until enough succeed in a row, because a pool or a worker may still be broken. Each session of a pool may fail once, so
 * the test ends only after several failures, however slow the machine is. Resolves to the last failure if the program does not recover.
 */
export const untilServing = async (
  requests: Requests,
  { recovery, successes }: RecoveryLimits,
): Promise<Result | undefined> => {
  const { send, hasExited, now, pause, signal } = requests
  const end = now() + recovery
  for (let inARow = 0, failures = 0; inARow < successes;) {
    const result = await send()
    inARow = result.code === OK ? inARow + 1 : 0
    if (inARow > 0) continue
    failures += 1
    const isLate = now() > end && (failures >= Math.min(successes, FAILURES_MIN) || result.code === NO_ANSWER)
    if (isLate || hasExited() || signal.aborted) return result
    await pause(PAUSE_MILLIS, signal)
  }
  return undefined
}
