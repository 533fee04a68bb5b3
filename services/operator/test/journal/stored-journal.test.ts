import { createHash, createHmac } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { payloadOf, recordKey } from '@hsmlab/event-store'
import type { Disk, DiskReplacement } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { openOperatorLog, recordStop, type StoredJournal, type SeenOperator, storedJournal } from '../../src/index.ts'
import { recordRestored } from '../../src/journal/fault-records.ts'
import { type OperatorEvent, operatorFacts } from '../../src/journal/index.ts'

const primitives = {
  sha256: (bytes: Uint8Array) => new Uint8Array(createHash('sha256').update(bytes).digest()),
  hmacSha256: (key: Uint8Array, bytes: Uint8Array) => new Uint8Array(createHmac('sha256', key).update(bytes).digest()),
}
const FAULT = { fault: 'feed-down' } as const

const right = <A>(result: E.Either<unknown, A>): A => (result as E.Right<A>).right

const machine = () => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const [logger, faults] = [memoryLogger(), { isFull: false, hangs: false }]
  let [present, next] = [memoryDisk(), memoryDisk()]
  const disk: Disk = {
    open: (create) => present.open(create),
    nvram: {
      read: () => present.nvram.read(),
      write: async (cell) => {
        if (faults.hangs) await new Promise(() => undefined)
        return faults.isFull ? E.left({ _tag: 'StoreFull' }) : present.nvram.write(cell)
      },
    },
  }
  const replacement: DiskReplacement = {
    begin: async () => E.right({ disk: (next = memoryDisk()), keptIn: '/kept' }),
    salvage: async () => E.right({ files: [], isCellNewest: true }),
    finish: async () => E.right(void (present = next)),
    recover: async () => E.right(undefined),
  }
  const open = () => openOperatorLog({ clock, logger, primitives, disk, replacement, create: true }, new Uint8Array(32))
  const start = (more: { isReset?: boolean; predecessor?: SeenOperator } = {}) =>
    storedJournal({ clock, logger, open, isReset: false, ...more })
  const inject = (journal: StoredJournal, id: string) =>
    journal.record({ type: 'FaultInjected', id, fault: FAULT, source: 'command', fromMicros: clock.wallMicros() })
  return { clock, logger, faults, disk, start, inject }
}

const stored = async ({ owner }: StoredJournal) => {
  const events: OperatorEvent[] = []
  const read = await owner.readLog('operator', 0, Infinity, async (_, records) => {
    for (const record of records) events.push(right(operatorFacts.decode(payloadOf(record))).event)
    return true
  })
  return E.isLeft(read)
    ? read.left.code
    : events.map((event) => ('id' in event ? `${event.type} ${event.id}` : event.type))
}

test('a clean stop ends the faults, and the time until the next start is not observed', async (t) => {
  const { clock, start, inject } = machine()
  const first = start()
  inject(first, 'f1')
  await clock.advance(5000)
  const fromMicros = clock.wallMicros()
  recordStop(clock, first, true)
  await first.close()
  await clock.advance(60_000)
  const second = start()
  t.deepEqual(await stored(second), [
    'ObservationBegan',
    'FaultInjected f1',
    'FaultEnded f1',
    'OperatorStopped',
    'OperatorStarted',
  ])
  t.like(second.history(), { faults: [{ end: 'stopped', endedMicros: fromMicros }] })
  t.deepEqual(second.history().unobserved[1], { fromMicros, toMicros: clock.wallMicros(), isApart: false })
})

for (const hasWitness of [true, false]) {
  test(`after a kill ${hasWitness ? 'that a service has dated' : 'without a witness'}, no fault or outage stays open`, async (t) => {
    const { clock, start, inject } = machine()
    const first = start()
    const lastMicros = clock.wallMicros()
    inject(first, 'f1')
    const outage = { components: ['region'], summary: 'down', text: 'Down.', affected: [] }
    first.record({ type: 'OutageBegan', ...outage, fromMicros: lastMicros, earliestMicros: lastMicros })
    await clock.advance(5000)
    const killMicros = clock.wallMicros()
    await first.close()
    await clock.advance(5000)
    const second = start(hasWitness ? { predecessor: { startMicros: lastMicros, seenMicros: killMicros } } : {})
    await second.loaded()
    const { faults, outages, unobserved } = second.history()
    const beginning = hasWitness ? { fromMicros: killMicros } : { fromMicros: lastMicros, isStartUnknown: true }
    t.deepEqual(unobserved[1], { ...beginning, toMicros: clock.wallMicros(), isApart: hasWitness })
    t.like([...faults, ...outages], [{ end: 'restarted' }, { end: 'unobserved' }])
    t.true((await stored(second)).includes('OutageEnded'))
  })
}

