import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { storedLogs } from '../src/logs/stored-logs.ts'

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
