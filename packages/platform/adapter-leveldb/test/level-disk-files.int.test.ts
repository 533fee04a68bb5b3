import { mkdir, readdir, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { findRemovedStores, levelDisk } from '../src/index.ts'
import { temporaryDirectory } from './temporary-directory.ts'

const tagOf = (result: { _tag: string; left?: { _tag: string } }): string => result.left?._tag ?? 'no failure'

/** A directory with a closed store in it that holds one entry. */
const storeIn = async (t: Parameters<typeof temporaryDirectory>[0]): Promise<string> => {
  const directory = join(await temporaryDirectory(t), 'hsm', 'one')
  const opened = await levelDisk(directory).open(true)
  if (opened._tag === 'Left') throw new Error(opened.left._tag)
  await opened.right.batch([{ type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(2) }])
  await opened.right.close()
  return directory
}

test('folders and files are private to their owner', async (t) => {
  const directory = await storeIn(t)
  const opened = await levelDisk(directory).open(false)
  t.is((await stat(directory)).mode & 0o777, 0o700)
  t.is((await stat(join(directory, 'log'))).mode & 0o777, 0o700)
  for (const file of await readdir(join(directory, 'log'))) {
    t.is((await stat(join(directory, 'log', file))).mode & 0o777, 0o600, file)
  }
  if (opened._tag === 'Right') await opened.right.close()
})

test('a store counts as removed only while it is open and its files are gone', async (t) => {
  const directory = await storeIn(t)
  const root = join(directory, '..', '..')
  const opened = await levelDisk(directory).open(false)
  t.deepEqual(findRemovedStores(root), [])
  await rm(directory, { recursive: true })
  t.deepEqual(findRemovedStores(root), [join('hsm', 'one')])
  t.deepEqual(findRemovedStores(join(root, 'other')), [])
  if (opened._tag === 'Right') await opened.right.close()
  t.deepEqual(findRemovedStores(root), [])
})

test('opening a store that does not exist creates no files', async (t) => {
  const parent = await temporaryDirectory(t)
  t.is(tagOf(await levelDisk(join(parent, 'hsm')).open(false)), 'StoreMissing')
  t.deepEqual(await readdir(parent), [])
})

test('a folder without a database is reported as a missing store', async (t) => {
  const directory = await storeIn(t)
  await rm(join(directory, 'log'), { recursive: true })
  await mkdir(join(directory, 'log'))
  t.is(tagOf(await levelDisk(directory).open(false)), 'StoreMissing')
})

test('a damaged or missing manifest is reported as a damaged store', async (t) => {
  const directory = await storeIn(t)
  const manifest = (await readdir(join(directory, 'log'))).find((file) => file.startsWith('MANIFEST')) ?? ''
  await writeFile(join(directory, 'log', manifest), 'not a manifest')
  t.is(tagOf(await levelDisk(directory).open(false)), 'StoreDamaged')
  await rm(join(directory, 'log', manifest))
  t.is(tagOf(await levelDisk(directory).open(true)), 'StoreDamaged')
})

test('a CURRENT file that is missing or names no manifest is reported as a damaged store and never replaced', async (t) => {
  const directory = await storeIn(t)
  const path = join(directory, 'log', 'CURRENT')
  for (const content of ['', '\n', '\0\0\n', 'LOCK\n', undefined]) {
    await (content === undefined ? rm(path) : writeFile(path, content))
    t.is(tagOf(await levelDisk(directory).open(true)), 'StoreDamaged', JSON.stringify(content))
  }
})

test('the store is unavailable if its folder cannot be created', async (t) => {
  const file = join(await temporaryDirectory(t), 'file')
  await writeFile(file, '')
  t.is(tagOf(await levelDisk(join(file, 'hsm')).open(true)), 'StoreUnavailable')
  t.is(tagOf(await levelDisk(join(file, 'hsm')).nvram.write(Uint8Array.of(1))), 'StoreUnavailable')
})
