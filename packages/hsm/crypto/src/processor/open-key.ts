import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import { bitLength, bytesToNumber, withoutLeadingZeros } from '../bytes.ts'
import { CURVES } from '../curves.ts'
import { isPointOn } from '../der/ec-point.ts'
import { rsaParts } from '../der/rsa-keys.ts'
import { ML_DSA_PUBLIC_KEY_BYTES } from '../der/ml-dsa-keys.ts'
import type { CurveName, KeyMaterial, MlDsaParameterSet } from '../engine.ts'
import { RSA_PRIVATE_BITS_MIN } from '../key-fault.ts'
import type {
  AesKey,
  BlockCipherKey,
  CryptoBackend,
  EcPrivateKey,
  EcPublicKey,
  MacKey,
  MlDsaPrivateKey,
  MlDsaPublicKey,
  RsaPrivateKey,
  RsaPublicKey,
} from './backend.ts'

/** An open key inside the processor: the backend's key object, and the sizes that validation needs. */
export type Handle =
  | Readonly<{ _tag: 'aes'; bits: number; key: AesKey }>
  | Readonly<{ _tag: 'des3'; bits: number; key: BlockCipherKey }>
  | Readonly<{ _tag: 'mac'; bits: number; key: MacKey }>
  | Readonly<{ _tag: 'ec-private'; curve: CurveName; bits: number; key: EcPrivateKey }>
  | Readonly<{ _tag: 'ec-public'; bits: number; signatureBytes: number; key: EcPublicKey }>
  | Readonly<{ _tag: 'rsa-private'; bits: number; modulusBytes: number; key: RsaPrivateKey }>
  | Readonly<{ _tag: 'rsa-public'; bits: number; modulusBytes: number; key: RsaPublicKey }>
  | Readonly<{ _tag: 'ed25519-private'; bits: number; seed: Uint8Array }>
  | Readonly<{ _tag: 'ed25519-public'; bits: number; publicKey: Uint8Array }>
  | Readonly<{ _tag: 'ml-dsa-private'; bits: number; parameterSet: MlDsaParameterSet; key: MlDsaPrivateKey }>
  | Readonly<{ _tag: 'ml-dsa-public'; bits: number; parameterSet: MlDsaParameterSet; key: MlDsaPublicKey }>

type OpenResult = E.Either<Rejection, Handle>

/** *Supported key types for the PKCS #11 library*: a generic secret has 1 to 800 bytes. */
export const GENERIC_SECRET_BYTES_MAX = 800
const DES3_BYTES = 24
/** The length of an Ed25519 seed or public key, and of an ML-DSA seed. */
const KEY_BYTES = 32
/** The size that C_GetMechanismInfo reports for this Edwards curve (PKCS#11 v3.1 §6.3.14). */
const ED25519_BITS = 255

const INVALID: OpenResult = refuse(
  'CKR_ATTRIBUTE_VALUE_INVALID',
  'The value has a size or range that such a key cannot have.',
)

const isAesLength = (length: number): boolean => length === 16 || length === 24 || length === 32

const isRsaSize = (bits: number, min = 2048): boolean => bits >= min && bits <= 4096 && bits % 256 === 0

const openSecret = (backend: CryptoBackend, material: Extract<KeyMaterial, { _tag: 'secret' }>): OpenResult => {
  const { keyType, value } = material
  const bits = value.length * 8
  if (keyType === 'CKK_AES') {
    return isAesLength(value.length) ? E.right({ _tag: 'aes', bits, key: backend.openAes(value) }) : INVALID
  }
  if (keyType === 'CKK_DES3') {
    return value.length === DES3_BYTES ? E.right({ _tag: 'des3', bits, key: backend.openDes3(value) }) : INVALID
  }
  const fits = value.length >= 1 && value.length <= GENERIC_SECRET_BYTES_MAX
  return fits ? E.right({ _tag: 'mac', bits, key: backend.openMac(value) }) : INVALID
}

const openEcPrivate = (backend: CryptoBackend, material: Extract<KeyMaterial, { _tag: 'ec-private' }>): OpenResult => {
  const curve = CURVES[material.curve]
  const scalar = bytesToNumber(material.scalar)
  if (material.scalar.length !== curve.bytes || scalar === 0n || scalar >= curve.n) return INVALID
  const key = backend.openEcPrivate(material.curve, material.scalar)
  if (key === undefined) return INVALID
  return E.right({ _tag: 'ec-private', curve: material.curve, bits: curve.bits, key })
}

