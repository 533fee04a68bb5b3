import * as E from 'fp-ts/lib/Either.js'
import type { CertificateChanges, CertificateTemplate } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { KeyView, ReplyOf, RequestOf } from '@hsmlab/protocol'
import { anyAlive, isReachSettled } from '../cluster/reach.ts'
import { waitUntil } from '../cluster/waiters.ts'
import { outcomeUnknownFailure, unreachableFailure } from '../failure.ts'
import type { ClientResult } from '../api.ts'
import { ABSENT_MILLIS, CALL_MILLIS, OUTCOME_TIMEOUT_MILLIS } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { chooseHsm } from './choose-hsm.ts'
import { commandId } from './command-id.ts'
import { askFirstHolder, findTokenKey } from './first-holder.ts'
import { persist } from './persist.ts'
import { addHolder } from './placements.ts'
import { holdersNeeded, noteStamp, othersThan, spreadTo } from './replicate.ts'
import { tooFewForKeys, withdrawKeys } from './withdraw-keys.ts'

type StoreReply = ReplyOf<'storeCertificate'>

const storeOn = (
  application: ApplicationState,
  hsmSession: HsmSession,
  wish: RequestOf<'storeCertificate'>['wish'],
  silenceTimeout: number,
): Promise<AskResult<StoreReply>> => {
  const { cluster } = application
  const seen = cluster.highestStamp
  const request = { commandId: commandId(cluster), wish, ...(seen !== undefined && { seen }) }
  return persist(application, hsmSession, { silenceTimeout }, ({ link }, options) =>
    ask(cluster, link, 'storeCertificate', request, options),
  )
}

/** Replicates a stored certificate. It is acknowledged like the creation of a key. */
const spread = async (
  application: ApplicationState,
  first: HsmSession,
  { record, key }: StoreReply,
): Promise<E.Either<Rejection, KeyView>> => {
  const { handle } = record
  noteStamp(application.cluster, record.changed)
  addHolder(application, handle, first.link)
  const holders = await spreadTo(application, othersThan(application, first), [first.link], async (other) => {
    const taken = await storeOn(application, other, { record }, ABSENT_MILLIS)
    if (E.isRight(taken)) addHolder(application, handle, other.link)
    return E.isRight(taken)
  })
  return holders.length >= holdersNeeded(application)
    ? E.right(key)
    : E.left(outcomeUnknownFailure(application.cluster, 'The certificate was stored on too few HSMs'))
}

export const createCertificate = async (
  application: ApplicationState,
  certificate: CertificateTemplate,
): ClientResult<KeyView> => {
  const { cluster } = application
  let hsmSession: HsmSession | undefined
  const isChosen = (): boolean => {
    if (!anyAlive(cluster) || !isReachSettled(cluster)) return false
    hsmSession = chooseHsm(application, undefined, [])
    return hsmSession !== undefined
  }
  if (!(await waitUntil(cluster, isChosen, cluster.now + CALL_MILLIS)) || hsmSession === undefined) {
    return E.left(unreachableFailure(application.cluster))
  }
  const tooFew = await tooFewForKeys(application, hsmSession)
  if (tooFew !== undefined) return E.left(tooFew)
  const stored = await storeOn(application, hsmSession, { certificate }, OUTCOME_TIMEOUT_MILLIS)
  if (E.isRight(stored)) {
    const kept = await spread(application, hsmSession, stored.right)
    return E.isRight(kept) ? kept : E.left(await withdrawKeys(application, hsmSession, [stored.right.record.handle]))
  }
  const { failure, fate } = stored.left
  return E.left(
    fate === 'unknown'
      ? outcomeUnknownFailure(application.cluster, 'The certificate may have been stored', failure)
      : failure,
  )
}

export const changeCertificate = async (
  application: ApplicationState,
  handle: KeyHandle,
  changes: CertificateChanges,
): ClientResult<void> => {
  const deadline = application.cluster.now + CALL_MILLIS
  const holders = await findTokenKey(application, handle, deadline)
  if (E.isLeft(holders)) return holders
  const ask = (hsmSession: HsmSession) => storeOn(application, hsmSession, { handle, changes }, OUTCOME_TIMEOUT_MILLIS)
  const unknown = 'The certificate may have been changed'
  const first = await askFirstHolder(application, handle, holders.right, deadline, ask, unknown)
  if (E.isLeft(first)) return first
  const spreadOut = await spread(application, first.right.hsmSession, first.right.answer)
  return E.isLeft(spreadOut) ? spreadOut : E.right(undefined)
}
