import type { Either } from 'fp-ts/lib/Either.js'
import type { Mechanism, Rejection } from '@hsmlab/pkcs11'
import type { HashName } from './hashes.ts'

/** Named curves by their SEC 2 names: P-256, P-384, P-521, P-224 and secp256k1. */
export type CurveName = 'secp224r1' | 'secp256r1' | 'secp384r1' | 'secp521r1' | 'secp256k1'

export type SecretKeyType = 'CKK_AES' | 'CKK_DES3' | 'CKK_GENERIC_SECRET'

/** The parameter sets of FIPS 204 §4. */
export type MlDsaParameterSet = 'ML-DSA-44' | 'ML-DSA-65' | 'ML-DSA-87'

/** All padding and tag failures of one mechanism have the same code and the same message. */
export type CryptoResult = Either<Rejection, Uint8Array>

/**
 * Key material in the form in which an HSM seals or publishes it:
 * - `secret`: the value of a secret key
 * - `ec-private`: the big-endian scalar, as wide as the order
 * - `ec-public`: the uncompressed point (04 x y)
 * - `rsa-private`: PKCS#8 DER
 * - `rsa-public`: big-endian modulus and exponent
 * - Ed25519 keys: as in RFC 8032 §5.1.5, 32 bytes each
 * - ML-DSA private keys: the 32-byte seed from which FIPS 204 §6.1 generates the pair
 */
export type KeyMaterial =
  | Readonly<{ _tag: 'secret'; keyType: SecretKeyType; value: Uint8Array }>
  | Readonly<{ _tag: 'ec-private'; curve: CurveName; scalar: Uint8Array }>
  | Readonly<{ _tag: 'ec-public'; curve: CurveName; point: Uint8Array }>
  | Readonly<{ _tag: 'rsa-private'; pkcs8: Uint8Array }>
  | Readonly<{ _tag: 'rsa-public'; modulus: Uint8Array; publicExponent: Uint8Array }>
  | Readonly<{ _tag: 'ed25519-private'; seed: Uint8Array }>
  | Readonly<{ _tag: 'ed25519-public'; publicKey: Uint8Array }>
  | Readonly<{ _tag: 'ml-dsa-private'; parameterSet: MlDsaParameterSet; seed: Uint8Array }>
  | Readonly<{ _tag: 'ml-dsa-public'; parameterSet: MlDsaParameterSet; publicKey: Uint8Array }>

export type PublicMaterial = Extract<KeyMaterial, { _tag: `${string}-public` }>

/** A key that one engine has loaded for use. It contains secrets and never leaves the HSM. */
export interface OpenKey {
  readonly keyType: SecretKeyType | 'CKK_EC' | 'CKK_RSA' | 'CKK_CLOUDHSM_ML_DSA'
  /** Bits of the RSA modulus, the EC order or the secret value. */
  readonly bits: number
  /** Wipes the key material where possible. The key cannot be used afterwards. */
  readonly close: () => void
}

export type EcKeyPair = Readonly<{ scalar: Uint8Array; point: Uint8Array }>
export type RsaKeyPair = Readonly<{ pkcs8: Uint8Array; modulus: Uint8Array; publicExponent: Uint8Array }>
export type MlDsaKeyPair = Readonly<{ seed: Uint8Array; publicKey: Uint8Array }>
export type X25519KeyPair = Readonly<{ privateKey: Uint8Array; publicKey: Uint8Array }>
export type Ed25519KeyPair = Readonly<{ privateKey: Uint8Array; publicKey: Uint8Array }>

/** AES-256-GCM under one key: 12-byte nonce, 16-byte tag at the end. */
export interface AesGcm {
  readonly seal: (nonce: Uint8Array, associatedData: Uint8Array, plaintext: Uint8Array) => Uint8Array
  /** Like `seal`, but returns the output in pieces. Provided by engines for which this saves a copy. */
  readonly sealInPieces?: (
    nonce: Uint8Array,
    associatedData: Uint8Array,
    plaintext: Uint8Array,
  ) => ReadonlyArray<Uint8Array>
  /** Returns `undefined` if authentication fails. */
  readonly open: (nonce: Uint8Array, associatedData: Uint8Array, ciphertext: Uint8Array) => Uint8Array | undefined
}

/** An incremental hash. It cannot be used after `digest`. */
export interface RunningHash {
  readonly update: (part: Uint8Array) => void
  readonly digest: () => Uint8Array
}

