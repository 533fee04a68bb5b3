import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import { isReachable, isReachSettled } from '../cluster/reach.ts'
import { waitUntil } from '../cluster/stir.ts'
import { closedFailure, unreachableFailure } from '../failure.ts'
import { ABSENT_MILLIS, CALL_MILLIS } from '../limits.ts'
import type { ApplicationState, SessionSlot } from '../state.ts'
import { isLeftOut, isReady } from './slots.ts'

/** Waits until every HSM is connected or has had enough time for it. */
export const reachSettled = async ({ cluster }: ApplicationState): Promise<void> => {
  await waitUntil(cluster, () => isReachSettled(cluster), cluster.now + CALL_MILLIS)
}

/**
 * The sessions on all reachable HSMs, for operations on the whole cluster. It waits briefly for returning HSMs. Without
 * any HSM it fails after 10 s.
 */
export const slotsThat = async (
  application: ApplicationState,
  can: (application: ApplicationState, slot: SessionSlot) => boolean,
): Promise<E.Either<Rejection, ReadonlyArray<SessionSlot>>> => {
  const { cluster } = application
  if (application.closed) return E.left(closedFailure)
  const deadline = cluster.now + CALL_MILLIS
  await reachSettled(application)
  const usable = (): ReadonlyArray<SessionSlot> => application.slots.filter((slot) => can(application, slot))
  await waitUntil(cluster, () => application.closed || usable().length > 0, deadline)

  const isAwaited = (slot: SessionSlot): boolean =>
    isReachable(slot.link) && !can(application, slot) && !(can === isReady && isLeftOut(application, slot))
  await waitUntil(cluster, () => !application.slots.some(isAwaited), Math.min(deadline, cluster.now + ABSENT_MILLIS))
  const found = usable()
  if (application.closed) return E.left(closedFailure)
  return found.length === 0 ? E.left(unreachableFailure(application.cluster)) : E.right(found)
}
