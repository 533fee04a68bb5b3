import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import { TRUST_IS_FOR_ADMINS } from './access.ts'
import {
  fromTemplateText,
  isMutable,
  type KeyClass,
  type KeyTemplate,
  type KeyType,
  type TemplateText,
} from './attributes.ts'
import { changeRefusal } from './change-rules.ts'
import { withDefaultAttributes, derivedFrom, FROM_OUTSIDE, type NewKey } from './completed.ts'
import type { NewSecretKey } from './new-key.ts'
import { secretLength } from './secret-length.ts'
import { type KeyKind, templateRefusal } from './template-rules.ts'

/** The ways to create a key other than generating it. */
export type KeyRoute = 'import' | 'unwrap' | 'derive'

const SECRETS: ReadonlyArray<KeyType> = ['CKK_AES', 'CKK_DES3', 'CKK_GENERIC_SECRET']

/** The key types that each route supports ("PKCS #11 library attributes tables"). ML-DSA keys cannot be imported in plaintext. */
const KINDS: Readonly<Record<KeyRoute, Partial<Readonly<Record<KeyClass, ReadonlyArray<KeyType>>>>>> = {
  import: { CKO_SECRET_KEY: SECRETS, CKO_PRIVATE_KEY: ['CKK_EC', 'CKK_RSA'], CKO_PUBLIC_KEY: ['CKK_EC', 'CKK_RSA'] },
  unwrap: { CKO_SECRET_KEY: SECRETS, CKO_PRIVATE_KEY: ['CKK_EC', 'CKK_RSA', 'CKK_CLOUDHSM_ML_DSA'] },
  derive: { CKO_SECRET_KEY: SECRETS },
}

/** The template must name the key's class and type, because no generation mechanism implies them. */
const kindOf = ({ CKA_CLASS, CKA_KEY_TYPE }: KeyTemplate, route: KeyRoute): E.Either<Rejection, KeyKind> => {
  if (CKA_CLASS === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_CLASS is missing')
  if (CKA_KEY_TYPE === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_KEY_TYPE is missing')
  return KINDS[route][CKA_CLASS]?.includes(CKA_KEY_TYPE) === true
    ? E.right({ keyClass: CKA_CLASS, keyType: CKA_KEY_TYPE })
    : refuse('CKR_TEMPLATE_INCONSISTENT', `there is no way to ${route} a ${CKA_KEY_TYPE} ${CKA_CLASS}`)
}

/**
 * Merges the caller's template with CKA_UNWRAP_TEMPLATE. Conflicting values for an attribute are refused (PKCS#11 v2.40 §5.14.4; "Using
 * trusted keys to control key unwraps").
 */
const withTemplateOf = (text: TemplateText | undefined, template: KeyTemplate): E.Either<Rejection, KeyTemplate> => {
  if (text === undefined) return E.right(template)
  const prescribed: KeyTemplate = fromTemplateText(text)
  const conflict = (Object.keys(prescribed) as ReadonlyArray<keyof KeyTemplate>).find(
    (name) => template[name] !== undefined && template[name] !== prescribed[name],
  )
  return conflict === undefined
    ? E.right({ ...template, ...prescribed })
    : refuse('CKR_TEMPLATE_INCONSISTENT', `${conflict} contradicts the unwrapping key's template`)
}

/** The attributes of a key from C_CreateObject. The imported value determines the key's length. */
export const importedKey = (template: KeyTemplate): E.Either<Rejection, NewKey> => {
  const kind = kindOf(template, 'import')
  if (E.isLeft(kind)) return kind
  const refusal = templateRefusal(template, kind.right, [])
  return refusal === undefined ? E.right(withDefaultAttributes(template, kind.right, FROM_OUTSIDE)) : E.left(refusal)
}

/** The attributes of a key from C_UnwrapKey, constrained by the unwrapping key's template. */
export const unwrappedKey = (
  template: KeyTemplate,
  { mutable }: Pick<NewKey, 'mutable'>,
): E.Either<Rejection, NewKey> => {
  const whole = withTemplateOf(mutable.CKA_UNWRAP_TEMPLATE, template)
  if (E.isLeft(whole)) return whole
  const kind = kindOf(whole.right, 'unwrap')
  if (E.isLeft(kind)) return kind
  const refusal = templateRefusal(whole.right, kind.right, [])
  return refusal === undefined ? E.right(withDefaultAttributes(whole.right, kind.right, FROM_OUTSIDE)) : E.left(refusal)
}

/** The attributes of a key from C_DeriveKey. Derived keys are always sensitive. */
export const derivedKey = (template: KeyTemplate, base: Pick<NewKey, 'fixed'>): E.Either<Rejection, NewSecretKey> => {
  const kind = kindOf(template, 'derive')
  if (E.isLeft(kind)) return kind
  const refusal = templateRefusal(template, kind.right, ['CKA_VALUE_LEN'])
  if (refusal !== undefined) return E.left(refusal)
  if (template.CKA_SENSITIVE === false) {
    return refuse('CKR_ATTRIBUTE_VALUE_INVALID', 'derived keys are sensitive: CKA_SENSITIVE must be true')
  }
  const length = secretLength(template, kind.right.keyType)
  if (E.isLeft(length)) return length
  return E.right({ ...withDefaultAttributes(template, kind.right, derivedFrom(base)), lengthBytes: length.right })
}

/** Attributes that a copy may set even if its original is not modifiable. */
const OWN: ReadonlyArray<keyof KeyTemplate> = ['CKA_TOKEN', 'CKA_LABEL', 'CKA_ID']

/**
 * The attributes of a key from C_CopyObject. The template may make only changes that the original would allow (PKCS#11 v2.40 §5.7). A copy
 * does not inherit `CKA_TRUSTED`.
 */
export const copiedKey = ({ fixed, mutable }: NewKey, template: KeyTemplate): E.Either<Rejection, NewKey> => {
  const { CKA_CLASS, CKA_KEY_TYPE, CKA_PRIVATE: _private, CKA_TOKEN = false, CKA_SENSITIVE, ...values } = template
  const isOther =
    (CKA_CLASS ?? fixed.CKA_CLASS) !== fixed.CKA_CLASS || (CKA_KEY_TYPE ?? fixed.CKA_KEY_TYPE) !== fixed.CKA_KEY_TYPE
  if (isOther) return refuse('CKR_TEMPLATE_INCONSISTENT', 'a copy is of the kind of its original')
  const sensitive = CKA_SENSITIVE ?? fixed.CKA_SENSITIVE
  if (sensitive !== fixed.CKA_SENSITIVE && (fixed.CKA_SENSITIVE || fixed.CKA_CLASS !== 'CKO_SECRET_KEY')) {
    return refuse('CKR_ATTRIBUTE_READ_ONLY', 'CKA_SENSITIVE changes one way only')
  }
  const alien = (Object.keys(values) as ReadonlyArray<keyof KeyTemplate>).find(
    (name) => !isMutable(name) || (!mutable.CKA_MODIFIABLE && !OWN.includes(name)),
  )
  if (template.CKA_TRUSTED === true) return E.left(TRUST_IS_FOR_ADMINS)
  if (alien !== undefined) return refuse('CKR_ATTRIBUTE_READ_ONLY', `${alien} is that of the original`)
  const refusal = changeRefusal({ fixed, mutable }, values)
  if (refusal !== undefined) return E.left(refusal)
  return E.right({
    fixed: { ...fixed, CKA_TOKEN, CKA_SENSITIVE: sensitive },
    mutable: { ...mutable, ...values, CKA_TRUSTED: false },
  })
}
