import { toBase64 } from '@hsmlab/base'
import {
  checkValue,
  type CryptoEngine,
  ecParams,
  ecPointAttribute,
  ed25519Params,
  ed25519Spki,
  type KeyMaterial,
  ML_DSA_PARAMETER_SETS,
} from '@hsmlab/crypto'
import type { FixedAttributes } from './attributes.ts'
import type { NewKey } from './completed.ts'

type ValueInfo = Parameters<typeof checkValue>[0]

const valueAttributes = (info: ValueInfo): Partial<FixedAttributes> => {
  switch (info._tag) {
    case 'secret':
      return { CKA_VALUE_LEN: info.value.length }
    case 'ec-public':
      return {
        CKA_EC_PARAMS: toBase64(ecParams(info.curve)),
        CKA_EC_POINT: toBase64(ecPointAttribute(info.point)),
      }
    case 'ed25519-public':
      return { CKA_EC_PARAMS: toBase64(ed25519Params()), CKA_EC_POINT: toBase64(ed25519Spki(info.publicKey)) }
    case 'rsa-public':
      return {
        CKA_MODULUS: toBase64(info.modulus),
        CKA_MODULUS_BITS: info.modulus.length * 8,
        CKA_PUBLIC_EXPONENT: toBase64(info.publicExponent),
      }
    case 'ml-dsa-public':
      return { CKA_CLOUDHSM_PARAMETER_SET: ML_DSA_PARAMETER_SETS.indexOf(info.parameterSet) + 1 }
  }
}

/**
 * Adds the attributes that are computed from the key's value. Both keys of a pair get those of the public key, including its check value
 * ("Check value", CloudHSM CLI). Attributes that the template has set are not overwritten.
 */
export const withValue = ({ fixed, mutable }: NewKey, engine: CryptoEngine, material: KeyMaterial): NewKey => {
  const info = material._tag === 'secret' ? material : engine.publicHalf(material)
  if (info === undefined) return { fixed, mutable }
  const kcv = checkValue(info)
  const checked = kcv === undefined ? {} : { CKA_CHECK_VALUE: toBase64(kcv) }
  return { fixed: { ...valueAttributes(info), ...fixed, ...checked }, mutable }
}
