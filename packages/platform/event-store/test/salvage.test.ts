import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk, DiskReplacement, StoreFile } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { writeGappedLog } from '../src/gapped-log.ts'
import { HEAD_KEY, recordKey, snapshotKey } from '../src/layout.ts'
import { openStateLog } from '../src/open-state-log.ts'
import { restoreLog } from '../src/restore-log.ts'
import { rollBackStore } from '../src/roll-back.ts'
import { salvageState } from '../src/salvage-state.ts'
import { type SalvagedLog, salvageLog } from '../src/salvage.ts'
import { writeLog } from '../src/write-log.ts'
import { interfering } from './faulty-disk.ts'
import { left, macKey, payload, primitives, reopen, right, textOf, texts } from './fixture.ts'
import {
  cellOf,
  diskWith,
  editStore,
  factText,
  OWNER,
  removeRecords,
  snapshotText,
  storedValue,
  textFold,
  withCopy,
} from './stored-logs.ts'

const salvageEnv = (disk: Disk, files: ReadonlyArray<StoreFile> = [], isCellNewest = true) => {
  const next = memoryDisk()
  const steps: string[] = []
  const replacement: DiskReplacement = {
    begin: async () => E.right({ disk: next, keptIn: '/kept' }),
    salvage: async () => E.right({ files, isCellNewest }),
    finish: async () => E.right(void steps.push('finish')),
    recover: async () => E.right(undefined),
  }
  return { disk, primitives, replacement, next, steps }
}

const salvage = async (...args: Parameters<typeof salvageEnv>) => right(await salvageLog(salvageEnv(...args), OWNER))

/** The records, with `-` for each lost one, and a final `?` if more may be lost. */
const outline = ({ records, isLossUnknown }: SalvagedLog): string =>
  records.map((each) => (each.sound ? textOf(each.record) : '-')).join('') + (isLossUnknown ? '?' : '')

/** A file in which one byte before each value states its length. */
const fileOf = (...values: ReadonlyArray<Uint8Array>): StoreFile => {
  const bytes = Uint8Array.from(values.flatMap((value) => [value.length, ...value]))
  return { bytes, lengthsAt: (offset) => [bytes[offset - 1] ?? 0] }
}

const recordOf = async (history: string): Promise<Uint8Array> =>
  storedValue(await diskWith(history), recordKey(history.length - 1))

/** `cell` and `copy` are the histories that the head file and its copy remember. */
type Damage = Readonly<{
  lost?: ReadonlyArray<number>
  losesHead?: true
  cell?: string
  copy?: string
  isCellNewest?: false
}>

const DAMAGES: ReadonlyArray<readonly [string, Damage, string]> = [
  ['a lost head', { losesHead: true }, 'abc'],
  ['a lost record', { lost: [1] }, 'a-c'],
  ['a lost end and head', { lost: [1, 2], losesHead: true }, 'a--'],
  ['a lost end and a damaged head file', { lost: [2], cell: 'damaged' }, 'ab-?'],
  ['a lost head and a damaged head file', { losesHead: true, cell: 'damaged' }, 'abc?'],
  ['a head file that is one batch behind', { cell: 'ab' }, 'abc'],
  ['a head file that is two batches behind', { cell: 'a' }, 'abc?'],
  ['a head file that may have lost its newest cell', { isCellNewest: false }, 'abc?'],
  ['a copy that is behind', { copy: 'ab' }, 'abc'],
  ['a copy that is ahead', { copy: 'abcd' }, 'abc-'],
  ['a copy of another history', { copy: 'ax' }, 'abc?'],
  ['a damaged head file and a current copy', { cell: 'damaged', copy: 'abc' }, 'abc?'],
]

for (const [title, { lost = [], losesHead, cell, copy, isCellNewest }, expected] of DAMAGES) {
  const isWhole = expected === 'abc'
  test(`a log with ${title} is salvaged, and ${isWhole ? 'restored' : 'not restored'}`, async (t) => {
    let disk = await diskWith('abc')
    await removeRecords(disk, ...lost)
    if (losesHead) await editStore(disk, { type: 'del', key: HEAD_KEY })
    if (cell !== undefined)
      right(await disk.nvram.write(cell === 'damaged' ? payload(cell) : await cellOf(await diskWith(cell))))
    if (copy !== undefined) disk = withCopy(disk, await cellOf(await diskWith(copy)))
    const env = salvageEnv(disk, [], isCellNewest)
    const salvaged = right(await salvageLog(env, OWNER))
    t.deepEqual([outline(salvaged), salvaged.lost], [expected, expected.split('-').length - 1])
    t.deepEqual([right(await restoreLog(env, OWNER)), env.steps], isWhole ? ['/kept', ['finish']] : [undefined, []])
  })
}

test('a restored log has the same records, and continues the boot counter', async (t) => {
  const env = salvageEnv(await diskWith('ab'))
  right(await (await reopen(env.disk)).close())
  await editStore(env.disk, { type: 'del', key: HEAD_KEY })
  right(await restoreLog(env, OWNER))
  const log = await reopen(env.next)
  t.deepEqual([await texts(log), log.bootCounter], [['a', 'b'], 3])
})

test('a log is not replaced while it is locked, or if the new log cannot be written', async (t) => {
  for (const locked of ['disk', 'next'] as const) {
    const env = salvageEnv(await diskWith('a'))
    right(await env[locked].open(true))
    t.deepEqual([left(await restoreLog(env, OWNER)), env.steps], [{ _tag: 'StoreLocked' }, []])
  }
})

