import { sha256 } from '@noble/hashes/sha2.js'
import { fromBase64, utf8Bytes } from '@hsmlab/base'
import type { KeyHandle } from '../identifiers.ts'
import type { KeyEntry } from './entry.ts'

export const BUCKET_COUNT = 256
/** Bytes of a bucket's sum and of an entry's leaf. */
export const LEAF_SIZE = 32

/**
 * The number of entries in a bucket, and the sum of their leaves modulo 2^256. The sum is independent of order, and can be updated in
 * constant time. XOR would be unsafe: it is linear over bits, so any 257 leaves contain a subset that cancels out.
 */
export type Bucket = Readonly<{ count: number; sum: Uint8Array }>

/** A digest of an HSM's entries in 256 buckets. Two HSMs have the same entries if and only if their digests are equal. */
export type KeyDigest = Readonly<{ buckets: ReadonlyArray<Bucket> }>

/** The bucket of a handle: the top byte of a Fibonacci hash, which spreads counters and lanes alike. */
export const bucketOf = (handle: KeyHandle): number => {
  const high = Math.imul(Math.floor(handle / 0x1_0000_0000), 0x85eb_ca6b)
  return Math.imul((handle | 0) ^ high, 0x9e37_79b1) >>> 24
}

/**
 * An entry's leaf in sums and listings is its MAC, which the entry already carries. The MAC is the same on every HSM of the lineage, and is
 * unpredictable without the masking key, so an attacker cannot choose keys that produce a given sum.
 */
export const leafOf = (entry: KeyEntry): Uint8Array => fromBase64(entry.mac)

export const EMPTY_BUCKET: Bucket = { count: 0, sum: new Uint8Array(LEAF_SIZE) }

export const emptyDigest = (): KeyDigest => ({ buckets: Array.from({ length: BUCKET_COUNT }, () => EMPTY_BUCKET) })

/** Adds a leaf to the 32 bytes at `at`, or subtracts it. It works in place, modulo 2^256, big-endian. */
export const addLeaf = (sums: Uint8Array, at: number, leaf: Uint8Array, sign: 1 | -1): void => {
  let carry = 0
  for (let i = LEAF_SIZE - 1; i >= 0; i--) {
    const sum = (sums[at + i] ?? 0) + sign * (leaf[i] ?? 0) + carry
    sums[at + i] = sum & 0xff
    carry = sum >> 8
  }
}

const withChange = ({ buckets }: KeyDigest, entry: KeyEntry, sign: 1 | -1): KeyDigest => {
  const index = bucketOf(entry.handle)
  const before = buckets[index] ?? EMPTY_BUCKET
  const sum = Uint8Array.from(before.sum)
  addLeaf(sum, 0, leafOf(entry), sign)
  return { buckets: buckets.with(index, { count: before.count + sign, sum }) }
}

/** The digest after adding `entry`. Remove any previous entry for the handle first, with `withoutEntry`. */
export const withEntry = (digest: KeyDigest, entry: KeyEntry): KeyDigest => withChange(digest, entry, 1)

/** The digest after removing `entry`, which it must include. */
export const withoutEntry = (digest: KeyDigest, entry: KeyEntry): KeyDigest => withChange(digest, entry, -1)

export const equalBuckets = (a: Bucket, b: Bucket): boolean => {
  if (a.count !== b.count) return false
  for (let i = 0; i < LEAF_SIZE; i++) if (a.sum[i] !== b.sum[i]) return false
  return true
}

/** The encoded size of one bucket, on the wire and in the root hash: a u32 count and the sum. */
const BUCKET_SIZE = 4 + LEAF_SIZE

const ROOT_CONTEXT = utf8Bytes('hsmlab key digest 1\n')

const computeRoot = ({ buckets }: KeyDigest): Uint8Array => {
  const bytes = new Uint8Array(ROOT_CONTEXT.length + buckets.length * BUCKET_SIZE)
  const view = new DataView(bytes.buffer)
  bytes.set(ROOT_CONTEXT)
  for (const [i, { count, sum }] of buckets.entries()) {
    const at = ROOT_CONTEXT.length + i * BUCKET_SIZE
    view.setUint32(at, count)
    bytes.set(sum, at + 4)
  }
  return sha256(bytes)
}

const roots = new WeakMap<KeyDigest, Uint8Array>()

/** SHA-256 over all buckets, cached for each digest. Equal roots mean that two HSMs have the same token keys and tombstones. */
export const rootDigest = (digest: KeyDigest): Uint8Array => roots.getOrInsertComputed(digest, computeRoot)
