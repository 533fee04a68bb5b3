import type { StoreOperation } from '@hsmlab/ports'
import { messageCopier, type OrderedBytes, orderedBytes } from '@hsmlab/ports/memory'

type Batch = ReadonlyArray<StoreOperation>

/** A store on a machine: entries on the disk, and entries in its cache. */
export interface StoreImage {
  /** All entries, cache included. */
  readonly contents: () => OrderedBytes
  /** Adds a batch to the cache. It survives the process, but not a power loss. */
  readonly cache: (batch: Batch) => void
  /** Writes the whole cache to the disk, in order. */
  readonly sync: () => void
  /** Simulates a power loss. Only the first `survivors` batches of the cache reach the disk. A torn batch is lost. */
  readonly losePower: (survivors: number) => void
  readonly cachedBatches: () => number
  /** Modifies an entry directly on the disk, bypassing the store. */
  readonly tamper: (change: (bytes: OrderedBytes) => void) => void
  readonly copy: () => StoreImage
}

const copy = messageCopier()

/** Copies the entries, because the caller may reuse its bytes. */
export const copyOf = (batch: Batch): Batch =>
  batch.map((operation) =>
    operation.type === 'put'
      ? { type: 'put', key: copy(operation.key), value: copy(operation.value) }
      : { type: 'del', key: copy(operation.key) },
  )

export const applyBatch = (bytes: OrderedBytes, batch: Batch): void => {
  for (const operation of batch) {
    if (operation.type === 'put') bytes.put(operation.key, operation.value)
    else bytes.del(operation.key)
  }
}

export const newStoreImage = (
  durable: OrderedBytes = orderedBytes(),
  cached: ReadonlyArray<Batch> = [],
): StoreImage => {
  let cache = [...cached]
  const flush = (count: number): void => {
    for (const batch of cache.slice(0, count)) applyBatch(durable, batch)
    cache = []
  }
  return {
    contents: () => {
      const bytes = durable.copy()
      for (const batch of cache) applyBatch(bytes, batch)
      return bytes
    },
    cache: (batch) => void cache.push(batch),
    sync: () => flush(cache.length),
    losePower: flush,
    cachedBatches: () => cache.length,
    tamper: (change) => {
      flush(cache.length)
      change(durable)
    },
    copy: () => newStoreImage(durable.copy(), cache),
  }
}
