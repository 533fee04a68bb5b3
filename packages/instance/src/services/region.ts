import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  checksumThread,
  gzipCompression,
  type HttpServer,
  nodeByteFiles,
  nodeChecksums,
  opensslDiskCipher,
  serveHttp,
} from '@hsmlab/adapter-node'
import { postgresEngine } from '@hsmlab/adapter-postgres'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { openSessions, refuseUser, shortSessions } from '@hsmlab/aws-front'
import { fromBase64 } from '@hsmlab/base'
import { callHold, throttleFault } from '@hsmlab/client'
import { dueWorkHandlers } from '@hsmlab/controller'
import { faultDelays, faultyService, gatedHttp, watchCalls } from '@hsmlab/faults'
import {
  faultMillisOf,
  type FaultState,
  logHandlers,
  refusalHandlers,
  REGION_METHODS,
  type RegionHandle,
  RegionKeys,
} from '@hsmlab/operator-api'
import { type HttpIncoming, type HttpResponse, inTime, type UserRefusal } from '@hsmlab/ports'
import { callProfiler } from '@hsmlab/profile'
import { subjects } from '@hsmlab/protocol'
import { isForEveryUser, openRegion, type Region } from '@hsmlab/region'
import { REGION_LOGS } from '@hsmlab/region/services'
import { ORIGIN_EXPECTED, readOrigins } from '../addresses/allowed-origins.ts'
import { readMountedFile } from '../mounted-file.ts'
import type { StartFailure } from '../start-failure.ts'
import { openEndpointTls } from './endpoint-tls.ts'
import { HSM_CLIENT_RIGHTS } from './hsm-client-rights.ts'
import { keyStorePorts } from './key-store-ports.ts'
import { nodeCallMemory } from './node-call-memory.ts'
import { openIam } from './open-iam.ts'
import { type OpenService, operatorServer, readOwnKeys, type ServiceHost, type ServiceOptions } from './open-service.ts'
import { protectUnnamedFiles } from './protect-unnamed-files.ts'
import { remoteNeighbours } from './remote-neighbours.ts'
import { openRunMarker } from './run-marker.ts'
import type { Service } from './service.ts'
import { volumeDisks } from './volume-disks.ts'

const LOOPBACK = '127.0.0.1'
/** A reset gives released calls a moment to respond. An SDK would repeat a call whose connection is cut, and so change the new state. */
const RESET_GRACE_MILLIS = 200
/** Requests whose connection was cut fail within milliseconds once their services have closed. */
const IDLE_MILLIS_MAX = 1000

const regionApi = (opened: Region, engine: ServiceHost['env']['engine']) => ({
  ...logHandlers(opened.logs, engine),
  ...dueWorkHandlers(opened.dueWork),
  ...volumeDisks(opened.disk),
  ...opened.awsCalls,
  ...opened.cloudwatch,
  ...opened.fixtures,
  awsPrograms: async () => E.right({ programs: opened.programs() }),
  verifyFiles: opened.verifyFiles,
  readObject: opened.readObject,
})

