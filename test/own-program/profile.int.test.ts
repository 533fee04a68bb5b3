import { readFile } from 'node:fs/promises'
import test from 'ava'
import type { Profile } from '@hsmlab/profile'
import { PIN } from '../support/instance.ts'
import { hasTools } from '../support/tools.ts'
import { HABITS, HABITS_VARIABLES } from './habits.ts'
import { privateHome } from './private-home.ts'

test('planted habits get warnings and exceed a limit, and no output has the PIN', async (t) => {
  if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const home = await privateHome(t, HABITS_VARIABLES)
  // The pauses of a busy machine can make a series look like backoff, so each of the three programs has one.
  const programs = ['sessions keys lenient', 'login', ''].map(
    (habits) => `hsmlab chaos call C_Sign --error CKR_DEVICE_ERROR --times 1000 >&2 && ${HABITS} retry ${habits}`,
  )
  const script = `export CLOUDHSM_PIN=${PIN}; ${programs.join(' && hsmlab chaos heal >&2 && ')}`
  const result = await home.hsmlab(
    'run',
    '--profile',
    '--json',
    '--max',
    'warnings=0',
    '--allow-rule',
    'non-private-key',
    '--',
    'sh',
    '-c',
    script,
  )
  t.deepEqual([result.status, result.stdout.toString()], [123, 'signed\n'.repeat(3)], result.text)
  const profile = JSON.parse(result.stderr.trim().split('\n').at(-1) ?? '') as Profile
  t.deepEqual(profile.verdict === 'warnings' && profile.warnings.map(({ rule }) => rule), [
    'not-strict',
    'repeated-search',
    'repeated-login',
    'session-leak',
    'session-key-leak',
    'retry-storm',
  ])
  const [json = '', page = ''] = await Promise.all(
    ['json', 'html'].map((type) => readFile(home.file(`hsmlab-reports/profile.${type}`), 'utf8')),
  )
  t.deepEqual(JSON.parse(json), profile)
  t.regex(page, /repeated-search: habits\.py</)
  t.false([result.text, json, page].some((text) => text.includes(PIN)))
})
