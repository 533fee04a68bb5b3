import type { Either } from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, BackupId, ClusterId, HsmId } from '@hsmlab/domain'
import type {
  BackupReference,
  Cluster,
  ClusterMode,
  ControlPlane,
  Hsm,
  HsmReference,
  NetworkRejection,
  NetworkRequest,
  Networks,
  NetworkType,
  Tag,
  Vpc,
  AccountRegion,
} from '@hsmlab/domain/cluster'
import type { Cause, CauseOf } from '@hsmlab/event-sourcing'
import type { AsyncResult, BackupCheck, Fault, LogProblem } from '@hsmlab/operator-api'
import type { DueWork, Unsubscribe } from '@hsmlab/ports'
import type { HsmDescription, SignedMembership } from '@hsmlab/protocol'
import type { EventStore } from '@hsmlab/event-store'
import type { BackupRequests } from './backup-requests.ts'
import type { ControllerSettings } from './controller-env.ts'
import type { ControllerRefusal, ControllerUnavailable } from './refusal.ts'

export type CreateClusterRequest = Readonly<{
  hsmType: string
  mode?: ClusterMode | undefined
  networkType?: NetworkType | undefined
  subnetIds: ReadonlyArray<string>
  /** 7 to 379; default 90. */
  backupRetentionDays?: number | undefined
  tags?: ReadonlyArray<Tag> | undefined
  /** Creates the cluster from this backup. */
  source?: BackupReference | undefined
}>

export type CreateHsmRequest = Readonly<{
  clusterId: ClusterId
  availabilityZone: AvailabilityZone
  ipAddress?: string | undefined
}>

/** PEM texts. */
export type InitializeClusterRequest = Readonly<{ clusterId: ClusterId; signedCert: string; trustAnchor: string }>

/** The latest description of an HSM from its hsm-node. It is kept in memory only. */
export type HsmSighting = Readonly<{
  /** `undefined` before the first answer of its hsm-node. */
  description: HsmDescription | undefined
  /** Its hsm-node does not answer, or the HSM does not run there. */
  isSilent: boolean
}>

/**
 * The control plane of one instance. Requests are named as in the AWS CloudHSM API Reference. They return the changed cluster once the
 * change is durable.
 */
export interface Controller extends BackupRequests {
  readonly createCluster: (
    accountRegion: AccountRegion,
    request: CreateClusterRequest,
  ) => Promise<Either<ControllerRefusal, Cluster>>
  /** Also returns the id of the new HSM. */
  readonly createHsm: (
    accountRegion: AccountRegion,
    request: CreateHsmRequest,
  ) => Promise<Either<ControllerRefusal, Readonly<{ cluster: Cluster; hsmId: HsmId }>>>
  /** Refuses wrong certificates before it changes the cluster. */
  readonly initializeCluster: (
    accountRegion: AccountRegion,
    request: InitializeClusterRequest,
  ) => Promise<Either<ControllerRefusal, Cluster>>
  readonly deleteHsm: (
    accountRegion: AccountRegion,
    request: Readonly<{ clusterId: ClusterId; which: HsmReference }>,
  ) => Promise<Either<ControllerRefusal, Readonly<{ hsmId: HsmId }>>>
  /** Starts to replace an HSM as AWS does for maintenance. `successorOf` finds the new HSM. */
  readonly retireHsm: (clusterId: ClusterId, hsmId: HsmId) => Promise<Either<ControllerRefusal, Cluster>>
  readonly deleteCluster: (
    accountRegion: AccountRegion,
    request: Readonly<{ clusterId: ClusterId }>,
  ) => Promise<Either<ControllerRefusal, Cluster>>
  /** ModifyCluster with HsmType: replaces the cluster's HSMs by HSMs of this type, which may be the old type. */
  readonly changeHsmType: (
    accountRegion: AccountRegion,
    request: Readonly<{ clusterId: ClusterId; hsmType: string }>,
  ) => Promise<Either<ControllerRefusal, Cluster>>
  /** Clusters of a Region as DescribeClusters lists them, oldest first. Deleted ones are included for a while. */
  readonly clusters: (accountRegion: AccountRegion) => ReadonlyArray<Cluster>
  readonly showsTransitions: boolean
  readonly settings: ControllerSettings
  /** Regions that have hsm-nodes now. */
  readonly regions: () => ReadonlyArray<string>
  /** The default VPC of a Region. */
  readonly vpc: (accountRegion: AccountRegion) => Vpc
  /** All networks that the log knows, with the default VPC of this Region. */
  readonly networks: (accountRegion: AccountRegion) => Networks
  /** Applies an EC2 or RAM request, and returns the changed networks. */
  readonly changeNetwork: (
    accountRegion: AccountRegion,
    request: NetworkRequest,
  ) => Promise<Either<NetworkRejection | ControllerUnavailable, Networks>>

