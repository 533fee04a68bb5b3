/** Small copies share one allocation: an ArrayBuffer for each would cost three times the copy itself. */
const SLAB_BYTES = 16 * 1024
const SHARED_BYTES_MAX = 4 * 1024

/** Allocates `length` zeroed bytes. */
export type Room = (length: number) => Uint8Array

export const sharedRoom = (): Room => {
  let slab = new ArrayBuffer(SLAB_BYTES)
  let used = 0
  return (length) => {
    if (length > SHARED_BYTES_MAX) return new Uint8Array(length)
    if (used + length > SLAB_BYTES) {
      slab = new ArrayBuffer(SLAB_BYTES)
      used = 0
    }
    const bytes = new Uint8Array(slab, used, length)
    used += (length + 7) & ~7
    return bytes
  }
}

/** Copies `message` into a plain Uint8Array that the receiver owns, as if it came from a network. */
export type MessageCopier = (message: Uint8Array) => Uint8Array

export const messageCopier = (): MessageCopier => {
  const room = sharedRoom()
  return (message) => {
    const bytes = room(message.length)
    bytes.set(message)
    return bytes
  }
}
