import type { AesKey, BlockCipherKey } from '@hsmlab/crypto'

const BLOCK = 16
const ZEROS = new Uint8Array(BLOCK)
/** R128 (SP 800-38B §5.3). */
const REDUCTION = 0x87

/** Multiplies by x in GF(2¹²⁸), without branching on the carry bit. */
const doubled = (block: Uint8Array): Uint8Array => {
  const result = block.map((byte, i) => (byte << 1) | ((block[i + 1] ?? 0) >>> 7))
  const last = BLOCK - 1
  result[last] = (result[last] ?? 0) ^ (REDUCTION & -((block[0] ?? 0) >>> 7))
  return result
}

/**
 * CMAC (SP 800-38B §6.2), which node:crypto lacks. The message's last block is XORed with a subkey, and the MAC is the last block of the
 * CBC ciphertext.
 */
export const opensslCmac = (key: BlockCipherKey): AesKey['cmac'] => {
  let subkeys: readonly [Uint8Array, Uint8Array] | undefined
  const makeSubkeys = (): readonly [Uint8Array, Uint8Array] => {
    const first = doubled(key.ecb('encrypt', ZEROS))
    return [first, doubled(first)]
  }
  return (message) => {
    const [whole, partial] = (subkeys ??= makeSubkeys())
    const isWhole = message.length > 0 && message.length % BLOCK === 0
    const blocks = new Uint8Array(isWhole ? message.length : message.length - (message.length % BLOCK) + BLOCK)
    blocks.set(message)
    if (!isWhole) blocks[message.length] = 0x80
    const lastAt = blocks.length - BLOCK
    for (const [i, byte] of (isWhole ? whole : partial).entries()) blocks[lastAt + i] = (blocks[lastAt + i] ?? 0) ^ byte
    return key.cbc('encrypt', ZEROS, blocks).slice(lastAt)
  }
}
