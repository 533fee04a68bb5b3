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

/** Below this number of records, the heap is small anyway. A process that changes V8's flags cannot save its compiled code. */
const LONG_HISTORY_RECORDS = 5000
const TIGHT_GROWTH_PERCENT = 30

let isTight = false

/**
 * For a command that holds a long history in memory. V8 would let the heap grow to four times the live objects, and the young generation
 * to 64 MiB. Once `records` is large, both grow less for the rest of the process's life, which costs more collections.
 */
export const limitHeapGrowth = (records: number): void => {
  if (isTight || records < LONG_HISTORY_RECORDS) return
  isTight = true
  setFlagsFromString('--semi-space-growth-factor=1')
  setFlagsFromString(`--heap-growing-percent=${TIGHT_GROWTH_PERCENT}`)
}
