import { createCipheriv, createDecipheriv } from 'node:crypto'
import type { DiskCipher } from '@hsmlab/ports'
import { plain } from './bytes.ts'

const ALGORITHM = 'aes-256-xts'
const TWEAK_BYTES = 16

/** The number of the data unit, in little-endian order (IEEE 1619 §5.1). */
const tweakOf = (unit: number): Uint8Array => {
  const tweak = new Uint8Array(TWEAK_BYTES)
  new DataView(tweak.buffer).setBigUint64(0, BigInt(unit), true)
  return tweak
}

/** AES-256-XTS with OpenSSL, which processes each data unit in a single call. */
export const opensslDiskCipher = (): DiskCipher => ({
  encrypt: (key, unit, bytes) => plain(createCipheriv(ALGORITHM, key, tweakOf(unit)).update(bytes)),
  decrypt: (key, unit, bytes) => plain(createDecipheriv(ALGORITHM, key, tweakOf(unit)).update(bytes)),
})
