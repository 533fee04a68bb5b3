import { mkdirSync, readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk } from '@hsmlab/ports'
import { levelDisk } from '../src/level-disk.ts'
import { levelReplacement } from '../src/level-replacement.ts'
import { temporaryDirectory } from './temporary-directory.ts'

const right = <Result>(result: E.Either<{ readonly _tag: string }, Result>): Result => {
  if (E.isLeft(result)) throw new Error(result.left._tag)
  return result.right
}
const KEY = Uint8Array.of(1)

const write = async (disk: Disk, value: number): Promise<void> => {
  const store = right(await disk.open(true))
  right(await store.batch([{ type: 'put', key: KEY, value: Uint8Array.of(value) }]))
  right(await disk.nvram.write(Uint8Array.of(value)))
  right(await store.close())
}

const read = async (disk: Disk): Promise<ReadonlyArray<number | undefined>> => {
  const store = right(await disk.open(false))
  const value = right(await store.get(KEY))
  right(await store.close())
  return [value?.[0], right(await disk.nvram.read())?.[0]]
}

const keptIn = (directory: string): string =>
  join(directory, readdirSync(directory).find((name) => name.startsWith('damaged-')) ?? 'nothing')

test('the new log replaces the damaged log, which is preserved', async (t) => {
  const directory = await temporaryDirectory(t)
  await write(levelDisk(directory), 1)
  const replacement = levelReplacement(directory)
  const begun = right(await replacement.begin())
  await write(begun.disk, 2)
  t.deepEqual(await read(levelDisk(directory)), [1, 1], 'until it is finished')
  right(await replacement.finish())
  t.deepEqual(await read(levelDisk(directory)), [2, 2])
  t.is(keptIn(directory), begun.keptIn)
  t.deepEqual(await read(levelDisk(begun.keptIn)), [1, 1])
})

test('a replacement that a crash interrupted at any step is completed', async (t) => {
  for (const moved of [[], ['log'], ['log', 'new log'], ['log', 'new log', 'head']]) {
    const directory = await temporaryDirectory(t)
    await write(levelDisk(directory), 1)
    const begun = right(await levelReplacement(directory).begin())
    await write(begun.disk, 2)
    const [ready, aside] = [
      join(directory, 'ready-2026-01-02T03-04-05.678Z'),
      join(directory, 'damaged-2026-01-02T03-04-05.678Z'),
    ]
    renameSync(join(directory, 'new'), ready)
    mkdirSync(aside)
    for (const part of moved) {
      if (part === 'new log') renameSync(join(ready, 'log'), join(directory, 'log'))
      else renameSync(join(directory, part), join(aside, part))
    }
    right(await levelReplacement(directory).recover())
    t.deepEqual(await read(levelDisk(directory)), [2, 2], moved.join())
    t.deepEqual(await read(levelDisk(aside)), [1, 1], moved.join())
  }
})

test('a replacement that was never committed has no effect', async (t) => {
  const directory = await temporaryDirectory(t)
  await write(levelDisk(directory), 1)
  await write(right(await levelReplacement(directory).begin()).disk, 2)
  right(await levelReplacement(directory).recover())
  t.deepEqual(await read(levelDisk(directory)), [1, 1])
  const again = right(await levelReplacement(directory).begin())
  t.true(E.isLeft(await again.disk.open(false)), 'and begins empty')
})
