import * as E from 'fp-ts/lib/Either.js'
import { allowsKeySize, type ClusterMode } from '@hsmlab/crypto'
import { CKM, refuse, type Rejection } from '@hsmlab/pkcs11'
import type { KeyTemplate, KeyType } from './attributes.ts'

/** The only valid length: three DES keys with their parity bits. */
const DES3_BYTES = 24

const isLength = (keyType: KeyType, bytes: number): boolean =>
  allowsKeySize(keyType === 'CKK_AES' ? CKM.CKM_AES_KEY_GEN : CKM.CKM_GENERIC_SECRET_KEY_GEN, bytes)

/** The length in bytes that a template requests for a generated or derived secret key. */
export const secretLength = (
  { CKA_VALUE_LEN }: KeyTemplate,
  keyType: KeyType,
  mode?: ClusterMode,
): E.Either<Rejection, number> => {
  if (keyType === 'CKK_DES3') return E.right(DES3_BYTES)
  // C_GetMechanismInfo allows this length, but only a generation outside FIPS mode is known to work (observed on hsm2m.medium).
  if (keyType === 'CKK_GENERIC_SECRET' && CKA_VALUE_LEN === 1 && mode !== 'NON_FIPS') {
    return refuse('CKR_FUNCTION_FAILED', 'The HSM makes no secret of one byte')
  }
  if (CKA_VALUE_LEN === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_VALUE_LEN is missing')
  return isLength(keyType, CKA_VALUE_LEN)
    ? E.right(CKA_VALUE_LEN)
    : refuse(
        'CKR_ATTRIBUTE_VALUE_INVALID',
        `CKA_VALUE_LEN is ${Number.isSafeInteger(CKA_VALUE_LEN) ? CKA_VALUE_LEN : '2^53 or more'}, and a ${keyType} key has ${keyType === 'CKK_AES' ? '16, 24 or 32' : `${mode === 'NON_FIPS' ? 1 : 2} to 800`} bytes`,
      )
}
