import { utf8Bytes } from '@hsmlab/base'

export type EncryptionContext = Readonly<Record<string, string>>

const LENGTH_BYTES = 4

const compareBytes = (one: Uint8Array, other: Uint8Array): number => {
  const at = one.findIndex((byte, index) => byte !== other[index])
  return at < 0 ? one.length - other.length : (one[at] ?? 0) - (other[at] ?? -1)
}

/**
 * The canonical encoding of an encryption context. Pairs are sorted by the UTF-8 bytes of their keys. Each key and value has a length
 * prefix, so different contexts never have the same encoding. A missing context equals an empty context.
 */
export const contextBytes = (context?: EncryptionContext): Uint8Array => {
  if (context === undefined) return EMPTY
  const pairs = Object.entries(context)
    .map((pair) => pair.map(utf8Bytes))
    .sort(([one = EMPTY], [other = EMPTY]) => compareBytes(one, other))
  const texts = pairs.flat()
  const whole = new Uint8Array(texts.reduce((sum, { length }) => sum + LENGTH_BYTES + length, 0))
  const view = new DataView(whole.buffer)
  let at = 0
  for (const text of texts) {
    view.setUint32(at, text.length)
    whole.set(text, at + LENGTH_BYTES)
    at += LENGTH_BYTES + text.length
  }
  return whole
}

const EMPTY = new Uint8Array(0)
