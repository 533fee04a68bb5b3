import { fromBase64, toBase64 } from '@hsmlab/base'
import {
  fromTemplateText,
  type InnerTemplate,
  type KeyType,
  type ObjectAttributes,
  type ObjectClass,
  type TemplateText,
  toTemplateText,
} from '@hsmlab/domain/hsm'
import { CKA, type CkaName, CKK, type CkkName, CKO, type CkoName, type Rejection, rejection } from '@hsmlab/pkcs11'
import { type AttributeValue, ULONG_SIZE } from '../attribute.ts'

type ObjectAttributeName = keyof ObjectAttributes
/** An attribute value as the domain represents it: bytes as Base64, class and type by name, templates as text. */
export type KeyValue = string | number | boolean

type Form = 'flag' | 'number' | 'bytes' | 'class' | 'key type' | 'template'

const FORMS = {
  CKA_CLASS: 'class',
  CKA_KEY_TYPE: 'key type',
  CKA_TOKEN: 'flag',
  CKA_PRIVATE: 'flag',
  CKA_LOCAL: 'flag',
  CKA_SENSITIVE: 'flag',
  CKA_ALWAYS_SENSITIVE: 'flag',
  CKA_NEVER_EXTRACTABLE: 'flag',
  CKA_KEY_GEN_MECHANISM: 'number',
  CKA_VALUE_LEN: 'number',
  CKA_MODULUS_BITS: 'number',
  CKA_MODULUS: 'bytes',
  CKA_PUBLIC_EXPONENT: 'bytes',
  CKA_EC_PARAMS: 'bytes',
  CKA_EC_POINT: 'bytes',
  CKA_CHECK_VALUE: 'bytes',
  CKA_CLOUDHSM_PARAMETER_SET: 'number',
  CKA_LABEL: 'bytes',
  CKA_ID: 'bytes',
  CKA_MODIFIABLE: 'flag',
  CKA_DESTROYABLE: 'flag',
  CKA_EXTRACTABLE: 'flag',
  CKA_ENCRYPT: 'flag',
  CKA_DECRYPT: 'flag',
  CKA_SIGN: 'flag',
  CKA_VERIFY: 'flag',
  CKA_WRAP: 'flag',
  CKA_UNWRAP: 'flag',
  CKA_DERIVE: 'flag',
  CKA_TRUSTED: 'flag',
  CKA_WRAP_WITH_TRUSTED: 'flag',
  CKA_WRAP_TEMPLATE: 'template',
  CKA_UNWRAP_TEMPLATE: 'template',
  CKA_SUBJECT: 'bytes',
  CKA_ISSUER: 'bytes',
  CKA_SERIAL_NUMBER: 'bytes',
  CKA_VALUE: 'bytes',
  CKA_START_DATE: 'bytes',
  CKA_END_DATE: 'bytes',
  CKA_PUBLIC_KEY_INFO: 'bytes',
  CKA_CERTIFICATE_TYPE: 'number',
  CKA_CERTIFICATE_CATEGORY: 'number',
  CKA_COPYABLE: 'flag',
  CKA_PRIVATE_EXPONENT: 'bytes',
  CKA_PRIME_1: 'bytes',
  CKA_PRIME_2: 'bytes',
  CKA_EXPONENT_1: 'bytes',
  CKA_EXPONENT_2: 'bytes',
  CKA_COEFFICIENT: 'bytes',
} as const satisfies Readonly<Partial<Record<CkaName, Form>> & Record<ObjectAttributeName, Form>>

/** All supported attributes, including those that appear only in creation templates. */
export type AttributeName = keyof typeof FORMS

/** Attributes by name, of an existing or a new object. */
export type Attributes = Readonly<Partial<Record<AttributeName, KeyValue>>>

const NAMES: ReadonlyMap<number, AttributeName> = new Map(
  (Object.keys(FORMS) as ReadonlyArray<AttributeName>).map((name) => [CKA[name], name]),
)

/** The attributes whose value is a CK_ULONG. The module needs this list to convert between the program's CK_ULONG size and the wire's. */
export const ATTRIBUTES_OF_NUMBERS: ReadonlyArray<AttributeName> = [...NAMES.values()].filter((name) =>
  ['number', 'class', 'key type'].includes(FORMS[name]),
)

/** Returns the name of a `CKA_` value, or `undefined` for an unsupported attribute. */
export const attributeName = (type: number): AttributeName | undefined => NAMES.get(type)

const CLASSES: Readonly<Record<ObjectClass, number>> = {
  CKO_SECRET_KEY: CKO.CKO_SECRET_KEY,
  CKO_PUBLIC_KEY: CKO.CKO_PUBLIC_KEY,
  CKO_PRIVATE_KEY: CKO.CKO_PRIVATE_KEY,
  CKO_CERTIFICATE: CKO.CKO_CERTIFICATE,
} satisfies Partial<Record<CkoName, number>>

