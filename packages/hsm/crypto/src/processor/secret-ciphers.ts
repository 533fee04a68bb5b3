import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import type { MechanismFacts } from '../mechanisms.ts'
import { aesWrap } from './aes-wrap.ts'
import type { AesKey, BlockCipherKey, Direction } from './backend.ts'
import { cbc, cbcPad, ecb } from './block-modes.ts'
import { ctr } from './ctr.ts'
import { gcm, gcmWithIv } from './gcm.ts'
import { lengthRange, WRONG_KEY, WRONG_MECHANISM } from './results.ts'

const limitOf = (facts: MechanismFacts): number => facts.limitBytes ?? Number.MAX_SAFE_INTEGER

/** The mechanisms that encrypt, decrypt, wrap and unwrap with an AES key (PKCS#11 v3.1 §6.10 to §6.13), single-part. */
export const cipherAes = (
  key: AesKey,
  facts: MechanismFacts,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
  randomBytes: (count: number) => Uint8Array,
): CryptoResult => {
  const limitBytes = limitOf(facts)
  switch (facts.algorithm) {
    case 'aes-gcm':
      return gcm(key, direction, parameter, input, limitBytes)
    case 'aes-gcm-with-iv':
      return gcmWithIv(key, direction, parameter, input, limitBytes, randomBytes)
    case 'aes-wrap-no-pad':
      return aesWrap(key, 'none', direction, parameter, input)
    case 'aes-wrap-pkcs5-pad':
      return aesWrap(key, 'pkcs5', direction, parameter, input)
    case 'aes-wrap-zero-pad':
      return aesWrap(key, 'zeros', direction, parameter, input)
    default:
  }
  if (input.length > limitBytes) return lengthRange(direction, input.length, `at most ${limitBytes} bytes`)
  const cipher = { key, blockBytes: 16 }
  switch (facts.algorithm) {
    case 'aes-ecb':
      return ecb(cipher, direction, parameter, input)
    case 'aes-cbc':
      return cbc(cipher, direction, parameter, input)
    case 'aes-cbc-pad':
      return cbcPad(cipher, direction, parameter, input)
    case 'aes-ctr':
      return ctr(key, direction, parameter, input)
    default:
      return WRONG_MECHANISM
  }
}

/** CKM_DES3_ECB, CBC and CBC_PAD (PKCS#11 v3.1 §6.18), single-part. */
export const cipherDes3 = (
  key: BlockCipherKey,
  facts: MechanismFacts,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
): CryptoResult => {
  if (input.length > limitOf(facts)) return lengthRange(direction, input.length, `at most ${limitOf(facts)} bytes`)
  const cipher = { key, blockBytes: 8 }
  switch (facts.algorithm) {
    case 'des3-ecb':
      return ecb(cipher, direction, parameter, input)
    case 'des3-cbc':
      return cbc(cipher, direction, parameter, input)
    case 'des3-cbc-pad':
      return cbcPad(cipher, direction, parameter, input)
    default:
      return WRONG_KEY
  }
}
