import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import { groupOf } from '../resources/subnet-groups.ts'
import type { Condition } from '../service-rules.ts'
import type { Instance } from '../state/state.ts'
import type { Cluster, ClusterNode, RestoreStatus } from './model.ts'
import type { Redshift } from './rows.ts'
import { CLUSTER_VERSION, PARAMETER_GROUP, settingsOf } from './settings.ts'

/** The cluster's availability for queries, by condition. In all other conditions it is unavailable. */
const AVAILABILITY: Readonly<Partial<Record<Condition, string>>> = {
  available: 'Available',
  creating: 'Modifying',
  deleting: 'Modifying',
  failed: 'Failed',
  migrating: 'Modifying',
  modifying: 'Modifying',
  'rotating-keys': 'Modifying',
}

/** One server stands in for all nodes. */
const nodesOf = ({ address }: Instance, count: number): ReadonlyArray<ClusterNode> => {
  const roles =
    count === 1 ? ['SHARED'] : ['LEADER', ...Array.from({ length: count }, (_none, node) => `COMPUTE-${node}`)]
  return roles.map((NodeRole) => ({ NodeRole, PrivateIPAddress: address }))
}

const restoreOf = ({ origin, status }: Instance): RestoreStatus | undefined => {
  if (!('files' in origin)) return undefined
  if (status === 'failed') return { Status: 'failed' }
  return { Status: status === 'creating' ? 'restoring' : 'completed' }
}

const statusOf = ({ log, rules }: Redshift, { lastSnapshot = '' }: Instance, condition: Condition): string =>
  log.state().snapshots.get(lastSnapshot)?.status === 'creating' ? 'final-snapshot' : rules.statusNames[condition]

/** A cluster as Redshift describes it. */
export const describeCluster = (redshift: Redshift, cluster: Instance): Cluster => {
  const { address, port, seal, status } = cluster
  const { AvailabilityZoneRelocation, IamRoles, MultiAZ, VpcSecurityGroupIds, ...settings } = settingsOf(cluster)
  const condition = redshift.servers.conditionOf(cluster)
  const group = groupOf(redshift, cluster)
  return {
    ...settings,
    ClusterIdentifier: cluster.identifier,
    NodeType: cluster.class,
    ClusterStatus: statusOf(redshift, cluster, condition),
    ClusterAvailabilityStatus: AVAILABILITY[condition] ?? 'Unavailable',
    ModifyStatus: cluster.why,
    MasterUsername: cluster.masterUser,
    DBName: cluster.database,
    Endpoint: status === 'creating' || status === 'failed' ? undefined : { Address: address, Port: port },
    ClusterCreateTime: cluster.createdAt,
    AutomatedSnapshotRetentionPeriod: cluster.backupDays,
    ClusterSecurityGroups: [],
    VpcSecurityGroups: VpcSecurityGroupIds.map((VpcSecurityGroupId) => ({ VpcSecurityGroupId, Status: 'active' })),
    ClusterParameterGroups: [{ ParameterGroupName: PARAMETER_GROUP, ParameterApplyStatus: 'in-sync' }],
    ClusterSubnetGroupName: group?.identifier ?? 'default',
    VpcId: group?.vpcId,
    PendingModifiedValues: {},
    ClusterVersion: CLUSTER_VERSION,
    Encrypted: seal !== undefined,
    KmsKeyId: seal?.keyArn,
    RestoreStatus: restoreOf(cluster),
    ClusterNodes: nodesOf(cluster, settings.NumberOfNodes),
    Tags: toAwsTags(cluster.tags),
    IamRoles: IamRoles.map((IamRoleArn) => ({ IamRoleArn, ApplyStatus: 'in-sync' })),
    DeferredMaintenanceWindows: [],
    AvailabilityZoneRelocationStatus: AvailabilityZoneRelocation ? 'enabled' : 'disabled',
    MultiAZ: MultiAZ ? 'Enabled' : 'Disabled',
  }
}

/** The response of an operation that creates or changes a cluster. */
export const answerWith = (redshift: Redshift, done: Outcome<Instance>): Outcome<Readonly<{ Cluster: Cluster }>> =>
  E.isLeft(done) ? done : E.right({ Cluster: describeCluster(redshift, done.right) })
