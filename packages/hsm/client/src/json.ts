import type * as t from 'io-ts'
import { canonicalJson, decodeJson, type Json, utf8Bytes, utf8Text } from '@hsmlab/base'

/** Decodes JSON bytes, or returns `undefined` if they do not match the codec. An empty body counts as `{}`. */
export const readBytes = <A>(codec: t.Type<A, unknown>, bytes: Uint8Array): A | undefined => {
  const text = bytes.length === 0 ? '{}' : utf8Text(bytes)
  return text === undefined ? undefined : decodeJson(codec, text)
}

export const writeBytes = <A>(codec: t.Type<A, unknown>, value: A): Uint8Array =>
  utf8Bytes(canonicalJson(codec.encode(value) as Json))
