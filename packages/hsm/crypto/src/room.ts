/** Small messages share one allocation, because allocating a buffer costs several times more than writing the message. */
const SLAB_SIZE = 16 * 1024
const SHARED_SIZE_MAX = 4 * 1024
const SCRATCH_SIZE = 256 * 1024

/** Space for a message. `at` is the offset of its first byte in `bytes` and in `view`. */
export type Room = Readonly<{ bytes: Uint8Array; view: DataView; at: number }>

const ownRoom = (size: number): Room => {
  const bytes = new Uint8Array(size)
  return { bytes, view: new DataView(bytes.buffer), at: 0 }
}

let slab = ownRoom(SLAB_SIZE)
let used = 0

/** Reserves `size` zeroed bytes exclusively. A long-lived buffer also retains the rest of its slab. */
export const roomFor = (size: number): Room => {
  if (size > SHARED_SIZE_MAX) return ownRoom(size)
  if (used + size > SLAB_SIZE) {
    slab = ownRoom(SLAB_SIZE)
    used = 0
  }
  const at = used
  used += size
  return { bytes: slab.bytes, view: slab.view, at }
}

let scratch: Room | undefined

/** Space that the next call of this function reuses. It is for a plaintext that is sealed at once, and it is not zeroed. */
export const scratchRoom = (size: number): Room =>
  size > SCRATCH_SIZE ? ownRoom(size) : (scratch ??= ownRoom(SCRATCH_SIZE))
