import { join } from 'node:path'
import test from 'ava'
import { runExplore, idsOf } from '../own-program/explored.ts'
import { privateHome } from '../own-program/private-home.ts'
import { root } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'

const example = (name: string): string => join(root, 'examples/signers', name)

const argumentsFor = (name: string): ReadonlyArray<string> => {
  if (name.endsWith('.mjs'))
    return ['--stall', '10s', '--fixtures', example('keys.yaml'), '--', process.execPath, example(name)]
  const setup = name === 'replaces_key.py' ? ['--setup', `python3 '${example('corrected.py')}'`] : []
  const request = name.startsWith('server_') ? ['--request', 'http://127.0.0.1:$PORT/'] : []
  return [...setup, ...request, '--', 'python3', example(name)]
}

/** The rank and id prefix of the bug that each signer's comment describes, and the calls and faults that reach it. */
const SIGNERS = {
  'replaces_key.py': [1, 'loses-data/hsm-key', 'C_FindObjectsInit,error'],
  'hides_error.py': [2, 'work-missing/hsm-key', 'C_GenerateKeyPair,persistent'],
  'server_no_reconnect.py': [3, 'no-recovery/login', 'serving,C_Sign#1,sessions'],
  'kms-no-limit.mjs': [3, 'hangs/time-out', 'kms:Sign,stall'],
  'key_twice.py': [4, 'leaves-more/hsm-key', 'C_GenerateKeyPair,lost-answer'],
  'two_copies.py': [4, 'leaves-more/hsm-key', 'C_GenerateKeyPair,race'],
  'no_retry.py': [5, 'fails/pkcs11-retry', 'C_Sign,error'],
  'no_new_login.py': [5, 'fails/login', 'C_Sign,login'],
} as const

for (const [name, [rank, prefix, only]] of Object.entries(SIGNERS)) {
  test.serial(`explore finds the bug of ${name} with rank ${rank}, and its scenario reproduces it`, async (t) => {
    if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
    const home = await privateHome(t)
    const found = await runExplore(home, '--only', only, '--jobs', '1', ...argumentsFor(name))
    t.like(found, { status: 1 })
    t.like(found.findings[0], { rank, prefix, repeats: true })
    const repeated = await home.hsmlab('chaos', 'run', found.findings[0]?.scenario ?? '')
    t.is(repeated.status, 1)
    t.regex(repeated.text, new RegExp(`Harm: rank ${rank}`))
  })
}

for (const name of ['corrected.py', 'server_careful.py', 'kms-corrected.mjs']) {
  test.serial(`${name} has no finding`, async (t) => {
    if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
    const found = await runExplore(await privateHome(t), '--jobs', '2', ...argumentsFor(name))
    t.deepEqual([found.status, idsOf(found)], [0, []])
  })
}
