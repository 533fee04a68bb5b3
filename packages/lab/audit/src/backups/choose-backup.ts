import * as E from 'fp-ts/lib/Either.js'
import { awsCommand, visible } from '@hsmlab/base'
import type { ClusterId } from '@hsmlab/domain'
import { allClusters, type Cluster, type ControlPlane, isClone, lineageOf, RECOVERY_DAYS } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import type { Catalogue, ListedBackup } from './list-backups.ts'

const refuse = (code: string, message: string): E.Either<Problem, never> => E.left({ code, message })

export const isLiving = ({ phase }: Cluster): boolean => !phase.startsWith('DELETE')

/** The user's clusters that can have keys, oldest first. */
export const activeClusters = (plane: ControlPlane): ReadonlyArray<Cluster> =>
  allClusters(plane).filter((each) => each.phase === 'ACTIVE' && !isClone(each))

/** Finds a backup by its id. `latest` is the newest READY one of the cluster, or else of a deleted one. */
export const chooseBackup = (
  { plane, backups, digestOf }: Catalogue,
  name: string,
  clusterId: string | undefined,
): E.Either<Problem, ListedBackup> => {
  if (name === 'latest') {
    const active = activeClusters(plane).map((each) => each.clusterId)
    if (clusterId === undefined && active.length > 1)
      return refuse('NoSingleCluster', `There are several clusters: ${active.join(', ')}. Name one with --cluster.`)
    const ready = backups.filter(({ state, isOfClone, keptAs }) => state === 'READY' && !isOfClone && keptAs !== 'copy')
    // The final backup of a replaced cluster is newer, but a repeated restore would then undo itself.
    const own = ready.findLast((each) => each.clusterId === (clusterId ?? active[0]))
    const latest = own ?? (clusterId === undefined ? ready.at(-1) : undefined)
    return latest === undefined
      ? refuse(
          'NoBackup',
          `There is no READY backup${clusterId === undefined ? '' : ` of ${clusterId}`}. See: hsmlab backup list`,
        )
      : E.right(latest)
  }
  const found = backups.find(({ backupId }) => backupId === name)
  if (found !== undefined) return E.right(found)
  const cause = digestOf.has(name)
    ? `${name} has expired or was deleted, and its ${RECOVERY_DAYS} days for a recovery are over.`
    : `There is no backup "${visible(name)}".`
  return refuse('NoBackup', `${cause} Choose one from: hsmlab backup list`)
}

/** Why no cluster can be created from a backup, and the fix. */
export const obstacleOf = ({ backupId, state, region, integrity }: ListedBackup): Problem | undefined => {
  if (integrity === 'damaged') {
    const message = `${backupId} is damaged or missing on the disk, and cannot be restored. Choose another from: hsmlab backup list`
    return { code: 'BackupDamaged', message }
  }
  if (state === 'READY') return undefined
  const recover = awsCommand(`cloudhsmv2 restore-backup --backup-id ${backupId} --region ${region}`)
  const keep = awsCommand(
    `cloudhsmv2 modify-backup-attributes --never-expires --backup-id ${backupId} --region ${region}`,
  )
  const message =
    state === 'PENDING_DELETION'
      ? `${backupId} has expired or was deleted. Recover it first, and keep it from expiring again:\n  ${recover}\n  ${keep}`
      : `${backupId} is still being copied. Try again in a moment.`
  return { code: 'BackupNotReady', message }
}

/**
 * The cluster that a restore changes: the backup's own, or else the only one that descends from the same cluster. If all of them are
 * deleted, it is the newest. A copy in another Region may have none. The clone of a restore counts only if it is named.
 */
export const chooseOriginal = (
  { plane }: Catalogue,
  { backupId, clusterId: ownId, account, region }: ListedBackup,
  clusterId: string | undefined,
): E.Either<Problem, Cluster | undefined> => {
  const lineage = lineageOf(plane.clusters[ownId] ?? { clusterId: ownId })
  const related = allClusters(plane).filter(
    (each) =>
      lineageOf(each) === lineage &&
      each.account === account &&
      each.region === region &&
      (!isClone(each) || each.clusterId === clusterId),
  )
  const living = related.filter(isLiving)
  const named = living.find((each) => each.clusterId === (clusterId ?? ownId))
  if (named !== undefined) return E.right(named)
  if (clusterId === undefined && living.length < 2) return E.right(living[0] ?? related.at(-1))
  const ids = living.map((each) => each.clusterId).join(', ')
  const given = clusterId === undefined ? undefined : plane.clusters[clusterId as ClusterId]
  const cause = `${given !== undefined && !isLiving(given) ? `${clusterId} is deleted. ` : ''}${backupId} fits ${living.length === 0 ? 'no running cluster' : `these clusters: ${ids}`}.`
  return refuse(
    'NoSingleCluster',
    `${cause} ${living.length === 0 ? 'Leave out --cluster.' : 'Name one with --cluster.'}`,
  )
}
