import { decodeRequestTimes, type SessionRequest, TIMES_ROW_OPERATION } from '@hsmlab/protocol'
import type { HsmAttempt } from '../calls/call-notes.ts'
import type { Link, Reply, Request } from '../state.ts'

/** Requests the HSM's timings for the next request in the frame. */
export const TIMES_ROW: SessionRequest = {
  requestId: 0,
  operation: TIMES_ROW_OPERATION,
  session: 0,
  body: new Uint8Array(0),
}

/** Limits the requests that wait for timings, because a failed HSM never sends them. */
const TIMED_MAX = 64

export const attemptOf = (request: Request): HsmAttempt | undefined =>
  request._tag === 'call' ? request.attempt : undefined

export const awaitTimes = ({ timed }: Link, { requestId }: Request, attempt: HsmAttempt): void => {
  if (timed.size >= TIMED_MAX) timed.clear()
  timed.set(requestId, attempt)
}

/** Stores the timings in a reply. Returns false if the reply is of another kind. */
export const storeTimes = ({ timed }: Link, { ckr, body }: Reply): boolean => {
  if (ckr !== TIMES_ROW_OPERATION) return false
  const received = decodeRequestTimes(body)
  const attempt = received && timed.get(received.requestId)
  if (received === undefined || attempt === undefined) return true
  attempt.atHsm = received.times
  timed.delete(received.requestId)
  return true
}
