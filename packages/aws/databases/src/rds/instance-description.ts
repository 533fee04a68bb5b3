import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import { groupOf } from '../resources/subnet-groups.ts'
import type { Instance } from '../state/state.ts'
import { describeGroup } from './group-rows.ts'
import type { DBInstance, Endpoint } from './model.ts'
import type { Rds } from './rows.ts'
import { ECHOED_DEFAULTS } from './settings.ts'

const ENGINE = 'postgres'
/** A zone that every Region has. */
const ZONE = 'a'

/** An instance has an endpoint from its first start on, even while it is stopped. */
const endpointOf = ({ address, port, status }: Instance): Endpoint | undefined =>
  status === 'creating' || status === 'failed' ? undefined : { Address: address, Port: port }

/** An instance as RDS describes it. */
export const describeInstance = (rds: Rds, instance: Instance): DBInstance => {
  const { arn, identifier, region, seal, version, why, shown: own } = instance
  const [major] = version.split('.')
  const {
    EnableCloudwatchLogsExports: EnabledCloudwatchLogsExports,
    EnablePerformanceInsights: PerformanceInsightsEnabled = false,
    VpcSecurityGroupIds: groups = [],
    AvailabilityZone = `${region}${ZONE}`,
    ...echoed
  }: Instance['shown'] = { ...ECHOED_DEFAULTS, ...own }
  const group = groupOf(rds, instance)
  const status = rds.rules.statusNames[rds.servers.conditionOf(instance)]
  return {
    ...echoed,
    AvailabilityZone: AvailabilityZone as string,
    EnabledCloudwatchLogsExports: EnabledCloudwatchLogsExports as ReadonlyArray<string> | undefined,
    PerformanceInsightsEnabled: PerformanceInsightsEnabled as boolean,
    DBInstanceIdentifier: identifier,
    DBInstanceClass: instance.class,
    Engine: ENGINE,
    EngineVersion: version,
    DBInstanceStatus: status,
    StatusInfos:
      why === undefined ? undefined : [{ StatusType: 'database', Normal: false, Status: status, Message: why }],
    MasterUsername: instance.masterUser,
    DBName: instance.database,
    Endpoint: endpointOf(instance),
    AllocatedStorage: instance.storageGib,
    InstanceCreateTime: instance.createdAt,
    BackupRetentionPeriod: instance.backupDays,
    DBSecurityGroups: [],
    VpcSecurityGroups: (groups as ReadonlyArray<string>).map((VpcSecurityGroupId) => ({
      VpcSecurityGroupId,
      Status: 'active',
    })),
    DBParameterGroups: [{ DBParameterGroupName: `default.postgres${major}`, ParameterApplyStatus: 'in-sync' }],
    OptionGroupMemberships: [{ OptionGroupName: `default:postgres-${major}`, Status: 'in-sync' }],
    DBSubnetGroup: group && describeGroup(group),
    PendingModifiedValues: {},
    ReadReplicaDBInstanceIdentifiers: [],
    DbInstancePort: 0,
    StorageEncrypted: seal !== undefined,
    StorageEncryptionType: seal === undefined ? 'none' : 'sse-kms',
    KmsKeyId: seal?.keyArn,
    DbiResourceId: instance.resourceId,
    DBInstanceArn: arn,
    DomainMemberships: [],
    IAMDatabaseAuthenticationEnabled: false,
    AssociatedRoles: [],
    TagList: toAwsTags(instance.tags),
    CustomerOwnedIpEnabled: false,
    BackupTarget: 'region',
    ActivityStreamStatus: 'stopped',
  }
}

/** The response of an operation that creates or changes an instance. */
export const answerWith = (rds: Rds, done: Outcome<Instance>): Outcome<Readonly<{ DBInstance: DBInstance }>> =>
  E.isLeft(done) ? done : E.right({ DBInstance: describeInstance(rds, done.right) })
