import test from 'ava'
import { hasTools } from '../support/tools.ts'
import { HABITS, HABITS_VARIABLES } from './habits.ts'
import { privateHome } from './private-home.ts'

test('a careful program gets no warning, across a reset, and keeps its standard output', async (t) => {
  if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const home = await privateHome(t, HABITS_VARIABLES)
  const script = `hsmlab checkpoint >&2 && ${HABITS} && hsmlab reset --to-checkpoint >&2 && ${HABITS}`
  const result = await home.hsmlab(
    'run',
    '--profile',
    '--max',
    'warnings=0',
    '--max',
    '*:*=0',
    '--',
    'sh',
    '-c',
    script,
  )
  t.deepEqual([result.status, result.stdout.toString()], [0, 'signed\nsigned\n'], result.text)
  t.regex(result.stderr, /^ +C_Sign +60 [^]*^No warnings about \d+ calls/m)
})

test("a limit fails without calls, and the command's own failure comes first", async (t) => {
  const home = await privateHome(t)
  const exitOf = async (script: string) =>
    (await home.hsmlab('run', '--empty', '--max', 'warnings=0', '--', 'sh', '-c', script)).status
  t.deepEqual([await exitOf('exit 0'), await exitOf('exit 7')], [122, 7])
})
