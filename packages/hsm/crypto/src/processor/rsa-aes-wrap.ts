import { concatBytes } from '@noble/hashes/utils.js'
import * as E from 'fp-ts/lib/Either.js'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import { andThen, type CryptoBackend, type MaybePromise } from './backend.ts'
import type { Handle } from './open-key.ts'
import { badParameter, DECRYPTION_FAILED, lengthRange } from './results.ts'
import { decryptRsa, encryptRsa } from './rsa-encryption.ts'

const AES_BITS: ReadonlySet<number> = new Set([128, 192, 256])
const BAD_AES_BITS = badParameter('The temporary AES key has 128, 192 or 256 bits.')
/** RFC 5649 §4.2: the output of KWP is a multiple of 8 bytes, and at least 16. */
const WRAPPED_MIN = 16

/**
 * CKM_RSA_AES_KEY_WRAP (PKCS#11 v3.1 §6.1.24): a fresh AES key under RSA-OAEP, then the payload under that key by
 * RFC 5649.
 */
export const wrapRsaAes = (
  backend: CryptoBackend,
  handle: Extract<Handle, { _tag: 'rsa-public' }>,
  parameter: MechanismParameter,
  payload: Uint8Array,
): CryptoResult => {
  if (parameter._tag !== 'rsa-aes-wrap' || !AES_BITS.has(parameter.aesKeyBits)) return BAD_AES_BITS
  if (payload.length === 0) return lengthRange('encrypt', 0, 'at least 1 byte')
  const value = backend.randomBytes(parameter.aesKeyBits / 8)
  const wrappedKey = encryptRsa(backend, handle, 'rsa-aes-wrap', parameter, value)
  const aes = backend.openAes(value)
  const wrapped = E.isLeft(wrappedKey) ? wrappedKey : E.right(concatBytes(wrappedKey.right, aes.wrap('KWP', payload)))
  aes.close()
  value.fill(0)
  return wrapped
}

/**
 * Returns the payload. If the RSA part contains no AES key of the right length, the AES part is unwrapped with a random key, so that
 * neither the error code nor the timing reveals which part was wrong.
 */
export const unwrapRsaAes = (
  backend: CryptoBackend,
  handle: Extract<Handle, { _tag: 'rsa-private' }>,
  parameter: MechanismParameter,
  wrapped: Uint8Array,
): MaybePromise<CryptoResult> => {
  if (parameter._tag !== 'rsa-aes-wrap' || !AES_BITS.has(parameter.aesKeyBits)) return BAD_AES_BITS
  const first = wrapped.subarray(0, handle.modulusBytes)
  const second = wrapped.subarray(handle.modulusBytes)
  if (second.length < WRAPPED_MIN || second.length % 8 !== 0) {
    const takes = `${handle.modulusBytes} bytes and then a multiple of 8, at least ${WRAPPED_MIN}`
    return lengthRange('decrypt', wrapped.length, takes)
  }
  const keyBytes = parameter.aesKeyBits / 8
  return andThen(decryptRsa(backend, handle, 'rsa-aes-wrap', parameter, first), (opened): CryptoResult => {
    if (E.isLeft(opened) && opened.left._tag !== 'CKR_ENCRYPTED_DATA_INVALID') return opened
    const isKey = E.isRight(opened) && opened.right.length === keyBytes
    const value = isKey ? opened.right : backend.randomBytes(keyBytes)
    const aes = backend.openAes(value)
    const payload = aes.unwrap('KWP', second)
    aes.close()
    value.fill(0)
    return isKey && payload !== undefined ? E.right(payload) : DECRYPTION_FAILED
  })
}
