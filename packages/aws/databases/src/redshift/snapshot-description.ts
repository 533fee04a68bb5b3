import { toAwsTags } from '@hsmlab/aws-kit'
import { DAY_MICROS } from '@hsmlab/base'
import type { Snapshot } from '../state/state.ts'
import type { Snapshot as Described } from './model.ts'
import type { Redshift } from './rows.ts'
import { CLUSTER_VERSION, settingsOf } from './settings.ts'

export const snapshotTypeOf = ({ isAutomated }: Snapshot): string => (isAutomated === true ? 'automated' : 'manual')

/** A snapshot as Redshift describes it. */
export const describeSnapshot = ({ now }: Redshift, snapshot: Snapshot): Described => {
  const { seal, createdAt, keptDays, isAutomated = false } = snapshot
  const { AvailabilityZone, NumberOfNodes, EnhancedVpcRouting, MaintenanceTrackName } = settingsOf(snapshot)
  const retention = {
    ManualSnapshotRetentionPeriod: keptDays ?? -1,
    ManualSnapshotRemainingDays: keptDays && Math.ceil(keptDays - (now() - createdAt) / DAY_MICROS),
  }
  return {
    SnapshotIdentifier: snapshot.identifier,
    SnapshotArn: snapshot.arn,
    ClusterIdentifier: snapshot.instance,
    SnapshotCreateTime: createdAt,
    SnapshotRetentionStartTime: createdAt,
    Status: snapshot.status,
    SnapshotType: snapshotTypeOf(snapshot),
    Port: snapshot.port,
    ClusterCreateTime: snapshot.instanceCreatedAt,
    MasterUsername: snapshot.masterUser,
    ClusterVersion: CLUSTER_VERSION,
    NodeType: snapshot.class,
    DBName: snapshot.database,
    Encrypted: seal !== undefined,
    KmsKeyId: seal?.keyArn,
    EncryptedWithHSM: false,
    OwnerAccount: snapshot.account,
    Tags: toAwsTags(snapshot.tags),
    AvailabilityZone,
    NumberOfNodes,
    EnhancedVpcRouting,
    MaintenanceTrackName,
    ...(!isAutomated && retention),
  }
}
