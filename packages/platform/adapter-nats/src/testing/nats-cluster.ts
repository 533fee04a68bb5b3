import { StorageType, jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { delay } from '../connection.ts'
import { errorCodeOf, NO_SUITABLE_PEERS } from '../feed/feed-stream.ts'
import { freePort, onFreePorts } from '../server/free-port.ts'
import { launchNatsServer, type NatsServer } from './nats-server.ts'

/** The members must know each other's ports before they start. */
const startServers = async (binary: string): Promise<ReadonlyArray<NatsServer>> => {
  const ports = await Promise.all([freePort(), freePort(), freePort()])
  const routes = ports.map((port) => `"nats://127.0.0.1:${port}"`).join(', ')
  const starts = await Promise.allSettled(
    ports.map((port, i) =>
      launchNatsServer({
        binary,
        configuration: `
          server_name: "nats-${i}"
          cluster { name: "hsmlab", listen: "127.0.0.1:${port}", routes: [${routes}] }
        `,
      }),
    ),
  )
  const servers = starts.flatMap((start) => (start.status === 'fulfilled' ? [start.value] : []))
  const failed = starts.find((start) => start.status === 'rejected')
  if (failed === undefined) return servers
  await Promise.all(servers.map((server) => server.stop()))
  throw failed.reason
}

const STARTS_MAX = 5
/** A busy machine needs more than one election, of up to nine seconds each. */
const LEADER_WITHIN_MILLIS = 60_000
/** The leader discovers the other servers shortly after its election. */
const WHOLE_WITHIN_MILLIS = 10_000
const POLL_MILLIS = 200
const PROBE = 'hsmlab-probe'

/** The reason why the cluster cannot place three replicas of a stream, or `undefined` once it can. */
const whyIncomplete = async ([first]: ReadonlyArray<NatsServer>): Promise<string | undefined> => {
  const nats = await connect({ servers: first?.url ?? '', timeout: LEADER_WITHIN_MILLIS })
  let deadline = performance.now() + LEADER_WITHIN_MILLIS
  let hasLeader = false
  try {
    const { streams } = await jetstreamManager(nats, { checkAPI: false, timeout: 2000 })
    const probe = { name: PROBE, subjects: [PROBE], storage: StorageType.Memory, num_replicas: 3 }
    for (;;) {
      try {
        await streams.add(probe)
        await streams.delete(PROBE)
        return undefined
      } catch (cause) {
        const now = performance.now()
        if (now > deadline) return cause instanceof Error ? cause.message : 'no answer'
        if (!hasLeader && errorCodeOf(cause) === NO_SUITABLE_PEERS) {
          hasLeader = true
          deadline = now + WHOLE_WITHIN_MILLIS
        }
        await delay(POLL_MILLIS)
      }
    }
  } finally {
    await nats.close()
  }
}

/**
 * Starts a JetStream cluster of three real servers. A server older than 2.11 sometimes receives cluster messages but never sends any
 * (`newSendQ` may run before the system account exists). It does not recover without a restart, so all three servers are restarted in that
 * case.
 */
export const startNatsCluster = async (binary: string): Promise<ReadonlyArray<NatsServer>> => {
  for (let start = 1; ; start += 1) {
    const servers = await onFreePorts(() => startServers(binary))
    const why = await whyIncomplete(servers).catch(String)
    if (why === undefined) return servers
    await Promise.all(servers.map((server) => server.stop()))
    if (start === STARTS_MAX) {
      throw new Error(`of ${STARTS_MAX} starts of three NATS servers none became a cluster (${why})`)
    }
  }
}
