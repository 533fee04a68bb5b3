import type { MechanismParameter, Rejection } from '@hsmlab/pkcs11'
import * as E from 'fp-ts/lib/Either.js'
import type { CryptoResult } from '../engine.ts'
import { HASHES } from '../hashes.ts'
import type { CryptoBackend, MaybePromise } from './backend.ts'
import type { Handle } from './open-key.ts'
import { badParameter, lengthRange, verdict } from './results.ts'

/** *Supported mechanisms for the PKCS #11 library*: Ed25519 takes no parameter, and Ed25519ph takes `phFlag` without a context. */
const isPrehashed = (parameter: MechanismParameter): E.Either<Rejection, boolean> => {
  if (parameter._tag === 'none') return E.right(false)
  const fits = parameter._tag === 'eddsa' && parameter.prehash && parameter.context.length === 0
  return fits ? E.right(true) : badParameter('Ed25519 takes no parameter. Ed25519ph takes phFlag and no context.')
}

const isDigest = (message: Uint8Array): boolean => message.length === HASHES['SHA-512'].bytes
const notADigest = ({ length }: Uint8Array): CryptoResult => lengthRange('sign', length, 'a SHA-512 digest of 64 bytes')

/** CKM_CLOUDHSM_EDDSA. Ed25519ph takes a SHA-512 digest computed by the client, so its messages have no size limit. */
export const signEddsa = (
  backend: CryptoBackend,
  { seed }: Extract<Handle, { _tag: 'ed25519-private' }>,
  parameter: MechanismParameter,
  message: Uint8Array,
): MaybePromise<CryptoResult> => {
  const prehashed = isPrehashed(parameter)
  if (E.isLeft(prehashed)) return prehashed
  if (!prehashed.right) return E.right(backend.ed25519.sign(seed, message))
  return isDigest(message) ? backend.ed25519ph.sign(seed, message) : notADigest(message)
}

export const verifyEddsa = (
  backend: CryptoBackend,
  { publicKey }: Extract<Handle, { _tag: 'ed25519-public' }>,
  parameter: MechanismParameter,
  message: Uint8Array,
  signature: Uint8Array,
): MaybePromise<CryptoResult> => {
  const prehashed = isPrehashed(parameter)
  if (E.isLeft(prehashed)) return prehashed
  if (!prehashed.right) return verdict(backend.ed25519.verify(publicKey, message, signature))
  return isDigest(message) ? backend.ed25519ph.verify(publicKey, message, signature) : notADigest(message)
}
