import { concatBytes } from '@noble/hashes/utils.js'
import { uint32 } from './bytes.ts'
import type { Hasher } from './rsa/mask.ts'

/** ANSI X9.63's KDF (SEC 1 v2 §3.6.1, RFC 8418 §2.1): derives `length` bytes from a shared secret. */
export const x963Kdf = (hasher: Hasher, secret: Uint8Array, sharedInfo: Uint8Array, length: number): Uint8Array => {
  const blocks = Array.from({ length: Math.ceil(length / hasher.bytes) }, (_, i) =>
    hasher.hash(concatBytes(secret, uint32(i + 1), sharedInfo)),
  )
  return concatBytes(...blocks).slice(0, length)
}
