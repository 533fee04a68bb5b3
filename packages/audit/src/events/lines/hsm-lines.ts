import { handleText, type KeyHandle } from '@hsmlab/domain'
import { HSM_RETURN, type HsmEvent, type KeyRecord } from '@hsmlab/domain/hsm'
import { keyItem } from '../../diff/cluster-items.ts'
import { keyEventText } from '../../key-life/key-event-text.ts'
import { keyEventOf } from '../../key-life/key-event.ts'
import { type Description, type LineContext, lineTable } from './line.ts'

/** An event of a key has the wording of `replay --key`, and the fields of `replay --diff`. */
const keyLine = (event: HsmEvent, { keyText }: LineContext, handle: KeyHandle, record?: KeyRecord): Description => {
  const key = keyText(handle)
  const change = keyEventOf({ event }, handle)
  const { what, detail } = change === undefined ? { what: '', detail: '' } : keyEventText(change, keyText)
  return {
    text: `${key} ${what} ${detail}`,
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
const ofRefusedLogin = (event: Extract<HsmEvent, { type: 'LoginRefused' }>): Description => {
  const { username, role, hsmReturn, session } = event
  return hsmReturn === HSM_RETURN.userUnknown
    ? { text: 'login of an unknown user refused', data: { role, hsmReturn, session } }
    : { text: `login of ${username} refused`, data: { username, role, hsmReturn, session } }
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
  CommandRefused: '{opcode}[ for user {user.username}][ on {keyHandle}] refused with {code}',
  LoggedOut: '{username} logged out, session {session}',
  ApplicationFinalized: 'session {session} of {username} closed',
  UserCreated: 'user {username} created as {role}',
  UserDeleted: 'user {username} deleted',
  PasswordChanged: 'password of {username} changed',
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
  UserReplicated: 'user {user.username} replicated from another cluster as {user.role}',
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
