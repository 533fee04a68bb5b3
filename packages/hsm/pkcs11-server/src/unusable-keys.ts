import * as E from 'fp-ts/lib/Either.js'
import type { Pkcs11Function } from '@hsmlab/operator-api'
import { CKA } from '@hsmlab/pkcs11'
import type { Attribute, AttributeRoom } from './attribute.ts'
import type { CallResult } from './call-result.ts'
import type { CryptokiConnection } from './cryptoki-connection.ts'
import type { KeyObject } from './session/object-table.ts'

type Values = ReadonlyArray<unknown>
type Usage = 'CKA_ENCRYPT' | 'CKA_DECRYPT' | 'CKA_SIGN' | 'CKA_VERIFY' | 'CKA_WRAP' | 'CKA_UNWRAP'

/** Earlier keys stay counted, even if the program exports them later. */
const FOLLOWED_MAX = 20_000

/** These are true by default in SoftHSM. CKA_DERIVE is false by default there too. */
const SIGNING: ReadonlyArray<Usage> = ['CKA_SIGN', 'CKA_VERIFY']
const CIPHERING: ReadonlyArray<Usage> = ['CKA_ENCRYPT', 'CKA_DECRYPT', 'CKA_WRAP', 'CKA_UNWRAP']

const CREATING: ReadonlySet<Pkcs11Function> = new Set([
  'C_CreateObject',
  'C_GenerateKey',
  'C_GenerateKeyPair',
  'C_UnwrapKey',
  'C_DeriveKey',
])
/** The calls that use a key for ciphering. The key is their third argument. */
const CIPHER_CALLS: ReadonlySet<Pkcs11Function> = new Set([
  'C_EncryptInit',
  'C_DecryptInit',
  'C_WrapKey',
  'C_UnwrapKey',
])

/** The usage attributes with which this kind of key can do something. */
const usagesOf = ({ attributes: { CKA_CLASS, CKA_KEY_TYPE } }: KeyObject): ReadonlyArray<Usage> => {
  const isRsa = CKA_KEY_TYPE === 'CKK_RSA'
  if (CKA_CLASS === 'CKO_PUBLIC_KEY') return isRsa ? ['CKA_VERIFY', 'CKA_ENCRYPT', 'CKA_WRAP'] : ['CKA_VERIFY']
  if (CKA_CLASS === 'CKO_PRIVATE_KEY') return isRsa ? ['CKA_SIGN', 'CKA_DECRYPT', 'CKA_UNWRAP'] : ['CKA_SIGN']
  return CKA_KEY_TYPE === 'CKK_GENERIC_SECRET' ? SIGNING : [...SIGNING, ...CIPHERING]
}

/** The handle of a key that the call has put to use without a usage attribute: by exporting, copying or changing it. */
const keyPutToUse = (name: Pkcs11Function, values: Values): unknown => {
  if (name === 'C_WrapKey') return values[3]
  if (name === 'C_CopyObject' || name === 'C_SetAttributeValue') return values[1]
  if (name !== 'C_GetAttributeValue') return undefined
  return (values[2] as ReadonlyArray<AttributeRoom>).some(({ type }) => type === CKA.CKA_VALUE) ? values[1] : undefined
}

/** Finds the keys of one process that are unusable because their template relied on other defaults than CloudHSM's. */
export interface UnusableKeys {
  /** Call this when a call has ended. */
  readonly observe: (name: Pkcs11Function, values: Values, answer: CallResult<unknown>) => void
  /** Returns the number of such keys by the call that created them, and forgets them. */
  readonly take: () => Readonly<Record<string, number>>
}

export const unusableKeys = ({ keyOf }: Pick<CryptokiConnection, 'keyOf'>): UnusableKeys => {
  let counts: Record<string, number> = {}
  /** The creating call of each counted key. */
  const counted = new Map<unknown, string>()
  /** Generated secret keys sign and verify by default. Such a key counts only if the program then needs it for more. */
  const onlySigning = new Set<unknown>()

  const count = (object: unknown, call: string): void => {
    counts[call] = (counts[call] ?? 0) + 1
    if (counted.size < FOLLOWED_MAX) counted.set(object, call)
  }
  /** Only the private key of a pair matters, because programs often use the public key outside the HSM. */
  const created = (name: Pkcs11Function, values: Values, result: unknown): void => {
    const object = name === 'C_GenerateKeyPair' ? (result as Readonly<{ privateKey: number }>).privateKey : result
    const key = keyOf(values[0] as number, object as number)
    if (key === undefined || key.attributes.CKA_DERIVE === true) return
    const template = values.at(-1) as ReadonlyArray<Attribute>
    const usages = usagesOf(key)
    const omitted = usages.filter((usage) => !template.some(({ type }) => type === CKA[usage]))
    if (omitted.length === 0) return
    if (!usages.some((usage) => key.attributes[usage] === true)) count(object, name)
    else if (omitted.length === usages.length && onlySigning.size < FOLLOWED_MAX) onlySigning.add(object)
  }

  return {
    observe: (name, values, answer) => {
      if (E.isLeft(answer)) {
        const lacksUsage = answer.left._tag === 'CKR_KEY_FUNCTION_NOT_PERMITTED' && CIPHER_CALLS.has(name)
        if (lacksUsage && onlySigning.delete(values[2])) count(values[2], 'C_GenerateKey')
        return
      }
      if (CREATING.has(name)) return created(name, values, answer.right)
      if (name === 'C_DestroyObject') onlySigning.delete(values[1])
      if (counted.size === 0) return
      const object = keyPutToUse(name, values)
      const call = counted.get(object)
      if (call !== undefined) counts[call] = (counts[call] ?? 0) - 1
      counted.delete(object)
    },
    take: () => {
      const taken = Object.fromEntries(Object.entries(counts).filter(([, number]) => number > 0))
      counts = {}
      counted.clear()
      onlySigning.clear()
      return taken
    },
  }
}
