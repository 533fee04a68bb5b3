import type { ObjectAttributes } from '../certificate/certificate-attributes.ts'
import type { KeyHandle } from '../identifiers.ts'
import {
  addLeaf,
  type Bucket,
  BUCKET_COUNT,
  bucketOf,
  EMPTY_BUCKET,
  type KeyDigest,
  LEAF_SIZE,
  leafOf,
} from './digest.ts'
import type { KeyEntry } from './entry.ts'
import { keyIndex } from './key-index.ts'

/** An HSM's token objects and tombstones, one entry for each handle. Anti-entropy and searches read this table. */
export interface KeyTable {
  readonly get: (handle: KeyHandle) => KeyEntry | undefined
  readonly digest: () => KeyDigest
  /** The sum of all buckets. Two tables with the same total have the same entries. */
  readonly total: () => Bucket
  /** The entries of one bucket, in any order. */
  readonly bucket: (index: number) => Iterable<KeyEntry>
  /** Ascending handles that include every key and certificate with these attributes, and possibly others. */
  readonly candidates: (filter: ObjectAttributes) => ReadonlyArray<KeyHandle>
}

/** A mutable table that updates its digest incrementally, for the fold over the log. */
export interface MutableKeyTable extends KeyTable {
  /** Replaces the entry with the same handle. */
  readonly put: (entry: KeyEntry) => void
  readonly clear: () => void
}

export const keyTable = (entries: Iterable<KeyEntry> = []): MutableKeyTable => {
  /** Buckets are allocated lazily, because 256 empty buckets and their sums take 130 KiB. */
  const buckets = Array.from<Map<KeyHandle, KeyEntry> | undefined>({ length: BUCKET_COUNT })
  const sums = new Uint8Array(BUCKET_COUNT * LEAF_SIZE)
  const totalSum = new Uint8Array(LEAF_SIZE)
  /** The most recently returned value of each bucket that has not changed since. */
  const cached = new Map<number, Bucket>()
  const searched = keyIndex()
  let count = 0
  let digest: KeyDigest | undefined

  const bucketAt = (index: number, size: number): Bucket => {
    const bucket = cached.get(index) ?? { count: size, sum: sums.slice(index * LEAF_SIZE, (index + 1) * LEAF_SIZE) }
    cached.set(index, bucket)
    return bucket
  }
  const currentDigest = (): KeyDigest => ({
    buckets: buckets.map((bucket, index) => (bucket === undefined ? EMPTY_BUCKET : bucketAt(index, bucket.size))),
  })
  const change = (index: number, entry: KeyEntry, sign: 1 | -1): void => {
    const leaf = leafOf(entry)
    addLeaf(sums, index * LEAF_SIZE, leaf, sign)
    addLeaf(totalSum, 0, leaf, sign)
    count += sign
  }

  const table: MutableKeyTable = {
    get: (handle) => buckets[bucketOf(handle)]?.get(handle),
    digest: () => (digest ??= currentDigest()),
    total: () => ({ count, sum: totalSum.slice() }),
    bucket: (index) => buckets[index]?.values() ?? [],
    candidates: searched.candidates,
    put: (entry) => {
      const index = bucketOf(entry.handle)
      const bucket = (buckets[index] ??= new Map<KeyHandle, KeyEntry>())
      const before = bucket.get(entry.handle)
      if (before !== undefined) change(index, before, -1)
      change(index, entry, 1)
      bucket.set(entry.handle, entry)
      searched.replace(before, entry)
      cached.delete(index)
      digest = undefined
    },
    clear: () => {
      buckets.fill(undefined)
      searched.clear()
      sums.fill(0)
      totalSum.fill(0)
      cached.clear()
      count = 0
      digest = undefined
    },
  }
  for (const entry of entries) table.put(entry)
  return table
}
