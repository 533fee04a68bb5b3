import * as E from 'fp-ts/lib/Either.js'
import {
  type ClusterMode,
  curveFault,
  curveOfEcParams,
  CURVES,
  ecPointOf,
  ecSpki,
  ed25519OfSpki,
  ed25519Spki,
  RSA_PRIVATE_BITS_MIN,
  rsaSizeFault,
  rsaSpki,
  wrappedForm,
} from '@hsmlab/crypto'
import { CKA, type CkaName, refuse } from '@hsmlab/pkcs11'
import type { CallResult } from '../call-result.ts'
import type { Attribute } from '../attribute.ts'
import { type KeyKind, KIND_NAMES } from './object-kind.ts'
import { rsaPkcs8Of } from './rsa-import.ts'

type AttributeLookup = (name: CkaName) => Uint8Array | undefined

const NONE = new Uint8Array(0)
const ED25519_BYTES = 32
const OCTET_STRING = 4

const ecPrivate = (parts: AttributeLookup): Uint8Array | undefined => {
  const curve = curveOfEcParams(parts('CKA_EC_PARAMS') ?? NONE)
  const value = parts('CKA_VALUE') ?? NONE
  if (curve === undefined) return undefined
  const { bytes } = CURVES[curve]
  const isWide = value.length > bytes && value.subarray(0, value.length - bytes).some((byte) => byte !== 0)
  if (value.length === 0 || isWide) return undefined
  const scalar = new Uint8Array(bytes)
  scalar.set(value.subarray(-bytes), bytes - Math.min(bytes, value.length))
  return wrappedForm({ _tag: 'ec-private', curve, scalar })
}

const ecPublic = (parts: AttributeLookup): Uint8Array | undefined => {
  const curve = curveOfEcParams(parts('CKA_EC_PARAMS') ?? NONE)
  const point = ecPointOf(parts('CKA_EC_POINT') ?? NONE)
  return curve === undefined || point === undefined ? undefined : ecSpki(curve, point)
}

/**
 * The Ed25519 public key of a CKA_EC_POINT: as in RFC 8032, with or without a DER OCTET STRING, or in the HSM's own
 * form.
 */
const ed25519Public = (parts: AttributeLookup): Uint8Array | undefined => {
  const point = parts('CKA_EC_POINT') ?? NONE
  if (ed25519OfSpki(point) !== undefined) return point
  const isWrapped = point.length === ED25519_BYTES + 2 && point[0] === OCTET_STRING && point[1] === ED25519_BYTES
  const publicKey = isWrapped ? point.subarray(2) : point
  return publicKey.length === ED25519_BYTES ? ed25519Spki(publicKey) : undefined
}

const ed25519Private = (parts: AttributeLookup): Uint8Array | undefined => {
  const seed = parts('CKA_VALUE') ?? NONE
  return seed.length === ED25519_BYTES ? wrappedForm({ _tag: 'ed25519-private', seed }) : undefined
}

const rsaPrivate = (parts: AttributeLookup): Uint8Array | undefined =>
  rsaPkcs8Of({
    modulus: parts('CKA_MODULUS') ?? NONE,
    publicExponent: parts('CKA_PUBLIC_EXPONENT') ?? NONE,
    privateExponent: parts('CKA_PRIVATE_EXPONENT') ?? NONE,
    prime1: parts('CKA_PRIME_1'),
    prime2: parts('CKA_PRIME_2'),
    exponent1: parts('CKA_EXPONENT_1'),
    exponent2: parts('CKA_EXPONENT_2'),
    coefficient: parts('CKA_COEFFICIENT'),
  })

const rsaPublic = (parts: AttributeLookup): Uint8Array | undefined => {
  const modulus = parts('CKA_MODULUS') ?? NONE
  const publicExponent = parts('CKA_PUBLIC_EXPONENT') ?? NONE
  return modulus.length === 0 || publicExponent.length === 0 ? undefined : rsaSpki(modulus, publicExponent)
}

const secret = (parts: AttributeLookup): Uint8Array | undefined => {
  const value = parts('CKA_VALUE')
  return value?.length === 0 ? undefined : value
}

type Reader = readonly [read: (parts: AttributeLookup) => Uint8Array | undefined, needs: string]

const SECRET: Reader = [secret, 'a CKA_VALUE that is not empty']

const READERS: Readonly<Partial<Record<KeyKind, Reader>>> = {
  'rsa-public': [rsaPublic, 'CKA_MODULUS and CKA_PUBLIC_EXPONENT that are not empty'],
  'rsa-private': [rsaPrivate, 'a modulus, exponents and primes that belong together'],
  'ec-public': [ecPublic, 'an uncompressed CKA_EC_POINT'],
  'ec-private': [ecPrivate, 'a CKA_VALUE that is not empty, and no wider than the curve'],
  'ed25519-public': [ed25519Public, `a CKA_EC_POINT of ${ED25519_BYTES} bytes`],
  'ed25519-private': [ed25519Private, `a CKA_VALUE of ${ED25519_BYTES} bytes`],
  aes: SECRET,
  des3: SECRET,
  generic: SECRET,
}

/** Refuses a size or curve that the HSMs lack. The return values were measured with Client SDK 5.18. */
const unsupported = (parts: AttributeLookup, kind: KeyKind, mode: ClusterMode): CallResult<never> | undefined => {
  const [modulus = NONE, curve = NONE] = [parts('CKA_MODULUS'), parts('CKA_EC_PARAMS')]
  const bitsMin = mode === 'NON_FIPS' ? RSA_PRIVATE_BITS_MIN : undefined
  const size = kind === 'rsa-private' && modulus.length > 0 ? rsaSizeFault(modulus, bitsMin) : undefined
  if (size !== undefined) return refuse('CKR_FUNCTION_FAILED', size)
  return kind.startsWith('ec-') && curveOfEcParams(curve) === undefined
    ? refuse('CKR_ATTRIBUTE_VALUE_INVALID', curveFault(curve))
    : undefined
}

/**
 * Converts the template of C_CreateObject into the value for the HSM: the bytes of a secret key, the PKCS#8 of a
 * private key, or the SubjectPublicKeyInfo of a public key.
 */
export const importedValue = (
  template: ReadonlyArray<Attribute>,
  kind: KeyKind,
  mode: ClusterMode,
): CallResult<Uint8Array> => {
  const parts: AttributeLookup = (name) => {
    const value = template.find(({ type }) => type === CKA[name])?.value
    return value instanceof Uint8Array ? value : undefined
  }
  const refusal = unsupported(parts, kind, mode)
  if (refusal !== undefined) return refusal
  const [read, needs = 'C_UnwrapKey'] = READERS[kind] ?? []
  const value = read?.(parts)
  return value === undefined
    ? refuse('CKR_ATTRIBUTE_VALUE_INVALID', `The import of ${KIND_NAMES[kind]} needs ${needs}.`)
    : E.right(value)
}
