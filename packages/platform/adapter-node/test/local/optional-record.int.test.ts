import test from 'ava'
import { execute, requireProgram } from '@hsmlab/ports/programs'

const READ_WITHOUT_FILES = `
  import { openSync } from 'node:fs'
  const { readHostLosses, readResetRecord } = await import(process.argv[1])
  const { stdout } = process
  try { for (;;) openSync('/dev/null') } catch {}
  stdout.write(JSON.stringify([await readHostLosses('absent'), await readResetRecord('absent')]))`

test('a process without free descriptors names its limit, and calls no absent record damaged', async (t) => {
  const prlimit = requireProgram(t, 'prlimit')
  if (prlimit === undefined) return
  const script = ['--input-type=module', '-e', READ_WITHOUT_FILES, import.meta.resolve('@hsmlab/adapter-node/local')]
  const { stdout } = await execute(prlimit, ['--nofile=512', process.execPath, ...script])
  t.is(stdout.match(/ulimit -n/g)?.length, 2)
  t.notRegex(stdout, /Damaged|Restore/)
})
