import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { utf8Text } from './utf8.ts'

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'
/** The value of each base64 character, indexed by character code. */
const VALUES = new Uint8Array(128)
for (let value = 0; value < ALPHABET.length; value++) VALUES[ALPHABET.charCodeAt(value)] = value
/** 1 for each character code that is not in the alphabet. */
const FOREIGN = Uint8Array.from(VALUES, (_, code) => Number(!ALPHABET.includes(String.fromCharCode(code))))
/** The unused bits of the last character before the padding must be zero, so that the encoding is canonical (RFC 4648 §3.5). */
const LAST_GROUP = /^(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/][AQgw]==|[A-Za-z0-9+/]{2}[AEIMQUYcgkosw048]=)?$/

type NodeBuffer = Readonly<{
  toString: (encoding: 'base64') => string
  write: (text: string, encoding: 'base64') => number
}>
interface NodeBuffers {
  from(text: string, encoding: 'base64'): NodeBuffer
  from(memory: ArrayBufferLike, offset?: number, length?: number): NodeBuffer
}

/** Browsers lack it. */
const { Buffer: buffers } = globalThis as Readonly<{ Buffer?: NodeBuffers }>
/** From this length on, Node's base64 is faster than the loops below. */
const NATIVE_LENGTH_MIN = 256

const isBase64 = (u: unknown): u is Base64 => {
  if (typeof u !== 'string' || u.length % 4 !== 0) return false
  // Node's decoder skips foreign characters, so only the round trip shows that the text is canonical.
  if (buffers && u.length >= NATIVE_LENGTH_MIN) return buffers.from(u, 'base64').toString('base64') === u
  // On random characters, a lookup table is four times as fast as a regular expression.
  let foreign = 0
  for (let at = 0; at < u.length - 4; at += 1) foreign |= FOREIGN[u.charCodeAt(at)] ?? 1
  return foreign === 0 && LAST_GROUP.test(u.slice(-4))
}

/** Bytes as base64 text (RFC 4648 §4). Events and messages always represent bytes this way. */
export type Base64 = string & { readonly Base64: unique symbol }

const CODES = Uint8Array.from(ALPHABET, (character) => character.charCodeAt(0))
const PADDING = '='.charCodeAt(0)

/** Base64 text of `bytes`, with padding. */
export const toBase64 = (bytes: Uint8Array): Base64 => {
  const { length } = bytes
  if (buffers && length >= NATIVE_LENGTH_MIN) {
    return buffers.from(bytes.buffer, bytes.byteOffset, length).toString('base64') as Base64
  }
  // Logs can be hundreds of megabytes. Building the string once at the end is four times as fast as appending characters.
  const codes = new Uint8Array(Math.ceil(length / 3) * 4)
  for (let i = 0, o = 0; i < length; i += 3, o += 4) {
    const chunk = ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0)
    codes[o] = CODES[chunk >> 18] ?? 0
    codes[o + 1] = CODES[(chunk >> 12) & 63] ?? 0
    codes[o + 2] = i + 1 < length ? (CODES[(chunk >> 6) & 63] ?? 0) : PADDING
    codes[o + 3] = i + 2 < length ? (CODES[chunk & 63] ?? 0) : PADDING
  }
  return (utf8Text(codes) ?? '') as Base64
}

/** The bytes of valid base64 text. */
export const fromBase64 = (text: Base64): Uint8Array => {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0
  const bytes = new Uint8Array((text.length / 4) * 3 - padding)
  if (buffers && text.length >= NATIVE_LENGTH_MIN) {
    buffers.from(bytes.buffer).write(text, 'base64')
    return bytes
  }
  const valueAt = (place: number): number => VALUES[text.charCodeAt(place)] ?? 0
  // Writes past the end of a byte array are ignored, which discards the padding.
  for (let i = 0, o = 0; i < text.length; i += 4, o += 3) {
    const chunk = (valueAt(i) << 18) | (valueAt(i + 1) << 12) | (valueAt(i + 2) << 6) | valueAt(i + 3)
    bytes[o] = chunk >> 16
    bytes[o + 1] = (chunk >> 8) & 255
    bytes[o + 2] = chunk & 255
  }
  return bytes
}

/** The codec that validates external `Base64` input. */
export const Base64Codec = new t.Type<Base64, string>(
  'Base64',
  isBase64,
  (u, context) => (isBase64(u) ? E.right(u) : t.failure(u, context)),
  (text) => text,
)

/** Concatenates the parts into a new array. It uses no spread, so the number of parts is unlimited. */
export const joinBytes = (parts: ReadonlyArray<Uint8Array>): Uint8Array => {
  const whole = new Uint8Array(parts.reduce((size, part) => size + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}
