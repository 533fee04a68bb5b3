import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { subject } from '@hsmlab/ports'
import { jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { delay } from '../src/connection.ts'
import { freePort, type NatsServer, startNatsCluster } from '../src/testing/index.ts'
import { busFor, followUntil, openBus, serverFor, tagOf, untilProblems, withNats } from './support/real-server.ts'

const log = subject('log', 'cluster-a', 'hsm-a')
/** Three servers elect a leader for the cluster and another for the stream, which takes seconds on a busy machine. */
const connectWithinMillis = 60_000
const entry = (position: number) => ({ from: position, to: position, message: Uint8Array.of(position) })

test(
  'each of three servers stores every entry, and a follower on another server receives it',
  withNats(async (t, binary) => {
    const servers = await startNatsCluster(binary)
    for (const { stop } of servers) t.teardown(stop)
    const [first, second] = servers
    if (first === undefined || second === undefined) return t.fail('the cluster has too few servers')
    const urls = servers.map(({ url }) => url)
    const monitors = servers.map(({ monitor }) => monitor)

    const near = await openBus(first, { servers: urls, monitors, connectWithinMillis })
    const far = await openBus(second, { servers: [second.url], monitors, connectWithinMillis })
    t.teardown(near.close)
    t.teardown(far.close)
    for (const position of [0, 1, 2]) t.is(tagOf(await near.publish(log, entry(position))), 'right')
    t.deepEqual(await followUntil(far, log, 0, 2), [0, 1, 2])

    const nats = await connect({ servers: first.url })
    t.teardown(() => nats.close())
    const { config, cluster } = await (await jetstreamManager(nats, { timeout: 30_000 })).streams.info('hsmlab-feed')
    t.is(config.num_replicas, 3)
    const keepers = [cluster?.leader ?? '', ...(cluster?.replicas ?? []).map(({ name }) => name)]
    t.deepEqual(
      keepers.toSorted((a, b) => a.localeCompare(b)),
      ['nats-0', 'nats-1', 'nats-2'],
    )
  }),
)

test(
  'a server that loses its store recovers all entries from the other two servers',
  withNats(async (t, binary) => {
    const servers = await startNatsCluster(binary)
    for (const { stop } of servers) t.teardown(stop)
    const [first, , third] = servers
    if (first === undefined || third === undefined) return t.fail('the cluster has too few servers')
    const urls = servers.map(({ url }) => url)
    const monitors = servers.map(({ monitor }) => monitor)
    const bus = await openBus(first, { servers: urls, monitors, connectWithinMillis })
    t.teardown(bus.close)
    for (const position of [0, 1, 2]) t.is(tagOf(await bus.publish(log, entry(position))), 'right')
    await third.kill()
    await rm(join(third.folder, 'js'), { recursive: true })
    await third.restart()
    const nats = await connect({ servers: first.url })
    t.teardown(() => nats.close())
    const manager = await jetstreamManager(nats, { checkAPI: false, timeout: 2000 })
    const areCurrent = async (): Promise<boolean> => {
      const { cluster } = await manager.streams.info('hsmlab-feed')
      return cluster?.leader !== undefined && cluster.replicas?.every(({ current }) => current) === true
    }
    while (!(await areCurrent().catch(() => false))) await new Promise((resolve) => void setTimeout(resolve, 100))
    t.deepEqual(await followUntil(bus, log, 0, 2), [0, 1, 2])
    t.is(tagOf(await bus.publish(log, entry(3))), 'right')
    t.deepEqual(await bus.reachOf(log), E.right(4))
  }),
)

test(
  'a bus starts while one of three servers is missing, and publishes only when that server has joined and syncs',
  withNats(async (t) => {
    const ports = [await freePort(), await freePort(), await freePort()]
    const routes = ports.map((port) => `"nats://127.0.0.1:${port}"`).join(', ')
    const member = (port: number | undefined): Promise<NatsServer> => {
      const cluster = `name: "hsmlab", listen: "127.0.0.1:${port}", routes: [${routes}]`
      return serverFor(t, { configuration: `server_name: "nats-${port}"\ncluster { ${cluster} }` })
    }
    const third = await member(ports[2])
    await third.kill()
    const all = [await member(ports[0]), await member(ports[1]), third] as const
    const bus = await busFor(t, all[0], {
      servers: all.map(({ url }) => url),
      monitors: all.map(({ monitor }) => monitor),
    })
    t.deepEqual(bus.feedProblems(), [])

    await third.restart({ syncInterval: '2m' })
    await untilProblems(bus, [{ kind: 'not-synced', servers: [new URL(third.url).host] }])
    t.is(tagOf(await bus.publish(log, entry(0))), 'FeedUnavailable')

    await third.restart()
    await untilProblems(bus, [])
    while (E.isLeft(await bus.publish(log, entry(0)))) await delay(100)
    t.deepEqual(await followUntil(bus, log, 0, 0), [0])
  }),
)

test(
  'a cluster member whose port for routes is taken does not count as started',
  withNats(async (t) => {
    const { host } = new URL((await serverFor(t)).url)
    const cluster = `name: "hsmlab", listen: "${host}", routes: ["nats://${host}"]`
    await t.throwsAsync(serverFor(t, { configuration: `server_name: "late"\ncluster { ${cluster} }` }), {
      message: /address already in use/,
    })
  }),
)
