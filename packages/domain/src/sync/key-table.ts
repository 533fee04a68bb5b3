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

/** The token objects of an HSM and their tombstones, one entry per handle: what anti-entropy and searches read. */
export interface KeyTable {
  readonly get: (handle: KeyHandle) => KeyEntry | undefined
  readonly digest: () => KeyDigest
  /** All buckets as one: two tables with the same total hold the same. */
  readonly total: () => Bucket
  /** The entries of one bucket, in any order. */
  readonly bucket: (index: number) => Iterable<KeyEntry>
  /** Handles, rising, among which are all keys and certificates that have these attributes. */
  readonly candidates: (filter: ObjectAttributes) => ReadonlyArray<KeyHandle>
}

/** A table that is changed in place, entry by entry, and keeps its digest as it goes: for a fold over the log. */
export interface MutableKeyTable extends KeyTable {
  /** Replaces the entry with the same handle. */
  readonly put: (entry: KeyEntry) => void
  readonly clear: () => void
}

export const keyTable = (entries: Iterable<KeyEntry> = []): MutableKeyTable => {
  /** A bucket is made for its first entry: 256 empty ones and their sums take 130 KiB. */
  const buckets = Array.from<Map<KeyHandle, KeyEntry> | undefined>({ length: BUCKET_COUNT })
  const sums = new Uint8Array(BUCKET_COUNT * LEAF_SIZE)
  const totalSum = new Uint8Array(LEAF_SIZE)
  /** Buckets as they were told last, unless they have changed since. */
  const told = new Map<number, Bucket>()
  const searched = keyIndex()
  let count = 0
  let digest: KeyDigest | undefined

  const tell = (index: number, size: number): Bucket => {
    const bucket = told.get(index) ?? { count: size, sum: sums.slice(index * LEAF_SIZE, (index + 1) * LEAF_SIZE) }
    told.set(index, bucket)
    return bucket
  }
  const currentDigest = (): KeyDigest => ({
    buckets: buckets.map((bucket, index) => (bucket === undefined ? EMPTY_BUCKET : tell(index, bucket.size))),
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
      told.delete(index)
      digest = undefined
    },
    clear: () => {
      buckets.fill(undefined)
      searched.clear()
      sums.fill(0)
      totalSum.fill(0)
      told.clear()
      count = 0
      digest = undefined
    },
  }
  for (const entry of entries) table.put(entry)
  return table
}
