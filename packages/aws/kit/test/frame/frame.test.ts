import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { recordKey, salvageState, writeLog } from '@hsmlab/event-store'
import type { Disk } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { foldOf, logMacKey, openService } from '../../src/index.ts'
import { notesWorld, written } from './notes.ts'

const many = (count: number) => Array.from({ length: count }, (_, at) => written(`note ${at % 10}`))

const flipBit = async (disk: Disk, position: number): Promise<void> => {
  const store = await disk.open(false)
  if (E.isLeft(store)) throw new Error(store.left._tag)
  const record = await store.right.get(recordKey(position))
  const value = Uint8Array.from((E.isRight(record) && record.right) || [])
  value[value.length - 5]! ^= 1
  await store.right.batch([{ type: 'put', key: recordKey(position), value }])
  await store.right.close()
}

test('a start folds only the records after the newest snapshot', async (t) => {
  const world = notesWorld()
  const first = await world.open()
  await first.record(...many(2000))
  await first.record(written('last'))
  await first.close()
  const second = await world.open()
  t.is(second.seen.evolved, 1)
  t.deepEqual(second.log.state(), first.log.state())
  await second.close()
})

test('a snapshot of another state version is ignored', async (t) => {
  const world = notesWorld()
  const first = await world.open()
  await first.record(...many(1000))
  await first.close()
  const second = await world.open(2)
  t.is(second.seen.evolved, 1000)
  await second.close()
  t.is((await world.open(2)).seen.evolved, 0)
})

test('damage before the snapshot is detected in the background, and the service keeps running', async (t) => {
  const world = notesWorld()
  const first = await world.open()
  await first.record(...many(1000))
  await first.close()
  await flipBit(world.disk, 700)
  const second = await world.open()
  await world.clock.advance(5000)
  t.deepEqual(second.log.trouble(), {
    kind: 'history-damaged',
    cause: { _tag: 'LogDamaged', position: 700, what: 'mac' },
  })
  t.is(await second.record(written('more')), 'done')
})

test('a service with a damaged log refuses calls with a hint, and removes no file', async (t) => {
  const world = notesWorld()
  const first = await world.open()
  await first.record(written('a'), written('b'))
  await first.close()
  await flipBit(world.disk, 0)
  const second = await world.open()
  t.regex((await second.list()) as string, /^Notes is stopped\. .* record 0 was altered.*: hsmlab repair notes --stop$/)
  t.like(second.seen, { swept: 0, started: 0 })
  t.like(first.seen, { swept: 1, started: 1 })
})

test('a salvage keeps the intact records, except those that depend on a lost record', async (t) => {
  const world = notesWorld()
  const first = await world.open()
  await first.record(written('a'), written('b'), { type: 'NoteRenewed', name: 'b' }, written('c'))
  await first.close()
  await flipBit(world.disk, 1)
  const { engine: primitives, rootKey } = world.env
  const owner = { identity: 'notes', macKey: logMacKey(primitives, rootKey, 'notes') }
  const env = {
    disk: world.disk,
    primitives,
    replacement: { salvage: async () => E.right({ files: [], isCellNewest: true }) },
  }
  const salvaged = await salvageState(env, { ...owner, fold: foldOf(first.definition) })
  if (E.isLeft(salvaged)) return t.fail(salvaged.left._tag)
  t.like(salvaged.right, { lost: 1, dropped: 1 })
  const disk = memoryDisk()
  t.true(E.isRight(await writeLog({ disk, primitives }, owner, salvaged.right.payloads)))
  const repaired = await openService(first.definition, world.env, { disk, create: false })
  t.deepEqual(E.isRight(repaired) && [...repaired.right.log.state().keys()], ['a', 'c'])
})

for (const [failing, afterwards] of [
  ['batch', ['a']],
  ['head', ['a', 'b']],
] as const) {
  test(`after a failed write of the ${failing}, reads show the confirmed records until the log is open again`, async (t) => {
    const world = notesWorld()
    const notes = await world.open()
    await notes.record(written('a'))
    world.faults.failing = failing
    t.regex(await notes.record(written('b')), /may have happened/)
    await world.clock.advance(10_000)
    t.deepEqual(await notes.list(), { names: ['a'] })
    t.false(await notes.log.settled(), 'the failed write may still name a file')
    t.like(notes.log.trouble(), { kind: 'not-writable', cause: { _tag: 'StoreFull' } })
    world.faults.failing = undefined
    await world.clock.advance(10_000)
    t.deepEqual(await notes.list(), { names: [...afterwards] })
    t.is(notes.log.trouble(), undefined)
  })
}

test('when disk space is low, only deletions are written, using the reserve', async (t) => {
  const world = notesWorld()
  const notes = await world.open()
  await notes.record(written('a'), written('b'))
  t.true(world.faults.hasReserve)
  world.faults.isLow = true
  t.regex(await notes.record(written('c')), /changed nothing, because the disk is full/)
  t.true(world.faults.hasReserve)
  t.is(await notes.record({ type: 'NoteDeleted', name: 'a' }), 'done')
  t.false(world.faults.hasReserve)
  t.deepEqual(await notes.list(), { names: ['b'] })
  world.faults.isLow = false
  t.is(await notes.record(written('c')), 'done')
  t.true(world.faults.hasReserve)
})

test('a scheduled task runs at its date, even after a change has moved that date forward', async (t) => {
  const world = notesWorld()
  const notes = await world.open()
  await notes.record(written('late', world.env.now() + 5 * 3_600_000_000))
  await notes.record(written('soon', world.env.now() + 3_000_000))
  await world.clock.advance(2999)
  t.deepEqual(await notes.list(), { names: ['late', 'soon'] })
  await world.clock.advance(2)
  t.deepEqual(await notes.list(), { names: ['late'] })
  await world.clock.advance(5 * 3_600_000)
  t.deepEqual(await notes.list(), { names: [] })
  t.is(notes.seen.dueRuns, 2)
})

test('a scheduled task whose write fails is completed when the disk accepts writes again', async (t) => {
  const world = notesWorld()
  const notes = await world.open()
  await notes.record(written('a', world.env.now() + 1000))
  world.faults.failing = 'batch'
  await world.clock.advance(10_000)
  t.is(notes.seen.dueRuns, 1)
  world.faults.failing = undefined
  await world.clock.advance(10_000)
  t.deepEqual(await notes.list(), { names: [] })
})
