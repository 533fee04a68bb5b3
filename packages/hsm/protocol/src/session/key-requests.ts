import * as t from 'io-ts'
import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, type Json, parseJsonBytes, struct, utf8Bytes } from '@hsmlab/base'
import { CommandIdCodec, UsernameCodec } from '@hsmlab/domain'
import { KeyQuorum, KeyTemplate } from '@hsmlab/domain/hsm'
import { type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import { byteReader, byteWriter } from './bytes.ts'
import { readParameter, writeParameter } from './mechanism-parameter.ts'

const CreateKeyOptions = struct(
  {
    by: t.keyof({ unwrap: null, derive: null, import: null, copy: null }),
    commandId: CommandIdCodec,
    /** The PKCS#11 session that a session key belongs to; 0 for token keys. */
    tag: t.number,
    sharedWith: t.readonlyArray(UsernameCodec),
    template: KeyTemplate,
  },
  { quorum: KeyQuorum },
)

/**
 * The request of `createKey`: unwraps, derives, copies or imports a key. `handle` is the unwrapping, base or source
 * key, and 0 for an import. `value` is the wrapped or clear key, in a buffer that can be wiped.
 */
export type CreateKeyRequest = t.TypeOf<typeof CreateKeyOptions> &
  Readonly<{ handle: number; mechanism: Mechanism; value: Uint8Array }>

/** The placeholder for requests that have no mechanism. */
export const NO_MECHANISM: Mechanism = { type: 0, parameter: NO_PARAMETER }

export const encodeCreateKeyRequest = ({ handle, mechanism, value, ...options }: CreateKeyRequest): Uint8Array => {
  const writer = byteWriter()
    .bytes(utf8Bytes(canonicalJson(CreateKeyOptions.encode(options) as Json)))
    .u64(handle)
    .u32(mechanism.type)
  writeParameter(writer, mechanism.parameter)
  return writer.bytes(value).finish()
}

/** `undefined`: the body is malformed. `value` is a view into `body`. */
export const decodeCreateKeyRequest = (body: Uint8Array): CreateKeyRequest | undefined => {
  const reader = byteReader(body)
  const options = CreateKeyOptions.decode(parseJsonBytes(reader.bytes()))
  const handle = reader.u64()
  const type = reader.u32()
  const parameter = readParameter(reader)
  const value = reader.bytes()
  if (E.isLeft(options) || parameter === undefined || !reader.finished()) return undefined
  return { ...options.right, handle, mechanism: { type, parameter }, value }
}

/**
 * The request of `wrapKey`: wraps the key `handle` under the key `wrappingHandle`. If the result has more than `room` bytes, nothing is
 * exported, and the reply is as many zeros. This answers PKCS#11's query for the length.
 */
export type WrapKeyRequest = Readonly<{
  handle: number
  wrappingHandle: number
  mechanism: Mechanism
  room?: number | undefined
}>

export const encodeWrapKeyRequest = ({ handle, wrappingHandle, mechanism, room }: WrapKeyRequest): Uint8Array => {
  const writer = byteWriter().u64(handle).u64(wrappingHandle).u32(mechanism.type)
  writeParameter(writer, mechanism.parameter)
  if (room !== undefined) writer.u32(Math.min(room, 0xff_ff_ff_ff))
  return writer.finish()
}

export const decodeWrapKeyRequest = (body: Uint8Array): WrapKeyRequest | undefined => {
  const reader = byteReader(body)
  const handle = reader.u64()
  const wrappingHandle = reader.u64()
  const type = reader.u32()
  const parameter = readParameter(reader)
  const room = reader.remaining() === 0 ? {} : { room: reader.u32() }
  if (parameter === undefined || !reader.finished()) return undefined
  return { handle, wrappingHandle, mechanism: { type, parameter }, ...room }
}

/** The request of `revealKey`: the handle. The reply is the key's value. */
export const encodeRevealKeyRequest = (handle: number): Uint8Array => byteWriter(8).u64(handle).finish()
export const decodeRevealKeyRequest = (body: Uint8Array): number | undefined => {
  const reader = byteReader(body)
  const handle = reader.u64()
  return reader.finished() ? handle : undefined
}
