import { invariant, joinBytes } from '@hsmlab/base'

/** SHA-256, with a result of 32 bytes. */
export type Sha256 = (bytes: Uint8Array) => Uint8Array

/** Hashed input starts with a type byte, so that a leaf cannot be mistaken for a node. */
const LEAF = Uint8Array.of(0)
const NODE = Uint8Array.of(1)

/** The hash of an entry (RFC 9162 §2.1.1). */
export const leafHash = (sha256: Sha256, entry: Uint8Array): Uint8Array => sha256(joinBytes([LEAF, entry]))

/** The hash of two neighbouring subtrees (RFC 9162 §2.1.1). */
export const nodeHash = (sha256: Sha256, left: Uint8Array, right: Uint8Array): Uint8Array =>
  sha256(joinBytes([NODE, left, right]))

/** The largest power of two below `count`, which is 2 or more. */
const splitOf = (count: number): number => {
  let split = 1
  while (split * 2 < count) split *= 2
  return split
}

/** The Merkle tree over a list of entries (RFC 9162 §2.1), as it is now and as it was at any smaller size. */
export interface MerkleTree {
  readonly size: number
  /** The tree's hash when it had `size` entries. */
  readonly rootAt: (size: number) => Uint8Array
  /** The hashes that lead from the entry to the root at `size`, the leaf's neighbour first (RFC 9162 §2.1.3.1). */
  readonly inclusionProof: (index: number, size: number) => ReadonlyArray<Uint8Array>
  /**
   * The hashes that prove that the tree of `older` entries is a prefix of the tree of `newer` entries (RFC 9162 §2.1.4.1). Empty if the
   * older tree is empty.
   */
  readonly consistencyProof: (older: number, newer: number) => ReadonlyArray<Uint8Array>
  /** Hashes of whole subtrees of 2 ** `level` entries, in their order. */
  readonly subtrees: (level: number, from: number, to: number) => ReadonlyArray<Uint8Array>
}

/** A tree to which entries can be appended. */
export type GrowingTree = MerkleTree & Readonly<{ append: (entry: Uint8Array) => void }>

const HASH_BYTES = 32
const PAGE_HASHES = 4096

/** Stores the hashes of one level in pages. A separate array for each hash would need five times the memory. */
const hashList = () => {
  const pages: Uint8Array[] = []
  let length = 0
  const at = (index: number): Uint8Array => {
    const begin = (index % PAGE_HASHES) * HASH_BYTES
    const page = pages[Math.floor(index / PAGE_HASHES)]
    invariant(page !== undefined, 'the level has this hash')
    return page.subarray(begin, begin + HASH_BYTES)
  }
  const push = (hash: Uint8Array): number => {
    if (length % PAGE_HASHES === 0) pages.push(new Uint8Array(PAGE_HASHES * HASH_BYTES))
    at(length).set(hash)
    return (length += 1)
  }
  return { at, push, length: () => length }
}

/** Stores the hashes of all complete subtrees (64 bytes per entry), but not the entries. */
export const merkleTree = (sha256: Sha256, entries: Iterable<Uint8Array> = []): GrowingTree => {
  const levels: Array<ReturnType<typeof hashList>> = []
  const size = (): number => levels[0]?.length() ?? 0

  const append = (entry: Uint8Array): void => {
    for (let level = 0, hash = leafHash(sha256, entry); ; level += 1) {
      const hashes = (levels[level] ??= hashList())
      const count = hashes.push(hash)
      if (count % 2 === 1) return
      hash = nodeHash(sha256, hashes.at(count - 2), hash)
    }
  }
  for (const entry of entries) append(entry)

  const subtrees: MerkleTree['subtrees'] = (level, from, to) => {
    const hashes = levels[level]
    if (hashes === undefined) return []
    return Array.from({ length: Math.min(to, hashes.length()) - from }, (_, i) => hashes.at(from + i))
  }

  /** The hash of the entries from `from` up to `to` (exclusive). */
  const hashOf = (from: number, to: number): Uint8Array => {
    const count = to - from
    if (count === 0) return sha256(new Uint8Array(0))
    const level = Math.log2(count)
    const [whole] = Number.isInteger(level) && from % count === 0 ? subtrees(level, from / count, to / count) : []
    if (whole !== undefined) return whole
    const middle = from + splitOf(count)
    return nodeHash(sha256, hashOf(from, middle), hashOf(middle, to))
  }

  const path = (index: number, from: number, to: number): ReadonlyArray<Uint8Array> => {
    if (to - from === 1) return []
    const middle = from + splitOf(to - from)
    return index < middle
      ? [...path(index, from, middle), hashOf(middle, to)]
      : [...path(index, middle, to), hashOf(from, middle)]
  }

  /** `isKnown`: the verifier has the older tree's root, and it is this subtree's hash. */
  const consistency = (older: number, from: number, to: number, isKnown: boolean): ReadonlyArray<Uint8Array> => {
    if (older === to) return isKnown ? [] : [hashOf(from, to)]
    const middle = from + splitOf(to - from)
    return older <= middle
      ? [...consistency(older, from, middle, isKnown), hashOf(middle, to)]
      : [...consistency(older, middle, to, false), hashOf(from, middle)]
  }

  return {
    get size() {
      return size()
    },
    append,
    subtrees,
    rootAt: (at) => {
      invariant(at <= size(), 'the tree had this size')
      return hashOf(0, at)
    },
    inclusionProof: (index, at) => {
      invariant(index < at && at <= size(), 'the entry is in the tree of this size')
      return path(index, 0, at)
    },
    consistencyProof: (older, newer) => {
      invariant(older <= newer && newer <= size(), 'the tree had both sizes, in this order')
      return older === 0 ? [] : consistency(older, 0, newer, true)
    },
  }
}
