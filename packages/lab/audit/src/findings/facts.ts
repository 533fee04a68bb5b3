import type { Alarm, AlarmDefect } from '@hsmlab/aws-cloudwatch'
import type { Dependant } from '@hsmlab/aws-kit'
import type { KmsKey, KeyState, KeyStore, StrangerAccess } from '@hsmlab/aws-kms'
import type { FixedAttributes, KeyOrigin, MutableAttributes, QuorumPolicy, Shares } from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import type { ClusterBackup } from '@hsmlab/domain/cluster'
import type { Resets } from '@hsmlab/operator-api'
import type { ClientTool } from '@hsmlab/ports'
import type { LogGap } from '../actions/action.ts'
import type { BackupAccess } from '../keys/backups.ts'
import type { BrokenLog } from '../replay/departures.ts'

/** A record of a log, and who caused it. `atMicros`: microseconds since 1970, in the Region's time. */
export type RecordRef = Readonly<{ atMicros: number; reference?: string | undefined; by?: string | undefined }>

export type UseRef = RecordRef & Readonly<{ operation: string }>

export type ApplicationRef = RecordRef & Readonly<{ clusterId: string; program: string }>

/** A record about one of the keys that have the same value. */
export type MaterialRef = RecordRef & Readonly<{ clusterId: string; handle: number }>

/** `under` is the handle of the wrapping key in the cluster of the export. It is missing for a read in the clear. */
export type ExportRef = MaterialRef & Readonly<{ under?: number }>

/** `isExposed`: the unwrapped key was readable or extractable. `exports` are those that cannot be traced to the key that was wrapped. */
export type UnwrapRef = RecordRef & Readonly<{ isExposed: boolean; exports: ReadonlyArray<ExportRef> }>

export type HsmKeyFacts = Readonly<{
  clusterId: string
  handle: number
  label: string
  owner: Username
  fixed: FixedAttributes
  mutable: MutableAttributes
  shares: Shares
  isDeleted: boolean
  made: RecordRef
  /** Missing if the key was generated, or if no log records its origin. */
  origin?: KeyOrigin['by'] | undefined
  /** The attributes that it had on any HSM, oldest first. */
  versions: ReadonlyArray<RecordRef & Readonly<{ mutable: MutableAttributes }>>
  /** The first record of each set of attributes that any key with this value had. Empty if there is only this key. */
  materialVersions: ReadonlyArray<MaterialRef & Readonly<{ mutable: MutableAttributes }>>
  /** The exports of this value, from any copy in any cluster. */
  exports: ReadonlyArray<ExportRef>
  /** Exports of the session keys whose value this key may have, because it was unwrapped. */
  originExports?: ReadonlyArray<ExportRef>
  /** The unwraps with this value, or with the private key of a public key. Keys with the same value share the list. */
  unwraps: ReadonlyArray<UnwrapRef>
  otherHalf?: number | undefined
  lastUse?: UseRef | undefined
  /** False if the key was created before use counting began or before counts were lost. Some uses may then be missing from the logs. */
  hasAllUses: boolean
  /** The KMS key that uses this key as its key material. */
  kmsArn?: string | undefined
}>

/** `changedAt`: the client's time of the last change, which is the same on all HSMs that got the change. */
export type UserFacts = Readonly<{
  role: string
  isLocked: boolean
  hasMfa: boolean
  signingKey: string | undefined
  changedAt: number
}>

/** An HSM that is in service in its cluster. */
export type HsmFacts = Readonly<{
  hsmId: string
  zone: string
  users: ReadonlyMap<string, UserFacts>
  /** The client's time of each deletion. */
  deletedUsers: ReadonlyMap<string, number>
  quorum: QuorumPolicy['values']
  /** The record with which the HSM entered service. */
  began: RecordRef
  /** The last record that created, changed, locked or deleted each user. */
  userRecords: ReadonlyMap<string, RecordRef>
  quorumRecord: RecordRef | undefined
}>

