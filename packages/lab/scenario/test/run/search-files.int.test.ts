import { mkdtemp, rm, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { searchFiles } from '../../src/run/search-files.ts'

const newFolder = async (t: ExecutionContext): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  return folder
}

/** Node refuses to read a file of this size at once, also as root. The file is sparse. */
const UNREADABLE_SIZE = 2 ** 31

const addUnreadableFile = async (folder: string): Promise<void> => {
  await writeFile(join(folder, 'large'), '')
  await truncate(join(folder, 'large'), UNREADABLE_SIZE)
}

test('the search succeeds only if every file was read', async (t) => {
  const folder = await newFolder(t)
  await writeFile(join(folder, 'log'), 'other text')
  t.like(await searchFiles(folder, ['needle']), { holds: true })
  await addUnreadableFile(folder)
  t.is(await searchFiles(folder, ['needle']), undefined)
})

test('a match is reported although another file is unreadable', async (t) => {
  const folder = await newFolder(t)
  await writeFile(join(folder, 'log'), 'a needle')
  await addUnreadableFile(folder)
  t.deepEqual(await searchFiles(folder, ['needle']), { holds: false, found: `found in ${join(folder, 'log')}` })
})
