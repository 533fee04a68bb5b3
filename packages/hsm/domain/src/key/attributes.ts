import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { Base64Codec, canonicalJson, parseJson, struct } from '@hsmlab/base'
import { KeyQuorum } from '../quorum/quorum-policy.ts'

export const KeyClass = t.keyof({ CKO_SECRET_KEY: null, CKO_PUBLIC_KEY: null, CKO_PRIVATE_KEY: null })
export type KeyClass = t.TypeOf<typeof KeyClass>

export const KeyType = t.keyof({
  CKK_AES: null,
  CKK_DES3: null,
  CKK_GENERIC_SECRET: null,
  CKK_EC: null,
  CKK_RSA: null,
  CKK_CLOUDHSM_ML_DSA: null,
})
export type KeyType = t.TypeOf<typeof KeyType>

const ALWAYS_FIXED = {
  CKA_CLASS: KeyClass,
  CKA_KEY_TYPE: KeyType,
  CKA_TOKEN: t.boolean,
  CKA_PRIVATE: t.boolean,
  CKA_LOCAL: t.boolean,
  CKA_SENSITIVE: t.boolean,
  /** The value of `CKA_ALWAYS_SENSITIVE` when the key was created. */
  CKA_ALWAYS_SENSITIVE: t.boolean,
  CKA_NEVER_EXTRACTABLE: t.boolean,
  /** `CKM_` value of the generation, or 0xffffffff. */
  CKA_KEY_GEN_MECHANISM: t.number,
}

/** Attributes that only some types of key have. */
const SOMETIMES_FIXED = {
  CKA_VALUE_LEN: t.number,
  CKA_MODULUS_BITS: t.number,
  CKA_MODULUS: Base64Codec,
  CKA_PUBLIC_EXPONENT: Base64Codec,
  CKA_EC_PARAMS: Base64Codec,
  CKA_EC_POINT: Base64Codec,
  CKA_CHECK_VALUE: Base64Codec,
  /** `CKP_` value: ML-DSA-44, 65 or 87. */
  CKA_CLOUDHSM_PARAMETER_SET: t.number,
}

const MUTABLE = {
  CKA_LABEL: Base64Codec,
  CKA_ID: Base64Codec,
  CKA_MODIFIABLE: t.boolean,
  CKA_DESTROYABLE: t.boolean,
  CKA_EXTRACTABLE: t.boolean,
  CKA_ENCRYPT: t.boolean,
  CKA_DECRYPT: t.boolean,
  CKA_SIGN: t.boolean,
  CKA_VERIFY: t.boolean,
  CKA_WRAP: t.boolean,
  CKA_UNWRAP: t.boolean,
  CKA_DERIVE: t.boolean,
  CKA_TRUSTED: t.boolean,
  CKA_WRAP_WITH_TRUSTED: t.boolean,
}

/** A template that is the value of an attribute. It cannot contain further templates. */
const InnerTemplate = t.exact(t.partial({ ...ALWAYS_FIXED, ...SOMETIMES_FIXED, ...MUTABLE }))
export type InnerTemplate = t.TypeOf<typeof InnerTemplate>

/** An `InnerTemplate` as canonical JSON: like bytes in base64, it is compared as text. */
export type TemplateText = string & { readonly TemplateText: unique symbol }

export const toTemplateText = (template: InnerTemplate): TemplateText =>
  canonicalJson(InnerTemplate.encode(template)) as TemplateText

const readTemplate = (text: string): InnerTemplate | undefined => {
  const decoded = InnerTemplate.decode(parseJson(text))
  return E.isRight(decoded) && toTemplateText(decoded.right) === text ? decoded.right : undefined
}

export const fromTemplateText = (text: TemplateText): InnerTemplate => readTemplate(text) ?? {}

const isTemplateText = (u: unknown): u is TemplateText => typeof u === 'string' && readTemplate(u) !== undefined
const TemplateTextCodec = new t.Type<TemplateText, string>(
  'TemplateText',
  isTemplateText,
  (u, context) => (isTemplateText(u) ? t.success(u) : t.failure(u, context)),
  (text) => text,
)

/** The attributes that a wrapping key requires of the keys it wraps, and that an unwrapping key imposes on the keys it unwraps. */
const TEMPLATES = { CKA_WRAP_TEMPLATE: TemplateTextCodec, CKA_UNWRAP_TEMPLATE: TemplateTextCodec }

/** Properties that are sealed with the key like its attributes, but are not PKCS#11 attributes. */
const BESIDE = { quorum: KeyQuorum }

/**
 * Attributes that are fixed when a key is created, and sealed with it as associated data. Both keys of a pair have `CKA_MODULUS`,
 * `CKA_PUBLIC_EXPONENT` and `CKA_EC_POINT` (the DER OCTET STRING, PKCS#11 v2.40 §2.3.3), because the HSM needs them. A table in the client
 * decides which of the two exposes them.
 */
export const FixedAttributes = struct(ALWAYS_FIXED, { ...SOMETIMES_FIXED, ...BESIDE })
export type FixedAttributes = t.TypeOf<typeof FixedAttributes>

/** Attributes that may change after the key is created. Each is stored with the stamp of its last change. */
export const MutableAttributes = struct(MUTABLE, TEMPLATES)
export type MutableAttributes = t.TypeOf<typeof MutableAttributes>
export type MutableAttributeName = keyof MutableAttributes

export type KeyAttributes = Omit<FixedAttributes, keyof typeof BESIDE> & MutableAttributes

/** New attribute values for an existing key. */
export const AttributeChanges: t.Type<Partial<MutableAttributes>, unknown> = t.exact(
  t.partial({ ...MUTABLE, ...TEMPLATES }),
)

export const isMutable = (name: string): name is MutableAttributeName => name in MUTABLE || name in TEMPLATES

export const KEY_ATTRIBUTES = { ...ALWAYS_FIXED, ...SOMETIMES_FIXED, ...MUTABLE, ...TEMPLATES }

/** The attributes that a caller requests. Omitted ones get CloudHSM's defaults ("Key attributes", PKCS #11 library). */
export type KeyTemplate = Partial<KeyAttributes>
export const KeyTemplate: t.Type<KeyTemplate, unknown> = t.exact(t.partial(KEY_ATTRIBUTES))
