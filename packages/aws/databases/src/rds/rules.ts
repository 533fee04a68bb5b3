import { type Refusal, refuse } from '@hsmlab/aws-front'
import { parseArn } from '@hsmlab/policy'
import { invalidValue } from '../refusals.ts'
import type { ServiceRules } from '../service-rules.ts'

const NOT_FOUND = 404

const noSuchInstance = (name: string): Refusal =>
  refuse('DBInstanceNotFound', `DBInstance ${name} not found.`, NOT_FOUND)
const noSuchSnapshot = (name: string): Refusal =>
  refuse('DBSnapshotNotFound', `DBSnapshot ${name} not found.`, NOT_FOUND)
const noSuchGroup = (name: string): Refusal =>
  refuse('DBSubnetGroupNotFoundFault', `DB subnet group '${name}' does not exist.`, NOT_FOUND)

/** "Amazon RDS API Reference", "Quotas and constraints for Amazon RDS", "Encrypting Amazon RDS resources" */
export const RDS_RULES: ServiceRules = {
  name: 'rds',
  title: 'RDS',
  noun: 'DB instance',
  statusNames: {
    available: 'available',
    'backing-up': 'backing-up',
    creating: 'creating',
    deleting: 'deleting',
    failed: 'failed',
    'key-away': 'inaccessible-encryption-credentials-recoverable',
    'key-lost': 'inaccessible-encryption-credentials',
    migrating: 'modifying',
    modifying: 'modifying',
    rebooting: 'rebooting',
    'rotating-keys': 'modifying',
    starting: 'starting',
    stopped: 'stopped',
    stopping: 'stopping',
  },
  resources: {
    instance: (name) => `db:${name}`,
    snapshot: (name) => `snapshot:${name}`,
    group: (name) => `subgrp:${name}`,
  },
  usualPort: 5432,
  quotas: { instances: 40, snapshots: 100, groups: 50 },
  zonesMin: 2,
  // Without backups there is nothing to recover from, so the server keeps running until it is stopped.
  withoutKey: { goesOn: ({ backupDays }) => backupDays === 0, returns: false, days: 7, end: 'key-lost' },
  refusals: {
    noSuchInstance,
    instanceExists: refuse('DBInstanceAlreadyExists', 'DB instance already exists'),
    tooManyInstances: (most) =>
      refuse('InstanceQuotaExceeded', `An account has at most ${most} DB instances in a Region.`),
    wrongState: (name, current, wanted) =>
      refuse(
        'InvalidDBInstanceState',
        current === 'deleting'
          ? `Instance ${name} is already being deleted.`
          : `Instance ${name} is not in ${wanted} state. It is ${current}.`,
      ),
    noSuchSnapshot,
    snapshotExists: (name) =>
      refuse(
        'DBSnapshotAlreadyExists',
        `Cannot create the snapshot because a snapshot with the identifier ${name} already exists.`,
      ),
    tooManySnapshots: (most) =>
      refuse('SnapshotQuotaExceeded', `An account has at most ${most} manual snapshots in a Region.`),
    wrongSnapshotState: (name, status) =>
      refuse('InvalidDBSnapshotState', `The snapshot ${name} is not available. It is ${status}.`),
    noSuchGroup,
    groupExists: (name) => refuse('DBSubnetGroupAlreadyExists', `The DB subnet group '${name}' already exists.`),
    tooManyGroups: (most) =>
      refuse('DBSubnetGroupQuotaExceeded', `An account has at most ${most} DB subnet groups in a Region.`),
    groupInUse: (name) =>
      refuse(
        'InvalidDBSubnetGroupStateFault',
        `Cannot delete the subnet group '${name}' because at least one database instance is still using it.`,
      ),
    noSuchResource: (arn) => {
      const [kind, name = ''] = parseArn(arn)?.resource.split(':') ?? []
      if (kind === 'db') return noSuchInstance(name)
      if (kind === 'snapshot') return noSuchSnapshot(name)
      return kind === 'subgrp' ? noSuchGroup(name) : invalidValue(`Invalid resource name: ${arn}`)
    },
    invalidTag: invalidValue,
    tooManyTags: invalidValue,
    unusableKey: (message) => refuse('KMSKeyNotAccessibleFault', message),
  },
}
