import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { temporaryFolder } from '../support/ci/machine.ts'
import { container, type Containers, PROJECT, startContainers } from '../support/compose/composition.ts'
import { bin } from '../support/instance.ts'
import { launch, type CommandResult, run } from '../support/run.ts'
import { until } from '../support/until.ts'

const ALL_AT_ONCE = `name: all-at-once
duration: 10m
timeline:
  - { at: 0s, fault: kill-az, zone: zone-1 }
  - { at: 0s, fault: cut, places: zone-2 }
  - { at: 0s, fault: pause-az, zone: zone-3 }
`

const SERVICES = `name: services
duration: 6s
setup: { users: [{ name: bob }] }
load: [{ name: signers, kind: sign-p256, rate: 10/s }]
timeline:
  - { at: 1s, fault: restart-service, service: controller }
  - { at: 1s, fault: kill-service, service: audit, for: 2s }
  - { at: 2s, fault: latency, places: zone-1, millis: 20, for: 1s }
assertions: [{ successRate: { atLeast: 100% } }, { audit: complete }, { replay: verifies }]
`

const FORMAT = '{{.State.Status}} {{range $name, $_ := .NetworkSettings.Networks}}{{$name}} {{end}}'

/** The state that Docker reports for the containers that the scenario targets. */
const harmsOf = async ({ dockerd }: Containers): Promise<ReadonlyArray<string>> => {
  const names = ['a', 'b', 'c'].flatMap((zone) => [`nats-us-east-1${zone}`, `hsm-node-us-east-1${zone}`]).map(container)
  const lines = (await dockerd.docker('inspect', '--format', FORMAT, ...names)).text.trim().split('\n')
  return lines.map((line) => (line.includes('_region') ? (line.split(' ')[0] ?? '') : 'disconnected'))
}
const STRUCK = ['exited', 'exited', 'disconnected', 'disconnected', 'paused', 'paused']
const HEALED = STRUCK.map(() => 'running')

const commandLine = ({ dockerd }: Containers, args: ReadonlyArray<string>) =>
  dockerd.enter(NODE, [bin('hsmlab'), 'chaos', 'run', '--docker', ...args])

/** Sends a signal to a run once all its faults are active. Resolves to its exit code. */
const interrupt = async (
  t: ExecutionContext,
  containers: Containers,
  cwd: string,
  signal: NodeJS.Signals,
): Promise<unknown> => {
  const child = launch(...commandLine(containers, ['all-at-once.yaml']), { cwd, env: containers.env })
  let errorOutput = ''
  child.stderr.on('data', (chunk: Buffer) => (errorOutput += chunk.toString()))
  const ended = once(child, 'exit')
  await until(
    async () => errorOutput,
    (text) => text.includes('pause-az'),
  )
  t.deepEqual(await harmsOf(containers), STRUCK)
  child.kill(signal)
  return (await ended)[0]
}

/** Docker hands out the lowest free address, so two servers that return in the opposite order swap their addresses. */
const routesSurviveSwappedAddresses = async (t: ExecutionContext, { dockerd: { docker } }: Containers) => {
  const network = `${PROJECT}_region`
  const addressOf = async (name: string) =>
    (
      await docker(
        'inspect',
        '--format',
        `{{(index .NetworkSettings.Networks "${network}").IPAddress}}`,
        container(name),
      )
    ).text
  const servers = await Promise.all(
    ['nats-us-east-1b', 'nats-us-east-1c'].map(async (name) => ({ name, address: await addressOf(name) })),
  )
  const routesBecome = async (count: number) => {
    for (const { name } of servers) {
      await until(
        async () =>
          (await docker('exec', container(name), 'wget', '-Y', 'off', '-qO-', 'http://127.0.0.1:8222/routez')).text,
        (text) => text.includes(`"num_routes": ${count}`),
      )
    }
  }
  servers.sort((a, b) => b.address.localeCompare(a.address, 'en', { numeric: true }))
  for (const { name } of servers) await docker('network', 'disconnect', network, container(name))
  await routesBecome(0)
  for (const { name } of servers) await docker('network', 'connect', '--alias', name, network, container(name))
  t.deepEqual(
    await Promise.all(servers.map(({ name }) => addressOf(name))),
    servers.map(({ address }) => address).toReversed(),
  )
  await routesBecome(2)
}

test('Docker injects the faults of scenarios, and they are removed on Ctrl-C or by the next run after kill -9', async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const cwd = await temporaryFolder(t)
  await writeFile(join(cwd, 'all-at-once.yaml'), ALL_AT_ONCE)
  await writeFile(join(cwd, 'services.yaml'), SERVICES)
  const chaos = (...args: ReadonlyArray<string>): Promise<CommandResult> =>
    run(...commandLine(containers, args), { cwd, env: containers.env, millisMax: 600_000 })

  await routesSurviveSwappedAddresses(t, containers)
  t.is(await interrupt(t, containers, cwd, 'SIGINT'), 130)
  t.deepEqual(await harmsOf(containers), HEALED)
  await interrupt(t, containers, cwd, 'SIGKILL')
  t.deepEqual(await harmsOf(containers), STRUCK)

  const next = await chaos('services.yaml', 'az-outage')
  t.is(next.status, 0, next.text)
  t.regex(next.text, /healed before the run: .*nats-us-east-1b was disconnected/)
  const report = JSON.parse(await readFile(join(cwd, 'hsmlab-reports/services.json'), 'utf8')) as Report
  t.like(
    report.promises.find(({ id }) => id === 'P5'),
    { verdict: 'held' },
  )
  const servers = await chaos('nats-restart', 'control-plane-outage')
  t.is(servers.status, 0, servers.text)

  const { dockerd, compose } = containers
  await dockerd.docker('kill', container('hsm-node-us-east-1a'))
  await dockerd.docker('pause', container('hsm-node-us-east-1c'))
  const ofUser = await harmsOf(containers)
  const blocked = await chaos('az-outage')
  t.deepEqual([blocked.status, await harmsOf(containers)], [2, ofUser], blocked.text)
  for (const [, fix = ''] of blocked.text.matchAll(/^ +docker compose (.*)$/gm)) await compose(...fix.split(' '))

  const refused = await chaos('kms-key-deleted', '--', 'true')
  t.is(refused.status, 2)
  t.regex(refused.text, /--fresh instead of --docker/)
  t.regex((await chaos('az-outage', '--strict', '--', 'true')).text, /HSMLAB_STRICT=true docker compose -p \S+ up/)
  t.deepEqual(await harmsOf(containers), HEALED)
})
