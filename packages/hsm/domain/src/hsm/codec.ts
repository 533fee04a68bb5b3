import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { type EventOf, type FactCodec, tableFacts } from '@hsmlab/event-sourcing'
import {
  AvailabilityZoneCodec,
  ClusterIdCodec,
  CommandIdCodec,
  HsmIdCodec,
  KeyHandleCodec,
  UsernameCodec,
} from '../identifiers.ts'
import { AUDIT_OPCODE } from '../audit/opcodes.ts'
import { CertificateRecord } from '../certificate/certificate-record.ts'
import { KeyRecord, Tombstone } from '../key/key-record.ts'
import { MtlsLevel, MtlsPolicy, TrustAnchor } from '../mtls/mtls-policy.ts'
import { QuorumPolicy, TokenTimeouts } from '../quorum/quorum-policy.ts'
import { AdminService, QuorumService } from '../quorum/quorum-service.ts'
import { SigningKey } from '../quorum/signing-key.ts'

const HsmRoleCodec = t.keyof({ PRECO: null, admin: null, 'crypto-user': null, 'appliance-user': null })
const HsmModeCodec = t.keyof({ FIPS: null, NON_FIPS: null })
const KeySourceCodec = t.keyof({ client: null, peer: null, backup: null })

const Signer = t.exact(t.partial({ signer: SigningKey }))
/**
 * When a client changed an account, in microseconds of Unix time. All HSMs store the client's time, so an HSM that missed a change has an
 * older one. Accounts in older logs have none.
 */
const ChangedAt = t.exact(t.partial({ changedAt: t.number }))

export const UserRecordCodec = t.intersection([
  t.strict({ username: UsernameCodec, role: HsmRoleCodec, verifier: Base64Codec, failures: t.number }),
  Signer,
  ChangedAt,
])

const KeyOriginCodec = t.strict({
  by: t.keyof({ unwrap: null, derive: null, import: null, copy: null }),
  through: t.number,
  aesWrap: t.boolean,
})

const Session = { session: t.number }
const Person = { ...Session, username: UsernameCodec, role: HsmRoleCodec }
const Command = { ...Session, commandId: CommandIdCodec }

export const HsmIdentityCodec = t.strict({
  hsmId: HsmIdCodec,
  clusterId: ClusterIdCodec,
  lane: t.number,
  availabilityZone: AvailabilityZoneCodec,
  eniIp: t.string,
  hsmType: t.string,
  mode: HsmModeCodec,
  serialNumber: t.string,
  identityKey: Base64Codec,
  /** The Ed25519 public key that verifies memberships. */
  controllerKey: Base64Codec,
  sealedIdentityKey: Base64Codec,
  staticKey: Base64Codec,
  sealedStaticKey: Base64Codec,
})

