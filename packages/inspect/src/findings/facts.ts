import type { Alarm, AlarmDefect } from '@hsmlab/aws-cloudwatch'
import type { KmsKey, KeyState, KeyStore } from '@hsmlab/aws-kms'
import type { FixedAttributes, KeyOrigin, MutableAttributes, QuorumPolicy, Shares } from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import type { ClientTool } from '@hsmlab/ports'
import type { BrokenLog } from '../replay/departures.ts'

/** A record of a log, and who caused it. `atMicros`: microseconds since 1970, in the Region's time. */
export type RecordRef = Readonly<{ atMicros: number; reference?: string | undefined; by?: string | undefined }>

export type UseRef = RecordRef & Readonly<{ operation: string }>

export type HsmKeyFacts = Readonly<{
  handle: number
  label: string
  owner: Username
  fixed: FixedAttributes
  mutable: MutableAttributes
  shares: Shares
  isDeleted: boolean
  made: RecordRef
  /** Missing: it was generated, or no log tells how it came. */
  origin?: KeyOrigin['by'] | undefined
  /** The attributes that it had on any HSM, oldest first. */
  versions: ReadonlyArray<RecordRef & Readonly<{ mutable: MutableAttributes }>>
  /** Each time that it left the HSMs, wrapped under the key with the handle `under`. */
  exports: ReadonlyArray<RecordRef & Readonly<{ under: number }>>
  /** The last time that something wrapped under it was unwrapped unprotected: as an extractable key, or as a session key that left again. */
  unsafeUnwrap?: RecordRef | undefined
  otherHalf?: number | undefined
  lastUse?: UseRef | undefined
  /** False: it is older than the counting of uses, or than a loss of counts. So it may have uses that no log has. */
  hasAllUses: boolean
  /** The KMS key whose material it is. */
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

/** An HSM that serves in its cluster. */
export type HsmFacts = Readonly<{
  hsmId: string
  zone: string
  users: ReadonlyMap<string, UserFacts>
  /** The client's time of each deletion. */
  deletedUsers: ReadonlyMap<string, number>
  quorum: QuorumPolicy['values']
  /** When it began to serve. */
  began: RecordRef
  /** The last record that made, changed, locked or deleted each user. */
  userRecords: ReadonlyMap<string, RecordRef>
  quorumRecord: RecordRef | undefined
}>

/** A cluster that was activated and is not deleted. */
export type ClusterFacts = Readonly<{
  clusterId: string
  account: string
  region: string
  hsmType: string
  /** Those of its subnets. */
  zones: ReadonlyArray<string>
  /** Those in which it has HSMs. */
  servedZones: ReadonlyArray<string>
  /** Commands need not name it. */
  isOnlyOne: boolean
  /** Those whose logs can be read. */
  hsms: ReadonlyArray<HsmFacts>
  /** The names of the admins on any of its HSMs. */
  admins: ReadonlyArray<string>
  /** By handle, the deleted ones too. */
  keys: ReadonlyMap<number, HsmKeyFacts>
  /** By crypto user: the first use that a program other than CloudHSM CLI made as that user. */
  applications: ReadonlyMap<string, RecordRef & Readonly<{ program: string }>>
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
  /** Calls that tried to use it after its deletion was scheduled: the first few, and their number. */
  attempts: ReadonlyArray<UseRef>
  attemptCount: number
  /** What would be lost with it. Known only while it is pending deletion. */
  dependants: ReadonlyArray<string>
}>

/** A key store that is not connected. */
export type StoreFacts = Readonly<{ store: KeyStore; cause: RecordRef }>

/** The settings of one client for one cluster, in which the key availability check is off. */
export type WaivedCheck = Readonly<{ tool: ClientTool; file: string; clusterId: string | undefined }>

/** All that the rules and the inventory know of a data folder at one moment. Times are the Region's. */
export type Facts = Readonly<{
  atMicros: number
  usesCountedSinceMicros: number | undefined
  clusters: ReadonlyArray<ClusterFacts>
  kmsKeys: ReadonlyArray<KmsKeyFacts>
  stores: ReadonlyArray<StoreFacts>
  alarms: ReadonlyArray<Readonly<{ alarm: Alarm; defects: ReadonlyArray<AlarmDefect> }>>
  broken: ReadonlyArray<BrokenLog>
}>
