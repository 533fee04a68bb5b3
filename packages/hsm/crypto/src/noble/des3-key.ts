import { xorBytes } from '../bytes.ts'
import { type BlockFunction, des3 } from '../des/des3.ts'
import type { BlockCipherKey } from '../processor/backend.ts'

const BLOCK = 8

const blockwise = (blocks: Uint8Array, change: (block: Uint8Array) => Uint8Array): Uint8Array => {
  const output = new Uint8Array(blocks.length)
  for (let at = 0; at < blocks.length; at += BLOCK) output.set(change(blocks.subarray(at, at + BLOCK)), at)
  return output
}

const encryptCbc = (encrypt: BlockFunction, iv: Uint8Array, blocks: Uint8Array): Uint8Array => {
  let before = iv
  return blockwise(blocks, (block) => (before = encrypt(xorBytes(block, before))))
}

const decryptCbc = (decrypt: BlockFunction, iv: Uint8Array, blocks: Uint8Array): Uint8Array => {
  let before = iv
  return blockwise(blocks, (block) => {
    const plaintext = xorBytes(decrypt(block), before)
    before = block
    return plaintext
  })
}

/** noble has no DES, so this uses our own block cipher. */
export const des3Key = (value: Uint8Array): BlockCipherKey => {
  const cipher = des3(value)
  return {
    ecb: (direction, blocks) => blockwise(blocks, cipher[direction]),
    cbc: (direction, iv, blocks) =>
      direction === 'encrypt' ? encryptCbc(cipher.encrypt, iv, blocks) : decryptCbc(cipher.decrypt, iv, blocks),
    close: () => {},
  }
}
