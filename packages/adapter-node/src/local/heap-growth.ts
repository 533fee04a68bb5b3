import { setFlagsFromString } from 'node:v8'

/**
 * A call allocates about ten buffers of its own size, half of them inside Node's ciphers. V8 counts buffers against the limit of the old
 * generation until a scavenge frees them, and may set that limit only a few megabytes above the live objects. Large calls then reach the
 * limit before any scavenge: every 80 calls of 16 kB cause a full collection, which costs twice as much as the calls.
 */

const LARGE_SIZE_MIN = 4096
/** A few large calls do not justify a larger heap. */
const LARGE_CHUNKS_MIN = 32
/** The old generation may grow by this much between full collections. V8's own choice is between 10 and 300. */
const GROWTH_PERCENT = 200

let largeChunks = 0

/** Counts the data of calls. Once large calls are frequent, the heap may grow further for the rest of the process's life. */
export const adaptHeapGrowth = (chunkSize: number): void => {
  if (chunkSize < LARGE_SIZE_MIN) return
  largeChunks += 1
  if (largeChunks === LARGE_CHUNKS_MIN) setFlagsFromString(`--heap-growing-percent=${GROWTH_PERCENT}`)
}
