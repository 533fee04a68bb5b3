import * as E from 'fp-ts/lib/Either.js'
import { lengthRange } from '@hsmlab/crypto'
import type { Mechanism } from '@hsmlab/pkcs11'
import type { CallResult, Reply } from '../call-result.ts'
import { EMPTY } from '../output.ts'
import type { BlockMode } from './block-modes.ts'
import type { CipherCall, Direction } from './cipher.ts'

/**
 * The maximum input of one HSM operation, minus one block for padding or a counter (CKM_AES_CBC, "Supported mechanisms for the PKCS #11
 * library").
 */
const PIECE_BYTES_MAX = 16_256

/**
 * Runs a block cipher over a multi-part message, with one HSM operation per chunk. The stream keeps the last ciphertext block or the
 * counter for the next chunk.
 */
export interface BlockStream {
  /** The number of bytes that `update` returns for an input of this length. */
  readonly lengthAfter: (partLength: number) => number
  readonly update: (part: Uint8Array) => Reply<Uint8Array>
  /** The number of bytes that `final` returns, either exact or as an upper bound. */
  readonly finalLength: () => Readonly<{ exact: boolean; bytes: number }>
  readonly final: () => Reply<Uint8Array>
  /** Combines `update` and `final`. */
  readonly all: (message: Uint8Array) => Reply<Uint8Array>
}

const join = (one: Uint8Array, other: Uint8Array): Uint8Array => {
  if (one.length === 0) return other
  const joinedBytes = new Uint8Array(one.length + other.length)
  joinedBytes.set(one)
  joinedBytes.set(other, one.length)
  return joinedBytes
}

/** Adds `count` to the counter in the last `bits` bits of `block`. The counter wraps around, and the other bits do not change. */
export const counterAfter = (block: Uint8Array, bits: number, count: number): Uint8Array => {
  const next = block.slice()
  let carry = count
  for (let i = block.length - 1, left = bits; left > 0 && carry > 0; i--, left -= 8) {
    const mask = left >= 8 ? 0xff : (1 << left) - 1
    const old = next[i] ?? 0
    const sum = (old & mask) + carry
    next[i] = (old & ~mask) | (sum & mask)
    carry = Math.floor(sum / (mask + 1))
  }
  return next
}

export const createBlockStream = (
  call: CipherCall,
  mechanism: Mechanism,
  { blockBytes, isPadded, isCounter, unpadded }: BlockMode,
  direction: Direction,
): BlockStream => {
  let held = EMPTY
  let chained = mechanism
  /** The number of used bytes in the current counter block. */
  let offset = 0
  let blocksLeft = mechanism.parameter._tag === 'ctr' ? 2 ** mechanism.parameter.counterBits : Infinity
  /** The bytes of the message so far. */
  let messageBytes = 0

  /** How many of `total` bytes must stay buffered: an incomplete block, or the last block of a padded message. */
  const heldOf = (total: number): number => {
    if (isCounter) return 0
    const rest = total % blockBytes
    return isPadded && direction === 'decrypt' && rest === 0 && total > 0 ? blockBytes : rest
  }

  /** Updates the mechanism's IV or counter for the next chunk. */
  const advance = (input: Uint8Array, output: Uint8Array): void => {
    const { parameter } = chained
    if (parameter._tag === 'iv' && input.length >= blockBytes) {
      const last = direction === 'encrypt' ? output : input
      chained = { type: chained.type, parameter: { _tag: 'iv', iv: last.slice(last.length - blockBytes) } }
    } else if (parameter._tag === 'ctr') {
      const used = offset + input.length
      const blocks = Math.floor(used / blockBytes)
      const counterBlock = counterAfter(parameter.counterBlock, parameter.counterBits, blocks)
      blocksLeft -= blocks
      chained = { type: chained.type, parameter: { ...parameter, counterBlock } }
      offset = used % blockBytes
    }
  }

  /** Runs one HSM operation. A padded mechanism pads only the last chunk. In counter mode, a chunk may start in the middle of a block. */
  const piece = async (input: Uint8Array, isLast: boolean): Promise<CallResult<Uint8Array>> => {
    const type = isLast ? chained.type : unpadded
    const skipped = offset
    const padded = skipped === 0 ? input : join(new Uint8Array(skipped), input)
    // A wrapped counter would repeat the key stream.
    if (padded.length > blocksLeft * blockBytes)
      return lengthRange(direction, messageBytes, 'no more blocks than its counter can count')
    const result = await call({ type, parameter: chained.parameter }, padded)
    if (E.isLeft(result)) return result
    const output = result.right.subarray(skipped)
    advance(input, output)
    return E.right(output)
  }

  const pieces = async (input: Uint8Array, isLast: boolean): Promise<CallResult<Uint8Array>> => {
    if (input.length <= PIECE_BYTES_MAX) return piece(input, isLast)
    const output = new Uint8Array(input.length + blockBytes)
    let filled = 0
    for (let from = 0; from < input.length; from += PIECE_BYTES_MAX) {
      const to = Math.min(input.length, from + PIECE_BYTES_MAX)
      const result = await piece(input.subarray(from, to), isLast && to === input.length)
      if (E.isLeft(result)) return result
      output.set(result.right, filled)
      filled += result.right.length
    }
    return E.right(output.subarray(0, filled))
  }

  const finish = (rest: Uint8Array): Reply<Uint8Array> => {
    const isWhole = rest.length % blockBytes === 0
    if (!isCounter && !isWhole && !(isPadded && direction === 'encrypt')) {
      return lengthRange(direction, messageBytes, `a multiple of ${blockBytes} bytes`)
    }
    if (isPadded && direction === 'decrypt' && rest.length === 0)
      return lengthRange(direction, messageBytes, 'at least one block')
    if (rest.length === 0 && !isPadded) return E.right(EMPTY)
    return pieces(rest, true)
  }

  return {
    lengthAfter: (partLength) => held.length + partLength - heldOf(held.length + partLength),
    update: (part) => {
      messageBytes += part.length
      const all = join(held, part)
      const ready = all.length - heldOf(all.length)
      held = all.slice(ready)
      return ready === 0 ? E.right(EMPTY) : pieces(all.subarray(0, ready), false)
    },
    finalLength: () => {
      if (!isPadded) return { exact: true, bytes: 0 }
      return direction === 'encrypt' ? { exact: true, bytes: blockBytes } : { exact: false, bytes: blockBytes - 1 }
    },
    final: () => finish(held),
    all: (message) => {
      messageBytes = message.length
      return finish(message)
    },
  }
}
