import {
  constants,
  createPublicKey,
  diffieHellman,
  type KeyObject,
  privateDecrypt,
  randomBytes,
  sign,
  verify,
} from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import {
  ABOVE_MODULUS,
  type CryptoResult,
  type CurveName,
  ecSpki,
  type MlDsaParameterSet,
  SIGNATURE_INVALID,
  verdict,
} from '@hsmlab/crypto'
import { ed25519phSign, ed25519phVerify, mlDsaSign, mlDsaVerify } from '@hsmlab/crypto/noble/signatures'
import { refuse } from '@hsmlab/pkcs11'
import { plain } from './bytes.ts'
import { ecdsaNonces, encodeNonces } from './ecdsa-nonces.ts'
import { ecdsaVerifyDigest } from './ecdsa-verify.ts'

/** A computation of more than 100 µs, in a form that can be sent to another thread. */
export type HeavyJob =
  | Readonly<{ _tag: 'rsa-private'; key: KeyObject; block: Uint8Array }>
  | Readonly<{ _tag: 'ecdsa-nonces'; curve: CurveName; count: number }>
  | Readonly<{
      _tag: 'ecdsa-verify-digest'
      curve: CurveName
      point: Uint8Array
      digest: Uint8Array
      signature: Uint8Array
    }>
  | Readonly<{ _tag: 'ecdsa-verify'; key: KeyObject; hash: string; message: Uint8Array; signature: Uint8Array }>
  | Readonly<{ _tag: 'ecdh'; key: KeyObject; curve: CurveName; point: Uint8Array }>
  | Readonly<{ _tag: 'ed25519ph-sign'; seed: Uint8Array; digest: Uint8Array }>
  | Readonly<{ _tag: 'ed25519ph-verify'; publicKey: Uint8Array; digest: Uint8Array; signature: Uint8Array }>
  | Readonly<{ _tag: 'ml-dsa-sign'; key: KeyObject; message: Uint8Array }>
  | Readonly<{ _tag: 'ml-dsa-verify'; key: KeyObject; message: Uint8Array; signature: Uint8Array }>
  | Readonly<{ _tag: 'ml-dsa-sign-mu'; parameterSet: MlDsaParameterSet; secretKey: Uint8Array; mu: Uint8Array }>
  | Readonly<{
      _tag: 'ml-dsa-verify-mu'
      parameterSet: MlDsaParameterSet
      publicKey: Uint8Array
      mu: Uint8Array
      signature: Uint8Array
    }>

/** A message from a worker thread. */
export type HeavyReply = 'ready' | CryptoResult

const dsaEncoding = 'ieee-p1363'

const OPENSSL_FAILED = refuse(
  'CKR_DEVICE_ERROR',
  "The HSM's crypto processor, OpenSSL, could not compute with this key.",
)

const isTooLarge = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'ERR_OSSL_RSA_DATA_TOO_LARGE_FOR_MODULUS'

/**
 * Computes m^d mod n. OpenSSL applies blinding and verifies each CRT result with the public exponent, so signatures need no further check
 * here.
 */
const rsaPrivate = (key: KeyObject, block: Uint8Array): CryptoResult => {
  try {
    return E.right(plain(privateDecrypt({ key, padding: constants.RSA_NO_PADDING }, block)))
  } catch (error) {
    return isTooLarge(error) ? ABOVE_MODULUS : OPENSSL_FAILED
  }
}

const ecdsaVerify = (key: KeyObject, hash: string, message: Uint8Array, signature: Uint8Array): CryptoResult => {
  try {
    return verdict(verify(hash, message, { key, dsaEncoding }, signature))
  } catch {
    return SIGNATURE_INVALID
  }
}

/** The x coordinate, as wide as the field. */
const ecdh = (privateKey: KeyObject, curve: CurveName, point: Uint8Array): Uint8Array => {
  const publicKey = createPublicKey({ key: Buffer.from(ecSpki(curve, point)), format: 'der', type: 'spki' })
  return Uint8Array.from(diffieHellman({ privateKey, publicKey }))
}

const compute = (job: HeavyJob): CryptoResult => {
  switch (job._tag) {
    case 'rsa-private':
      return rsaPrivate(job.key, job.block)
    case 'ecdsa-nonces':
      return E.right(encodeNonces(job.curve, ecdsaNonces(job.curve, job.count)))
    case 'ecdsa-verify-digest':
      return verdict(ecdsaVerifyDigest(job.curve, job.point, job.digest, job.signature))
    case 'ecdsa-verify':
      return ecdsaVerify(job.key, job.hash, job.message, job.signature)
    case 'ecdh':
      return E.right(ecdh(job.key, job.curve, job.point))
    case 'ed25519ph-sign':
      return E.right(ed25519phSign(job.seed, job.digest))
    case 'ed25519ph-verify':
      return verdict(ed25519phVerify(job.publicKey, job.digest, job.signature))
    case 'ml-dsa-sign':
      return E.right(plain(sign(null, job.message, job.key)))
    case 'ml-dsa-verify':
      return verdict(verify(null, job.message, job.key, job.signature))
    case 'ml-dsa-sign-mu':
      return E.right(mlDsaSign(job.parameterSet, job.secretKey, 'mu', job.mu, randomBytes(32)))
    case 'ml-dsa-verify-mu':
      return verdict(mlDsaVerify(job.parameterSet, job.publicKey, 'mu', job.mu, job.signature))
  }
}

/** Runs the job on this thread. Fails with CKR_DEVICE_ERROR if OpenSSL fails unexpectedly. */
export const runHeavyJob = (job: HeavyJob): CryptoResult => {
  try {
    return compute(job)
  } catch {
    return OPENSSL_FAILED
  }
}
