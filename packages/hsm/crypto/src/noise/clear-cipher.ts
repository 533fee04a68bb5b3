import { TAG_BYTES, type TransportCipher } from './cipher.ts'

/** A checksum that detects every flipped bit, such as CRC-32. `start` is the checksum of the bytes before. */
export type Checksum = (bytes: Uint8Array, start: number) => number

export type FrameCipher = Pick<TransportCipher, 'sealInPieces' | 'open'>

/**
 * Replaces AES-GCM between two ends in one process, where both keys would lie in the same memory as the frame. It hides nothing, and stops
 * no forger. Its tag has the size of GCM's, and refuses what a link fault does to a frame.
 */
export const clearCipher = (checksum: Checksum, key: Uint8Array): FrameCipher => {
  const direction = checksum(key, 0)
  const tag = new Uint8Array(TAG_BYTES)
  const view = new DataView(tag.buffer)
  const writeTag = (counter: number, associatedData: Uint8Array, plaintext: Uint8Array): void => {
    // The associated data is only a channel's id, and a native call would cost more than this loop.
    let header = direction
    for (const byte of associatedData) header = (Math.imul(header, 31) + byte) | 0
    view.setFloat64(0, counter)
    view.setInt32(8, header)
    view.setUint32(12, checksum(plaintext, direction))
  }
  return {
    sealInPieces: (counter, associatedData, plaintext) => {
      writeTag(counter, associatedData, plaintext)
      return [plaintext, tag]
    },
    open: (counter, associatedData, sealed) => {
      const end = sealed.length - TAG_BYTES
      const plaintext = sealed.subarray(0, end)
      writeTag(counter, associatedData, plaintext)
      for (let at = 0; at < TAG_BYTES; at += 1) if (sealed[end + at] !== tag[at]) return undefined
      return plaintext
    },
  }
}
