import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readNamedFile } from '../../src/local/index.ts'

const folder = await mkdtemp(join(tmpdir(), 'hsmlab-named-'))
const saved = async (name: string, content: string | Uint8Array): Promise<string> => {
  const path = join(folder, name)
  await writeFile(path, content)
  return path
}

test('a file is found under a name with spaces and umlauts, and read without its byte order mark', async (t) => {
  const path = await saved('mein Schlüssel (1).json', '\u{feff}{}\r\n')
  t.deepEqual(await readNamedFile(path), E.right('{}\n'))
})

test('an error in a file is reported with its path and line', async (t) => {
  const path = await saved('empty.yaml', ' \n')
  t.deepEqual(await readNamedFile(path), E.left(`${path}:1: is empty`))
})

test('a path that is not a file, or a file that is too large, is reported', async (t) => {
  const none = join(folder, 'none')
  t.deepEqual(await readNamedFile(none), E.left(`Cannot read ${none}: there is no such file or folder (ENOENT)`))
  t.deepEqual(await readNamedFile(folder), E.left(`Cannot read ${folder}: it is a folder (EISDIR)`))
  t.deepEqual(await readNamedFile('/dev/zero'), E.left('Cannot read /dev/zero: it is larger than 4 MiB'))
})
