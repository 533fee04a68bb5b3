import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { createHash, createHmac } from 'node:crypto'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { KeyHandle } from '@hsmlab/domain'
import { payloadOf, recordKey } from '@hsmlab/event-store'
import { interfering } from '@hsmlab/event-store/testing'
import { rejection } from '@hsmlab/pkcs11'
import type { Disk, DiskReplacement } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import type { UseEvent } from '../src/key-uses/events.ts'
import { type Count, type KeyUses, openKeyUses, useFacts } from '../src/key-uses/index.ts'
import { DISCLOSURE_MILLIS_MAX } from '../src/key-uses/key-uses.ts'
import { DUE_MILLIS, OPEN_COUNTS_MAX, REASON_LENGTH_MAX, REASONS_MAX } from '../src/key-uses/open-counts.ts'
import { MISSES_PER_USER_MAX } from '../src/key-uses/open-misses.ts'
import { openRequests, REFUSALS_PER_USER_MAX } from '../src/key-uses/open-requests.ts'

const primitives = {
  sha256: (bytes: Uint8Array) => new Uint8Array(createHash('sha256').update(bytes).digest()),
  hmacSha256: (key: Uint8Array, bytes: Uint8Array) => new Uint8Array(createHmac('sha256', key).update(bytes).digest()),
}
const WHO = { clusterId: 'cluster-aaaaaaaaaaa', user: 'user1', program: 'signer' }
const MINUTE_MICROS = 60_000_000

const right = <A>(answer: E.Either<unknown, A>): A => {
  if (E.isLeft(answer)) throw new Error(JSON.stringify(answer.left))
  return answer.right
}

/** Creates a test machine whose disk persists when the log is reopened. */
const machine = () => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const faults = { isLow: false, isFull: false, headFileFailures: 0, stall: Promise.resolve() }
  let [present, next] = [memoryDisk(), memoryDisk()]
  const disk: Disk = {
    open: (create) => present.open(create),
    nvram: {
      read: () => present.nvram.read(),
      write: async (cell) =>
        faults.headFileFailures-- > 0
          ? E.left({ _tag: 'StoreFull' })
          : faults.stall.then(() => present.nvram.write(cell)),
    },
  }
  const replacement: DiskReplacement = {
    begin: async () => E.right({ disk: (next = memoryDisk()), keptIn: '/kept' }),
    salvage: async () => E.right({ files: [], isCellNewest: true }),
    finish: async () => E.right(void (present = next)),
    recover: async () => E.right(undefined),
  }
  const space = { isLow: () => faults.isLow, keepReserve: () => undefined, releaseReserve: () => undefined }
  const fillable = interfering(disk, () => (faults.isFull ? { _tag: 'StoreFull' } : undefined))
  const env = { clock, logger: memoryLogger(), primitives, disk: fillable, replacement, space }
  let marked: number | undefined
  const set = async (sinceMicros: number): Promise<void> => void (marked ??= sinceMicros)
  const remove = async (): Promise<void> => void (marked = undefined)
  const open = (create = false): Promise<KeyUses> =>
    openKeyUses({ ...env, create }, new Uint8Array(32), { leftSinceMicros: marked, set, remove })
  const removeRecords = async (...positions: ReadonlyArray<number>): Promise<void> => {
    const store = right(await disk.open(false))
    await store.batch(positions.map((position) => ({ type: 'del', key: recordKey(position) })))
    await store.close()
  }
  return { clock, faults, open, removeRecords }
}

const eventsOf = async (uses: KeyUses): Promise<ReadonlyArray<UseEvent>> => {
  const events: UseEvent[] = []
  const { store } = right(uses.log())
  right(await store.read(0, Infinity, (_, record) => void events.push(right(useFacts.decode(payloadOf(record))).event)))
  return events
}

const countsOf = async (uses: KeyUses): Promise<ReadonlyArray<Count>> =>
  (await eventsOf(uses)).flatMap((event) => (event.type === 'KeyUsed' ? [event] : []))

