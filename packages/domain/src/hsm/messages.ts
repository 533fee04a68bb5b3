import type { Either } from 'fp-ts/lib/Either.js'
import type { Base64, Fact, Message } from '@hsmlab/event-sourcing'
import type { CkrName } from '@hsmlab/pkcs11'
import type { AvailabilityZone, ClusterId, CommandId, HsmId, KeyHandle, Username } from '../identifiers.ts'
import type { CertificateRecord } from '../certificate/certificate-record.ts'
import type { KeyRecord, Tombstone } from '../key/key-record.ts'
import type { MtlsLevel, MtlsPolicy, TrustAnchor } from '../mtls/mtls-policy.ts'
import type { QuorumPolicy, TokenTimeouts } from '../quorum/quorum-policy.ts'
import type { AdminService, QuorumService } from '../quorum/quorum-service.ts'
import type { SigningKey } from '../quorum/signing-key.ts'

/** `PRECO` is the pre-crypto-officer, the only person on a HSM that was never activated. */
export type HsmRole = 'PRECO' | 'admin' | 'crypto-user' | 'appliance-user'
export type HsmMode = 'FIPS' | 'NON_FIPS'

/** A password verifier (PBKDF2), sealed under the HSM's own key; the appliance user has none. */
export type SealedVerifier = Base64

/** The cluster key's word that this HSM's channel key is one of the cluster's; made when the HSM gets that key. */
export type StaticSignature = Base64

/**
 * When a client changed an account on all HSMs, in microseconds of Unix time. Each HSM keeps the time that the client
 * gives, so that one which was away is known by an older one. Accounts of older logs have none.
 */
type WithChangedAt = Readonly<{ changedAt?: number }>

/** The account as a backup carries it: what locks it travels too. */
export type UserRecord = Readonly<{
  username: Username
  role: HsmRole
  verifier: SealedVerifier
  failures: number
  signer?: SigningKey
}> &
  WithChangedAt

/** What enough others have approved, once; `key` is 0 for the services of admins. */
export type Approval = Readonly<{ service: QuorumService; key: number }>

/** Who asks: the session, the user logged in on it, and what others have approved for this login. */
export type Caller = Readonly<{
  session: number
  user: Readonly<{ username: Username; role: HsmRole }> | undefined
  approvals?: ReadonlyArray<Approval>
}>

/** How a key came onto this HSM: made here, copied by a client, repaired from a peer, or out of a backup. */
export type KeySource = 'client' | 'peer' | 'backup'

/**
 * How a key came to be that was not generated. `through` is the key that unwrapped it or that it was derived or copied
 * from; of one imported in the clear the temporary key that CloudHSM's library brings it in with, 0 for public keys.
 * `aesWrap`: an AES key opened the wrapping.
 */
export type KeyOrigin = Readonly<{ by: 'unwrap' | 'derive' | 'import' | 'copy'; through: number; aesWrap: boolean }>

export type HsmProvisioned = Message<
  'HsmProvisioned',
  {
    hsmId: HsmId
    clusterId: ClusterId
    lane: number
    availabilityZone: AvailabilityZone
    eniIp: string
    hsmType: string
    mode: HsmMode
    serialNumber: string
    identityKey: Base64
    /** Ed25519: signs the memberships that this HSM obeys. */
    controllerKey: Base64
    sealedIdentityKey: Base64
    staticKey: Base64
    sealedStaticKey: Base64
  }
>

type Person = Readonly<{ session: number; username: Username; role: HsmRole }>

/** Quorum tokens live in memory; the log keeps only that they were asked for, approved and deleted, for the audit. */
type QuorumEvent =
  | Message<'QuorumTokenIssued', Person & { service: QuorumService }>
  | Message<'QuorumTokenApproved', Person & { service: QuorumService; approvals: number }>
  | Message<'QuorumTokensDeleted', Person>
  | Message<'QuorumValueSet', Person & { commandId: CommandId; service: AdminService; value: number }>
  | Message<'TokenTimeoutsSet', Person & { commandId: CommandId; timeouts: TokenTimeouts }>
  | Message<'QuorumKeyRegistered', Person & { commandId: CommandId; publicKey: Base64 }>
  | Message<'QuorumPolicyRestored', { policy: QuorumPolicy }>

type MtlsEvent =
  | Message<'TrustAnchorRegistered', Person & { commandId: CommandId; anchor: TrustAnchor }>
  | Message<'TrustAnchorDeregistered', Person & { commandId: CommandId; reference: number }>
  | Message<'MtlsLevelSet', Person & { commandId: CommandId; level: MtlsLevel }>
  | Message<'MtlsPolicyRestored', { policy: MtlsPolicy }>

