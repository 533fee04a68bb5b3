import * as E from 'fp-ts/lib/Either.js'
import type { BackupRequest } from './backup-messages.ts'
import type { ControlPlane } from './cluster.ts'
import { type Decision, facts, findCluster, nothingNew } from './decision.ts'

/** The new policy also applies to existing backups ("Configuring AWS CloudHSM backup retention policy"). */
export const modifyBackupRetention = (
  command: Extract<BackupRequest, { type: 'ModifyBackupRetention' }>,
  plane: ControlPlane,
): Decision => {
  const { at, clusterId, backupRetentionDays } = command
  const found = findCluster(plane, command)
  if (E.isLeft(found)) return found
  if (found.right.phase === 'DELETE_IN_PROGRESS') {
    return E.left({ _tag: 'ClusterStateForbids', clusterId, state: 'DELETE_IN_PROGRESS', operation: 'ModifyCluster' })
  }
  if (found.right.backupRetentionDays === backupRetentionDays) return nothingNew
  return facts(at, { type: 'BackupRetentionModified', clusterId, backupRetentionDays })
}