test('uses are counted by key, user, program and operation, and are on the disk two seconds later', async (t) => {
  const { clock, open } = machine()
  const uses = await open(true)
  const [first, second, other] = [WHO, WHO, { ...WHO, user: 'user2' }].map(uses.counter.of)
  for (const count of [first, first, second, other]) count?.('sign', 7, undefined)
  first?.('verify', 7, undefined)
  first?.('sign', 8, undefined)
  await clock.advance(DUE_MILLIS - 1)
  t.deepEqual(await eventsOf(uses), [{ type: 'RecordingBegan' }])
  await clock.advance(1)
  t.deepEqual(
    (await countsOf(uses)).map(({ user, operation, handle, count }) => `${user} ${operation} ${handle} ${count}`),
    ['user1 sign 7 3', 'user2 sign 7 1', 'user1 verify 7 1', 'user1 sign 8 1'],
  )
})

test('without uses no timer runs, and nothing is written', async (t) => {
  const { clock, open } = machine()
  const uses = await open(true)
  t.is(clock.pending(), 0)
  uses.counter.of(WHO)('sign', 7, undefined)
  await uses.flush()
  await uses.flush()
  t.deepEqual([clock.pending(), (await eventsOf(uses)).length], [0, 2])
})

test('a use is counted in the minute in which it happened', async (t) => {
  const { clock, open } = machine()
  const start = clock.wallMicros()
  const uses = await open(true)
  const count = uses.counter.of(WHO)
  await clock.advance(59_900)
  count('sign', 7, undefined)
  await clock.advance(200)
  count('sign', 7, undefined)
  await uses.flush()
  t.deepEqual(
    (await countsOf(uses)).map(({ minuteMicros }) => minuteMicros - start),
    [0, MINUTE_MICROS],
  )
})

test('a count has the times of its first and its last use, and a flush begins a new count', async (t) => {
  const { clock, open } = machine()
  const start = clock.wallMicros()
  const uses = await open(true)
  const count = uses.counter.of(WHO)
  for (const millis of [100, 200, 300]) {
    await clock.advance(millis)
    count('sign', 7, undefined)
  }
  await uses.flush()
  count('sign', 7, undefined)
  await uses.flush()
  t.like(await countsOf(uses), [
    { count: 3, firstMicros: start + 100_000, lastMicros: start + 600_000 },
    { count: 1, firstMicros: start + 600_000, lastMicros: start + 600_000 },
  ])
})

const labelled = (label: string) => ({ attributes: { CKA_LABEL: toBase64(utf8Bytes(label)) } })

test('searches without a result are counted if they name a key that can be hidden', async (t) => {
  const { clock, open } = machine()
  const start = clock.wallMicros()
  const uses = await open(true)
  const miss = uses.counter.missesOf(WHO)
  miss('find', labelled('orders'))
  await clock.advance(100)
  miss('find', labelled('orders'))
  miss('find', { attributes: { CKA_CLASS: 'CKO_PRIVATE_KEY' } })
  miss('find', { attributes: { ...labelled('orders').attributes, CKA_CLASS: 'CKO_CERTIFICATE' } })
  miss('find', labelled('x'.repeat(1000)))
  await clock.advance(DUE_MILLIS)
  const times = { firstMicros: start, lastMicros: start + 100_000 }
  t.deepEqual((await eventsOf(uses)).slice(1), [
    { type: 'KeyNotFound', ...WHO, ...times, operation: 'find', label: 'b3JkZXJz', count: 2 },
  ])
})

test('many different misses of one user are limited, are no loss, and leave room for other users', async (t) => {
  const uses = await machine().open(true)
  for (let key = 0; key < 1000; key += 1) uses.counter.missesOf(WHO)('find', labelled(`key-${key}`))
  uses.counter.missesOf({ ...WHO, user: 'user2' })('find', labelled('orders'))
  await uses.flush()
  const events = await eventsOf(uses)
  t.deepEqual([events.length, uses.problems()], [MISSES_PER_USER_MAX + 2, []])
  t.like(events.at(-1), { user: 'user2' })
})

test('stopping writes the pending counts', async (t) => {
  const { clock, open } = machine()
  const uses = await open(true)
  uses.counter.of(WHO)('sign', 7, undefined)
  await uses.close()
  t.is(clock.pending(), 0)
  t.like(await countsOf(await open()), [{ handle: 7, count: 1 }])
})

