import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { subject } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import * as E from 'fp-ts/lib/Either.js'
import { StorageType, jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { delay } from '../src/connection.ts'
import { checkNats, describeStartFailure, natsBus, zonedNatsBus } from '../src/index.ts'
import { CONNECT_WITHIN_MILLIS, type NatsBusOptions } from '../src/options.ts'
import { busFor, optionsFor, serverFor, tagOf, untilProblems, withNats } from './support/real-server.ts'

/** Returns the failure and the message that a user sees when a bus with `options` does not start. */
const refusal = async (t: ExecutionContext, options: NatsBusOptions): Promise<readonly [string, string]> => {
  const opened = await natsBus(options)
  if (E.isRight(opened)) {
    await opened.right.close()
    t.fail('the bus has started')
    return ['right', '']
  }
  return [opened.left._tag, describeStartFailure(opened.left)]
}

/** A fake server that only sends its INFO greeting. */
const fakeServer = async (t: ExecutionContext, info: Readonly<Record<string, unknown>>): Promise<string> => {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy())
    socket.write(
      `INFO ${JSON.stringify({ server_id: 'FAKE', proto: 1, headers: true, max_payload: 1_048_576, ...info })}\r\n`,
    )
    socket.on('data', (bytes) => {
      if (bytes.includes('PING')) socket.write('PONG\r\n')
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  return `nats://127.0.0.1:${(server.address() as AddressInfo).port}`
}

const fakeOptions = (server: string): NatsBusOptions => ({
  servers: [server],
  name: 'test',
  logger: memoryLogger(),
  connectWithinMillis: 300,
})

test.serial(
  'the access check and a bus succeed although their process stalls for longer than all timeouts',
  async (t) => {
    const options = { ...fakeOptions(await fakeServer(t, { version: '2.10.27' })), feed: false }
    const opening = Promise.all([natsBus(options), zonedNatsBus({ ...options, zones: ['a'] })])
    const checking = checkNats(options, [])
    await new Promise(setImmediate)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, CONNECT_WITHIN_MILLIS + 200)
    for (const bus of await opening) {
      if (E.isRight(bus)) t.teardown(bus.right.close)
      t.is(bus._tag, 'Right')
    }
    t.deepEqual(await checking, E.right(undefined))
  },
)

test('a server older than 2.10.23 is refused because of its version', async (t) => {
  const server = await fakeServer(t, { version: '2.9.10', jetstream: true })
  const [tag, message] = await refusal(t, fakeOptions(server))
  t.is(tag, 'NatsTooOld')
  t.regex(message, /version 2\.9\.10: 2\.10\.23 or newer is needed/)
})

test('a server without JetStream is refused only if the feed is needed at the start', async (t) => {
  const options = { ...fakeOptions(await fakeServer(t, { version: '2.10.27' })), monitors: [] }
  const [tag, message] = await refusal(t, { ...options, needsFeed: true })
  t.is(tag, 'JetStreamMissing')
  t.regex(message, /jetstream \{ store_dir: "…", sync_interval: always \}/)
  const bus = await natsBus(options)
  t.true(E.isRight(bus))
  if (E.isRight(bus)) await bus.right.close()
})

test('a server whose maximum message size is too small is refused', async (t) => {
  const server = await fakeServer(t, { version: '2.10.27', jetstream: true, max_payload: 65_536 })
  const [tag, message] = await refusal(t, fakeOptions(server))
  t.is(tag, 'NatsMessagesTooSmall')
  t.regex(message, /max_payload/)
})

test('an address without a server fails within the configured timeout', async (t) => {
  const [tag, message] = await refusal(t, fakeOptions('nats://127.0.0.1:1'))
  t.is(tag, 'NatsUnreachable')
  t.regex(message, /^No NATS server answers at nats:\/\/127\.0\.0\.1:1/)
})

test('a server that does not speak NATS is refused', async (t) => {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy())
    socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  const [tag] = await refusal(t, fakeOptions(`nats://127.0.0.1:${(server.address() as AddressInfo).port}`))
  t.is(tag, 'NatsUnreachable')
})

test(
  'a server that syncs every two minutes is refused',
  withNats(async (t) => {
    const server = await serverFor(t, { syncInterval: '2m' })
    const [tag, message] = await refusal(t, optionsFor(server))
    t.is(tag, 'JetStreamNotSynced')
    t.regex(message, /acknowledges messages before they are on its disk.*sync_interval: always/)
  }),
)

const LOG = subject('log', 'cluster-a', 'hsm-a')
const ENTRY = { from: 0, to: 0, message: Uint8Array.of(1) }

/** Starts a bus on a server without JetStream, and waits until it has reported that. */
const startWithoutJetStream = async (t: ExecutionContext) => {
  const server = await serverFor(t, { hasJetStream: false })
  const [bus, servers] = [await busFor(t, server), [new URL(server.url).host]]
  await untilProblems(bus, [{ kind: 'no-jetstream', servers }])
  return { server, bus, servers }
}

test(
  'a bus that has started without JetStream publishes once the server has it',
  withNats(async (t) => {
    const { server, bus } = await startWithoutJetStream(t)
    t.is(tagOf(await bus.publish(LOG, ENTRY)), 'FeedUnavailable')
    await server.restart({ hasJetStream: true })
    while (!bus.isConnected()) await delay(50)
    await untilProblems(bus, [])
    t.is(tagOf(await bus.publish(LOG, ENTRY)), 'right')
  }),
)

