import { fromBase64 } from '@hsmlab/base'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { TRUST_IS_FOR_ADMINS } from './access.ts'
import type { KeyClass, KeyTemplate, KeyType, MutableAttributeName } from './attributes.ts'

/** "Key attributes" of CloudHSM CLI: at most 127 characters, counted as bytes here. */
export const LABEL_BYTES_MAX = 127
export const ID_BYTES_MAX = 128

export const LEAVE_OUT = 'Leave the attribute out.'

type TemplateAttribute = keyof KeyTemplate
type UsageFlag = Extract<
  MutableAttributeName,
  `CKA_${'ENCRYPT' | 'DECRYPT' | 'SIGN' | 'VERIFY' | 'WRAP' | 'UNWRAP' | 'DERIVE'}`
>

export const USAGE_FLAGS: ReadonlyArray<UsageFlag> = [
  'CKA_ENCRYPT',
  'CKA_DECRYPT',
  'CKA_SIGN',
  'CKA_VERIFY',
  'CKA_WRAP',
  'CKA_UNWRAP',
  'CKA_DERIVE',
]

/** The class and type of the new key. */
export type KeyKind = Readonly<{ keyClass: KeyClass; keyType: KeyType }>

/** No mechanism encrypts with generic secrets, but CloudHSM CLI's page about them sets that flag anyway. */
const GENERIC_SECRET_USAGE: ReadonlyArray<UsageFlag> = [
  'CKA_ENCRYPT',
  'CKA_DECRYPT',
  'CKA_SIGN',
  'CKA_VERIFY',
  'CKA_DERIVE',
]

/** Which flags may be true ("Supported attributes by template", PKCS #11 library, columns of the key generations). */
const usageOf = ({ keyClass, keyType }: KeyKind): ReadonlyArray<UsageFlag> => {
  const isMlDsa = keyType === 'CKK_CLOUDHSM_ML_DSA'
  switch (keyClass) {
    case 'CKO_PUBLIC_KEY':
      return isMlDsa ? ['CKA_VERIFY'] : ['CKA_ENCRYPT', 'CKA_VERIFY', 'CKA_WRAP', 'CKA_DERIVE']
    case 'CKO_PRIVATE_KEY':
      return isMlDsa ? ['CKA_SIGN'] : ['CKA_DECRYPT', 'CKA_SIGN', 'CKA_UNWRAP', 'CKA_DERIVE']
    case 'CKO_SECRET_KEY':
      return keyType === 'CKK_GENERIC_SECRET' ? GENERIC_SECRET_USAGE : USAGE_FLAGS
  }
}

/** Attributes that the HSM computes. */
const READ_ONLY: ReadonlyArray<TemplateAttribute> = [
  'CKA_LOCAL',
  'CKA_ALWAYS_SENSITIVE',
  'CKA_NEVER_EXTRACTABLE',
  'CKA_KEY_GEN_MECHANISM',
  'CKA_CHECK_VALUE',
]

/** Attributes that describe a key's value. Each kind of key accepts only its own. */
const PARAMETERS: ReadonlyArray<TemplateAttribute> = [
  'CKA_VALUE_LEN',
  'CKA_MODULUS_BITS',
  'CKA_MODULUS',
  'CKA_PUBLIC_EXPONENT',
  'CKA_EC_PARAMS',
  'CKA_EC_POINT',
  'CKA_CLOUDHSM_PARAMETER_SET',
]

/**
 * CloudHSM accepts the public key's numbers in a private RSA template, and then generates an unusable key ("Known issues for the PKCS #11
 * library").
 */
const RSA_NUMBERS: ReadonlyArray<TemplateAttribute> = ['CKA_MODULUS_BITS', 'CKA_PUBLIC_EXPONENT']

/** The value parameters that a generation template may contain for this kind of key. */
const parametersOf = ({ keyClass, keyType }: KeyKind): ReadonlyArray<TemplateAttribute> => {
  if (keyClass === 'CKO_SECRET_KEY') return ['CKA_VALUE_LEN']
  if (keyType === 'CKK_CLOUDHSM_ML_DSA') return ['CKA_CLOUDHSM_PARAMETER_SET']
  if (keyType === 'CKK_RSA') return RSA_NUMBERS
  return keyClass === 'CKO_PUBLIC_KEY' ? ['CKA_EC_PARAMS'] : []
}

