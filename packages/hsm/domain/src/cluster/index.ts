export { backupArn, readBackupReference } from './backup-arn.ts'
export { isSharedByPolicy, policyPrincipals } from './backup-policy.ts'
export type { BackupCounts } from './codec.ts'
export type { BackupReport, BackupRequest, ResourceId } from './backup-messages.ts'
export {
  allBackups,
  type BackupDigest,
  backupsOf,
  findBackup,
  foreignBackups,
  isClone,
  lineageOf,
  PROGRESS_TAGS,
  RESTORE_TAG,
  neededBackups,
  newestBackup,
  restorableFrom,
  storedBackups,
} from './backups.ts'
export {
  allClusters,
  canonicalControlPlane,
  auditedKeyOf,
  type Cluster,
  type ClusterBackup,
  clustersOf,
  CREATION_FAILED,
  type ControlPlane,
  emptyControlPlane,
  hasContent,
  type Hsm,
  hsmsOf,
  isInService,
  isMember,
  servingHsmIds,
  stateOf,
  successorOf,
} from './cluster.ts'
export { clusterDecider } from './cluster-decider.ts'
export { expiryOf, findOwnBackup, RECOVERY_DAYS } from './decide-backups.ts'
export { findTagged } from './decide-tags.ts'
export { hsmSubnets, takenHosts } from './decide-create-hsm.ts'
export { DEFAULT_LIMITS, type Limits } from './decision.ts'

export {
  isChangingForward,
  mayBeRetired,
  mustChange,
  rollbackBackup,
  rollbackExpiration,
  targetType,
  typeOfHsm,
} from './type-change.ts'
export type {
  Backup,
  BackupReference,
  BackupState,
  ClusterCommand,
  ClusterMode,
  ClusterRejection,
  ClusterReport,
  ClusterState,
  HsmLifecycleState,
  HsmReference,
  NetworkType,
  Subnet,
  Tag,
  Vpc,
  AccountRegion,
  TakenBackup,
} from './messages.ts'
export { canonicalCidr } from '../cidr.ts'
export { derivedId } from '../derived-id.ts'
export { addressIn, cidrOf, defaultVpc, hostIn, nextHost } from './network.ts'
export { type ControlEvent, type ControlFact, decodeControlFact, encodeControlFact, evolveControl } from '../control.ts'
export { decideNetwork } from '../network/decide.ts'
export { clusterGroup } from '../network/groups.ts'
export { networksWith } from '../network/evolve.ts'
export { aclAssociationId, aclIdOfSubnet, allAcls, findAcl, isDefaultAcl } from '../network/acls.ts'
export { findResource, kindOf } from '../network/resources.ts'
export { associationsIn } from '../network/route-tables.ts'
export type { AclEntry, NetworkSettings } from '../network/surrounding-messages.ts'
export type {
  DefaultVpc,
  GroupRule,
  NetworkCommand,
  NetworkRejection,
  NetworkRequest,
  NetworkResource,
  PeeringSide,
} from '../network/messages.ts'
export {
  isOf,
  type Gateway,
  isSharedWith,
  type NetworkAcl,
  type Networks,
  noNetworks,
  type OwnedSubnet,
  type OwnedVpc,
  type Peering,
  type ResourceShare,
  type Route,
  type RouteTable,
  type SecurityGroup,
  subnetArn,
  usableSubnets,
} from '../network/networks.ts'
export { CLUSTER_GROUP, type ClientPlace, PLACE_PATTERNS, reachableFrom } from '../network/reach.ts'
export { TAGS_MAX, withoutTags, withTags } from './tags.ts'
export { drawEc2Id } from '../network/ec2-id.ts'
export {
  DEFAULT_HOME_REGION,
  DEFAULT_REGIONS,
  type HomeZones,
  homeZonesOf,
  listedZonesOf,
  regionProblem,
  regionWarning,
  zonesOf,
} from './regions.ts'