export type ClusterFacts = Readonly<{
  clusterId: string
  /** The id before any `backup restore --replace`. The ids of findings use it, so that a restore does not change them. */
  firstId: string
  account: string
  region: string
  hsmType: string
  /** The zones of the cluster's subnets. */
  zones: ReadonlyArray<string>
  /** The zones in which the cluster has HSMs. */
  servedZones: ReadonlyArray<string>
  /** Whether this is the only cluster, so that commands need no cluster id. */
  isOnlyOne: boolean
  /** The HSMs whose logs are readable. */
  hsms: ReadonlyArray<HsmFacts>
  /** The names of the admins on any of its HSMs. */
  admins: ReadonlyArray<string>
  /** All keys by handle, including deleted keys. */
  keys: ReadonlyMap<number, HsmKeyFacts>
  /** For each owner of a key, the first key use by a program other than CloudHSM CLI, in any cluster that has the same account. */
  applications: ReadonlyMap<string, ApplicationRef>
}>

export type KmsKeyFacts = Readonly<{
  key: KmsKey
  state: KeyState
  aliases: ReadonlyArray<string>
  made: RecordRef
  lastUse?: UseRef | undefined
  /** The last call that set its policy, that switched its rotation off, and that scheduled its deletion. */
  policyRecord?: RecordRef | undefined
  rotationRecord?: RecordRef | undefined
  deletionRecord?: RecordRef | undefined
  /** The statements of its policy that let a stranger in. Empty for an AWS managed key. */
  strangerAccess: StrangerAccess
  /** Calls that tried to use it after its deletion was scheduled: the first few, and their number. */
  attempts: ReadonlyArray<UseRef>
  attemptCount: number
  /** Set if CloudTrail may lack calls since the key's creation. */
  mayLackUses?: boolean
  /** The record that disabled it, and the record with which it lost key material. */
  disablingRecord?: RecordRef | undefined
  lossRecord?: RecordRef | undefined
  /** The data and settings that need the key. They are looked up only for customer managed keys that are unused or not enabled. */
  dependants: ReadonlyArray<Dependant>
}>

/** A deleted KMS key that data or settings still name. */
export type DeletedKeyFacts = Pick<KmsKeyFacts, 'key' | 'aliases' | 'dependants'> & Readonly<{ deleted: RecordRef }>

/** A backup that another account may restore. */
export type SharedBackupFacts = BackupAccess &
  Readonly<{
    backup: ClusterBackup
    /** Its secret and private keys. `undefined` if its content is unknown. */
    keyNames: ReadonlyArray<string> | undefined
    /** The call that gave the access, by the ARN of the backup or of the share. */
    calls: ReadonlyMap<string, RecordRef>
  }>

/** A key store that is not connected. */
export type StoreFacts = Readonly<{ store: KeyStore; cause: RecordRef }>

/** The settings of one client for one cluster, in which the key availability check is off. */
export type WaivedCheck = Readonly<{ tool: ClientTool; file: string; clusterId: string | undefined }>

/** The input of the rules and the inventory: the state of a data folder at one moment. Times are in the Region's time. */
export type Facts = Readonly<{
  atMicros: number
  aheadMicros?: number
  resets?: Resets | undefined
  usesCountedSinceMicros: number | undefined
  /** The periods in which uses of keys may have been lost. Missing if there are none. */
  gaps?: ReadonlyArray<LogGap> | undefined
  clusters: ReadonlyArray<ClusterFacts>
  /** The clusters that are not active. They have no findings, but keys may have been exported from them. */
  formerClusters: ReadonlyArray<ClusterFacts>
  sharedBackups: ReadonlyArray<SharedBackupFacts>
  kmsKeys: ReadonlyArray<KmsKeyFacts>
  deletedKmsKeys: ReadonlyArray<DeletedKeyFacts>
  stores: ReadonlyArray<StoreFacts>
  alarms: ReadonlyArray<Readonly<{ alarm: Alarm; defects: ReadonlyArray<AlarmDefect> }>>
  /** The logs that have lost records of reads in the clear. */
  lostReads?: ReadonlyArray<string>
  broken: ReadonlyArray<BrokenLog>
}>
