import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import { isReachable, isReachSettled } from '../cluster/reach.ts'
import { waitUntil } from '../cluster/waiters.ts'
import { closedFailure, unreachableFailure } from '../failure.ts'
import { ABSENT_MILLIS, CALL_MILLIS } from '../limits.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { isExcluded, isReady } from './hsm-sessions.ts'

/** Waits until every HSM is connected or has had enough time to connect. */
export const reachSettled = async ({ cluster }: ApplicationState): Promise<void> => {
  await waitUntil(cluster, () => isReachSettled(cluster), cluster.now + CALL_MILLIS)
}

/**
 * Returns the sessions on all reachable HSMs, for cluster-wide operations. Waits briefly for reconnecting HSMs, and fails after 10 s if no
 * HSM is reachable.
 */
export const sessionsWhere = async (
  application: ApplicationState,
  can: (application: ApplicationState, hsmSession: HsmSession) => boolean,
): Promise<E.Either<Rejection, readonly [HsmSession, ...ReadonlyArray<HsmSession>]>> => {
  const { cluster } = application
  if (application.closed) return E.left(closedFailure)
  const deadline = cluster.now + CALL_MILLIS
  await reachSettled(application)
  const usable = (): ReadonlyArray<HsmSession> =>
    application.hsmSessions.filter((hsmSession) => can(application, hsmSession))
  await waitUntil(cluster, () => application.closed || usable().length > 0, deadline)

  const isAwaited = (hsmSession: HsmSession): boolean =>
    isReachable(hsmSession.link) &&
    !can(application, hsmSession) &&
    !(can === isReady && isExcluded(application, hsmSession))
  await waitUntil(
    cluster,
    () => !application.hsmSessions.some(isAwaited),
    Math.min(deadline, cluster.now + ABSENT_MILLIS),
  )
  const [first, ...others] = usable()
  if (application.closed) return E.left(closedFailure)
  return first === undefined ? E.left(unreachableFailure(application.cluster)) : E.right([first, ...others])
}
