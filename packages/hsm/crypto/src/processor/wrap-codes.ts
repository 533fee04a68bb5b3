import * as E from 'fp-ts/lib/Either.js'
import type { CkrName } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'

/**
 * Maps the error codes of C_Encrypt and C_Decrypt to those of C_WrapKey and C_UnwrapKey (PKCS#11 v3.1 §5.18.3, §5.18.4). All defects inside
 * a wrapped key again share one code.
 */
const OF_A_KEY: Readonly<Partial<Record<CkrName, CkrName>>> = {
  CKR_DATA_LEN_RANGE: 'CKR_KEY_SIZE_RANGE',
  CKR_ENCRYPTED_DATA_INVALID: 'CKR_WRAPPED_KEY_INVALID',
  CKR_ENCRYPTED_DATA_LEN_RANGE: 'CKR_WRAPPED_KEY_LEN_RANGE',
}

export const ofAKey = (result: CryptoResult): CryptoResult =>
  E.isLeft(result) ? E.left({ ...result.left, _tag: OF_A_KEY[result.left._tag] ?? result.left._tag }) : result
