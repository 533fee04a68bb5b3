import { existsSync, readdirSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure, StoreOperation } from '@hsmlab/ports'
import { diskContract } from '@hsmlab/ports/contract'
import { harmLevelLog, levelDisk, memoryFolders } from '../src/index.ts'
import { temporaryDirectory } from './temporary-directory.ts'

const ALL = { from: Uint8Array.of(), to: Uint8Array.of(0xff) }

const right = <A>(result: E.Either<StoreFailure, A>): A => {
  if (E.isLeft(result)) throw new Error(result.left._tag)
  return result.right
}
const tagOf = (result: E.Either<StoreFailure, unknown>) => (E.isLeft(result) ? result.left._tag : 'no failure')
const put = (key: number, size = 500): StoreOperation => ({
  type: 'put',
  key: Uint8Array.of(key),
  value: new Uint8Array(size).fill(key),
})

const setUp = async (t: Parameters<typeof temporaryDirectory>[0], bytesMax?: number) => {
  const root = await temporaryDirectory(t)
  const markerPath = join(root, 'marker')
  const folders = memoryFolders({ markerPath, ...(bytesMax !== undefined && { bytesMax }) })
  const diskOf = (name: string) => folders.storageIn(join(root, name)).disk
  return { root, markerPath, folders, diskOf }
}

/** Writes each key in a batch of its own, and closes the store. */
const fill = async (disk: Disk, keys: ReadonlyArray<number>) => {
  const store = right(await disk.open(true))
  for (const key of keys) right(await store.batch([put(key)]))
  right(await store.close())
}

const entriesIn = async (store: KeyValueStore) => {
  const found: Array<[number, number]> = []
  const keep = (run: ReadonlyArray<{ key: Uint8Array; value: Uint8Array }>) =>
    void found.push(...run.map(({ key, value }): [number, number] => [key[0]!, value.length]))
  right(await store.iterate(ALL, keep))
  return found
}

const keysIn = async (disk: Disk) => {
  const store = right(await disk.open(false))
  const entries = await entriesIn(store)
  right(await store.close())
  return entries.map(([key]) => key)
}

const titled =
  (prefix: string): Parameters<typeof diskContract>[0] =>
  (title, run) =>
    test(`${prefix}: ${title}`, run)

diskContract(titled('in memory'), async (t) => (await setUp(t)).diskOf('a'))
diskContract(titled('moved to the disk by its first write'), async (t) => (await setUp(t, 0)).diskOf('a'))

test('a log in memory creates no file', async (t) => {
  const { root, folders, diskOf } = await setUp(t)
  const { space, replacement } = folders.storageIn(join(root, 'a'))
  right(await replacement.recover())
  await fill(diskOf('a'), [1, 2])
  right(await diskOf('a').nvram.write(Uint8Array.of(7)))
  space.keepReserve()
  t.deepEqual(await keysIn(diskOf('a')), [1, 2])
  t.deepEqual(readdirSync(root), ['marker'])
})

test('written logs open as ordinary LevelDB folders, and the marker is gone', async (t) => {
  const { root, markerPath, folders, diskOf } = await setUp(t)
  await fill(diskOf('closed'), [1, 2])
  right(await diskOf('closed').nvram.write(Uint8Array.of(7)))
  const open = right(await diskOf('open').open(true))
  right(await open.batch([put(3)]))
  right(await folders.writeToDisk())
  right(await open.batch([put(4)]))
  right(await open.close())
  await fill(diskOf('later'), [5])

  t.false(existsSync(markerPath))
  t.deepEqual(await keysIn(levelDisk(join(root, 'closed'))), [1, 2])
  t.deepEqual(right(await levelDisk(join(root, 'closed')).nvram.read()), Uint8Array.of(7))
  t.deepEqual(await keysIn(levelDisk(join(root, 'open'))), [3, 4])
  t.deepEqual(await keysIn(levelDisk(join(root, 'later'))), [5])
})

test('all logs move to the disk when together they outgrow the limit', async (t) => {
  const { root, folders, diskOf } = await setUp(t, 10_000)
  await fill(diskOf('a'), [1, 2, 3, 4, 5])
  await fill(diskOf('b'), [1, 2, 3, 4])
  t.false(folders.isOnDisk(join(root, 'a')))
  await fill(diskOf('b'), [5])
  t.deepEqual(await keysIn(levelDisk(join(root, 'a'))), [1, 2, 3, 4, 5])
  t.deepEqual(await keysIn(levelDisk(join(root, 'b'))), [1, 2, 3, 4, 5])
})

test('replaced and deleted entries do not count towards the limit', async (t) => {
  const { root, folders, diskOf } = await setUp(t, 10_000)
  const store = right(await diskOf('a').open(true))
  for (let i = 0; i < 100; i++) right(await store.batch([put(1), put(2), { type: 'del', key: Uint8Array.of(2) }]))
  t.false(folders.isOnDisk(join(root, 'a')))
})

test('logs that cannot be written keep their content, refuse to outgrow the limit, and move later', async (t) => {
  const { root, markerPath, folders, diskOf } = await setUp(t, 3000)
  await writeFile(join(root, 'a'), 'a file in the place of the folder')
  const store = right(await diskOf('a').open(true))
  right(await store.batch([put(1), put(2)]))
  t.is(tagOf(await folders.writeToDisk()), 'StoreUnavailable')
  t.is(tagOf(await store.batch([put(3)])), 'StoreUnavailable')
  t.is((await entriesIn(store)).length, 2)
  t.true(existsSync(markerPath))

  await rm(join(root, 'a'))
  right(await store.batch([put(3)]))
  right(await store.close())
  t.deepEqual(await keysIn(levelDisk(join(root, 'a'))), [1, 2, 3])
})

