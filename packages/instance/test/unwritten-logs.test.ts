import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { unwrittenLogs } from '../src/data-folder/data-contents.ts'

test('a log counts as unwritten if its service has left its marker', async (t) => {
  const root = await mkdtemp(join(tmpdir(), 'hsmlab-'))
  t.teardown(() => rm(root, { recursive: true }))
  t.deepEqual(unwrittenLogs(root), [])
  await writeFile(instancePaths(root).runMarker('key-uses'), '')
  t.deepEqual(unwrittenLogs(root), ['key-uses'])
})
