import { handleText, type KeyHandle } from '@hsmlab/domain'
import { HSM_RETURN, type HsmEvent, type KeyRecord, type KeySource, latestStamp, sharedWith } from '@hsmlab/domain/hsm'
import { changeText } from '../../actions/hsm-key-actions.ts'
import { keyAttributes } from '../../diff/cluster-items.ts'
import type { FieldValue } from '../../diff/item.ts'
import { keyEventText, supersededText } from '../../key-life/key-event-text.ts'
import { type KeyEvent, keyEventOf } from '../../key-life/key-event.ts'
import { changesOf } from '../../keys/hsm-key.ts'
import { accountChangeId, entryChangeId } from './change-id.ts'
import { type LineContext, lineTable } from './line.ts'

const ARRIVALS: Readonly<Record<KeySource, string>> = {
  client: 'replicated',
  peer: 'replicated from peer HSM',
  backup: 'restored from a backup',
}

const DELETIONS: Readonly<Record<KeySource, string>> = {
  client: 'deleted',
  peer: 'deleted, as on another HSM',
  backup: 'marked as deleted, as in the backup',
}

/** A change travels between HSMs as the whole key, so only the record that it replaces shows what has changed. */
const updateText = (replaced: KeyRecord, record: KeyRecord): string => {
  const [before, after] = [sharedWith(replaced), sharedWith(record)]
  const changes = [
    ...before.filter((user) => !after.includes(user)).map((user) => `unshared from ${user}`),
    ...after.filter((user) => !before.includes(user)).map((user) => `shared with ${user}`),
    ...changesOf(replaced, record).map((change) => `changed ${changeText(change)}`),
  ]
  return changes.join(', ')
}

const byText = ({ by }: LineContext): string => (by === undefined ? '' : ` by ${by}`)

const keyChangeText = (change: KeyEvent, context: LineContext, record?: KeyRecord): string => {
  const [{ keyText, replaced }, who] = [context, byText(context)]
  if (change._tag === 'Deleted' || change._tag === 'CertificateDeleted') return DELETIONS[change.source] + who
  const update = replaced && record && updateText(replaced, record)
  if (change._tag === 'Inserted') {
    const effect = update === undefined ? '' : `${update || 'updated'}, `
    const users = record === undefined || replaced !== undefined ? [] : sharedWith(record)
    const shares = users.length === 0 ? '' : `, and shared with ${users.join(', ')}`
    return effect + ARRIVALS[change.source] + who + shares + supersededText(change.superseded)
  }
  if (change._tag === 'AttributesChanged' && update) return update + who + supersededText(change.superseded)
  const { what, detail } = keyEventText(change, keyText)
  // The text of a new token key has its owner.
  return `${what} ${detail}${'owner' in change ? '' : who}`
}

type EventOf<Type> = Extract<HsmEvent, { type: Type }>

const keyLine = <Data>(
  event: Extract<HsmEvent, { session: number }>,
  context: LineContext,
  handle: KeyHandle,
  moreData: () => Data,
  record?: KeyRecord,
) => {
  const key = context.keyText(handle)
  const change = keyEventOf({ event }, handle)
  return {
    text: change === undefined ? key : `${key} ${keyChangeText(change, context, record)}`,
    // Most listings are text, and the attributes cost more than the rest of the line.
    get data() {
      return { keyReference: handleText(handle), ...moreData(), session: event.session }
    },
  }
}

/** A key after the event, with the fields of `hsmlab replay`. */
const keyState = (record: KeyRecord, context: LineContext) => ({
  changeId: entryChangeId(record, context),
  generation: record.generation,
  stamp: latestStamp(record) ?? '',
  attributes: keyAttributes(record),
})

/** `null` stands for an attribute that the key does not have. */
type AttributeChange = Readonly<{ attribute: string; old: FieldValue | null; new: FieldValue | null }>

/** `changes` is missing if the HSM did not have the key. */
const changedState = (record: KeyRecord, context: LineContext) => {
  const state = keyState(record, context)
  const [before, after] = [context.replaced && keyAttributes(context.replaced), state.attributes]
  const changes =
    before &&
    Object.keys({ ...before, ...after })
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]))
      .map((attribute): AttributeChange => ({
        attribute,
        old: before[attribute] ?? null,
        new: after[attribute] ?? null,
      }))
  return { ...state, ...(changes && { changes }) }
}

const ofRecord = <Data>(event: Extract<HsmEvent, { record: KeyRecord }>, context: LineContext, data: () => Data) =>
  keyLine(event, context, event.record.handle, data, event.record)

const ofPair = (event: EventOf<'KeyPairGenerated'>, context: LineContext) => {
  const { privateRecord, publicRecord } = event
  const data = () => ({
    ...keyState(privateRecord, context),
    publicKey: { keyReference: handleText(publicRecord.handle), ...keyState(publicRecord, context) },
  })
  return keyLine(event, context, privateRecord.handle, data, privateRecord)
}

const ofHandle = (event: Extract<HsmEvent, { handle: KeyHandle }>, context: LineContext) =>
  keyLine(event, context, event.handle, () => ({}))

const ofEntry = (event: EventOf<'KeyDeleted' | 'CertificateStored' | 'CertificateDeleted'>, context: LineContext) => {
  const entry = 'record' in event ? event.record : event.tombstone
  const { handle, generation } = entry
  return keyLine(event, context, handle, () => ({
    source: event.source,
    changeId: entryChangeId(entry, context),
    generation,
  }))
}

