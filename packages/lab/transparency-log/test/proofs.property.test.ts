import { createHash } from 'node:crypto'
import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  entriesOf,
  inclusionProofText,
  isConsistent,
  isIncluded,
  leafHash,
  merkleTree,
  parseProof,
  entryBundler,
  hashTilesSince,
} from '../src/index.ts'
import type { TreeHead } from '../src/verify-proof.ts'

const RUNS = { numRuns: 150 }

const sha256 = (bytes: Uint8Array): Uint8Array => createHash('sha256').update(bytes).digest()
const entries = Array.from({ length: 1200 }, (_, index) => Buffer.from(`record ${index}`))
const tree = merkleTree(sha256, entries)
const headAt = (size: number): TreeHead => ({ size, root: tree.rootAt(size) })
const leafOf = (index: number): Uint8Array => leafHash(sha256, entries[index] ?? Buffer.from(''))

/** Two sizes of the tree, the smaller first. Small trees cover the edge cases. */
const sizes = fc
  .oneof(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: entries.length }))
  .chain((newer) => fc.tuple(fc.integer({ min: 1, max: newer }), fc.constant(newer)))

const altered = (hashes: ReadonlyArray<Uint8Array>, place: number): ReadonlyArray<Uint8Array> =>
  hashes.map((hash, i) => (i === place % hashes.length ? sha256(hash) : hash))

testProp(
  'an inclusion proof verifies for its entry at every tree size, and for no other entry',
  [sizes],
  (t, [number, size]) => {
    const index = number - 1
    const proof = tree.inclusionProof(index, size)
    t.true(isIncluded(sha256, leafOf(index), index, headAt(size), proof))
    t.false(isIncluded(sha256, leafOf(index + 1), index, headAt(size), proof))
    t.false(isIncluded(sha256, leafOf(index), index + 1, headAt(size), proof))
    t.false(isIncluded(sha256, leafOf(index), index, headAt(size), [...proof, leafOf(0)]))
    if (proof.length > 0) t.false(isIncluded(sha256, leafOf(index), index, headAt(size), altered(proof, index)))
  },
  RUNS,
)

testProp(
  'a consistency proof verifies against every earlier tree, and against no other tree',
  [sizes],
  (t, [older, newer]) => {
    const proof = tree.consistencyProof(older, newer)
    t.true(isConsistent(sha256, headAt(older), headAt(newer), proof))
    const rewritten = { size: older, root: sha256(tree.rootAt(older)) }
    t.false(isConsistent(sha256, rewritten, headAt(newer), proof))
    if (proof.length > 0) t.false(isConsistent(sha256, headAt(older), headAt(newer), altered(proof, older)))
  },
  RUNS,
)

testProp(
  'the files of a log that grew in steps hold all its entries and hashes',
  [sizes],
  (t, [older, newer]) => {
    const filesOf = (size: number, before: number) => {
      const bundler = entryBundler(size, before)
      const bundles = entries.flatMap((entry, index) => bundler(entry, index) ?? [])
      return [...bundles, ...hashTilesSince(merkleTree(sha256, entries.slice(0, size)), before)]
    }
    const files = [...filesOf(older, 0), ...filesOf(newer, older)]
    const whole = new Map(filesOf(newer, 0).map(({ path, content }) => [path, content]))
    const kept = new Map(files.map(({ path, content }) => [path, content]))
    for (const [path, content] of whole) t.deepEqual(kept.get(path), content, path)
    const bundles = [...whole].filter(([path]) => path.startsWith('tile/entries/'))
    t.is(bundles.flatMap(([, content]) => entriesOf(content) ?? []).length, newer)
  },
  { ...RUNS, numRuns: 15 },
)

testProp(
  'the proof parser never throws on arbitrary text',
  [fc.string({ unit: 'binary' })],
  (t, noise) => {
    t.true(E.isLeft(parseProof(noise)))
    const proof = inclusionProofText({ index: 1, hashes: [leafOf(1)], extra: leafOf(0), checkpoint: noise })
    t.true(E.isLeft(parseProof(proof)))
  },
  RUNS,
)
