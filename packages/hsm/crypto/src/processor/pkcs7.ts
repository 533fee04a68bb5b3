import { choose, isBelow, isZero } from '../constant-time.ts'

/** Pads to whole blocks with 1 to `blockBytes` bytes, each of which holds the padding length (RFC 5652 §6.3). */
export const padded = (bytes: Uint8Array, blockBytes: number): Uint8Array => {
  const length = blockBytes - (bytes.length % blockBytes)
  const blocks = new Uint8Array(bytes.length + length).fill(length, bytes.length)
  blocks.set(bytes)
  return blocks
}

/** Always examines the whole last block, so that timing does not reveal where the padding is wrong (Vaudenay's attack). */
export const unpadded = (blocks: Uint8Array, blockBytes: number): Uint8Array | undefined => {
  const length = blocks.at(-1) ?? 0
  let wrong = isZero(length) | isBelow(blockBytes, length)
  for (let i = 1; i <= blockBytes; i++) {
    const byte = blocks[blocks.length - i] ?? 0
    wrong |= choose(isBelow(length, i), 0, byte ^ length)
  }
  return wrong === 0 ? blocks.slice(0, blocks.length - length) : undefined
}
