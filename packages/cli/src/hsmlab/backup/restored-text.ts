import type { Restored } from '@hsmlab/instance'
import { awsCommand } from '@hsmlab/user-files'
import { quoted } from './backup-text.ts'

const connectLines = (storeId: string): ReadonlyArray<string> => [
  'KMS may not know the password that kmsuser has in the backup. As an admin, set one, and connect:',
  '  cloudhsm-cli user change-password --username kmsuser --role crypto-user --password "${NEW_PASSWORD:?}"',
  `  ${awsCommand(`kms update-custom-key-store --custom-key-store-id ${storeId} --key-store-password "\${NEW_PASSWORD:?}"`)}`,
  `  ${awsCommand(`kms connect-custom-key-store --custom-key-store-id ${storeId}`)}`,
]

const resultLines = (restored: Restored): ReadonlyArray<string> => {
  const { clusterId, backupId } = restored
  if ('keys' in restored) {
    return restored.keys.flatMap(
      ({ reference, label, class: kind, owner, isRestored, currentLabel, sharedWith, droppedShares, namesakes }) => [
        `The ${kind.replace('-', ' ')} ${quoted(label)} (${reference}) is ${isRestored ? `back in ${clusterId}` : `in ${clusterId} already, and was not changed`}.`,
        ...(currentLabel === undefined ? [] : [`  Its label is now ${quoted(currentLabel)}.`]),
        ...(isRestored ? [`  Its owner is ${owner}.`] : []),
        ...(sharedWith.length === 0 ? [] : [`  It is shared with ${sharedWith.join(', ')} again.`]),
        ...(droppedShares.length === 0
          ? []
          : [`  Its share with the deleted user ${droppedShares.join(', ')} did not return.`]),
        ...(namesakes.length === 0 ? [] : [`  Other keys have the label ${quoted(label)}: ${namesakes.join(', ')}`]),
        ...(isRestored && owner === 'kmsuser'
          ? ['  If its KMS key stays unavailable, disconnect and connect the key store.']
          : []),
      ],
    )
  }
  const { replacedClusterId, finalBackupId, keyStore } = restored
  const replaced =
    replacedClusterId === undefined
      ? ''
      : ` ${replacedClusterId} is deleted. Restart the programs that used it, and give the new id to clients with settings of their own.`
  return [
    `${clusterId} has the state of ${backupId}.${replaced}`,
    ...(keyStore === undefined ? [] : [`The key store ${keyStore.storeId} has moved, and is ${keyStore.state}.`]),
    ...(keyStore?.state === 'DISCONNECTED' ? connectLines(keyStore.storeId) : []),
    ...(finalBackupId === undefined
      ? []
      : [`The way back: hsmlab backup restore ${finalBackupId} --replace --cluster ${clusterId}`]),
  ]
}

export const restoredText = (restored: Restored): string => resultLines(restored).join('\n')
