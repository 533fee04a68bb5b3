import test, { type ExecutionContext } from 'ava'
import { subject } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import * as E from 'fp-ts/lib/Either.js'
import { jetstreamManager, type JetStreamManager, type StreamUpdateConfig } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { delay } from '../src/connection.ts'
import { checkNats, describeStartFailure, natsBus } from '../src/index.ts'
import type { NatsBus } from '../src/nats-bus.ts'
import type { NatsServer } from '../src/testing/index.ts'
import { busFor, followUntil, optionsFor, publish, serverFor, withNats } from './support/real-server.ts'

const LOG = subject('log', 'cluster-a', 'hsm-a')
const LAB = { user: 'lab', password: 'lab' }
const RIGHTS = [{ name: 'test', receives: ['a', 'b', 'c', 'd', 'e', 'f'], sends: [] }]

const entryAt = (position: number, bytes = 1) => ({ from: position, to: position, message: new Uint8Array(bytes) })

/** The configuration of a server with one user. `jetStream`, `account` and `user` are the settings of these blocks. */
const limits = ({ server = '', jetStream = '', account = 'jetstream: enabled', user = '' }) => ({
  hasJetStream: false,
  configuration: `${server}
jetstream { sync_interval: always, ${jetStream} }
accounts { LAB { ${account}, users: [{ user: lab, password: lab, ${user} }] } }`,
})

const managerFor = async (t: ExecutionContext, server: NatsServer): Promise<JetStreamManager> => {
  const nats = await connect({ servers: server.url, user: LAB.user, pass: LAB.password })
  t.teardown(() => nats.close())
  return jetstreamManager(nats)
}

/** The message of the first failure in the steps of a start. */
const startFailureOf = async (server: NatsServer, servers = [server.url]): Promise<string> => {
  const options = { ...optionsFor(server), ...LAB, servers }
  const checked = await checkNats(options, RIGHTS)
  const opened = E.isLeft(checked) ? checked : await natsBus(options)
  if (E.isLeft(opened)) return describeStartFailure(opened.left)
  await opened.right.close()
  return 'The bus has started.'
}

const untilLimit = async (bus: NatsBus): Promise<string> => {
  for (;;) {
    const problem = bus.feedProblems().find(({ kind }) => kind === 'limit')
    if (problem !== undefined) return `${problem.detail} ${problem.fix}`
    await delay(50)
  }
}

for (const settings of [
  { jetStream: 'limits { max_request_batch: 2 }' },
  { jetStream: 'limits { max_ack_pending: 1 }' },
  { jetStream: 'limits { duplicate_window: "1s" }' },
  { jetStream: 'limits { max_ha_assets: 1 }, max_memory_store: 0' },
  { account: 'jetstream { max_mem: 0, max_ack_pending: 1, max_streams: 1, max_consumers: 1 }' },
]) {
  test.serial(
    `the feed delivers all entries with ${Object.values(settings).join()}`,
    withNats(async (t) => {
      const bus = await busFor(t, await serverFor(t, limits(settings)), LAB)
      for (const position of [0, 1, 2, 3, 4]) t.is(await publish(bus, LOG, entryAt(position)), 'right')
      t.deepEqual(await followUntil(bus, LOG, 0, 4), [0, 1, 2, 3, 4])
      t.deepEqual(bus.feedProblems(), [])
    }),
  )
}

for (const [settings, expected] of [
  [{ server: 'max_payload: 64KB' }, /65536 bytes at most\. Set max_payload/],
  [{ account: 'jetstream: enabled, limits { max_payload: 64KB }' }, /Set max_payload/],
  [{ server: 'max_subscriptions: 3' }, /Raise max_subscriptions/],
  [{ account: 'jetstream: enabled, limits { max_subscriptions: 3 }' }, /Raise max_subscriptions/],
  [{ server: 'max_control_line: 64' }, /max_control_line to 4096/],
  [{ account: 'jetstream { max_file: 0, max_mem: 1MB }' }, /max_file/],
  [{ user: 'permissions { subscribe: ["_INBOX.>"] }' }, /does not let this user subscribe to hsmlab\.a/],
] as const) {
  test.serial(
    `a start with ${Object.values(settings).join()} names that limit`,
    withNats(async (t) => void t.regex(await startFailureOf(await serverFor(t, limits(settings))), expected)),
  )
}

