import * as E from 'fp-ts/lib/Either.js'
import {
  type CallHold,
  callHold,
  type KeySyncDelay,
  keySyncDelay,
  type CallTracker,
  type ClientLog,
  type ClusterClient,
  openClientLog,
  openCallTracker,
  type OperationTraffic,
  type RefusedCalls,
  serveApplication,
  trafficOfClients,
  type UseCounter,
} from '@hsmlab/client'
import { type Cryptoki, type CryptokiConnection, DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import type { HsmId } from '@hsmlab/domain'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import {
  type CallWatch,
  type HasBus,
  type HasCertificateVerifier,
  type HasClientFiles,
  type HasClock,
  type HasCryptoEngine,
  type HasLogger,
  type HasRandom,
  LENIENT,
  type MayTrace,
  type Strictness,
} from '@hsmlab/ports'
import type { ListenerIdentity } from '@hsmlab/protocol'
import {
  addTraffic,
  type LocalConnection,
  type LocalPeer,
  type ProxyTraffic,
  type RecordedCall,
} from '@hsmlab/protocol/local'
import type { RemoteProgram } from './admit-program.ts'
import { cliClusters } from './cli-clusters.ts'
import { type ClusterClients, openClusterClients } from './cluster-clients.ts'
import { type ClusterSelector, clusterSelector } from './cluster-selector.ts'
import type { OwnSettings } from './own-settings.ts'
import { damagedSettings } from './why-no-cluster.ts'

export type ClientProxyEnv = HasBus &
  HasClock &
  HasRandom &
  HasLogger &
  HasCryptoEngine &
  HasCertificateVerifier &
  HasClientFiles &
  MayTrace

type ClientProxyOptions = Readonly<{
  /** The controller's raw Ed25519 public key, which verifies memberships. */
  controllerKey: Uint8Array
  /** Decides whether programs get CloudHSM's behaviour where hsmlab is more lenient. */
  strictness?: Strictness | undefined
  /** Injects faults into PKCS#11 calls and records them. */
  watch?: CallWatch
  /** If omitted, key uses are not counted. */
  uses?: UseCounter
}>

/** Request statistics of one operation on one HSM. */
export type ProxyOperation = OperationTraffic & Readonly<{ hsmId: HsmId }>

/** Does the work of CloudHSM's client library for all programs on this machine. */
export interface ClientProxy {
  /**
   * Opens the PKCS#11 library for a program, with the current configuration and clusters. `remote` is set for a program on
   * the network. `own` is the program's own settings file, which overrides the configuration of this machine.
   */
  readonly cryptoki: (log?: ClientLog, remote?: RemoteProgram, own?: OwnSettings) => Promise<CryptokiConnection>
  /**
   * Returns the certificates with which the TLS listener proves that it belongs to the named cluster, or to the default
   * cluster. Left: the reason why they are unavailable, with a hint.
   */
  readonly certifyListener: (clusterId?: string) => Promise<E.Either<string, ListenerIdentity>>
  /** Opens the log for a PKCS#11 program's calls, as currently configured. */
  readonly programLog: () => Promise<ClientLog>
  /** Serves one `cloudhsm-cli`. `remote` is set if it connects over the network. */
  readonly serveCli: (connection: LocalConnection, remote?: RemoteProgram) => LocalPeer
  /** Connects to the configured clusters, so that the first program need not wait. */
  readonly warmUp: () => Promise<ReadonlyArray<ClusterClient>>
  /** The HSMs to which any client has no working connection. */
  readonly disconnectedHsms: () => ReadonlyArray<HsmId>
  /** Request statistics per HSM. */
  readonly traffic: () => ProxyTraffic
  /** Request statistics per HSM and operation. */
  readonly operations: () => ReadonlyArray<ProxyOperation>
  readonly watch: CallWatch | undefined
  readonly lose: Cryptoki['lose']
  readonly holdCall: CallHold['set']
  readonly delayKeySync: KeySyncDelay['set']
  readonly callTracker: CallTracker
  /** The latest calls of each kind, with their steps. */
  readonly calls: () => ReadonlyArray<RecordedCall>
  /** Counts of refused calls since the start. */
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

const certifyListener = async (
  selector: ClusterSelector,
  clients: ClusterClients,
  clusterId: string | undefined,
): Promise<E.Either<string, ListenerIdentity>> => {
  const chosen = clusterId === undefined ? undefined : { clusters: [{ cluster: { cluster_id: clusterId } }] }
  const own = chosen && utf8Bytes(JSON.stringify(chosen))
  const selected = await selector.select('pkcs11', { wanted: clusterId, own })
  if (E.isLeft(selected)) return E.left(damagedSettings(selected.left))
  let why: string | undefined
  for (const { client } of selected.right) {
    const identity = await clients.listenerIdentity(client)
    if (E.isRight(identity)) return identity
    why ??= identity.left
  }
  return E.left(why ?? (await selector.whyNoCluster()))
}

export const startClientProxy = (env: ClientProxyEnv, options: ClientProxyOptions): ClientProxy => {
  const { controllerKey, strictness = LENIENT, watch, uses } = options
  const pkcs11 = openCryptoki(env)
  const { callTracker, calls, refusals } = openCallTracker(env)
  const hold = callHold(env.clock)
  const syncDelay = keySyncDelay(env.clock)
  const clients = openClusterClients({ ...env, callTracker, uses, hold, keySyncDelay: syncDelay })
  const selector = clusterSelector(env, controllerKey, clients)

  /** Returns the clusters that a program can use as PKCS#11 slots, or the reason why there is none. */
  const findSlots = async (log?: ClientLog, remote?: RemoteProgram, own?: OwnSettings) => {
    const selected = await selector.select('pkcs11', { note: (text) => log?.('warn', text), own })
    if (E.isLeft(selected)) {
      env.logger.log('error', selected.left)
      log?.('error', selected.left)
      return { slots: [], whyNone: damagedSettings(selected.left, own !== undefined) }
    }
    if (selected.right.length === 0) return { slots: [], whyNone: await selector.whyNoCluster() }
    const reasons = await Promise.all(
      selected.right.map(
        async ({ client }) => (await clients.whyInactive(client)) ?? clients.whyRefused(client, remote),
      ),
    )
    const slots = selected.right.filter((_, i) => reasons[i] === undefined)
    return { slots, whyNone: slots.length > 0 ? undefined : reasons.join(' ') }
  }

  const cryptoki: ClientProxy['cryptoki'] = async (log, remote, own) => {
    const { slots, whyNone } = await findSlots(log, remote, own)
    if (whyNone !== undefined) {
      log?.('warn', `the program finds no slot. ${whyNone}`)
      callTracker.latest.add({ client: 'PKCS#11', call: 'C_GetSlotList', code: 'no slot', cause: whyNone })
    }
    return pkcs11.openConnection({
      clients: slots.map(({ client }) => client),
      whyNone,
      settings: { ...DEFAULT_SETTINGS, strictness },
      ofClusters: slots.map(({ library }) => library),
    })
  }

  return {
    cryptoki,
    certifyListener: (clusterId) => certifyListener(selector, clients, clusterId),
    programLog: () =>
      openClientLog(env, 'pkcs11', (level, text) =>
        env.logger.log(level === 'trace' ? 'debug' : level, `PKCS#11 client: ${text}`),
      ),
    serveCli: (connection, remote) => {
      const socket = { clusters: cliClusters(selector, clients, remote), strictness }
      return serveApplication(socket, connection, { tracer: env.tracer, callTracker })
    },
    warmUp: async () => {
      const selected = await selector.select('pkcs11')
      // A broken configuration must not stop the proxy. Each program that connects gets the error.
      return E.isLeft(selected) ? [] : selected.right.map(({ client }) => client)
    },
    disconnectedHsms: () =>
      clients
        .all()
        .flatMap((client) => client.connections().flatMap(({ hsmId, connected }) => (connected ? [] : [hsmId]))),
    traffic: () => trafficOfClients(clients.all()),
    operations: () => operationsOf(clients.all()),
    watch,
    lose: pkcs11.lose,
    holdCall: hold.set,
    delayKeySync: syncDelay.set,
    callTracker,
    calls,
    refusals,
    close: clients.close,
  }
}
