import type {
  CryptoResult,
  CurveName,
  EcKeyPair,
  MlDsaParameterSet,
  Primitives,
  RsaKeyPair,
  RunningHash,
} from '../engine.ts'
import type { HashName } from '../hashes.ts'

/** A result computed on the caller's thread, or a promise for a result from another thread. The promise never rejects. */
export type MaybePromise<A> = A | Promise<A>

export type Direction = 'encrypt' | 'decrypt'

/** A keyed block cipher that processes whole blocks. The IV is one block. */
export interface BlockCipherKey {
  readonly ecb: (direction: Direction, blocks: Uint8Array) => Uint8Array
  readonly cbc: (direction: Direction, iv: Uint8Array, blocks: Uint8Array) => Uint8Array
  readonly close: () => void
}

/** HMAC. */
export interface MacKey {
  readonly mac: (hash: HashName, message: Uint8Array) => Uint8Array
  readonly close: () => void
}

/** A backend's AES operations. The caller has already checked the lengths and handles padding. */
export interface AesKey extends BlockCipherKey, MacKey {
  /** Accepts any length. All 16 bytes of the counter block are incremented. */
  readonly ctr: (counterBlock: Uint8Array, bytes: Uint8Array) => Uint8Array
  readonly gcmSeal: (iv: Uint8Array, aad: Uint8Array, tagBytes: number, plaintext: Uint8Array) => Uint8Array
  /** Like `gcmSeal`, but returns the output in pieces, which saves a copy. */
  readonly gcmSealInPieces?: (...args: Parameters<AesKey['gcmSeal']>) => ReadonlyArray<Uint8Array>
  readonly gcmOpen: (
    iv: Uint8Array,
    aad: Uint8Array,
    tagBytes: number,
    ciphertext: Uint8Array,
  ) => Uint8Array | undefined
  /** SP 800-38F: `KW` of whole 8-byte blocks, at least two; `KWP` of any length but 0. */
  readonly wrap: (algorithm: 'KW' | 'KWP', payload: Uint8Array) => Uint8Array
  readonly unwrap: (algorithm: 'KW' | 'KWP', wrapped: Uint8Array) => Uint8Array | undefined
  /** SP 800-38B, the whole 16 bytes. */
  readonly cmac: (message: Uint8Array) => Uint8Array
}

/** Signatures are r s, each as wide as the order. A digest longer than the order is cut as FIPS 186-5 §6.4.1 says. */
export interface EcPrivateKey {
  readonly signDigest: (digest: Uint8Array) => MaybePromise<CryptoResult>
  /** ECDH: the x coordinate of the product with a point that lies on the curve, as wide as the field. */
  readonly agree: (point: Uint8Array) => MaybePromise<CryptoResult>
  readonly close: () => void
}

/** Returns Right(empty) or CKR_SIGNATURE_INVALID. The caller has checked the signature length. */
export interface EcPublicKey {
  readonly verifyDigest: (digest: Uint8Array, signature: Uint8Array) => MaybePromise<CryptoResult>
  readonly verifyMessage: (hash: HashName, message: Uint8Array, signature: Uint8Array) => MaybePromise<CryptoResult>
}

/** A block is as wide as the modulus. A block that is not less than the modulus gives CKR_DATA_INVALID. */
export interface RsaPrivateKey {
  readonly privateOperation: (block: Uint8Array) => MaybePromise<CryptoResult>
  readonly close: () => void
}

export interface RsaPublicKey {
  readonly publicOperation: (block: Uint8Array) => CryptoResult
}

/** Ed25519ph (RFC 8032 §5.1) without a context, over a precomputed SHA-512 digest. */
export interface Ed25519Prehashed {
  readonly sign: (seed: Uint8Array, digest: Uint8Array) => MaybePromise<CryptoResult>
  readonly verify: (publicKey: Uint8Array, digest: Uint8Array, signature: Uint8Array) => MaybePromise<CryptoResult>
}

/** The signed input: the message with an empty context (FIPS 204 §5.2), or the 64-byte µ computed from it (§6.2). */
export type MlDsaInput = 'message' | 'mu'

/** Its signatures are hedged (FIPS 204 §3.4). */
export interface MlDsaPrivateKey {
  readonly sign: (kind: MlDsaInput, input: Uint8Array) => MaybePromise<CryptoResult>
  readonly close: () => void
}

/** The caller has checked the signature length. */
export interface MlDsaPublicKey {
  readonly verify: (kind: MlDsaInput, input: Uint8Array, signature: Uint8Array) => MaybePromise<CryptoResult>
}

/** A seed is the 32 bytes of ξ (FIPS 204 §6.1). The caller has checked the lengths of keys. */
export interface MlDsa {
  readonly publicKeyOf: (parameterSet: MlDsaParameterSet, seed: Uint8Array) => Uint8Array
  readonly openPrivate: (parameterSet: MlDsaParameterSet, seed: Uint8Array) => MlDsaPrivateKey
  readonly openPublic: (parameterSet: MlDsaParameterSet, publicKey: Uint8Array) => MlDsaPublicKey
}

/**
 * The raw cryptographic operations, from which `cryptoEngine` builds an engine. `cryptoEngine` handles parameters, lengths, limits, padding
 * and error codes for all backends. An `open…` function returns `undefined` if the bytes are not a valid key.
 */
export interface CryptoBackend extends Primitives {
  readonly name: 'openssl' | 'noble'
  readonly randomBytes: (count: number) => Uint8Array
  readonly hash: (hash: HashName, message: Uint8Array) => Uint8Array
  readonly startHash: (hash: HashName) => RunningHash
  readonly generateEc: (curve: CurveName) => EcKeyPair
  readonly generateRsa: (modulusBits: number, publicExponent: Uint8Array) => Promise<RsaKeyPair>
  readonly openAes: (value: Uint8Array) => AesKey
  /** 24 bytes. */
  readonly openDes3: (value: Uint8Array) => BlockCipherKey
  readonly openMac: (value: Uint8Array) => MacKey
  readonly openEcPrivate: (curve: CurveName, scalar: Uint8Array) => EcPrivateKey | undefined
  readonly openEcPublic: (curve: CurveName, point: Uint8Array) => EcPublicKey | undefined
  /** The uncompressed point that belongs to a scalar. */
  readonly ecPoint: (curve: CurveName, scalar: Uint8Array) => Uint8Array
  readonly openRsaPrivate: (pkcs8: Uint8Array) => RsaPrivateKey | undefined
  readonly openRsaPublic: (modulus: Uint8Array, publicExponent: Uint8Array) => RsaPublicKey | undefined
  readonly ed25519ph: Ed25519Prehashed
  readonly mlDsa: MlDsa
}

/** Applies `change` to a value immediately, or to a promise when it resolves. */
export const andThen = <A, B>(value: MaybePromise<A>, change: (value: A) => MaybePromise<B>): MaybePromise<B> =>
  value instanceof Promise ? value.then(change) : change(value)
