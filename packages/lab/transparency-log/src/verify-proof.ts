import { equalBytes } from '@hsmlab/base'
import { nodeHash, type Sha256 } from './merkle-tree.ts'

const half = (value: number): number => Math.floor(value / 2)
const isOdd = (value: number): boolean => value % 2 === 1

/** The head of a tree: its number of entries and its root hash. */
export type TreeHead = Readonly<{ size: number; root: Uint8Array }>

/** Whether the entry with this leaf hash is number `index` of the tree (RFC 9162 §2.1.3.2). */
export const isIncluded = (
  sha256: Sha256,
  leaf: Uint8Array,
  index: number,
  { size, root }: TreeHead,
  proof: ReadonlyArray<Uint8Array>,
): boolean => {
  if (index >= size) return false
  let place = index
  let last = size - 1
  let hash = leaf
  for (const neighbour of proof) {
    if (last === 0) return false
    if (isOdd(place) || place === last) {
      hash = nodeHash(sha256, neighbour, hash)
      while (!isOdd(place) && place !== 0) {
        place = half(place)
        last = half(last)
      }
    } else {
      hash = nodeHash(sha256, hash, neighbour)
    }
    place = half(place)
    last = half(last)
  }
  return last === 0 && equalBytes(hash, root)
}

const isPowerOfTwo = (value: number): boolean => Number.isInteger(Math.log2(value))

/** Whether the newer tree begins with all entries of the older one, unchanged (RFC 9162 §2.1.4.2). */
export const isConsistent = (
  sha256: Sha256,
  older: TreeHead,
  newer: TreeHead,
  proof: ReadonlyArray<Uint8Array>,
): boolean => {
  if (older.size > newer.size) return false
  if (older.size === newer.size) return proof.length === 0 && equalBytes(older.root, newer.root)
  if (older.size === 0) return proof.length === 0
  const [first, ...others] = isPowerOfTwo(older.size) ? [older.root, ...proof] : proof
  if (first === undefined) return false
  let place = older.size - 1
  let last = newer.size - 1
  while (isOdd(place)) {
    place = half(place)
    last = half(last)
  }
  let olderHash = first
  let newerHash = first
  for (const neighbour of others) {
    if (last === 0) return false
    if (isOdd(place) || place === last) {
      olderHash = nodeHash(sha256, neighbour, olderHash)
      newerHash = nodeHash(sha256, neighbour, newerHash)
      while (!isOdd(place) && place !== 0) {
        place = half(place)
        last = half(last)
      }
    } else {
      newerHash = nodeHash(sha256, newerHash, neighbour)
    }
    place = half(place)
    last = half(last)
  }
  return last === 0 && equalBytes(olderHash, older.root) && equalBytes(newerHash, newer.root)
}
