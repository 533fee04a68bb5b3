import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { BUCKET_COUNT, emptyDigest, type KeyEntry, keyTable, withEntry } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import { keyEntries, keyHandle } from '@hsmlab/domain/arbitrary'
import {
  decodeDigest,
  decodeFetched,
  decodeHandles,
  decodeListing,
  decodeListRequest,
  decodeTotal,
  encodeDigest,
  encodeEntry,
  encodeFetched,
  encodeHandles,
  encodeListing,
  encodeListRequest,
  encodeTotal,
  FETCH_HANDLES_MAX,
  LIST_START,
  LISTED_LEAF_SIZE,
} from '../../src/peer/bodies.ts'

const bucket = fc.integer({ min: 0, max: BUCKET_COUNT - 1 })
const rising = fc.uniqueArray(bucket).map((buckets) => buckets.sort((a, b) => a - b))
const decoders = [decodeTotal, decodeDigest, decodeFetched, decodeHandles, decodeListing, decodeListRequest]

testProp('a digest round-trips', [keyEntries(6)], (t, entries: ReadonlyArray<KeyEntry>) => {
  const digest = entries.reduce(withEntry, emptyDigest())
  t.deepEqual(decodeDigest(encodeDigest(digest)), digest)
})

testProp('a total round-trips', [keyEntries(6)], (t, entries: ReadonlyArray<KeyEntry>) => {
  const total = keyTable(entries).total()
  t.deepEqual(decodeTotal(encodeTotal(total)), total)
})

testProp('a list request round-trips', [rising, bucket, fc.maxSafeNat()], (t, buckets, at, handle) => {
  const request = { buckets, after: { bucket: at, handle } }
  t.deepEqual(decodeListRequest(encodeListRequest(request)), request)
})

const listed = fc.record({
  handle: keyHandle,
  generation: fc.maxSafeNat(),
  leaf: fc.uint8Array({ minLength: LISTED_LEAF_SIZE, maxLength: LISTED_LEAF_SIZE }),
})

testProp('a listing round-trips', [fc.array(listed), fc.boolean()], (t, entries, more) => {
  t.deepEqual(decodeListing(encodeListing({ listed: entries, more })), { listed: entries, more })
})

testProp('handles round-trip', [fc.array(keyHandle)], (t, handles) => {
  t.deepEqual(decodeHandles(encodeHandles(handles)), handles)
})

testProp('entries round-trip', [keyEntries(6), fc.nat(9)], (t, entries, answered) => {
  t.deepEqual(decodeFetched(encodeFetched(answered, entries.map(encodeEntry))), { answered, entries })
})

testProp('decoding random bytes never throws', [fc.uint8Array({ maxLength: 200 })], (t, bytes) => {
  for (const decode of decoders) t.notThrows(() => decode(bytes))
})

test('buckets that are not in ascending order are rejected', (t) => {
  for (const buckets of [
    [1, 1],
    [2, 1],
  ]) {
    t.is(decodeListRequest(encodeListRequest({ buckets, after: LIST_START })), undefined)
  }
})

test('a request with too many handles is rejected', (t) => {
  const handles = Array.from({ length: FETCH_HANDLES_MAX + 1 }, (_, i) => (i + 1) as KeyHandle)
  t.is(decodeHandles(encodeHandles(handles)), undefined)
  t.is(decodeHandles(encodeHandles(handles.slice(1)))?.length, FETCH_HANDLES_MAX)
})

test('a response is rejected if an entry is not JSON, or is neither a key nor a tombstone', (t) => {
  for (const text of ['{}', 'null', '{"handle":0}', '{', '\u00ff']) {
    t.is(decodeFetched(encodeFetched(1, [new TextEncoder().encode(text)])), undefined)
  }
})
