import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import {
  allowsKeySize,
  bytesToNumber,
  CURVE_NAMES,
  type CurveName,
  curveOfEcParams,
  isEd25519Params,
  ML_DSA_PARAMETER_SETS,
  type MlDsaParameterSet,
  NON_FIPS_HINT,
  type ClusterMode,
} from '@hsmlab/crypto'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { KeyTemplate, KeyType } from './attributes.ts'
import type { ValueAttributes } from './completed.ts'

const RSA_EXPONENT_MIN = 65_537n
/** FIPS 186-5 §A.1.1: the exponent is below 2^256. */
const RSA_EXPONENT_BYTES_MAX = 32

/** The input for an engine's key pair generation. */
export type KeyPairParameters =
  | Readonly<{ _tag: 'ec'; curve: CurveName }>
  | Readonly<{ _tag: 'ed25519' }>
  | Readonly<{ _tag: 'ml-dsa'; parameterSet: MlDsaParameterSet }>
  /** `publicExponent` big-endian, without leading zeros. */
  | Readonly<{ _tag: 'rsa'; modulusBits: number; publicExponent: Uint8Array }>

/** The generation parameters, and the attributes that record them on both keys. */
type PairValue = Readonly<{ parameters: KeyPairParameters; value: ValueAttributes }>

/** Reads the generation parameters from the public key's template. */
export const pairParameters = (
  keyType: KeyType,
  template: KeyTemplate,
  mechanism: number,
  mode: ClusterMode,
): E.Either<Rejection, PairValue> => {
  if (keyType === 'CKK_EC') return ecParameters(template, mode)
  return keyType === 'CKK_CLOUDHSM_ML_DSA' ? mlDsaParameters(template) : rsaParameters(template, mechanism)
}

/** By the value of CKA_CLOUDHSM_PARAMETER_SET: `CKP_CLOUDHSM_ML_DSA_44` is 1. */
const mlDsaParameters = ({ CKA_CLOUDHSM_PARAMETER_SET }: KeyTemplate): E.Either<Rejection, PairValue> => {
  if (CKA_CLOUDHSM_PARAMETER_SET === undefined) {
    return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_CLOUDHSM_PARAMETER_SET is missing')
  }
  const parameterSet = ML_DSA_PARAMETER_SETS[CKA_CLOUDHSM_PARAMETER_SET - 1]
  if (parameterSet === undefined) {
    return refuse(
      'CKR_ATTRIBUTE_VALUE_INVALID',
      'CKA_CLOUDHSM_PARAMETER_SET names no parameter set',
      'Give CKP_CLOUDHSM_ML_DSA_44, _65 or _87.',
    )
  }
  return E.right({ parameters: { _tag: 'ml-dsa', parameterSet }, value: { CKA_CLOUDHSM_PARAMETER_SET } })
}

const ecParameters = ({ CKA_EC_PARAMS }: KeyTemplate, mode: ClusterMode): E.Either<Rejection, PairValue> => {
  if (CKA_EC_PARAMS === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_EC_PARAMS is missing')
  const named = fromBase64(CKA_EC_PARAMS)
  if (isEd25519Params(named)) {
    return mode === 'NON_FIPS'
      ? E.right({ parameters: { _tag: 'ed25519' }, value: { CKA_EC_PARAMS } })
      : refuse('CKR_ATTRIBUTE_VALUE_INVALID', 'Ed25519 is not for clusters in FIPS mode', NON_FIPS_HINT)
  }
  const curve = curveOfEcParams(named)
  if (curve === undefined)
    return refuse(
      'CKR_ATTRIBUTE_VALUE_INVALID',
      'CKA_EC_PARAMS names no curve of this HSM',
      `Name one of these by its OID: ${CURVE_NAMES.join(', ')}.`,
    )
  return E.right({ parameters: { _tag: 'ec', curve }, value: { CKA_EC_PARAMS } })
}

const rsaParameters = (template: KeyTemplate, mechanism: number): E.Either<Rejection, PairValue> => {
  const modulusBits = template.CKA_MODULUS_BITS
  if (modulusBits === undefined) return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_MODULUS_BITS is missing')
  if (template.CKA_PUBLIC_EXPONENT === undefined) {
    return refuse('CKR_TEMPLATE_INCOMPLETE', 'CKA_PUBLIC_EXPONENT is missing', 'CloudHSM has no default. Give 65537.')
  }
  if (!allowsKeySize(mechanism, modulusBits)) {
    return refuse('CKR_ATTRIBUTE_VALUE_INVALID', 'CKA_MODULUS_BITS goes from 2048 to 4096 in steps of 256')
  }
  const publicExponent = withoutLeadingZeros(fromBase64(template.CKA_PUBLIC_EXPONENT))
  if (!isRsaExponent(publicExponent)) {
    return refuse('CKR_ATTRIBUTE_VALUE_INVALID', 'CKA_PUBLIC_EXPONENT must be odd, at least 65537 and below 2^256')
  }
  return E.right({
    parameters: { _tag: 'rsa', modulusBits, publicExponent },
    value: { CKA_MODULUS_BITS: modulusBits, CKA_PUBLIC_EXPONENT: toBase64(publicExponent) },
  })
}

const withoutLeadingZeros = (bytes: Uint8Array): Uint8Array => {
  const first = bytes.findIndex((byte) => byte !== 0)
  return first < 0 ? bytes.subarray(bytes.length) : bytes.subarray(first)
}

const isRsaExponent = (bytes: Uint8Array): boolean => {
  if (bytes.length === 0 || bytes.length > RSA_EXPONENT_BYTES_MAX) return false
  const value = bytesToNumber(bytes)
  return value % 2n === 1n && value >= RSA_EXPONENT_MIN
}
