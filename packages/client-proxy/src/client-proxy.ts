import * as E from 'fp-ts/lib/Either.js'
import {
  type CallTracker,
  type ClientSocket,
  type ClientLog,
  type ClusterClient,
  type ClusterSettings,
  connectCluster,
  type ServedCluster,
  type LibrarySettings,
  openClientLog,
  openCallTracker,
  type OperationTraffic,
  type RefusedCalls,
  serveApplication,
  trafficOfClients,
  type UseCounter,
} from '@hsmlab/client'
import { type Cryptoki, type CryptokiConnection, DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import { ClusterIdCodec, type HsmId } from '@hsmlab/domain'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type {
  CallWatch,
  ClientTool,
  HasBus,
  HasCertificateVerifier,
  HasClientFiles,
  HasClock,
  HasCryptoEngine,
  HasLogger,
  HasRandom,
  MayTrace,
} from '@hsmlab/ports'
import type { ListenerIdentity } from '@hsmlab/protocol'
import {
  addTraffic,
  type LocalConnection,
  type LocalPeer,
  type ProxyTraffic,
  type RecordedCall,
} from '@hsmlab/protocol/local'
import { type Guest, programRefusal } from './admit-program.ts'
import { configuredClients, type ConfiguredClient } from './configured-clusters.ts'
import { rememberClusters } from './known-clusters.ts'
import { type OwnSettings, withOwnSettings } from './own-settings.ts'
import { damagedSettings, noCluster, notActivated, notReached } from './why-no-cluster.ts'

export type ClientProxyEnv = HasBus &
  HasClock &
  HasRandom &
  HasLogger &
  HasCryptoEngine &
  HasCertificateVerifier &
  HasClientFiles &
  MayTrace

export type ClientProxyPart = Readonly<{
  /** Ed25519, raw: who signs memberships. */
  controllerKey: Uint8Array
  /** Programs get CloudHSM's behaviour where hsmlab is more lenient. */
  strict?: boolean | undefined
  /** The faults and the recording of PKCS#11 calls. */
  watch?: CallWatch
  /** Left out: uses of keys are not counted. */
  uses?: UseCounter
}>

/** What came of the requests of one kind to one HSM. */
export type ProxyOperation = OperationTraffic & Readonly<{ hsmId: HsmId }>

/** What CloudHSM's client library does, for all programs of this machine. */
export interface ClientProxy {
  /**
   * PKCS#11 as one program sees it that connects now: configuration and clusters as they are. `guest`: the program is on
   * the network. `own`: the program's own settings file, which holds instead of the one here.
   */
  readonly cryptoki: (log?: ClientLog, guest?: Guest, own?: OwnSettings) => Promise<CryptokiConnection>
  /**
   * How the TLS listener proves to programs that it is the cluster's: the one that is named, or the one that programs use
   * without settings. Left: why it cannot now, and what helps.
   */
  readonly certifyListener: (clusterId?: string) => Promise<E.Either<string, ListenerIdentity>>
  /** Where that program's calls are told of, as the configuration says now. */
  readonly programLog: () => Promise<ClientLog>
  /** Serves one `cloudhsm-cli`. `guest`: it is on the network. */
  readonly serveCli: (connection: LocalConnection, guest?: Guest) => LocalPeer
  /** Connects to the configured clusters, so that the first program need not wait. */
  readonly warmUp: () => Promise<ReadonlyArray<ClusterClient>>
  /** What came of the requests to each HSM. */
  readonly traffic: () => ProxyTraffic
  /** The same, kind by kind. */
  readonly operations: () => ReadonlyArray<ProxyOperation>
  readonly watch: CallWatch | undefined
  readonly lose: Cryptoki['lose']
  /** Takes notes on calls. */
  readonly callTracker: CallTracker
  /** The last calls of each kind, step by step. */
  readonly calls: () => ReadonlyArray<RecordedCall>
  /** Refused calls since the start. */
  readonly refusals: () => ReadonlyArray<RefusedCalls>
  readonly close: () => Promise<void>
}

const operationsOf = (clients: Iterable<ClusterClient>): ReadonlyArray<ProxyOperation> => {
  const all = new Map<string, ProxyOperation>()
  for (const client of clients) {
    for (const { hsmId, operations } of client.connections()) {
      for (const own of operations()) {
        const key = `${hsmId} ${own.operation}`
        const known = all.get(key)
        const sum = known === undefined ? own : { ...own, ...addTraffic(known, own), millis: known.millis + own.millis }
        all.set(key, { ...sum, hsmId })
      }
    }
  }
  return [...all.values()]
}

type Connected = Readonly<{ client: ClusterClient; library: LibrarySettings }>

const keyOf = ({ servers, hsmCaCertificate, retryMode, clusterId, credentials }: ClusterSettings): string =>
  JSON.stringify([servers, hsmCaCertificate, retryMode, clusterId, credentials?.certificates])

/** How long a program that connects waits to learn whether a cluster is active. */
const ACTIVE_WAIT_MILLIS = 2000

export const startClientProxy = (env: ClientProxyEnv, part: ClientProxyPart): ClientProxy => {
  const { strict = false } = part
  const clients = new Map<string, ClusterClient>()
  const active = new WeakSet<ClusterClient>()
  const pkcs11 = openCryptoki(env)
  const knownClusters = rememberClusters(env, part.controllerKey)
  const { callTracker, calls, refusals } = openCallTracker(env)

  const connected = ({ settings, library }: ConfiguredClient): Connected => {
    const key = keyOf(settings)
    const client = clients.get(key) ?? connectCluster({ ...env, callTracker, uses: part.uses }, settings)
    clients.set(key, client)
    return { client, library }
  }

  /** Once: a program that connects reads the same file again. */
  const warned = new Set<string>()
  const warn = (text: string): void => {
    if (!warned.has(text)) env.logger.log('warn', text)
    warned.add(text)
  }

  /** A cluster is active once it has an admin; before, its only person is the one who activates it. */
  const askActive = async (client: ClusterClient): Promise<string | undefined> => {
    const application = client.openApplication('slot', { keyAvailabilityCheck: true })
    const users = await application.listUsers()
    await application.close()
    if (E.isLeft(users)) return notReached(client.clusterId(), users.left.message)
    return users.right.some(({ role }) => role === 'admin') ? undefined : notActivated(client.clusterId())
  }

  /** `undefined`: the cluster is active. */
  const whyInactive = async (client: ClusterClient): Promise<string | undefined> => {
    if (active.has(client)) return undefined
    const why = await Promise.race([askActive(client), waited(client)])
    if (why === undefined) active.add(client)
    return why
  }

  const waited = (client: ClusterClient): Promise<string> =>
    new Promise((resolve) => {
      const why = `No HSM answered within ${ACTIVE_WAIT_MILLIS / 1000} s.`
      env.clock.after(ACTIVE_WAIT_MILLIS, () => resolve(notReached(client.clusterId(), why)))
    })

  /** One that does not answer is not passed over: its programs would find themselves in another cluster. */
  const choose = async (candidates: ReadonlyArray<ConfiguredClient>): Promise<ConfiguredClient | undefined> => {
    for (const candidate of candidates) {
      const { client } = connected(candidate)
      if ((await whyInactive(client)) !== notActivated(client.clusterId())) return candidate
    }
    return candidates[0]
  }

  /** `note` is told of several clusters, and how to choose one, where nothing is set; `wanted` is chosen for now. */
  const clientsOf = async (
    tool: ClientTool,
    note: (text: string) => void = () => undefined,
    wanted?: string,
    own?: OwnSettings,
  ): Promise<E.Either<string, ReadonlyArray<Connected>>> => {
    const chooseAndTell = async (candidates: ReadonlyArray<ConfiguredClient>) => {
      const named = candidates.find(({ settings }) => settings.clusterId === wanted)
      if (named !== undefined) return named
      const chosen = await choose(candidates)
      const ids = candidates.map(({ settings }) => settings.clusterId ?? '').join(', ')
      const how = `configure-${tool} --cluster-id ID`
      note(
        `There are several clusters (${ids}). Choose one with: ${how}. Until then ${chosen?.settings.clusterId} is used.`,
      )
      return chosen
    }
    const authority = { ...part, knownClusters, choose: chooseAndTell }
    const present = await configuredClients(env, authority, tool, warn)
    const configured =
      E.isLeft(present) || own === undefined ? present : await withOwnSettings(authority, tool, present.right, own)
    return E.isLeft(configured) ? configured : E.right(configured.right.map(connected))
  }

  const whyNoSlot = async (
    configured: E.Either<string, ReadonlyArray<Connected>>,
    inactive: ReadonlyArray<string | undefined>,
    own?: OwnSettings,
  ): Promise<string> => {
    if (E.isLeft(configured)) return damagedSettings(configured.left, own !== undefined)
    return inactive.length === 0 ? noCluster(await knownClusters.ids()) : inactive.flatMap((why) => why ?? []).join(' ')
  }

  /** While no HSM answers, programs on the network connect as those on this machine do. */
  const listenerIdentities = new WeakMap<ClusterClient, ListenerIdentity>()
  const identityOf = async (client: ClusterClient): Promise<E.Either<string, ListenerIdentity>> => {
    const inactive = await whyInactive(client)
    const answer = await client.certifyListener()
    if (E.isRight(answer)) listenerIdentities.set(client, answer.right)
    const identity = listenerIdentities.get(client)
    if (identity !== undefined) return E.right(identity)
    return E.left(inactive ?? notReached(client.clusterId(), E.isLeft(answer) ? answer.left.message : ''))
  }

  const certifyListener: ClientProxy['certifyListener'] = async (clusterId) => {
    const chosen = clusterId === undefined ? undefined : { clusters: [{ cluster: { cluster_id: clusterId } }] }
    const own = chosen && utf8Bytes(JSON.stringify(chosen))
    const configured = await clientsOf('pkcs11', undefined, clusterId, own)
    if (E.isLeft(configured)) return E.left(damagedSettings(configured.left))
    let why: string | undefined
    for (const { client } of configured.right) {
      const identity = await identityOf(client)
      if (E.isRight(identity)) return identity
      why ??= identity.left
    }
    return E.left(why ?? noCluster(await knownClusters.ids()))
  }

  /** Each cluster has its own rules for clients, and a program's settings may choose any cluster. */
  const whyRefused = async (client: ClusterClient, guest: Guest | undefined): Promise<string | undefined> => {
    if (guest === undefined) return undefined
    const identity = await identityOf(client)
    return E.isLeft(identity) ? identity.left : programRefusal(env, identity.right, guest)
  }

  const cryptoki: ClientProxy['cryptoki'] = async (log, guest, own) => {
    const note = (text: string): void => log?.('warn', text)
    const configured = await clientsOf('pkcs11', note, undefined, own)
    if (E.isLeft(configured)) {
      env.logger.log('error', configured.left)
      log?.('error', configured.left)
    }
    const found = E.isLeft(configured) ? [] : configured.right
    const inactive = await Promise.all(
      found.map(async ({ client }) => (await whyInactive(client)) ?? whyRefused(client, guest)),
    )
    const slots = found.filter((_, i) => inactive[i] === undefined)
    const whyNone = slots.length > 0 ? undefined : await whyNoSlot(configured, inactive, own)
    if (whyNone !== undefined) {
      log?.('warn', `the program finds no slot. ${whyNone}`)
      callTracker.latest.add({ client: 'PKCS#11', call: 'C_GetSlotList', code: 'no slot', cause: whyNone })
    }
    return pkcs11.openConnection({
      clients: slots.map(({ client }) => client),
      whyNone,
      settings: { ...DEFAULT_SETTINGS, strict },
      ofClusters: slots.map(({ library }) => library),
    })
  }

  const servedCluster = async ({
    client,
    library: { keyAvailabilityCheck },
  }: Connected): Promise<E.Either<string, ServedCluster>> => {
    let why = 'Its HSMs name no cluster.'
    // A client that was given addresses only learns from them which cluster they belong to.
    if (client.clusterId() === undefined) {
      // The proxy's own application, as the console and metrics name it.
      const application = client.openApplication('door', { keyAvailabilityCheck })
      const told = await application.hsmInfo()
      if (E.isLeft(told)) why = told.left.message
      await application.close()
    }
    const clusterId = ClusterIdCodec.decode(client.clusterId())
    return E.isLeft(clusterId)
      ? E.left(notReached(undefined, why))
      : E.right({ clusterId: clusterId.right, client, keyAvailabilityCheck })
  }

  const clustersFor =
    (guest?: Guest): ClientSocket['clusters'] =>
    async (note, wanted, own) => {
      const settings = own === undefined ? undefined : utf8Bytes(own)
      const configured = await clientsOf('cli', note, wanted, settings)
      if (E.isLeft(configured))
        return E.left({ code: 'ConfigurationMalformed', message: damagedSettings(configured.left, own !== undefined) })
      const refusals = await Promise.all(configured.right.map(({ client }) => whyRefused(client, guest)))
      const [refusal] = refusals.filter((why) => why !== undefined)
      const admitted = configured.right.filter((_, i) => refusals[i] === undefined)
      if (admitted.length === 0 && refusal !== undefined) return E.left({ code: 'ClientRefused', message: refusal })
      const asked = await Promise.all(admitted.map(servedCluster))
      const clusters = asked.flatMap((cluster) => (E.isRight(cluster) ? [cluster.right] : []))
      if (clusters.length > 0) return E.right(clusters)
      const [unreached] = asked
      if (unreached !== undefined && E.isLeft(unreached)) return E.left({ code: 'NoCluster', message: unreached.left })
      return E.left({ code: 'NoCluster', message: noCluster(await knownClusters.ids()) })
    }

  return {
    cryptoki,
    certifyListener,
    programLog: () =>
      openClientLog(env, 'pkcs11', (level, text) =>
        env.logger.log(level === 'trace' ? 'debug' : level, `PKCS#11 client: ${text}`),
      ),
    serveCli: (connection, guest) =>
      serveApplication({ clusters: clustersFor(guest), strict }, connection, { tracer: env.tracer, callTracker }),
    warmUp: async () => {
      const configured = await clientsOf('pkcs11')
      return E.isLeft(configured) ? [] : configured.right.map(({ client }) => client)
    },
    traffic: () => trafficOfClients([...clients.values()]),
    operations: () => operationsOf(clients.values()),
    watch: part.watch,
    lose: pkcs11.lose,
    callTracker,
    calls,
    refusals,
    close: async () => {
      await Promise.all([...clients.values()].map((client) => client.close()))
      clients.clear()
    },
  }
}
