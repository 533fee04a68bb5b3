import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { GrowingFile } from '@hsmlab/ports'
import { nodeByteFiles } from '../../src/index.ts'

const open = async (t: ExecutionContext) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-files-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const stored = async () =>
    (await readdir(folder, { recursive: true, withFileTypes: true })).filter((each) => each.isFile())
  return { files: nodeByteFiles(folder), stored }
}

const fill = async ({ id, append }: GrowingFile) =>
  E.map(() => id)(await append([Uint8Array.of(1, 2), Uint8Array.of(3)]))

test('a written file can be read in any range until it is removed', async (t) => {
  const { files } = await open(t)
  const id = E.getOrElse(() => '')(await files.write(fill))
  t.deepEqual(await files.read(id, 1, 5), E.right(Buffer.of(2, 3)))
  await files.remove([id])
  t.like(await files.read(id, 0, 1), { left: { _tag: 'StoreMissing' } })
  await files.close()
})

test('a write that is refused or throws leaves no file', async (t) => {
  const { files, stored } = await open(t)
  t.deepEqual(await files.write((file) => fill(file).then(() => E.left('refused'))), E.left('refused'))
  await t.throwsAsync(files.write((file) => fill(file).then(() => Promise.reject(new Error('the client is gone')))))
  await files.close()
  t.deepEqual(await stored(), [])
})

test('a write that begins during or after the close leaves no spare files', async (t) => {
  const { files, stored } = await open(t)
  const [during] = await Promise.all([files.write(fill), files.close()])
  t.like([during, await files.write(fill)], [{ _tag: 'Left' }, { _tag: 'Left' }])
  t.deepEqual(await stored(), [])
})
