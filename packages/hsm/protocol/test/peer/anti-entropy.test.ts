import test from 'ava'
import { toBase64 } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import { keyTable, type KeyRecord, rootDigest, signed, tombstoneOf, writeStamp } from '@hsmlab/domain/hsm'
import { plainRecord, sampleLineage } from '@hsmlab/domain/arbitrary'
import { PEER_MESSAGE_SIZE_MAX } from '../../src/index.ts'
import { handleAt, pull, putAll, records, unsignedRecords } from './peers.ts'

const { hmac } = sampleLineage
const many = unsignedRecords(16_666)
const OTHER_MAC = toBase64(new Uint8Array(32).fill(0xff))
const stamp = writeStamp({ micros: 1, counter: 0, hsmId: 'hsm-aaaaaaaaaaa' as HsmId })

test('two HSMs with the same keys finish a round in one request', (t) => {
  const { messages, largest, fetched } = pull(keyTable(many), keyTable(many))
  t.is(messages, 2)
  t.true(largest < 300)
  t.is(fetched, 0)
})

test('one missing key out of 16,666 is fetched in three requests', (t) => {
  const [missing] = records(1)
  const mine = keyTable(many.slice(1))
  const theirs = keyTable([...many.slice(1), ...(missing === undefined ? [] : [missing])])
  const { messages, bytes, fetched } = pull(mine, theirs)
  t.is(messages, 6)
  t.is(fetched, 1)
  t.true(bytes < 20_000)
  t.deepEqual(rootDigest(mine.digest()), rootDigest(theirs.digest()))
})

test('five differing keys out of 16,666 are fetched in three requests and under 25 kB', (t) => {
  const fresh = records(160).filter((_, i) => i % 33 === 0)
  const handles = new Set(fresh.map(({ handle }) => handle))
  const common = many.filter(({ handle }) => !handles.has(handle))
  const mine = keyTable(common)
  const { messages, bytes, fetched } = pull(mine, keyTable([...common, ...fresh]))
  t.is(fetched, 5)
  t.is(messages, 6)
  t.true(bytes < 25_000, `${bytes} bytes`)
})

test('an empty HSM fetches all entries, in messages within the size limit of the bus', (t) => {
  const mine = keyTable()
  const theirs = keyTable(many)
  const { messages, largest, fetched } = pull(mine, theirs, putAll)
  t.is(fetched, 16_666)
  t.true(messages > 6)
  t.true(largest <= PEER_MESSAGE_SIZE_MAX)
  t.deepEqual(mine.digest(), theirs.digest())
})

test('a table too large for one listing is listed in several pages', (t) => {
  const entries = unsignedRecords(60_000)
  const theirs = keyTable(entries)
  // Newer generations under all handles but one: everything differs, and one entry is wanted.
  const mine = keyTable(entries.slice(1).map((entry) => ({ ...entry, generation: 2, mac: OTHER_MAC })))
  const { messages, largest, fetched } = pull(mine, theirs, putAll)
  t.is(fetched, 1)
  t.is(messages, 2 + 3 * 2 + 2)
  t.true(largest <= PEER_MESSAGE_SIZE_MAX)
})

const withSealed = (counter: number, bytes: number): KeyRecord =>
  signed<KeyRecord>(hmac, { ...plainRecord(handleAt(counter)), sealed: toBase64(new Uint8Array(bytes)) })

test('entries that do not fit into one message are sent in several messages', (t) => {
  const mine = keyTable()
  const theirs = keyTable([1, 2, 3].map((counter) => withSealed(counter, 400_000)))
  const { fetched, largest } = pull(mine, theirs)
  t.is(fetched, 3)
  t.true(largest <= PEER_MESSAGE_SIZE_MAX)
  t.deepEqual(mine.digest(), theirs.digest())
})

test('an entry too large for any message does not block the other entries', (t) => {
  const mine = keyTable()
  const theirs = keyTable([withSealed(1, 10), withSealed(2, 700_000), withSealed(3, 10)])
  t.is(pull(mine, theirs).fetched, 2)
  t.true(mine.get(handleAt(1)) !== undefined && mine.get(handleAt(3)) !== undefined)
})

test('a deletion replicates like a key, and no entry is fetched twice', (t) => {
  const key = plainRecord(handleAt(1))
  const mine = keyTable([key])
  const theirs = keyTable([tombstoneOf(hmac, key, stamp)])
  t.is(pull(mine, theirs).fetched, 1)
  t.deepEqual(mine.digest(), theirs.digest())
  t.is(pull(mine, theirs).messages, 2)
})

test('entries that only this HSM has are not requested, because the peer runs its own round', (t) => {
  const key = plainRecord(handleAt(1))
  const newer = signed<KeyRecord>(hmac, { ...key, generation: 2 })
  t.is(pull(keyTable([key]), keyTable()).fetched, 0)
  t.is(pull(keyTable([newer]), keyTable([key])).fetched, 0)
})
