import { concatBytes } from '@noble/hashes/utils.js'
import * as E from 'fp-ts/lib/Either.js'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import type { AesKey, Direction } from './backend.ts'
import { gcmByBlocks } from './gcm-by-blocks.ts'
import { badParameter, DECRYPTION_FAILED, lengthRange, WRONG_PARAMETER } from './results.ts'

/** SP 800-38D §5.2.1.2, in bits: 96 to 128, and 64 and 32 for applications that ask for them. */
const TAG_BITS: ReadonlySet<number> = new Set([32, 64, 96, 104, 112, 120, 128])
/** The maximum length of a GCM IV in bytes (PKCS#11 v3.1 §6.13.3). */
const IV_MAX = 256
/** The IV lengths that both backends support natively. */
const BACKEND_IV_MIN = 8
const BACKEND_IV_MAX = 128
const GENERATED_IV_BYTES = 12

/** CKM_AES_GCM: ciphertext, then the tag. An encryption puts `prefix` before them. */
export const gcm = (
  key: AesKey,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
  limitBytes: number,
  prefix?: Uint8Array,
): CryptoResult => {
  if (parameter._tag !== 'gcm') return WRONG_PARAMETER
  if (!TAG_BITS.has(parameter.tagBits)) return badParameter(`A GCM tag has one of ${[...TAG_BITS].join(', ')} bits.`)
  const { iv, aad } = parameter
  if (iv.length === 0 || iv.length > IV_MAX) return badParameter(`A GCM IV has 1 to ${IV_MAX} bytes.`)
  const tagBytes = parameter.tagBits / 8
  const plaintextBytes = direction === 'encrypt' ? input.length : input.length - tagBytes
  if (plaintextBytes < 0) return lengthRange(direction, input.length, `at least the tag of ${tagBytes} bytes`)
  if (plaintextBytes > limitBytes) {
    const fix = 'Encrypt large data in the program, with a data key that the HSM wraps.'
    return lengthRange(direction, input.length, `at most ${limitBytes} bytes of plaintext`, fix)
  }
  const isUsual = iv.length >= BACKEND_IV_MIN && iv.length <= BACKEND_IV_MAX
  const { gcmSeal, gcmOpen } = isUsual ? key : gcmByBlocks(key)
  if (direction === 'encrypt') {
    if (prefix === undefined) return E.right(gcmSeal(iv, aad, tagBytes, input))
    const pieces = isUsual ? key.gcmSealInPieces?.(iv, aad, tagBytes, input) : undefined
    return E.right(concatBytes(prefix, ...(pieces ?? [gcmSeal(iv, aad, tagBytes, input)])))
  }
  const plaintext = gcmOpen(iv, aad, tagBytes, input)
  return plaintext === undefined ? DECRYPTION_FAILED : E.right(plaintext)
}

/**
 * CKM_CLOUDHSM_AES_GCM: the caller passes no IV. The HSM generates it and prepends it to the ciphertext (*Supported mechanisms for the PKCS
 * #11 library*, note 3).
 */
export const gcmWithIv = (
  key: AesKey,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
  limitBytes: number,
  randomBytes: (count: number) => Uint8Array,
): CryptoResult => {
  if (parameter._tag !== 'gcm' || parameter.iv.length > 0) {
    return badParameter('With CKM_CLOUDHSM_AES_GCM the HSM makes the IV.', 'Give no IV.')
  }
  if (direction === 'decrypt') {
    if (input.length < GENERATED_IV_BYTES) return lengthRange(direction, input.length, 'at least an IV and a tag')
    const iv = input.subarray(0, GENERATED_IV_BYTES)
    return gcm(key, direction, { ...parameter, iv }, input.subarray(GENERATED_IV_BYTES), limitBytes)
  }
  const iv = randomBytes(GENERATED_IV_BYTES)
  return gcm(key, direction, { ...parameter, iv }, input, limitBytes, iv)
}
