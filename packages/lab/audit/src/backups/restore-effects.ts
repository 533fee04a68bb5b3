import type { KmsState } from '@hsmlab/aws-kms'
import { handleText } from '@hsmlab/domain'
import { type Change, changesBetween } from '../diff/changes.ts'
import type { FieldValue, Item } from '../diff/item.ts'
import { kmsItems } from '../diff/region-items.ts'
import type { ReturningAccess } from './returning-access.ts'

type KmsKeyName = Readonly<{ arn: string; aliases: string }>

/** `changes` lead from the cluster to the backup: an added item returns, and a removed one is lost. */
export type RestoreEffects = Readonly<{
  access: ReadonlyArray<ReturningAccess>
  changes: ReadonlyArray<Change>
  kmsKeysStopping: ReadonlyArray<KmsKeyName>
  kmsKeysReturning: ReadonlyArray<KmsKeyName>
}>

export const namesIn = (value: FieldValue | undefined): ReadonlyArray<string> =>
  typeof value === 'object' ? value : []

/** The KMS keys whose material is one of these keys of a cluster. */
export const kmsKeysBackedBy = (
  kms: KmsState,
  clusterId: string | undefined,
  handles: ReadonlySet<string>,
): ReadonlyArray<KmsKeyName> => {
  const store = [...kms.stores.values()].find((each) => each.clusterId === clusterId)
  const aliases = new Map(kmsItems(kms).map(({ id, name = '' }) => [id, name]))
  return [...kms.keys.values()]
    .filter(
      ({ backing }) =>
        backing !== undefined && backing.storeId === store?.storeId && handles.has(handleText(backing.handle)),
    )
    .map(({ arn }) => ({ arn, aliases: aliases.get(arn) ?? '' }))
}

/** The effects of replacing a cluster that has the items `now` by one that has those of a backup. `clusterId` has its key store. */
export const restoreEffects = (
  now: ReadonlyArray<Item>,
  backup: ReadonlyArray<Item>,
  access: ReadonlyArray<ReturningAccess>,
  kms: KmsState,
  clusterId: string | undefined,
): RestoreEffects => {
  const store = [...kms.stores.values()].find((each) => each.clusterId === clusterId)
  // A restore gives the user of a connected key store a new password, and creates that user if needed.
  const isConnected = store !== undefined && !store.connection.startsWith('DISCONNECT')
  const changes = changesBetween(now, backup).filter(
    ({ kind, id }) => !(isConnected && kind === 'user' && id === 'kmsuser'),
  )
  const kmsKeys = (change: Change['change']): ReadonlyArray<KmsKeyName> =>
    kmsKeysBackedBy(
      kms,
      clusterId,
      new Set(changes.flatMap((each) => (each.kind === 'key' && each.change === change ? each.id : []))),
    )
  return {
    access: access.filter(
      (each) => !(isConnected && each.kind !== 'share' && 'user' in each && each.user === 'kmsuser'),
    ),
    changes,
    kmsKeysStopping: kmsKeys('removed'),
    kmsKeysReturning: kmsKeys('added'),
  }
}