const open = async (host: ServiceHost): Promise<E.Either<StartFailure, OpenService>> => {
  const keys = readOwnKeys(host, RegionKeys)
  if (E.isLeft(keys)) return keys
  const reached = host.neighbours === undefined ? remoteNeighbours(host) : E.right(host.neighbours)
  if (E.isLeft(reached)) return reached
  const neighbours = reached.right
  const { env, options, paths, logs, isStarting, isDiscarding, isLogToMake } = host
  // The logs of a temporary instance have no head copies, and its data is thrown away.
  const guarded = logs.isOnDisk(paths.regionLog('s3'))
    ? await protectUnnamedFiles(paths).then(E.right, E.left)
    : undefined
  if (guarded !== undefined && E.isLeft(guarded))
    return E.left({ _tag: 'FolderUnavailable', path: paths.root, cause: guarded.left })
  const { logMacKey, rootKey } = keys.right
  const faulty = faultyService('region', env)
  const profiler = host.profilers?.aws ?? callProfiler(env.clock)
  const {
    watch,
    recorder,
    noteHsmOfCall,
    set: setCallFaults,
    close: releaseCalls,
  } = watchCalls('aws', env, profiler, host.callMemories?.aws ?? nodeCallMemory('aws', env.clock))
  const throttle = throttleFault(env.clock)
  const delays = faultDelays(env.clock)
  const short = shortSessions(delays)
  const setFaults = (state: FaultState): void => {
    faulty.set(state)
    setCallFaults(state)
    short.set(faultMillisOf('short-session', state.faults))
    throttle.set(faultMillisOf('throttle', state.faults))
  }
  setFaults(host.faults)
  const controller = neighbours.controllerSide()
  let aheadMicros = (): number => 0
  const sessions = openSessions({ ...env, short, aheadMicros: () => aheadMicros() }, fromBase64(logMacKey))
  const checksums = checksumThread()
  const openingTls = openEndpointTls(host)
  const dataPoints = join(paths.regionLog('cloudwatch'), 'data-points')
  const hold = callHold(env.clock)
  const keyStores = keyStorePorts(host, faulty, controller, keys.right, { hold, throttle, noteHsmOfCall })
  const runMarker = await openRunMarker(host, EVENTS_LOG)
  const opened = await openRegion({
    ...env,
    runMarker,
    ...keyStores.ports,
    clock: faulty.ports.clock,
    rootKey: fromBase64(rootKey),
    strictness: profiler.strictness(options),
    quotaMeter: profiler.quotaMeter,
    homeRegion: options.homeRegion,
    iamFile: options.iam,
    isRealTime: options.isRealTime,
    storageOf: (log) => {
      const storage = logs.storageIn(paths.regionLog(log))
      return { ...storage, disk: faulty.disk(storage.disk), create: isLogToMake(log) }
    },
    filesIn: (log, folder) => nodeByteFiles(join(paths.regionLog(log), folder)),
    databaseEngine: (secret) =>
      postgresEngine({ ...env, isDiscarding }, join(paths.regionLog('databases'), 'files'), secret),
    historyDisk: {
      ...faulty.disk(logs.storageIn(dataPoints).disk),
      remove: () => logs.remove(dataPoints),
    },
    compression: gzipCompression,
    gunzip: gzipCompression.gunzip,
    diskCipher: opensslDiskCipher(),
    startChecksum: nodeChecksums(),
    startAside: checksums.startAside,
    controller,
    sessions,
    watch,
  })
  const { identity: tls, endpointCa } = await openingTls
  if (E.isLeft(opened)) {
    await keyStores.close()
    await checksums.close()
    return opened
  }
  const { sessionExpiry } = opened.right
  aheadMicros = sessionExpiry.skippedMicros
  sessions.expireRoles(sessionExpiry.roleSerialMin())

  let server: HttpServer | undefined
  /** Serves the AWS API and `/metrics` on the configured port. */
  const serve: OpenService['serve'] = async () => {
    const { host: address = LOOPBACK, port = 0, empty = false, iam, ownKey, allowedOrigins } = options
    const api = opened.right.serve({
      clock: env.clock,
      audit: neighbours.audit(),
      access: iam && (await openIam(iam, ownKey, sessions, opened.right.directory, env.logger)),
      allowedOrigins,
      // In a single process, the host's list grows when zones are added.
      metrics: neighbours.metrics === undefined ? host.metrics() : [...host.metrics(), ...neighbours.metrics],
      gated: (handler) => gatedHttp(faulty.gate, handler),
      health: { isEmpty: empty, homeRegion: options.homeRegion, ...(isStarting && { isStarting }) },
    })
    const reported: typeof api = (request) => {
      host.activity?.noteAwsRequest(request)
      return api(request)
    }
    const refuse = (request: HttpIncoming, refusal: UserRefusal): Promise<HttpResponse> => {
      if (isForEveryUser(request)) return api(request)
      env.logger.log('warn', 'AWS API request of a local user refused', { reason: refusal.message })
      return refuseUser(env.random, request, refusal)
    }
    const listener = { host: address, port, logger: env.logger, tls }
    const endpoint = await serveHttp(
      reported,
      options.isShared === true ? listener : { ...listener, refuseUser: refuse },
    )
    if (E.isLeft(endpoint)) return E.left({ _tag: 'EndpointUnavailable', host: address, port, cause: endpoint.left })
    server = endpoint.right
    const graceMillis = () => (isDiscarding?.() === true ? RESET_GRACE_MILLIS : undefined)
    const close = () => endpoint.right.close(host.isKilled?.() === true ? 0 : graceMillis())
    return E.right({ close, endpoint: server.url })
  }

  const holdCall: RegionHandle['holdCall'] = async ({ hsmIds }) => E.right({ isHeld: hold.set(hsmIds) })
  const expireCredentials: RegionHandle['expireCredentials'] = async () => {
    // The fault also takes effect while the log cannot be written. It then lasts until the service restarts.
    void (await sessionExpiry.storeRoleSerialMin(sessions.expireRoles()))
    return E.right({})
  }
  const api = {
    ...regionApi(opened.right, env.engine),
    ...refusalHandlers(opened.right.refusals, profiler.refusals),
    ...recorder,
    ...profiler.api,
    holdCall,
    expireCredentials,
    endpointCa,
    logNames: REGION_LOGS,
  }
  return E.right({
    apis: { region: api },
    vantage: faulty,
    setFaults,
    metrics: opened.right.metrics,
    forOperator: operatorServer(REGION_METHODS, api),
    serve,
    ready: opened.right.ready,
    release: () => {
      faulty.release()
      releaseCalls()
      delays.release()
      hold.set([])
      // Calls that wait for unreachable HSMs then fail at once.
      if (isDiscarding?.() === true) void keyStores.close()
    },
    close: async () => {
      profiler.refusals.keep(opened.right.refusals.causes())
      neighbours.close?.()
      await opened.right.close()
      if (isDiscarding?.() === true) await runMarker.remove()
      await keyStores.close()
      if (server !== undefined) await inTime(env.clock, IDLE_MILLIS_MAX, server.idle())
      await checksums.close()
    },
  })
}

