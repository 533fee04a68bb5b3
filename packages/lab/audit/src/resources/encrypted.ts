import { keyStateOf, type KmsKey, type KmsState } from '@hsmlab/aws-kms'
import { PENDING_DELETION, type Resource } from './resource.ts'

/** Data that needs KMS keys. */
export type EncryptedResource = Pick<Resource, 'kind' | 'name' | 'title'> &
  Readonly<{
    /** The keys that it needs and that are deleted or scheduled for deletion, such as `KMS key 1234…, which is deleted`. */
    lostKeys: ReadonlyArray<string>
    /** The number of KMS ciphertexts in it that can still be decrypted. */
    usable: number
  }>

/** `keyArn`: the key of its encryption at rest. `keyIds`: the keys of the ciphertexts in it. */
export type Candidate = Pick<EncryptedResource, 'kind' | 'name' | 'title'> &
  Readonly<{ keyArn?: string | undefined; keyIds: ReadonlyArray<string> }>

const idOf = (arn: string): string => arn.slice(arn.lastIndexOf('/') + 1)

/** Selects the candidates that need a KMS key. `deleted`: the keys that are no longer in the state. `disabled` keys count as lost too. */
export const encryptedOf = (
  candidates: ReadonlyArray<Candidate>,
  state: KmsState,
  deleted: ReadonlyArray<KmsKey>,
  disabled: ReadonlyArray<KmsKey> = [],
): ReadonlyArray<EncryptedResource> => {
  const aliases = new Map([...state.aliases.values()].map(({ keyArn, name }) => [keyArn, name]))
  const textOf = ({ arn, description }: KmsKey, fate: string): string => {
    const name = aliases.get(arn) ?? description
    return `KMS key ${idOf(arn)}${name === '' ? '' : ` (${name})`}, which is ${fate}`
  }
  const keys = [...state.keys.values()]
  const isLeaving = (key: KmsKey): boolean => PENDING_DELETION.test(keyStateOf(state, key))
  const lost = new Map([
    ...deleted.map((key) => [key.arn, textOf(key, 'deleted')] as const),
    ...disabled.map((key) => [key.arn, textOf(key, 'disabled')] as const),
    ...keys.filter(isLeaving).map((key) => [key.arn, textOf(key, 'scheduled for deletion')] as const),
  ])
  // The replicas of a multi-Region key share its id, and any of them can decrypt a ciphertext.
  const usableIds = new Set(keys.filter(({ arn }) => !lost.has(arn)).map(({ arn }) => idOf(arn)))
  const lostIds = new Map([...lost].map(([arn, text]) => [idOf(arn), text]))
  return candidates.flatMap(({ keyArn, keyIds, ...names }): EncryptedResource | ReadonlyArray<never> => {
    const ofRest = keyArn === undefined ? undefined : lost.get(keyArn)
    if (ofRest !== undefined) return { ...names, lostKeys: [ofRest], usable: 0 }
    const lostKeys = [...new Set(keyIds.flatMap((id) => (usableIds.has(id) ? [] : (lostIds.get(id) ?? []))))]
    const usable = keyIds.filter((id) => usableIds.has(id)).length
    return keyArn === undefined && usable + lostKeys.length === 0 ? [] : { ...names, lostKeys, usable }
  })
}
