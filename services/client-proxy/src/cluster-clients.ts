import * as E from 'fp-ts/lib/Either.js'
import {
  type ClientEnv,
  type ClusterClient,
  type ClusterSettings,
  connectCluster,
  type GreetedHsm,
} from '@hsmlab/client'
import type { ListenerIdentity } from '@hsmlab/protocol'
import { type NoCluster, notActivated, notReached } from './why-no-cluster.ts'

/** The proxy's connections to clusters. Programs with the same cluster, CA, certificate and retry mode share one client. */
export interface ClusterClients {
  /** Returns the client for these settings, and connects on first use. */
  readonly clientFor: (settings: ClusterSettings) => ClusterClient
  readonly all: () => ReadonlyArray<ClusterClient>
  readonly isKnownActive: (client: ClusterClient) => boolean
  /** True if the latest check found that the cluster was not activated. */
  readonly wasUnactivated: (client: ClusterClient) => boolean
  /** Explains why the cluster cannot be used. Resolves to `undefined` if it is active. Waits for the HSMs up to `millis`. */
  readonly whyInactive: (client: ClusterClient, millis?: number) => Promise<NoCluster | undefined>
  /** Returns the TLS listener's certificates from this cluster, or the reason why they are unavailable. */
  readonly listenerIdentity: (client: ClusterClient) => Promise<E.Either<string, ListenerIdentity>>
  /** The number of programs on all clients of this client's cluster. */
  readonly programsBeside: (client: ClusterClient) => number
  /** Counts a program until the returned function is called. */
  readonly addProgram: (client: ClusterClient) => () => void
  readonly close: () => Promise<void>
}

/** The default wait to learn whether a cluster is active. */
const ACTIVE_WAIT_MILLIS = 2000
/** How long a TLS handshake waits for the first HSM. `cloudhsm-cli` gives up after 5 s. */
const LISTENER_WAIT_MILLIS = 4000
/** Each new certificate adds a client. At most this many of them are kept without a program. */
const UNUSED_CLIENTS_MAX = 64

/** The addresses serve only to find the cluster. Admission checks them for each program. */
const keyOf = ({ servers, hsmCaCertificate, retryMode, clusterId, credentials }: ClusterSettings): string =>
  JSON.stringify([clusterId ?? servers, hsmCaCertificate, retryMode, credentials?.certificates])

const isAnyReachable = (hsms: ReadonlyArray<GreetedHsm>): boolean => hsms.some(({ isReachable }) => isReachable)

/** A cluster is active once it has an admin. Before that, its only user is the unactivated admin. */
const checkActive = async (client: ClusterClient, millis: number): Promise<NoCluster | undefined> => {
  // Only an admin can have enforced mTLS.
  if ((await client.greetHsms(isAnyReachable, millis)).some(({ mtls }) => mtls?.level === 'cluster')) return undefined
  const application = client.openApplication('slot', { keyAvailabilityCheck: true })
  const users = await application.listUsers()
  await application.close()
  if (E.isLeft(users)) return notReached(client.clusterId(), users.left.message)
  return users.right.some(({ role }) => role === 'admin') ? undefined : notActivated(client.clusterId())
}

const checkActiveWithin = (
  { clock }: ClientEnv,
  client: ClusterClient,
  millis: number,
): Promise<NoCluster | undefined> =>
  new Promise((resolve) => {
    const cancel = clock.after(millis, () => resolve(notReached(client.clusterId(), 'No HSM answered in time.')))
    void checkActive(client, millis).then(resolve).finally(cancel)
  })

type Entry = Readonly<{ client: ClusterClient; hasCertificate: boolean }>

export const openClusterClients = (env: ClientEnv): ClusterClients => {
  /** The least recently used client is first. */
  const entries = new Map<string, Entry>()
  const programs = new Map<ClusterClient, number>()
  const active = new WeakSet<ClusterClient>()
  const unactivated = new WeakMap<ClusterClient, boolean>()
  /** Cached, so that programs on the network can connect while no HSM responds, as local programs can. */
  const listenerIdentities = new WeakMap<ClusterClient, ListenerIdentity>()
  const all = (): ReadonlyArray<ClusterClient> => [...entries.values()].map(({ client }) => client)

  const count = (client: ClusterClient, change: number): void => {
    const sum = (programs.get(client) ?? 0) + change
    if (sum === 0) programs.delete(client)
    else programs.set(client, sum)
  }

  const closeUnused = (): void => {
    const unused = [...entries].filter(([, { client, hasCertificate }]) => hasCertificate && !programs.has(client))
    for (const [key, { client }] of unused.slice(0, -UNUSED_CLIENTS_MAX)) {
      entries.delete(key)
      void client.close()
    }
  }

  const certify = async (client: ClusterClient): Promise<E.Either<string, ListenerIdentity>> => {
    await client.greetHsms(isAnyReachable, LISTENER_WAIT_MILLIS)
    const certified = await client.certifyListener()
    if (E.isLeft(certified)) return E.left(notReached(client.clusterId(), certified.left.message).message)
    listenerIdentities.set(client, certified.right)
    return certified
  }

  return {
    clientFor: (settings) => {
      const key = keyOf(settings)
      const known = entries.get(key)
      if (known === undefined) closeUnused()
      const entry = known ?? {
        client: connectCluster(env, settings),
        hasCertificate: settings.credentials !== undefined,
      }
      if (entry.hasCertificate) entries.delete(key)
      entries.set(key, entry)
      return entry.client
    },
    all,
    isKnownActive: (client) => active.has(client),
    wasUnactivated: (client) => !active.has(client) && unactivated.get(client) === true,
    whyInactive: async (client, millis = ACTIVE_WAIT_MILLIS) => {
      if (active.has(client)) return undefined
      const why = await checkActiveWithin(env, client, millis)
      if (why === undefined) active.add(client)
      unactivated.set(client, why !== undefined && why.component === undefined)
      return why
    },
    listenerIdentity: async (client) => {
      const known = listenerIdentities.get(client)
      return known === undefined ? certify(client) : E.right(known)
    },
    programsBeside: (client) =>
      [...programs].reduce((sum, [other, own]) => (other.clusterId() === client.clusterId() ? sum + own : sum), 0),
    addProgram: (client) => {
      let isCounted = true
      count(client, 1)
      return () => {
        if (isCounted) count(client, -1)
        isCounted = false
      }
    },
    close: async () => {
      await Promise.all(all().map((client) => client.close()))
      entries.clear()
    },
  }
}
