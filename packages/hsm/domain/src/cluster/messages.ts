import type { TypeOf } from 'io-ts'
import type { Base64, Message, Tagged } from '@hsmlab/base'
import type { EventOf, Fact } from '@hsmlab/event-sourcing'
import type { AvailabilityZone, BackupId, ClusterId, HsmId } from '../identifiers.ts'
import type { BackupRejection, BackupReport, BackupRequest } from './backup-messages.ts'
import type { BackupCounts, Certificates, CLUSTER_EVENTS, Source } from './codec.ts'

/** As DescribeClusters prints it (API Reference: Cluster). */
export type ClusterState =
  | 'CREATE_IN_PROGRESS'
  | 'UNINITIALIZED'
  | 'INITIALIZE_IN_PROGRESS'
  | 'INITIALIZED'
  | 'ACTIVE'
  | 'UPDATE_IN_PROGRESS'
  | 'MODIFY_IN_PROGRESS'
  | 'ROLLBACK_IN_PROGRESS'
  | 'DEGRADED'
  | 'DELETE_IN_PROGRESS'
  | 'DELETED'
/** The cluster's own life-cycle phase. An ACTIVE cluster reports other states while its HSMs change or are unhealthy. */
export type ClusterPhase = Exclude<
  ClusterState,
  'UPDATE_IN_PROGRESS' | 'MODIFY_IN_PROGRESS' | 'ROLLBACK_IN_PROGRESS' | 'DEGRADED'
>
export type HsmLifecycleState = 'CREATE_IN_PROGRESS' | 'ACTIVE' | 'DEGRADED' | 'DELETE_IN_PROGRESS'

export type ClusterMode = 'FIPS' | 'NON_FIPS'
/** The properties that decide whether a backup is compatible with a cluster. */
export type HsmKind = Readonly<{ hsmType: string; mode: ClusterMode }>
export type NetworkType = 'IPV4' | 'DUALSTACK'
export type Tag = Readonly<{ key: string; value: string }>

/** An account and a Region. Clusters, addresses and quotas are scoped to this pair. */
export type AccountRegion = Readonly<{ account: string; region: string }>
/** `networkPrefix` is the first three octets of a /24 subnet, with the trailing dot. `cidr` is set for other blocks. */
export type Subnet = Readonly<{
  subnetId: string
  availabilityZone: AvailabilityZone
  networkPrefix: string
  cidr?: string | undefined
}>
/** The network of a Region, as the handler knows it. */
export type Vpc = Readonly<{ vpcId: string; subnets: ReadonlyArray<Subnet> }>

/** PEM; shown until the cluster is initialized ("Verify the identity and authenticity of your cluster's HSM …"). */
export type IdentityCertificateTexts = Readonly<TypeOf<typeof Certificates>>

/** The source of an HSM's content: it is the first HSM of its cluster, or it is restored from a backup. */
export type HsmOrigin = 'first' | 'backup'
export type HsmPlace = Readonly<{
  availabilityZone: AvailabilityZone
  subnetId: string
  eniId: string
  eniIp: string
  eniIpV6?: string | undefined
}>
export type HsmNaming = Readonly<{ hsmId: HsmId; eniId: string; lane: number }>
/** `digest` (SHA-256) and `size` describe the encrypted bytes. `position` is the log position of `hsmId` at the time of the backup. */
export type Backup = Readonly<{ backupId: BackupId; hsmId: HsmId; size: number; digest: Base64; position: number }>
export type TakenBackup = Backup & Readonly<{ counts?: BackupCounts | undefined }>
/** API Reference: Backup, `BackupState`. */
export type BackupState = 'CREATE_IN_PROGRESS' | 'READY' | 'PENDING_DELETION' | 'DELETED'
/** A reference to a backup. A bare id means the caller's own backup, and an ARN also names the owner. */
export type BackupReference = Readonly<{ backupId: BackupId; owner?: AccountRegion | undefined }>
/**
 * The backup from which a cluster is created. The cluster keeps this data even if the backup is deleted. `lineage` is the cluster in which
 * the keys were originally generated. Its clones share the masking key and the CA.
 */
