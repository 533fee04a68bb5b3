import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { execute, ownProgram, requireProgram } from '@hsmlab/ports/programs'
import { SEED } from '@hsmlab/ports/seed'
import { withOtherKey } from '../src/file-format.ts'

const native = join(import.meta.dirname, '../native')
const SANITIZERS = ['-g', '-O1', '-fsanitize=address,undefined', '-fno-sanitize-recover']
const SEEDS = 4

test('randomly written files read back correctly and can be decrypted without the library', async (t) => {
  const cc = requireProgram(t, process.env['CC'] ?? 'cc')
  if (cc === undefined) return
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-postgres-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  const sources = (await readdir(native)).filter((name) => name.endsWith('.c')).map((name) => join(native, name))
  const program = ownProgram(join(folder, 'random-access'))
  const source = join(native, '../test/native/random-access.c')
  const args = ['-std=c11', '-Wall', '-Wextra', '-Werror', ...SANITIZERS, '-o', program, source, ...sources, '-ldl']
  await execute(cc, args)
  const key = Uint8Array.from({ length: 64 }, (_none, index) => index)
  for (let seed = SEED; seed < SEED + SEEDS; seed += 1) {
    const data = join(folder, String(seed))
    await mkdir(join(data, 'base'), { recursive: true })
    await execute(program, [data, String(seed)])
    const [plain, encrypted] = [await readFile(join(data, 'plain')), await readFile(join(data, 'base/1'))]
    t.false(encrypted.includes('the end'))
    t.deepEqual(withOtherKey('base/1', 0, encrypted, key, undefined), plain)
    const again = withOtherKey('base/1', 0, plain, undefined, key)
    t.deepEqual(withOtherKey('base/1', 0, again, key, undefined), plain)
  }
})

test('top-level files stay unencrypted, and files that postgres renames share a file number', (t) => {
  const [key, bytes] = [new Uint8Array(64).map((_none, index) => index), Buffer.from('sixteen letters.')]
  const encrypted = (path: string) => withOtherKey(path, 0, bytes, undefined, key)
  t.deepEqual(encrypted('postgresql.conf'), bytes)
  t.deepEqual(encrypted('pg_wal/000000010000000000000001'), encrypted('pg_wal/000000010000000000000002'))
  t.notDeepEqual(encrypted('base/5/16384'), encrypted('base/5/16385'))
  t.notDeepEqual(encrypted('base/5/16384'), bytes)
})
