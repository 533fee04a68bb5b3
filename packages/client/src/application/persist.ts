import * as E from 'fp-ts/lib/Either.js'
import type { CkrName } from '@hsmlab/pkcs11'
import { waitUntil } from '../cluster/stir.ts'
import { connectionLostFailure, unreachableFailure } from '../failure.ts'
import { CALL_MILLIS, RECONNECT_MILLIS, SESSIONS_LOST_MAX, THROTTLED } from '../limits.ts'
import { type Answer, type AskOptions, unsent } from '../link/ask.ts'
import type { ApplicationState, SessionSlot } from '../state.ts'
import { restoreSlot } from './present-password.ts'
import { dropSession, isLeftOut, isReady } from './slots.ts'
import { waitsThrottled } from './throttled.ts'

const SESSION_ENDED: ReadonlyArray<CkrName> = ['CKR_SESSION_HANDLE_INVALID', 'CKR_SESSION_CLOSED']

export type Persistence = Readonly<{
  /** Silence of the HSM, in milliseconds, after which the client gives up. */
  silenceTimeout: number
  /** True when the request can be sent. Default: when the session has the login of the application. */
  canSend?: (application: ApplicationState, slot: SessionSlot) => boolean
  /** Milliseconds for all attempts together; default 10 s. */
  within?: number
}>

/**
 * Repeats a request to one HSM until it answers: after a lost session or channel, after throttling, or after a missing
 * answer. A change keeps its command id, so it happens once. A strict application repeats it only after throttling.
 */
export const persist = async <A>(
  application: ApplicationState,
  slot: SessionSlot,
  { silenceTimeout, canSend = isReady, within = CALL_MILLIS }: Persistence,
  attempt: (slot: SessionSlot, options: Required<AskOptions>) => Promise<Answer<A>>,
): Promise<Answer<A>> => {
  const { cluster, strict } = application
  const { link } = slot
  const deadline = cluster.now + within
  let last: Answer<A> = unsent(unreachableFailure(application.cluster))
  let throttled = 0
  let sessionsLost = 0
  const isHopeless = (): boolean =>
    application.closed ||
    link.closed ||
    link.silence > silenceTimeout ||
    (canSend === isReady && isLeftOut(application, slot))

  for (;;) {
    await waitUntil(cluster, () => canSend(application, slot) || isHopeless(), deadline)
    if (application.closed || !canSend(application, slot) || cluster.now >= deadline) return last
    const { session } = slot
    const answer = await attempt(slot, {
      session,
      silenceTimeout: strict ? RECONNECT_MILLIS : silenceTimeout,
      within: deadline - cluster.now,
    })
    if (E.isRight(answer)) return answer
    const { failure, fate } = answer.left
    if (failure.hsmReturn === THROTTLED) {
      if (!(await waitsThrottled(cluster, failure, throttled))) return answer
      throttled += 1
    } else if (fate === 'refused' && SESSION_ENDED.includes(failure._tag) && sessionsLost < SESSIONS_LOST_MAX) {
      sessionsLost += 1
      if (slot.session === session) dropSession(slot)
      void restoreSlot(application, slot)
      if (strict) return E.left({ failure: connectionLostFailure, fate })
    } else if (fate === 'unknown') {
      if (strict) return E.left({ failure: connectionLostFailure, fate })
      last = answer
    } else {
      return answer
    }
  }
}
