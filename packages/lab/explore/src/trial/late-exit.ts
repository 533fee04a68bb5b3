/**
 * A server may exit in a long outage, so that its supervisor restarts it. Its calls do not show whether an exit was planned, so a late exit
 * is allowed unless a signal or the runtime's own output proves a crash.
 *
 * The number of failed calls does not make an exit late, because a retry loop turns one error into several calls. An exit is late if the server
 * has outlived a failure: it took another request after the first one with a failed call, or its background task made the call again.
 */

import type { ProgramCall } from '@hsmlab/operator-api'
import { type ExitEvidence, isOutageError, OK, type Result } from '@hsmlab/scenario/engine'

/** The requests that began after a call had failed: their results, and the number of failed calls before the first of them. */
type LaterRequests = Readonly<{ results: ReadonlyArray<Result>; failedBefore: number }>

type CallResult = Pick<ProgramCall, 'name' | 'result' | 'struck' | 'usesHsm' | 'isRetry'>

/** A server may stop itself with SIGTERM or SIGINT. A shell reports other signals as 128 + their number. */
const CRASH = /\b(?:SIG(?!TERM|INT)[A-Z]+|exit 13[24569])\b/
/** A program makes these calls also while it exits, and the end of its process does their work. */
export const CLEANS_UP = /^C_(?:Close|Logout|Finalize|DestroyObject|FindObjectsFinal)/

export const failedCallsIn = <A extends CallResult>(calls: ReadonlyArray<A>): ReadonlyArray<A> =>
  calls.filter((call) => (call.struck === true && call.result !== 'OK') || isOutageError(call))

/** `exit.text` contains the exit code or the signal. `idleNames`: the calls that the server makes without a request. */
export const isLateExit = (
  exit: Readonly<{ text: string }> & ExitEvidence,
  calls: ReadonlyArray<CallResult>,
  later: LaterRequests | undefined,
  idleNames: ReadonlyArray<string> = [],
): boolean => {
  const failed = failedCallsIn(calls)
  const first = failed[0]?.name ?? ''
  const isNew = ({ name, isRetry }: CallResult): boolean => isRetry !== true && !CLEANS_UP.test(name)
  const hasTakenRequest =
    later !== undefined &&
    (later.results.some(({ code }) => code === OK || code.startsWith('HTTP ')) ||
      failed.slice(later.failedBefore).some(isNew))
  const hasOutlived = idleNames.includes(first) ? failed.slice(1).some(isNew) : failed.length > 1 && hasTakenRequest
  return hasOutlived && exit.isUncaught !== true && !CRASH.test(exit.text)
}