/** These calls wait for a region that is restarting. The others fail at once, so that `status` and the charts stay responsive. */
const RETRIED = [
  'dueTime',
  'forwardTo',
  'logs',
  'streamLog',
  'liveState',
  'verifyFiles',
  'awsCalls',
  'alarms',
  'volumeSize',
  'readVolume',
  'writeVolume',
  'makeKmsKey',
  'makeBucket',
] as const

type Environment = Readonly<Record<string, string | undefined>>

/**
 * `HSMLAB_IAM` and `HSMLAB_IAM_TEXT`: the name and text of the IAM file, which Compose mounts instead. `HSMLAB_OWN_KEY`: the access key for
 * hsmlab's own calls.
 */
const readIam = async (environment: Environment): Promise<E.Either<string, ServiceOptions>> => {
  const { HSMLAB_IAM: name = '', HSMLAB_IAM_TEXT: text } = environment
  if (name === '') return E.right({})
  const file = text === undefined ? await readMountedFile(environment, 'HSMLAB_IAM') : E.right({ text })
  if (E.isLeft(file)) return file
  const { readIamFile } = await import('@hsmlab/aws-front')
  const iam = readIamFile(file.right?.text ?? '', name)
  if (E.isLeft(iam)) return iam
  const [accessKeyId = '', secretAccessKey = ''] = (environment['HSMLAB_OWN_KEY'] ?? '').split(':')
  return E.right({ iam: iam.right, ownKey: accessKeyId === '' ? undefined : { accessKeyId, secretAccessKey } })
}

/** The region serves the AWS endpoint, and all AWS services that the controller does not implement. */
export const region: Service = {
  name: 'region',
  place: 'region',
  keyFile: 'region',
  secrets: ['logMacKey', 'rootKey', 'callKey'],
  knows: ({ signingKeyOf, callKeyOf }) => ({
    controllerSigningKey: signingKeyOf('controller'),
    controllerCallKey: callKeyOf('controller'),
    auditCallKey: callKeyOf('audit-sink'),
  }),
  logFolders: REGION_LOGS,
  hasEndpoint: true,
  hasMetricsAtEndpoint: true,
  isZoned: true,
  rights: {
    ...HSM_CLIENT_RIGHTS,
    sends: [...HSM_CLIENT_RIGHTS.sends, subjects.calls('controller'), subjects.calls('audit-sink')],
  },
  read: async (environment) => {
    const iam = await readIam(environment)
    if (E.isLeft(iam)) return iam
    const allowedOrigins = readOrigins(environment['HSMLAB_ALLOW_ORIGIN'])
    if (allowedOrigins === undefined) return E.left(`HSMLAB_ALLOW_ORIGIN: ${ORIGIN_EXPECTED}`)
    return E.right({
      ...iam.right,
      allowedOrigins,
      endpointNames: environment['HSMLAB_ENDPOINT_NAMES']?.split(/[\s,]+/),
      port: Number(environment['HSMLAB_PORT'] ?? '4580'),
      homeRegion: environment['HSMLAB_REGION'] || undefined,
      empty: environment['HSMLAB_EMPTY'] === 'true',
      isRealTime: environment['HSMLAB_TIME_SCALE'] === 'real',
    })
  },
  open,
  remoteApis: ({ api }) => ({ region: { ...api(REGION_METHODS, RETRIED), logNames: REGION_LOGS } }),
}
