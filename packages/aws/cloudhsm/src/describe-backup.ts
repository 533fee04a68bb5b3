import { toAwsTags } from '@hsmlab/aws-kit'
import { backupArn, type ClusterBackup } from '@hsmlab/domain/cluster'
import type { Backup } from './model.ts'

/** API Reference: Backup. */
export const describeBackup = (backup: ClusterBackup): Backup => ({
  BackupArn: backupArn(backup),
  BackupId: backup.backupId,
  BackupState: backup.state,
  // A copy belongs to no cluster.
  ClusterId: backup.copy === undefined ? backup.clusterId : undefined,
  CopyTimestamp: backup.copy?.copiedAt,
  CreateTimestamp: backup.takenAt,
  DeleteTimestamp: backup.deletesAt,
  HsmType: backup.hsmType,
  Mode: backup.mode,
  NeverExpires: backup.neverExpires,
  SourceBackup: backup.copy?.sourceBackup,
  SourceCluster: backup.copy === undefined ? undefined : backup.clusterId,
  SourceRegion: backup.copy?.sourceRegion,
  TagList: toAwsTags(backup.tags),
})
