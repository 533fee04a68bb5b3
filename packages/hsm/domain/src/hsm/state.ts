import { type Base64, canonicalJson, canonicalJsonParts } from '@hsmlab/base'
import type { KeyHandle, Stamp, Username } from '../identifiers.ts'
import type { CertificateRecord } from '../certificate/certificate-record.ts'
import type { KeyRecord, Tombstone } from '../key/key-record.ts'
import { INITIAL_MTLS_POLICY, type MtlsPolicy } from '../mtls/mtls-policy.ts'
import { INITIAL_QUORUM_POLICY, type QuorumPolicy } from '../quorum/quorum-policy.ts'
import { latestStamp } from '../sync/change.ts'
import { HSM_RETURN } from './hsm-return.ts'
import type { HsmEvent, HsmFact, HsmProvisioned, UserRecord } from './messages.ts'

/** How many finished commands an HSM remembers, so that a retry gets the same answer. */
export const REMEMBERED_COMMANDS_MAX = 4096

/** The number of deleted accounts that an HSM remembers, so that it can overrule an HSM that missed a deletion. */
const DELETED_USERS_MAX = 4096

/** In order: never initialized, without a cluster certificate, certified but not activated, serving, and erased. */
export type HsmPhase = 'BLANK' | 'UNINITIALIZED' | 'INITIALIZED' | 'ACTIVE' | 'ZEROIZED'

export type HsmIdentity = Omit<HsmProvisioned, 'type'>

/** The minimum data from which the reply to a finished command can be rebuilt. */
export type CommandOutcome = Readonly<{ type: string; handles: ReadonlyArray<number> }>

/**
 * The durable state of one HSM: a fold over its log. The maps are private to the fold, which changes them in place;
 * readers of the state must not.
 */
export type HsmState = {
  identity: HsmIdentity | undefined
  phase: HsmPhase
  /** The number of starts. It is the reboot counter of the audit log. */
  bootCounter: number
  maskingKeyId: string | undefined
  sealedMaskingKey: Base64 | undefined
  sealedClusterKey: Base64 | undefined
  clusterCertificate: string | undefined
  trustAnchor: string | undefined
  staticSignature: Base64 | undefined
  membership: Readonly<{ document: string; signature: Base64; version: number }> | undefined
  /** `undefined` while the initial policy applies. */
  quorum: QuorumPolicy | undefined
  mtls: MtlsPolicy | undefined
  readonly users: Map<Username, UserRecord>
  /** The deletion times of deleted accounts. The oldest entries are evicted. */
  readonly deletedUsers: Map<Username, number>
  readonly keys: Map<KeyHandle, KeyRecord>
  readonly certificates: Map<KeyHandle, CertificateRecord>
  readonly tombstones: Map<KeyHandle, Tombstone>
  /** Finished commands in order of completion. The oldest entries are evicted. */
  readonly commands: Map<string, CommandOutcome>
  /** Handle counters below this value are never assigned again. */
  reservedUpTo: number
  lastStamp: Stamp | undefined
}

export const blankHsm = (): HsmState => ({
  identity: undefined,
  phase: 'BLANK',
  bootCounter: 0,
  maskingKeyId: undefined,
  sealedMaskingKey: undefined,
  sealedClusterKey: undefined,
  clusterCertificate: undefined,
  trustAnchor: undefined,
  staticSignature: undefined,
  membership: undefined,
  quorum: undefined,
  mtls: undefined,
  users: new Map(),
  deletedUsers: new Map(),
  keys: new Map(),
  certificates: new Map(),
  tombstones: new Map(),
  commands: new Map(),
  reservedUpTo: 1,
  lastStamp: undefined,
})

/** An independent copy of the state. Applying a fact to either does not change the other. */
export const copyHsmState = (state: HsmState): HsmState => ({
  ...state,
  users: new Map(state.users),
  deletedUsers: new Map(state.deletedUsers),
  keys: new Map(state.keys),
  certificates: new Map(state.certificates),
  tombstones: new Map(state.tombstones),
  commands: new Map(state.commands),
})

export const quorumPolicyOf = ({ quorum }: HsmState): QuorumPolicy => quorum ?? INITIAL_QUORUM_POLICY

export const mtlsPolicyOf = ({ mtls }: HsmState): MtlsPolicy => mtls ?? INITIAL_MTLS_POLICY

const PRECO_NAME = 'admin' as Username
const APPLIANCE_NAME = 'app_user' as Username

/** Cached iterators, positioned after the evicted entries. A new iterator would have to skip thousands of deleted slots. */
const oldestIn = new WeakMap<HsmState['commands'], Iterator<string>>()

const forgetOldest = (commands: HsmState['commands']): void => {
  const oldest = oldestIn.getOrInsertComputed(commands, () => commands.keys())
  const next = oldest.next()
  if (next.done !== true) commands.delete(next.value)
}

const remember = (state: HsmState, commandId: string, outcome: CommandOutcome): void => {
  if (commandId === '') return
  state.commands.delete(commandId)
  state.commands.set(commandId, outcome)
  if (state.commands.size > REMEMBERED_COMMANDS_MAX) forgetOldest(state.commands)
}

