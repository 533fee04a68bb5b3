import type { BackupRequest } from './backup-messages.ts'
import type { ControlPlane } from './cluster.ts'
import { copyBackupToRegion, deleteBackup, modifyBackupAttributes, restoreBackup } from './decide-backups.ts'
import { deleteResourcePolicy, promoteResourcePolicy, putResourcePolicy } from './decide-policies.ts'
import { modifyBackupRetention } from './decide-retention.ts'
import { tagResource, untagResource } from './decide-tags.ts'
import type { Decision } from './decision.ts'

export const decideBackupRequest = (command: BackupRequest, plane: ControlPlane): Decision => {
  switch (command.type) {
    case 'DeleteBackup':
      return deleteBackup(command, plane)
    case 'RestoreBackup':
      return restoreBackup(command, plane)
    case 'ModifyBackupAttributes':
      return modifyBackupAttributes(command, plane)
    case 'CopyBackupToRegion':
      return copyBackupToRegion(command, plane)
    case 'ModifyBackupRetention':
      return modifyBackupRetention(command, plane)
    case 'TagResource':
      return tagResource(command, plane)
    case 'UntagResource':
      return untagResource(command, plane)
    case 'PutResourcePolicy':
      return putResourcePolicy(command, plane)
    case 'PromoteResourcePolicy':
      return promoteResourcePolicy(command, plane)
    case 'DeleteResourcePolicy':
      return deleteResourcePolicy(command, plane)
  }
}
