import * as E from 'fp-ts/lib/Either.js'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import type { BlockCipherKey, Direction } from './backend.ts'
import { padded, unpadded } from './pkcs7.ts'
import { badParameter, DECRYPTION_FAILED, lengthRange, WRONG_PARAMETER } from './results.ts'

/** A block cipher and its block size. */
export type BlockCipher = Readonly<{ key: BlockCipherKey; blockBytes: number }>

type Mode = (
  cipher: BlockCipher,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
) => CryptoResult

const notInBlocks = (direction: Direction, { length }: Uint8Array, blockBytes: number): CryptoResult =>
  lengthRange(direction, length, `a multiple of ${blockBytes} bytes`)

export const ecb: Mode = ({ key, blockBytes }, direction, parameter, input) => {
  if (parameter._tag !== 'none') return WRONG_PARAMETER
  return input.length % blockBytes === 0
    ? E.right(key.ecb(direction, input))
    : notInBlocks(direction, input, blockBytes)
}

export const cbc: Mode = ({ key, blockBytes }, direction, parameter, input) => {
  if (parameter._tag !== 'iv' || parameter.iv.length !== blockBytes)
    return badParameter(`The IV must have ${blockBytes} bytes.`)
  return input.length % blockBytes === 0
    ? E.right(key.cbc(direction, parameter.iv, input))
    : notInBlocks(direction, input, blockBytes)
}

export const cbcPad: Mode = (cipher, direction, parameter, input) => {
  if (direction === 'encrypt') return cbc(cipher, direction, parameter, padded(input, cipher.blockBytes))
  if (input.length === 0) return lengthRange(direction, 0, 'at least one block')
  const decrypted = cbc(cipher, direction, parameter, input)
  if (E.isLeft(decrypted)) return decrypted
  const plaintext = unpadded(decrypted.right, cipher.blockBytes)
  decrypted.right.fill(0)
  return plaintext === undefined ? DECRYPTION_FAILED : E.right(plaintext)
}