test(
  'a server that gets JetStream after the start, and does not sync, is reported and receives no publication',
  withNats(async (t) => {
    const { server, bus, servers } = await startWithoutJetStream(t)
    await server.restart({ hasJetStream: true, syncInterval: '2m' })
    await untilProblems(bus, [{ kind: 'not-synced', servers }])
    t.is(tagOf(await bus.publish(LOG, ENTRY)), 'FeedUnavailable')
  }),
)

test(
  'a server whose monitoring page is unreachable is refused',
  withNats(async (t) => {
    const server = await serverFor(t)
    const [tag, message] = await refusal(t, { ...optionsFor(server), monitors: ['http://127.0.0.1:1'] })
    t.is(tag, 'JetStreamUnproven')
    t.regex(message, /its \/varz page is not at http:\/\/127\.0\.0\.1:1.*http_port: 8222/)
  }),
)

test(
  'the monitoring page of another server is not accepted as proof of durability',
  withNats(async (t) => {
    const [server, other] = await Promise.all([serverFor(t), serverFor(t)])
    const [tag, message] = await refusal(t, { ...optionsFor(server), monitors: [other.monitor] })
    t.is(tag, 'JetStreamUnproven')
    t.regex(message, /none of them shows this server/)
  }),
)

test(
  'a bus without a feed needs no proof of durability',
  withNats(async (t) => {
    const server = await serverFor(t, { syncInterval: '2m' })
    const bus = await busFor(t, server, { feed: false })
    t.true(bus.isConnected())
  }),
)

test(
  'a wrong password is refused immediately and does not appear in the message',
  withNats(async (t) => {
    const server = await serverFor(t, { configuration: 'authorization { user: "hsm", password: "canary-right" }' })
    const wrong = { ...optionsFor(server), user: 'hsm', password: 'canary-wrong' }
    const [tag, message] = await refusal(t, wrong)
    t.is(tag, 'NatsRefused')
    t.notRegex(message, /canary/)
    const bus = await busFor(t, server, { user: 'hsm', password: 'canary-right' })
    t.true(bus.isConnected())
  }),
)

test(
  'an existing stream that may lose entries is refused, and the error names the setting',
  withNats(async (t) => {
    const server = await serverFor(t)
    const nats = await connect({ servers: server.url })
    t.teardown(() => nats.close())
    const manager = await jetstreamManager(nats)
    await manager.streams.add({ name: 'hsmlab-feed', subjects: ['hsmlab-feed.>'], storage: StorageType.File })
    const [tag, message] = await refusal(t, optionsFor(server))
    t.is(tag, 'FeedMisconfigured')
    t.regex(message, /discard is "old", not "new"/)
  }),
)

test(
  'the stream uses file storage, refuses messages when full, and forbids deleting or replacing them',
  withNats(async (t) => {
    const server = await serverFor(t)
    await busFor(t, server)
    const nats = await connect({ servers: server.url })
    t.teardown(() => nats.close())
    const { config } = await (await jetstreamManager(nats)).streams.info('hsmlab-feed')
    const { storage, discard, retention, deny_delete, deny_purge, allow_rollup_hdrs, allow_direct, num_replicas } =
      config
    t.like(
      { storage, discard, retention, deny_delete, deny_purge },
      {
        storage: 'file',
        discard: 'new',
        retention: 'limits',
        deny_delete: true,
        deny_purge: true,
      },
    )
    t.deepEqual([allow_rollup_hdrs, allow_direct, num_replicas, config.max_age], [false, false, 1, 0])
  }),
)

const MIB = 2 ** 20
const LAB = { user: 'lab', password: 'lab' }
const accountWith = (limits: string) => ({
  configuration: `accounts { LAB { jetstream { max_mem: 0, max_bytes_required: true, ${limits} }, users: [{ user: lab, password: lab }] } }`,
})

for (const [limits, mebibytes] of [
  ['max_file: 1GB', 256],
  ['max_file: 100MB', 64],
  ['max_file: 1GB, disk_max_stream_bytes: 10MB', 8],
] as const) {
  test(
    `an account that requires max_bytes and has ${limits} gets a feed of ${mebibytes} MiB, also from services that start together`,
    withNats(async (t) => {
      const server = await serverFor(t, accountWith(limits))
      await Promise.all([busFor(t, server, LAB), busFor(t, server, LAB)])
      await busFor(t, server, LAB)
      const nats = await connect({ servers: server.url, user: LAB.user, pass: LAB.password })
      t.teardown(() => nats.close())
      const { config } = await (await jetstreamManager(nats)).streams.info('hsmlab-feed')
      t.is(config.max_bytes, mebibytes * MIB)
    }),
  )
}

test(
  'an account that is too small for the feed is refused with the size that it needs',
  withNats(async (t) => {
    const [tag, message] = await refusal(t, { ...optionsFor(await serverFor(t, accountWith('max_file: 1MB'))), ...LAB })
    t.is(tag, 'FeedHasNoRoom')
    t.regex(message, /at least 4 MiB/)
  }),
)
