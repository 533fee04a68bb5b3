import { type Base64, toBase64 } from '@hsmlab/base'
import { type CurveName, ecParams, ed25519Params, type MlDsaParameterSet } from '@hsmlab/crypto'
import type { KeyClass, KeyType } from '@hsmlab/domain/hsm'
import { CKP } from '@hsmlab/pkcs11'

/** CloudHSM CLI's names for key classes and key types ("Key attributes for CloudHSM CLI"). */
export const CLASS_NAMES: Readonly<Record<KeyClass, string>> = {
  CKO_SECRET_KEY: 'secret-key',
  CKO_PUBLIC_KEY: 'public-key',
  CKO_PRIVATE_KEY: 'private-key',
}

export const KEY_TYPE_NAMES: Readonly<Record<KeyType, string>> = {
  CKK_AES: 'aes',
  CKK_DES3: 'des3',
  CKK_GENERIC_SECRET: 'generic-secret',
  CKK_EC: 'ec',
  CKK_RSA: 'rsa',
  CKK_CLOUDHSM_ML_DSA: 'ml-dsa',
}

const parametersOf = (curve: CurveName): Base64 => toBase64(ecParams(curve))

/** The values of `--curve` with their CKA_EC_PARAMS. P-256 has two names; the first one is printed. */
export const CURVES: Readonly<Record<string, Base64>> = {
  prime256v1: parametersOf('secp256r1'),
  secp256r1: parametersOf('secp256r1'),
  secp224r1: parametersOf('secp224r1'),
  secp384r1: parametersOf('secp384r1'),
  secp256k1: parametersOf('secp256k1'),
  secp521r1: parametersOf('secp521r1'),
  ed25519: toBase64(ed25519Params()),
}

/** The values of `--mldsa-algorithm` with their CKA_CLOUDHSM_PARAMETER_SET. */
export const ML_DSA_ALGORITHMS: Readonly<Record<MlDsaParameterSet, number>> = {
  'ML-DSA-44': CKP.CKP_CLOUDHSM_ML_DSA_44,
  'ML-DSA-65': CKP.CKP_CLOUDHSM_ML_DSA_65,
  'ML-DSA-87': CKP.CKP_CLOUDHSM_ML_DSA_87,
}

/** Finds the first name of a value. */
export const nameFor = <Value>(table: Readonly<Record<string, Value>>, value: Value): string | undefined =>
  Object.keys(table).find((name) => table[name] === value)

/** Finds the key of a text. */
export const keyFor = <Key extends string>(table: Readonly<Record<Key, string>>, text: string): Key | undefined =>
  (Object.keys(table) as Key[]).find((key) => table[key] === text)
