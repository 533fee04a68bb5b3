import { readdir, readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { read } from '../support/repository.ts'
import { requireTool } from '../support/tools.ts'
import { homeWith, incidentOf, runIncidents, withoutCounts } from './incidents.ts'

const SERVER = ['--request', 'http://127.0.0.1:$PORT/', '--']
const CONFIGURE = ['--configure', 'configure-pkcs11 --cluster-id $HSMLAB_CLUSTER_ID']

test.serial('a careless server fails each incident that reaches it, and a careful one survives them', async (t) => {
  // The careless server gets a minute for each recovery.
  t.timeout(900_000)
  const python = requireTool(t, 'python3')
  if (python === undefined) return
  const homes = [await homeWith(t, 'signers'), await homeWith(t, 'signers')] as const
  const [careless, careful] = await Promise.all([
    runIncidents(homes[0], '--hsms', '2', ...CONFIGURE, ...SERVER, python, 'server_careless.py'),
    runIncidents(homes[1], '--scenario', 'server.yaml'),
  ])
  const all = (outcome: string) =>
    Object.fromEntries(Object.keys(careful.outcomes).map((name) => [name, name === 'new-key' ? 'not hit' : outcome]))
  t.is(Object.keys(careful.outcomes).length, 10, careful.text)
  t.deepEqual(careless.outcomes, all('failed'), careless.text)
  t.deepEqual(careful.outcomes, all('survived'), careful.text)
  t.deepEqual([careless.status, careful.status], [1, 0])
  const table = withoutCounts(careless.table)
  t.true(withoutCounts(read('docs/chaos/incidents.md')).includes(table), table)

  t.regex(careless.junit, /<testsuite name="incidents" tests="10" failures="9" errors="0" skipped="1"/)
  t.regex(careless.page, /The deployment has 2 HSMs, and a client that is configured once/)
  t.notRegex(careless.page, /<script|<link|<img|src=|password1/)
  t.deepEqual(await readdir(homes[0].file('hsmlab-reports')), ['incidents.html', 'incidents.json', 'incidents.xml'])
  t.deepEqual(await homes[0].leftBehind(), [])
})

test.serial(
  'a server that looks its key up after an error is down until the HSM returns, which an id can accept',
  async (t) => {
    const python = requireTool(t, 'python3')
    if (python === undefined) return
    const home = await homeWith(t, 'signers')
    await writeFile(home.file('accepted'), 'no-recovery/incident/one-hsm-left:until-healed\n')
    const { text, ...incident } = await incidentOf(
      home,
      'one-hsm-left',
      '--accepted',
      'accepted',
      ...SERVER,
      python,
      'server_looks_up_again.py',
    )
    t.like(
      incident,
      { outcome: 'failed', effect: 'down until the HSM returns', findings: [{ rank: 3, waiver: 'accepted' }] },
      text,
    )
    t.regex(text, /one-hsm-left: PASSED[^]*Fix in the program: Reuse the key handle/)
  },
)

test.serial(
  'an incident has the files of the setup, and the check sees what the run that was hit has left',
  async (t) => {
    const python = requireTool(t, 'python3')
    if (python === undefined) return
    const home = await homeWith(t, 'signers')
    const files = ['--setup', 'mkdir "$HSMLAB_DATA/out"', '--check', 'test -s "$HSMLAB_DATA/out/signature"']
    const hiding = `'${python}' no_retry.py >"$HSMLAB_DATA/out/signature"; true`
    const { text, ...incident } = await incidentOf(
      home,
      'hsm-restarts',
      ...files,
      '--fail-on',
      '4',
      '--',
      'sh',
      '-c',
      hiding,
    )
    t.is(incident.outcome, 'failed', text)
    t.regex(text, /hsm-restarts: FAILED[^]*the program exits 0/i)
  },
)

test.serial('an incident with several faults does not wait for a call of a command that is not running', async (t) => {
  const python = requireTool(t, 'python3')
  if (python === undefined) return
  const home = await homeWith(t, 'signers')
  const { outcome, text } = await incidentOf(
    home,
    'stale-addresses',
    ...CONFIGURE,
    '--reconfigure',
    '--',
    python,
    'corrected.py',
  )
  t.is(outcome, 'survived', text)
  t.notRegex(await readFile(home.file('one.json'), 'utf8'), /hasHeldCall/)
})

test.serial('a command that uses a new key at once fails, unless it retries', async (t) => {
  const python = requireTool(t, 'python3')
  if (python === undefined) return
  const home = await homeWith(t, 'signers')
  const careless = await incidentOf(home, 'new-key', '--', python, 'new_key.py')
  t.like(careless, { outcome: 'failed', fix: { in: 'program' } }, careless.text)
  t.regex(careless.text, /Fix in the program: Retry the first uses of a new key/)
  const careful = await incidentOf(home, 'new-key', '--', python, 'new_key.py', '--retry')
  t.is(careful.outcome, 'survived', careful.text)
})

test.serial('a fixed address gets its own fix in any incident, and the setup runs once for all runs', async (t) => {
  const python = requireTool(t, 'python3')
  if (python === undefined) return
  const home = await homeWith(t, 'signers')
  await writeFile(
    home.file('sign.py'),
    'from cryptoki import *\ns = open_session(); log_in(s); sign(s, find_key(s, b"orders"), b"x")',
  )
  const deployment = ['--configure', 'configure-pkcs11 -a $HSMLAB_HSM_IP', '--setup', `'${python}' corrected.py`]
  const { text, ...incident } = await incidentOf(home, 'start-without-an-hsm', ...deployment, '--', python, 'sign.py')
  t.like(incident, { outcome: 'failed', fix: { in: 'deployment' } }, text)
  t.regex(text, /Fix in the deployment: Configure/)
})

test.serial('incidents are refused with the cause if they cannot say anything about the program', async (t) => {
  const home = await homeWith(t, 'signers')
  const cases = [
    [['incidents'], /Name your program after --/],
    [['incidents', 'az-outage', '--', 'true'], /cannot run together/],
    [['incidents', '--data', 'lab', '--', 'true'], /each needs an instance of its own/],
    [['incidents', '--docker', '--', 'true'], /Name it with --service/],
    [['incidents', '--service', 'app'], /with --docker/],
    [['incidents', '--docker', '--service', 'app'], /needs a request/],
    [['incidents', '--docker', '--service', 'app', '--request', 'true', '--configure', 'true'], /not in the container/],
    [['incidents', '--reconfigure', '--', 'true'], /--reconfigure needs --configure/],
    [['incidents', '--request', 'http://127.0.0.1:/', '--', 'true'], /in single quotes/],
    [['incidents', '--report', 'retry.py/reports', '--', 'true'], /Cannot create the folder retry\.py/],
    [['incidents', '--', 'false'], /^false fails without any fault/m],
    [['incidents', '--skip', 'race', '--', 'true'], /--skip does not know 'race'.*one-hsm-left/],
    [['az-outage', '--fail-on', '4', '--', 'true'], /are for incidents/],
    [['incidents', '--check', 'false', '--', 'true'], /Without any fault the check fails/],
    [['one-hsm-left', '--', 'true'], /only a program that keeps running/],
  ] as const
  for (const [args, cause] of cases) {
    const { status, text } = await home.hsmlab('chaos', 'run', ...args)
    t.is(status, 2, text)
    t.regex(text, cause)
  }
})

test.serial('the careful server passes the outage of a zone with two HSMs, unless the check fails', async (t) => {
  if (requireTool(t, 'python3') === undefined) return
  const run = async (check: string) =>
    (await homeWith(t, 'signers')).hsmlab(
      'chaos',
      'run',
      'az-outage',
      '--hsms',
      '2',
      '--scenario',
      'server.yaml',
      '--check',
      check,
    )
  const [passed, failed] = await Promise.all([run('true'), run('echo wrong signature; false')])
  t.deepEqual([passed.status, failed.status], [0, 1], passed.text)
  t.regex(failed.text, /Unexpected result at .*: check: exit 1: wrong signature/)
})