const KEY_TYPES: Readonly<Record<KeyType, number>> = {
  CKK_AES: CKK.CKK_AES,
  CKK_DES3: CKK.CKK_DES3,
  CKK_GENERIC_SECRET: CKK.CKK_GENERIC_SECRET,
  CKK_EC: CKK.CKK_EC,
  CKK_RSA: CKK.CKK_RSA,
  CKK_CLOUDHSM_ML_DSA: CKK.CKK_CLOUDHSM_ML_DSA,
} satisfies Partial<Record<CkkName, number>>

const nameIn = (table: Readonly<Record<string, number>>, value: number | undefined): string | undefined =>
  value === undefined ? undefined : Object.keys(table).find((name) => table[name] === value)

/** Reads a CK_BBOOL. The wire protocol passes attributes that it does not know as raw program memory. */
const flag = (value: AttributeValue): boolean | undefined => {
  if (typeof value === 'boolean') return value
  if (!(value instanceof Uint8Array) || value.length !== 1) return undefined
  return value[0] === 0 ? false : value[0] === 1 ? true : undefined
}

/** Reads a CK_ULONG. */
export const ulongOf = (value: AttributeValue): number | undefined => {
  if (typeof value === 'number') return value
  if (!(value instanceof Uint8Array) || value.length !== ULONG_SIZE) return undefined
  return value.reduceRight((sum, byte) => sum * 256 + byte, 0)
}

/** Converts a program's value into the domain's form. Returns `undefined` if the value is invalid for this attribute. */
export const toKeyValue = (name: AttributeName, value: AttributeValue): KeyValue | undefined => {
  switch (FORMS[name]) {
    case 'flag':
      return flag(value)
    case 'number':
      return ulongOf(value)
    case 'bytes':
      return value instanceof Uint8Array ? toBase64(value) : undefined
    case 'class':
      return nameIn(CLASSES, ulongOf(value))
    case 'key type':
      return nameIn(KEY_TYPES, ulongOf(value))
    case 'template':
      return templateText(value)
  }
}

const FORM_NAMES: Readonly<Record<Form, string>> = {
  flag: 'a CK_BBOOL of 1 byte, CK_TRUE or CK_FALSE',
  number: 'a CK_ULONG, with its size as ulValueLen',
  bytes: 'bytes at a pointer that is not null',
  class: `one of ${Object.keys(CLASSES).join(', ')}`,
  'key type': `one of ${Object.keys(KEY_TYPES).join(', ')}`,
  template: 'a template of valid attributes, each at most once',
}

/** The error for a value that `toKeyValue` rejects. */
export const invalidValue = (name: AttributeName): Rejection =>
  rejection('CKR_ATTRIBUTE_VALUE_INVALID', `The value of ${name} must be ${FORM_NAMES[FORMS[name]]}.`)

/** Converts a nested template into the domain's form. Returns `undefined` if an attribute is invalid or repeated. */
function templateText(value: AttributeValue): TemplateText | undefined {
  if (typeof value !== 'object' || !('_tag' in value) || value._tag !== 'template') return undefined
  const stated = new Map<AttributeName, KeyValue>()
  for (const inner of value.attributes) {
    const name = attributeName(inner.type)
    const meant = name === undefined || FORMS[name] === 'template' ? undefined : toKeyValue(name, inner.value)
    if (name === undefined || meant === undefined || stated.has(name)) return undefined
    stated.set(name, meant)
  }
  const template = Object.fromEntries(stated) as InnerTemplate
  const text = toTemplateText(template)
  return Object.keys(fromTemplateText(text)).length === stated.size ? text : undefined
}

/** Converts a value into the program's form. CloudHSM does not expose templates. */
const fromKeyValue = (name: AttributeName, value: KeyValue): AttributeValue | undefined => {
  switch (FORMS[name]) {
    case 'bytes':
      return fromBase64(value as Parameters<typeof fromBase64>[0])
    case 'class':
      return CLASSES[value as ObjectClass]
    case 'key type':
      return KEY_TYPES[value as KeyType]
    case 'flag':
    case 'number':
      return value as boolean | number
    case 'template':
      return undefined
  }
}

/** Byte attributes that default to an empty value. */
const EMPTY_BY_DEFAULT: ReadonlyArray<AttributeName> = [
  'CKA_LABEL',
  'CKA_ID',
  'CKA_ISSUER',
  'CKA_SERIAL_NUMBER',
  'CKA_START_DATE',
  'CKA_END_DATE',
  'CKA_PUBLIC_KEY_INFO',
]

/**
 * The default of an attribute that the HSM does not return: false for flags, empty for some byte attributes, else none.
 */
const absent = (name: AttributeName): AttributeValue | undefined => {
  if (FORMS[name] === 'flag') return false
  return EMPTY_BY_DEFAULT.includes(name) ? new Uint8Array(0) : undefined
}

/** Returns an object's attribute as a program sees it, or `undefined` if the object lacks it. */
export const programAttribute = (name: AttributeName, attributes: Attributes): AttributeValue | undefined => {
  const value = attributes[name]
  return value === undefined ? absent(name) : fromKeyValue(name, value)
}