test('an operator that was killed before it recorded its start does not shorten the absence', async (t) => {
  const { clock, start } = machine()
  const [first, fromMicros] = [start(), clock.wallMicros()]
  await first.loaded()
  await first.close()
  await clock.advance(20_000)
  const toMicros = clock.wallMicros()
  const third = start({ predecessor: { startMicros: toMicros - 10e6, seenMicros: toMicros - 5e6 } })
  await third.loaded()
  t.deepEqual(third.history().unobserved[1], { fromMicros, toMicros, isStartUnknown: true, isApart: true })
})

test("a start of the operator does not claim the end of Docker's faults", async (t) => {
  const { clock, logger, start, inject } = machine()
  const first = start()
  inject(first, 'f1')
  first.record({ type: 'FaultInjected', id: 'd1', fault: FAULT, source: 'docker', fromMicros: clock.wallMicros() })
  await first.close()
  await start().loaded()
  t.regex(JSON.stringify(logger.lines), /f1: feed-down, ended by this start.*d1: feed-down, end unknown/)
})

test('a reset records only the faults that differ from those of its checkpoint', async (t) => {
  const { clock, start, inject } = machine()
  const first = start()
  for (const id of ['f1', 'f2']) inject(first, id)
  await first.close()
  const second = start({ isReset: true })
  await second.loaded()
  recordRestored(
    clock,
    second,
    ['f2', 'f3'].map((id) => ({ id, fault: FAULT, text: 'feed-down', sinceMicros: 0 })),
  )
  t.deepEqual((await stored(second)).slice(3), ['FaultEnded f1', 'FaultInjected f3'])
})

for (const when of ['at the start', 'later']) {
  test(`events wait for a disk that is full ${when}, and are then stored once`, async (t) => {
    const { clock, faults, start, inject } = machine()
    faults.isFull = when === 'at the start'
    const journal = start()
    await clock.advance(100)
    faults.isFull = true
    for (const id of ['f1', 'f2']) {
      inject(journal, id)
      await clock.advance(3000)
    }
    t.is(journal.history().activeFaults.length, 2)
    t.like(journal.problems(), [{ log: 'operator', kind: 'disk-full' }])
    t.is(typeof (await stored(journal)), 'string', 'a reader does not get an incomplete log')
    faults.isFull = false
    await clock.advance(10_000)
    t.deepEqual(journal.problems(), [])
    t.deepEqual(await stored(journal), ['ObservationBegan', 'FaultInjected f1', 'FaultInjected f2'])
  })
}

test('a disk that hangs holds up a reader and the stop for two seconds at most', async (t) => {
  const { clock, logger, faults, start, inject } = machine()
  faults.hangs = true
  const journal = start()
  inject(journal, 'f1')
  const [read] = await Promise.all([stored(journal), journal.loaded(), journal.close(), clock.advance(2000)])
  t.is(read, 'LogUnavailable')
  t.like(logger.lines.at(-1), { level: 'error', fields: { events: 1 } })
})

test('events beyond the limit of the queue are recorded as lost', async (t) => {
  const { clock, faults, start } = machine()
  faults.isFull = true
  const journal = start()
  for (let count = 0; count < 10_002; count += 1)
    journal.record({ type: 'OperatorStalled', fromMicros: 1, toMicros: 2 })
  await clock.advance(100)
  faults.isFull = false
  await clock.advance(3000)
  t.is((await stored(journal)).at(-1), 'RecordsLost')
  t.regex(journal.problems()[0]!.message, /2 events found no room/)
})

test('a damaged log keeps its intact records at their positions, and records the loss', async (t) => {
  const { disk, start, inject } = machine()
  const first = start()
  for (const id of ['f1', 'f2']) inject(first, id)
  await first.close()
  const store = right(await disk.open(false))
  await store.batch([{ type: 'del', key: recordKey(1) }])
  await store.close()
  const second = start()
  t.deepEqual((await stored(second)).slice(1, 5), ['RecordLost', 'FaultInjected f2', 'RecordsLost', 'OperatorStarted'])
  t.like(second.problems(), [{ kind: 'history-damaged' }])
})

test('an idle journal writes nothing, and each event gets one log line', async (t) => {
  const { clock, logger, start, inject } = machine()
  const journal = start()
  inject(journal, 'f1')
  await clock.advance(3_600_000)
  t.is((await stored(journal)).length, 2)
  t.deepEqual(
    logger.lines.map(({ message }) => message),
    ['fault f1: feed-down, injected by a command'],
  )
})