export type ClusterSource = Readonly<TypeOf<typeof Source>>

type Moment = Readonly<{ at: number }>
type OfCluster = Readonly<{ clusterId: ClusterId }>
type OfHsm = OfCluster & Readonly<{ hsmId: HsmId }>
type Replacement = Readonly<{ replacementId: HsmId; eniId: string; lane: number }>

/** Customer requests through the API. The handler generates ids and lanes. `at` is in wall microseconds. */
export type ClusterRequest =
  | Message<
      'CreateCluster',
      Moment &
        AccountRegion &
        OfCluster & {
          hsmType: string
          mode: ClusterMode | undefined
          networkType: NetworkType
          subnetIds: ReadonlyArray<string>
          backupRetentionDays: number
          tags: ReadonlyArray<Tag>
          securityGroup: string
          vpc: Vpc
          source?: (BackupReference & Readonly<{ isSharedThroughRam: boolean }>) | undefined
        }
    >
  | Message<
      'CreateHsm',
      Moment &
        AccountRegion &
        OfCluster &
        HsmNaming & { availabilityZone: AvailabilityZone; ipAddress: string | undefined }
    >
  | Message<'InitializeCluster', Moment & AccountRegion & OfCluster & { certificate: string; trustAnchor: string }>
  | Message<'DeleteHsm', Moment & AccountRegion & OfCluster & { which: HsmReference }>
  /** AWS replaces a working HSM, as for maintenance: it creates the new HSM first, and then deletes the old one. */
  | Message<'RetireHsm', Moment & OfHsm & Replacement>
  | Message<'DeleteCluster', Moment & AccountRegion & OfCluster>
  /** ModifyCluster with HsmType. `isInUse` is true if clients are known to use the cluster's HSMs. */
  | Message<'ChangeHsmType', Moment & AccountRegion & OfCluster & { hsmType: string; isInUse: boolean }>

export type HsmReference =
  | Readonly<{ by: 'HsmId'; value: string }>
  | Readonly<{ by: 'EniId'; value: string }>
  | Readonly<{ by: 'EniIp'; value: string }>

/** Reports from the controller's background steps. Outdated and repeated reports change nothing. */
export type ClusterReport =
  | Message<'CompleteClusterCreation', Moment & OfCluster>
  | Message<
      'RecordHsmProvisioning',
      Moment & OfHsm & { serialNumber: string; identityKey: Base64; certificates: IdentityCertificateTexts | undefined }
    >
  /** The HSM also becomes a member, unless `joinsLater` leaves that to `EnrolHsm`. */
  | Message<'RecordRestore', Moment & OfHsm & { backupId: BackupId; joinsLater?: boolean }>
  | Message<'EnrolHsm', Moment & OfHsm>
  | Message<'CompleteHsmCreation', Moment & OfHsm>
  | Message<'CompleteInitialization', Moment & OfCluster>
  | Message<'FailInitialization', Moment & OfCluster & { reason: string }>
  | Message<'RecordActivation', Moment & OfHsm>
  | Message<'RecordBackup', Moment & OfCluster & TakenBackup>
  | Message<'RecordHandOver', Moment & OfHsm>
  | Message<'DismissHsm', Moment & OfHsm>
  | Message<'CompleteHsmDeletion', Moment & OfHsm>
  | Message<'RecordDecommission', Moment & OfHsm>
  | Message<'FailHsmCreation', Moment & OfHsm & { reason: string }>
  | Message<'ReportHsmDegraded', Moment & OfHsm & { reason: string }>
  | Message<'ReportHsmRecovered', Moment & OfHsm>
  | Message<'ReplaceHsm', Moment & OfHsm & Replacement>
  | Message<'CompleteClusterDeletion', Moment & OfCluster>
  | Message<'CompleteHsmTypeChange', Moment & OfCluster>
  | Message<'FailHsmTypeChange', Moment & OfCluster & { reason: string }>
  /** A cluster from a backup needs neither certificate nor activation: it has those of the backup. */
  | Message<'CompleteClusterRestore', Moment & OfCluster>
  /** An HSM has a membership that this log lacks: the log was restored from a backup, or repaired. */
  | Message<'ReportNewerMembership', Moment & OfCluster & { version: number }>

