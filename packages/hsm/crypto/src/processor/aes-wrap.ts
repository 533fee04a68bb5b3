import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import type { AesKey, Direction } from './backend.ts'
import { padded, unpadded } from './pkcs7.ts'
import { badParameter, DECRYPTION_FAILED, lengthRange } from './results.ts'

/** How a payload is padded to whole blocks: not at all (RFC 3394), with PKCS#5 before RFC 3394, or with zeros (RFC 5649). */
export type WrapPadding = 'none' | 'pkcs5' | 'zeros'

const BLOCK = 8
/** The default IV of RFC 3394 §2.2.3.1. CloudHSM accepts only this IV or none. */
const IV = new Uint8Array(BLOCK).fill(0xa6)
/** SP 800-38F table 1, in bytes: KW takes two blocks at least, KWP one byte, and both add one block. */
const PAYLOAD_MIN = 2 * BLOCK
const WRAPPED_MIN = { none: 3 * BLOCK, pkcs5: 3 * BLOCK, zeros: 2 * BLOCK }

const isGoodIv = (parameter: MechanismParameter): boolean =>
  parameter._tag === 'none' || (parameter._tag === 'iv' && equalBytes(parameter.iv, IV))

const wrap = (key: AesKey, padding: WrapPadding, payload: Uint8Array): CryptoResult => {
  if (padding === 'zeros') {
    return payload.length === 0 ? lengthRange('encrypt', 0, 'at least 1 byte') : E.right(key.wrap('KWP', payload))
  }
  const blocks = padding === 'pkcs5' ? padded(payload, BLOCK) : payload
  const fits = blocks.length % BLOCK === 0 && blocks.length >= PAYLOAD_MIN
  if (fits) return E.right(key.wrap('KW', blocks))
  const takes =
    padding === 'pkcs5' ? `at least ${BLOCK} bytes` : `a multiple of ${BLOCK} bytes, at least ${PAYLOAD_MIN}`
  return lengthRange('encrypt', payload.length, takes, 'CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD wraps keys of any length.')
}

const unwrap = (key: AesKey, padding: WrapPadding, wrapped: Uint8Array): CryptoResult => {
  if (wrapped.length % BLOCK !== 0 || wrapped.length < WRAPPED_MIN[padding]) {
    return lengthRange('decrypt', wrapped.length, `a multiple of ${BLOCK} bytes, at least ${WRAPPED_MIN[padding]}`)
  }
  const blocks = key.unwrap(padding === 'zeros' ? 'KWP' : 'KW', wrapped)
  const payload = blocks && padding === 'pkcs5' ? unpadded(blocks, BLOCK) : blocks
  return payload === undefined ? DECRYPTION_FAILED : E.right(payload)
}

/** CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD, …_PKCS5_PAD and …_ZERO_PAD (*AES key wrapping in AWS CloudHSM*). */
export const aesWrap = (
  key: AesKey,
  padding: WrapPadding,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
): CryptoResult => {
  if (!isGoodIv(parameter))
    return badParameter('CloudHSM wraps only with the default IV, 8 bytes of 0xA6.', 'Give no IV.')
  return direction === 'encrypt' ? wrap(key, padding, input) : unwrap(key, padding, input)
}
