/**
 * How the built-in clients and steps repeat a call, as AWS advises in "Application integration best practices": a bounded number of
 * attempts, with exponential backoff and jitter.
 *
 * A failed call may have taken effect. Each attempt is therefore told whether it is a repeat, and a repeated change first checks the state.
 */

import { pause } from '../ports/clock.ts'
import { NO_CONNECTION, OK, type Result } from './samples.ts'

/** Makes one attempt. Resolves to CKR_OK or an error code, which a colon and an explanation may follow. */
export type Attempt = (isRepeat: boolean) => Promise<string>

/** The waits between the attempts add up to between 2.1 and 4.3 s, which covers the time in which a client gives up a silent HSM. */
export const ATTEMPTS_MAX = 10
const FIRST_WAIT_MILLIS = 20
const WAIT_MILLIS_MAX = 1000
/** No attempt starts after this time. A call that waits its full 10 s for an HSM is still repeated once. */
export const RETRY_MILLIS_MAX = 15_000

const SESSION_LOST = /^CKR_(?:SESSION_HANDLE_INVALID|SESSION_CLOSED|USER_NOT_LOGGED_IN|OPERATION_ACTIVE)\b/
const HANDLE_LOST = /^CKR_(?:KEY|OBJECT)_HANDLE_INVALID\b/
const OF_HSM = /^CKR_(?:DEVICE_ERROR|DEVICE_REMOVED|TOKEN_NOT_PRESENT|FUNCTION_FAILED|GENERAL_ERROR)\b/
/** KMS reports a key store whose HSM does not answer as KMSInvalidStateException. */
const OF_AWS =
  /^(?:NoAnswer|HTTP 5\d\d|ServiceUnavailable\w*|InternalFailure|(?:KMSInternal|KMSInvalidState|KeyUnavailable|DependencyTimeout)Exception)\b/
/** PostgreSQL's classes for a lost connection, and for a server that stops or starts. */
const OF_DATABASE = /^SQLSTATE (?:08|57P)/

/** AWS refuses a throttled request before it has any effect. */
export const isThrottled = (code: string): boolean => /\bThrottling(?:Exception)?\b/.test(code)

/** Whether the next attempt needs a new session and login. */
export const isSessionLost = (code: string): boolean => SESSION_LOST.test(code)

/** Whether the next attempt must look its key up again. */
export const isHandleLost = (code: string): boolean => HANDLE_LOST.test(code)

/** Whether a later attempt may succeed. A wrong password or result is final. */
export const isTransient = (code: string): boolean =>
  code === NO_CONNECTION ||
  isThrottled(code) ||
  [SESSION_LOST, HANDLE_LOST, OF_HSM, OF_AWS, OF_DATABASE].some((form) => form.test(code))

export type RetryOptions = Readonly<{
  /** Ends the retries. */
  signal: AbortSignal
  /** By default `isTransient`. */
  mayRepeat?: (code: string) => boolean
  clock?: Readonly<{ now: () => number; pause: typeof pause }>
}>

/** Repeats `attempt` until it succeeds, fails for good, or reaches a limit. */
export const withRetries = async (attempt: Attempt, options: RetryOptions): Promise<Result> => {
  const { signal, mayRepeat = isTransient, clock = { now: () => performance.now(), pause } } = options
  const deadline = clock.now() + RETRY_MILLIS_MAX
  const retried: string[] = []
  for (;;) {
    const code = await attempt(retried.length > 0)
    const result = { code, ...(retried.length > 0 && { retried }) }
    if (code === OK || !mayRepeat(code) || retried.length + 1 === ATTEMPTS_MAX) return result
    const wait = Math.min(WAIT_MILLIS_MAX, FIRST_WAIT_MILLIS * 2 ** retried.length)
    await clock.pause((wait * (1 + Math.random())) / 2, signal)
    if (signal.aborted || clock.now() > deadline) return result
    retried.push(code)
  }
}