test('all refusals are counted, but only a few reasons of limited length are kept', async (t) => {
  const uses = await machine().open(true)
  const count = uses.counter.of(WHO)
  for (let length = 0; length < 100; length += 1)
    count('sign', 7, rejection('CKR_DATA_LEN_RANGE', `${length} bytes ${'!'.repeat(900)}`))
  count('sign', 7, undefined)
  await uses.flush()
  t.deepEqual(
    (await countsOf(uses)).map((each) => [each.refusal?.reason.length, each.count]),
    [
      ...Array.from({ length: REASONS_MAX }, () => [REASON_LENGTH_MAX, 1]),
      ['Other reasons.'.length, 100 - REASONS_MAX],
      [undefined, 1],
    ],
  )
})

test('counts are buffered while the disk is full, and written later without another use', async (t) => {
  const { clock, faults, open } = machine()
  const uses = await open(true)
  faults.isLow = true
  for (let round = 0; round < 5; round += 1) {
    uses.counter.of(WHO)('sign', 7, undefined)
    await clock.advance(DUE_MILLIS)
  }
  t.like(uses.problems(), [{ log: 'key-uses', kind: 'disk-full' }])
  faults.isLow = false
  await clock.advance(DUE_MILLIS)
  t.deepEqual(
    (await countsOf(uses)).map(({ count }) => count),
    [1, 4],
  )
  t.deepEqual([uses.problems(), clock.pending()], [[], 0])
})

test('a write that failed after its records were stored is not repeated', async (t) => {
  const { clock, faults, open } = machine()
  const uses = await open(true)
  faults.headFileFailures = 1
  uses.counter.of(WHO)('sign', 7, undefined)
  await clock.advance(5 * DUE_MILLIS)
  t.deepEqual([(await countsOf(uses)).map(({ count }) => count), clock.pending()], [[1], 0])
})

test('stopping right after the disk recovers loses no counts', async (t) => {
  const { clock, faults, open } = machine()
  const uses = await open(true)
  faults.headFileFailures = Infinity
  for (const handle of [1, 2]) {
    uses.counter.of(WHO)('sign', handle, undefined)
    await clock.advance(10 * DUE_MILLIS)
  }
  faults.headFileFailures = 0
  await uses.close()
  t.deepEqual(
    (await countsOf(await open())).map(({ handle }) => handle),
    [1, 2],
  )
})

test('uses dropped at the memory limit are recorded as a loss', async (t) => {
  const uses = await machine().open(true)
  const count = uses.counter.of(WHO)
  for (let handle = 1; handle <= OPEN_COUNTS_MAX + 3; handle += 1) count('sign', handle, undefined)
  await uses.flush()
  t.is(right(uses.log()).store.durableHead().revision, OPEN_COUNTS_MAX + 2)
  t.regex(uses.problems()[0]?.message ?? '', /may be missing\.\n.* 3 uses found no room in memory/)
})

test('after damage, every intact count keeps its number and no number is reused', async (t) => {
  const { open, removeRecords } = machine()
  const before = await open(true)
  for (const handle of [1, 2, 3, 4]) before.counter.of(WHO)('sign', handle, undefined)
  await before.close()
  await removeRecords(0, 2, 4)
  const uses = await open()
  uses.counter.of(WHO)('sign', 6, undefined)
  await uses.flush()
  t.deepEqual(
    (await eventsOf(uses)).map((event) => (event.type === 'KeyUsed' ? event.handle : event.type)),
    ['CountingBegan', 1, 'RecordLost', 3, 'RecordLost', 'UsesLost', 'RecordingBegan', 6],
  )
  await uses.close()
  t.regex((await open()).problems()[0]?.message ?? '', /\(3 records lost\)\.\n.*\n.*kept in \/kept/)
})

test('a deleted log is recreated, and reports that its references have changed', async (t) => {
  const uses = await machine().open()
  t.regex(uses.problems()[0]?.message ?? '', /references from key-uses\/0 on name other records now/)
})

