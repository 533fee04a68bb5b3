import type { BackupId, ClusterId } from '@hsmlab/domain'
import { type Cluster, expiryOf, hsmsOf } from '@hsmlab/domain/cluster'

type OfBackup = Readonly<{ clusterId: ClusterId; backupId: BackupId; waitMillis: number }>

export type BackupStep =
  | Readonly<{ kind: 'copyBackup' } & OfBackup>
  /** The retention period has ended. */
  | Readonly<{ kind: 'expireBackup' } & OfBackup>
  /** The time to restore a deleted backup has ended. */
  | Readonly<{ kind: 'deleteBackup' } & OfBackup>

export type BackupTime = Readonly<{ at: number; dayMicros: number }>

/** The backup steps that are due now. Future steps are not scheduled, because the controller plans at least once a second. */
export const backupSteps = (cluster: Cluster, time: BackupTime): ReadonlyArray<BackupStep> =>
  cluster.backups.flatMap((backup): ReadonlyArray<BackupStep> => {
    const { clusterId, backupId, state, deletesAt = Infinity } = backup
    const of = { clusterId, backupId, waitMillis: 0 }
    if (state === 'CREATE_IN_PROGRESS') return [{ kind: 'copyBackup', ...of }]
    if (state === 'PENDING_DELETION' && deletesAt <= time.at) return [{ kind: 'deleteBackup', ...of }]
    return (expiryOf(cluster, backup, time.dayMicros) ?? Infinity) <= time.at ? [{ kind: 'expireBackup', ...of }] : []
  })

/** The time of the next daily backup of an active cluster with HSMs ("AWS CloudHSM cluster backups"). `undefined`: never. */
const dailyBackupAt = (cluster: Cluster, dayMicros: number): number | undefined => {
  if (cluster.phase !== 'ACTIVE' || hsmsOf(cluster).length === 0) return undefined
  const last = cluster.backups.filter(({ copy }) => copy === undefined).at(-1)?.takenAt ?? cluster.since
  return last + dayMicros
}

export const isBackupDue = (cluster: Cluster, { at, dayMicros }: BackupTime): boolean =>
  (cluster.phase === 'ACTIVE' && cluster.backupDue) || (dailyBackupAt(cluster, dayMicros) ?? Infinity) <= at

/** The times at which a cluster's backups are due to be created, expired or deleted. */
export const backupDates = (cluster: Cluster, dayMicros: number): ReadonlyArray<number> => {
  const dates = cluster.backups.map((backup) =>
    backup.state === 'PENDING_DELETION' ? backup.deletesAt : expiryOf(cluster, backup, dayMicros),
  )
  return [dailyBackupAt(cluster, dayMicros), ...dates].filter((date) => date !== undefined)
}
