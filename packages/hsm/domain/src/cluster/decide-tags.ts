import * as E from 'fp-ts/lib/Either.js'
import type { BackupId, ClusterId } from '../identifiers.ts'
import type { BackupRequest, ResourceId } from './backup-messages.ts'
import type { ControlPlane } from './cluster.ts'
import { findOwnBackup } from './decide-backups.ts'
import { type Decision, facts, findCluster, nothingNew } from './decision.ts'
import type * as M from './messages.ts'
import { TAGS_MAX, withTags } from './tags.ts'

type RequestOf<Type extends BackupRequest['type']> = Extract<BackupRequest, { type: Type }>

type TaggedResource = Readonly<{
  of: Readonly<{ clusterId: ClusterId; backupId?: BackupId }>
  tags: ReadonlyArray<M.Tag>
}>

const isBackupId = (resourceId: ResourceId): resourceId is BackupId => resourceId.startsWith('backup-')

/** The caller's own cluster or backup. */
export const findTagged = (
  plane: ControlPlane,
  { account, region, resourceId }: M.AccountRegion & Readonly<{ resourceId: ResourceId }>,
): E.Either<M.ClusterRejection, TaggedResource> => {
  if (isBackupId(resourceId)) {
    const found = findOwnBackup(plane, { account, region, backupId: resourceId })
    if (E.isLeft(found)) return found
    const { clusterId, tags } = found.right
    return E.right({ of: { clusterId, backupId: resourceId }, tags })
  }
  const found = findCluster(plane, { account, region, clusterId: resourceId })
  return E.isLeft(found) ? found : E.right({ of: { clusterId: resourceId }, tags: found.right.tags })
}

export const tagResource = (command: RequestOf<'TagResource'>, plane: ControlPlane): Decision => {
  const found = findTagged(plane, command)
  if (E.isLeft(found)) return found
  const { of, tags: before } = found.right
  if (withTags(before, command.tags).length > TAGS_MAX) return E.left({ _tag: 'TagLimitExceeded', limit: TAGS_MAX })
  return facts(command.at, { type: 'ResourceTagged', ...of, tags: command.tags })
}

/** Keys that the resource does not have are ignored. */
export const untagResource = (command: RequestOf<'UntagResource'>, plane: ControlPlane): Decision => {
  const found = findTagged(plane, command)
  if (E.isLeft(found)) return found
  const { of, tags } = found.right
  const keys = command.keys.filter((key) => tags.some((tag) => tag.key === key))
  return keys.length === 0 ? nothingNew : facts(command.at, { type: 'ResourceUntagged', ...of, keys })
}
