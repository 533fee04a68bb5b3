import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { type GuardedKey, type KeyUser, mayUse, mayWrapWith } from './access.ts'
import { fromTemplateText, type KeyTemplate } from './attributes.ts'
import type { NewKey } from './completed.ts'
import { keyName } from './key-name.ts'
import { matches } from './matches.ts'

/** A token or session key with its attributes and its users. */
export type AttributedKey = GuardedKey & NewKey

/**
 * Why `user` may not wrap `payload` with `wrapping`, or `undefined` if that is allowed ("Using trusted keys to control key unwraps"). Only
 * the owner may wrap a key, it must be extractable, and public keys cannot be wrapped. CKR_KEY_HANDLE_INVALID means that the key does not
 * match CKA_WRAP_TEMPLATE (PKCS#11 v2.40 §5.14.3).
 */
export const wrapRefusal = (payload: AttributedKey, wrapping: AttributedKey, user: KeyUser): Rejection | undefined => {
  const access = mayUse(wrapping, user, 'wrap')
  if (access !== undefined) return access
  if (payload.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY') {
    return rejection('CKR_KEY_NOT_WRAPPABLE', 'A public key cannot be wrapped.', 'Read its attributes instead.')
  }
  const extraction = mayUse(payload, user, 'extract')
  if (extraction !== undefined) return extraction
  const { CKA_WRAP_TEMPLATE } = wrapping.mutable
  const isDescribed =
    CKA_WRAP_TEMPLATE === undefined ||
    matches(fromTemplateText(CKA_WRAP_TEMPLATE), { ...payload.fixed, ...payload.mutable })
  if (isDescribed) return mayWrapWith(payload, wrapping)
  const message = `The ${keyName(payload.mutable)} does not match CKA_WRAP_TEMPLATE of the wrapping ${keyName(wrapping.mutable)}.`
  return rejection('CKR_KEY_HANDLE_INVALID', message)
}

/** The refusal to show the value of a private key, or of a secret key that is sensitive or not extractable. */
export const sensitiveRefusal = (key: Parameters<typeof keyName>[0]): Rejection =>
  rejection(
    'CKR_ATTRIBUTE_SENSITIVE',
    `The value of the ${keyName(key)} never leaves the HSM in the clear.`,
    'Use the key inside the HSM. To export a key with CKA_EXTRACTABLE true, wrap it.',
  )

/** CloudHSM's answer to CKA_SENSITIVE false, as users have measured it. The clients give it in strict mode. */
export const ALWAYS_SENSITIVE = rejection(
  'CKR_ATTRIBUTE_VALUE_INVALID',
  "CloudHSM's secret and private keys are sensitive: CKA_SENSITIVE must be true.",
  'Leave the attribute out; give pkcs11-tool the option --sensitive. To export a key, wrap it.',
)

/** True if a template needs the leniency for non-sensitive keys. AWS's tables allow such ML-DSA keys, which never show their value. */
export const asksForNonSensitive = ({ CKA_SENSITIVE, CKA_CLASS, CKA_KEY_TYPE }: KeyTemplate): boolean =>
  CKA_SENSITIVE === false && CKA_CLASS !== 'CKO_PUBLIC_KEY' && CKA_KEY_TYPE !== 'CKK_CLOUDHSM_ML_DSA'

/**
 * Why `user` may not read a key's plaintext value, or `undefined` if that is allowed. Everybody may read public keys. All refusals have the
 * same code.
 */
export const revealRefusal = (key: AttributedKey, user: KeyUser): Rejection | undefined => {
  const seen = mayUse(key, user, 'read')
  if (seen !== undefined || key.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY') return seen
  const isSecret = key.fixed.CKA_CLASS !== 'CKO_SECRET_KEY' || key.fixed.CKA_SENSITIVE
  const refusal = isSecret ? sensitiveRefusal(key.mutable) : mayUse(key, user, 'extract')
  return refusal && { ...refusal, _tag: 'CKR_ATTRIBUTE_SENSITIVE' }
}

type Attributes = Pick<AttributedKey, 'owner' | 'fixed' | 'mutable'>

/** Whether C_GetAttributeValue returns the value of a key with these attributes. */
export const isReadable = ({ owner, fixed }: Attributes, mutable: Attributes['mutable']): boolean =>
  fixed.CKA_CLASS !== 'CKO_PUBLIC_KEY' &&
  revealRefusal({ owner, fixed, mutable, shares: {} }, { username: owner, role: 'crypto-user' }) === undefined

/** Whether the owner of a key with these attributes can obtain its value without a trusted key. */
export const isExposed = (key: Attributes, mutable = key.mutable): boolean =>
  isReadable(key, mutable) || (mutable.CKA_EXTRACTABLE && !mutable.CKA_WRAP_WITH_TRUSTED)
