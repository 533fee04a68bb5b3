import { arnOf, parseArn } from '@hsmlab/policy'
import type { BackupId } from '../identifiers.ts'
import type { BackupReference, AccountRegion } from './messages.ts'

/** API Reference: Backup, `BackupArn`. */
export const backupArn = ({ backupId, ...accountRegion }: AccountRegion & Readonly<{ backupId: BackupId }>): string =>
  arnOf('cloudhsm', accountRegion, `backup/${backupId}`)

/** A bare id, or an ARN. */
export const readBackupReference = (text: string): BackupReference => {
  const arn = parseArn(text)
  if (arn === undefined) return { backupId: text as BackupId }
  const { region, account, resource } = arn
  return { backupId: resource.replace(/^backup\//, '') as BackupId, owner: { account, region } }
}
