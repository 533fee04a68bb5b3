import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, PIN, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { promiseOf, runScenario } from './scenarios-setup.ts'

const AZ_OUTAGE = `name: short-outage
description: A zone goes <b>for a moment</b>.
duration: 5s
load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 20/s }
  - { name: makers, kind: create-and-delete-keys, rate: 2/s }
timeline:
  - { at: 1s, fault: kill-az, zone: any-zone, for: 2s }
  - { at: 2s, do: create-key, key: k1, type: ec }
  - { at: 2s, do: create-user, user: bob }
  - { at: 4s, do: sign, key: k1 }
assertions:
  - successRate: { of: signers, atLeast: 100% }
  - key: { key: k1, on: all }
  - user: { user: bob, is: inconsistent }
  - converges: { within: 60s }
  - replay: verifies
  - audit: complete
`

test.serial('a scenario passes on a fresh instance, and its report covers the whole run', async (t) => {
  const home = await makeHome(t)
  const { status, report, page } = await runScenario(t, home, AZ_OUTAGE, '--fresh', '--seed', '3')
  t.is(status, 0)
  t.like(report, { version: 1, verdict: 'passed', seed: 3 })
  t.true(report.assertions.length === 6 && report.assertions.every(({ holds }) => holds))
  for (const id of ['P1', 'P2', 'P3', 'P4', 'P5', 'P6', 'P7']) t.is(promiseOf(report, id), 'held', id)
  t.is(report.faults.length, 1)
  t.regex(report.faults[0]?.text ?? '', /^kill-az us-east-1[abc]$/)
  t.true((report.clients[0]?.calls ?? 0) >= 80)
  t.is(report.keys.shown.find(({ name }) => name === 'k1')?.on.length, 3)
  t.is(report.users.shown.find(({ name }) => name === 'bob')?.on.length, 2)
  t.true(report.hsms.every(({ series }) => series.some(({ served = 0 }) => served > 0)))
  t.true(report.hsms.some(({ series }) => series.some(({ answers }) => !answers)))
  const seen = report.hsms.map(({ requests }) => requests)
  t.true(seen.every(({ calls, series }) => calls > 0 && series.some(({ p50 = 0, p99 = 0 }) => p50 > 0 && p99 >= p50)))
  t.true(seen.some(({ failed, series }) => failed > 0 && series.some(({ errors }) => (errors['failed'] ?? 0) > 0)))
  for (const { hsmId } of report.hsms) t.true(page.includes(`Latency of calls: ${hsmId}`))
  t.notRegex(page, /<script|<link|<img|@import|url\(|(src|href)=/)
  t.true(page.includes('A zone goes &lt;b&gt;for a moment'))
  for (const text of [page, JSON.stringify(report)]) t.false(text.includes(PIN.split(':')[1] ?? ''))
  t.not((await home.hsmlab('status')).status, 0, 'the instance of the run is gone')
})

const TOO_MUCH_ASKED = `name: too-much-asked
duration: 4s
setup: { keys: [{ name: k0 }] }
load:
  - { name: signers, kind: sign-p256, key: k0, rate: 20/s }
timeline:
  - { at: 1s, fault: kill-az, zone: zone-1 }
  - { at: 1s, fault: kill-az, zone: zone-2 }
  - { at: 3s, do: restart }
assertions:
  - successRate: { of: signers, atLeast: 100% }
  - errors: { of: signers, only: [CKR_FUNCTION_FAILED, CKR_DEVICE_ERROR], atLeast: 1 }
`

test.serial('a scenario with a false assertion fails, and reports the measured value', async (t) => {
  const home = await makeHome(t)
  const { status, report, text } = await runScenario(t, home, TOO_MUCH_ASKED, '--fresh')
  t.is(status, 1)
  t.is(report.verdict, 'failed')
  t.deepEqual(
    report.assertions.map(({ holds }) => holds),
    [false, true],
  )
  t.regex(text, /Assertion FAILED: all calls of client signers succeed\n {4}Result: \d+ of \d+ calls succeeded/)
  t.true((report.clients[0]?.errors['CKR_FUNCTION_FAILED'] ?? 0) > 0)
  const { keptLogs = '' } = report
  t.teardown(() => rm(keptLogs, { recursive: true, force: true }))
  t.true(text.includes(`Events:  hsmlab events --data ${keptLogs}\n`))
  t.regex((await run(NODE, [bin('hsmlab'), 'events', '--data', keptLogs])).text, /FaultInjected .*kill-az us-east-1b/)
})

test.serial('an invalid scenario, or one that needs --fresh, is not run', async (t) => {
  const instance = await startInstance(t)
  await writeFile(instance.file('wrong.yaml'), 'name: wrong\nduration: 5s\ntimeline:\n  - { at: 1s, fault: kil-az }\n')
  const wrong = await instance.hsmlab('chaos', 'run', instance.file('wrong.yaml'))
  t.is(wrong.status, 2)
  t.regex(wrong.text, /wrong\.yaml:4: unknown fault 'kil-az'; did you mean kill-az\?/)
  const own = await instance.hsmlab('chaos', 'run', 'first-hsm-replaced')
  t.is(own.status, 2)
  t.regex(own.text, /needs an instance of its own, because it starts with an empty instance\. Add --fresh/)
  t.is((await instance.hsmlab('chaos', 'run', 'nowhere.yaml')).status, 2)
  t.is((await instance.hsmlab('chaos', 'run', 'az-outage', 'latency', '--html', instance.file('x.html'))).status, 2)
})

test.serial('every built-in scenario is valid, and is listed with a description', async (t) => {
  const home = await makeHome(t)
  const { scenarios } = await home.asked<{ scenarios: ReadonlyArray<{ name: string; description: string }> }>(
    'chaos',
    'scenarios',
  )
  t.true(scenarios.length >= 12)
  for (const { name, description } of scenarios) t.true(description.length > 20, name)
})

test.serial('scenarios with the same name get reports and JUnit suites of their own', async (t) => {
  const home = await startInstance(t)
  await writeFile(home.file('first.yaml'), 'name: outage\nduration: 100ms\nassertions: [audit: complete]')
  await writeFile(home.file('second.yaml'), 'name: Outage\nduration: 100ms\nassertions: [audit: complete]')
  const reports = ['--report', home.file('reports'), '--junit', home.file('junit.xml')]
  const { status, text } = await home.hsmlab(
    'chaos',
    'run',
    home.file('first.yaml'),
    home.file('second.yaml'),
    ...reports,
  )
  t.is(status, 0, text)
  t.regex(text, /second\.yaml is reported as Outage-2/)
  const pages = (await readdir(home.file('reports'))).filter((name) => name.endsWith('.html'))
  t.deepEqual(pages.toSorted(), ['Outage-2.html', 'outage.html'])
  t.regex(await readFile(home.file('junit.xml'), 'utf8'), /<testsuite name="outage"[^]*<testsuite name="Outage-2"/)
})

const LOGINS = `name: logins
duration: 1s
timeline:
  - { at: 0s, do: log-in, user: user1 }
  - { at: 0s, do: log-in, user: admin, role: admin }
  - { at: 0s, do: log-in, user: nobody, expect: CKR_PIN_INCORRECT }
assertions:
  - audit: complete
`

test.serial('a step logs in as a ready-made user, and says when the run has no password', async (t) => {
  const { status, text } = await runScenario(t, await makeHome(t), LOGINS, '--fresh')
  t.is(status, 0, text)
  t.regex(text, /log-in nobody: CKR_PIN_INCORRECT: the run has no password for this user/)
})

const RANDOM = `name: mine
duration: 5m
load:
  - { name: signers, kind: sign-p256, rate: 10/s }
  - { name: kms, kind: encrypt-kms, rate: 2/s }
timeline:
  - { at: 0s, random: [latency, slow-hsm, kill-service], every: 300ms }
  - { at: 0s, do: create-key, key: mine, type: kms }
assertions:
  - p99: { atMost: 60s }
`

test.serial('random faults run on a running instance, and their file repeats them', async (t) => {
  const instance = await startInstance(t)
  const { status, report, text } = await runScenario(t, instance, RANDOM, '--duration', '1s')
  t.is(status, 0)
  t.regex(text, new RegExp(`Repeat: +hsmlab chaos run .* --seed ${report.seed}\\b`))
  t.true(report.faults.length > 0 && report.clients.every(({ calls, failed }) => calls > failed))
  const again = await runScenario(t, instance, await readFile(instance.file('mine.expanded.yaml'), 'utf8'))
  t.deepEqual(
    again.report.faults.map((fault) => fault.text),
    report.faults.map((fault) => fault.text),
  )
  t.is(again.report.assertions.length, 2)

  await writeFile(
    instance.file('kill.yaml'),
    'name: kill\nduration: 1h\ntimeline: [{ at: 59m, fault: kill-service, service: nats }]',
  )
  const refused = await instance.hsmlab('chaos', 'run', instance.file('kill.yaml'), '--report', instance.folder)
  t.is(refused.status, 2)
  t.regex(refused.text, /requires: nats/)
})
