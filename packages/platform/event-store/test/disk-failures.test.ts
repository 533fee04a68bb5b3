import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk, DiskReplacement, StoreFailure } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import type { EventStore } from '../src/event-store.ts'
import { writeGappedLog } from '../src/gapped-log.ts'
import { snapshotKey } from '../src/layout.ts'
import { inspectLog } from '../src/open-event-store.ts'
import { restoreLog } from '../src/restore-log.ts'
import { rollBackStore } from '../src/roll-back.ts'
import { salvageState } from '../src/salvage-state.ts'
import { writeLog } from '../src/write-log.ts'
import { type DiskCall, failing, gate, interfering, IO_ERROR, withEachFailure } from './faulty-disk.ts'
import { create, env, left, open, payload, primitives, reopen, right, texts } from './fixture.ts'
import { cellOf, diskWith, factText, OWNER, removeRecords, snapshotText, storedValue, textFold } from './stored-logs.ts'

type Result = E.Either<unknown, unknown>

const abc = (): Promise<Disk> => diskWith('abc', { 2: 'ab' })
const inspect = (disk: Disk) => inspectLog({ disk, primitives }, OWNER)

const REPLACEMENT: DiskReplacement = {
  begin: async () => E.right({ disk: memoryDisk(), keptIn: '/kept' }),
  salvage: async () => E.right({ files: [], isCellNewest: true }),
  finish: async () => E.right(undefined),
  recover: async () => E.right(undefined),
}

const USES: ReadonlyArray<readonly [string, (disk: Disk) => Promise<Result>]> = [
  ['opening a log', open],
  ['inspecting a log', inspect],
  ['rolling back a log', (disk) => rollBackStore(disk, env, OWNER, 1)],
]

for (const [use, run] of USES) {
  test(`${use} reports any failure of the disk as such, and not as damage or as a success`, async (t) => {
    for (const { failed, result, disk } of await withEachFailure(abc, run)) {
      t.deepEqual(left(result), IO_ERROR, failed)
      // Only a rollback writes before it closes the store.
      if (failed !== 'close') t.deepEqual(await texts(await reopen(disk)), ['a', 'b', 'c'], failed)
    }
  })
}

test('a log is not created while the head file of a missing store cannot be read, or remembers records', async (t) => {
  const disk = memoryDisk()
  right(await disk.nvram.write(await cellOf(await abc())))
  const unreadable = failing(disk, (call) => (call === 'readCell' ? IO_ERROR : undefined))
  t.deepEqual(left(await open(unreadable, { create: true })), IO_ERROR)
  t.deepEqual(left(await open(disk, { create: true })), { _tag: 'LogMissing', remembered: 3 })
  t.deepEqual(left(await disk.open(false)), { _tag: 'StoreMissing' })
})

test('a head file that the disk finds damaged is reported as a damaged head file', async (t) => {
  const disk = failing(await abc(), (call) => (call === 'readCell' ? { _tag: 'StoreDamaged' } : undefined))
  t.deepEqual(left(await open(disk)), { _tag: 'HeadFileDamaged', what: 'malformed' })
})

const READS: ReadonlyArray<readonly [string, DiskCall, (log: EventStore) => Promise<Result>]> = [
  ['read', 'iterate', (log) => log.read(0, 3, () => true)],
  ['scrub', 'iterate', (log) => log.scrub()],
  ['replay', 'iterate', (log) => log.replay({ fromSnapshot: () => false, record: () => undefined })],
  ['snapshot', 'get', (log) => log.saveSnapshot(3, payload('abc'))],
]

for (const [name, call, read] of READS) {
  test(`a ${name} of an open log fails if one of its reads fails`, async (t) => {
    const failures: Array<StoreFailure | undefined> = []
    const log = await reopen(failing(await abc(), (each) => (each === call ? failures.shift() : undefined)))
    for (let passing = 0; failures.length === 0; passing++) {
      failures.push(...Array<undefined>(passing).fill(undefined), IO_ERROR)
      const result = await read(log)
      t.deepEqual(left(result), failures.length === 0 ? IO_ERROR : 'no failure')
    }
  })
}

test('no snapshot is saved of records whose write fails', async (t) => {
  const disk = await abc()
  let isBroken = false
  const log = await reopen(failing(disk, (call) => (isBroken && call === 'batch' ? IO_ERROR : undefined)))
  isBroken = true
  right(log.append(3, [payload('d')]))
  t.like(left(await log.saveSnapshot(4, payload('abcd'))), { _tag: 'StoreStopped', reason: IO_ERROR })
  right(await log.close())
  t.like(right(await (await reopen(disk)).latestSnapshot()), { revision: 2 })
})

test('a scrub stops when its log is closed, and does not call the unread records intact', async (t) => {
  const log = await reopen(await abc())
  const between = async () => right(await log.close())
  t.like(left(await log.scrub({ sliceRecords: 1, between })), { _tag: 'StoreStopped' })
})

test('closing waits for a slow write, and its record is kept', async (t) => {
  const [disk, slow] = [memoryDisk(), gate()]
  let isSlow = false
  const log = await create(interfering(disk, () => (isSlow ? slow.opened : undefined)))
  isSlow = true
  right(log.append(0, [payload('a')]))
  const closing = log.close()
  slow.release()
  right(await closing)
  t.deepEqual(await texts(await reopen(disk)), ['a'])
})

test('writing a new log fails if any call to its disk fails', async (t) => {
  const write = (disk: Disk) => writeLog({ disk, primitives }, OWNER, [payload('a'), payload('b')], 5)
  for (const { failed, result } of await withEachFailure(memoryDisk, write)) t.true(E.isLeft(result), failed)
})

test('writing a log with a gap fails if any call to its disk fails', async (t) => {
  const damaged = await diskWith([factText('a'), factText('b')], { 1: snapshotText('a') })
  const bytes = await storedValue(damaged, snapshotKey(1))
  await removeRecords(damaged, 0)
  const files = [{ bytes, lengthsAt: () => [bytes.length] }]
  const replacement = { salvage: async () => E.right({ files, isCellNewest: true }) }
  const { gapped } = right(await salvageState({ disk: damaged, primitives, replacement }, { ...OWNER, fold: textFold }))
  const write = (disk: Disk) => writeGappedLog({ disk, primitives }, OWNER, gapped!)
  for (const { failed, result } of await withEachFailure(memoryDisk, write)) t.deepEqual(left(result), IO_ERROR, failed)
})

for (const step of ['salvage', 'begin', 'finish'] as const) {
  test(`a log does not count as restored if the step ${step} of its replacement fails`, async (t) => {
    const replacement = { ...REPLACEMENT, [step]: async () => E.left(IO_ERROR) }
    t.deepEqual(left(await restoreLog({ disk: await abc(), primitives, replacement }, OWNER)), IO_ERROR)
  })
}

test('a log whose files cannot be read is not salvaged as an empty one', async (t) => {
  const replacement = { salvage: async () => E.left(IO_ERROR) }
  const salvaged = await salvageState({ disk: await abc(), primitives, replacement }, { ...OWNER, fold: textFold })
  t.deepEqual(left(salvaged), IO_ERROR)
})
