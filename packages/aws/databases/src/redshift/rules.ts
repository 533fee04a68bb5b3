import { refuse } from '@hsmlab/aws-front'
import { isoTime } from '@hsmlab/base'
import type { ServiceRules } from '../service-rules.ts'

const NOT_FOUND = 404

/** KMS errors that Redshift translates to its own error codes. */
const KEY_ERRORS: ReadonlyMap<string, string> = new Map([
  ['AccessDeniedException', 'UnauthorizedOperation'],
  ['ThrottlingException', 'DependentServiceRequestThrottlingFault'],
])

/** Formats a time as `2026-12-25-18-30-00`. */
const secondOf = (micros: number): string =>
  isoTime(micros)
    .replace(/\.\d+Z$/, '')
    .replaceAll(/[T:]/g, '-')

/** "Amazon Redshift API Reference", "Amazon Redshift database encryption" */
export const REDSHIFT_RULES: ServiceRules = {
  name: 'redshift',
  title: 'Redshift',
  noun: 'Redshift cluster',
  statusNames: {
    available: 'available',
    'backing-up': 'available',
    creating: 'creating',
    deleting: 'deleting',
    failed: 'hardware-failure',
    'key-away': 'inaccessible-kms-key',
    'key-lost': 'inaccessible-kms-key',
    migrating: 'resizing',
    modifying: 'modifying',
    rebooting: 'rebooting',
    'rotating-keys': 'rotating-keys',
    starting: 'resuming',
    stopped: 'paused',
    stopping: 'pausing',
  },
  resources: {
    instance: (name) => `cluster:${name}`,
    snapshot: (name, cluster) => `snapshot:${cluster}/${name}`,
    group: (name) => `subnetgroup:${name}`,
  },
  usualPort: 5439,
  // "Quotas and limits in Amazon Redshift" allows 20 subnet groups.
  quotas: { instances: 40, snapshots: 100, groups: 50, groupsOnAws: 20 },
  zonesMin: 1,
  withoutKey: {
    goesOn: () => false,
    backup: ({ identifier }, atMicros) => `rs:${identifier}-${secondOf(atMicros)}`,
    returns: true,
    days: 14,
    end: 'deleting',
  },
  refusals: {
    noSuchInstance: (name) => refuse('ClusterNotFound', `Cluster ${name} not found.`, NOT_FOUND),
    instanceExists: refuse('ClusterAlreadyExists', 'Cluster already exists'),
    tooManyInstances: (most) => refuse('ClusterQuotaExceeded', `An account has at most ${most} clusters in a Region.`),
    wrongState: (name, current, wanted) =>
      refuse('InvalidClusterState', `The cluster ${name} is not in the ${wanted} state. It is ${current}.`),
    noSuchSnapshot: (name) => refuse('ClusterSnapshotNotFound', `Snapshot ${name} not found.`, NOT_FOUND),
    snapshotExists: (name) =>
      refuse(
        'ClusterSnapshotAlreadyExists',
        `Cannot create the snapshot because a snapshot with the identifier ${name} already exists.`,
      ),
    tooManySnapshots: (most) =>
      refuse('ClusterSnapshotQuotaExceeded', `An account has at most ${most} manual snapshots in a Region.`),
    wrongSnapshotState: (name, status) =>
      refuse('InvalidClusterSnapshotState', `The snapshot ${name} is not available. It is ${status}.`),
    noSuchGroup: (name) => refuse('ClusterSubnetGroupNotFoundFault', `Cluster subnet group '${name}' not found.`),
    groupExists: (name) =>
      refuse('ClusterSubnetGroupAlreadyExists', `The cluster subnet group '${name}' already exists.`),
    tooManyGroups: (most) =>
      refuse('ClusterSubnetGroupQuotaExceeded', `An account has at most ${most} cluster subnet groups in a Region.`),
    groupInUse: (name) =>
      refuse(
        'InvalidClusterSubnetGroupStateFault',
        `Cannot delete the subnet group '${name}' because a cluster is still using it.`,
      ),
    noSuchResource: (arn) => refuse('ResourceNotFoundFault', `Resource ${arn} not found.`, NOT_FOUND),
    invalidTag: (message) => refuse('InvalidTagFault', message),
    tooManyTags: (message) => refuse('TagLimitExceededFault', message),
    unusableKey: (message, code) => refuse(KEY_ERRORS.get(code) ?? 'InvalidParameterValue', message, 400),
  },
}