test("a flood of refusals adds few records, is counted whole, and hides neither a success nor another user's refusal", async (t) => {
  const uses = await machine().open(true)
  const denied = rejection('CKR_ACTION_PROHIBITED', 'Only the owner can delete a key.')
  for (let handle = 1; handle <= 10_000; handle += 1)
    uses.counter.record({ ...WHO, program: `p${handle}` }, { operation: 'delete', handle }, denied)
  uses.counter.record({ ...WHO, user: 'bob' }, { operation: 'delete', handle: 7 }, denied)
  await uses.counter.disclose(WHO, 7)
  const requests = (await eventsOf(uses)).flatMap((event) => (event.type === 'RequestMade' ? [event] : []))
  t.like(requests.slice(REFUSALS_PER_USER_MAX), [
    { operation: 'delete', isExcess: true, handle: undefined, count: 10_000 - REFUSALS_PER_USER_MAX },
    { user: 'bob', handle: 7, refusal: { code: 'CKR_ACTION_PROHIBITED' } },
    { operation: 'read in the clear', handle: 7, refusal: undefined, count: 1 },
  ])
  t.is(requests.length, REFUSALS_PER_USER_MAX + 3)
})

test('a log that does not say since when it has requests gets that record once', async (t) => {
  const { open, removeRecords } = machine()
  const first = await open(true)
  first.counter.of(WHO)('sign', 7, undefined)
  await first.close()
  await removeRecords(0)
  await (await open()).close()
  t.deepEqual(
    (await eventsOf(await open())).map(({ type }) => type),
    ['CountingBegan', 'KeyUsed', 'UsesLost', 'RecordingBegan'],
  )
})

test('the limits of refusals and misses spare repeated ones, and start again after each write', async (t) => {
  const uses = await machine().open(true)
  const attempt = (handle: number): void => {
    uses.counter.record(WHO, { operation: 'delete', handle }, rejection('CKR_ACTION_PROHIBITED', 'No.'))
    uses.counter.missesOf(WHO)('sign', { handle: handle as KeyHandle })
  }
  attempt(1)
  for (let handle = 1; handle <= Math.max(REFUSALS_PER_USER_MAX, MISSES_PER_USER_MAX); handle += 1) attempt(handle)
  attempt(1)
  await uses.flush()
  attempt(1000)
  await uses.flush()
  const events = await eventsOf(uses)
  const countsFor = (handle: number) =>
    events.flatMap((event) => ('handle' in event && event.handle === handle ? [event.count] : []))
  t.deepEqual(
    [countsFor(1), countsFor(1000)],
    [
      [3, 3],
      [1, 1],
    ],
  )
  t.false(events.some((event) => 'isExcess' in event))
})

test('each cluster, program, operation and return code has a count of its own', async (t) => {
  const uses = await machine().open(true)
  for (const who of [WHO, { ...WHO, clusterId: 'other' }, { ...WHO, program: 'other' }]) {
    const count = uses.counter.of(who)
    for (const operation of ['sign', 'verify', 'encrypt', 'decrypt', 'wrap', 'unwrap', 'derive'] as const) {
      count(operation, 1, rejection('CKR_DATA_INVALID', 'No.'))
      for (const handle of [1, 2]) count(operation, handle, undefined)
      count(operation, 1, rejection('CKR_DEVICE_ERROR', 'No.'))
      uses.counter.missesOf(who)(operation, { attributes: { CKA_ID: toBase64(Uint8Array.of(1)) } })
    }
  }
  uses.counter.missesOf(WHO)('find', { attributes: { ...labelled('visible').attributes, CKA_CLASS: 'CKO_PUBLIC_KEY' } })
  await uses.flush()
  t.deepEqual(
    (await eventsOf(uses)).slice(1).map((event) => 'count' in event && event.count),
    Array.from({ length: 3 * 7 * 5 }, () => 1),
  )
})

test('a repeated request is written without a flush, with its times and a subject of limited length', async (t) => {
  const { clock, open } = machine()
  const firstMicros = clock.wallMicros()
  const uses = await open(true)
  for (const millis of [100, DUE_MILLIS]) {
    uses.counter.record(
      WHO,
      { operation: 'share', subject: 'x'.repeat(1000) },
      rejection('CKR_ACTION_PROHIBITED', 'No.'),
    )
    await clock.advance(millis)
  }
  t.like((await eventsOf(uses))[1], {
    count: 2,
    firstMicros,
    lastMicros: firstMicros + 100_000,
    subject: 'x'.repeat(200),
  })
})

