import { handleText, type KeyHandle } from '@hsmlab/domain'
import { HSM_RETURN, type HsmEvent, type KeyRecord, type KeySource, sharedWith } from '@hsmlab/domain/hsm'
import { changeText } from '../../actions/hsm-key-actions.ts'
import { keyItem } from '../../diff/cluster-items.ts'
import { keyEventText, supersededText } from '../../key-life/key-event-text.ts'
import { type KeyEvent, keyEventOf } from '../../key-life/key-event.ts'
import { changesOf } from '../../keys/hsm-key.ts'
import { type Description, type LineContext, lineTable } from './line.ts'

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

const keyChangeText = (change: KeyEvent, { keyText, by, replaced }: LineContext, record?: KeyRecord): string => {
  const who = by === undefined ? '' : ` by ${by}`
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

/** An event of a key has the fields of `replay --diff`. */
const keyLine = (event: HsmEvent, context: LineContext, handle: KeyHandle, record?: KeyRecord): Description => {
  const key = context.keyText(handle)
  const change = keyEventOf({ event }, handle)
  return {
    text: change === undefined ? key : `${key} ${keyChangeText(change, context, record)}`,
    // Most listings are text, and the attributes cost more than the rest of the line.
    get data() {
      return {
        keyReference: handleText(handle),
        ...('source' in event && { source: event.source }),
        ...('origin' in event && { origin: event.origin.by }),
        ...(record && { generation: record.generation, attributes: keyItem('', record).fields }),
        ...('session' in event && { session: event.session }),
      }
    },
  }
}

const ofRecord = (event: Extract<HsmEvent, { record: KeyRecord }>, context: LineContext): Description =>
  keyLine(event, context, event.record.handle, event.record)

const ofHandle = (event: Extract<HsmEvent, { handle: KeyHandle }>, context: LineContext): Description =>
  keyLine(event, context, event.handle)

const ofTombstone = (event: Extract<HsmEvent, { tombstone: unknown }>, context: LineContext): Description =>
  keyLine(event, context, event.tombstone.handle)

/** The name of an unknown user is left out, because people type passwords in its place. */
const ofRefusedLogin = (event: Extract<HsmEvent, { type: 'LoginRefused' }>, { by }: LineContext): Description => {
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
  UserRestored: 'user {username} restored',
  BackupRestoreFinished: 'restore from {backupId} finished',
  HsmZeroized: 'HSM zeroized with everything that was on it',
  ChannelOpened: 'session {session} opened',
  OwnChannelOpened: 'session {session} opened by hsmlab',
  LoginSucceeded: '{username} logged in, session {session}',
  LoginRefused: ofRefusedLogin,
  CommandRefused: '{opcode}[ by {by}][ for user {user.username}][ on {keyHandle}] refused with {code}',
  LoggedOut: '{username} logged out, session {session}',
  ApplicationFinalized: 'session {session} of {username} closed',
  UserCreated: 'user {username} created as {role}[ by {by}]',
  UserDeleted: 'user {username} deleted[ by {by}]',
  PasswordChanged: 'password of {username} changed[ by {by}]',
  HandlesReserved: 'key handles reserved up to {upTo}',
  KeyGenerated: ofRecord,
  KeyPairGenerated: (event, context) => keyLine(event, context, event.privateRecord.handle, event.privateRecord),
  SessionKeyGenerated: ofHandle,
  SessionKeyPairGenerated: (event, context) => keyLine(event, context, event.privateHandle),
  KeyCreated: ofRecord,
  SessionKeyCreated: ofHandle,
  KeyWrapped: ofHandle,
  SessionKeyDestroyed: ofHandle,
  KeyExtracted: ofHandle,
  KeyInserted: ofRecord,
  KeyChanged: ofRecord,
  KeyDeleted: ofTombstone,
  CertificateStored: (event, context) => keyLine(event, context, event.record.handle),
  CertificateDeleted: ofTombstone,
  UserReplicated: 'user {user.username} replicated from another cluster as {user.role}[ by {by}]',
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
