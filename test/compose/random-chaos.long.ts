import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { passedRun, seeds } from '../faults/random-seeds.ts'
import { temporaryFolder } from '../support/ci/machine.ts'
import { container, startContainers } from '../support/compose/composition.ts'
import { bin } from '../support/instance.ts'
import { launch, run } from '../support/run.ts'
import { until } from '../support/until.ts'

const ONLY_LOAD = `name: only-load
duration: 40s
load:
  - { name: signers, kind: sign-p256, rate: 10/s }
  - { name: kms, kind: encrypt-kms, rate: 2/s }
`

const OUTAGE_MILLIS = 8000

test('a composition passes random faults, and a scenario sees the outages that Docker causes', async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const { dockerd, env } = containers
  const cwd = await temporaryFolder(t)
  const folder = join(cwd, 'hsmlab-reports')
  const commandLine = (...args: ReadonlyArray<string>) =>
    dockerd.enter(NODE, [bin('hsmlab'), 'chaos', 'run', '--docker', ...args])
  const chaos = (...args: ReadonlyArray<string>) => run(...commandLine(...args), { cwd, env, millisMax: 900_000 })

  await writeFile(join(cwd, 'only-load.yaml'), ONLY_LOAD)
  const child = launch(...commandLine('only-load.yaml'), { cwd, env })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
  const ended = once(child, 'exit')
  await until(
    async () => output,
    (text) => text.includes('--- load'),
  )
  for (const [harm, undo, service] of [
    ['kill', 'start', 'client-proxy'],
    ['pause', 'unpause', 'hsm-node-us-east-1b'],
  ] as const) {
    await dockerd.docker(harm, container(service))
    await after(OUTAGE_MILLIS)
    await dockerd.docker(undo, container(service))
    await after(OUTAGE_MILLIS)
  }
  t.is((await ended)[0], 0, output)
  t.log(output)
  const { outages = [], failures } = JSON.parse(await readFile(join(folder, 'only-load.json'), 'utf8')) as Report
  t.true(outages.some(({ services, isOutside }) => isOutside && services.includes('proxy')))
  t.true(outages.some(({ zones, isOutside }) => isOutside && zones.includes('us-east-1b')))
  t.true(
    failures.length > 0 && failures.every(({ during, after: earlier }) => during.length > 0 || earlier !== undefined),
  )

  const kms = await chaos('kms-az-outage')
  t.is(kms.status, 0, kms.text)
  const events = await dockerd.docker('exec', container('operator'), 'hsmlab', 'events', '--log', 'operator')
  t.regex(events.text, /kill-az us-east-1.*Docker/)

  for (const seed of seeds(10)) await passedRun(t, await chaos('random', '--seed', seed), folder)
})