const ofAccount = (
  event: EventOf<'UserCreated' | 'UserDeleted' | 'PasswordChanged'>,
  context: LineContext,
  text: string,
) => ({
  text: text + byText(context),
  data: { username: event.username, role: event.role, session: event.session, ...accountChangeId(event, context) },
})

/** The name of an unknown user is left out, because people type passwords in its place. */
const ofRefusedLogin = (event: EventOf<'LoginRefused'>, { by }: LineContext) => {
  const { username, role, hsmReturn, session } = event
  const where = by === undefined || by === username ? '' : ` in a session of ${by}`
  return hsmReturn === HSM_RETURN.userUnknown
    ? { text: `login of an unknown user refused${where}`, data: { role, hsmReturn, session } }
    : { text: `login of ${username} refused${where}`, data: { username, role, hsmReturn, session } }
}

export const HSM_LINES = lineTable<HsmEvent>({
  shared: ['session', 'role'],
  routine: [
    'ChannelOpened',
    'OwnChannelOpened',
    'LoginSucceeded',
    'LoggedOut',
    'ApplicationFinalized',
    'MembershipInstalled',
    'HandlesReserved',
    'SessionKeyGenerated',
    'SessionKeyPairGenerated',
    'SessionKeyCreated',
    'SessionKeyDestroyed',
    'KeyExtracted',
  ],
})({
  HsmProvisioned: ['HSM provisioned for {clusterId} at {eniIp}', 'hsmType', 'mode', 'serialNumber'],
  HsmBooted: 'HSM started, boot {bootCounter}',
  HsmInitialized: "the cluster's own keys and its first admin created",
  ClusterCertificateStored: 'cluster certificate stored',
  MembershipInstalled: 'membership {membershipVersion} installed',
  BackupTaken: '{backupId} taken',
  BackupRestoreStarted: 'restore from {backupId} started',
  UserRestored: (event, context) => ({
    text: `user ${event.username} restored`,
    data: { username: event.username, role: event.role, ...accountChangeId(event, context) },
  }),
  BackupRestoreFinished: 'restore from {backupId} finished',
  HsmZeroized: 'HSM zeroized with everything that was on it',
  ChannelOpened: 'session {session} opened',
  OwnChannelOpened: 'session {session} opened by hsmlab',
  LoginSucceeded: '{username} logged in, session {session}',
  LoginRefused: ofRefusedLogin,
  CommandRefused: '{opcode}[ by {by}][ for user {user.username}][ on {keyHandle}] refused with {code}',
  LoggedOut: '{username} logged out, session {session}',
  ApplicationFinalized: 'session {session} of {username} closed',
  UserCreated: (event, context) => ofAccount(event, context, `user ${event.username} created as ${event.role}`),
  UserDeleted: (event, context) => ofAccount(event, context, `user ${event.username} deleted`),
  PasswordChanged: (event, context) =>
    ofAccount(
      event,
      context,
      `password of ${event.username} changed${event.signer?.mfa === true ? ', with MFA on' : ''}`,
    ),
  HandlesReserved: 'key handles reserved up to {upTo}',
  KeyGenerated: (event, context) => ofRecord(event, context, () => keyState(event.record, context)),
  KeyPairGenerated: ofPair,
  SessionKeyGenerated: ofHandle,
  SessionKeyPairGenerated: (event, context) =>
    keyLine(event, context, event.privateHandle, () => ({
      publicKey: { keyReference: handleText(event.publicHandle) },
    })),
  KeyCreated: (event, context) =>
    ofRecord(event, context, () => ({ origin: event.origin.by, ...keyState(event.record, context) })),
  SessionKeyCreated: (event, context) => keyLine(event, context, event.handle, () => ({ origin: event.origin.by })),
  KeyWrapped: ofHandle,
  SessionKeyDestroyed: ofHandle,
  KeyExtracted: ofHandle,
  KeyInserted: (event, context) =>
    ofRecord(event, context, () => ({ source: event.source, ...changedState(event.record, context) })),
  KeyChanged: (event, context) => ofRecord(event, context, () => changedState(event.record, context)),
  KeyDeleted: ofEntry,
  CertificateStored: ofEntry,
  CertificateDeleted: ofEntry,
  UserReplicated: ({ user, session }, context) => ({
    text: `user ${user.username} replicated from another cluster as ${user.role}${byText(context)}`,
    data: { user: { username: user.username, role: user.role }, session, ...accountChangeId(user, context) },
  }),
  QuorumTokenIssued: 'quorum token for the service {service} issued to {username}',
  QuorumTokenApproved: [
    'quorum token of {username} for the service {service}[ on {key}] approved[ by {approvers}]',
    'approvals',
  ],
  QuorumTokensDeleted: 'quorum tokens deleted by {username}',
  QuorumValueSet: 'quorum of the service {service} set to {value} by {username}',
  TokenTimeoutsSet:
    'token timeouts set by {username}: generated {timeouts.generated} s, approved {timeouts.approved} s',
  QuorumKeyRegistered: 'quorum key of {username} registered',
  QuorumPolicyRestored: ['quorum values restored', 'policy'],
  TrustAnchorRegistered: 'mTLS trust anchor {anchor.reference} registered by {username}',
  TrustAnchorDeregistered: 'mTLS trust anchor {reference} deregistered by {username}',
  MtlsLevelSet: 'mTLS enforcement set to {level} by {username}',
  MtlsPolicyRestored: 'mTLS settings restored, enforcement {policy.level}',
})
