import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { Mechanism } from '@hsmlab/pkcs11'
import { waitUntil } from '../cluster/stir.ts'
import { connectionLostFailure, noSuchKeyFailure, unreachableFailure } from '../failure.ts'
import type { ClientResult } from '../face.ts'
import { ABSENT_MILLIS, CALL_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState, Link, SessionSlot } from '../state.ts'
import { chooseSlot } from './choose-slot.ts'
import { doubtHolder, holdersOfAll } from './holders-of-all.ts'
import { persist } from './persist.ts'

/**
 * Wraps one key under another on an HSM that holds both. If the HSM gives no answer, another one gets the request,
 * because wrapping changes nothing, unless calls do not fail over.
 */
export const wrapKey = async (
  application: ApplicationState,
  wrappingHandle: KeyHandle,
  mechanism: Mechanism,
  handle: KeyHandle,
): ClientResult<Uint8Array> => {
  const { cluster } = application
  const deadline = cluster.now + CALL_MILLIS
  const request = { handle, wrappingHandle, mechanism }
  const tried: Link[] = []
  let last = unreachableFailure(application.cluster)
  while (cluster.now < deadline) {
    const holders = await holdersOfAll(application, [wrappingHandle, handle], deadline)
    if (E.isLeft(holders)) return holders
    let slot: SessionSlot | undefined
    const isChosen = (): boolean => (slot = chooseSlot(application, holders.right, tried)) !== undefined
    const isTried = holders.right?.every((link) => tried.includes(link)) === true
    if (isTried || !(await waitUntil(cluster, isChosen, deadline)) || slot === undefined) break
    const answer = await persist(application, slot, { silenceTimeout: ABSENT_MILLIS }, ({ link }, options) =>
      ask(cluster, link, 'wrapKey', request, options),
    )
    if (E.isRight(answer)) return answer
    const { failure, fate } = answer.left
    const isNotThere = failure._tag === 'CKR_OBJECT_HANDLE_INVALID'
    if (fate === 'refused' && !isNotThere && failure._tag !== 'CKR_DEVICE_ERROR') return E.left(failure)
    if (!application.failsOver && fate !== 'unsent' && !isNotThere) {
      return E.left(fate === 'unknown' ? connectionLostFailure : failure)
    }
    tried.push(slot.link)
    last = isNotThere ? noSuchKeyFailure : failure
    if (isNotThere) doubtHolder(application, [wrappingHandle, handle], slot.link)
  }
  return E.left(last)
}
