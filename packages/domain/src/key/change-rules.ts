import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { MutableAttributeName, MutableAttributes } from './attributes.ts'
import { cliName } from './key-name.ts'
import type { KeyRecord } from './key-record.ts'
import { templateRefusal } from './template-rules.ts'

/**
 * Attributes that change one way only: once they have this value, nothing takes it from them ("Key attributes", CloudHSM
 * CLI). Of two changes that did not see each other this value stands, whatever their times.
 */
export const FINAL: Partial<Readonly<Record<MutableAttributeName, boolean>>> = {
  CKA_EXTRACTABLE: false,
  CKA_MODIFIABLE: false,
  CKA_WRAP_WITH_TRUSTED: true,
}

/** The words of AWS's client for an attribute that has its final value. */
const finalText = (name: MutableAttributeName, value: boolean): string =>
  `Attribute ${cliName(name)} cannot be set to the value ${value} by the user for this operation`

/**
 * Why the attributes of this key do not change so, for any user; `undefined`: they do. CKR_ATTRIBUTE_READ_ONLY for what
 * has come to its final value, else as for the template of a new key of its kind. `CKA_TRUSTED` fits secret and public
 * keys ("Supported attributes by template", PKCS #11 library).
 */
export const changeRefusal = (
  { fixed, mutable }: Pick<KeyRecord, 'fixed' | 'mutable'>,
  { CKA_TRUSTED, ...values }: Partial<MutableAttributes>,
): Rejection | undefined => {
  const final = (Object.keys(values) as ReadonlyArray<keyof typeof values>).find(
    (name) => FINAL[name] !== undefined && mutable[name] === FINAL[name] && values[name] !== FINAL[name],
  )
  if (final !== undefined)
    return rejection(
      'CKR_ATTRIBUTE_READ_ONLY',
      finalText(final, !FINAL[final]),
      `Once ${final} is ${FINAL[final]}, it stays so. Make a new key.`,
    )
  if (CKA_TRUSTED === true && fixed.CKA_CLASS === 'CKO_PRIVATE_KEY') {
    return rejection('CKR_TEMPLATE_INCONSISTENT', 'CKA_TRUSTED does not fit a private key')
  }
  return templateRefusal(values, { keyClass: fixed.CKA_CLASS, keyType: fixed.CKA_KEY_TYPE })
}
