import type { BackupId } from '../identifiers.ts'
import type { BackupEvent } from './backup-messages.ts'
import type { Cluster, ClusterBackup } from './cluster.ts'
import { withoutTags, withTags } from './tags.ts'

type EventOf<Type extends BackupEvent['type']> = Extract<BackupEvent, { type: Type }>

/** How long deleted backups can still be described. */
const DELETED_KEPT_MICROS = 24 * 3_600_000_000

const withoutForgotten = (backups: ReadonlyArray<ClusterBackup>, at: number): ReadonlyArray<ClusterBackup> =>
  backups.filter(({ state, since }) => state !== 'DELETED' || at - since < DELETED_KEPT_MICROS)

const changeBackup = (cluster: Cluster, backupId: BackupId, change: Partial<ClusterBackup>): Cluster => ({
  ...cluster,
  backups: cluster.backups.map((backup) => (backup.backupId === backupId ? { ...backup, ...change } : backup)),
})

const copyStarted = (cluster: Cluster, event: EventOf<'BackupCopyStarted'>, at: number): Cluster => {
  const { backupId, sourceBackup, destinationRegion, tags } = event
  const source = cluster.backups.find((backup) => backup.backupId === sourceBackup)
  if (source === undefined) return cluster
  const copy: ClusterBackup = {
    ...source,
    backupId,
    region: destinationRegion,
    state: 'CREATE_IN_PROGRESS',
    since: at,
    deletesAt: undefined,
    neverExpires: false,
    tags,
    policy: undefined,
    isPolicyPromoted: undefined,
    copy: { copiedAt: at, sourceRegion: source.region, sourceBackup },
  }
  return { ...cluster, backups: [...cluster.backups, copy] }
}

export const evolveBackup = (cluster: Cluster, event: BackupEvent, at: number): Cluster => {
  switch (event.type) {
    case 'BackupDeletionStarted':
      return changeBackup(cluster, event.backupId, { state: 'PENDING_DELETION', since: at, deletesAt: event.deletesAt })
    case 'BackupRecovered':
    case 'BackupCopied':
      return changeBackup(cluster, event.backupId, { state: 'READY', since: at, deletesAt: undefined })
    case 'BackupDeleted': {
      const deleted = changeBackup(cluster, event.backupId, { state: 'DELETED', since: at, deletesAt: undefined })
      return { ...deleted, backups: withoutForgotten(deleted.backups, at) }
    }
    case 'BackupAttributesModified':
      return changeBackup(cluster, event.backupId, { neverExpires: event.neverExpires })
    case 'BackupCopyStarted':
      return copyStarted(cluster, event, at)
    case 'BackupRetentionModified':
      return { ...cluster, backupRetentionDays: event.backupRetentionDays }
    case 'ResourceTagged':
      return changeTags(cluster, event.backupId, (tags) => withTags(tags, event.tags))
    case 'ResourceUntagged':
      return changeTags(cluster, event.backupId, (tags) => withoutTags(tags, event.keys))
    case 'ResourcePolicyPut':
      return changeBackup(cluster, event.backupId, { policy: event.policy })
    case 'ResourcePolicyPromoted':
      return changeBackup(cluster, event.backupId, { isPolicyPromoted: true })
    case 'ResourcePolicyDeleted':
      return changeBackup(cluster, event.backupId, { policy: undefined, isPolicyPromoted: undefined })
  }
}

const changeTags = (
  cluster: Cluster,
  backupId: BackupId | undefined,
  change: (tags: Cluster['tags']) => Cluster['tags'],
): Cluster => {
  if (backupId === undefined) return { ...cluster, tags: change(cluster.tags) }
  const backup = cluster.backups.find((each) => each.backupId === backupId)
  return backup === undefined ? cluster : changeBackup(cluster, backupId, { tags: change(backup.tags) })
}
