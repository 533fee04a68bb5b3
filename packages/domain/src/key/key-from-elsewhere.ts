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
import { completed, derivedFrom, FROM_OUTSIDE, type NewKey } from './completed.ts'
import type { NewSecretKey } from './new-key.ts'
import { secretLength } from './secret-length.ts'
import { type KeyKind, templateRefusal } from './template-rules.ts'

/** How a key comes to an HSM that does not generate it. */
export type KeyRoute = 'import' | 'unwrap' | 'derive'

const SECRETS: ReadonlyArray<KeyType> = ['CKK_AES', 'CKK_DES3', 'CKK_GENERIC_SECRET']

/** Which keys come on which route ("PKCS #11 library attributes tables"): ML-DSA keys are not imported in the clear. */
const KINDS: Readonly<Record<KeyRoute, Partial<Readonly<Record<KeyClass, ReadonlyArray<KeyType>>>>>> = {
  import: { CKO_SECRET_KEY: SECRETS, CKO_PRIVATE_KEY: ['CKK_EC', 'CKK_RSA'], CKO_PUBLIC_KEY: ['CKK_EC', 'CKK_RSA'] },
  unwrap: { CKO_SECRET_KEY: SECRETS, CKO_PRIVATE_KEY: ['CKK_EC', 'CKK_RSA', 'CKK_CLOUDHSM_ML_DSA'] },
  derive: { CKO_SECRET_KEY: SECRETS },
}

/** The template names the kind of key: no mechanism says it, as that of a generation does. */
const kindOf = ({ CKA_CLASS, CKA_KEY_TYPE }: KeyTemplate, route: KeyRoute): E.Either<Rejection, KeyKind> => {
  if (CKA_CLASS === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_CLASS is missing')
  if (CKA_KEY_TYPE === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_KEY_TYPE is missing')
  return KINDS[route][CKA_CLASS]?.includes(CKA_KEY_TYPE) === true
    ? E.right({ keyClass: CKA_CLASS, keyType: CKA_KEY_TYPE })
    : refuse('CKR_TEMPLATE_INCONSISTENT', `there is no way to ${route} a ${CKA_KEY_TYPE} ${CKA_CLASS}`)
}

/**
 * The caller's template and what CKA_UNWRAP_TEMPLATE adds to it; of two values for one attribute neither is taken
 * (PKCS#11 v2.40 §5.14.4; "Using trusted keys to control key unwraps").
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

/** What C_CreateObject makes of a template. The value that comes with it says how long the key is. */
export const importedKey = (template: KeyTemplate): E.Either<Rejection, NewKey> => {
  const kind = kindOf(template, 'import')
  if (E.isLeft(kind)) return kind
  const refusal = templateRefusal(template, kind.right, [])
  return refusal === undefined ? E.right(completed(template, kind.right, FROM_OUTSIDE)) : E.left(refusal)
}

/** What C_UnwrapKey makes of a template, under the one that the unwrapping key prescribes. */
export const unwrappedKey = (
  template: KeyTemplate,
  { mutable }: Pick<NewKey, 'mutable'>,
): E.Either<Rejection, NewKey> => {
  const whole = withTemplateOf(mutable.CKA_UNWRAP_TEMPLATE, template)
  if (E.isLeft(whole)) return whole
  const kind = kindOf(whole.right, 'unwrap')
  if (E.isLeft(kind)) return kind
  const refusal = templateRefusal(whole.right, kind.right, [])
  return refusal === undefined ? E.right(completed(whole.right, kind.right, FROM_OUTSIDE)) : E.left(refusal)
}

/** What C_DeriveKey makes of a template. Derived keys are sensitive, whatever the base key is. */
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
  return E.right({ ...completed(template, kind.right, derivedFrom(base)), lengthBytes: length.right })
}

/** Attributes of a copy that are its own, however little its original may change. */
const OWN: ReadonlyArray<keyof KeyTemplate> = ['CKA_TOKEN', 'CKA_LABEL', 'CKA_ID']

/**
 * What C_CopyObject makes of a key and a template: another key with the same value that may do no more than its
 * original could be changed to (PKCS#11 v2.40 §5.7). An admin's trust is in a key and not in its copies.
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
