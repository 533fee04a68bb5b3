import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { Level } from 'level'
import type { Disk, KeyRange } from '@hsmlab/ports'
import { SEED } from '@hsmlab/ports/seed'
import { levelDisk } from '../src/level-disk.ts'
import { ALL_KEYS } from '../src/log-image.ts'
import { readOnlyDisk } from '../src/read-only-disk.ts'
import { temporaryDirectory } from './temporary-directory.ts'

let state = (SEED % 2_147_483_646) + 1
const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit

/** Each opening turns the write-ahead log into a table, and the fourth table starts a compaction. */
const database = async (t: ExecutionContext, openings: number, compression = false): Promise<string> => {
  const directory = await temporaryDirectory(t)
  for (let opening = 0; opening < openings; opening++) {
    const level = new Level(join(directory, 'log'), { compression })
    for (let batch = 0; batch < 20; batch++) {
      const keys = Array.from({ length: 30 }, () => String(below(1500)))
      await level.batch(
        keys.map((key) => (below(5) === 0 ? { type: 'del', key } : { type: 'put', key, value: key.repeat(below(90)) })),
      )
    }
    await level.close()
  }
  return directory
}

/** One line for each entry, or the name of the failure. */
const contentOf = async (disk: Disk, range: KeyRange = ALL_KEYS): Promise<string> => {
  const store = await disk.open(false)
  if (E.isLeft(store)) return store.left._tag
  const lines: string[] = []
  const read = await store.right.iterate(range, (run) => {
    for (const { key, value } of run) lines.push(Buffer.concat([key, Buffer.from('='), value]).toString('latin1'))
  })
  const closed = await store.right.close()
  return [read, closed].find(E.isLeft)?.left._tag ?? lines.join('\n')
}

test('the reader finds the same entries as LevelDB, also in compressed tables, and touches no file', async (t) => {
  const some = { from: Buffer.from('12'), to: Buffer.from('77') }
  for (const compression of [false, true]) {
    const directory = await database(t, 7, compression)
    const stamps = () =>
      readdirSync(directory, { recursive: true, encoding: 'utf8' }).map(
        (name) => statSync(join(directory, name)).ctimeMs,
      )
    for (const range of [ALL_KEYS, some, { ...some, limit: 3, reverse: true }]) {
      const before = stamps()
      const ours = await contentOf(readOnlyDisk(directory), range)
      t.deepEqual(stamps(), before)
      t.regex(ours, /=/)
      t.true(ours === (await contentOf(levelDisk(directory), range)))
    }
  }
})

test('a flipped bit, a cut and a loss of any file have the same effect as in LevelDB', async (t) => {
  const original = await database(t, 2)
  for (const name of readdirSync(join(original, 'log')).filter((each) => !each.startsWith('LO'))) {
    for (const harm of ['flip', 'flip', 'flip', 'cut', 'remove']) {
      const directory = await temporaryDirectory(t)
      cpSync(original, directory, { recursive: true })
      const path = join(directory, 'log', name)
      const bytes = readFileSync(path)
      const at = below(bytes.length)
      bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << below(8)), at)
      if (harm === 'remove') rmSync(path)
      else writeFileSync(path, harm === 'cut' ? bytes.subarray(0, at) : bytes)
      const [ours, theirs] = [await contentOf(readOnlyDisk(directory)), await contentOf(levelDisk(directory))]
      t.true(ours === theirs, `${harm} ${name} at ${at}: ${ours.slice(0, 20)}, ${theirs.slice(0, 20)}`)
    }
  }
})

test('an entry with a damaged sequence number is missing, as it is for the owner', async (t) => {
  const directory = await temporaryDirectory(t)
  const level = new Level(join(directory, 'log'), { compression: false })
  for (const key of ['a', 'b', 'c']) await level.put(key, `value ${key}`)
  await level.close()
  t.regex(await contentOf(levelDisk(directory)), /value b/)
  const table = join(directory, 'log', '000005.ldb')
  const bytes = readFileSync(table)
  bytes.writeUInt8(1, bytes.indexOf('value b') - 1)
  writeFileSync(table, bytes)
  for (const disk of [readOnlyDisk, levelDisk]) t.is(await contentOf(disk(directory)), 'a=value a\nc=value c')
})

test('the reader finds the entries of a write-ahead log that is newer than the MANIFEST', async (t) => {
  const [directory, crashed] = [await temporaryDirectory(t), await temporaryDirectory(t)]
  const level = new Level(join(directory, 'log'))
  for (const key of ['a', 'b']) await level.put(key, 'old')
  await level.close()
  cpSync(directory, crashed, { recursive: true })
  await level.open()
  for (const key of ['b', 'c']) await level.put(key, 'new')
  await level.close()
  // LevelDB starts a new log when the memtable is full, and updates the MANIFEST later. A crash in between leaves these files.
  cpSync(join(directory, 'log', '000006.log'), join(crashed, 'log', '000006.log'))
  for (const disk of [readOnlyDisk, levelDisk]) t.is(await contentOf(disk(crashed)), 'a=old\nb=new\nc=new')
})

test('Linux shows the reader that the owner has the log open', async (t) => {
  const directory = await database(t, 1)
  const owner = new Level(join(directory, 'log'))
  await owner.open()
  t.is((await contentOf(readOnlyDisk(directory))) === 'StoreLocked', process.platform === 'linux')
  await owner.close()
})
