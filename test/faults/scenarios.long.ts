import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { bin, makeHome, startInstance } from '../support/instance.ts'
import { launch } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { promiseOf, runScenario } from './scenarios-setup.ts'

const INTERRUPTED = `name: interrupted
duration: 2m
load:
  - { name: signers, kind: sign-p256, rate: 20/s }
timeline:
  - { at: 0s, do: create-key, key: made-by-scenario }
  - { at: 1s, fault: kill-az, zone: zone-1 }
`

test.serial('Ctrl-C heals the faults of a scenario in a running instance, and keeps its keys', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  await writeFile(instance.file('scenario.yaml'), INTERRUPTED)
  const args = ['chaos', 'run', instance.file('scenario.yaml'), '--data', instance.data, '--report', instance.folder]
  const running = launch(NODE, [bin('hsmlab'), ...args], { cwd: instance.folder })
  running.stdout.resume()
  running.stderr.resume()
  const exited = once(running, 'exit')
  const chaos = async () => (await instance.status()).clusters[0]?.hsms.map((hsm) => hsm.chaos)
  await until(chaos, (all) => all?.includes('az-killed') === true)
  running.kill('SIGINT')
  t.is((await exited)[0], 130)
  t.deepEqual(await chaos(), ['none', 'none', 'none'])
  const report = JSON.parse(await readFile(instance.file('interrupted.json'), 'utf8')) as Report
  t.is(report.verdict, 'interrupted')
  t.regex((await programs.asUser('--list-objects')).text, /label: +interrupted-\w+-made-by-scenario/)
})

test.serial('a scenario whose process is killed leaves no fault behind', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  await writeFile(instance.file('scenario.yaml'), INTERRUPTED)
  const args = ['chaos', 'run', instance.file('scenario.yaml'), '--data', instance.data, '--report', instance.folder]
  const running = launch(NODE, [bin('hsmlab'), ...args], { cwd: instance.folder })
  running.stdout.resume()
  running.stderr.resume()
  const faults = async () => (await instance.status()).faults.length
  await until(faults, (count) => count > 0)
  running.kill('SIGKILL')
  t.is(await until(faults, (count) => count === 0), 0)
})

const NATS_SERVER_LOST = `name: nats-server-lost
requires: nats
duration: 5s
load:
  - { name: signers, kind: sign-p256, rate: 20/s }
timeline:
  - { at: 1s, fault: kill-service, service: nats-zone-1, for: 2s }
  - { at: 2s, do: create-key, key: k1 }
assertions:
  - successRate: { of: signers, atLeast: 100% }
  - key: { key: k1, on: all }
  - audit: complete
`

test.serial('a scenario starts its own NATS servers, and can kill one', async (t) => {
  if (requireTool(t, 'nats-server') === undefined) return
  const home = await makeHome(t)
  const { status, report } = await runScenario(t, home, NATS_SERVER_LOST, '--fresh')
  t.is(status, 0)
  t.is(report.faults[0]?.text, 'kill-service nats-us-east-1a')
  for (const id of ['P1', 'P2', 'P3', 'P4', 'P6', 'P7']) t.is(promiseOf(report, id), 'held', id)
})
