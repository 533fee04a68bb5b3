import { mkdir, mkdtemp, rm, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { CONTENT_BYTES_MAX } from '@hsmlab/audit'
import { readUserFiles } from '../src/host/setup-files.ts'

test('a file that is too large, and a folder with too many files, are listed as unread', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-files-'))
  t.teardown(() => rm(folder, { recursive: true }))
  await mkdir(join(folder, 'many'))
  for (const name of ['small', 'large']) await writeFile(join(folder, name), 'x')
  await truncate(join(folder, 'large'), CONTENT_BYTES_MAX + 1)
  for (let number = 0; number < 1000; number += 1) await writeFile(join(folder, 'many', String(number)), '')
  const files = await readUserFiles(folder)
  t.deepEqual([...files].flatMap(([path, file]) => (file?.bytes === undefined ? path : [])).sort(), ['large', 'many/*'])
  t.is(files.get('small')?.bytes?.toString(), 'x')
})
