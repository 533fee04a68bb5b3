import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { storedLogs } from '../src/logs/stored-logs.ts'
import { dataFolder } from './support/data-folder.ts'
import { right } from './support/results.ts'
import { kms } from './support/script.ts'

const HASHES = {
  primitives: { sha256: (bytes: Uint8Array): Uint8Array => createHash('sha256').update(bytes).digest() },
}

test('an unreadable folder of HSMs is reported, and a missing one is not', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  await mkdir(join(folder, 'controller'))
  t.like(await storedLogs(folder, HASHES), { _tag: 'Right' })
  await writeFile(join(folder, 'hsm'), '')
  t.like(await storedLogs(folder, HASHES), { left: { code: 'FolderUnavailable' } })
})

test("the list of services elsewhere marks a composition's data, also if it is empty", async (t) => {
  const folder = await dataFolder(t, [])
  t.false(right(await storedLogs(folder, HASHES)).isComposition)
  await writeFile(join(folder, 'keys', 'elsewhere'), '')
  t.true(right(await storedLogs(folder, HASHES)).isComposition)
})

test('a stored log waits for its pace, and an early stop succeeds', async (t) => {
  const folder = await dataFolder(
    t,
    Array.from({ length: 1200 }, () => kms('KeyDisabled')),
  )
  const source = right(await storedLogs(folder, HASHES)).sources.find(({ log }) => log === 'kms')
  const countsUntil = async (limit: number): Promise<ReadonlyArray<number>> => {
    const counts: number[] = []
    let count = 0
    const pace = async (): Promise<boolean> => {
      await setImmediate()
      counts.push(count)
      return count < limit
    }
    t.like(await source?.read(undefined, () => ++count > 0, 0, pace), { _tag: 'Right' })
    return [...counts, count]
  }
  t.deepEqual(await Promise.all([1, Infinity].map(countsUntil)), [
    [500, 500],
    [500, 1000, 1200],
  ])
})

test('a stored log is read from a position, and a part of it still reveals a lost end', async (t) => {
  const script = Array.from({ length: 1200 }, () => kms('KeyDisabled'))
  const [folder, shorter] = [await dataFolder(t, script), await dataFolder(t, script.slice(100))]
  const source = right(await storedLogs(folder, HASHES)).sources.find(({ log }) => log === 'kms')
  const positions: number[] = []
  t.like(await source?.read(undefined, (position) => positions.push(position) > 0, 1197), { _tag: 'Right' })
  t.deepEqual(positions, [1197, 1198, 1199])
  await rm(join(folder, 'kms', 'log'), { recursive: true })
  await rename(join(shorter, 'kms', 'log'), join(folder, 'kms', 'log'))
  t.like(
    await source?.read(
      undefined,
      () => false,
      0,
      async () => false,
    ),
    { left: { code: 'LogRolledBack' } },
  )
})
