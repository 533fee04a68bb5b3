import { factsOf, type KeySpec } from '@hsmlab/aws-kms'
import { fromBase64 } from '@hsmlab/base'
import { type CurveName, curveOfEcParams, CURVES, ML_DSA_PARAMETER_SETS } from '@hsmlab/crypto'
import type { FixedAttributes } from '@hsmlab/domain/hsm'

export type Algorithm = Readonly<{
  family: 'AES' | '3DES' | 'HMAC' | 'RSA' | 'EC' | 'Ed25519' | 'ML-DSA' | 'ML-KEM'
  /** The family with its size, curve or parameter set: `AES-256`, `EC secp384r1`, `ML-DSA-65`. */
  name: string
  /** The size of the secret key, modulus or curve. For ML-DSA and ML-KEM it is the size of the public key. */
  bits: number
  curve?: string
  /** Whether Shor's algorithm can compute the private key from the public key. */
  isQuantumVulnerable: boolean
  /** NIST's post-quantum security category, from 1 to 5, or 0 if the algorithm meets none. Missing if NIST assigns none. */
  nistCategory?: number
}>

/** Bytes of the public key, and the category (FIPS 204 tables 1 and 2; FIPS 203 §7 and table 3). */
const LATTICES = {
  'ML-DSA-44': [1312, 2],
  'ML-DSA-65': [1952, 3],
  'ML-DSA-87': [2592, 5],
  'ML-KEM-512': [800, 1],
  'ML-KEM-768': [1184, 3],
  'ML-KEM-1024': [1568, 5],
} as const

/** NIST defines the categories 1, 3 and 5 by the cost of an AES key search. */
const AES_CATEGORIES: Readonly<Record<number, number>> = { 128: 1, 192: 3, 256: 5 }

const BROKEN = { isQuantumVulnerable: true, nistCategory: 0 } as const

const secret = (family: 'AES' | '3DES' | 'HMAC', bits: number): Algorithm => {
  const nistCategory = { AES: AES_CATEGORIES[bits], '3DES': 0, HMAC: undefined }[family]
  const name = family === '3DES' ? family : `${family}-${bits}`
  return { family, name, bits, isQuantumVulnerable: false, ...(nistCategory !== undefined && { nistCategory }) }
}

const rsa = (bits: number): Algorithm => ({ family: 'RSA', name: `RSA-${bits}`, bits, ...BROKEN })

const ec = (curve: CurveName): Algorithm => ({
  family: 'EC',
  name: `EC ${curve}`,
  bits: CURVES[curve].bits,
  curve,
  ...BROKEN,
})

const ED25519: Algorithm = { family: 'Ed25519', name: 'Ed25519', bits: 256, curve: 'Ed25519', ...BROKEN }

const lattice = (name: keyof typeof LATTICES): Algorithm => {
  const [bytes, nistCategory] = LATTICES[name]
  const family = name.startsWith('ML-DSA') ? 'ML-DSA' : 'ML-KEM'
  return { family, name, bits: bytes * 8, isQuantumVulnerable: false, nistCategory }
}

/** The algorithm of a key in an HSM. A generic secret counts as a key of HMAC. */
export const hsmAlgorithm = (fixed: FixedAttributes): Algorithm => {
  const bits = (fixed.CKA_VALUE_LEN ?? 0) * 8
  switch (fixed.CKA_KEY_TYPE) {
    case 'CKK_AES':
      return secret('AES', bits)
    case 'CKK_DES3':
      return secret('3DES', 192)
    case 'CKK_GENERIC_SECRET':
      return secret('HMAC', bits)
    case 'CKK_RSA':
      return rsa(fixed.CKA_MODULUS_BITS ?? 0)
    case 'CKK_EC': {
      const curve = fixed.CKA_EC_PARAMS && curveOfEcParams(fromBase64(fixed.CKA_EC_PARAMS))
      return curve === undefined ? ED25519 : ec(curve)
    }
    case 'CKK_CLOUDHSM_ML_DSA':
      return lattice(ML_DSA_PARAMETER_SETS[(fixed.CKA_CLOUDHSM_PARAMETER_SET ?? 1) - 1] ?? 'ML-DSA-44')
  }
}

export const kmsAlgorithm = (spec: KeySpec): Algorithm => {
  const facts = factsOf(spec)
  switch (facts.kind) {
    case 'symmetric':
      return secret('AES', 256)
    case 'hmac':
      return secret('HMAC', facts.bytes * 8)
    case 'rsa':
      return rsa(facts.bits)
    case 'ec':
      return ec(facts.curve)
    case 'ed25519':
      return ED25519
    case 'ml-dsa':
    case 'ml-kem':
      return lattice(facts.parameterSet)
  }
}
