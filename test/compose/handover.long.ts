import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { AuditReport } from '@hsmlab/audit'
import { passedRun, seeds } from '../faults/random-seeds.ts'
import { temporaryFolder } from '../support/ci/machine.ts'
import { container, PROJECT, startContainers } from '../support/compose/composition.ts'
import { bin } from '../support/instance.ts'
import { run } from '../support/run.ts'

const BREAK_MILLIS = 10_000
const TOLERANCE_MILLIS = 5000
const NETWORK = `${PROJECT}_region`

type Event = Readonly<{
  type: string
  text: string
  data: { fromMicros: number } & Partial<{
    id: string
    source: string
    end: string
    components: string[]
    toMicros: number
    isStartUnknown: true
  }>
}>

test('the archive of a composition alone has the faults of a random run, and the outages and gaps after it', async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const { dockerd, compose, env } = containers
  const { docker } = dockerd
  const cwd = await temporaryFolder(t)
  const chaos = dockerd.enter(NODE, [bin('hsmlab'), 'chaos', 'run', 'random', '--docker', '--seed', seeds(1)[0]!])
  const { faults } = await passedRun(
    t,
    await run(...chaos, { cwd, env, millisMax: 900_000 }),
    join(cwd, 'hsmlab-reports'),
  )

  await after(BREAK_MILLIS)
  const done: Array<Readonly<{ name: string; from: number; to: number }>> = []
  const during = async (name: string, begin: string[], end: string[], meanwhile = () => after(BREAK_MILLIS)) => {
    await docker(...begin, container(name))
    const from = Date.now()
    await meanwhile()
    await docker(...end, container(name))
    done.push({ name, from, to: Date.now() })
    await after(BREAK_MILLIS)
  }
  await during('hsm-node-us-east-1a', ['kill'], ['start'])
  await during('nats-us-east-1b', ['stop'], ['start'])
  await during('client-proxy', ['pause'], ['unpause'])
  await during('controller', ['network', 'disconnect', NETWORK], ['network', 'connect', NETWORK])
  // The sink's outage lies within the gap, and the region's begins in it.
  await during('operator', ['pause'], ['unpause'], async () => {
    await docker('restart', container('audit-sink'))
    await docker('kill', container('region'))
    await after(BREAK_MILLIS)
  })
  await docker('start', container('region'))
  await after(BREAK_MILLIS)
  await during('operator', ['kill'], ['start'])
  await after(BREAK_MILLIS)
  await compose('stop')
  const archive = join(cwd, 'backup.tar')
  const copy = ['run', '--rm', '-T', 'instance', 'sh', '-c', 'cd / && tar -c data/* services/*/* nats/*/*']
  await writeFile(archive, (await compose(...copy)).stdout)
  await compose('down', '--timeout', '1', '--volumes')

  const read = async (...args: string[]): Promise<string> => {
    const result = await run(NODE, [bin('hsmlab'), ...args, '--data', archive], { cwd })
    t.is(result.status, 0, result.text)
    return result.stdout.toString()
  }
  const events = (await read('events', '--log', 'operator', '--json'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Event)
  t.log([...events.map(({ text }) => text), ...done.map((each) => JSON.stringify(each))].join('\n'))
  const dataOf = (type: string) => events.flatMap((event) => (event.type === type ? event.data : []))

  const injected = dataOf('FaultInjected')
  t.is(injected.length, faults.length)
  t.true(injected.some(({ source }) => source === 'docker'))
  for (const [index, { id, fromMicros, toMicros }] of injected
    .toSorted((a, b) => a.fromMicros - b.fromMicros)
    .entries()) {
    if (toMicros !== undefined) continue
    const end = dataOf('FaultEnded').find((each) => each.id === id)
    t.is(end?.end, 'healed', id)
    // The scenario's report ends a fault when its containers work again.
    const millis = (end!.toMicros! - fromMicros) / 1000
    t.true(millis > 1000 && millis < faults[index]!.to! - faults[index]!.from + 1000, `${id} took ${millis} ms`)
  }

  const isNear = ({ fromMicros, toMicros = 0 }: Event['data'], { from, to }: (typeof done)[number]): boolean =>
    [fromMicros / 1000 - from, toMicros / 1000 - to].every((error) => Math.abs(error) <= TOLERANCE_MILLIS)
  const outages = dataOf('OutageEnded').filter(({ toMicros = 0 }) => toMicros / 1000 > done[0]!.from)
  t.deepEqual(
    outages.map(({ components, isStartUnknown }) => [components?.[0], isStartUnknown]),
    [...done.slice(0, 4).map(({ name }) => [name, undefined]), ['region', true]],
  )
  t.true(done.slice(0, 4).every((each, index) => isNear(outages[index]!, each)))
  const { gaps = [] } = (JSON.parse(await read('audit', 'verify', '--json')) as AuditReport).operator ?? {}
  t.deepEqual(
    gaps.map((gap, index) => isNear(gap, done[4 + index]!)),
    [true, true],
  )

  t.is((await read('audit', 'report', '--out', 'report.html')).match(/INCOMPLETE: operator has a gap/g)?.length, 2)
  const kinds =
    (await readFile(join(cwd, 'report.html'), 'utf8')).match(/(?<=data-label="Kind"[^>]*><bdi>)[^<]+/g) ?? []
  t.deepEqual(
    ['Fault', 'Outage', 'Not observed'].map((kind) => kinds.filter((each) => each === kind).length),
    [faults.length, dataOf('OutageBegan').length, 3],
  )
})
