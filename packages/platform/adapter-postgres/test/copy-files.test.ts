import { rmSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { copyFiles } from '../src/copy-files.ts'

test('a database that is dropped during a copy does not fail the copy', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-postgres-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  const [source, target] = [join(folder, 'source'), join(folder, 'target')]
  for (const database of ['base/5', 'base/6']) await mkdir(join(source, database), { recursive: true })
  await writeFile(join(source, 'base/6/1'), 'rows')
  await copyFiles(source, target, { from: undefined, to: undefined }, (path) => {
    if (path === 'base/5') rmSync(join(source, path), { recursive: true })
    return false
  })
  t.is(await readFile(join(target, 'base/6/1'), 'utf8'), 'rows')
})