const noteStamp = (state: HsmState, stamp: Stamp): void => {
  if (state.lastStamp === undefined || stamp > state.lastStamp) state.lastStamp = stamp
}

const putKey = (state: HsmState, record: KeyRecord): void => {
  state.keys.set(record.handle, record)
  const latest = latestStamp(record)
  if (latest !== undefined) noteStamp(state, latest)
}

const putUser = (state: HsmState, user: UserRecord): void => {
  state.users.set(user.username, user)
  state.deletedUsers.delete(user.username)
}

const removeUser = ({ users, deletedUsers }: HsmState, username: Username, changedAt: number | undefined): void => {
  users.delete(username)
  if (changedAt === undefined) return
  deletedUsers.delete(username)
  deletedUsers.set(username, changedAt)
  const [oldest] = deletedUsers.keys()
  if (deletedUsers.size > DELETED_USERS_MAX && oldest !== undefined) deletedUsers.delete(oldest)
}

const withChangedAt = ({ changedAt }: Readonly<{ changedAt?: number }>) =>
  changedAt === undefined ? {} : { changedAt }

/** Only a wrong password counts towards the lockout. An unknown account (code 157) does not affect a user with the same name. */
const countFailure = (state: HsmState, username: string, hsmReturn: number): void => {
  const user = state.users.get(username as Username)
  if (user === undefined || hsmReturn !== HSM_RETURN.loginFailure) return
  putUser(state, { ...user, failures: user.failures + 1 })
}

/** Events that are logged only for the audit. */
const FOR_AUDIT = {
  BackupTaken: true,
  ChannelOpened: true,
  OwnChannelOpened: true,
  CommandRefused: true,
  LoggedOut: true,
  ApplicationFinalized: true,
  SessionKeyGenerated: true,
  SessionKeyPairGenerated: true,
  SessionKeyCreated: true,
  KeyWrapped: true,
  SessionKeyDestroyed: true,
  KeyExtracted: true,
  QuorumTokenIssued: true,
  QuorumTokenApproved: true,
  QuorumTokensDeleted: true,
} as const satisfies Partial<Record<HsmEvent['type'], true>>

/** Whether the event never changes an HSM's state. */
export const isForAuditOnly = (event: HsmEvent): event is Extract<HsmEvent, { type: keyof typeof FOR_AUDIT }> =>
  Object.hasOwn(FOR_AUDIT, event.type)