const openEcPublic = (backend: CryptoBackend, material: Extract<KeyMaterial, { _tag: 'ec-public' }>): OpenResult => {
  const curve = CURVES[material.curve]
  if (!isPointOn(material.curve, material.point)) return INVALID
  const key = backend.openEcPublic(material.curve, material.point)
  if (key === undefined) return INVALID
  return E.right({ _tag: 'ec-public', bits: curve.bits, signatureBytes: 2 * curve.bytes, key })
}

const openRsaPrivate = (
  backend: CryptoBackend,
  material: Extract<KeyMaterial, { _tag: 'rsa-private' }>,
): OpenResult => {
  const parts = rsaParts(material.pkcs8)
  const bits = parts === undefined ? 0 : bitLength(bytesToNumber(parts.modulus))
  if (!isRsaSize(bits, RSA_PRIVATE_BITS_MIN)) return INVALID
  const key = backend.openRsaPrivate(material.pkcs8)
  return key === undefined ? INVALID : E.right({ _tag: 'rsa-private', bits, modulusBytes: bits / 8, key })
}

const openRsaPublic = (backend: CryptoBackend, material: Extract<KeyMaterial, { _tag: 'rsa-public' }>): OpenResult => {
  const modulus = withoutLeadingZeros(material.modulus)
  const bits = bitLength(bytesToNumber(modulus))
  const exponent = bytesToNumber(material.publicExponent)
  if (!isRsaSize(bits) || exponent < 3n || exponent % 2n === 0n) return INVALID
  const key = backend.openRsaPublic(modulus, withoutLeadingZeros(material.publicExponent))
  return key === undefined ? INVALID : E.right({ _tag: 'rsa-public', bits, modulusBytes: bits / 8, key })
}

const openEd25519 = (material: Extract<KeyMaterial, { _tag: 'ed25519-private' | 'ed25519-public' }>): OpenResult => {
  const bits = ED25519_BITS
  if (material._tag === 'ed25519-private') {
    const seed = Uint8Array.from(material.seed)
    return seed.length === KEY_BYTES ? E.right({ _tag: material._tag, bits, seed }) : INVALID
  }
  const publicKey = Uint8Array.from(material.publicKey)
  return publicKey.length === KEY_BYTES ? E.right({ _tag: material._tag, bits, publicKey }) : INVALID
}

const openMlDsa = (
  backend: CryptoBackend,
  material: Extract<KeyMaterial, { _tag: 'ml-dsa-private' | 'ml-dsa-public' }>,
): OpenResult => {
  const { parameterSet } = material
  const publicKeyBytes = ML_DSA_PUBLIC_KEY_BYTES[parameterSet]
  const bits = publicKeyBytes * 8
  if (material._tag === 'ml-dsa-private') {
    if (material.seed.length !== KEY_BYTES) return INVALID
    const key = backend.mlDsa.openPrivate(parameterSet, material.seed)
    return E.right({ _tag: material._tag, bits, parameterSet, key })
  }
  if (material.publicKey.length !== publicKeyBytes) return INVALID
  const key = backend.mlDsa.openPublic(parameterSet, Uint8Array.from(material.publicKey))
  return E.right({ _tag: material._tag, bits, parameterSet, key })
}

/** Wipes the key material where possible. */
export const closeHandle = (handle: Handle): void => {
  if ('seed' in handle) handle.seed.fill(0)
  if ('key' in handle && 'close' in handle.key) handle.key.close()
}

/** Checks sizes and ranges, then hands the key to the backend. */
export const openKey = (backend: CryptoBackend, material: KeyMaterial): OpenResult => {
  switch (material._tag) {
    case 'secret':
      return openSecret(backend, material)
    case 'ec-private':
      return openEcPrivate(backend, material)
    case 'ec-public':
      return openEcPublic(backend, material)
    case 'rsa-private':
      return openRsaPrivate(backend, material)
    case 'rsa-public':
      return openRsaPublic(backend, material)
    case 'ed25519-private':
    case 'ed25519-public':
      return openEd25519(material)
    case 'ml-dsa-private':
    case 'ml-dsa-public':
      return openMlDsa(backend, material)
  }
}
