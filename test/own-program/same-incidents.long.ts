import test, { type ExecutionContext } from 'ava'
import { hasTools } from '../support/tools.ts'
import { idsOf, runExplore } from './explored.ts'
import { homeWith, incidentOf, runIncidents } from './incidents.ts'
import { commandOf, FIXTURES, requestOf, variant, VARIATIONS } from './variants.ts'

/** Runs examples through an incident with their bug and without it, in ways that must not matter. */

type Bug = readonly [incident: string, buggy: string, corrected: string, effect: string, fix: string]

const BUGS: ReadonlyArray<Bug> = [
  [
    'one-hsm-left',
    'server_looks_up_again.py',
    'server_careful.py',
    'down until the HSM returns',
    'Reuse the key handle',
  ],
  ['hsm-replaced', 'server_careless.py', 'server_careful.py', 'down until restarted', 'Replace a lost session key'],
  ['hsm-restarts', 'server_no_reconnect.py', 'server_careful.py', 'lost 1 request', 'Retry the call'],
  ['throttled', 'no_retry.py', 'corrected.py', 'lost 1 run', 'Retry with backoff'],
  ['new-key', 'new_key.py', 'new_key.py --retry', 'lost 1 run', 'Retry the first uses of a new key'],
]

const failsOnlyWithBug = async (
  t: ExecutionContext,
  [incident, buggy, corrected, ...expected]: Bug,
  command: typeof commandOf,
) => {
  const run = async (example: string) =>
    incidentOf(await homeWith(t, 'signers'), incident, ...FIXTURES, ...requestOf(example), '--', ...command(example))
  const [failed, survived] = await Promise.all([run(buggy), run(corrected)])
  t.deepEqual([failed.effect, failed.fix?.text.split('.')[0]], expected, failed.text)
  t.is(survived.outcome, 'survived', survived.text)
}

for (const bug of BUGS) {
  for (const [name, command] of Object.entries(VARIATIONS)) {
    test.serial(`the result of ${bug[1]} in ${bug[0]} is the same ${name}`, async (t) => {
      if (hasTools(t, 'python3', 'curl', 'libhsmlab_pkcs11.so')) await failsOnlyWithBug(t, bug, command)
    })
  }
}

for (const [incident, fix] of Object.entries({
  'hsm-restarts': 'Retry the command',
  throttled: 'Retry with backoff',
  'mass-start': 'Retry the start',
})) {
  test.serial(`the result of a signer in ${incident} is the same with cloudhsm-cli`, (t) =>
    failsOnlyWithBug(t, [incident, 'no_retry', 'corrected', 'lost 1 run', fix], (name) => [
      'sh',
      variant('signer.sh'),
      name,
    ]),
  )
}

test.serial(
  'the corrected data key program passes all incidents through its key store, and a full search',
  async (t) => {
    const program = [...FIXTURES, '--', ...commandOf('data-key/corrected.mjs')]
    const { status, outcomes, text } = await runIncidents(await homeWith(t, 'data-key'), ...program)
    t.is(status, 0, text)
    t.deepEqual(
      Object.keys(outcomes).filter((name) => outcomes[name] !== 'survived'),
      ['connections-lost', 'mass-start', 'new-key', 'one-hsm-left'],
      text,
    )
    const found = await runExplore(await homeWith(t, 'data-key'), '--jobs', '2', ...program)
    t.deepEqual([found.status, idsOf(found)], [0, []])
  },
)
