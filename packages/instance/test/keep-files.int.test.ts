import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { keepFiles } from '../src/repair/keep-files.ts'

const newFolder = async (t: ExecutionContext): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  return folder
}

test('kept files survive the removal of their folder', async (t) => {
  const folder = await newFolder(t)
  await mkdir(join(folder, 'from/inner'), { recursive: true })
  await writeFile(join(folder, 'from/inner/log'), 'records')
  await keepFiles(join(folder, 'from'), join(folder, 'to'))
  await rm(join(folder, 'from'), { recursive: true })
  t.is(await readFile(join(folder, 'to/inner/log'), 'utf8'), 'records')
})

test('a missing folder is skipped', async (t) => {
  const folder = await newFolder(t)
  await keepFiles(join(folder, 'from'), join(folder, 'to'))
  t.deepEqual(await readdir(folder), [])
})

test('an unreadable folder is not taken for an empty one', async (t) => {
  const folder = await newFolder(t)
  await writeFile(join(folder, 'from'), '')
  await t.throwsAsync(keepFiles(join(folder, 'from'), join(folder, 'to')), { code: 'ENOTDIR' })
})
