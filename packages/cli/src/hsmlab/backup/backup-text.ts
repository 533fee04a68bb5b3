import {
  type BackupComparison,
  type BackupList,
  type Change,
  isLiving,
  type Item,
  type ListedBackup,
  type ReturningAccess,
  timeText,
} from '@hsmlab/audit'
import { countText, visible } from '@hsmlab/base'
import { type Colour, verbatim } from '../colour.ts'
import { fieldText, valueText } from '../replay/diff-text.ts'
import { textTable, titledTable } from '../table.ts'

const HEADER = ['BACKUP', 'TAKEN (UTC)', 'KEYS', 'USERS', 'EXPIRES']

export const quoted = (label: string): string => `"${verbatim(visible(label))}"`
const dayText = (micros: number): string => timeText(micros).slice(0, 10)

const expiryText = ({ state, integrity, expiresAtMicros, deletesAtMicros }: ListedBackup, { bad }: Colour): string => {
  if (integrity === 'damaged') return bad('DAMAGED')
  if (deletesAtMicros !== undefined) return `pending deletion; gone ${dayText(deletesAtMicros)}`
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

export const accessText = (access: ReturningAccess): string => {
  switch (access.kind) {
    case 'share':
      return `${access.user} can use the key ${quoted(access.label)} (${access.key}) again.`
    case 'extractable':
      return `The key ${quoted(access.label)} (${access.key}) is extractable again.`
    case 'attribute':
      return `The key ${quoted(access.label)} (${access.key}) is less protected. ${verbatim(visible(fieldText(access)))}`
    case 'policy':
      if (access.name === 'security-group')
        return `The new security group has the default rules (${access.to}), instead of yours (${access.from}).`
      return access.name === 'mtls-trust-anchor'
        ? `The mTLS trust anchor ${access.to} is trusted again.`
        : `The cluster is less protected. ${fieldText(access)}`
    case 'user':
      return `The deleted user ${access.user} exists again.`
    case 'password':
      return `${access.user} has the old password again.`
    case 'unlocked':
      return `${access.user} is no longer locked.`
    case 'no-mfa':
      return `${access.user} needs no second factor.`
    case 'signing-key':
      return `${access.user} has the old key for quorum approvals and MFA again.`
    case 'crypto-user':
      return `${access.user} is a crypto user again.`
    case 'admin':
      return `${access.user} is an admin again.`
  }
}

const changeRow = (
  { kind, change, id, name = '', fields }: Change,
  items: ReadonlyArray<Item>,
): ReadonlyArray<string> => {
  const value = (field: string): ReadonlyArray<string> =>
    fields.flatMap((each) => (each.name === field ? valueText(each.to ?? each.from) : []))
  const isCertificate =
    (change === 'changed' ? items.find((each) => each.id === id)?.fields['class'] : value('class')[0]) === 'certificate'
  const summary = [
    ...value('role'),
    ...value('algorithm'),
    ...(isCertificate ? [] : value('class')),
    ...value('owner').map((owner) => `of ${owner}`),
  ]
  const details = change === 'changed' ? fields.map(fieldText).join(', ') : summary.join(' ')
  return [isCertificate ? 'certificate' : kind, id, kind === 'key' ? `"${name}"  ${details}` : details]
}

/** In JSON, a certificate is a key of that class. A changed one does not list its class, so it is looked up in `items`. */
export const changesTable = (changes: ReadonlyArray<Change>, items: ReadonlyArray<Item> = []): string =>
  textTable(
    changes.map((each) => changeRow(each, items)),
    '  ',
  )

/** The text of `hsmlab backup show`. Access comes first, because it is the effect that people overlook. */
export const comparisonText = (comparison: BackupComparison, colour: Colour): string => {
  const { backup, original, saved, effects, lastBackupId, hsmsDisagree, unchecked } = comparison
  const { access = [], changes = [], kmsKeysStopping = [], kmsKeysReturning = [] } = effects ?? {}
  const section = (title: string, body: string): ReadonlyArray<string> => (body === '' ? [] : [`${title}\n${body}`])
  const those = (change: Change['change']): string =>
    changesTable(
      changes.filter((each) => each.change === change),
      saved,
    )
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
      : ` That cluster ${original && isLiving(original) ? 'has no HSM' : 'is deleted'}, so the comparison uses its last backup, ${lastBackupId}.`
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
    ...(effects !== undefined && changes.length + access.length === 0 ? [same] : []),
    ...section(colour.bad('Could not be checked'), unchecked.map((text) => `  ${text}`).join('\n')),
  ].join('\n\n')
}
