import { connectLines, type Restored } from '@hsmlab/instance'
import { changesTable, quoted } from './backup-text.ts'

const LATE = { added: 'Created', removed: 'Deleted', changed: 'Changed' } as const

const resultLines = (restored: Restored): ReadonlyArray<string> => {
  const { clusterId, backupId } = restored
  if ('keys' in restored) {
    const keys = restored.keys.flatMap(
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
    const certificates = restored.certificates.map(
      ({ reference, label }) =>
        `The certificate ${quoted(label)} (${reference}) stays behind. Import it again, or use --replace.`,
    )
    return [...keys, ...certificates]
  }
  const {
    replacedClusterId,
    finalBackupId,
    keyStore,
    lateChanges = [],
    finalBackupLacks = [],
    keptChanges = [],
  } = restored
  const since = restored.lateChangesSince === 'backup' ? 'since the backup' : 'after the last comparison'
  const late = (['added', 'removed', 'changed'] as const).flatMap((kind) => {
    const changes = lateChanges.filter(({ change }) => change === kind)
    return changes.length === 0
      ? []
      : [
          `${LATE[kind]} in ${replacedClusterId} ${since}, and ${kind === 'added' ? 'lost' : 'undone'}:`,
          changesTable(changes),
        ]
  })
  const replaced =
    replacedClusterId === undefined
      ? ''
      : ` ${replacedClusterId} is deleted. Restart the programs that used it, and give the new id to clients with settings of their own.`
  return [
    `${clusterId} ${keptChanges.length === 0 ? 'has the state of' : 'was created from'} ${backupId}.${replaced}`,
    ...(keptChanges.length === 0 ? [] : ['It keeps these later changes:', changesTable(keptChanges)]),
    ...(keyStore === undefined ? [] : [`The key store ${keyStore.storeId} has moved, and is ${keyStore.state}.`]),
    ...(keyStore?.state === 'DISCONNECTED' ? connectLines(keyStore.storeId) : []),
    ...late,
    ...(finalBackupId === undefined
      ? []
      : [`The way back: hsmlab backup restore ${finalBackupId} --replace --cluster ${clusterId}`]),
    ...(finalBackupLacks.length === 0
      ? []
      : ['That backup comes from one HSM, and lacks:', changesTable(finalBackupLacks)]),
  ]
}

export const restoredText = (restored: Restored): string => resultLines(restored).join('\n')
