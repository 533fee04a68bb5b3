import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { CommandId, KeyHandle } from '../identifiers.ts'
import { mayUse, NO_OBJECT } from '../key/access.ts'
import type { KeyClass } from '../key/attributes.ts'
import type { KeyRecord, Tombstone } from '../key/key-record.ts'
import { refused, refusedAs } from './decision.ts'
import type { Caller, HsmDecision, HsmEvent, KeyOrigin } from './messages.ts'
import { repetition } from './repetition.ts'
import type { HsmState } from './state.ts'
import { typeRules } from './type-rules.ts'

export type KeyCount = Readonly<{ keys: number; asymmetric: number }>

const MAKE_ROOM = 'Delete keys. Session keys count too, until their session is closed.'

export const ONE_PAIR: KeyCount = { keys: 2, asymmetric: 2 }

/** How one key of this class counts towards the quotas. */
export const oneKey = (keyClass: KeyClass): KeyCount => ({
  keys: 1,
  asymmetric: keyClass === 'CKO_SECRET_KEY' ? 0 : 1,
})

const asymmetricKeys = (state: HsmState): number => {
  let count = 0
  for (const { fixed } of state.keys.values()) if (fixed.CKA_CLASS !== 'CKO_SECRET_KEY') count += 1
  return count
}

/**
 * Why this HSM refuses `more` keys from the caller, or `undefined` if it accepts them. `volatile` counts the session keys of all sessions,
 * which are not in the state. Quotas apply only to creation, never to replication from another HSM.
 */
export const creationRefusal = (
  state: HsmState,
  caller: Caller,
  volatile: KeyCount,
  more: KeyCount,
): Rejection | undefined => {
  // The user may have been deleted since it logged in.
  const user = caller.user === undefined ? undefined : state.users.get(caller.user.username)
  if (user?.role !== 'crypto-user') return rejection('CKR_USER_NOT_LOGGED_IN', 'Only crypto users make keys.')
  const { keysMax, asymmetricKeysMax } = typeRules(state)
  if (state.keys.size + volatile.keys + more.keys > keysMax) {
    return rejection('CKR_DEVICE_MEMORY', `The HSM holds at most ${keysMax} keys.`, MAKE_ROOM)
  }
  const room = asymmetricKeysMax - volatile.asymmetric - more.asymmetric
  // Counting scans every key, so it is done only if the quota could be exceeded.
  if (more.asymmetric > 0 && state.keys.size > room && asymmetricKeys(state) > room) {
    return rejection('CKR_DEVICE_MEMORY', `The HSM holds at most ${asymmetricKeysMax} asymmetric keys.`, MAKE_ROOM)
  }
  return undefined
}

type KeyCommand = Readonly<{ caller: Caller; commandId: CommandId; volatile: KeyCount }>

/** The event types that create token keys. A retry uses them to find the keys of its first attempt. */
type Creation = 'KeyGenerated' | 'KeyPairGenerated' | 'KeyCreated'

/**
 * The reply to a retried creation, or `undefined` if the command is not a retry. A pair's handles are in the order public, private. It is
 * called before key generation, to avoid wasted work, and again by `decide`.
 */
export const repeatedCreation = (
  state: HsmState,
  commandId: CommandId,
  creation: Creation,
): HsmDecision<ReadonlyArray<KeyHandle>> | undefined => repetition(state, commandId, creation, (handles) => handles)

/** The keys were generated and sealed asynchronously, so the creation is checked again against the current state. */
const decideCreation = (
  state: HsmState,
  { caller, commandId, volatile }: KeyCommand,
  more: KeyCount,
  event: Extract<HsmEvent, { type: Creation }>,
  handles: ReadonlyArray<KeyHandle>,
): HsmDecision<ReadonlyArray<KeyHandle>> => {
  const before = repeatedCreation(state, commandId, event.type)
  if (before !== undefined) return before
  const refusal = creationRefusal(state, caller, volatile, more)
  return refusal === undefined ? { events: [event], reply: E.right(handles) } : { events: [], reply: E.left(refusal) }
}