test('the period of a loss reaches from the last intact minute before it to the first intact record after it', async (t) => {
  const { clock, open, removeRecords } = machine()
  const start = clock.wallMicros()
  const before = await open(true)
  for (let minute = 0; minute < 7; minute += 1) {
    before.counter.of(WHO)('sign', 7, undefined)
    await clock.advance(60_000)
  }
  await before.close()
  await removeRecords(3, 5)
  const uses = await open()
  t.like((await eventsOf(uses)).at(-1), {
    records: 2,
    fromMicros: start + MINUTE_MICROS,
    toMicros: start + 5 * MINUTE_MICROS + DUE_MILLIS * 1000,
  })
  t.regex(uses.problems()[0]?.message ?? '', /between \S+00:01:00\S+ and \S+00:05:02/)
})

test('a locked log is not repaired, and gets the waiting counts when it is free', async (t) => {
  const { clock, open } = machine()
  const holder = await open(true)
  const uses = await open()
  uses.counter.of(WHO)('sign', 7, undefined)
  await clock.advance(2 * DUE_MILLIS)
  t.like(uses.problems(), [{ kind: 'not-writable' }])
  await holder.close()
  await clock.advance(DUE_MILLIS)
  t.deepEqual([(await countsOf(uses)).length, uses.problems()], [1, []])
})

test('at the memory limit, a new request is dropped and a known one is still counted', (t) => {
  const { add } = openRequests(virtualClock(), 2)
  t.deepEqual(
    [1, 2, 3, 1].map((handle) => add(WHO, { operation: 'read in the clear', handle }, { code: '', reason: '' })),
    [true, true, false, true],
  )
})

test('reads in the clear are on the disk when they are answered', async (t) => {
  const uses = await machine().open(true)
  const read = async (handle: number): Promise<void> => {
    t.is(await uses.counter.disclose(WHO, handle), undefined)
    t.true(right(uses.log()).store.durableHead().revision > handle)
  }
  await Promise.all([1, 2, 3].map(read))
  t.is((await eventsOf(uses)).length, 4)
})

test('a read fails on a full disk and after the stop, and is not recorded later', async (t) => {
  const { faults, open } = machine()
  const uses = await open(true)
  faults.isLow = true
  uses.counter.of(WHO)('sign', 7, undefined)
  t.like(await uses.counter.disclose(WHO, 7), { _tag: 'CKR_DEVICE_ERROR' })
  t.false(await uses.flush())
  // A stop writes the counts although space is low.
  await uses.close()
  t.like(await uses.counter.disclose(WHO, 7), { _tag: 'CKR_DEVICE_ERROR' })
  t.deepEqual(
    (await eventsOf(await open())).map(({ type }) => type),
    ['RecordingBegan', 'KeyUsed'],
  )
})

test('a read does not wait for a stalled disk for ever', async (t) => {
  const { clock, faults, open } = machine()
  const uses = await open(true)
  faults.stall = new Promise(() => undefined)
  const read = uses.counter.disclose(WHO, 7)
  await clock.advance(DISCLOSURE_MILLIS_MAX)
  t.regex((await read)?.message ?? '', /too slow/)
})

test('a stop with unwritten counts leaves one gap from the last write, even if the next run cannot record it', async (t) => {
  const { clock, faults, open } = machine()
  const uses = await open(true)
  uses.counter.of(WHO)('sign', 7, undefined)
  await clock.advance(DUE_MILLIS)
  const fromMicros = clock.wallMicros()
  faults.isFull = true
  uses.counter.of(WHO)('sign', 8, undefined)
  await clock.advance(DUE_MILLIS)
  await uses.close()
  await (await open()).close()
  faults.isFull = false
  await (await open()).close()
  const last = await open()
  t.deepEqual([(await eventsOf(last)).slice(2), last.problems()], [[{ type: 'StoppedUncleanly', fromMicros }], []])
})
