import { sharedRoom } from '@hsmlab/ports/memory'

/**
 * A checksum of four 32-bit words that depend on every input byte. It is fast, but not cryptographic. The state is module-level to avoid an
 * allocation per checksum, so finish one checksum before starting the next.
 */
let a = 0
let b = 0
let c = 0
let d = 0

/** Little-endian. */
const wordAt = (bytes: Uint8Array, i: number): number =>
  (bytes[i] ?? 0) | ((bytes[i + 1] ?? 0) << 8) | ((bytes[i + 2] ?? 0) << 16) | ((bytes[i + 3] ?? 0) << 24)

/** Invertible in `word`, and in `accumulator`. */
const mixed = (accumulator: number, word: number, factor: number): number => {
  const instance = Math.imul(accumulator ^ word, factor)
  return instance ^ (instance >>> 15)
}

/** Invertible in `word`, so that different inputs of one length keep different states for four words. */
const step = (word: number): void => {
  const instance = mixed(a, word, 0x85ebca6b)
  a = (b + instance) | 0
  b = Math.imul(c ^ (c >>> 13), 0xc2b2ae35)
  c = (d << 7) | (d >>> 25)
  d = instance
}

const begin = (context: number): void => {
  a = 0x6a09e667 ^ context
  b = 0xbb67ae85 | 0
  c = 0x3c6ef372
  d = 0xa54ff53a | 0
}

const BLOCK_BYTES = 16

/** Mixes each word of a block into its own word of the state. The words are independent, which makes this three times as fast. */
const addBlocks = (bytes: Uint8Array, end: number): void => {
  let [first, second, third, fourth] = [a, b, c, d]
  for (let i = 0; i < end; i += BLOCK_BYTES) {
    first = mixed(first, wordAt(bytes, i), 0x85ebca6b)
    second = mixed(second, wordAt(bytes, i + 4), 0xc2b2ae35)
    third = mixed(third, wordAt(bytes, i + 8), 0x27d4eb2f)
    fourth = mixed(fourth, wordAt(bytes, i + 12), 0x9e3779b1)
  }
  a = first
  b = second
  c = third
  d = fourth
}

/** Mixes in the bytes and their length. */
const add = (bytes: Uint8Array): void => {
  const { length } = bytes
  let i = length - (length % BLOCK_BYTES)
  addBlocks(bytes, i)
  for (; i + 4 <= length; i += 4) step(wordAt(bytes, i))
  for (; i < length; i += 1) step(0x100 | (bytes[i] ?? 0))
  step(~length)
}

const SETTLING_ROUNDS = 12

const settle = (length: number): void => {
  step(length)
  for (let round = 0; round < SETTLING_ROUNDS; round += 1) step(0x9e3779b9)
}

/** Returns the next word of output. */
const next = (counter: number): number => {
  step(counter)
  return (a ^ (c << 11) ^ (c >>> 21)) | 0
}

const takeIn = (context: number, parts: ReadonlyArray<Uint8Array>): void => {
  begin(context)
  for (const part of parts) add(part)
}

/** Returns `length` bytes that depend on `context`, `length`, and the content and boundaries of all `parts`. */
export const checksum = (length: number, context: number, ...parts: ReadonlyArray<Uint8Array>): Uint8Array => {
  takeIn(context, parts)
  settle(length)
  const bytes = new Uint8Array(length)
  let word = 0
  for (let i = 0; i < length; i += 1) {
    word = i % 4 === 0 ? next(i) : word >>> 8
    bytes[i] = word
  }
  return bytes
}

/** Like `checksum`, but returns a 53-bit number. */
export const checksumNumber = (context: number, ...parts: ReadonlyArray<Uint8Array>): number => {
  takeIn(context, parts)
  settle(0)
  return (next(0) >>> 0) * 0x20_0000 + (next(1) >>> 11)
}

/** Allocates from a shared buffer, because ciphertexts are small and short-lived. */
export const room: (length: number) => Uint8Array = sharedRoom()

/** Writes `bytes` to `target`, masked by a stream from `context` and `parts`. Masking twice restores them. */
export const maskInto = (
  target: Uint8Array,
  bytes: Uint8Array,
  context: number,
  ...parts: ReadonlyArray<Uint8Array>
): void => {
  takeIn(context, parts)
  settle(0)
  const { length } = bytes
  const [first, second] = [a, b]
  for (let i = 0; i < length; i += 4) {
    let word = mixed(mixed(first, i, 0x85ebca6b), second, 0xc2b2ae35)
    for (let at = i; at < i + 4 && at < length; at += 1) {
      target[at] = (bytes[at] ?? 0) ^ word
      word >>>= 8
    }
  }
}

export const masked = (bytes: Uint8Array, context: number, ...parts: ReadonlyArray<Uint8Array>): Uint8Array => {
  const result = room(bytes.length)
  maskInto(result, bytes, context, ...parts)
  return result
}
