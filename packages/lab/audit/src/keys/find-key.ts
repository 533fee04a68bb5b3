import * as E from 'fp-ts/lib/Either.js'
import { closest, isoTime } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { Problem } from '@hsmlab/operator-api'
import { hexOf, type HsmKey, labelOf, labelText } from './hsm-key.ts'
import type { KeyIndex } from './key-index.ts'
import type { KmsKeyHistory } from './kms-keys.ts'

/** One logical key: a KMS key with its HSM key, both halves of a pair, and copies in other clusters. */
export type WholeKey = Readonly<{ kms: KmsKeyHistory | undefined; hsm: ReadonlyArray<HsmKey> }>

/** `namesakes`: the other keys that have or had the name. */
export type FoundKey = WholeKey & Readonly<{ namesakes: ReadonlyArray<string> }>

/** The best kind of match wins. */
const EXACT = 0
const CURRENT = 1
const FORMER = 2
const NONE = 3

const LISTED_MAX = 10

export const isPublic = ({ record }: Pick<HsmKey, 'record'>): boolean => record?.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY'

/** The secret of a pair is its private key. */
export const secretKeysOf = ({ hsm }: WholeKey): ReadonlyArray<HsmKey> =>
  hsm.every(isPublic) ? hsm : hsm.filter((key) => !isPublic(key))

/** Groups the keys of the index. A private key comes before its public key. */
export const wholeKeys = ({ hsmKeys, kmsKeys, kmsKeyOf }: KeyIndex): ReadonlyArray<WholeKey> => {
  const keys = new Map<string, { kms: KmsKeyHistory | undefined; hsm: HsmKey[] }>()
  for (const kms of kmsKeys) keys.set(kms.key.arn, { kms, hsm: [] })
  for (const key of [...hsmKeys.filter((each) => !isPublic(each)), ...hsmKeys.filter(isPublic)]) {
    const name = kmsKeyOf(key)?.key.arn ?? key.made?.reference ?? key.identity
    const whole = keys.get(name)
    // A `push` reserves room for 16 more elements, which adds up for thousands of session keys.
    if (whole === undefined) keys.set(name, { kms: undefined, hsm: [key] })
    else whole.hsm.push(key)
  }
  return [...keys.values()]
}

const hsmMatch = (key: HsmKey, typed: string): number => {
  const { clusterId, handle, record, steps } = key
  const name = typed.startsWith(`${clusterId}/`) ? typed.slice(clusterId.length + 1) : typed
  if (/^(0x[0-9a-f]{1,16}|\d{1,16})$/i.test(name) && Number(name) === handle) return EXACT
  if (record === undefined) return NONE
  const hex = name.toLowerCase().replaceAll(/^0x|:/g, '')
  const isNamed = ({ mutable: { CKA_LABEL, CKA_ID } }: typeof record): boolean =>
    labelText(CKA_LABEL).normalize() === name ||
    (CKA_ID !== '' && (hexOf(CKA_ID) === hex || labelText(CKA_ID) === name))
  if (isNamed(record)) return CURRENT
  return steps.some(({ event }) => 'record' in event && event.record !== undefined && isNamed(event.record))
    ? FORMER
    : NONE
}

const kmsMatch = ({ key, aliases, steps }: KmsKeyHistory, name: string): number => {
  if (name === key.arn || name === key.keyId) return EXACT
  const isNamed = (alias: string): boolean =>
    [name, `alias/${name}`].includes(alias) || name === key.arn.replace(`key/${key.keyId}`, () => alias)
  if (aliases.some(isNamed)) return CURRENT
  return steps.some(({ event }) => event.type === 'AliasPointed' && isNamed(event.name)) ? FORMER : NONE
}

const exists = ({ kms, hsm }: WholeKey): boolean =>
  kms === undefined ? hsm.some(({ holders }) => holders.length > 0) : kms.deletedAtMicros === undefined

/** A name that identifies this key uniquely. */
export const uniqueName = ({ kms, hsm: [key] }: WholeKey): string =>
  kms?.key.arn ?? `${key?.clusterId ?? ''}/${handleText(key?.handle ?? 0)}`

const candidateText = (whole: WholeKey): string => {
  const created = whole.kms?.key.createdAt ?? whole.hsm[0]?.made?.atMicros
  const when = created === undefined ? '' : `  made ${isoTime(created).slice(0, 19)}Z`
  return `  ${uniqueName(whole)}${when}${exists(whole) ? '' : ', gone'}`
}

const ambiguous = (name: string, keys: ReadonlyArray<WholeKey>): Problem => ({
  code: 'KeyAmbiguous',
  message: [
    `${keys.length} keys are called ${JSON.stringify(name)}. Name one of them:`,
    ...keys.slice(0, LISTED_MAX).map(candidateText),
    ...(keys.length > LISTED_MAX ? [`  and ${keys.length - LISTED_MAX} more`] : []),
  ].join('\n'),
})

const unknown = ({ hsmKeys, kmsKeys, broken }: KeyIndex, name: string): Problem => {
  const near = closest(name, [...hsmKeys.map(labelOf), ...kmsKeys.flatMap(({ aliases }) => aliases)])
  const fix =
    near === undefined
      ? 'Give a label, an id, a handle, an alias or an ARN. To list the keys: hsmlab audit inventory'
      : `Did you mean ${JSON.stringify(near)}?`
  const ofSessions = hsmKeys.some(({ record }) => record === undefined)
    ? ['Session keys are not followed by their labels. To see their calls: hsmlab calls --follow']
    : []
  const notFound = `No ${ofSessions.length === 0 ? '' : 'stored '}key was ever called ${JSON.stringify(name)}${broken.length === 0 ? '' : ' in the logs that can be read'}.`
  return {
    code: 'KeyUnknown',
    message: [`${notFound} ${fix}`, ...ofSessions, ...broken.map(({ message }) => message)].join('\n'),
  }
}

/**
 * Finds a key, including a deleted key, by label, CKA_ID, handle, KMS key id, alias or ARN. `CLUSTER/NAME` searches one cluster. Current
 * names take precedence over former names, and existing keys over deleted keys. Fails with `KeyUnknown` or `KeyAmbiguous`.
 */
export const findKey = (index: KeyIndex, typed: string): E.Either<Problem, FoundKey> => {
  const name = typed.normalize()
  const ranked = (name === '' ? [] : wholeKeys(index)).flatMap((whole) => {
    const ofKms = whole.kms === undefined ? NONE : kmsMatch(whole.kms, name)
    const match = whole.hsm.reduce((best, key) => Math.min(best, hsmMatch(key, name)), ofKms)
    return match === NONE ? [] : [{ whole, rank: 2 * match + (exists(whole) ? 0 : 1) }]
  })
  const best = ranked.reduce((least, { rank }) => Math.min(least, rank), Infinity)
  const winners = ranked.filter(({ rank }) => rank === best).map(({ whole }) => whole)
  const [found] = winners
  if (found === undefined) return E.left(unknown(index, name))
  if (winners.length > 1) return E.left(ambiguous(name, winners))
  return E.right({ ...found, namesakes: ranked.flatMap(({ whole }) => (whole === found ? [] : uniqueName(whole))) })
}
