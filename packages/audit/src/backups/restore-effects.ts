import type { KmsState } from '@hsmlab/aws-kms'
import { handleText } from '@hsmlab/domain'
import { type Change, changesBetween, type FieldChange } from '../diff/changes.ts'
import type { FieldValue, Item } from '../diff/item.ts'
import { kmsItems } from '../diff/region-items.ts'

/** A way to the keys that a restore would open. `key` is a key reference. */
export type ReturningAccess =
  | Readonly<{ kind: 'user' | 'password' | 'unlocked' | 'no-mfa' | 'admin'; user: string }>
  | Readonly<{ kind: 'share'; user: string; key: string; label: string }>
  | Readonly<{ kind: 'extractable'; key: string; label: string }>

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

const accessOf = ({ kind, change, id, name: label = '', fields }: Change): ReadonlyArray<ReturningAccess> => {
  const field = (name: string): FieldChange | undefined => fields.find((each) => each.name === name)
  if (kind === 'key') {
    const { from, to } = field('shared-users') ?? {}
    const users = namesIn(to).filter((user) => !namesIn(from).includes(user))
    const isExtractable = change === 'changed' && field('extractable')?.to === true
    return [
      ...users.map((user) => ({ kind: 'share', user, key: id, label }) as const),
      ...(isExtractable ? [{ kind: 'extractable', key: id, label } as const] : []),
    ]
  }
  if (kind !== 'user' || change === 'removed') return []
  if (change === 'added') return [{ kind: 'user', user: id }]
  const returns = [
    ['password', field('password') !== undefined],
    ['unlocked', field('locked')?.to === false],
    ['no-mfa', field('mfa')?.to === false],
    ['admin', field('role')?.to === 'admin'],
  ] as const
  return returns.flatMap(([what, does]) => (does ? [{ kind: what, user: id }] : []))
}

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

/** The effects of replacing a cluster that has the items `now` by one that has those of a backup. */
export const restoreEffects = (
  now: ReadonlyArray<Item>,
  backup: ReadonlyArray<Item>,
  kms: KmsState,
  clusterId: string | undefined,
): RestoreEffects => {
  const store = [...kms.stores.values()].find((each) => each.clusterId === clusterId)
  // A restore gives the user of a connected key store a new password, and creates that user if needed.
  const isConnected = store !== undefined && !store.connection.startsWith('DISCONNECT')
  const changes = changesBetween(now, backup).filter(
    ({ kind, id }) => !(isConnected && kind === 'user' && id === 'kmsuser'),
  )
  // A share outlives its user.
  const cryptoUsers = new Set(backup.flatMap(({ id, fields }) => (fields['role'] === 'crypto-user' ? id : [])))
  const kmsKeys = (change: Change['change']): ReadonlyArray<KmsKeyName> =>
    kmsKeysBackedBy(
      kms,
      clusterId,
      new Set(changes.flatMap((each) => (each.kind === 'key' && each.change === change ? each.id : []))),
    )
  return {
    access: changes.flatMap(accessOf).filter((each) => each.kind !== 'share' || cryptoUsers.has(each.user)),
    changes,
    kmsKeysStopping: kmsKeys('removed'),
    kmsKeysReturning: kmsKeys('added'),
  }
}
