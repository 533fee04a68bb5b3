import { fromBase64 } from '@hsmlab/base'
import { type CurveName, CURVES, curveOfEcParams, type KeyTypeName } from '@hsmlab/crypto'
import type { ObjectAttributes } from '@hsmlab/domain/hsm'
import { CKP } from '@hsmlab/pkcs11'
import { type KeyKind, kindOf } from './object-kind.ts'

/** The properties of a key that operations need, computed once from its attributes. */
export type KeyShape = Readonly<{
  kind: KeyKind
  keyType: KeyTypeName
  /** The size in bits of the modulus, the curve's order, the secret or the ML-DSA public key. */
  bits: number
  /** The size in bytes of the modulus, a coordinate, the secret or the ML-DSA public key. */
  bytes: number
  curve: CurveName | undefined
}>

type Size = Pick<KeyShape, 'bits' | 'bytes' | 'curve'>

const ofBits = (bits: number): Size => ({ bits, bytes: Math.ceil(bits / 8), curve: undefined })

export const modulusBits = ({ CKA_MODULUS, CKA_MODULUS_BITS }: ObjectAttributes): number =>
  CKA_MODULUS_BITS ?? (CKA_MODULUS === undefined ? 0 : fromBase64(CKA_MODULUS).length * 8)

const ofCurve = ({ CKA_EC_PARAMS }: ObjectAttributes): Size => {
  const curve = CKA_EC_PARAMS === undefined ? undefined : curveOfEcParams(fromBase64(CKA_EC_PARAMS))
  const facts = curve === undefined ? undefined : CURVES[curve]
  return { bits: facts?.bits ?? 0, bytes: facts?.bytes ?? 0, curve }
}

/** The block size of the key's cipher, in bytes. */
export const blockBytes = ({ keyType }: KeyShape): number => (keyType === 'CKK_DES3' ? 8 : 16)

const ED25519_BITS = 255
const DES3_BITS = 192

/** FIPS 204 table 2. */
const ML_DSA_PUBLIC_KEY_BYTES: Readonly<Record<number, number>> = {
  [CKP.CKP_CLOUDHSM_ML_DSA_44]: 1312,
  [CKP.CKP_CLOUDHSM_ML_DSA_65]: 1952,
  [CKP.CKP_CLOUDHSM_ML_DSA_87]: 2592,
}

const sizeOf = (keyType: KeyTypeName, kind: KeyKind, attributes: ObjectAttributes): Size => {
  switch (keyType) {
    case 'CKK_RSA':
      return ofBits(modulusBits(attributes))
    case 'CKK_EC':
      return kind.startsWith('ed25519') ? ofBits(ED25519_BITS) : ofCurve(attributes)
    case 'CKK_DES3':
      return ofBits(DES3_BITS)
    case 'CKK_AES':
    case 'CKK_GENERIC_SECRET':
      return ofBits((attributes.CKA_VALUE_LEN ?? 0) * 8)
    case 'CKK_CLOUDHSM_ML_DSA':
      return ofBits((ML_DSA_PUBLIC_KEY_BYTES[attributes.CKA_CLOUDHSM_PARAMETER_SET ?? 0] ?? 0) * 8)
  }
}

/** Returns `undefined` for a certificate or an unknown kind of key. */
export const keyShape = (attributes: ObjectAttributes): KeyShape | undefined => {
  const kind = kindOf(attributes)
  const keyType = attributes.CKA_KEY_TYPE
  if (kind === undefined || kind === 'certificate' || keyType === undefined) return undefined
  return { kind, keyType, ...sizeOf(keyType, kind, attributes) }
}
