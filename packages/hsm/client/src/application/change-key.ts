import * as E from 'fp-ts/lib/Either.js'
import type { KeyChange, KeyRecord } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import type { ReplyOf } from '@hsmlab/protocol'
import { outcomeUnknownFailure } from '../failure.ts'
import type { ClientResult } from '../api.ts'
import { ABSENT_MILLIS, CALL_MILLIS, OUTCOME_TIMEOUT_MILLIS, SESSION_KEY_TIMEOUT_MILLIS } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession, SessionKey } from '../state.ts'
import { commandId } from './command-id.ts'
import { askFirstHolder, findTokenKey } from './first-holder.ts'
import { persist } from './persist.ts'
import { addHolder } from './placements.ts'
import { holdersNeeded, noteStampsOf, othersThan, replicate, spreadTo } from './replicate.ts'
import { awaitSessionKey } from './session-keys.ts'
import { tooFewForKeys } from './withdraw-keys.ts'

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

/** Changes a session key on its HSM. If it becomes a token key, it is replicated like a new key. */
const changeSessionKey = async (
  application: ApplicationState,
  handle: KeyHandle,
  change: KeyChange,
  key: SessionKey,
): ClientResult<void> => {
  const { hsmSession } = key
  const away = await awaitSessionKey(application, key, application.cluster.now + CALL_MILLIS)
  if (away !== undefined) return E.left(away)
  if (!('token' in change)) {
    const changed = await changeOn(application, hsmSession, handle, change, SESSION_KEY_TIMEOUT_MILLIS)
    return E.isLeft(changed) ? E.left(changed.left.failure) : E.right(undefined)
  }
  const tooFew = await tooFewForKeys(application, hsmSession)
  if (tooFew !== undefined) return E.left(tooFew)
  const kept = await changeOn(application, hsmSession, handle, change, SESSION_KEY_TIMEOUT_MILLIS)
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
  // A look-up of a known session key would lose its tag.
  const holders = application.sessionKeys.has(handle) ? E.right([]) : await findTokenKey(application, handle, deadline)
  const sessionKey = application.sessionKeys.get(handle)
  if (sessionKey !== undefined) return changeSessionKey(application, handle, change, sessionKey)
  if (E.isLeft(holders)) return holders
  if ('token' in change) return E.right(undefined)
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
