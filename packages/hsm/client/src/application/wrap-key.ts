import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { Mechanism } from '@hsmlab/pkcs11'
import { waitUntil } from '../cluster/waiters.ts'
import { connectionLostFailure, noSuchKeyFailure, unreachableFailure } from '../failure.ts'
import type { ClientResult } from '../api.ts'
import { lateKeyFailure } from '../key-sync-delay.ts'
import { ABSENT_MILLIS, CALL_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState, Link, HsmSession } from '../state.ts'
import { mayFailOver, withoutFailover } from './calls.ts'
import { chooseHsm } from './choose-hsm.ts'
import { forgetHolder, holdersOfAll } from './holders-of-all.ts'
import { persistCrypto } from './persist.ts'

/**
 * Wraps one key under another on an HSM that has both. Wrapping changes nothing, so with failover an unanswered request moves to another
 * HSM.
 */
export const wrapKey = async (
  application: ApplicationState,
  wrappingHandle: KeyHandle,
  mechanism: Mechanism,
  handle: KeyHandle,
  room: number | undefined,
): ClientResult<Uint8Array> => {
  const { cluster } = application
  const deadline = cluster.now + CALL_MILLIS
  const request = { handle, wrappingHandle, mechanism, room }
  const tried: Link[] = []
  let last = unreachableFailure(application.cluster)
  while (cluster.now < deadline) {
    const holders = await holdersOfAll(application, [wrappingHandle, handle], deadline)
    if (E.isLeft(holders)) return holders
    let hsmSession: HsmSession | undefined
    const isChosen = (): boolean => (hsmSession = chooseHsm(application, holders.right, tried)) !== undefined
    const isTried = holders.right?.every((link) => tried.includes(link)) === true
    if (isTried || !(await waitUntil(cluster, isChosen, deadline)) || hsmSession === undefined) break
    const late = lateKeyFailure(application, [wrappingHandle, handle], hsmSession.link)
    if (late !== undefined) return E.left(late)
    const answer = await persistCrypto(
      application,
      hsmSession,
      { silenceTimeout: ABSENT_MILLIS },
      ({ link }, options) => ask(cluster, link, 'wrapKey', request, options),
    )
    if (E.isRight(answer)) return answer
    const { failure, fate } = answer.left
    const isNotThere = failure._tag === 'CKR_OBJECT_HANDLE_INVALID'
    if (fate === 'refused' && !isNotThere && failure._tag !== 'CKR_DEVICE_ERROR') return E.left(failure)
    if (fate !== 'unsent' && !isNotThere && !mayFailOver(application)) {
      return withoutFailover(application, fate === 'unknown' ? connectionLostFailure : failure)
    }
    tried.push(hsmSession.link)
    last = isNotThere ? noSuchKeyFailure : failure
    if (isNotThere) forgetHolder(application, [wrappingHandle, handle], hsmSession.link)
  }
  return E.left(last)
}
