import { Base64Codec, fromBase64, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'

/** Encodes an opaque token. It is not encrypted or signed, because permissions are checked on every call. */
export const encodeToken = (text: string): string => toBase64(utf8Bytes(text))

/** Returns `undefined` if the token is not an output of `encodeToken`. */
export const decodeToken = (token: string): string | undefined =>
  Base64Codec.is(token) ? utf8Text(fromBase64(token)) : undefined
