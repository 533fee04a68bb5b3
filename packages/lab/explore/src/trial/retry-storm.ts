import { fitsWorkers, isRetryStorm, type RetryAttempt } from '@hsmlab/operator-api'
import type { Call, RecordedCall } from '../plan/failure-modes.ts'

/** Ten attempts of this many workers stay below the capacity of a recording. */
const WORKERS_MAX = 500
/** The calls of which a worker makes at least one: operations with a key, and AWS calls. */
const WORK = /^C_(?:(?:Sign|Verify|Encrypt|Decrypt)(?:Final)?|\w+Key(?:Pair)?)$|:/

/** `attempts`: how often the call failed. */
export type RetryStorm = Readonly<{ name: string; attempts: number }>

/** The failed calls with a name. An attempt of a new process begins with its C_Initialize, so that its set-up is not taken for a pause. */
const attemptsOf = (calls: ReadonlyArray<RecordedCall>, name: string): ReadonlyArray<RetryAttempt> => {
  let initializedAt: number | undefined
  const first = calls.findIndex((call) => call.name === name && call.struck === true)
  return calls.slice(first).flatMap((call) => {
    if (call.name === 'C_Initialize') initializedAt = call.atMicros
    if (call.name !== name || call.struck !== true) return []
    const atMicros = initializedAt ?? call.atMicros
    initializedAt = undefined
    return { atMicros, micros: call.atMicros + (call.micros ?? 0) - atMicros }
  })
}

/**
 * Finds a failing call that a worker retries many times without a pause. A program that fails once for each of many items does not retry,
 * so the limit grows with the number of such calls in the `clean` run. Workers may also share one login or lookup, which each of them
 * attempts while it fails, so the most frequent work of the clean run counts too. The result can change while the series goes on.
 */
export const retryStormIn = (
  calls: ReadonlyArray<RecordedCall>,
  clean: ReadonlyArray<Call>,
): RetryStorm | undefined => {
  const counts = new Map<string, number>()
  for (const { name } of clean) counts.set(name, Math.min(WORKERS_MAX, (counts.get(name) ?? 0) + 1))
  const items = Math.max(1, ...[...counts].map(([name, count]) => (WORK.test(name) ? count : 0)))
  for (const name of new Set(calls.filter(({ struck }) => struck === true).map((call) => call.name))) {
    const attempts = attemptsOf(calls, name)
    if (!fitsWorkers(attempts, items) && isRetryStorm(attempts, counts.get(name) ?? 1))
      return { name, attempts: attempts.length }
  }
  return undefined
}
