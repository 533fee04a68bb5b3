import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { makeHome } from '../support/instance.ts'
import { runScenario } from './scenarios-setup.ts'

const RETRIES = `name: retries
duration: 3s
setup: { keys: [{ name: orders, type: kms }] }
load:
  - { name: signers, kind: sign-p256, sessions: 2, rate: 10/s }
  - { name: finders, kind: find, rate: 10/s }
  - { name: churn, kind: create-and-delete-keys, keep: 1, rate: 4/s }
  - { name: kms, kind: encrypt-kms, key: orders, rate: 5/s }
timeline:
  - { at: 200ms, fault: call, function: C_GenerateKeyPair, error: CKR_DEVICE_ERROR, times: 1, after: true }
  - { at: 200ms, do: create-key, key: k1, type: ec }
  - { at: 500ms, fault: aws, action: 'kms:CreateKey', error: KMSInternalException, times: 1, after: true }
  - { at: 500ms, do: create-key, key: k2, type: kms }
  - { at: 1s, fault: aws, action: 'cloudhsm:DeleteHsm', error: ThrottlingException, times: 2 }
  - { at: 1s, do: delete-hsm, hsm: hsm-3, expect: failure }
  - { at: 1s, do: delete-hsm, hsm: hsm-3 }
  - { at: 1500ms, fault: aws, action: 'kms:Decrypt', error: ThrottlingException, times: 1 }
  - { at: 1500ms, fault: lose-sessions }
  - { at: 1500ms, do: sign, key: k1 }
  - { at: 2s, fault: lose-handles }
assertions:
  - successRate: { atLeast: 100% }
  - key: { key: k1, on: all }
  - leaves: { kmsKeys: 2 }
`

test.serial('the built-in clients and steps retry, and repeat no creation that has taken effect', async (t) => {
  const { status, report, text } = await runScenario(t, await makeHome(t), RETRIES, '--fresh')
  t.is(status, 0)
  t.deepEqual(report.rulesOff, [])
  for (const { name, failed, retried } of report.clients) t.true(failed === 0 && retried > 0, name)
  for (const step of ['create-key k1 ec', 'create-key k2 kms', 'delete-hsm hsm-3', 'sign k1'])
    t.true(text.includes(`${step}: done (retried `), step)
})

const NEVER_REACHED = `name: never-reached
duration: 500ms
load:
  - { name: signers, kind: sign-p256 }
timeline:
  - { at: 0s, fault: call, function: C_Decrypt, error: CKR_DEVICE_ERROR }
`

test.serial('an inconclusive scenario exits with 5, and its reports name the rule that was off', async (t) => {
  const home = await makeHome(t)
  const options = ['--fresh', '--allow-rule', 'failover', '--junit', home.file('junit.xml')]
  const { status, report, text } = await runScenario(t, home, NEVER_REACHED, ...options)
  t.is(status, 5)
  t.like(report, { verdict: 'inconclusive', rulesOff: ['failover'] })
  t.regex(text, /never-reached: INCONCLUSIVE.*\n {2}Reason: call C_Decrypt.* hit no call\n {2}A default rule is off/)
  t.regex(await readFile(home.file('junit.xml'), 'utf8'), /<error message="inconclusive: /)
})

test.serial('no earlier report survives a run that cannot start', async (t) => {
  const home = await makeHome(t)
  const [junit = '', ...others] = ['junit.xml', 'az-outage.html', 'az-outage.json'].map((name) => home.file(name))
  const run = async (...args: ReadonlyArray<string>): Promise<void> => {
    await writeFile(junit, '<?xml version="1.0"?>\n<testsuites name="hsmlab">')
    await writeFile(
      home.file('az-outage.html'),
      '<!doctype html><title>hsmlab: az-outage: PASSED</title><p class="brand"><b>hsmlab</b>',
    )
    await writeFile(
      home.file('az-outage.json'),
      JSON.stringify({ version: 1, verdict: 'passed', subject: 'hsmlab', scenario: {} }, null, 2),
    )
    const { status } = await home.hsmlab(
      'chaos',
      'run',
      'az-outage',
      '--report',
      home.file(''),
      '--junit',
      junit,
      ...args,
    )
    t.is(status, 2)
    t.deepEqual(others.filter(existsSync), [])
  }
  await run('--fresh', '--setup', 'exit 3', '--', NODE, '-e', '')
  t.regex(await readFile(junit, 'utf8'), /errors="1"[^]*setup/)
  await run('--fresh', '--scenario', home.file('missing.yaml'))
  t.false(existsSync(junit))
})