export type ClusterCommand = ClusterRequest | ClusterReport | BackupRequest | BackupReport

export type ClusterEvent = EventOf<typeof CLUSTER_EVENTS>

/** An event with the moment it was decided, in wall microseconds. */
export type ClusterFact = Fact<ClusterEvent>

export type ClusterRejection =
  | Tagged<'ClusterNotFound', { clusterId: string }>
  | Tagged<'ClusterLimitExceeded', { limit: number }>
  | Tagged<'HsmLimitExceeded', { limit: number }>
  | Tagged<'ClusterHsmLimitExceeded', { clusterId: ClusterId; limit: number }>
  | Tagged<'HsmTypeUnknown', { hsmType: string; known: ReadonlyArray<string> }>
  | Tagged<'HsmTypeRetired', { hsmType: string }>
  | Tagged<'ModeRequired', { hsmType: string }>
  | Tagged<'ModeUnsupported', { hsmType: string; mode: ClusterMode }>
  | Tagged<'NetworkTypeUnsupported', { hsmType: string; networkType: NetworkType }>
  | Tagged<'SubnetNotFound', { subnetId: string; known: ReadonlyArray<Subnet> }>
  | Tagged<'SubnetsShareZone', { availabilityZone: AvailabilityZone }>
  | Tagged<'ClusterNotActivated', { clusterId: ClusterId }>
  | Tagged<'ClusterStateForbids', { clusterId: ClusterId; state: ClusterState; operation: string }>
  | Tagged<'ZoneNotInCluster', { clusterId: ClusterId; availabilityZone: AvailabilityZone }>
  | Tagged<'AddressOutsideSubnet', { ipAddress: string; subnetId: string; cidr: string }>
  | Tagged<'AddressInUse', { ipAddress: string; subnetId: string }>
  | Tagged<'SubnetFull', { subnetId: string }>
  | Tagged<'BackupMissing', { clusterId: ClusterId }>
  | Tagged<'HsmTypeRollbackImpossible', { clusterId: ClusterId; hsmType: string; backupId: BackupId | undefined }>
  | Tagged<'ClusterHasNoHsm', { clusterId: ClusterId }>
  | Tagged<'ClusterHasHsms', { clusterId: ClusterId; count: number }>
  | Tagged<'HsmNotFound', { clusterId: ClusterId; which: HsmReference }>
  | Tagged<'HsmStateForbids', { hsmId: HsmId; state: HsmLifecycleState }>
  | Tagged<'HsmTypeChangeUnsupported', { from: string; to: string }>
  | Tagged<'HsmTypeRollbackExpired', { clusterId: ClusterId; hsmType: string }>
  | Tagged<'HsmCountForbids', { clusterId: ClusterId; count: number; limit: number }>
  /** No client has used the cluster for `days` days. */
  | Tagged<'ClusterUnused', { clusterId: ClusterId; days: number }>
  /** Another HSM of the cluster has had this lane. The handler retries with a new one. */
  | Tagged<'LaneTaken', { lane: number }>
  /** The id is already in use. The handler retries with a new one. */
  | Tagged<'IdTaken', { id: string }>
  | Tagged<'BackupIncompatible', { backupId: string; from: HsmKind; to: HsmKind }>
  | BackupRejection
  /** All subnets of a cluster must be in the same VPC. */
  | Tagged<'SubnetOfOtherVpc', { subnetId: string; vpcId: string }>
