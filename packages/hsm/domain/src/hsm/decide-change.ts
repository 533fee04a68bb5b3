import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { CommandId, KeyHandle, Stamp, Username } from '../identifiers.ts'
import { mayTrust, mayUse, NO_OBJECT, TRUST_IS_FOR_ADMINS } from '../key/access.ts'
import type { MutableAttributes } from '../key/attributes.ts'
import { changeRefusal } from '../key/change-rules.ts'
import type { KeyRecord } from '../key/key-record.ts'
import type { AttributedKey } from '../key/wrap-rules.ts'
import { changeAttributes, changeShare } from '../sync/change.ts'
import type { Hmac } from '../sync/entry.ts'
import type { Lineage } from '../sync/lineage.ts'
import { mergeEntry } from '../sync/merge.ts'
import { supersededText } from '../sync/merge-record.ts'
import type { Approval, Caller, HsmDecision } from './messages.ts'
import { type Clearance, keyClearance } from './quorum-approval.ts'
import { repetition } from './repetition.ts'
import type { HsmState } from './state.ts'
import { NEWER_TYPE, typeRules } from './type-rules.ts'

/** New attribute values, or a user with whom the key is shared or unshared. */
type RecordChange =
  | Readonly<{ attributes: Partial<MutableAttributes> }>
  | Readonly<{ share: Readonly<{ username: Username; shared: boolean }> }>

/** `token` converts a session key into a token key. */
export type KeyChange = RecordChange | Readonly<{ token: true }>

type Command<Change> = Readonly<{ caller: Caller; commandId: CommandId; handle: KeyHandle; change: Change }>
export type ChangeCommand = Command<RecordChange>

const attributesRefusal = (
  state: HsmState,
  record: AttributedKey,
  { user }: Caller,
  attributes: Partial<MutableAttributes>,
): Rejection | undefined => {
  const names = Object.keys(attributes)
  if (names.length === 0) return rejection('CKR_ARGUMENTS_BAD', 'Nothing is to be changed.')
  const isTrust = names.length === 1 && names[0] === 'CKA_TRUSTED'
  const access = isTrust ? mayTrust(record, user) : mayUse(record, user, 'modify')
  if (access !== undefined) return access
  if (!isTrust && attributes.CKA_TRUSTED !== undefined) return TRUST_IS_FOR_ADMINS
  const rules = typeRules(state)
  const forKeyType = record.fixed.CKA_KEY_TYPE === 'CKK_RSA' ? rules.settledForRsa : []
  const settled = [...rules.settled, ...forKeyType].find((name) => attributes[name] !== undefined)
  if (settled !== undefined) {
    return rejection('CKR_ATTRIBUTE_READ_ONLY', `${settled} cannot be changed on an HSM of this type.`, NEWER_TYPE)
  }
  return changeRefusal(record, attributes)
}

const shareRefusal = (state: HsmState, record: AttributedKey, { user }: Caller, username: Username) => {
  const access = mayUse(record, user, 'modify')
  if (access !== undefined) return access
  const isCryptoUser = state.users.get(username)?.role === 'crypto-user'
  if (isCryptoUser && username !== record.owner) return undefined
  const cause = isCryptoUser ? `${username} owns the key.` : `This HSM has no crypto user ${username}.`
  return rejection('CKR_ATTRIBUTE_VALUE_INVALID', cause, 'A key is shared with other crypto users.')
}

/** Why the caller may not make this change to a token key or session key, or `undefined` if it is allowed. */
export const keyChangeRefusal = (
  state: HsmState,
  key: AttributedKey,
  caller: Caller,
  change: RecordChange,
): Rejection | undefined =>
  'attributes' in change
    ? attributesRefusal(state, key, caller, change.attributes)
    : shareRefusal(state, key, caller, change.share.username)

/** The reply to a retried change, which is the current key. `undefined` if the command is not a retry. */
const repeatedChange = (
  state: HsmState,
  commandId: CommandId,
  handle: KeyHandle,
): HsmDecision<KeyRecord> | undefined => {
  const before = repetition(state, commandId, 'KeyChanged', () => state.keys.get(handle))
  if (before === undefined || E.isLeft(before.reply)) return before as HsmDecision<KeyRecord> | undefined
  const record = before.reply.right
  return { events: [], reply: record === undefined ? E.left(NO_OBJECT) : E.right(record) }
}

