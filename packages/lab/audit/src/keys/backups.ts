import * as E from 'fp-ts/lib/Either.js'
import { DAY_MICROS } from '@hsmlab/base'
import { controllerFold } from '@hsmlab/controller'
import {
  allClusters,
  backupArn,
  type Cluster,
  type ClusterBackup,
  type ControlFact,
  type ControlPlane,
  emptyControlPlane,
  expiryOf,
  hsmsOf,
  isSharedByPolicy,
  isSharedWith,
  newestBackup,
  noNetworks,
  policyPrincipals,
  PROGRESS_TAGS,
  RECOVERY_DAYS,
} from '@hsmlab/domain/cluster'
import type { AsyncResult } from '@hsmlab/operator-api'
import { parseArn } from '@hsmlab/policy'
import { EVERY_ACCOUNT } from '../format.ts'
import type { Logs } from '../logs/log-source.ts'
import { foldLog } from '../replay/fold.ts'
import type { Moment } from '../replay/moment.ts'
import { isRemovedClone } from '../replay/restore-clones.ts'
import type { KeysByHandle } from './hsm-key-sightings.ts'
import type { KeyIndex } from './key-index.ts'

/** Another account that may create a cluster from a backup, by its resource policy or by shares of AWS RAM. */
export type BackupAccess = Readonly<{ account: string; isByPolicy: boolean; shareArns: ReadonlyArray<string> }>

/** A period in which a backup of `clusterId` could be restored. A copy has the `contentId` of the backup that an HSM took. */
export type BackupLife = Readonly<{
  backupId: string
  contentId: string
  clusterId: string
  fromMicros: number
  untilMicros?: number
}>

/** The clusters, including deleted ones, and the keys in their backups. */
export type Backups = Readonly<{
  plane: ControlPlane
  clusters: ReadonlyArray<Cluster>
  /** `undefined` if no readable HSM log has the creation or a restore of the backup. */
  contentOf: (backup: Pick<ClusterBackup, 'digest'>) => KeysByHandle | undefined
  /** Includes the deleted backups, except those that `isLeftOver` describes. Oldest first. */
  lives: ReadonlyArray<BackupLife>
  /** The id of the first cluster in a chain of `backup restore --replace`, once that cluster is out of use. */
  firstIdOf: (clusterId: string) => string
}>

/** A backup of a restore's temporary clone that was deleted with that clone. The lists of backups leave it out. */
export const isLeftOver = (cluster: Cluster, backupId: string): boolean =>
  isRemovedClone(cluster) && !cluster.backups.some((each) => each.backupId === backupId && each.state === 'READY')

/** Asks the rules of CreateCluster about each account that the policy or a share names. */
export const accessTo = (
  { networks = noNetworks }: ControlPlane,
  backup: ClusterBackup,
): ReadonlyArray<BackupAccess> => {
  if (backup.state !== 'READY') return []
  const shares = Object.values(networks.shares)
  const named = [
    ...(backup.policy === undefined ? [] : policyPrincipals(backup)),
    ...shares.flatMap(({ principals }) => principals),
  ]
  return [...new Set(named.map((principal) => parseArn(principal)?.account ?? principal))]
    .filter((account) => account !== backup.account)
    .sort()
    .map((account) => ({
      account,
      isByPolicy:
        isSharedByPolicy(backup, account) && (account === EVERY_ACCOUNT || !isSharedByPolicy(backup, EVERY_ACCOUNT)),
      shareArns: shares
        .filter(
          (share) =>
            /^\d{12}$/.test(account) && isSharedWith({ ...networks, shares: { share } }, backupArn(backup), account),
        )
        .map(({ shareArn }) => shareArn),
    }))
    .filter(({ isByPolicy, shareArns }) => isByPolicy || shareArns.length > 0)
}

/** `untilMicros` is the time of the permanent deletion. A backup without that time has the reason in `keptAs`. */
export type BackupEnd = Readonly<{
  untilMicros?: number
  keptAs?: 'copy' | 'never-expires' | 'last-backup' | 'before-migration'
}>

