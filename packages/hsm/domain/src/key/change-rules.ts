import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { MutableAttributeName, MutableAttributes } from './attributes.ts'
import { cliName } from './key-name.ts'
import type { KeyRecord } from './key-record.ts'
import { templateRefusal } from './template-rules.ts'

/**
 * One-way attributes: once an attribute has this value, it cannot change again ("Key attributes", CloudHSM CLI). In a merge of concurrent
 * changes, this value wins regardless of their stamps.
 */
export const FINAL: Partial<Readonly<Record<MutableAttributeName, boolean>>> = {
  CKA_EXTRACTABLE: false,
  CKA_MODIFIABLE: false,
  CKA_WRAP_WITH_TRUSTED: true,
}

/** The message of AWS's client for an attribute that has its final value. */
const finalText = (name: MutableAttributeName, value: boolean): string =>
  `Attribute ${cliName(name)} cannot be set to the value ${value} by the user for this operation`

/**
 * Why no user may make this change, or `undefined` if it is allowed. An attribute with its final value gives CKR_ATTRIBUTE_READ_ONLY.
 * Otherwise the rules for the template of a new key apply. `CKA_TRUSTED` is valid for secret and public keys ("Supported attributes by
 * template", PKCS #11 library).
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
