import * as E from 'fp-ts/lib/Either.js'
import {
  clientFiles,
  isOfThisMachine,
  LISTEN_ADDRESS_EXPECTED,
  listenOnUnixSocket,
  readListenAddress,
  serveUnixSocket,
} from '@hsmlab/adapter-node/local'
import { clientSettingsIn } from '@hsmlab/audit'
import { fromBase64 } from '@hsmlab/base'
import { pkcs11Server, proxyMetrics, startClientProxy } from '@hsmlab/client-proxy'
import { KEY_USES_LOG, openKeyUses, usesMacKey } from '@hsmlab/client-proxy/key-uses'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import { faultyService, gatedBytes, gatedLines, startFaults, watchCalls } from '@hsmlab/faults'
import {
  ClientProxyKeys,
  faultMillisOf,
  type FaultState,
  logHandlers,
  PROXY_METHODS,
  type ProxyHandle,
  refusalHandlers,
} from '@hsmlab/operator-api'
import type { ByteServer } from '@hsmlab/ports'
import { callProfiler } from '@hsmlab/profile'
import { forgetRoutesExcept, placedBus, readPlaceVariables } from '@hsmlab/reachability'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { followCluster } from '../restore/follow-cluster.ts'
import type { StartFailure } from '../start-failure.ts'
import { HSM_CLIENT_RIGHTS } from './hsm-client-rights.ts'
import { keyUsesLog, withLogName } from './key-uses-log.ts'
import { openLastKnown } from './last-known-file.ts'
import { nodeCallMemory } from './node-call-memory.ts'
import { type OpenService, operatorServer, readOwnKeys, type ServiceHost } from './open-service.ts'
import { openRunMarker } from './run-marker.ts'
import type { Service } from './service.ts'
import { openTlsListener } from './tls-listener.ts'
import { uncheckedClients } from './unchecked-clients.ts'

