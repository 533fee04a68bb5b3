import test, { type ExecutionContext } from 'ava'
import { type Bus, type Subject, subject } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import * as E from 'fp-ts/lib/Either.js'
import { describeStartFailure, zonedNatsBus } from '../src/index.ts'
import { type NatsServer, startNatsCluster } from '../src/testing/index.ts'
import { busFor, tagOf, withNats } from './support/real-server.ts'

const ZONES = ['zone-a', 'zone-b', 'zone-c']
const at = (zone: string, what: string): Subject => subject('hsm', zone, 'hsm-1', what)
const TIMEOUT_MILLIS = 30_000
const pause = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, 20))

const zoned = async (t: ExecutionContext, servers: ReadonlyArray<NatsServer>) => {
  const opened = await zonedNatsBus({
    servers: servers.map(({ url }) => url),
    zones: ZONES,
    name: 'proxy',
    logger: memoryLogger(),
    connectWithinMillis: 2000,
    feed: false,
  })
  if (E.isLeft(opened)) throw new Error(describeStartFailure(opened.left))
  t.teardown(opened.right.close)
  return opened.right
}

/** Retries a request until it gets a reply. */
const answered = async (bus: Bus, to: Subject): Promise<string> => {
  const end = Date.now() + TIMEOUT_MILLIS
  for (;;) {
    const answer = await bus.request(to, Uint8Array.of(1), 1000)
    if (E.isRight(answer)) return Buffer.from(answer.right).toString()
    await pause()
    if (Date.now() > end) throw new Error(`nobody answers at ${to}: ${answer.left._tag}`)
  }
}

/** Resends `text` until `heard` contains it. */
const sendUntilHeard = async (bus: Bus, to: Subject, text: string, heard: ReadonlySet<string>): Promise<void> => {
  const end = Date.now() + TIMEOUT_MILLIS
  while (!heard.has(text)) {
    if (Date.now() > end) throw new Error(`${text} did not arrive`)
    bus.send(to, Buffer.from(text))
    await pause()
  }
}

test('the bus reports an error at start if no server is reachable', async (t) => {
  const opened = await zonedNatsBus({
    servers: ZONES.map(() => 'nats://127.0.0.1:1'),
    zones: ZONES,
    name: 'proxy',
    logger: memoryLogger(),
    connectWithinMillis: 300,
  })
  t.is(tagOf(opened), 'NatsUnreachable')
})

const cluster = async (t: ExecutionContext, binary: string) => {
  const servers = await startNatsCluster(binary)
  for (const { stop } of servers) t.teardown(stop)
  const [a, b, c] = servers
  if (a === undefined || b === undefined || c === undefined) throw new Error('there are too few servers')
  return { servers, a, b, c }
}

for (const how of ['killed', 'frozen'] as const) {
  test.serial(
    `a server that is ${how} is avoided, and used again after it recovers`,
    withNats(async (t, binary) => {
      const { servers, a, b, c } = await cluster(t, binary)
      const bus = await zoned(t, servers)
      const atA = await busFor(t, a, { feed: false })
      const atC = await busFor(t, c, { feed: false })
      atA.serve(at('zone-a', 'hello'), async () => Buffer.from('of a'))
      // The server of zone b is down, so an HSM of that zone has failed over to another server.
      atC.serve(at('zone-b', 'hello'), async () => Buffer.from('of b'))
      const heard = new Set<string>()
      const frames = subject('proxy', 'zone-b', 'proxy-1', 'frames')
      bus.listen(frames, (message) => void heard.add(Buffer.from(message).toString()))
      t.is(await answered(bus, at('zone-a', 'hello')), 'of a')
      t.is(await answered(bus, at('zone-b', 'hello')), 'of b')
      await sendUntilHeard(atC, frames, 'before', heard)

      if (how === 'killed') await b.kill()
      else b.freeze()
      t.is(tagOf(await bus.request(at('zone-a', 'hello'), Uint8Array.of(1), 5000)), 'right', 'nobody else waits')
      t.is(await answered(bus, at('zone-b', 'hello')), 'of b')
      await sendUntilHeard(atC, frames, 'meanwhile', heard)

      if (how === 'killed') await b.restart()
      else b.thaw()
      await a.kill()
      await c.kill()
      const atB = await busFor(t, b, { feed: false, connectWithinMillis: 60_000 })
      atB.serve(at('zone-b', 'again'), async () => Buffer.from('of b'))
      t.is(await answered(bus, at('zone-b', 'again')), 'of b')
      await sendUntilHeard(atB, frames, 'afterwards', heard)
      t.true(bus.isConnected())
    }),
  )
}

test.serial(
  'the bus starts as soon as one server is reachable, and connects to the others when they start',
  withNats(async (t, binary) => {
    const { servers, a, b, c } = await cluster(t, binary)
    await Promise.all([a.kill(), b.kill()])
    const bus = await zoned(t, servers)
    const atC = await busFor(t, c, { feed: false })
    atC.serve(at('zone-a', 'hello'), async () => Buffer.from('by c'))
    t.is(await answered(bus, at('zone-a', 'hello')), 'by c')
    await a.restart()
    await c.kill()
    const atA = await busFor(t, a, { feed: false, connectWithinMillis: 60_000 })
    atA.serve(at('zone-a', 'again'), async () => Buffer.from('by a'))
    t.is(await answered(bus, at('zone-a', 'again')), 'by a')
  }),
)
