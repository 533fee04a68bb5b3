import { toAwsTags } from '@hsmlab/aws-kit'
import type { Snapshot } from '../state/state.ts'
import type { DBSnapshot } from './model.ts'

const WHOLE = 100

/** A snapshot as RDS describes it. */
export const describeSnapshot = (snapshot: Snapshot): DBSnapshot => {
  const { arn, region, version, seal, shown, createdAt, status } = snapshot
  return {
    DBSnapshotIdentifier: snapshot.identifier,
    DBInstanceIdentifier: snapshot.instance,
    SnapshotCreateTime: createdAt,
    OriginalSnapshotCreateTime: createdAt,
    Engine: 'postgres',
    EngineVersion: version,
    AllocatedStorage: snapshot.storageGib,
    Status: status,
    PercentProgress: status === 'available' ? WHOLE : 0,
    Port: snapshot.port,
    AvailabilityZone: (shown['AvailabilityZone'] as string | undefined) ?? `${region}a`,
    InstanceCreateTime: snapshot.instanceCreatedAt,
    MasterUsername: snapshot.masterUser,
    LicenseModel: 'postgresql-license',
    SnapshotType: 'manual',
    OptionGroupName: `default:postgres-${version.split('.')[0]}`,
    SourceDBSnapshotIdentifier: snapshot.source?.arn,
    StorageType: (shown['StorageType'] as string | undefined) ?? 'gp2',
    Encrypted: seal !== undefined,
    StorageEncryptionType: seal === undefined ? 'none' : 'sse-kms',
    KmsKeyId: seal?.keyArn,
    DBSnapshotArn: arn,
    IAMDatabaseAuthenticationEnabled: false,
    ProcessorFeatures: [],
    DbiResourceId: snapshot.resourceId,
    TagList: toAwsTags(snapshot.tags),
    SnapshotTarget: 'region',
  }
}
