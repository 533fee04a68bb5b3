import { toBase64 } from '@hsmlab/base'
import type { FixedAttributes, KeyTemplate, MutableAttributes } from './attributes.ts'
import type { KeyKind } from './template-rules.ts'

/** All attributes of a key except the derived ones: point, modulus, check value. */
export type NewKey = Readonly<{ fixed: FixedAttributes; mutable: MutableAttributes }>

/** The attributes that describe a key's origin. */
export type KeyPast = Readonly<{
  local: boolean
  /** `CKM_` value of the generation, or `NO_MECHANISM`. */
  mechanism: number
  alwaysSensitive: boolean
  neverExtractable: boolean
}>

/** CK_UNAVAILABLE_INFORMATION, as CKA_KEY_GEN_MECHANISM of a key that was not generated (PKCS#11 v2.40 §4.4.1). */
const NO_MECHANISM = 0xffff_ffff

export const generatedBy = (mechanism: number): KeyPast => ({
  local: true,
  mechanism,
  alwaysSensitive: true,
  neverExtractable: true,
})

/** The origin of an imported key, whose value others may know. */
export const FROM_OUTSIDE: KeyPast = {
  local: false,
  mechanism: NO_MECHANISM,
  alwaysSensitive: false,
  neverExtractable: false,
}

/**
 * A derived key inherits the secrecy history of its base key (PKCS#11 v2.40 §5.14.5). CloudHSM sets CKA_LOCAL to true ("PKCS #11 library
 * attributes tables", DeriveKey), although PKCS#11 specifies false.
 */
export const derivedFrom = ({ fixed }: Pick<NewKey, 'fixed'>): KeyPast => ({
  local: true,
  mechanism: NO_MECHANISM,
  alwaysSensitive: fixed.CKA_ALWAYS_SENSITIVE,
  neverExtractable: fixed.CKA_NEVER_EXTRACTABLE,
})

const EMPTY = toBase64(new Uint8Array(0))

export type ValueAttributes = Partial<
  Pick<
    FixedAttributes,
    'CKA_VALUE_LEN' | 'CKA_MODULUS_BITS' | 'CKA_PUBLIC_EXPONENT' | 'CKA_EC_PARAMS' | 'CKA_CLOUDHSM_PARAMETER_SET'
  >
>

/** Fills a valid template with the defaults of PKCS#11 and CloudHSM. */
export const withDefaultAttributes = (
  template: KeyTemplate,
  kind: KeyKind,
  { local, mechanism, alwaysSensitive, neverExtractable }: KeyPast,
  value: ValueAttributes = {},
): NewKey => {
  const isPublic = kind.keyClass === 'CKO_PUBLIC_KEY'
  const sensitive = !isPublic && (template.CKA_SENSITIVE ?? true)
  const extractable = template.CKA_EXTRACTABLE ?? true
  const { CKA_WRAP_TEMPLATE, CKA_UNWRAP_TEMPLATE } = template
  return {
    fixed: {
      CKA_CLASS: kind.keyClass,
      CKA_KEY_TYPE: kind.keyType,
      CKA_TOKEN: template.CKA_TOKEN ?? false,
      CKA_PRIVATE: !isPublic || (template.CKA_PRIVATE ?? true),
      CKA_LOCAL: local,
      CKA_SENSITIVE: sensitive,
      CKA_ALWAYS_SENSITIVE: alwaysSensitive && sensitive,
      CKA_NEVER_EXTRACTABLE: neverExtractable && !extractable,
      CKA_KEY_GEN_MECHANISM: mechanism,
      ...value,
    },
    mutable: {
      CKA_LABEL: template.CKA_LABEL ?? EMPTY,
      CKA_ID: template.CKA_ID ?? EMPTY,
      CKA_MODIFIABLE: template.CKA_MODIFIABLE ?? true,
      CKA_DESTROYABLE: template.CKA_DESTROYABLE ?? true,
      CKA_EXTRACTABLE: extractable,
      CKA_ENCRYPT: template.CKA_ENCRYPT ?? false,
      CKA_DECRYPT: template.CKA_DECRYPT ?? false,
      CKA_SIGN: template.CKA_SIGN ?? false,
      CKA_VERIFY: template.CKA_VERIFY ?? false,
      CKA_WRAP: template.CKA_WRAP ?? false,
      CKA_UNWRAP: template.CKA_UNWRAP ?? false,
      CKA_DERIVE: template.CKA_DERIVE ?? false,
      CKA_TRUSTED: false,
      CKA_WRAP_WITH_TRUSTED: template.CKA_WRAP_WITH_TRUSTED ?? false,
      ...(CKA_WRAP_TEMPLATE === undefined ? {} : { CKA_WRAP_TEMPLATE }),
      ...(CKA_UNWRAP_TEMPLATE === undefined ? {} : { CKA_UNWRAP_TEMPLATE }),
    },
  }
}
