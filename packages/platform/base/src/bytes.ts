import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { unlessThrown } from './unless-thrown.ts'

/** The unused bits of the last character before the padding must be zero, so that the encoding is canonical (RFC 4648 §3.5). */
const CANONICAL = /^[A-Za-z0-9+/]*(?:[AQgw]==|[AEIMQUYcgkosw048]=)?$/
/** Up to this length, the pattern is faster than a call of the decoder. Most texts in a log are that short. */
const PATTERN_LENGTH_MAX = 64
/** Validation decodes into this buffer, because allocating the result takes longer than decoding. */
const scratch = new Uint8Array(4096)

const isBase64 = (u: unknown): u is Base64 => {
  if (typeof u !== 'string' || u.length % 4 !== 0) return false
  if (u.length <= PATTERN_LENGTH_MAX) return CANONICAL.test(u)
  const room = u.length <= scratch.length ? scratch : new Uint8Array(u.length)
  // The strict mode skips white space, which the length reveals.
  const written = unlessThrown(() => room.setFromBase64(u, { lastChunkHandling: 'strict' }).written)
  return written !== undefined && Math.ceil(written / 3) * 4 === u.length
}

/** Bytes as base64 text (RFC 4648 §4). Events and messages always represent bytes this way. */
export type Base64 = string & { readonly Base64: unique symbol }

/** Base64 text of `bytes`, with padding. */
export const toBase64 = (bytes: Uint8Array): Base64 => bytes.toBase64() as Base64

/** Throws for text that is not base64, so validate input with `Base64Codec` first. */
export const fromBase64 = (text: Base64): Uint8Array => Uint8Array.fromBase64(text)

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
