import type { BackupId, ClusterId } from '../identifiers.ts'
import { allClusters, type Cluster, type ClusterBackup, type ControlPlane } from './cluster.ts'
import type * as M from './messages.ts'

/** The facts by which the bytes of a backup are found and verified. */
export type BackupDigest = Pick<M.Backup, 'backupId' | 'size' | 'digest'>

export const allBackups = (plane: ControlPlane): ReadonlyArray<ClusterBackup> =>
  allClusters(plane).flatMap(({ backups }) => backups)

export const findBackup = (plane: ControlPlane, backupId: BackupId): ClusterBackup | undefined =>
  allBackups(plane).find((backup) => backup.backupId === backupId)

export const backupsOf = (plane: ControlPlane, { account, region }: M.AccountRegion): ReadonlyArray<ClusterBackup> =>
  allBackups(plane).filter((backup) => backup.account === account && backup.region === region)

/** Backups of other accounts that could be shared with this one. Backups that are pending deletion are left out. */
export const foreignBackups = (
  plane: ControlPlane,
  { account, region }: M.AccountRegion,
): ReadonlyArray<ClusterBackup> =>
  allBackups(plane).filter(
    (backup) => backup.account !== account && backup.region === region && backup.state === 'READY',
  )

/** The cluster's newest restorable backup. */
export const newestBackup = ({ backups }: Pick<Cluster, 'backups'>): ClusterBackup | undefined =>
  backups.filter(({ state, copy }) => state === 'READY' && copy === undefined).at(-1)

/** The backup for the first HSM of a cluster without HSMs: the cluster's newest backup, or else its source backup. */
export const restorableFrom = (cluster: Cluster): BackupDigest | undefined =>
  newestBackup(cluster) ?? (cluster.backupsTaken === 0 ? cluster.source : undefined)

/** The backups from which clusters were created that have no backup of their own yet. */
const neededSources = (plane: ControlPlane): ReadonlyArray<BackupDigest> =>
  allClusters(plane).flatMap(({ phase, source, backupsTaken }) =>
    source !== undefined && backupsTaken === 0 && phase !== 'DELETED' ? [source] : [],
  )

/** Backups whose bytes can still be needed. */
export const neededBackups = (plane: ControlPlane): ReadonlySet<BackupId> => {
  const kept = allBackups(plane).filter(({ state }) => state !== 'DELETED')
  return new Set([...kept, ...neededSources(plane)].map(({ backupId }) => backupId))
}

/** Backups whose bytes must exist: the needed ones, except for copies in progress. */
export const storedBackups = (plane: ControlPlane): ReadonlyArray<BackupDigest> => {
  const complete = allBackups(plane).filter(({ state }) => state === 'READY' || state === 'PENDING_DELETION')
  return [...new Map([...complete, ...neededSources(plane)].map((backup) => [backup.backupId, backup])).values()]
}

/** The cluster in which this cluster's keys were originally generated. */
export const lineageOf = ({ clusterId, source }: Pick<Cluster, 'clusterId' | 'source'>): ClusterId =>
  source?.lineage ?? clusterId

/** A cluster has this tag from its creation by `hsmlab backup restore` until it has replaced the original. */
export const RESTORE_TAG = 'hsmlab:restore'

/** A replacement keeps its progress in these tags. `zones` has the last letter of the zone of each HSM that the clone gets. `connects`: the key store was connected. */
export const PROGRESS_TAGS = {
  replaces: 'hsmlab:replaces',
  zones: 'hsmlab:zones',
  connects: 'hsmlab:connects-key-store',
  final: 'hsmlab:final',
} as const

export const isClone = ({ tags }: Cluster): boolean => tags.some(({ key }) => key === RESTORE_TAG)

/** Clones share keys and handles, so a lane must be unique among all clones. Otherwise their new keys could get the same handle. */
export const isLaneTaken = (plane: ControlPlane, cluster: Cluster, lane: number): boolean => {
  const lineage = lineageOf(cluster)
  return allClusters(plane).some((other) => lineageOf(other) === lineage && other.lanes.includes(lane))
}
