import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import type { Json } from './canonical-json.ts'
import { decodeQuickly } from './quick-decoder.ts'
import { utf8Text } from './utf8.ts'

/** `undefined` for invalid JSON and for empty input. The codec refuses both. */
export const parseJson = (text: string | undefined): Json | undefined => {
  if (text === undefined) return undefined
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}

/** Like `parseJson`, for UTF-8 bytes. */
export const parseJsonBytes = (bytes: Uint8Array): Json | undefined => parseJson(utf8Text(bytes))

/** Returns `undefined` if the text is not JSON, or does not match the codec. */
export const decodeJson = <A>(codec: t.Type<A, unknown>, text: string): A | undefined => {
  const decoded = decodeQuickly(codec, parseJson(text))
  return E.isRight(decoded) ? decoded.right : undefined
}
