import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { type EventOf, type FactCodec, tableFacts } from '@hsmlab/event-sourcing'
import { eventStruct } from '../event-struct.ts'
import { AvailabilityZoneCodec, BackupIdCodec, ClusterIdCodec, HsmIdCodec } from '../identifiers.ts'

export const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))
const OfCluster = { clusterId: ClusterIdCodec }
const OfHsm = { ...OfCluster, hsmId: HsmIdCodec }
const Origin = t.keyof({ first: null, backup: null })
const Mode = t.keyof({ FIPS: null, NON_FIPS: null })
const Network = t.keyof({ IPV4: null, DUALSTACK: null })

export const Certificates = t.strict({
  clusterCsr: t.string,
  hsmCertificate: t.string,
  awsHardwareCertificate: t.string,
  manufacturerHardwareCertificate: t.string,
})

export const Subnet = eventStruct(
  { subnetId: t.string, availabilityZone: AvailabilityZoneCodec, networkPrefix: t.string },
  { cidr: t.string },
)

export const Source = t.strict({
  backupId: BackupIdCodec,
  size: t.number,
  digest: Base64Codec,
  lineage: ClusterIdCodec,
  certificate: t.string,
  trustAnchor: t.string,
})

const ClusterCreationStartedV1 = eventStruct(
  {
    ...OfCluster,
    account: t.string,
    region: t.string,
    hsmType: t.string,
    mode: Mode,
    networkType: Network,
    vpcId: t.string,
    subnets: t.readonlyArray(Subnet),
    securityGroup: t.string,
    backupRetentionDays: t.number,
    tags: Tags,
  },
  { source: Source },
)

const HsmCreationStartedV1 = eventStruct(
  {
    ...OfHsm,
    availabilityZone: AvailabilityZoneCodec,
    subnetId: t.string,
    eniId: t.string,
    eniIp: t.string,
    lane: t.number,
    origin: Origin,
  },
  { eniIpV6: t.string },
)

const HsmProvisionedV1 = eventStruct(
  { ...OfHsm, serialNumber: t.string, identityKey: Base64Codec },
  { certificates: Certificates },
)

const HsmReplacementStartedV1 = eventStruct(
  { ...OfHsm, replacementId: HsmIdCodec, lane: t.number, origin: Origin },
  { hsmType: t.string },
)

const HsmInterfaceAssignedV1 = eventStruct({ ...OfHsm, eniId: t.string, eniIp: t.string }, { eniIpV6: t.string })

const HsmTypeRollbackStartedV1 = eventStruct(OfCluster, { reason: t.string })

/** The numbers of token keys and users in a backup. */
export const BackupCounts = t.strict({ keys: t.number, users: t.number })
export type BackupCounts = t.TypeOf<typeof BackupCounts>

/** `clusterId` is always the cluster that was backed up, even for a copy, which belongs to no cluster. */
const OfBackup = { ...OfCluster, backupId: BackupIdCodec }
/** A backup of the cluster, or the cluster itself. */
const OfTagged = { backupId: BackupIdCodec }

export const BACKUP_EVENTS = {
  BackupDeletionStarted: t.strict({ ...OfBackup, deletesAt: t.number }),
  BackupRecovered: t.strict(OfBackup),
  BackupDeleted: t.strict(OfBackup),
  BackupAttributesModified: t.strict({ ...OfBackup, neverExpires: t.boolean }),
  BackupCopyStarted: t.strict({ ...OfBackup, sourceBackup: BackupIdCodec, destinationRegion: t.string, tags: Tags }),
  BackupCopied: t.strict(OfBackup),
  BackupRetentionModified: t.strict({ ...OfCluster, backupRetentionDays: t.number }),
  /** Without `backupId` the tags are the cluster's. */
  ResourceTagged: eventStruct({ ...OfCluster, tags: Tags }, OfTagged),
  ResourceUntagged: eventStruct({ ...OfCluster, keys: t.readonlyArray(t.string) }, OfTagged),
  ResourcePolicyPut: t.strict({ ...OfBackup, policy: t.string }),
  ResourcePolicyPromoted: t.strict(OfBackup),
  ResourcePolicyDeleted: t.strict(OfBackup),
}