for (const settings of [
  { server: 'max_connections: 1' },
  { account: 'jetstream: enabled, limits { max_connections: 1 }' },
]) {
  test.serial(
    `a start without a free connection names the limit, with ${Object.values(settings).join()}`,
    withNats(async (t) => {
      const server = await serverFor(t, limits(settings))
      await managerFor(t, server)
      t.regex(await startFailureOf(server), /because of its setting max_connections .* Raise max_connections/)
    }),
  )
}

test.serial(
  'a start names max_streams if the account has no stream left',
  withNats(async (t) => {
    const server = await serverFor(t, limits({ account: 'jetstream { max_streams: 1 }' }))
    await (await managerFor(t, server)).streams.add({ name: 'other' })
    t.regex(await startFailureOf(server), /Raise max_streams/)
  }),
)

test.serial(
  'a start with three addresses of servers that are not a cluster names the replicas',
  withNats(async (t) => {
    const server = await serverFor(t, limits({}))
    t.regex(await startFailureOf(server, [server.url, server.url, server.url]), /three replicas .* Join the servers/)
  }),
)

test.serial(
  'a follower reports max_consumers, logs it once, and delivers when a consumer is free',
  withNats(async (t) => {
    const logger = memoryLogger()
    const server = await serverFor(t, limits({ account: 'jetstream { max_consumers: 1 }' }))
    const bus = await busFor(t, server, { ...LAB, logger })
    const { consumers } = await managerFor(t, server)
    await consumers.add('hsmlab-feed', { durable_name: 'other' })
    t.is(await publish(bus, LOG, entryAt(0)), 'right')
    const delivered = followUntil(bus, LOG, 0, 0)
    t.regex(await untilLimit(bus), /Raise max_consumers/)
    await consumers.delete('hsmlab-feed', 'other')
    t.deepEqual(await delivered, [0])
    t.deepEqual(bus.feedProblems(), [])
    t.is(logger.lines.filter(({ level, message }) => level === 'error' && /max_consumers/.test(message)).length, 1)
  }),
)

const STREAM_LIMITS: ReadonlyArray<Partial<StreamUpdateConfig>> = [
  { max_msgs: 1 },
  { max_bytes: 2000 },
  { max_msg_size: 1000 },
]
for (const limit of STREAM_LIMITS) {
  const [setting = ''] = Object.keys(limit)
  test.serial(
    `a publisher reports ${setting} of the stream until it is removed`,
    withNats(async (t) => {
      const server = await serverFor(t, limits({}))
      const [bus, { streams }] = [await busFor(t, server, LAB), await managerFor(t, server)]
      await streams.update('hsmlab-feed', limit)
      t.is(await publish(bus, LOG, entryAt(0)), 'right')
      t.not(await publish(bus, LOG, entryAt(1, 5000)), 'right')
      t.regex(await untilLimit(bus), new RegExp(`because of its setting ${setting} .*nats stream edit`))
      await streams.update('hsmlab-feed', { [setting]: -1 })
      t.is(await publish(bus, LOG, entryAt(1, 5000)), 'right')
      t.deepEqual(bus.feedProblems(), [])
    }),
  )
}

for (const settings of [{ account: 'jetstream { max_file: 100KB }' }, { jetStream: 'max_file_store: 100KB' }]) {
  test.serial(
    `a publisher reports the full storage of ${Object.values(settings).join()}`,
    withNats(async (t) => {
      const bus = await busFor(t, await serverFor(t, limits(settings)), LAB)
      for (const position of [0, 1, 2]) await publish(bus, LOG, entryAt(position, 80_000))
      t.regex(await untilLimit(bus), /Raise max_file .* max_file_store/)
    }),
  )
}

for (const [settings, expected] of [
  [{ server: 'max_subscriptions: 3' }, /Raise max_subscriptions/],
  [{ user: 'permissions { subscribe: ["_INBOX.>"] }' }, /Subscription to "hsmlab\..*Give the user the permissions/],
] as const) {
  test.serial(
    `a running bus reports a subscription that ${Object.values(settings).join()} refuses`,
    withNats(async (t) => {
      const bus = await busFor(t, await serverFor(t, limits(settings)), { ...LAB, feed: false })
      for (const name of ['a', 'b', 'c', 'd']) bus.listen(subject(name), () => undefined)
      t.regex(await untilLimit(bus), expected)
    }),
  )
}