test('a torn write damages the newest batch, as it does on the disk, and moves only that log', async (t) => {
  const { root, folders, diskOf } = await setUp(t)
  await fill(diskOf('other'), [1])
  const write = async (disk: Disk) => {
    await fill(disk, [9, 1, 5])
    const store = right(await disk.open(false))
    right(await store.batch([put(2), put(5, 10), { type: 'del', key: Uint8Array.of(1) }]))
    right(await store.close())
  }
  const entriesOf = async (disk: Disk) => {
    const store = right(await disk.open(false))
    t.teardown(store.close)
    return entriesIn(store)
  }
  await write(diskOf('a'))
  await write(levelDisk(join(root, 'oracle')))
  right(await folders.harm(join(root, 'a'), { type: 'tear', bytes: 7 }))
  await harmLevelLog(join(root, 'oracle'), { type: 'tear', bytes: 7 })
  const expected = await entriesOf(levelDisk(join(root, 'oracle')))
  t.is(expected.length, 3)
  t.deepEqual(await entriesOf(diskOf('a')), expected)
  t.false(folders.isOnDisk(join(root, 'other')))
})

test("a log with files moves into memory, and its service's other files stay", async (t) => {
  const { root, diskOf } = await setUp(t)
  await fill(levelDisk(join(root, 'a')), [1, 2])
  right(await levelDisk(join(root, 'a')).nvram.write(Uint8Array.of(7)))
  await mkdir(join(root, 'a', 'objects'))
  t.deepEqual(right(await diskOf('a').nvram.read()), Uint8Array.of(7))
  t.deepEqual(await keysIn(diskOf('a')), [1, 2])
  t.deepEqual(readdirSync(join(root, 'a')), ['objects'])
})

test('a log with files stays on the disk if it is damaged, too large or half replaced', async (t) => {
  const { root, folders, diskOf } = await setUp(t, 5000)
  for (const name of ['torn', 'replaced']) await fill(levelDisk(join(root, name)), [1, 2])
  await fill(levelDisk(join(root, 'large')), [1, 2, 3, 4, 5, 6])
  await harmLevelLog(join(root, 'torn'), { type: 'tear', bytes: 7 })
  await mkdir(join(root, 'replaced', 'ready-2026-01-02T03-04-05.678Z'))
  for (const [name, count] of Object.entries({ torn: 1, replaced: 2, large: 6 })) {
    t.is((await keysIn(diskOf(name))).length, count, name)
    t.true(folders.isOnDisk(join(root, name)), name)
  }
})

test('a snapshot can be restored many times, also after the logs were written', async (t) => {
  const { root, markerPath, folders, diskOf } = await setUp(t)
  await fill(diskOf('a'), [1])
  const snapshot = folders.snapshot()!
  for (const isWritten of [false, true, false]) {
    await fill(diskOf('a'), [2])
    await fill(diskOf('b'), [3])
    if (isWritten) right(await folders.writeToDisk())
    await folders.restore(snapshot)
    for (const name of ['a', 'b']) await rm(join(root, name), { recursive: true, force: true })
    t.deepEqual(await keysIn(diskOf('a')), [1])
    t.is(tagOf(await diskOf('b').open(false)), 'StoreMissing')
    t.true(existsSync(markerPath))
  }
})

test('there is no snapshot while a log moves', async (t) => {
  const { folders, diskOf } = await setUp(t)
  await fill(diskOf('a'), [1])
  const writing = folders.writeToDisk()
  t.is(folders.snapshot(), undefined)
  right(await writing)
  t.not(folders.snapshot(), undefined)
})

test('a removed device loses its log in memory too', async (t) => {
  const { root, folders } = await setUp(t)
  const devices = folders.devicesIn(join(root, 'zone'))
  right(await devices.home('hsm').deviceKey.write(Uint8Array.of(1)))
  await fill(devices.home('hsm').disk, [1])
  t.deepEqual(await devices.list(), ['hsm'])
  await devices.remove('hsm')
  t.deepEqual(await devices.list(), [])
  t.is(tagOf(await devices.home('hsm').disk.open(false)), 'StoreMissing')
})

const batches = fc.array(fc.array(fc.tuple(fc.nat(8), fc.option(fc.nat(3000), { freq: 3 })), { maxLength: 4 }))

testProp(
  'no batch is lost, whenever the log moves',
  [batches, fc.nat(10)],
  async (t, changes, moveAt) => {
    const { root, folders, diskOf } = await setUp(t)
    const store = right(await diskOf('a').open(true))
    const expected = new Map<number, number>()
    for (const [index, batch] of changes.entries()) {
      if (index === moveAt) void folders.writeToDisk()
      for (const [key, size] of batch) void (size === null ? expected.delete(key) : expected.set(key, size))
      const operations = batch.map(([key, size]): StoreOperation => {
        return size === null ? { type: 'del', key: Uint8Array.of(key) } : put(key, size)
      })
      right(await store.batch(operations))
    }
    right(await store.close())
    right(await folders.writeToDisk())
    const written = right(await levelDisk(join(root, 'a')).open(false))
    t.deepEqual(new Map(await entriesIn(written)), new Map([...expected].toSorted(([a], [b]) => a - b)))
    right(await written.close())
  },
  { numRuns: 25 },
)
