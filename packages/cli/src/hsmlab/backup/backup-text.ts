import {
  type BackupComparison,
  type BackupList,
  type Change,
  isLiving,
  type ListedBackup,
  type ReturningAccess,
  timeText,
} from '@hsmlab/audit'
import { countText } from '@hsmlab/event-sourcing'
import type { Restored } from '@hsmlab/instance'
import { awsCommand, visible } from '@hsmlab/user-files'
import { type Colour, verbatim } from '../colour.ts'
import { fieldText, valueText } from '../replay/diff-text.ts'
import { textTable, titledTable } from '../table.ts'

const HEADER = ['BACKUP', 'TAKEN (UTC)', 'KEYS', 'USERS', 'EXPIRES']

const quoted = (label: string): string => `"${verbatim(visible(label))}"`
const dayText = (micros: number): string => timeText(micros).slice(0, 10)

const expiryText = ({ state, integrity, expiresAtMicros, deletesAtMicros }: ListedBackup, { bad }: Colour): string => {
  if (integrity === 'damaged') return bad('DAMAGED')
  if (deletesAtMicros !== undefined) return `expired; gone ${dayText(deletesAtMicros)}`
  return state !== 'READY' ? 'being copied' : expiresAtMicros === undefined ? 'never' : dayText(expiresAtMicros)
}

/** One table for each cluster. The deleted backups of temporary clones are left out. */
export const listText = ({ backups, unchecked }: BackupList, colour: Colour): string => {
  const shown = backups.filter(({ isOfClone, state }) => !isOfClone || state === 'READY')
  const titleOf = ({ clusterId, region, isOfClone }: ListedBackup): string =>
    `${colour.strong(clusterId)}  ${region}${isOfClone ? '  the clone of an unfinished restore' : ''}`
  const rowOf = (each: ListedBackup): ReadonlyArray<string> => [
    each.backupId,
    timeText(each.takenAtMicros),
    `${each.keys ?? '?'}`,
    `${each.users ?? '?'}`,
    expiryText(each, colour),
  ]
  const tables = [...new Set(shown.map(titleOf))].map((title) => {
    const rows = shown.filter((each) => titleOf(each) === title).map(rowOf)
    return `${title}\n${titledTable([HEADER.map(colour.faint), ...rows], '  ')}`
  })
  return [
    ...tables,
    ...(shown.some(({ isOfClone }) => isOfClone) ? ['To finish or clean up a restore, run its command again.'] : []),
    ...(shown.some(({ keys }) => keys === undefined)
      ? ["?: The log of the backup's HSM cannot be read. A restore does not need it."]
      : []),
    ...(unchecked === undefined ? [] : [colour.bad(`The backups were not checked for damage. ${unchecked}`)]),
    shown.length === 0
      ? 'There is no backup. Take one with: hsmlab backup create'
      : 'To see what a restore would do: hsmlab backup show BACKUP',
  ].join('\n\n')
}

const accessText = (access: ReturningAccess): string => {
  switch (access.kind) {
    case 'share':
      return `${access.user} can use the key ${quoted(access.label)} (${access.key}) again.`
    case 'extractable':
      return `The key ${quoted(access.label)} (${access.key}) is extractable again.`
    case 'user':
      return `The deleted user ${access.user} exists again.`
    case 'password':
      return `${access.user} has the old password again.`
    case 'unlocked':
      return `${access.user} is no longer locked.`
    case 'no-mfa':
      return `${access.user} needs no second factor.`
    case 'admin':
      return `${access.user} is an admin again.`
  }
}

const changeRow = ({ kind, change, id, name = '', fields }: Change): ReadonlyArray<string> => {
  const value = (field: string): ReadonlyArray<string> =>
    fields.flatMap((each) => (each.name === field ? valueText(each.to ?? each.from) : []))
  const summary = [
    ...value('role'),
    ...value('algorithm'),
    ...value('class'),
    ...value('owner').map((owner) => `of ${owner}`),
  ]
  const details = change === 'changed' ? fields.map(fieldText).join(', ') : summary.join(' ')
  return [kind, id, kind === 'key' ? `"${name}"  ${details}` : details]
}

export const changesTable = (changes: ReadonlyArray<Change>): string => textTable(changes.map(changeRow), '  ')

/** The text of `hsmlab backup show`. Access comes first, because it is the effect that people overlook. */
export const comparisonText = (comparison: BackupComparison, colour: Colour): string => {
  const { backup, original, effects, lastBackupId, hsmsDisagree, unchecked } = comparison
  const { access = [], changes = [], kmsKeysStopping = [], kmsKeysReturning = [] } = effects ?? {}
  const section = (title: string, body: string): ReadonlyArray<string> => (body === '' ? [] : [`${title}\n${body}`])
  const those = (change: Change['change']): string => changesTable(changes.filter((each) => each.change === change))
  const kmsTable = (keys: typeof kmsKeysStopping): string =>
    textTable(
      keys.map(({ arn, aliases }) => [arn.replace(/.*key\//, ''), aliases]),
      '  ',
    )
  const counts =
    backup.keys === undefined
      ? ''
      : `, with ${countText(backup.keys, 'key')} and ${countText(backup.users ?? 0, 'user')}`
  const basis =
    lastBackupId === undefined
      ? ''
      : ` It ${original && isLiving(original) ? 'has no HSM' : 'is deleted'}, so its last backup ${lastBackupId} stands for it.`
  const head = [
    `${backup.backupId} was taken of ${backup.clusterId} at ${timeText(backup.takenAtMicros)} UTC${counts}.`,
    original === undefined
      ? `${backup.region} has no cluster to compare it with.`
      : `A restore with --replace would replace ${original.clusterId}.${basis}`,
    ...(hsmsDisagree ? ['The HSMs of that cluster disagree. Their merged state is compared.'] : []),
  ]
  const same =
    unchecked.length === 0
      ? 'The users, keys and policies are the same.'
      : 'No difference is in the logs that can be read.'
  return [
    head.join('\n'),
    ...section(colour.bad('Access that would come back'), access.map((each) => `  ${accessText(each)}`).join('\n')),
    ...section(colour.bad('KMS keys that would stop working'), kmsTable(kmsKeysStopping)),
    ...section(colour.strong('Would be lost'), those('removed')),
    ...section(colour.strong('Would return'), those('added')),
    ...section(colour.strong('Would change'), those('changed')),
    ...section(colour.strong('KMS keys whose HSM keys would return'), kmsTable(kmsKeysReturning)),
    ...(effects !== undefined && changes.length === 0 ? [same] : []),
    ...section(colour.bad('Could not be checked'), unchecked.map((text) => `  ${text}`).join('\n')),
  ].join('\n\n')
}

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
