import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import { sleep } from '@hsmlab/ports'
import type { ClientResult } from '../api.ts'
import { anyAlive, isReachSettled } from '../cluster/reach.ts'
import { waitUntil } from '../cluster/waiters.ts'
import {
  availabilityFailure,
  availabilityMessage,
  holdersUnreachableFailure,
  noSuchObjectFailure,
  outcomeUnknownFailure,
  unreachableFailure,
} from '../failure.ts'
import { CALL_MILLIS, LOOK_UP_WAIT_MILLIS } from '../limits.ts'
import type { AskResult } from '../link/ask.ts'
import type { ApplicationState, Link, HsmSession } from '../state.ts'
import { chooseHsm } from './choose-hsm.ts'
import { findHolders, isShort, type Purpose } from './find-holders.ts'
import { removeHolder } from './placements.ts'

/**
 * Waits until the HSMs that have the key are known, and checks that there are enough of them. For a `use`, an earlier check of the
 * application suffices. A change needs enough HSMs now.
 */
export const findTokenKey = async (
  application: ApplicationState,
  handle: KeyHandle,
  deadline: number,
  purpose: Purpose = 'change',
): Promise<E.Either<Rejection, ReadonlyArray<Link>>> => {
  const { cluster } = application
  await waitUntil(cluster, () => anyAlive(cluster) && isReachSettled(cluster), deadline)
  for (;;) {
    const found = await findHolders(application, handle, purpose)
    if (found === 'absent') return E.left(noSuchObjectFailure)
    if (found === 'found') break
    if (found === 'out-of-reach' || cluster.now >= deadline || application.closed) {
      return E.left(holdersUnreachableFailure)
    }
    await sleep(cluster.env.clock, LOOK_UP_WAIT_MILLIS)
  }
  const placement = application.placements.get(handle)
  if (placement === undefined) return E.left(noSuchObjectFailure)
  if (isShort(application, handle, purpose)) {
    cluster.env.logger.log('error', availabilityMessage(handle))
    return E.left(availabilityFailure(handle))
  }
  return E.right(placement.holders)
}

export const checkKey = async (application: ApplicationState, handle: KeyHandle): ClientResult<void> => {
  const found = await findTokenKey(application, handle, application.cluster.now + CALL_MILLIS)
  return E.isLeft(found) ? found : E.right(undefined)
}

/**
 * Starts the change of a key on one HSM, which stamps the change. If that HSM lacks the key, the next holder gets the request. `unknown` is
 * the message for an unknown outcome.
 */
export const askFirstHolder = async <A>(
  application: ApplicationState,
  handle: KeyHandle,
  holders: ReadonlyArray<Link>,
  deadline: number,
  ask: (hsmSession: HsmSession) => Promise<AskResult<A>>,
  unknown: string,
): Promise<E.Either<Rejection, Readonly<{ hsmSession: HsmSession; answer: A }>>> => {
  const { cluster } = application
  const tried: Link[] = []
  while (tried.length < holders.length) {
    let hsmSession: HsmSession | undefined
    const isChosen = (): boolean => (hsmSession = chooseHsm(application, holders, tried)) !== undefined
    if (!(await waitUntil(cluster, isChosen, deadline)) || hsmSession === undefined)
      return E.left(unreachableFailure(application.cluster))
    const answer = await ask(hsmSession)
    if (E.isRight(answer)) return E.right({ hsmSession, answer: answer.right })
    const { failure, fate } = answer.left
    if (fate === 'unknown') return E.left(outcomeUnknownFailure(application.cluster, unknown, failure))
    const isNotThere = failure._tag === 'CKR_OBJECT_HANDLE_INVALID' || failure._tag === 'CKR_KEY_HANDLE_INVALID'
    if (fate === 'refused' && !isNotThere) return E.left(failure)
    if (isNotThere) removeHolder(application, handle, hsmSession.link)
    tried.push(hsmSession.link)
  }
  return E.left(noSuchObjectFailure)
}
