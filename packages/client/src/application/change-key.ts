import * as E from 'fp-ts/lib/Either.js'
import type { KeyChange, KeyRecord } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import { rejection } from '@hsmlab/pkcs11'
import type { ReplyOf } from '@hsmlab/protocol'
import { outcomeUnknownFailure, sessionKeyLostFailure } from '../failure.ts'
import type { ClientResult } from '../api.ts'
import { ABSENT_MILLIS, CALL_MILLIS, OUTCOME_TIMEOUT_MILLIS, SESSION_KEY_TIMEOUT_MILLIS } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession, SessionKey } from '../state.ts'
import { commandId } from './command-id.ts'
import { askFirstHolder, findTokenKey } from './first-holder.ts'
import { persist } from './persist.ts'
import { addHolder } from './placements.ts'
import { holdersNeeded, noteStampsOf, othersThan, replicate, spreadTo } from './replicate.ts'
import { hasSession } from './hsm-sessions.ts'
import { tooFewForKeys } from './withdraw-keys.ts'

const SESSION_KEY = rejection('CKR_ACTION_PROHIBITED', 'Session keys cannot be changed.')
const TOKEN: KeyChange = { token: true }

/** Changes a key on one HSM. `record` is the key as another HSM has already changed it. */
const changeOn = (
  application: ApplicationState,
  hsmSession: HsmSession,
  handle: KeyHandle,
  change: KeyChange,
  silenceTimeout: number,
  record?: KeyRecord,
): Promise<AskResult<ReplyOf<'changeKey'>>> => {
  const { cluster } = application
  const seen = cluster.highestStamp
  const request = {
    commandId: commandId(cluster),
    handle,
    change,
    ...(record && { record }),
    ...(seen !== undefined && record === undefined && { seen }),
  }
  return persist(application, hsmSession, { silenceTimeout }, ({ link }, options) =>
    ask(cluster, link, 'changeKey', request, options),
  )
}

/** Turns a session key into a token key on its HSM, and replicates it like a new key. */
const keepKey = async (
  application: ApplicationState,
  handle: KeyHandle,
  { hsmSession, incarnation }: SessionKey,
): ClientResult<void> => {
  if (hsmSession.incarnation !== incarnation || !hasSession(hsmSession)) {
    application.sessionKeys.delete(handle)
    return E.left(sessionKeyLostFailure)
  }
  const tooFew = await tooFewForKeys(application, hsmSession)
  if (tooFew !== undefined) return E.left(tooFew)
  const kept = await changeOn(application, hsmSession, handle, TOKEN, SESSION_KEY_TIMEOUT_MILLIS)
  if (E.isLeft(kept)) {
    const { failure: why, fate } = kept.left
    return E.left(
      fate === 'unknown'
        ? outcomeUnknownFailure(application.cluster, 'The session key may be a token key now', why)
        : why,
    )
  }
  application.sessionKeys.delete(handle)
  const holders = await replicate(application, hsmSession, [handle])
  return holders.length >= holdersNeeded(application)
    ? E.right(undefined)
    : E.left(outcomeUnknownFailure(application.cluster, 'The key could not be replicated to another HSM'))
}

/**
 * Changes attributes or shares of a token key on all HSMs. The first HSM stamps the change and returns the changed key;
 * the others store that key. The change is acknowledged like a creation. CKR_FUNCTION_FAILED means that it may still
 * take effect.
 */
export const changeKey = async (
  application: ApplicationState,
  handle: KeyHandle,
  change: KeyChange,
): ClientResult<void> => {
  const { cluster } = application
  const deadline = cluster.now + CALL_MILLIS
  const holders = await findTokenKey(application, handle, deadline)
  const sessionKey = application.sessionKeys.get(handle)
  const isToBeKept = 'token' in change
  if (sessionKey !== undefined) return isToBeKept ? keepKey(application, handle, sessionKey) : E.left(SESSION_KEY)
  if (E.isLeft(holders)) return holders
  if (isToBeKept) return E.right(undefined)
  const ask = (hsmSession: HsmSession) => changeOn(application, hsmSession, handle, change, OUTCOME_TIMEOUT_MILLIS)
  const first = await askFirstHolder(application, handle, holders.right, deadline, ask, 'The key may have been changed')
  if (E.isLeft(first)) return first
  const { hsmSession, answer } = first.right
  noteStampsOf(cluster, answer.record)
  const changed = await spreadTo(application, othersThan(application, hsmSession), [hsmSession.link], async (other) => {
    const taken = await changeOn(application, other, handle, change, ABSENT_MILLIS, answer.record)
    if (E.isRight(taken)) addHolder(application, handle, other.link)
    return E.isRight(taken)
  })
  if (changed.length >= holdersNeeded(application)) return E.right(undefined)
  return E.left(outcomeUnknownFailure(application.cluster, 'The key was changed on too few HSMs'))
}
