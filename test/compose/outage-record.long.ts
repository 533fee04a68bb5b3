import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { container, PROJECT, startContainers, ZONES } from '../support/compose/composition.ts'
import { randomInt } from '../support/seeded.ts'
import { until } from '../support/until.ts'

const SERVICES = ['controller', 'audit-sink', 'region', 'client-proxy']
const CONTAINERS = [...ZONES.flatMap((zone) => [`hsm-node-${zone}`, `nats-${zone}`]), ...SERVICES]
const NETWORK = `${PROJECT}_region`
const BREAK_MILLIS = 10_000
const TOLERANCE_MILLIS = 5000

const commandsOf = (name: string) => ({
  kill: [['kill'], ['start']],
  stop: [['stop'], ['start']],
  pause: [['pause'], ['unpause']],
  disconnect: [
    ['network', 'disconnect', NETWORK],
    ['network', 'connect', '--alias', name, NETWORK],
  ],
})
const HARMS = ['kill', 'stop', 'pause', 'disconnect'] as const

type Event = Readonly<{
  type: string
  text: string
  data: { components?: string[]; fromMicros: number; toMicros: number }
}>

/** Each outage, and each time without the operator, with its times in milliseconds. */
const periodsIn = (events: ReadonlyArray<Event>) =>
  events
    .filter(({ type }) => ['OutageEnded', 'OperatorStarted', 'OperatorStalled'].includes(type))
    .map(({ data }) => ({
      name: data.components?.[0] ?? 'operator',
      from: data.fromMicros / 1000,
      to: data.toMicros / 1000,
    }))

test('hsmlab events alone lists ten containers that Docker has broken while nobody looked, and no others', async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const { dockerd, compose } = containers
  const health = () => dockerd.docker('inspect', '--format', '{{.State.Health.Status}}', container('operator'))
  await until(health, ({ text }) => text.trim() === 'healthy')
  const drawn = Array.from(
    { length: 8 },
    () => [CONTAINERS[randomInt(CONTAINERS.length)]!, HARMS[randomInt(HARMS.length)]!] as const,
  )
  const done = []
  for (const [name, harm] of [
    ...drawn.slice(0, 4),
    ['operator', 'kill'],
    ['operator', 'pause'],
    ...drawn.slice(4),
  ] as const) {
    const [begin = [], end = []] = commandsOf(name)[harm]
    await dockerd.docker(...begin, container(name))
    const from = Date.now()
    await after(BREAK_MILLIS)
    await dockerd.docker(...end, container(name))
    done.push({ name, harm, from, to: Date.now() })
    await after(BREAK_MILLIS)
  }
  const { text } = await compose('exec', '-T', 'operator', 'hsmlab', 'events', '--log', 'operator', '--json')
  const events = text.split('\n').flatMap((line) => (line.startsWith('{') ? (JSON.parse(line) as Event) : []))
  const periods = periodsIn(events)
  t.log([...events.map((event) => event.text), ...done.map(({ harm, name }) => `did: ${harm} ${name}`)].join('\n'))
  t.deepEqual(
    periods.map(({ name }) => name),
    done.map(({ name }) => name),
  )
  t.is(events.filter(({ type }) => type === 'OutageBegan').length, drawn.length)
  const errors = done.map(({ from, to }, index) =>
    [periods[index]!.from - from, periods[index]!.to - to].map(Math.round),
  )
  t.log(`errors of the beginnings and ends, in ms: ${errors.join(' ')}`)
  t.true(errors.flat().every((error) => Math.abs(error) <= TOLERANCE_MILLIS))
  const logged = (await compose('logs', 'operator')).text
  for (const event of events.slice(1)) t.true(logged.includes(event.text), event.text)

  // The services outlive their operator, and must not keep its faults.
  const hsmlab = (...args: string[]) => compose('exec', '-T', 'operator', 'hsmlab', ...args)
  await hsmlab('chaos', 'kill-az', 'us-east-1b')
  await hsmlab('chaos', 'pause-service', 'audit')
  await hsmlab('chaos', 'kill-hsm', /us-east-1a +(hsm-\w{11})/.exec((await hsmlab('status')).text)?.[1] ?? '')
  await dockerd.docker('restart', container('operator'))
  await until(
    () => hsmlab('status', '--json').catch(() => undefined),
    (status) => /"causes": ?\[\]/.test(status?.text ?? ''),
  )
  t.is((await hsmlab('events', '--log', 'operator')).text.match(/ended by this start/g)?.length, 3)
})
