import type { Item } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { RestoreFailure } from './session.ts'

const OTHER_HALF: Readonly<Record<string, string>> = { 'private-key': 'public-key', 'public-key': 'private-key' }
const NAMED_MAX = 10

export const keyName = ({ id, name = '' }: Pick<Item, 'id' | 'name'>): string => `"${visible(name)}" (${id})`

const distance = (a: Item, b: Item): number => Math.abs(Number(a.id) - Number(b.id))

/** A key with the other half of its pair, the private key first. An imported copy of a public key has a more distant handle. */
const withOtherHalf = (keys: ReadonlyArray<Item>, key: Item): ReadonlyArray<Item> => {
  const { class: own, owner } = key.fields
  const [other] = keys
    .filter(
      ({ material, fields }) =>
        material === key.material && fields['owner'] === owner && fields['class'] === OTHER_HALF[String(own)],
    )
    .toSorted((a, b) => distance(a, key) - distance(b, key))
  return other === undefined ? [key] : own === 'private-key' ? [key, other] : [other, key]
}

/** KMS labels a backing key with the ARN of its KMS key. */
const isBackingKeyOf = ({ name = '', fields }: Item, keyId: string): boolean =>
  fields['owner'] === 'kmsuser' && name.endsWith(`:key/${keyId}`)

/** The certificates of a backup with one of these labels or references. `key replicate` does not take them. */
export const certificatesIn = (saved: ReadonlyArray<Item>, names: ReadonlyArray<string>): ReadonlyArray<Item> =>
  saved.filter(
    ({ id, name = '', fields }) => fields['class'] === 'certificate' && (names.includes(name) || names.includes(id)),
  )

/** The key of a backup with this label, key reference or KMS key id, or both halves of its pair. Throws if there is none, or several. */
export const chooseKeys = (saved: ReadonlyArray<Item>, backupId: string, name: string): ReadonlyArray<Item> => {
  const keys = saved.filter(({ material }) => material !== undefined)
  // The audit prints a reference with its cluster.
  const [, reference] = /^(?:cluster-\w+\/)?(0x[\da-f]{1,16})$/i.exec(name) ?? []
  const referenced =
    reference === undefined ? [] : keys.filter(({ id }) => BigInt(id) === BigInt(reference.toLowerCase()))
  const matches =
    referenced.length > 0 ? referenced : keys.filter((key) => key.name === name || isBackingKeyOf(key, name))
  const [first] = matches
  if (first === undefined) {
    const [certificate] = certificatesIn(saved, [name])
    if (certificate !== undefined)
      throw new RestoreFailure(
        'NoKey',
        `${keyName(certificate)} is a certificate, and --key restores only keys. Import it again, or use --replace.`,
      )
    const message = `${backupId} has no key with the label or reference "${visible(name)}". To see its keys that can return: hsmlab backup show ${backupId}\nTo find the backups that have a key: hsmlab audit key LABEL`
    throw new RestoreFailure('NoKey', message)
  }
  const chosen = withOtherHalf(keys, first)
  if (matches.every((key) => chosen.includes(key))) return chosen
  const lines = matches
    .slice(0, NAMED_MAX)
    .map(({ id, fields }) => `\n  ${id}  ${[fields['algorithm'], fields['class'], 'of', fields['owner']].join(' ')}`)
  const message = `${matches.length} keys in ${backupId} have the label "${visible(name)}". Give a key reference to --key:${lines.join('')}`
  throw new RestoreFailure('AmbiguousKey', message)
}
