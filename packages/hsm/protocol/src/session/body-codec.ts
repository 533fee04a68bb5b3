import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { canonicalJson, decodeQuickly, type Json, parseJsonBytes, utf8Bytes, utf8Into } from '@hsmlab/base'
import { roomFor } from '@hsmlab/crypto'

/** Turns a value into the body of a request or reply, and back. `decode` gives `undefined` for a malformed body. */
export type BodyCodec<A> = Readonly<{
  encode: (value: A) => Uint8Array
  decode: (body: Uint8Array) => A | undefined
}>

/** The request and reply codecs of one operation. */
export type Bodies<Request, Reply> = Readonly<{ request: BodyCodec<Request>; reply: BodyCodec<Reply> }>

/** Canonical JSON, because clients compare the replies of HSMs. An empty body stands for `{}`. Unknown members are dropped. */
export const json = <A>(codec: t.Type<A, unknown>): BodyCodec<A> => ({
  encode: (value) => utf8Bytes(canonicalJson(codec.encode(value) as Json)),
  decode: (body) => {
    const decoded = decodeQuickly(codec, body.length === 0 ? {} : parseJsonBytes(body))
    return E.isRight(decoded) ? decoded.right : undefined
  },
})

/**
 * JSON for a large or frequent value whose members are exactly those of the codec. It is serialized directly, which takes a fifth of the time, and
 * decoded like `json`.
 */
export const jsonAsItIs = <A>(codec: t.Type<A, unknown>): BodyCodec<A> => ({
  encode: (value) => {
    const text = JSON.stringify(value)
    const { bytes, at } = roomFor(text.length)
    const body = bytes.subarray(at, at + text.length)
    return utf8Into(text, body) ? body : utf8Bytes(text)
  },
  decode: json(codec).decode,
})

/** The body as it is, without a copy. */
export const BYTES: BodyCodec<Uint8Array> = { encode: (bytes) => bytes, decode: (body) => body }

export type EmptyBody = Readonly<Record<string, never>>
const NOTHING: EmptyBody = {}
const NO_BYTES: Uint8Array = new Uint8Array(0)

/** An empty body. The receiver ignores its content. */
export const EMPTY_REQUEST: BodyCodec<EmptyBody> = { encode: () => NO_BYTES, decode: () => NOTHING }
/** The successful reply of an operation that returns nothing. */
export const EMPTY_REPLY: BodyCodec<unknown> = EMPTY_REQUEST as BodyCodec<unknown>
