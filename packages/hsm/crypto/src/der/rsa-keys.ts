import { concatBytes } from '@noble/hashes/utils.js'
import { equalBytes } from '@hsmlab/base'
import { DER, der, derUnsigned, readAll, unsignedOf } from './der.ts'
import {
  type KeyInfo,
  privateKeyInfo,
  readPrivateKeyInfo,
  readSubjectPublicKeyInfo,
  subjectPublicKeyInfo,
} from './key-info.ts'

/** The components of an RSA private key (RFC 8017 §3.2), as big-endian unsigned integers. */
export type RsaParts = Readonly<{
  modulus: Uint8Array
  publicExponent: Uint8Array
  privateExponent: Uint8Array
  prime1: Uint8Array
  prime2: Uint8Array
  exponent1: Uint8Array
  exponent2: Uint8Array
  coefficient: Uint8Array
}>

/** rsaEncryption, NULL (RFC 8017 §A.1). */
const RSA_ENCRYPTION = concatBytes(der(DER.oid, Uint8Array.fromHex('2a864886f70d010101')), der(DER.null))
const ZERO = Uint8Array.of(0)

/** RSAPublicKey of PKCS #1 (RFC 8017 §A.1.1). */
export const rsaPublicKey = (modulus: Uint8Array, publicExponent: Uint8Array): Uint8Array =>
  der(DER.sequence, derUnsigned(modulus), derUnsigned(publicExponent))

/** SubjectPublicKeyInfo of an RSA public key. */
export const rsaSpki = (modulus: Uint8Array, publicExponent: Uint8Array): Uint8Array =>
  subjectPublicKeyInfo({ algorithm: RSA_ENCRYPTION, key: rsaPublicKey(modulus, publicExponent) })

/** PrivateKeyInfo of an RSA private key with two primes. */
export const rsaPkcs8 = (parts: RsaParts): Uint8Array =>
  privateKeyInfo({
    algorithm: RSA_ENCRYPTION,
    key: der(
      DER.sequence,
      derUnsigned(ZERO),
      derUnsigned(parts.modulus),
      derUnsigned(parts.publicExponent),
      derUnsigned(parts.privateExponent),
      derUnsigned(parts.prime1),
      derUnsigned(parts.prime2),
      derUnsigned(parts.exponent1),
      derUnsigned(parts.exponent2),
      derUnsigned(parts.coefficient),
    ),
  })

const integersOf = (key: Uint8Array, count: number): ReadonlyArray<Uint8Array | undefined> => {
  const [sequence] = readAll(key, [DER.sequence]) ?? []
  const tags = Array.from({ length: count }, () => DER.integer)
  return (sequence && readAll(sequence, tags)?.map(unsignedOf)) ?? []
}

const isRsa = (info: KeyInfo | undefined): info is KeyInfo =>
  info !== undefined && equalBytes(info.algorithm, RSA_ENCRYPTION)

/** Modulus and exponent in a SubjectPublicKeyInfo; `undefined` when it holds no RSA key. */
export const rsaPublicParts = (
  spki: Uint8Array,
): Readonly<{ modulus: Uint8Array; publicExponent: Uint8Array }> | undefined => {
  const info = readSubjectPublicKeyInfo(spki)
  const [modulus, publicExponent] = isRsa(info) ? integersOf(info.key, 2) : []
  return modulus && publicExponent && { modulus, publicExponent }
}

/** The key components in a PrivateKeyInfo; `undefined` unless it contains a two-prime RSA key. */
export const rsaParts = (pkcs8: Uint8Array): RsaParts | undefined => {
  const info = readPrivateKeyInfo(pkcs8)
  const [version, modulus, publicExponent, privateExponent, prime1, prime2, exponent1, exponent2, coefficient] = isRsa(
    info,
  )
    ? integersOf(info.key, 9)
    : []
  if (version?.[0] !== 0 || version.length !== 1) return undefined
  if (!modulus || !publicExponent || !privateExponent) return undefined
  if (!prime1 || !prime2 || !exponent1 || !exponent2 || !coefficient) return undefined
  return { modulus, publicExponent, privateExponent, prime1, prime2, exponent1, exponent2, coefficient }
}
