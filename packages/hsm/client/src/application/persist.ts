import * as E from 'fp-ts/lib/Either.js'
import type { CkrName } from '@hsmlab/pkcs11'
import { byRule } from '@hsmlab/ports'
import { waitUntil } from '../cluster/waiters.ts'
import { connectionLostFailure, unreachableFailure } from '../failure.ts'
import { CALL_MILLIS, RECONNECT_MILLIS, SESSIONS_LOST_MAX, THROTTLED } from '../limits.ts'
import { type AskResult, type AskOptions, unsent } from '../link/ask.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import type { ExcessCall } from '../throttle-fault.ts'
import { restoreSession } from './present-password.ts'
import { dropSession, isExcluded, isReady } from './hsm-sessions.ts'
import { waitsThrottled } from './throttled.ts'

const SESSION_ENDED: ReadonlyArray<CkrName> = ['CKR_SESSION_HANDLE_INVALID', 'CKR_SESSION_CLOSED']

export type Persistence = Readonly<{
  /** The client gives up when the HSM has been unresponsive for this many milliseconds. */
  silenceTimeout: number
  /** True when the request can be sent. Default: when the session has the login of the application. */
  canSend?: (application: ApplicationState, hsmSession: HsmSession) => boolean
  /** Milliseconds for all attempts together; default 10 s. */
  within?: number
  /** The program's call succeeds even if this request fails, so a retry is no leniency. */
  isOptional?: true
  excess?: ExcessCall | undefined
}>

/**
 * Retries a request on one HSM after a lost session, a lost channel, throttling or a missing reply. A change keeps its command id, so it is
 * applied only once. A strict application retries only after throttling.
 */
export const persist = async <A>(
  application: ApplicationState,
  hsmSession: HsmSession,
  { silenceTimeout, canSend = isReady, within = CALL_MILLIS, isOptional, excess }: Persistence,
  attempt: (hsmSession: HsmSession, options: Required<AskOptions>) => Promise<AskResult<A>>,
): Promise<AskResult<A>> => {
  const { cluster, strictness } = application
  const givesUp = strictness.enforces('repeated-request')
  const { link } = hsmSession
  const deadline = cluster.now + within
  let last: AskResult<A> = unsent(unreachableFailure(application.cluster))
  let throttled = 0
  let sessionsLost = 0
  let wasLost = false
  const isHopeless = (): boolean =>
    application.closed ||
    link.closed ||
    link.silence > silenceTimeout ||
    (canSend === isReady && isExcluded(application, hsmSession))

  for (;;) {
    await waitUntil(cluster, () => canSend(application, hsmSession) || isHopeless(), deadline)
    if (application.closed || !canSend(application, hsmSession) || cluster.now >= deadline) return last
    const { session } = hsmSession
    const answer = await attempt(hsmSession, {
      session,
      silenceTimeout: givesUp ? RECONNECT_MILLIS : silenceTimeout,
      within: deadline - cluster.now,
      excess,
    })
    if (E.isRight(answer)) {
      if (wasLost && isOptional !== true) strictness.refuses('repeated-request')
      return answer
    }
    const { failure, fate } = answer.left
    if (failure.hsmReturn === THROTTLED) {
      if (!(await waitsThrottled(cluster, failure, throttled, excess))) return answer
      throttled += 1
    } else if (fate === 'refused' && SESSION_ENDED.includes(failure._tag) && sessionsLost < SESSIONS_LOST_MAX) {
      sessionsLost += 1
      wasLost = true
      if (hsmSession.session === session) dropSession(hsmSession)
      void restoreSession(application, hsmSession)
      if (givesUp) return E.left({ failure: byRule('repeated-request', connectionLostFailure), fate })
    } else if (fate === 'unknown') {
      if (givesUp) return E.left({ failure: byRule('repeated-request', connectionLostFailure), fate })
      last = answer
      wasLost = true
    } else {
      return answer
    }
  }
}

/** Like `persist`, for a cryptographic operation, which the fault `throttle` can affect. */
export const persistCrypto: typeof persist = (application, hsmSession, persistence, attempt) => {
  const excess = application.cluster.env.throttle?.begin(application)
  application.cluster.env.noteHsmOfCall?.()?.(hsmSession.link.member.hsmId, 'operation')
  const answer = persist(application, hsmSession, { ...persistence, excess }, attempt)
  return excess === undefined ? answer : answer.finally(excess.end)
}
