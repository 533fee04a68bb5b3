import { randomBytes } from 'node:crypto'
import { link, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as turn } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { systemClock } from '@hsmlab/adapter-node'
import { diskMeter } from '../src/data-folder/disk-usage.ts'

const setUp = async (t: ExecutionContext) => {
  const root = await mkdtemp(join(tmpdir(), 'hsmlab-disk-'))
  t.teardown(() => rm(root, { recursive: true, force: true }))
  const time = { millis: 0 }
  // The wait for a measurement never ends early.
  const measure = diskMeter(root, { ...systemClock, monotonicMillis: () => time.millis, after: () => () => undefined })
  const megabytes = async (): Promise<number> => Math.round(((await measure()).folderBytes ?? NaN) / 1e6)
  const add = (name: string): Promise<void> => writeFile(join(root, name), randomBytes(1e6))
  await add('log')
  return { root, time, measure, megabytes, add }
}

test('the size includes subfolders, and counts a linked file once', async (t) => {
  const { root, megabytes, add } = await setUp(t)
  await mkdir(join(root, 'checkpoint'))
  await add('checkpoint/own')
  await link(join(root, 'log'), join(root, 'checkpoint/log'))
  await symlink(tmpdir(), join(root, 'elsewhere'), 'junction')
  t.is(await megabytes(), 2)
})

test('polls get the cached size without waiting, and a call after a long time gets a new one', async (t) => {
  const { time, megabytes, add } = await setUp(t)
  t.is(await megabytes(), 1)
  await add('second')
  time.millis = 4999
  for (let poll = 0; poll < 200; poll += 1, await turn()) t.is(await megabytes(), 1)
  time.millis = 5000
  while ((await megabytes()) !== 2) await turn()
  await add('third')
  time.millis = 60_000
  t.is(await megabytes(), 3)
})

test('a folder with many files is measured less often', async (t) => {
  const { root, time, megabytes, add } = await setUp(t)
  for (let count = 0; count < 1100; count += 1) await writeFile(join(root, `empty-${count}`), '')
  t.is(await megabytes(), 1)
  await add('second')
  time.millis = 11_000
  for (let poll = 0; poll < 200; poll += 1, await turn()) t.is(await megabytes(), 1)
  time.millis = 17_000
  t.is(await megabytes(), 2)
})

test('a missing folder has no figures', async (t) => {
  const { root, measure } = await setUp(t)
  await rm(root, { recursive: true })
  t.deepEqual(await measure(), {})
})