/** Applies one fact in place, without validation, and returns `state` itself. */
export const evolveHsm = (state: HsmState, { event }: HsmFact): HsmState => {
  if (isForAuditOnly(event)) return state
  switch (event.type) {
    case 'HsmProvisioned': {
      const { type: _type, ...identity } = event
      state.identity = identity
      return state
    }
    case 'HsmBooted':
      state.bootCounter = event.bootCounter
      return state
    case 'HsmInitialized':
      state.phase = 'UNINITIALIZED'
      state.maskingKeyId = event.maskingKeyId
      state.sealedMaskingKey = event.sealedMaskingKey
      state.sealedClusterKey = event.sealedClusterKey
      putUser(state, { username: PRECO_NAME, role: 'PRECO', verifier: event.precoVerifier, failures: 0 })
      putUser(state, { username: APPLIANCE_NAME, role: 'appliance-user', verifier: '' as Base64, failures: 0 })
      return state
    case 'ClusterCertificateStored':
      state.phase = 'INITIALIZED'
      state.clusterCertificate = event.clusterCertificate
      state.trustAnchor = event.trustAnchor
      state.staticSignature = event.staticSignature
      return state
    case 'MembershipInstalled':
      state.membership = { document: event.document, signature: event.signature, version: event.membershipVersion }
      return state
    case 'BackupRestoreStarted':
      state.maskingKeyId = event.maskingKeyId
      state.sealedMaskingKey = event.sealedMaskingKey
      state.sealedClusterKey = event.sealedClusterKey
      state.clusterCertificate = event.clusterCertificate
      state.trustAnchor = event.trustAnchor
      state.staticSignature = event.staticSignature
      return state
    case 'UserRestored': {
      const { type: _type, ...user } = event
      putUser(state, user)
      return state
    }
    case 'BackupRestoreFinished':
      state.phase = 'ACTIVE'
      return state
    case 'HsmZeroized':
      state.phase = 'ZEROIZED'
      state.sealedMaskingKey = undefined
      state.sealedClusterKey = undefined
      state.quorum = undefined
      state.mtls = undefined
      state.users.clear()
      state.deletedUsers.clear()
      state.keys.clear()
      state.certificates.clear()
      state.tombstones.clear()
      return state
    case 'LoginSucceeded': {
      const user = state.users.get(event.username)
      if (user !== undefined && user.failures > 0) putUser(state, { ...user, failures: 0 })
      return state
    }
    case 'LoginRefused':
      countFailure(state, event.username, event.hsmReturn)
      return state
    case 'UserCreated':
      putUser(state, {
        username: event.username,
        role: event.role,
        verifier: event.verifier,
        failures: 0,
        ...withChangedAt(event),
      })
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    case 'UserDeleted':
      removeUser(state, event.username, event.changedAt)
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    case 'PasswordChanged':
      // Changing the PRECO's password is what activates a cluster: the account becomes the first admin.
      if (event.role === 'PRECO') state.phase = 'ACTIVE'
      putUser(state, {
        username: event.username,
        role: event.role === 'PRECO' ? 'admin' : event.role,
        verifier: event.verifier,
        failures: 0,
        ...(event.signer && { signer: event.signer }),
        ...withChangedAt(event),
      })
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    case 'QuorumKeyRegistered': {
      const user = state.users.get(event.username)
      const mfa = user?.signer?.mfa === true
      if (user !== undefined) putUser(state, { ...user, signer: { publicKey: event.publicKey, mfa } })
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    }
    case 'QuorumValueSet': {
      const policy = quorumPolicyOf(state)
      state.quorum = { ...policy, values: { ...policy.values, [event.service]: event.value } }
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    }
    case 'TokenTimeoutsSet':
      state.quorum = { ...quorumPolicyOf(state), timeouts: event.timeouts }
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    case 'QuorumPolicyRestored':
      state.quorum = event.policy
      return state
    case 'TrustAnchorRegistered': {
      const policy = mtlsPolicyOf(state)
      state.mtls = { ...policy, anchors: [...policy.anchors, event.anchor] }
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    }
    case 'TrustAnchorDeregistered': {
      const policy = mtlsPolicyOf(state)
      state.mtls = { ...policy, anchors: policy.anchors.filter(({ reference }) => reference !== event.reference) }
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    }
    case 'MtlsLevelSet':
      state.mtls = { ...mtlsPolicyOf(state), level: event.level }
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
    case 'MtlsPolicyRestored':
      state.mtls = event.policy
      return state
    case 'HandlesReserved':
      state.reservedUpTo = event.upTo
      return state
    case 'KeyGenerated':
    case 'KeyCreated':
    case 'KeyChanged':
      putKey(state, event.record)
      remember(state, event.commandId, { type: event.type, handles: [event.record.handle] })
      return state
    case 'KeyPairGenerated':
      putKey(state, event.publicRecord)
      putKey(state, event.privateRecord)
      remember(state, event.commandId, {
        type: event.type,
        handles: [event.publicRecord.handle, event.privateRecord.handle],
      })
      return state
    case 'KeyInserted':
      putKey(state, event.record)
      // A newer generation of a handle outlives the tombstone of the older one.
      if ((state.tombstones.get(event.record.handle)?.generation ?? Infinity) < event.record.generation) {
        state.tombstones.delete(event.record.handle)
      }
      remember(state, event.commandId, { type: event.type, handles: [event.record.handle] })
      return state
    case 'CertificateStored':
      state.certificates.set(event.record.handle, event.record)
      noteStamp(state, event.record.changed)
      remember(state, event.commandId, { type: event.type, handles: [event.record.handle] })
      return state
    case 'KeyDeleted':
    case 'CertificateDeleted':
      state.keys.delete(event.tombstone.handle)
      state.certificates.delete(event.tombstone.handle)
      state.tombstones.set(event.tombstone.handle, event.tombstone)
      noteStamp(state, event.tombstone.stamp)
      remember(state, event.commandId, { type: event.type, handles: [event.tombstone.handle] })
      return state
    case 'UserReplicated':
      putUser(state, event.user)
      remember(state, event.commandId, { type: event.type, handles: [] })
      return state
  }
}

const sorted = <K, V>(map: ReadonlyMap<K, V>, compare: (a: K, b: K) => number): ReadonlyArray<V> =>
  [...map].sort(([a], [b]) => compare(a, b)).map(([, value]) => value)

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
const byNumber = (a: number, b: number): number => a - b

const canonicalFields = (state: HsmState) => ({
  ...state,
  users: sorted(state.users, byText),
  keys: sorted(state.keys, byNumber),
  // Omitted if empty, so that the text equals that of versions without this member.
  deletedUsers:
    state.deletedUsers.size === 0
      ? undefined
      : [...state.deletedUsers].map(([username, changedAt]) => ({ username, changedAt })),
  certificates: state.certificates.size === 0 ? undefined : sorted(state.certificates, byNumber),
  tombstones: sorted(state.tombstones, byNumber),
  // In order of eviction.
  commands: [...state.commands].map(([commandId, outcome]) => ({ commandId, ...outcome })),
})

/** The canonical JSON of a state. Two states, such as a live and a replayed one, are equal if their texts are equal. */
export const canonicalHsmState = (state: HsmState): string => canonicalJson(canonicalFields(state))

/** The canonical JSON in chunks. It reflects the state at the time of the call, even if the state changes during iteration. */
export const canonicalHsmStateParts = (state: HsmState): Iterable<string> => canonicalJsonParts(canonicalFields(state))
