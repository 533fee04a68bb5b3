import { ghash } from '@noble/ciphers/_polyval.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { equalBytes } from '@hsmlab/base'
import { xorBytes } from '../bytes.ts'
import type { AesKey } from './backend.ts'

const BLOCK = 16

const ghashOf = (
  hashKey: Uint8Array,
  parts: ReadonlyArray<Uint8Array>,
  lengths: readonly [number, number],
): Uint8Array => {
  const hash = ghash.create(hashKey)
  // Each part is zero-padded to whole blocks.
  for (const part of parts) hash.update(part)
  const bits = new DataView(new ArrayBuffer(BLOCK))
  lengths.forEach((length, i) => bits.setUint32(8 * i + 4, length * 8))
  return hash.update(new Uint8Array(bits.buffer)).digest()
}

/** Consecutive counter blocks starting at `first`. Only the last 32 bits are incremented. */
const counterBlocks = (first: Uint8Array, count: number): Uint8Array => {
  const blocks = new Uint8Array(count * BLOCK)
  const view = new DataView(blocks.buffer)
  const start = new DataView(first.buffer, first.byteOffset).getUint32(12)
  for (let i = 0; i < count; i += 1) {
    blocks.set(first, i * BLOCK)
    view.setUint32(i * BLOCK + 12, start + i)
  }
  return blocks
}

/**
 * AES-GCM (SP 800-38D §7) built on ECB, for IV lengths that a backend's GCM rejects: OpenSSL 3 accepts at most 128 bytes, noble at least 8.
 * The IV must not be 12 bytes long.
 */
export const gcmByBlocks = ({ ecb }: Pick<AesKey, 'ecb'>): Pick<AesKey, 'gcmSeal' | 'gcmOpen'> => {
  const transform = (iv: Uint8Array, aad: Uint8Array, input: Uint8Array, direction: 'encrypt' | 'decrypt') => {
    const hashKey = ecb('encrypt', new Uint8Array(BLOCK))
    const first = ghashOf(hashKey, [iv], [0, iv.length])
    const keyStream = ecb('encrypt', counterBlocks(first, 1 + Math.ceil(input.length / BLOCK)))
    const output = xorBytes(input, keyStream.subarray(BLOCK, BLOCK + input.length))
    const ciphertext = direction === 'encrypt' ? output : input
    const hash = ghashOf(hashKey, [aad, ciphertext], [aad.length, ciphertext.length])
    return { output, tag: xorBytes(hash, keyStream.subarray(0, BLOCK)) }
  }
  return {
    gcmSeal: (iv, aad, tagBytes, plaintext) => {
      const { output, tag } = transform(iv, aad, plaintext, 'encrypt')
      return concatBytes(output, tag.subarray(0, tagBytes))
    },
    gcmOpen: (iv, aad, tagBytes, ciphertext) => {
      const end = ciphertext.length - tagBytes
      const { output, tag } = transform(iv, aad, ciphertext.subarray(0, end), 'decrypt')
      if (equalBytes(tag.subarray(0, tagBytes), ciphertext.subarray(end))) return output
      output.fill(0)
      return undefined
    },
  }
}