/** The primitives used by the log, the channel, sealed keys and passwords. */
export interface Primitives {
  readonly sha256: (bytes: Uint8Array) => Uint8Array
  readonly hmacSha256: (key: Uint8Array, bytes: Uint8Array) => Uint8Array
  /** RFC 5869 with SHA-256. */
  readonly hkdfSha256: (inputKey: Uint8Array, salt: Uint8Array, info: Uint8Array, length: number) => Uint8Array
  readonly aesGcm: (key: Uint8Array) => AesGcm
  readonly x25519: {
    readonly generate: () => X25519KeyPair
    /** RFC 7748; `undefined` for a public key of small order. */
    readonly sharedSecret: (privateKey: Uint8Array, publicKey: Uint8Array) => Uint8Array | undefined
  }
  readonly ed25519: {
    readonly generate: () => Ed25519KeyPair
    readonly publicKey: (privateKey: Uint8Array) => Uint8Array
    readonly sign: (privateKey: Uint8Array, message: Uint8Array) => Uint8Array
    readonly verify: (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean
  }
  /** RFC 8018 PBKDF2 with HMAC-SHA-256. Off the event loop where the engine can. */
  readonly pbkdf2Sha256: (
    password: Uint8Array,
    salt: Uint8Array,
    iterations: number,
    length: number,
  ) => Promise<Uint8Array>
  /** RFC 3394 and RFC 5649 (SP 800-38F KW and KWP) under a 256-bit key. */
  readonly aesKeyWrapPadded: (key: Uint8Array, plaintext: Uint8Array) => Uint8Array
  readonly aesKeyUnwrapPadded: (key: Uint8Array, wrapped: Uint8Array) => Uint8Array | undefined
}

/**
 * The HSM's crypto processor. Every operation is single-part and stateless. The client keeps the state of a multi-part call, so any HSM
 * that has the key can continue it. A result that is not a promise was computed on the caller's thread. Operations that take over 100 µs
 * run on another thread when other requests are waiting.
 */
export interface CryptoEngine extends Primitives {
  readonly name: 'openssl' | 'noble'
  readonly generateEc: (curve: CurveName) => EcKeyPair
  /**
   * `modulusBits` 2048 to 4096 in steps of 256; `publicExponent` big-endian, odd, at least 65537 and below
   * 2²⁵⁶. Rejects when the engine cannot make such a key, as noble does for a key outside its pool.
   */
  readonly generateRsa: (modulusBits: number, publicExponent: Uint8Array) => Promise<RsaKeyPair>
  readonly generateMlDsa: (parameterSet: MlDsaParameterSet) => MlDsaKeyPair
  /**
   * Computes the public key of a private key, for the attributes of a key imported without it. Returns a public key unchanged, and
   * `undefined` for a secret key. `material` must be valid for `open`.
   */
  readonly publicHalf: (material: KeyMaterial) => PublicMaterial | undefined
  /** Fails with `CKR_KEY_TYPE_INCONSISTENT` or `CKR_ATTRIBUTE_VALUE_INVALID` if the bytes are not a valid key of this type. */
  readonly open: (material: KeyMaterial) => Either<Rejection, OpenKey>
  readonly digest: (mechanism: Mechanism, message: Uint8Array) => CryptoResult
  /** For a caller that hashes messages of any length in software, as CloudHSM's client library does. */
  readonly startHash: (hash: HashName) => RunningHash
  readonly sign: (key: OpenKey, mechanism: Mechanism, message: Uint8Array) => CryptoResult | Promise<CryptoResult>
  /** Right(empty) for a valid signature, otherwise `CKR_SIGNATURE_INVALID` or `CKR_SIGNATURE_LEN_RANGE`. */
  readonly verify: (
    key: OpenKey,
    mechanism: Mechanism,
    message: Uint8Array,
    signature: Uint8Array,
  ) => CryptoResult | Promise<CryptoResult>
  readonly encrypt: (key: OpenKey, mechanism: Mechanism, plaintext: Uint8Array) => CryptoResult | Promise<CryptoResult>
  readonly decrypt: (key: OpenKey, mechanism: Mechanism, ciphertext: Uint8Array) => CryptoResult | Promise<CryptoResult>
  /** `payload`: the `wrappedForm` of a key. `CKR_KEY_SIZE_RANGE`: the mechanism wraps no key of this length. */
  readonly wrap: (key: OpenKey, mechanism: Mechanism, payload: Uint8Array) => CryptoResult | Promise<CryptoResult>
  /**
   * Returns the payload, for `materialOf`. A wrong length gives `CKR_WRAPPED_KEY_LEN_RANGE`, and every other defect in `wrapped` gives
   * `CKR_WRAPPED_KEY_INVALID`. A caller that finds no key in the payload must return that same error, to avoid an oracle.
   */
  readonly unwrap: (key: OpenKey, mechanism: Mechanism, wrapped: Uint8Array) => CryptoResult | Promise<CryptoResult>
  /** Derives a secret key value of `lengthBytes` from the base key and the mechanism's parameter. */
  readonly derive: (key: OpenKey, mechanism: Mechanism, lengthBytes: number) => CryptoResult | Promise<CryptoResult>
}
