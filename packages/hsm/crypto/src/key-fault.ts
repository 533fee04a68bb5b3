import { bitLength, bytesToNumber } from './bytes.ts'
import { CURVES } from './curves.ts'
import { DER, readDer } from './der/der.ts'
import { CURVE_NAMES, curveOfEcParams } from './der/ec-params.ts'
import { isPointOn } from './der/ec-point.ts'
import { readPrivateKeyInfo, readSubjectPublicKeyInfo } from './der/key-info.ts'
import { rsaParts, rsaPublicParts } from './der/rsa-keys.ts'
import type { CurveName } from './engine.ts'
import type { KeyForm } from './key-forms.ts'

/** Object identifiers of key algorithms (RFC 8017, 5480, 8410, 3279, 9881), the content of their DER. */
const ALGORITHMS: ReadonlyMap<string, readonly [keyType: KeyForm['keyType'] | undefined, name: string]> = new Map([
  ['2a864886f70d010101', ['CKK_RSA', 'RSA']],
  ['2a864886f70d01010a', [undefined, 'RSA for PSS alone']],
  ['2a8648ce3d0201', ['CKK_EC', 'elliptic curve']],
  ['2b6570', ['CKK_EC', 'Ed25519']],
  ['2b656e', [undefined, 'X25519']],
  ['2b656f', [undefined, 'X448']],
  ['2b6571', [undefined, 'Ed448']],
  ['2a8648ce380401', [undefined, 'DSA']],
  ['2a864886f70d010301', [undefined, 'Diffie-Hellman']],
  ['608648016503040311', ['CKK_CLOUDHSM_ML_DSA', 'ML-DSA']],
  ['608648016503040312', ['CKK_CLOUDHSM_ML_DSA', 'ML-DSA']],
  ['608648016503040313', ['CKK_CLOUDHSM_ML_DSA', 'ML-DSA']],
])

const TYPE_NAMES: Readonly<Partial<Record<KeyForm['keyType'], string>>> = {
  CKK_RSA: 'an RSA key',
  CKK_EC: 'a key on an elliptic curve',
  CKK_CLOUDHSM_ML_DSA: 'an ML-DSA key',
}

/** Common curves that CloudHSM does not support (SEC 2, RFC 5639), by the DER content of their OID. */
const OTHER_CURVES: ReadonlyMap<string, string> = new Map([
  ['2a8648ce3d030101', 'prime192v1'],
  ['2b8104001f', 'secp192k1'],
  ['2b81040020', 'secp224k1'],
  ['2b2403030208010105', 'brainpoolP224r1'],
  ['2b2403030208010107', 'brainpoolP256r1'],
  ['2b2403030208010109', 'brainpoolP320r1'],
  ['2b240303020801010b', 'brainpoolP384r1'],
  ['2b240303020801010d', 'brainpoolP512r1'],
])

/** The first subidentifier of an OID encodes two numbers (X.690 §8.19.4). Each byte carries seven bits. */
const dotted = (oid: Uint8Array): string => {
  const parts: number[] = []
  let value = 0
  for (const byte of oid) {
    value = value * 128 + (byte & 0x7f)
    if (byte >= 0x80) continue
    parts.push(value)
    value = 0
  }
  const [first = 0, ...others] = parts
  const root = Math.min(Math.floor(first / 40), 2)
  return [root, first - root * 40, ...others].join('.')
}

const secretFault = (keyType: KeyForm['keyType'], length: number): string => {
  if (keyType === 'CKK_AES') return `An AES key has 16, 24 or 32 bytes, and this value has ${length}.`
  if (keyType === 'CKK_DES3') return `A 3DES key has 24 bytes, and this value has ${length}.`
  return `A generic secret has 1 to 800 bytes, and this value has ${length}.`
}

/** Outside FIPS mode, a private key of this size can be imported, unwrapped and used (measured on hsm2m.medium with Client SDK 5.18). */
export const RSA_PRIVATE_BITS_MIN = 1024

/** Why an HSM refuses an RSA key of this size, or `undefined` if the size is valid. */
export const rsaSizeFault = (modulus: Uint8Array, bitsMin = 2048): string | undefined => {
  const bits = bitLength(bytesToNumber(modulus))
  return bits >= bitsMin && bits <= 4096 && bits % 256 === 0
    ? undefined
    : `The RSA key has a modulus of ${bits} bits; an HSM takes ${bitsMin} to 4096 bits, in steps of 256.`
}

const rsaProblemText = (parts: Readonly<{ modulus: Uint8Array; publicExponent: Uint8Array }> | undefined): string => {
  if (parts === undefined) return 'The RSA key is damaged, or made of more than two primes.'
  const exponent = bytesToNumber(parts.publicExponent)
  if (exponent < 3n || exponent % 2n === 0n) return 'The public exponent of an RSA key must be odd, and at least 3.'
  return rsaSizeFault(parts.modulus) ?? 'The numbers of the RSA key do not belong together.'
}

/** Why an HSM refuses these CKA_EC_PARAMS, which name none of its curves. */
export const curveFault = (parameters: Uint8Array): string => {
  const known = `an HSM knows ${CURVE_NAMES.join(', ')}`
  const named = readDer(parameters)
  if (named?.tag !== DER.oid) return `The key writes its curve out instead of naming it; ${known}.`
  return `The key is on the curve ${OTHER_CURVES.get(named.content.toHex()) ?? dotted(named.content)}; ${known}.`
}

const pointFault = (curve: CurveName, point: Uint8Array): string => {
  const [form = 0] = point
  if (form === 2 || form === 3) return 'The point of the public key is compressed; an HSM takes it uncompressed.'
  if (form === 6 || form === 7) return 'The point of the public key has the hybrid form; an HSM takes it uncompressed.'
  const what = point.length === 1 + 2 * CURVES[curve].bytes ? 'is not on' : 'has not the length of'
  return isPointOn(curve, point) ? 'The key is damaged.' : `The point of the public key ${what} the curve ${curve}.`
}

/**
 * Explains to the user why `bytes` are not a valid key of this class and type. Call it after `materialOf` or `CryptoEngine.open` has
 * failed. The message contains sizes and names, but no key material.
 */
export const keyFault = ({ keyClass, keyType }: KeyForm, bytes: Uint8Array): string => {
  if (keyClass === 'CKO_SECRET_KEY') return secretFault(keyType, bytes.length)
  const isPrivate = keyClass === 'CKO_PRIVATE_KEY'
  const info = isPrivate ? readPrivateKeyInfo(bytes) : readSubjectPublicKeyInfo(bytes)
  const algorithm = info && readDer(info.algorithm)
  if (info === undefined || algorithm === undefined) {
    return isPrivate
      ? 'The value is not a private key in the form of PKCS #8.'
      : 'The value is not a public key in the form of a SubjectPublicKeyInfo.'
  }
  const [type, name] = ALGORITHMS.get(algorithm.content.toHex()) ?? [undefined, dotted(algorithm.content)]
  if (type !== keyType) return `The key is of type ${name}, and ${TYPE_NAMES[keyType] ?? 'another one'} is wanted.`
  if (keyType === 'CKK_RSA') return rsaProblemText(isPrivate ? rsaParts(bytes) : rsaPublicParts(bytes))
  if (name !== 'elliptic curve') return `The ${name} key is damaged.`
  const curve = curveOfEcParams(algorithm.rest)
  if (curve === undefined) return curveFault(algorithm.rest)
  return isPrivate ? `The private key is not a number in the range of the curve ${curve}.` : pointFault(curve, info.key)
}