/** The stored events of clusters and their backups. */
export const CLUSTER_EVENTS = {
  ClusterCreationStarted: ClusterCreationStartedV1,
  ClusterCreated: t.strict(OfCluster),
  HsmCreationStarted: HsmCreationStartedV1,
  /** `certificates` only from the first HSM of a cluster. */
  HsmProvisioned: HsmProvisionedV1,
  HsmRestored: t.strict({ ...OfHsm, backupId: BackupIdCodec }),
  /** `version` numbers the membership documents of the cluster; `members` are all HSMs that it names. */
  MembershipChanged: t.strict({ ...OfCluster, version: t.number, members: t.readonlyArray(HsmIdCodec) }),
  HsmCreated: t.strict(OfHsm),
  ClusterInitializationStarted: t.strict({ ...OfCluster, certificate: t.string, trustAnchor: t.string }),
  ClusterInitialized: t.strict(OfCluster),
  ClusterInitializationFailed: t.strict({ ...OfCluster, reason: t.string }),
  ClusterActivated: t.strict(OfHsm),
  /** `counts` is missing in the logs of 0.9.0 and earlier. */
  BackupTaken: eventStruct(
    { ...OfHsm, backupId: BackupIdCodec, size: t.number, digest: Base64Codec, position: t.number },
    { counts: BackupCounts },
  ),
  HsmDeletionStarted: t.strict(OfHsm),
  HsmHandedOver: t.strict(OfHsm),
  HsmDeleted: t.strict(OfHsm),
  /** The HSM's hsm-node has destroyed its remaining storage. */
  HsmDecommissioned: t.strict(OfHsm),
  /** The HSM stays DEGRADED until it is deleted. */
  HsmCreationFailed: t.strict({ ...OfHsm, reason: t.string }),
  HsmDegraded: t.strict({ ...OfHsm, reason: t.string }),
  HsmRecovered: t.strict(OfHsm),
  /** The new HSM inherits the network interface, and the old identity is fenced. `hsmType` is the type of the new HSM. */
  HsmReplacementStarted: HsmReplacementStartedV1,
  /** A replacement gets a network interface of its own, instead of the inherited one. */
  HsmInterfaceAssigned: HsmInterfaceAssignedV1,
  /** `hsmId` keeps serving until the new HSM `replacementId` is ACTIVE. */
  HsmRetirementScheduled: t.strict({ ...OfHsm, replacementId: HsmIdCodec }),
  /** A customer has chosen an earlier address. Automatic addresses continue after `lastHost`, so that none is assigned twice. */
  LastHostKept: t.strict({ ...OfCluster, subnetId: t.string, lastHost: t.number }),
  ClusterDeletionStarted: t.strict(OfCluster),
  ClusterDeleted: t.strict(OfCluster),
  /** All HSMs will be replaced by HSMs of this type, one at a time. */
  HsmTypeChangeStarted: t.strict({ ...OfCluster, hsmType: t.string }),
  /** `reason` is set if the service started the rollback automatically. */
  HsmTypeRollbackStarted: HsmTypeRollbackStartedV1,
  /** All HSMs have the target type, after a change or a rollback. */
  HsmTypeChanged: t.strict(OfCluster),
  /** A cluster created from a backup has become ACTIVE. It has no HSMs yet. */
  ClusterRestored: t.strict(OfCluster),
  ...BACKUP_EVENTS,
}

const facts = tableFacts('ClusterFact', CLUSTER_EVENTS)

/** Encodes a fact for the controller's log. It contains no secrets. */
export const encodeClusterFact: FactCodec<EventOf<typeof CLUSTER_EVENTS>>['encode'] = facts.encode

/** Reads every version that was ever written. */
export const decodeClusterFact: FactCodec<EventOf<typeof CLUSTER_EVENTS>>['decode'] = facts.decode
