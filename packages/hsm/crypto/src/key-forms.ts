import { rsaPkcs8, rsaParts, rsaPublicParts, rsaSpki } from './der/rsa-keys.ts'
import { ecPkcs8, ecPointOfSpki, ecScalarOfPkcs8, ecSpki } from './der/ec-keys.ts'
import { ed25519OfSpki, ed25519Pkcs8, ed25519SeedOf, ed25519Spki } from './der/ed25519-keys.ts'
import { mlDsaOfSpki, mlDsaPkcs8, mlDsaSeedOf, mlDsaSpki } from './der/ml-dsa-keys.ts'
import type { KeyMaterial, OpenKey } from './engine.ts'

/** The class and type that a template gives for an imported key. */
export type KeyForm = Readonly<{
  keyClass: 'CKO_SECRET_KEY' | 'CKO_PRIVATE_KEY' | 'CKO_PUBLIC_KEY'
  keyType: OpenKey['keyType']
}>

/**
 * The bytes that C_WrapKey encrypts (PKCS#11 v3.1 §6.7): the value of a secret key, the PKCS#8 PrivateKeyInfo of a
 * private one. Public keys are not wrapped: `undefined`.
 */
export const wrappedForm = (material: KeyMaterial): Uint8Array | undefined => {
  switch (material._tag) {
    case 'secret':
      return material.value.slice()
    case 'rsa-private':
      return material.pkcs8.slice()
    case 'ec-private':
      return ecPkcs8(material.curve, material.scalar)
    case 'ed25519-private':
      return ed25519Pkcs8(material.seed)
    case 'ml-dsa-private':
      return mlDsaPkcs8(material.parameterSet, material.seed)
    case 'ec-public':
    case 'rsa-public':
    case 'ed25519-public':
    case 'ml-dsa-public':
      return undefined
  }
}

/** The SubjectPublicKeyInfo of a public key (RFC 5280 §4.1); `undefined` for other keys. */
export const publicForm = (material: KeyMaterial): Uint8Array | undefined => {
  switch (material._tag) {
    case 'rsa-public':
      return rsaSpki(material.modulus, material.publicExponent)
    case 'ec-public':
      return ecSpki(material.curve, material.point)
    case 'ed25519-public':
      return ed25519Spki(material.publicKey)
    case 'ml-dsa-public':
      return mlDsaSpki(material.parameterSet, material.publicKey)
    case 'secret':
    case 'rsa-private':
    case 'ec-private':
    case 'ed25519-private':
    case 'ml-dsa-private':
      return undefined
  }
}

const rsaPrivate = (pkcs8: Uint8Array): KeyMaterial | undefined => {
  const parts = rsaParts(pkcs8)
  return parts && { _tag: 'rsa-private', pkcs8: rsaPkcs8(parts) }
}

const ecPrivate = (pkcs8: Uint8Array): KeyMaterial | undefined => {
  const scalar = ecScalarOfPkcs8(pkcs8)
  if (scalar !== undefined) return { _tag: 'ec-private', ...scalar }
  const seed = ed25519SeedOf(pkcs8)
  return seed && { _tag: 'ed25519-private', seed: seed.slice() }
}

const mlDsaPrivate = (pkcs8: Uint8Array): KeyMaterial | undefined => {
  const found = mlDsaSeedOf(pkcs8)
  return found && { _tag: 'ml-dsa-private', parameterSet: found.parameterSet, seed: found.seed.slice() }
}

const rsaPublic = (spki: Uint8Array): KeyMaterial | undefined => {
  const parts = rsaPublicParts(spki)
  return (
    parts && {
      _tag: 'rsa-public',
      modulus: parts.modulus.slice(),
      publicExponent: parts.publicExponent.slice(),
    }
  )
}

const ecPublic = (spki: Uint8Array): KeyMaterial | undefined => {
  const found = ecPointOfSpki(spki)
  if (found !== undefined) return { _tag: 'ec-public', curve: found.curve, point: found.point.slice() }
  const publicKey = ed25519OfSpki(spki)
  return publicKey && { _tag: 'ed25519-public', publicKey: publicKey.slice() }
}

const mlDsaPublic = (spki: Uint8Array): KeyMaterial | undefined => {
  const found = mlDsaOfSpki(spki)
  return found && { _tag: 'ml-dsa-public', parameterSet: found.parameterSet, publicKey: found.publicKey.slice() }
}

type Reader = (bytes: Uint8Array) => KeyMaterial | undefined

const PRIVATE: Readonly<Partial<Record<OpenKey['keyType'], Reader>>> = {
  CKK_RSA: rsaPrivate,
  CKK_EC: ecPrivate,
  CKK_CLOUDHSM_ML_DSA: mlDsaPrivate,
}

const PUBLIC: Readonly<Partial<Record<OpenKey['keyType'], Reader>>> = {
  CKK_RSA: rsaPublic,
  CKK_EC: ecPublic,
  CKK_CLOUDHSM_ML_DSA: mlDsaPublic,
}

/**
 * Parses and copies a key of this class and type from `bytes`: the value of a secret key, PKCS#8 for a private key, or SubjectPublicKeyInfo
 * for a public key. Returns `undefined` if parsing fails. `CryptoEngine.open` validates sizes and ranges.
 */
export const materialOf = ({ keyClass, keyType }: KeyForm, bytes: Uint8Array): KeyMaterial | undefined => {
  if (keyClass === 'CKO_PRIVATE_KEY') return PRIVATE[keyType]?.(bytes)
  if (keyClass === 'CKO_PUBLIC_KEY') return PUBLIC[keyType]?.(bytes)
  const isSecret = keyType === 'CKK_AES' || keyType === 'CKK_DES3' || keyType === 'CKK_GENERIC_SECRET'
  return isSecret ? { _tag: 'secret', keyType, value: bytes.slice() } : undefined
}
