import { fc, testProp } from '@fast-check/ava'
import { canonicalJson } from '@hsmlab/base'
import { certificatesOfOneHandle } from '../arbitrary/entries.ts'
import { convergedKey, isKey, isTombstone, type KeyEntry, macHolds, mergeEntry } from '../../src/hsm/index.ts'
import { entriesOfOneHandle, sampleLineage } from '../arbitrary/index.ts'

/** Replicas of one key or of one certificate. */
const copiesOfOne = (count: number) => fc.oneof(entriesOfOneHandle(count), certificatesOfOneHandle(count))

/** Merges `theirs` into `mine`. The generated replicas have one key for each generation, so none is refused. */
const join = (mine: KeyEntry | undefined, theirs: KeyEntry): KeyEntry => {
  const merge = mergeEntry(mine, theirs, sampleLineage)
  if (merge.kind === 'changed') return merge.entry
  if (mine === undefined || merge.kind === 'refused') throw new Error(`no entry: ${canonicalJson(merge)}`)
  return mine
}

const joinAll = (entries: ReadonlyArray<KeyEntry>): KeyEntry | undefined =>
  entries.reduce<KeyEntry | undefined>((mine, theirs) => join(mine, theirs), undefined)

testProp('merging is commutative', [copiesOfOne(2)], (t, entries) => {
  const [a, b] = entries as [KeyEntry, KeyEntry]
  t.is(canonicalJson(join(a, b)), canonicalJson(join(b, a)))
})

testProp('merging is associative', [copiesOfOne(3)], (t, entries) => {
  const [a, b, c] = entries as [KeyEntry, KeyEntry, KeyEntry]
  t.is(canonicalJson(join(join(a, b), c)), canonicalJson(join(a, join(b, c))))
})

testProp('merging is idempotent', [copiesOfOne(2)], (t, entries) => {
  const [a, b] = entries as [KeyEntry, KeyEntry]
  t.deepEqual(mergeEntry(a, a, sampleLineage), { kind: 'unchanged' })
  t.deepEqual(mergeEntry(join(a, b), b, sampleLineage), { kind: 'unchanged' })
})

testProp(
  'many replicas merge to the same bytes in any order, with or without repetition',
  [
    copiesOfOne(6).chain((entries) =>
      fc.tuple(fc.constant(entries), fc.shuffledSubarray([...entries, ...entries], { minLength: 12 })),
    ),
  ],
  (t, [entries, shuffled]) => {
    t.is(canonicalJson(joinAll(entries) ?? null), canonicalJson(joinAll(shuffled) ?? null))
  },
)

testProp('a reader without the masking key gets the same key as the HSMs', [entriesOfOneHandle(4)], (t, entries) => {
  const joined = joinAll(entries)
  t.deepEqual({ ...convergedKey(entries), mac: '' }, { ...(joined && isKey(joined) && joined), mac: '' })
})

testProp('a merged entry has a valid MAC', [copiesOfOne(3)], (t, entries) => {
  const joined = joinAll(entries)
  t.true(joined !== undefined && macHolds(sampleLineage.hmac, joined))
})

testProp('a tombstone wins over every replica of its own and older generations', [copiesOfOne(6)], (t, entries) => {
  const joined = joinAll(entries)
  const deleted = Math.max(0, ...entries.filter(isTombstone).map(({ generation }) => generation))
  t.true(joined !== undefined && (isTombstone(joined) || joined.generation > deleted))
})

testProp('one-way attributes never revert', [entriesOfOneHandle(4)], (t, entries) => {
  const joined = joinAll(entries)
  fc.pre(joined !== undefined && isKey(joined))
  const copies = entries.flatMap((each) => (isKey(each) && each.generation === joined.generation ? [each] : []))
  t.is(
    joined.mutable.CKA_EXTRACTABLE,
    copies.every(({ mutable }) => mutable.CKA_EXTRACTABLE),
  )
  t.is(
    joined.mutable.CKA_MODIFIABLE,
    copies.every(({ mutable }) => mutable.CKA_MODIFIABLE),
  )
  t.is(
    joined.mutable.CKA_WRAP_WITH_TRUSTED,
    copies.some(({ mutable }) => mutable.CKA_WRAP_WITH_TRUSTED),
  )
})