export type HsmEvent =
  | QuorumEvent
  | MtlsEvent
  | HsmProvisioned
  | Message<'HsmBooted', { bootCounter: number }>
  /** The first HSM of a cluster: masking key, cluster key, PRECO and appliance user come into being. */
  | Message<
      'HsmInitialized',
      { maskingKeyId: string; sealedMaskingKey: Base64; sealedClusterKey: Base64; precoVerifier: SealedVerifier }
    >
  | Message<
      'ClusterCertificateStored',
      { clusterCertificate: string; trustAnchor: string; staticSignature: StaticSignature }
    >
  | Message<'MembershipInstalled', { document: string; signature: Base64; membershipVersion: number }>
  | Message<'BackupTaken', { backupId: string }>
  | Message<
      'BackupRestoreStarted',
      {
        backupId: string
        maskingKeyId: string
        sealedMaskingKey: Base64
        sealedClusterKey: Base64
        clusterCertificate: string
        trustAnchor: string
        staticSignature: StaticSignature
      }
    >
  | Message<'UserRestored', UserRecord>
  | Message<'BackupRestoreFinished', { backupId: string }>
  | Message<'HsmZeroized'>
  | Message<'ChannelOpened', { session: number }>
  | Message<'LoginSucceeded', { session: number; username: Username; role: HsmRole }>
  | Message<'LoginRefused', { session: number; username: string; role: HsmRole; hsmReturn: number }>
  | Message<'LoggedOut', { session: number; username: Username; role: HsmRole }>
  | Message<'ApplicationFinalized', { session: number; username: Username; role: HsmRole }>
  | Message<
      'UserCreated',
      {
        session: number
        commandId: CommandId
        username: Username
        role: HsmRole
        verifier: SealedVerifier
      } & WithChangedAt
    >
  | Message<'UserDeleted', { session: number; commandId: CommandId; username: Username; role: HsmRole } & WithChangedAt>
  /** `signer` is what the user has from then on; left out: none. */
  | Message<
      'PasswordChanged',
      {
        session: number
        commandId: CommandId
        username: Username
        role: HsmRole
        verifier: SealedVerifier
        signer?: SigningKey
      } & WithChangedAt
    >
  /** Counters below `upTo` are spent, used or not. */
  | Message<'HandlesReserved', { upTo: number }>
  | Message<'KeyGenerated', { session: number; commandId: CommandId; record: KeyRecord }>
  | Message<
      'KeyPairGenerated',
      { session: number; commandId: CommandId; publicRecord: KeyRecord; privateRecord: KeyRecord }
    >
  /** Session keys live in memory; the log keeps only that they were made and destroyed, for the audit. */
  | Message<'SessionKeyGenerated', { session: number; handle: KeyHandle }>
  | Message<'SessionKeyPairGenerated', { session: number; publicHandle: KeyHandle; privateHandle: KeyHandle }>
  | Message<'KeyCreated', { session: number; commandId: CommandId; origin: KeyOrigin; record: KeyRecord }>
  | Message<'SessionKeyCreated', { session: number; origin: KeyOrigin; handle: KeyHandle }>
  /** `handle` left the HSM under the key `through`. */
  | Message<'KeyWrapped', { session: number; handle: KeyHandle; through: KeyHandle; aesWrap: boolean }>
  | Message<'SessionKeyDestroyed', { session: number; handle: KeyHandle }>
  | Message<'KeyExtracted', { session: number; handle: KeyHandle }>
  /** A copy arrived, or a merge changed what stood here: `record` is what stands now. */
  | Message<
      'KeyInserted',
      { source: KeySource; session: number; commandId: string; record: KeyRecord; superseded: ReadonlyArray<string> }
    >
  /** Its owner, or for `CKA_TRUSTED` an admin, changed it: `record` is what stands now. */
  | Message<
      'KeyChanged',
      {
        session: number
        commandId: CommandId
        what: 'attributes' | 'share'
        record: KeyRecord
        superseded: ReadonlyArray<string>
      }
    >
  | Message<'KeyDeleted', { source: KeySource; session: number; commandId: string; tombstone: Tombstone }>
  /** Made, changed, or copied from another HSM: `record` is what stands now. */
  | Message<'CertificateStored', { source: KeySource; session: number; commandId: string; record: CertificateRecord }>
  | Message<'CertificateDeleted', { source: KeySource; session: number; commandId: string; tombstone: Tombstone }>
  /** An account as it is on a clone of this cluster. */
  | Message<'UserReplicated', { session: number; commandId: CommandId; user: UserRecord }>

/** An event with the moment it was decided, in wall microseconds. */
export type HsmFact = Fact<HsmEvent>

/** A refusal as PKCS#11 and the audit log name it; `hsmReturn` 0 where the HSM's own code is not known. */
export type HsmRejection = Readonly<{ _tag: CkrName; hsmReturn: number; message: string }>

/**
 * A refusal can be a fact too: the events do not depend on the reply. `uses` is the approval that the
 * caller has no longer once this has happened.
 */
export type HsmDecision<Reply> = Readonly<{
  events: ReadonlyArray<HsmEvent>
  reply: Either<HsmRejection, Reply>
  uses?: Approval
}>