export const losesItsUsage = (template: KeyTemplate, { keyClass, keyType }: KeyKind): boolean =>
  keyClass === 'CKO_PRIVATE_KEY' && keyType === 'CKK_RSA' && RSA_NUMBERS.some((name) => template[name] !== undefined)

/**
 * Why the HSM refuses this template, or `undefined` if it is valid. `parameters` lists the allowed value parameters. Only contradictory or
 * weakening templates are refused here. The PKCS #11 library applies its own stricter rules, so a flag that does not fit the kind of key
 * may still be given as false. `CKA_PRIVATE` is not checked: see `newSecretKey`.
 */
export const templateRefusal = (
  template: KeyTemplate,
  kind: KeyKind,
  parameters: ReadonlyArray<TemplateAttribute> = parametersOf(kind),
): Rejection | undefined => {
  if ((template.CKA_CLASS ?? kind.keyClass) !== kind.keyClass) {
    return rejection('CKR_TEMPLATE_INCONSISTENT', `CKA_CLASS must be ${kind.keyClass}`)
  }
  if ((template.CKA_KEY_TYPE ?? kind.keyType) !== kind.keyType) {
    return rejection('CKR_TEMPLATE_INCONSISTENT', `CKA_KEY_TYPE must be ${kind.keyType}`)
  }
  const computed = READ_ONLY.find((name) => template[name] !== undefined)
  if (computed !== undefined) return rejection('CKR_ATTRIBUTE_READ_ONLY', `${computed} is read-only`, LEAVE_OUT)
  return misplaced(template, kind, parameters) ?? weakening(template, kind) ?? tooLong(template)
}

/** Nested templates are allowed only on keys that can wrap or unwrap. */
const INNER_TEMPLATES = [
  ['CKA_WRAP_TEMPLATE', 'CKA_WRAP'],
  ['CKA_UNWRAP_TEMPLATE', 'CKA_UNWRAP'],
] as const

const misplaced = (
  template: KeyTemplate,
  kind: KeyKind,
  parameters: ReadonlyArray<TemplateAttribute>,
): Rejection | undefined => {
  const usage = usageOf(kind)
  const alien =
    PARAMETERS.find((name) => template[name] !== undefined && !parameters.includes(name)) ??
    INNER_TEMPLATES.find(([name, flag]) => template[name] !== undefined && !usage.includes(flag))?.[0] ??
    USAGE_FLAGS.find((name) => template[name] === true && !usage.includes(name))
  return alien === undefined
    ? undefined
    : rejection('CKR_TEMPLATE_INCONSISTENT', `${alien} does not fit a ${kind.keyType} ${kind.keyClass}`, LEAVE_OUT)
}

const weakening = (template: KeyTemplate, { keyClass }: KeyKind): Rejection | undefined => {
  if (template.CKA_TRUSTED === true) {
    return TRUST_IS_FOR_ADMINS
  }
  return keyClass === 'CKO_PUBLIC_KEY' && template.CKA_SENSITIVE === true
    ? rejection('CKR_TEMPLATE_INCONSISTENT', 'CKA_SENSITIVE does not fit a public key', LEAVE_OUT)
    : undefined
}

const LENGTHS_MAX = [
  ['CKA_LABEL', LABEL_BYTES_MAX],
  ['CKA_ID', ID_BYTES_MAX],
] as const

/** The maximum length of a nested template, in characters. AWS documents no limit, but every HSM stores the template with the key. */
const INNER_TEMPLATE_LENGTH_MAX = 4096

const tooLong = (template: KeyTemplate): Rejection | undefined => {
  const inner = INNER_TEMPLATES.find(([name]) => (template[name]?.length ?? 0) > INNER_TEMPLATE_LENGTH_MAX)?.[0]
  if (inner !== undefined)
    return rejection('CKR_ATTRIBUTE_VALUE_INVALID', `${inner} holds at most ${INNER_TEMPLATE_LENGTH_MAX} characters`)
  for (const [name, bytesMax] of LENGTHS_MAX) {
    const value = template[name]
    if (value !== undefined && fromBase64(value).length > bytesMax) {
      return rejection('CKR_ATTRIBUTE_VALUE_INVALID', `${name} holds at most ${bytesMax} bytes`)
    }
  }
  return undefined
}
