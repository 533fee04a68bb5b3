import * as E from 'fp-ts/lib/Either.js'
import { type ClientEnv, type ClusterClient, type ClusterSettings, connectCluster } from '@hsmlab/client'
import type { ListenerIdentity } from '@hsmlab/protocol'
import { programRefusal, type RemoteProgram } from './admit-program.ts'
import { notActivated, notReached } from './why-no-cluster.ts'

/** The proxy's connections to clusters. Programs with the same settings share one client. */
export interface ClusterClients {
  /** Returns the client for these settings, and connects on first use. */
  readonly clientFor: (settings: ClusterSettings) => ClusterClient
  readonly all: () => ReadonlyArray<ClusterClient>
  /** Explains why the cluster cannot be used. Resolves to `undefined` if it is active. */
  readonly whyInactive: (client: ClusterClient) => Promise<string | undefined>
  /** Returns the TLS listener's certificates from this cluster, or the reason why they are unavailable. */
  readonly listenerIdentity: (client: ClusterClient) => Promise<E.Either<string, ListenerIdentity>>
  /** Explains why the cluster refuses a program on the network. Resolves to `undefined` for an admitted or local program. */
  readonly whyRefused: (client: ClusterClient, remote: RemoteProgram | undefined) => Promise<string | undefined>
  readonly close: () => Promise<void>
}

/** How long a connecting program waits to learn whether a cluster is active. */
const ACTIVE_WAIT_MILLIS = 2000

const keyOf = ({ servers, hsmCaCertificate, retryMode, clusterId, credentials }: ClusterSettings): string =>
  JSON.stringify([servers, hsmCaCertificate, retryMode, clusterId, credentials?.certificates])

/** A cluster is active once it has an admin. Before that, its only user is the unactivated admin. */
const checkActive = async (client: ClusterClient): Promise<string | undefined> => {
  const application = client.openApplication('slot', { keyAvailabilityCheck: true })
  const users = await application.listUsers()
  await application.close()
  if (E.isLeft(users)) return notReached(client.clusterId(), users.left.message)
  return users.right.some(({ role }) => role === 'admin') ? undefined : notActivated(client.clusterId())
}

const timeOut = ({ clock }: ClientEnv, client: ClusterClient): Promise<string> =>
  new Promise((resolve) => {
    const why = `No HSM answered within ${ACTIVE_WAIT_MILLIS / 1000} s.`
    clock.after(ACTIVE_WAIT_MILLIS, () => resolve(notReached(client.clusterId(), why)))
  })

export const openClusterClients = (env: ClientEnv): ClusterClients => {
  const clients = new Map<string, ClusterClient>()
  const active = new WeakSet<ClusterClient>()
  /** Cached, so that programs on the network can connect while no HSM responds, as local programs can. */
  const listenerIdentities = new WeakMap<ClusterClient, ListenerIdentity>()

  const whyInactive: ClusterClients['whyInactive'] = async (client) => {
    if (active.has(client)) return undefined
    const why = await Promise.race([checkActive(client), timeOut(env, client)])
    if (why === undefined) active.add(client)
    return why
  }

  const listenerIdentity: ClusterClients['listenerIdentity'] = async (client) => {
    const inactive = await whyInactive(client)
    const certified = await client.certifyListener()
    if (E.isRight(certified)) listenerIdentities.set(client, certified.right)
    const identity = listenerIdentities.get(client)
    if (identity !== undefined) return E.right(identity)
    return E.left(inactive ?? notReached(client.clusterId(), E.isLeft(certified) ? certified.left.message : ''))
  }

  return {
    clientFor: (settings) => {
      const key = keyOf(settings)
      const client = clients.get(key) ?? connectCluster(env, settings)
      clients.set(key, client)
      return client
    },
    all: () => [...clients.values()],
    whyInactive,
    listenerIdentity,
    // Each cluster has its own mTLS rules, and a program's settings may choose any cluster.
    whyRefused: async (client, remote) => {
      if (remote === undefined) return undefined
      const identity = await listenerIdentity(client)
      return E.isLeft(identity) ? identity.left : programRefusal(env, identity.right, remote)
    },
    close: async () => {
      await Promise.all([...clients.values()].map((client) => client.close()))
      clients.clear()
    },
  }
}