const open = async (host: ServiceHost): Promise<E.Either<StartFailure, OpenService>> => {
  const keys = readOwnKeys(host, ClientProxyKeys)
  if (E.isLeft(keys)) return keys
  const { env, paths, options, socketAt } = host
  const controllerKey = fromBase64(keys.right.controllerSigningKey)
  const { lastKnown, close: closeLastKnown } = openLastKnown(host, 'client-proxy', keys.right.doorKey.privateKey)
  const places = options.clientPlace === undefined ? [] : [options.clientPlace]
  forgetRoutesExcept(lastKnown, places)
  const placed = placedBus({ ...env, lastKnown }, { places, controllerKey })
  const faulty = faultyService('proxy', { ...env, bus: placed.bus })
  const profiler = host.profilers?.pkcs11 ?? callProfiler(env.clock)
  const {
    watch,
    recorder,
    noteHsmOfCall,
    pendingFaults,
    set: setCallFaults,
    close: releaseCalls,
  } = watchCalls('pkcs11', env, profiler, host.callMemories?.pkcs11 ?? nodeCallMemory('pkcs11', env.clock))
  const starts = startFaults()
  const setPortFaults = (state: FaultState): void => {
    faulty.set(state)
    setCallFaults(state)
    starts.set(state)
  }
  setPortFaults(host.faults)
  const storage = host.logs.storageIn(paths.keyUses)
  const marker = await openRunMarker(host, KEY_USES_LOG)
  // Key uses are counted with the system clock, which injected clock faults do not affect.
  const uses = await openKeyUses(
    {
      ...env,
      ...storage,
      primitives: env.engine,
      disk: faulty.disk(storage.disk),
      create: host.isLogToMake(KEY_USES_LOG),
    },
    usesMacKey(env.engine, keys.right),
    marker,
  )
  const proxy = startClientProxy(
    {
      ...env,
      ...faulty.ports,
      lastKnown,
      clientFiles: clientFiles(paths.root),
      isDiscarding: host.isDiscarding,
      noteHsmOfCall,
    },
    {
      controllerKey,
      strictness: profiler.strictness(options),
      watch,
      resetId: host.resetId?.(),
      uses: uses.counter,
      failsStart: starts.fails,
      pendingFaults,
      isOwnAddress: isOfThisMachine,
    },
  )
  const setClientFaults = ({ faults }: FaultState): void => {
    proxy.delayKeySync(faultMillisOf('key-sync-delay', faults))
    proxy.throttle(faultMillisOf('throttle', faults))
  }
  setClientFaults(host.faults)
  const setFaults = (state: FaultState): void => {
    setPortFaults(state)
    setClientFaults(state)
  }
  const metrics = () => proxyMetrics(proxy.operations(), proxy.refusals())
  const api: ProxyHandle = {
    title: 'client-proxy',
    logNames: [KEY_USES_LOG],
    ...logHandlers(keyUsesLog(uses), env.engine),
    ...refusalHandlers(proxy.callTracker.latest, profiler.refusals, proxy.callTracker.emptySearches?.all),
    ...recorder,
    ...profiler.api,
    clientSettings: async () => E.right(await clientSettingsIn(paths.root)),
    followCluster: (succession) => followCluster(paths.root, succession),
    clientClusters: async () => E.right({ tools: await proxy.clientClusters() }),
    disconnectedHsms: async () => E.right({ hsmIds: proxy.disconnectedHsms() }),
    traffic: async ({ isFollowing }) => E.right(await proxy.traffic(isFollowing)),
    logProblems: async () => E.right({ problems: uses.problems() }),
    calls: async () => E.right({ calls: proxy.calls() }),
    holdCall: async ({ hsmIds }) => E.right({ isHeld: proxy.holdCall(hsmIds) }),
    lose: async ({ what }) => E.right({ programs: await proxy.lose(what) }),
  }

  /** Serves `cloudhsm-cli` on one socket, and PKCS#11 programs on another. */
  const serve: OpenService['serve'] = async () => {
    const [cli, pkcs11] = [socketAt('HSMLAB_SOCKET'), socketAt('HSMLAB_PKCS11_SOCKET')]
    const gated = (server: ByteServer): ByteServer => gatedBytes(faulty.gate, server, host.activity?.noteChange)
    const programs = gated(pkcs11Server(proxy, env.logger, env.tracer))
    const { servePrograms = serveUnixSocket } = host
    const bytes = await servePrograms(pkcs11, programs, options.isShared === true ? 'everybody' : 'owner')
    if (E.isLeft(bytes)) return E.left({ _tag: 'SocketFailed', path: pkcs11, cause: bytes.left })
    const closers: Closers = [bytes.right.close]
    const serveCli = gatedLines(faulty.gate, proxy.serveCli, host.activity?.openCli)
    const lines = await listenOnUnixSocket(cli, serveCli, { isForPrograms: true })
    if (E.isLeft(lines)) return abandon(closers, { _tag: 'SocketFailed', path: cli, cause: lines.left })
    closers.push(lines.right.close)
    if (options.listen !== undefined) {
      const network = await openTlsListener(host, options.listen, { proxy, listenerKey: keys.right.doorKey, gated })
      if (E.isLeft(network)) return abandon(closers, network.left)
      closers.push(network.right.close)
    }
    return E.right({ close: () => closeAll(closers) })
  }

  return E.right({
    apis: { proxies: [api] },
    vantage: {
      ...faulty,
      isReachable: placed.isReachable,
      facts: () => ({ uncheckedClients: uncheckedClients(paths.root) }),
    },
    setFaults,
    metrics,
    forOperator: operatorServer(PROXY_METHODS, api),
    serve,
    clients: proxy.warmUp,
    release: () => {
      faulty.release()
      releaseCalls()
    },
    close: async () => {
      profiler.refusals.keep(proxy.callTracker.latest.causes())
      await proxy.close()
      placed.close()
      await closeLastKnown()
      await uses.close()
      // Counts that could not be written belong to the history that a reset discards.
      if (host.isDiscarding?.() === true) await marker.remove()
    },
  })
}

/**
 * The client proxy has the role of CloudHSM's client SDK: programs that use keys connect to it. It needs no JetStream, and works with any
 * reachable NATS server.
 */
export const clientProxy: Service = {
  name: 'client-proxy',
  place: 'proxy',
  keyFile: 'client-proxy',
  secrets: ['doorKey'],
  knows: ({ signingKeyOf }) => ({ controllerSigningKey: signingKeyOf('controller') }),
  logFolders: [KEY_USES_LOG],
  beganWithoutLog: true,
  sockets: { HSMLAB_SOCKET: 'client.sock', HSMLAB_PKCS11_SOCKET: 'pkcs11.sock' },
  isClient: true,
  isZoned: true,
  rights: HSM_CLIENT_RIGHTS,
  read: (environment) => {
    const { HSMLAB_LISTEN: address = '', HSMLAB_PKCS11_USERS: users } = environment
    const listen = address === '' ? undefined : readListenAddress(address)
    if (address !== '' && listen === undefined) return E.left(`HSMLAB_LISTEN: ${address}. ${LISTEN_ADDRESS_EXPECTED}`)
    return E.map((clientPlace: ClientPlace | undefined) => ({
      clientPlace,
      isShared: users === 'everybody',
      listen,
    }))(readPlaceVariables(environment))
  },
  open,
  remoteApis: ({ api, title }) => ({
    proxies: [{ title, ...withLogName(title.replace('client-proxy', KEY_USES_LOG), api(PROXY_METHODS)) }],
  }),
}
