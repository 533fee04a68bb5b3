/** The limits that an HSM reaches by age, whatever it holds at the moment. Refusals and `status` share these rules and hints. */

import { groupedCountText } from '@hsmlab/base'
import { LANE_SIZE } from '@hsmlab/domain'
import { BACKUP_SIZE_MAX, type HsmDescription } from './commands.ts'

/** The size of a tombstone in a backup. */
const DELETED_KEY_BYTES = 173
/** The size of an RSA-4096 private key in a backup. Other keys are smaller, so their warning comes earlier than it must. */
const KEY_BYTES = 5000

/** The used share of each limit, from 0 to 1. A share is missing if the HSM has not reported it. */
export const limitSharesOf = ({
  handlesUsed,
  keys,
  deletedKeys,
  isBackupTooLarge,
}: HsmDescription): Readonly<Record<'key-handles' | 'deleted-keys', number | undefined>> => {
  const ofBackup = (count: number): number =>
    isBackupTooLarge ? 1 : Math.min((count * DELETED_KEY_BYTES) / Math.max(BACKUP_SIZE_MAX - keys * KEY_BYTES, 1), 1)
  return { 'key-handles': handlesUsed && handlesUsed / LANE_SIZE, 'deleted-keys': deletedKeys && ofBackup(deletedKeys) }
}

/** The successor gets all token keys, and handles of its own, before the old HSM leaves. That holds for a cluster's only HSM too. */
export const replaceHsmHint = (hsmId: string): string =>
  `Replace the HSM, which keeps the token keys: hsmlab chaos replace-hsm ${hsmId}`

/** A new HSM does not help, because it needs a backup, and would get the tombstones from its peers. */
export const DELETED_KEYS_HINT =
  'Create a cluster from an old backup, and replicate your keys to it: docs/operate/backups.md#leave-deleted-keys-behind'

export const backupTooLargeText = (deletedKeys: number): string =>
  `A backup has no room for the records of ${groupedCountText(deletedKeys, 'deleted key')}.`
