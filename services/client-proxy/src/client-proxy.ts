import * as E from 'fp-ts/lib/Either.js'
import {
  type CallHold,
  callHold,
  type KeySyncDelay,
  keySyncDelay,
  type ThrottleFault,
  throttleFault,
  type CallTracker,
  type ClientEnv,
  type ClientLog,
  type ClusterClient,
  followClusters,
  openClientLog,
  openCallTracker,
  type OperationTraffic,
  type RefusedCalls,
  serveApplication,
  trafficOfClients,
  type UseCounter,
} from '@hsmlab/client'
import {
  addTraffic,
  joinedTraffic,
  type LocalConnection,
  type LocalPeer,
  type ProgramTraffic,
  type ProxyTraffic,
  type RecordedCall,
  type ToolClusters,
} from '@hsmlab/operator-api'
import { type Cryptoki, type CryptokiConnection, DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import type { HsmId } from '@hsmlab/domain'
import {
  type CallWatch,
  type HasBus,
  type HasCertificateVerifier,
  type HasClientFiles,
  type HasClock,
  type HasCryptoEngine,
  type HasLastKnown,
  type HasLogger,
  type HasRandom,
  LENIENT,
  type MayTrace,
  type Strictness,
} from '@hsmlab/ports'
import type { ListenerIdentity } from '@hsmlab/protocol'
import { MASS_START, programAdmission } from './admit-program.ts'
import { cliClusters } from './cli-clusters.ts'
import { clientClusters } from './client-clusters.ts'
import { type ClusterClients, openClusterClients } from './cluster-clients.ts'
import { type ClusterSelector, clusterSelector } from './cluster-selector.ts'
import type { OwnSettings, RemoteProgram } from './settings-files.ts'
import { programSlots, type Slots } from './program-slots.ts'
import { damagedSettings } from './why-no-cluster.ts'
import { programList, type WatchedProgram } from './program-list.ts'
import { programStart } from './program-start.ts'
import { type PendingFaults, restartCheck } from './restart-check.ts'

export type ClientProxyEnv = HasBus &
  HasClock &
  HasRandom &
  HasLastKnown &
  HasLogger &
  HasCryptoEngine &
  HasCertificateVerifier &
  HasClientFiles &
  MayTrace &
  Pick<ClientEnv, 'isDiscarding' | 'noteHsmOfCall'>

type ClientProxyOptions = Readonly<{
  /** The controller's raw Ed25519 public key, which verifies memberships. */
  controllerKey: Uint8Array
  /** Decides whether programs get CloudHSM's behaviour where hsmlab is more lenient. */
  strictness?: Strictness | undefined
  /** Injects faults into the calls of PKCS#11 programs and `cloudhsm-cli`, and records them. */
  watch?: CallWatch
  /** Identifies the latest reset of the instance, if there was one. */
  resetId?: Uint8Array | undefined
  /** If omitted, key uses are not counted. */
  uses?: UseCounter
  /** Called once for each start of a program. True makes that start fail. */
  failsStart?: () => boolean
  pendingFaults?: PendingFaults
  /** True for an address of this machine. In a program's settings, it means hsmlab's listener. */
  isOwnAddress: (address: string) => boolean
}>

/** A PKCS#11 program that calls C_Initialize. */
type StartingProgram = Readonly<{
  log: ClientLog
  /** Set for a program on the network. */
  remote: RemoteProgram | undefined
  /** The program's own settings file, which overrides the configuration of this machine. */
  own: OwnSettings | undefined
  /** The program is running, and has lost its earlier connection. */
  isResumed: boolean
  programWatch?: WatchedProgram
}>

/** Request statistics of one operation on one HSM. */
export type ProxyOperation = OperationTraffic & Readonly<{ hsmId: HsmId }>

/** Does the work of CloudHSM's client library for all programs on this machine. */
export interface ClientProxy {
  /** Admits a program, and opens the PKCS#11 library for it with the current configuration and clusters. */
  readonly cryptoki: (program: StartingProgram) => Promise<CryptokiConnection>
  /** The library of a program that has connected, and has not called C_Initialize yet. */
  readonly uninitialized: () => CryptokiConnection
  /**
   * Returns the certificates with which the TLS listener proves that it belongs to the named cluster, or to the default
   * cluster. Left: the reason why they are unavailable, with a hint.
   */
  readonly certifyListener: (serverName?: string) => Promise<E.Either<string, ListenerIdentity>>
  /** Opens the log for a PKCS#11 program's calls, as currently configured. */
  readonly programLog: () => Promise<ClientLog>
  /** Serves one `cloudhsm-cli`. `remote` is set if it connects over the network. */
  readonly serveCli: (connection: LocalConnection, remote?: RemoteProgram) => LocalPeer
  /** Connects to the configured clusters, so that the first program need not wait. */
  readonly warmUp: () => Promise<ReadonlyArray<ClusterClient>>
  readonly clientClusters: () => Promise<ReadonlyArray<ToolClusters>>
  /** The HSMs to which any client has no working connection. */
  readonly disconnectedHsms: () => ReadonlyArray<HsmId>
  /** Request statistics per HSM and program. With `isFollowing`, the checks of programs may be a second old. */
  readonly traffic: (isFollowing?: boolean) => Promise<ProxyTraffic>
  /** Follows a PKCS#11 program that has connected. */
  readonly watchProgram: () => WatchedProgram
  /** Request statistics per HSM and operation. */
  readonly operations: () => ReadonlyArray<ProxyOperation>
  readonly watch: CallWatch | undefined
  readonly resetId: Uint8Array | undefined
  readonly lose: Cryptoki['lose']
  readonly holdCall: CallHold['set']
  readonly delayKeySync: KeySyncDelay['set']
  readonly throttle: ThrottleFault['set']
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

/** The clients see only the failures of some operations, so the counts of all failed responses replace theirs. */
const trafficOf = (clients: ClusterClients, failures: ReadonlyArray<ProgramTraffic>): ProxyTraffic => {
  const { hsms, programs } = trafficOfClients(clients.all())
  return joinedTraffic([{ hsms, programs: [...programs.map((each) => ({ ...each, failed: 0 })), ...failures] }])
}

const certifyListener = async (
  selector: ClusterSelector,
  clients: ClusterClients,
  serverName = '',
): Promise<E.Either<string, ListenerIdentity>> => {
  const candidates = await selector.forServerName(serverName)
  if (E.isLeft(candidates)) return E.left(damagedSettings(candidates.left).message)
  let identity: E.Either<string, ListenerIdentity> | undefined
  for (const connect of candidates.right) {
    identity = await clients.listenerIdentity(connect())
    if (E.isRight(identity)) break
  }
  return identity ?? E.left((await selector.whyNoCluster()).message)
}

export const startClientProxy = (env: ClientProxyEnv, options: ClientProxyOptions): ClientProxy => {
  const { strictness = LENIENT, watch, uses, failsStart = () => false, pendingFaults = () => [] } = options
  const pkcs11 = openCryptoki(env)
  const { callTracker, calls, refusals } = openCallTracker(env)
  const hold = callHold(env.clock)
  const syncDelay = keySyncDelay(env.clock)
  const throttle = throttleFault(env.clock)
  const clusters = followClusters(env, options.controllerKey)
  const clients = openClusterClients({ ...env, clusters, callTracker, uses, hold, keySyncDelay: syncDelay, throttle })
  const selector = clusterSelector({ ...env, clusters }, options, clients)
  const admit = programAdmission(env, clients)
  const programs = programList(env.clock)
  const checkRestart = restartCheck({ env, selector, clients, strictness, pendingFaults })
  const settings = { ...DEFAULT_SETTINGS, strictness }

  const findSlots = async ({ log, remote, own, isResumed }: StartingProgram): Promise<Slots> => {
    if (!isResumed && failsStart()) return { slots: [], refusal: MASS_START }
    const selected = await selector.select('pkcs11', { note: (text) => log('warn', text), own, remote })
    if (E.isLeft(selected)) {
      const text = typeof selected.left === 'string' ? selected.left : selected.left.message
      env.logger.log('error', text)
      log('error', text)
      return { slots: [], whyNone: damagedSettings(selected.left, own !== undefined) }
    }
    if (selected.right.length === 0) return { slots: [], whyNone: await selector.whyNoCluster() }
    return programSlots({ clock: env.clock, clients, admit }, selected.right, { strictness, isResumed })
  }

  const cryptoki: ClientProxy['cryptoki'] = async (program) => {
    const { programWatch: needs } = program
    needs?.starts(programStart(env, program.own, program.remote))
    const { slots, ...outcome } = await findSlots(program)
    if (outcome.whyNone !== undefined) {
      program.log('warn', `the program finds no slot. ${outcome.whyNone.message}`)
      const [failure, { message, component }] = [{ call: 'C_GetSlotList', code: 'no slot' }, outcome.whyNone]
      const refused = needs?.failed(failure)
      callTracker.latest.add({ client: 'PKCS#11', ...failure, cause: message, component, ...refused })
      watch
        ?.beginUnnumbered(failure.call, refused)
        .end({ code: failure.code, message, reason: { cause: message, component } })
    }
    const ofClusters = slots.map(({ library }) => library)
    return pkcs11.openConnection({
      ...outcome,
      clients: slots.map(({ client }) => client),
      settings,
      ofClusters,
      needs,
    })
  }

  return {
    cryptoki,
    uninitialized: () => pkcs11.openConnection({ clients: [], settings }),
    certifyListener: (serverName) => certifyListener(selector, clients, serverName),
    programLog: () =>
      openClientLog(env, 'pkcs11', (level, text) =>
        env.logger.log(level === 'trace' ? 'debug' : level, `PKCS#11 client: ${text}`),
      ),
    serveCli: (connection, remote) => {
      const programWatch = programs.watch('cloudhsm-cli')
      const onStart = (own?: OwnSettings, wanted?: string): void =>
        programWatch.starts(programStart(env, own, remote, wanted))
      const socket = {
        clusters: cliClusters({ selector, admit, failsStart, onStart }, remote),
        strictness,
        isRemote: remote !== undefined,
      }
      return serveApplication(socket, connection, { tracer: env.tracer, callTracker, watch, throttle, programWatch })
    },
    warmUp: async () => {
      const selected = await selector.select('pkcs11')
      // A broken configuration must not stop the proxy. Each program that connects gets the error.
      return E.isLeft(selected) ? [] : selected.right.map(({ client }) => client)
    },
    clientClusters: () => clientClusters(env, selector),
    disconnectedHsms: () =>
      clients
        .all()
        .flatMap((client) =>
          client.connections().flatMap(({ hsmId, connected, isRefused }) => (connected || isRefused ? [] : [hsmId])),
        ),
    traffic: async (isFollowing = false) => {
      const named = await Promise.all(programs.rows(isFollowing).map((row) => checkRestart(row, isFollowing)))
      return { ...trafficOf(clients, programs.failures()), named }
    },
    watchProgram: () => programs.watch('pkcs11'),
    operations: () => operationsOf(clients.all()),
    watch,
    resetId: options.resetId,
    lose: pkcs11.lose,
    holdCall: hold.set,
    delayKeySync: syncDelay.set,
    throttle: throttle.set,
    callTracker,
    calls,
    refusals,
    close: async () => {
      await clients.close()
      clusters.close()
    },
  }
}
