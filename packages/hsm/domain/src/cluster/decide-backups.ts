import * as E from 'fp-ts/lib/Either.js'
import { partitionOf } from '@hsmlab/policy'
import type { BackupId } from '../identifiers.ts'
import type { BackupReport, BackupRequest } from './backup-messages.ts'
import { findBackup, newestBackup } from './backups.ts'
import type { Cluster, ClusterBackup, ControlPlane } from './cluster.ts'
import { type Decision, facts, forbids, nothingNew } from './decision.ts'
import { HSM_TYPES } from './hsm-types.ts'
import type * as M from './messages.ts'
import { isNeededForChange } from './type-change.ts'

type RequestOf<Type extends BackupRequest['type']> = Extract<BackupRequest, { type: Type }>
type OwnBackup = M.AccountRegion & Readonly<{ backupId: BackupId }>

/** The number of days for which a deleted backup can be restored ("Deleting and restoring backups"). */
export const RECOVERY_DAYS = 7

/** The caller's own backup. A backup that is deleted permanently is not found. */
export const findOwnBackup = (
  plane: ControlPlane,
  { account, region, backupId }: OwnBackup,
): E.Either<M.ClusterRejection, ClusterBackup> => {
  const backup = findBackup(plane, backupId)
  const isOwn = backup?.account === account && backup.region === region && backup.state !== 'DELETED'
  return isOwn ? E.right(backup) : E.left({ _tag: 'BackupNotFound', backupId })
}

/** The caller's own backup, if it is in the state that the operation requires. */
export const findOwnBackupIn = (
  plane: ControlPlane,
  command: OwnBackup & Readonly<{ type: string }>,
  state: M.BackupState,
): E.Either<M.ClusterRejection, ClusterBackup> => {
  const found = findOwnBackup(plane, command)
  if (E.isLeft(found) || found.right.state === state) return found
  const { backupId, type: operation } = command
  return E.left({ _tag: 'BackupStateForbids', backupId, state: found.right.state, operation })
}

export const deleteBackup = (command: RequestOf<'DeleteBackup'>, plane: ControlPlane): Decision => {
  const { at, backupId, dayMicros } = command
  const found = findOwnBackupIn(plane, command, 'READY')
  if (E.isLeft(found)) return found
  const { clusterId } = found.right
  const cluster = plane.clusters[clusterId]
  if (cluster !== undefined && isNeededForChange(cluster, backupId)) return forbids(cluster, 'DeleteBackup')
  return facts(at, { type: 'BackupDeletionStarted', clusterId, backupId, deletesAt: at + RECOVERY_DAYS * dayMicros })
}

export const restoreBackup = (command: RequestOf<'RestoreBackup'>, plane: ControlPlane): Decision => {
  const found = findOwnBackupIn(plane, command, 'PENDING_DELETION')
  if (E.isLeft(found)) return found
  return facts(command.at, { type: 'BackupRecovered', clusterId: found.right.clusterId, backupId: command.backupId })
}

export const modifyBackupAttributes = (command: RequestOf<'ModifyBackupAttributes'>, plane: ControlPlane): Decision => {
  const { at, backupId, neverExpires } = command
  const found = findOwnBackupIn(plane, command, 'READY')
  if (E.isLeft(found)) return found
  const { clusterId } = found.right
  if (found.right.neverExpires === neverExpires) return nothingNew
  return facts(at, { type: 'BackupAttributesModified', clusterId, backupId, neverExpires })
}

/** "Copying backups across AWS Regions": not into the same Region, nor across partitions. */
export const copyBackupToRegion = (command: RequestOf<'CopyBackupToRegion'>, plane: ControlPlane): Decision => {
  const { at, region, backupId, copyId, destinationRegion, tags } = command
  const found = findOwnBackupIn(plane, command, 'READY')
  if (E.isLeft(found)) return found
  if (destinationRegion === region) return E.left({ _tag: 'DestinationIsSource', region })
  if (partitionOf(destinationRegion) !== partitionOf(region)) {
    return E.left({ _tag: 'PartitionsDiffer', region, destinationRegion })
  }
  if (findBackup(plane, copyId) !== undefined) return E.left({ _tag: 'IdTaken', id: copyId })
  return facts(at, {
    type: 'BackupCopyStarted',
    clusterId: found.right.clusterId,
    backupId: copyId,
    sourceBackup: backupId,
    destinationRegion,
    tags: tags ?? found.right.tags,
  })
}

/**
 * When a backup expires under its cluster's retention policy ("Configuring AWS CloudHSM backup retention policy"). Returns `undefined` for
 * the newest backup, a backup marked as never expiring, a copy, a backup that a type change needs, and the newest hsm1.medium
 * backup of a migrated cluster.
 */
export const expiryOf = (cluster: Cluster, backup: ClusterBackup, dayMicros: number): number | undefined => {
  const mayGo = backup.state === 'READY' && !backup.neverExpires && backup.copy === undefined
  if (!mayGo || newestBackup(cluster) === backup || isNeededForChange(cluster, backup.backupId)) return undefined
  const ofItsType = cluster.backups.filter(({ hsmType }) => hsmType === backup.hsmType)
  if (HSM_TYPES[backup.hsmType]?.successor === cluster.hsmType && newestBackup({ backups: ofItsType }) === backup)
    return undefined
  return backup.takenAt + cluster.backupRetentionDays * dayMicros
}

/** Reports may arrive late or more than once. An outdated report produces no events. */
export const decideBackupReport = (report: BackupReport, plane: ControlPlane): Decision => {
  const { at, clusterId, backupId } = report
  const cluster = plane.clusters[clusterId]
  const backup = cluster?.backups.find((each) => each.backupId === backupId)
  if (cluster === undefined || backup === undefined) return nothingNew
  switch (report.type) {
    case 'CompleteBackupCopy':
      return backup.state === 'CREATE_IN_PROGRESS'
        ? facts(at, { type: 'BackupCopied', clusterId, backupId })
        : nothingNew
    case 'FailBackupCopy':
      return backup.state === 'CREATE_IN_PROGRESS'
        ? facts(at, { type: 'BackupDeleted', clusterId, backupId })
        : nothingNew
    case 'ExpireBackup': {
      if ((expiryOf(cluster, backup, report.dayMicros) ?? Infinity) > at) return nothingNew
      const deletesAt = at + RECOVERY_DAYS * report.dayMicros
      return facts(at, { type: 'BackupDeletionStarted', clusterId, backupId, deletesAt })
    }
    case 'CompleteBackupDeletion': {
      const isDue = backup.state === 'PENDING_DELETION' && (backup.deletesAt ?? Infinity) <= at
      return isDue ? facts(at, { type: 'BackupDeleted', clusterId, backupId }) : nothingNew
    }
  }
}