export const decideGenerateKey = (
  state: HsmState,
  command: KeyCommand,
  record: KeyRecord,
): HsmDecision<ReadonlyArray<KeyHandle>> => {
  const { caller, commandId } = command
  const event = { type: 'KeyGenerated', session: caller.session, commandId, record } as const
  return decideCreation(state, command, oneKey(record.fixed.CKA_CLASS), event, [record.handle])
}

export const decideGenerateKeyPair = (
  state: HsmState,
  command: KeyCommand,
  publicRecord: KeyRecord,
  privateRecord: KeyRecord,
): HsmDecision<ReadonlyArray<KeyHandle>> => {
  const { caller, commandId } = command
  const event = { type: 'KeyPairGenerated', session: caller.session, commandId, publicRecord, privateRecord } as const
  return decideCreation(state, command, ONE_PAIR, event, [publicRecord.handle, privateRecord.handle])
}

/** A key that was unwrapped, derived, imported or copied. */
export const decideCreateKey = (
  state: HsmState,
  command: KeyCommand,
  origin: KeyOrigin,
  record: KeyRecord,
): HsmDecision<ReadonlyArray<KeyHandle>> => {
  const { caller, commandId } = command
  const event = { type: 'KeyCreated', session: caller.session, commandId, origin, record } as const
  return decideCreation(state, command, oneKey(record.fixed.CKA_CLASS), event, [record.handle])
}

/** Any user who can see a key may replicate it to another HSM of the cluster. The replica is sealed, and keeps its owner. */
export const decideExtractKey = (state: HsmState, caller: Caller, handle: KeyHandle): HsmDecision<KeyRecord> => {
  if (caller.user === undefined) return refusedAs('CKR_USER_NOT_LOGGED_IN', 'Only a logged-in user replicates keys.')
  const record = state.keys.get(handle)
  if (record === undefined || mayUse(record, caller.user, 'read') !== undefined) {
    return refused(NO_OBJECT)
  }
  return { events: [{ type: 'KeyExtracted', session: caller.session, handle }], reply: E.right(record) }
}

/**
 * `tombstone` is authenticated outside this decision, and carries the stamp of the deletion. The stamp comes from the first HSM that the
 * caller asked, or is assigned here. For a key that is already deleted, the reply is the existing tombstone.
 */
export const decideDestroyKey = (
  state: HsmState,
  caller: Caller,
  commandId: CommandId,
  tombstone: Tombstone,
): HsmDecision<Tombstone> => {
  const { handle, generation } = tombstone
  const standing = state.tombstones.get(handle)
  if (
    standing !== undefined &&
    standing.generation >= generation &&
    !state.keys.has(handle) &&
    !state.certificates.has(handle)
  ) {
    return { events: [], reply: E.right(standing) }
  }
  const record = state.keys.get(handle)
  const refusal = record === undefined ? undefined : mayUse(record, caller.user, 'delete')
  if (refusal !== undefined) return refused(refusal)
  if (record !== undefined && record.generation > generation)
    return refusedAs('CKR_OBJECT_HANDLE_INVALID', 'The key was replaced by a newer one with the same handle.')
  const type = state.certificates.has(handle) ? 'CertificateDeleted' : 'KeyDeleted'
  return {
    events: [{ type, source: 'client', session: caller.session, commandId, tombstone }],
    reply: E.right(tombstone),
  }
}

/** The key generation that a deletion of `handle` removes, or `undefined` if there is nothing to delete. */
export const deletableGeneration = (
  state: HsmState,
  caller: Caller,
  handle: KeyHandle,
): E.Either<Rejection, number> => {
  const certificate = state.certificates.get(handle)
  if (certificate !== undefined) return E.right(certificate.generation)
  const record = state.keys.get(handle)
  if (record === undefined) {
    const standing = state.tombstones.get(handle)
    return standing === undefined ? E.left(NO_OBJECT) : E.right(standing.generation)
  }
  const refusal = mayUse(record, caller.user, 'delete')
  return refusal === undefined ? E.right(record.generation) : E.left(refusal)
}