test('writing a log fails if its last record does not reach the disk', async (t) => {
  const disk = interfering(memoryDisk(), ({ operations }) =>
    operations.length > 1 ? { _tag: 'StoreFull' } : undefined,
  )
  t.like(await writeLog({ disk, primitives }, OWNER, [payload('a')]), { left: { reason: { _tag: 'StoreFull' } } })
})

test('records, snapshots and the newest head of this log are found in the files of a store that cannot be opened', async (t) => {
  const disk = await diskWith('abc', { 1: 'a', 2: 'ab' })
  const values: Uint8Array[] = []
  for (const key of [recordKey(1), snapshotKey(1), HEAD_KEY, snapshotKey(2), recordKey(0)])
    values.push(await storedValue(disk, key))
  const foreign = memoryDisk()
  right(
    await writeLog({ disk: foreign, primitives }, { macKey, identity: 'hsm-two' }, ['w', 'x', 'y', 'z'].map(payload)),
  )
  const otherHeads = fileOf(await storedValue(await diskWith('a'), HEAD_KEY), await storedValue(foreign, HEAD_KEY))
  const salvaged = await salvage(memoryDisk(), [fileOf(...values), otherHeads])
  t.is(outline(salvaged), 'ab-?')
  t.deepEqual(
    salvaged.snapshots.map(({ revision }) => revision),
    [2, 1],
  )
})

test('a record is found although its stated length is damaged', async (t) => {
  const file = fileOf(await recordOf('a'), await recordOf('ab'))
  t.is(outline(await salvage(memoryDisk(), [{ ...file, lengthsAt: () => [3] }])), 'ab?')
})

test('an altered record is lost, and its bytes are kept', async (t) => {
  const altered = (await recordOf('a')).fill(0x7a, -1)
  const disk = await diskWith('ab')
  await editStore(disk, { type: 'put', key: recordKey(0), value: altered })
  for (const { records } of [await salvage(disk), await salvage(memoryDisk(), [fileOf(altered, await recordOf('ab'))])])
    t.deepEqual(records[0], { position: 0, sound: false, left: altered })
})

test('a record of a torn write is not mistaken for the record that replaced it', async (t) => {
  const disk = await diskWith('abc')
  const found = await Promise.all(['ax', 'ab', 'ay', 'abx', 'abc', 'aby'].map(recordOf))
  t.is(outline(await salvage(disk, [fileOf(...found)])), 'abc')
  await removeRecords(disk, 1)
  t.is(outline(await salvage(disk, [fileOf(await recordOf('ax'))])), 'a-c')
})

const stateAfterLoss = async (letters: string, lost: ReadonlyArray<number>, ...files: ReadonlyArray<StoreFile>) => {
  const disk = await diskWith(letters.split('').map((letter) => factText(letter)))
  await removeRecords(disk, ...lost)
  return salvageState(salvageEnv(disk, files), { ...OWNER, fold: textFold })
}

const snapshotFile = async (letters: string, version = 1): Promise<StoreFile> => {
  const disk = await diskWith(
    letters.split('').map((letter) => factText(letter)),
    { [letters.length]: snapshotText(letters, version) },
  )
  return fileOf(await storedValue(disk, snapshotKey(letters.length)))
}

test('records that depend on a lost record are dropped and counted', async (t) => {
  const payloads = ['b', 'B'].map((letter) => payload(factText(letter)))
  t.deepEqual(right(await stateAfterLoss('abAB', [0])), {
    payloads,
    lost: 1,
    dropped: 1,
    isLossUnknown: false,
    gapped: undefined,
  })
})

test('a log of a later version is not repaired', async (t) => {
  t.like(await stateAfterLoss('ab?', [0]), { left: { _tag: 'RecordUnreadable', position: 2 } })
})

test('a snapshot replaces lost records only if it covers them all, and is of this history and version', async (t) => {
  for (const [lost, letters, version, isUsed] of [
    [[1], 'ab', 1, true],
    [[1], 'abcd', 1, true],
    [[2], 'ab', 1, false],
    [[0, 2], 'a', 1, false],
    [[1], 'ax', 1, false],
    [[1], 'ab', 2, false],
    [[3], 'abcd', 1, false],
    [[], 'ab', 1, false],
  ] as const) {
    const { gapped } = right(await stateAfterLoss('abcd', lost, await snapshotFile(letters, version)))
    t.is(gapped !== undefined, isUsed, JSON.stringify({ lost, letters, version }))
  }
})

test('a log with a gap opens with its whole state, and a read that ends in the gap fails', async (t) => {
  const { gapped } = right(await stateAfterLoss('abcd', [1], await snapshotFile('ab')))
  const env = { disk: memoryDisk(), primitives, clock: virtualClock(), logger: memoryLogger(), create: false }
  right(await writeGappedLog(env, OWNER, gapped!))
  const log = right(await openStateLog(env, { ...OWNER, fold: textFold, now: () => 0 }))
  t.is(log.state(), 'abcd')
  t.deepEqual(left(await log.store.read(0, 2, () => true)), { _tag: 'LogDamaged', position: 1, what: 'gap' })
  const full = interfering(memoryDisk(), ({ what }) => (what === 'batch' ? { _tag: 'StoreFull' } : undefined))
  t.deepEqual(left(await writeGappedLog({ disk: full, primitives }, OWNER, gapped!)), { _tag: 'StoreFull' })
})

test('a rollback removes the later snapshots, and keeps the others', async (t) => {
  const disk = await diskWith('abc', { 2: 'ab', 3: 'abc' })
  right(await rollBackStore(disk, { primitives }, OWNER, 1))
  t.truthy(await storedValue(disk, snapshotKey(2)))
  t.falsy(await storedValue(disk, snapshotKey(3)))
})
