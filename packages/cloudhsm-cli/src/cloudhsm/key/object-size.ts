import { CURVES, type CurveName, type MlDsaParameterSet } from '@hsmlab/crypto'

/** Size of a DER element with `content` bytes of content (X.690 §8.1.3). */
const element = (content: number): number => {
  if (content < 0x80) return 2 + content
  return content < 0x100 ? 3 + content : 4 + content
}

/** Sizes of DER elements: the algorithm id-ecPublicKey, rsaEncryption with its NULL, and a version number. */
const EC_PUBLIC_KEY_OID_BYTES = 9
const RSA_ALGORITHM_BYTES = 15
const VERSION_BYTES = 3

/** Size of an uncompressed point. */
export const ecPublicSize = (curve: CurveName): number => 1 + 2 * CURVES[curve].bytes

/** Size of a PKCS#8 key (RFC 5208) that holds an ECPrivateKey with its public key (RFC 5915). */
export const ecPrivateSize = (curve: CurveName): number => {
  const publicKey = element(element(1 + ecPublicSize(curve)))
  const ecPrivateKey = element(VERSION_BYTES + element(CURVES[curve].bytes) + publicKey)
  const algorithm = element(EC_PUBLIC_KEY_OID_BYTES + CURVES[curve].parameters.length / 2)
  return element(VERSION_BYTES + algorithm + element(ecPrivateKey))
}

/** Sizes of an Ed25519 public key, and of a private key in PKCS#8 (RFC 8410 §7). */
export const ED25519_SIZE = { public: 32, private: 48 } as const

/** Sizes of ML-DSA keys by parameter set (FIPS 204, table 2). */
export const ML_DSA_SIZES: Readonly<Record<MlDsaParameterSet, Readonly<{ public: number; private: number }>>> = {
  'ML-DSA-44': { public: 1312, private: 2560 },
  'ML-DSA-65': { public: 1952, private: 4032 },
  'ML-DSA-87': { public: 2592, private: 4896 },
}

/** Modulus and exponent, each with the size of the modulus: 512 for RSA-2048, as in AWS's samples. */
export const rsaPublicSize = (modulusBits: number): number => (2 * modulusBits) / 8

/**
 * The smallest size of a private RSA key in PKCS#8 with exponent 65537 (RFC 8017 §A.1.2). AWS's samples are up to a few
 * bytes larger, because secret numbers may have a leading zero, which cannot be seen outside the HSM.
 */
export const rsaPrivateSize = (modulusBits: number): number => {
  const modulus = modulusBits / 8
  const prime = modulus / 2
  const numbers = element(modulus + 1) + element(3) + element(modulus) + 2 * element(prime + 1) + 3 * element(prime)
  return element(VERSION_BYTES + RSA_ALGORITHM_BYTES + element(element(VERSION_BYTES + numbers)))
}
