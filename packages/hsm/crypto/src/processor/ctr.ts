import * as E from 'fp-ts/lib/Either.js'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import { bytesToNumber, numberToBytes } from '../bytes.ts'
import type { CryptoResult } from '../engine.ts'
import type { AesKey, Direction } from './backend.ts'
import { badParameter, lengthRange } from './results.ts'

const BLOCK = 16

/**
 * CKM_AES_CTR. The counter is the last `counterBits` of the block and wraps inside them (PKCS#11 v3.1 §6.10.12); more
 * blocks than it can count would repeat the key stream.
 */
export const ctr = (
  key: AesKey,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
): CryptoResult => {
  if (parameter._tag !== 'ctr' || parameter.counterBlock.length !== BLOCK)
    return badParameter(`The counter block must have ${BLOCK} bytes.`)
  const { counterBits, counterBlock } = parameter
  if (!Number.isInteger(counterBits) || counterBits < 1 || counterBits > 128)
    return badParameter('The counter has 1 to 128 bits.')
  const period = 1n << BigInt(counterBits)
  const blocks = BigInt(Math.ceil(input.length / BLOCK))
  if (blocks > period)
    return lengthRange(direction, input.length, `at most ${period} blocks with a counter of ${counterBits} bits`)

  const start = bytesToNumber(counterBlock)
  const untilWrap = period - (start % period)
  if (blocks <= untilWrap) return E.right(key.ctr(counterBlock, input))
  const split = Number(untilWrap) * BLOCK
  const output = new Uint8Array(input.length)
  output.set(key.ctr(counterBlock, input.subarray(0, split)))
  output.set(key.ctr(numberToBytes(start - (start % period), BLOCK), input.subarray(split)), split)
  return E.right(output)
}