/** Decides the owner's change on the first HSM that receives it, which assigns the stamp. */
export const decideChangeKey = (
  state: HsmState,
  { caller, commandId, handle, change }: ChangeCommand,
  stamp: Stamp,
  hmac: Hmac,
): HsmDecision<KeyRecord> => {
  const before = repeatedChange(state, commandId, handle)
  if (before !== undefined) return before
  const record = state.keys.get(handle)
  if (record === undefined) return { events: [], reply: E.left(NO_OBJECT) }
  const refusal = keyChangeRefusal(state, record, caller, change)
  if (refusal !== undefined) return { events: [], reply: E.left(refusal) }
  const cleared = managementClearance(record, caller)
  if (E.isLeft(cleared)) return { events: [], reply: cleared }
  const changed =
    'attributes' in change
      ? changeAttributes(hmac, record, change.attributes, stamp)
      : changeShare(hmac, record, change.share.username, change.share.shared, stamp)
  return changedBy(caller, commandId, change, changed, [], cleared.right)
}

const ADMINS_OWN: Clearance = E.right(undefined)

/** Only admins set `CKA_TRUSTED`, so the key's quorum does not apply to them. It applies to crypto users. */
const managementClearance = ({ fixed, handle }: KeyRecord, caller: Caller): Clearance =>
  caller.user?.role === 'admin' ? ADMINS_OWN : keyClearance(fixed, caller, 'key-management', handle)

/**
 * Applies the same change on a further HSM. `brought` is the record that the first HSM produced, and that HSM has authorized the change.
 * This HSM checks only that the record was sealed in this cluster, and merges it with its own.
 */
export const decideBroughtChange = (
  state: HsmState,
  { caller, commandId, handle, change }: ChangeCommand,
  brought: KeyRecord,
  lineage: Lineage,
): HsmDecision<KeyRecord> => {
  const before = repeatedChange(state, commandId, handle)
  if (before !== undefined) return before
  const standing = state.keys.get(handle)
  const merge = mergeEntry(standing ?? state.tombstones.get(handle), brought, lineage)
  if (merge.kind === 'refused' || brought.handle !== handle) {
    return { events: [], reply: E.left(rejection('CKR_FUNCTION_FAILED', 'The change was not made in this cluster.')) }
  }
  const isRecord = merge.kind === 'changed' && 'sealed' in merge.entry
  const record = isRecord ? merge.entry : standing
  if (record === undefined) return { events: [], reply: E.left(NO_OBJECT) }
  const superseded = merge.kind === 'changed' ? merge.superseded.map(supersededText) : []
  return changedBy(caller, commandId, change, record, superseded)
}

/** Converts a session key. `record` is the token key to store on all HSMs ("Modifying PKCS #11 library attributes": CKA_TOKEN). */
export const decideKeepKey = (
  state: HsmState,
  { caller, commandId, handle }: Omit<ChangeCommand, 'change'>,
  record: KeyRecord | undefined,
): HsmDecision<KeyRecord> => {
  const before = repeatedChange(state, commandId, handle)
  if (before !== undefined) return before
  const standing = record ?? state.keys.get(handle)
  if (standing === undefined) return { events: [], reply: E.left(NO_OBJECT) }
  const access = mayUse(standing, caller.user, 'modify')
  if (access !== undefined) return { events: [], reply: E.left(access) }
  if (record === undefined) return { events: [], reply: E.right(standing) }
  const cleared = managementClearance(record, caller)
  if (E.isLeft(cleared)) return { events: [], reply: cleared }
  return changedBy(caller, commandId, { attributes: {} }, record, [], cleared.right)
}

const changedBy = (
  { session }: Caller,
  commandId: CommandId,
  change: RecordChange,
  record: KeyRecord,
  superseded: ReadonlyArray<string>,
  uses?: Approval,
): HsmDecision<KeyRecord> => {
  const what = 'attributes' in change ? 'attributes' : 'share'
  return {
    events: [{ type: 'KeyChanged', session, commandId, what, record, superseded }],
    reply: E.right(record),
    ...(uses && { uses }),
  }
}
