import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { type NatsServer, startNatsCluster } from '@hsmlab/adapter-nats/testing'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { isHealthy } from '../status/oracle.ts'
import { makeKey } from '../support/cluster.ts'
import { type Home, type PermanentInstance, startInstance, USER1 } from '../support/instance.ts'
import { auditIsComplete, SERVICES } from '../support/nats-services.ts'
import { overNats, startNats } from '../support/nats.ts'
import { killService } from '../support/processes.ts'
import { smallDisk } from '../support/small-disk.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

const FEED_USERS = SERVICES.filter((service) => /^(hsm-node|controller|audit-sink)/.test(service))

const nameOf = ({ url }: NatsServer): string => new URL(url).host
const summariesOf = ({ diagnosis }: InstanceStatus): string =>
  diagnosis?.causes.map(({ summary }) => summary).join() ?? ''

const startCluster = async (t: ExecutionContext): Promise<ReadonlyArray<NatsServer>> => {
  const binary = requireTool(t, 'nats-server')
  const servers = binary === undefined ? [] : await startNatsCluster(binary)
  for (const { stop } of servers) t.teardown(stop)
  return servers
}

const startOn = (t: ExecutionContext, servers: ReadonlyArray<NatsServer>) =>
  startInstance(t, { permanent: true, args: servers.flatMap(overNats) })

const moveToSmallDisk = async (t: ExecutionContext, server: NatsServer) => {
  await server.kill()
  await rm(join(server.folder, 'js'), { recursive: true })
  const disk = await smallDisk(t, join(server.folder, 'js'), 16)
  await server.restart()
  return disk
}

let keys = 0
const tryKey = ({ cloudhsmCli }: Home) =>
  cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', '--label', `key-${(keys += 1)}`, '--key-length-bytes', '32')

/** Writes to the feed until `status` has exactly this cause. */
const untilCause = (home: Home, summary: string): Promise<InstanceStatus> =>
  until(
    () => tryKey(home).then(home.status),
    (status) => summariesOf(status) === summary,
  )

const servesAfterRestarts = async (home: PermanentInstance): Promise<void> => {
  await Promise.all(FEED_USERS.map((service) => killService(home.ready.pid, service)))
  await until(home.status, ({ diagnosis }) => diagnosis?.services.every(({ state }) => state === 'ok') === true)
  await until(
    () => tryKey(home),
    ({ status }) => status === 0,
  )
}

type StreamList = Readonly<{
  account_details?: ReadonlyArray<{ stream_detail?: ReadonlyArray<{ state: { messages: number } }> }>
}>

const messagesAt = async ({ monitor }: NatsServer): Promise<number> => {
  const page = (await (await fetch(`${monitor}/jsz?streams=true`)).json()) as StreamList
  return page.account_details?.[0]?.stream_detail?.[0]?.state.messages ?? 0
}

const feedWorks = async (t: ExecutionContext, home: Home, server: NatsServer): Promise<void> => {
  await until(home.status, isHealthy)
  const before = await until(
    () => messagesAt(server),
    (count) => count > 0,
  )
  await makeKey(t, home, 'after the outage')
  await until(
    () => messagesAt(server),
    (count) => count > before,
  )
  await auditIsComplete(t, home)
}

test.serial('status names the server of a cluster whose disk was full, and services start beside it', async (t) => {
  const servers = await startCluster(t)
  const [full] = servers
  const disk = full && (await moveToSmallDisk(t, full))
  if (full === undefined || disk === undefined) return
  const instance = await startOn(t, servers)
  await until(
    () => messagesAt(full),
    (count) => count > 0,
  )
  const summary = `NATS server ${nameOf(full)} runs without JetStream`
  await disk.fill()
  await untilCause(instance, summary)
  await disk.clear()

  await servesAfterRestarts(instance)
  await untilCause(instance, summary)
  t.regex((await instance.hsmlab('status')).text, new RegExp(`${nameOf(full)} +impaired`))
  await full.restart()
  await feedWorks(t, instance, full)
})

test.serial('status names a single server whose disk was full, and services start with it', async (t) => {
  const server = await startNats(t)
  const disk = server && (await moveToSmallDisk(t, server))
  if (server === undefined || disk === undefined) return
  const instance = await startOn(t, [server])
  await disk.fill()
  // Older servers switch JetStream off, and newer ones stop only the stream.
  await until(
    () => tryKey(instance).then(instance.status),
    (status) => /^NATS server \S+ (runs without JetStream|does not store the feed)$/.test(summariesOf(status)),
  )
  await disk.clear()
  await servesAfterRestarts(instance)
  await server.restart()
  await feedWorks(t, instance, server)
})

test.serial('hsmlab starts with one of three servers, and names a server that returns without syncing', async (t) => {
  const servers = await startCluster(t)
  const [first, second, third] = servers
  if (first === undefined || second === undefined || third === undefined) return
  await Promise.all([second.kill(), third.kill()])
  const instance = await startOn(t, servers)
  await makeKey(t, instance, 'without a majority')
  await auditIsComplete(t, instance)

  await Promise.all([second.restart(), third.restart({ syncInterval: '2m' })])
  await untilCause(instance, `NATS server ${nameOf(third)} does not sync its writes`)
  t.is(await messagesAt(first), 0)
  await third.restart()
  await feedWorks(t, instance, first)
})
