import test, { type ExecutionContext } from 'ava'
import { commandText } from '@hsmlab/scenario/engine'
import { hasTools, toolOf } from '../support/tools.ts'
import { runExplore } from './explored.ts'
import { homeWith } from './incidents.ts'
import { commandOf, FIXTURES, requestOf, variant, VARIATIONS } from './variants.ts'

/** Searches each example with its bug and without it, in ways that must not matter. `only` selects the faults that reach the bug. */

type Bug = Readonly<{ buggy: string; corrected?: string; only: string; finding: string; hasSetup?: true }>

const DATA_KEY = { buggy: 'data-key/buggy.mjs', corrected: 'data-key/corrected.mjs', finding: 'loses-data/s3-object' }
const OF_DATA_KEY: ReadonlyArray<Bug> = [
  { ...DATA_KEY, only: 's3:GetObject,persistent', hasSetup: true },
  { ...DATA_KEY, only: 'race' },
]

const BUGS: ReadonlyArray<Bug> = [
  ...OF_DATA_KEY,
  { buggy: 'replaces_key.py', only: 'C_FindObjectsInit,error', finding: 'loses-data/hsm-key', hasSetup: true },
  { buggy: 'hides_error.py', only: 'C_GenerateKeyPair,persistent', finding: 'work-missing/hsm-key' },
  {
    buggy: 'server_no_reconnect.py',
    corrected: 'server_careful.py',
    only: 'serving,C_Sign#1,sessions',
    finding: 'no-recovery/login',
  },
  {
    buggy: 'signers/kms-no-limit.mjs',
    corrected: 'signers/kms-corrected.mjs',
    only: 'kms:Sign,stall',
    finding: 'hangs/time-out',
  },
  { buggy: 'key_twice.py', only: 'C_GenerateKeyPair,lost-answer', finding: 'leaves-more/hsm-key' },
  { buggy: 'two_copies.py', only: 'C_GenerateKeyPair,race', finding: 'leaves-more/hsm-key' },
  { buggy: 'no_retry.py', only: 'C_Sign*,error', finding: 'fails/pkcs11-retry' },
  { buggy: 'no_new_login.py', only: 'C_Sign*,login', finding: 'fails/login' },
]

const isFoundOnlyWithBug = async (t: ExecutionContext, bug: Bug, command: typeof commandOf, jobs: number) => {
  const { buggy, corrected = 'corrected.py', only, finding, hasSetup } = bug
  const [program = '', ...args] = command(corrected)
  const setup = hasSetup === true ? ['--setup', commandText([program, ...args])] : []
  const options = [...FIXTURES, ...setup, ...requestOf(buggy), '--only', only, '--jobs', String(jobs), '--stall', '6s']
  const search = async (example: string) => {
    const { status, findings } = await runExplore(await homeWith(t, 'signers'), ...options, '--', ...command(example))
    return [status, findings[0]?.prefix]
  }
  t.deepEqual(await Promise.all([buggy, corrected].map(search)), [
    [1, finding],
    [0, undefined],
  ])
}

for (const bug of BUGS) {
  for (const [index, [name, command]] of Object.entries(VARIATIONS).entries()) {
    test.serial(
      `the verdict on ${bug.buggy} under ${bug.only} is the same ${name}, and with --jobs ${index + 1}`,
      async (t) => {
        if (hasTools(t, 'python3', 'curl', 'libhsmlab_pkcs11.so')) await isFoundOnlyWithBug(t, bug, command, index + 1)
      },
    )
  }
}

for (const bug of OF_DATA_KEY) {
  test.serial(`the verdict on the data key under ${bug.only} is the same with boto3`, async (t) => {
    if (!hasTools(t, 'botocore')) return
    const command = (example: string) => [
      toolOf(t, 'botocore'),
      variant('data_key.py'),
      example === bug.buggy ? 'buggy' : 'corrected',
    ]
    await isFoundOnlyWithBug(t, bug, command, 1)
  })
}

for (const bug of [
  { buggy: 'hides_error', only: 'cloudhsm-cli:generate*,persistent', finding: 'work-missing/hsm-key' },
  { buggy: 'key_twice', only: 'cloudhsm-cli:generate*,lost-answer', finding: 'leaves-more/hsm-key' },
  { buggy: 'no_retry', only: 'cloudhsm-cli:sign,error', finding: 'fails/cli-retry' },
]) {
  test.serial(`the verdict on ${bug.buggy} is the same with cloudhsm-cli`, (t) =>
    isFoundOnlyWithBug(t, { ...bug, corrected: 'corrected' }, (name) => ['sh', variant('signer.sh'), name], 1),
  )
}