/** The stored events of an HSM. */
export const HSM_EVENTS = {
  HsmProvisioned: HsmIdentityCodec,
  HsmBooted: t.strict({ bootCounter: t.number }),
  /** The first HSM of a cluster has created the masking key, the cluster key, the PRECO and the appliance user. */
  HsmInitialized: t.strict({
    maskingKeyId: t.string,
    sealedMaskingKey: Base64Codec,
    sealedClusterKey: Base64Codec,
    precoVerifier: Base64Codec,
  }),
  /** `staticSignature` is the cluster key's signature on this HSM's channel key. It is created when the HSM gets the cluster key. */
  ClusterCertificateStored: t.strict({
    clusterCertificate: t.string,
    trustAnchor: t.string,
    staticSignature: Base64Codec,
  }),
  MembershipInstalled: t.strict({ document: t.string, signature: Base64Codec, membershipVersion: t.number }),
  BackupTaken: t.strict({ backupId: t.string }),
  BackupRestoreStarted: t.strict({
    backupId: t.string,
    maskingKeyId: t.string,
    sealedMaskingKey: Base64Codec,
    sealedClusterKey: Base64Codec,
    clusterCertificate: t.string,
    trustAnchor: t.string,
    staticSignature: Base64Codec,
  }),
  UserRestored: UserRecordCodec,
  BackupRestoreFinished: t.strict({ backupId: t.string }),
  HsmZeroized: t.strict({}),
  ChannelOpened: t.strict(Session),
  /** A session in which hsmlab acts by itself, as for fixtures. The audit record is that of any other session. */
  OwnChannelOpened: t.strict(Session),
  LoginSucceeded: t.strict(Person),
  LoginRefused: t.strict({ ...Session, username: t.string, role: HsmRoleCodec, hsmReturn: t.number }),
  /** A refused management command. `code` is the name of its PKCS#11 code. The user and the key are those of its audit record. */
  CommandRefused: struct(
    { ...Session, opcode: t.keyof(AUDIT_OPCODE), code: t.string },
    { user: t.strict({ username: t.string, role: HsmRoleCodec }), keyHandle: t.number },
  ),
  LoggedOut: t.strict(Person),
  ApplicationFinalized: t.strict(Person),
  UserCreated: t.intersection([t.strict({ ...Person, commandId: CommandIdCodec, verifier: Base64Codec }), ChangedAt]),
  UserDeleted: t.intersection([t.strict({ ...Person, commandId: CommandIdCodec }), ChangedAt]),
  /** `signer` is the user's signing key after the change. If it is omitted, the user has none. */
  PasswordChanged: t.intersection([
    t.strict({ ...Person, commandId: CommandIdCodec, verifier: Base64Codec }),
    Signer,
    ChangedAt,
  ]),
  /** Handle counters below `upTo` are never assigned again, even if they were not used. */
  HandlesReserved: t.strict({ upTo: t.number }),
  KeyGenerated: t.strict({ ...Command, record: KeyRecord }),
  KeyPairGenerated: t.strict({ ...Command, publicRecord: KeyRecord, privateRecord: KeyRecord }),
  /** Session keys exist in memory only. The log records their creation and destruction for the audit. */
  SessionKeyGenerated: t.strict({ ...Session, handle: KeyHandleCodec }),
  SessionKeyPairGenerated: t.strict({ ...Session, publicHandle: KeyHandleCodec, privateHandle: KeyHandleCodec }),
  KeyCreated: t.strict({ ...Command, origin: KeyOriginCodec, record: KeyRecord }),
  /** `isExposed`: an unwrapped key was readable or extractable. Older logs never have it. */
  SessionKeyCreated: struct(
    { ...Session, origin: KeyOriginCodec, handle: KeyHandleCodec },
    { isExposed: t.literal(true) },
  ),
  /** The key `handle` was exported, wrapped with the key `through`. */
  KeyWrapped: t.strict({ ...Session, handle: KeyHandleCodec, through: KeyHandleCodec, aesWrap: t.boolean }),
  SessionKeyDestroyed: t.strict({ ...Session, handle: KeyHandleCodec }),
  KeyExtracted: t.strict({ ...Session, handle: KeyHandleCodec }),
  /** A replica arrived, or a merge changed the local record. `record` is the result. */
  KeyInserted: t.strict({
    ...Session,
    source: KeySourceCodec,
    commandId: t.string,
    record: KeyRecord,
    superseded: t.readonlyArray(t.string),
  }),
  /** The key's owner, or an admin for `CKA_TRUSTED`, changed the key. `record` is the result. */
  KeyChanged: t.strict({
    ...Command,
    what: t.keyof({ attributes: null, share: null }),
    record: KeyRecord,
    superseded: t.readonlyArray(t.string),
  }),
  KeyDeleted: t.strict({ ...Session, source: KeySourceCodec, commandId: t.string, tombstone: Tombstone }),
  /** A certificate was created, changed or replicated. `record` is the result. */
  CertificateStored: t.strict({ ...Session, source: KeySourceCodec, commandId: t.string, record: CertificateRecord }),
  CertificateDeleted: t.strict({ ...Session, source: KeySourceCodec, commandId: t.string, tombstone: Tombstone }),
  /** An account was replicated from a clone of this cluster. */
  UserReplicated: t.strict({ ...Command, user: UserRecordCodec }),
  /** Quorum tokens exist in memory only. The log records their issue, approval and deletion for the audit. */
  QuorumTokenIssued: t.strict({ ...Person, service: QuorumService }),
  /** `key` is set for the services of keys. Older logs have neither it nor `approvers`. */
  QuorumTokenApproved: t.intersection([
    t.strict({ ...Person, service: QuorumService, approvals: t.number }),
    t.exact(t.partial({ approvers: t.readonlyArray(UsernameCodec), key: KeyHandleCodec })),
  ]),
  QuorumTokensDeleted: t.strict(Person),
  QuorumValueSet: t.strict({ ...Person, commandId: CommandIdCodec, service: AdminService, value: t.number }),
  TokenTimeoutsSet: t.strict({ ...Person, commandId: CommandIdCodec, timeouts: TokenTimeouts }),
  QuorumKeyRegistered: t.strict({ ...Person, commandId: CommandIdCodec, publicKey: Base64Codec }),
  QuorumPolicyRestored: t.strict({ policy: QuorumPolicy }),
  TrustAnchorRegistered: t.strict({ ...Person, commandId: CommandIdCodec, anchor: TrustAnchor }),
  TrustAnchorDeregistered: t.strict({ ...Person, commandId: CommandIdCodec, reference: t.number }),
  MtlsLevelSet: t.strict({ ...Person, commandId: CommandIdCodec, level: MtlsLevel }),
  MtlsPolicyRestored: t.strict({ policy: MtlsPolicy }),
}

const facts = tableFacts('HsmFact', HSM_EVENTS)

/** Encodes a fact for an HSM's log. It contains no plaintext secrets. */
export const encodeHsmFact: FactCodec<EventOf<typeof HSM_EVENTS>>['encode'] = facts.encode

/** Reads every version that was ever written. */
export const decodeHsmFact: FactCodec<EventOf<typeof HSM_EVENTS>>['decode'] = facts.decode