/** The end of a backup under today's settings. An expired backup can still be recovered for seven days. */
export const endOf = (
  cluster: Cluster,
  backup: ClusterBackup,
  nowMicros: number,
  dayMicros = DAY_MICROS,
): BackupEnd => {
  if (backup.deletesAt !== undefined) return { untilMicros: backup.deletesAt }
  // The newest backup does not expire, but a cluster with HSMs gets a newer one within a day.
  const isNewest = newestBackup(cluster) === backup
  const next = isNewest && hsmsOf(cluster).length > 0 ? [{ ...backup, hsmType: cluster.hsmType }] : []
  const expiry = expiryOf({ ...cluster, backups: [...cluster.backups, ...next] }, backup, dayMicros)
  if (expiry !== undefined) return { untilMicros: Math.max(expiry, nowMicros) + RECOVERY_DAYS * dayMicros }
  if (backup.copy !== undefined) return { keptAs: 'copy' }
  if (backup.neverExpires) return { keptAs: 'never-expires' }
  return { keptAs: isNewest && next.length === 0 ? 'last-backup' : 'before-migration' }
}

/** Adds or ends a life, by the id of its backup. A new cluster keeps its source until it has a backup of its own, under the cluster's id. */
const followLives = (lives: Map<string, BackupLife>, { at, event }: ControlFact, plane: ControlPlane): void => {
  if (!('clusterId' in event)) return
  const { clusterId } = event
  const inherit = (id: string, backupId: string, sourceId: string): void => {
    const source = lives.get(sourceId)
    if (source) lives.set(id, { backupId, contentId: source.contentId, clusterId: source.clusterId, fromMicros: at })
  }
  const end = (id: string): void => {
    const life = lives.get(id)
    if (life) lives.set(id, { untilMicros: at, ...life })
  }
  if (event.type === 'BackupTaken')
    lives.set(event.backupId, { backupId: event.backupId, contentId: event.backupId, clusterId, fromMicros: at })
  if (event.type === 'BackupCopyStarted') inherit(event.backupId, event.backupId, event.sourceBackup)
  if (event.type === 'BackupDeleted') end(event.backupId)
  const { source, phase = 'DELETED' } = plane.clusters[clusterId] ?? {}
  if (event.type === 'ClusterCreationStarted' && source) inherit(clusterId, source.backupId, source.backupId)
  if (event.type === 'BackupTaken' || phase === 'DELETED') end(clusterId)
}

/** Reads the controller's log up to `end`. Fails if it is unreadable. */
export const backupsIn = async ({ sources }: Logs, { backedUp }: KeyIndex, end?: Moment): AsyncResult<Backups> => {
  // A copy has the digest of its source, which the controller's state forgets after its deletion.
  const contents = new Map<string, KeysByHandle | undefined>()
  // The tags that name the replaced cluster are removed at the end of a restore.
  const successors = new Map<string, string>()
  const lives = new Map<string, BackupLife>()
  const evolve: typeof controllerFold.evolve = (plane, fact) => {
    if (fact.event.type === 'BackupTaken') contents.set(fact.event.digest, backedUp.get(fact.event.backupId))
    const next = controllerFold.evolve(plane, fact)
    followLives(lives, fact, next)
    const { clusterId = '', tags = [] } = ('clusterId' in fact.event && next.clusters[fact.event.clusterId]) || {}
    const replaced = tags.find(({ key }) => key === PROGRESS_TAGS.replaces)?.value
    if (replaced !== undefined && tags.some(({ key }) => key === PROGRESS_TAGS.final))
      successors.set(replaced, clusterId)
    return next
  }
  const source = sources.find(({ log }) => log === 'controller')
  const folded =
    source &&
    (await foldLog({ ...controllerFold, evolve }, source, end === undefined ? {} : { atMicros: end.regionMicros }))
  if (folded !== undefined && E.isLeft(folded)) return folded
  const plane = folded?.right.state ?? emptyControlPlane
  const clusters = allClusters(plane)
  const firstIds = new Map<string, string>()
  for (const [replaced, successor] of successors)
    if (plane.clusters[replaced as Cluster['clusterId']]?.phase !== 'ACTIVE')
      firstIds.set(successor, firstIds.get(replaced) ?? replaced)
  const firstIdOf = (clusterId: string): string => firstIds.get(clusterId) ?? clusterId
  return E.right({
    plane,
    clusters,
    contentOf: ({ digest }) => contents.get(digest),
    lives: [...lives.values()].filter(({ clusterId, backupId }) => {
      const cluster = plane.clusters[clusterId as Cluster['clusterId']]
      return cluster === undefined || !isLeftOver(cluster, backupId)
    }),
    firstIdOf,
  })
}