  /** A view of this controller that records `cause` with every change that its requests make. */
  readonly causedBy: (cause: CauseOf) => Controller
  /** The causes in the log whose API calls may still lack a CloudTrail record. */
  readonly causes: () => ReadonlyArray<Cause>
  /** Compares the stored backups with their recorded digests. Fails if their store is unavailable. */
  readonly verifyBackups: () => AsyncResult<BackupCheck>
  /** Takes a backup that begins after this call. `not-delivered`: no HSM of an active cluster delivers one in time, or it is too large. */
  readonly backUp: (clusterId: ClusterId) => Promise<Either<'disk-full' | 'not-delivered', BackupId>>
  /** The current problems of the controller's log. */
  readonly problems: () => ReadonlyArray<LogProblem>

  /** Scheduled work: the creation, expiry and deletion of backups, and delayed state transitions. */
  readonly dueWork: DueWork

  /** Applies `slow-join`, `slow-activation` and `backup`, and ignores other faults. Each call replaces the previous list. */
  readonly setFaults: (faults: ReadonlyArray<Fault>) => void
  /** Removes the minimum time from the transitions of a cluster that have already begun. */
  readonly hurry: (clusterId: ClusterId) => void
  /** Applies the delay `join` to an HSM that a user has just requested. hsmlab's own HSMs and replacements do not get it. */
  readonly delayJoin: (hsmId: HsmId) => void
  /** True if the creation of an HSM waits for a fault to be healed, or for its minimum time. */
  readonly isDelayed: (hsm: Hsm) => boolean

  /** Converts a cluster from `state` into the view that `clusters` returns. */
  readonly viewOf: (cluster: Cluster) => Cluster
  /** The state on the disk, and the length of its log. */
  readonly state: () => Readonly<{ plane: ControlPlane; position: number }>
  /** The controller's log, read-only. */
  readonly store: Pick<EventStore, 'durableHead' | 'read'>
  readonly sighting: (hsmId: HsmId) => HsmSighting | undefined
  /** The HSMs that were damaged or zeroized in the last seconds, even if they have been replaced since. */
  readonly recentlyBroken: () => ReadonlyArray<HsmId>
  /** Updates the sightings of restarted HSMs, which usually serve long before the next poll. */
  readonly refreshJoining: () => Promise<void>
  /** Updates the sightings of all HSMs that answer within a second. */
  readonly refreshAll: () => Promise<void>
  /** The newest signed membership of a cluster. */
  readonly membership: (clusterId: ClusterId) => SignedMembership | undefined
  /** Polls a zone's hsm-node immediately. */
  readonly look: (availabilityZone: AvailabilityZone) => void
  /** Called when the state on the disk or a sighting has changed. */
  readonly onChange: (listener: () => void) => Unsubscribe
  /** Called once, when the log stops permanently. The owner then closes this controller and opens a new one. */
  readonly onStopped: (listener: () => void) => Unsubscribe
  /** Does not wait for running steps. The next controller repeats them. */
  readonly close: () => Promise<void>
}
