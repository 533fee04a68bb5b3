import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, fromBase64 } from '@hsmlab/base'

/** The bytes of base64url text without padding (RFC 7515 §2); `undefined` for other text. */
export const base64UrlBytes = (text: string): Uint8Array | undefined => {
  const usual = text.replaceAll('-', '+').replaceAll('_', '/')
  const read = Base64Codec.decode(usual.padEnd(Math.ceil(usual.length / 4) * 4, '='))
  return E.isLeft(read) ? undefined : fromBase64(read.right)
}
