import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { levelDisk, levelLogStorage } from '@hsmlab/adapter-leveldb'
import {
  checksumThread,
  gzipCompression,
  nodeByteFiles,
  nodeChecksums,
  opensslDiskCipher,
  serveHttp,
} from '@hsmlab/adapter-node'
import { postgresEngine } from '@hsmlab/adapter-postgres'
import { openSessions } from '@hsmlab/aws-front'
import { fromBase64 } from '@hsmlab/event-sourcing'
import { faultyService, gatedHttp, watchCalls } from '@hsmlab/faults'
import {
  type AwsCallReader,
  type CloudWatchReader,
  dueWorkHandlers,
  faultHandlers,
  healthHandlers,
  localDueWork,
  localRefusals,
  logHandlers,
  relayed,
  remoteDueWork,
  remoteLogs,
  remoteRecorder,
  remoteRefusals,
} from '@hsmlab/operator'
import { subjects } from '@hsmlab/protocol'
import {
  ALARM_METHODS,
  AWS_CALL_METHODS,
  CHART_METHODS,
  DUE_WORK_METHODS,
  ENDPOINT_METHODS,
  FAULT_METHODS,
  type FaultState,
  FIGURE_METHODS,
  FILE_METHODS,
  FIXTURE_METHODS,
  HEALTH_METHODS,
  type LocalClient,
  LOG_METHODS,
  LOG_STATUS_METHODS,
  RECORDING_METHODS,
  REFUSAL_METHODS,
  RegionKeys,
  VOLUME_METHODS,
} from '@hsmlab/protocol/local'
import { openRegion } from '@hsmlab/region'
import { REGION_LOGS } from '@hsmlab/region/services'
import { openIam } from '../instance/open-iam.ts'
import type { StartFailure } from '../start-failure.ts'
import { type Part, RESTART_MILLIS } from './service.ts'
import { HSM_CLIENT_RIGHTS } from './hsm-client-rights.ts'
import { ORIGIN_EXPECTED, readOrigins } from './allowed-origins.ts'
import { keyStorePorts } from './key-store-ports.ts'
import { remoteNeighbours } from './service-calls.ts'
import { volumeDisks } from './volume-disks.ts'
import { openEndpointTls } from './endpoint-tls.ts'
import { serverOf, type PartHost, type PartOptions, readPartKeys, type OpenPart } from './open-service.ts'

const LOOPBACK = '127.0.0.1'

const open = async (host: PartHost): Promise<E.Either<StartFailure, OpenPart>> => {
  const keys = readPartKeys(host, RegionKeys)
  if (E.isLeft(keys)) return keys
  const reached = host.neighbours === undefined ? remoteNeighbours(host) : E.right(host.neighbours)
  if (E.isLeft(reached)) return reached
  const neighbours = reached.right
  const { env, options, paths, isStarting, isLogToMake } = host
  const { logMacKey, rootKey, controllerSigningKey } = keys.right
  const faulty = faultyService('region', env)
  const { watch, recorder, set: setCallFaults } = watchCalls('aws', env)
  const setFaults = (state: FaultState): void => {
    faulty.set(state)
    setCallFaults(state)
  }
  setFaults(host.faults)
  const controller = neighbours.controllerSide()
  const sessions = openSessions(env, fromBase64(logMacKey))
  const checksums = checksumThread()
  const openingTls = openEndpointTls(host)
  const dataPoints = join(paths.regionLog('cloudwatch'), 'data-points')
  const opened = await openRegion({
    ...env,
    ...keyStorePorts(host, faulty, controller, fromBase64(controllerSigningKey)),
    clock: faulty.ports.clock,
    rootKey: fromBase64(rootKey),
    strict: options.strict,
    iamFile: options.iam,
    isRealTime: options.isRealTime,
    storageOf: (log) => {
      const storage = levelLogStorage(paths.regionLog(log))
      return { ...storage, disk: faulty.disk(storage.disk), create: isLogToMake(log) }
    },
    filesIn: (log, folder) => nodeByteFiles(join(paths.regionLog(log), folder)),
    databaseEngine: (secret) => postgresEngine(env, join(paths.regionLog('databases'), 'files'), secret),
    historyDisk: {
      ...faulty.disk(levelDisk(dataPoints)),
      remove: () => rm(dataPoints, { recursive: true, force: true }),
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
    await checksums.close()
    return opened
  }
  const { logs, fixtures, awsCalls, cloudwatch, metrics, verifyFiles } = opened.right

  /** The AWS API, and `/metrics`, on the port that people chose. */
  const serve: OpenPart['serve'] = async () => {
    const { host: address = LOOPBACK, port = 0, empty = false, iam, ownKey, allowedOrigins } = options
    const api = opened.right.serve({
      clock: env.clock,
      audit: neighbours.audit(),
      access: iam && (await openIam(iam, ownKey, sessions, opened.right.directory, env.logger)),
      allowedOrigins,
      // In one process the list of the host grows with further zones.
      metrics: neighbours.metrics === undefined ? host.metrics() : [...host.metrics(), ...neighbours.metrics],
      gated: (handler) => gatedHttp(faulty.gate, handler),
      health: { isEmpty: empty, ...(isStarting && { isStarting }) },
    })
    const endpoint = await serveHttp(api, { host: address, port, logger: env.logger, tls })()
    return E.isLeft(endpoint)
      ? E.left({ _tag: 'EndpointUnavailable', host: address, port, cause: endpoint.left })
      : E.right({ close: endpoint.right.close, endpoint: endpoint.right.url })
  }

  const refusals = localRefusals('region', opened.right.refusals)
  const volumes = volumeDisks(opened.right.disk)
  const dueWork = localDueWork('region', opened.right.dueWork)
  return E.right({
    shows: {
      dueWork: [dueWork],
      logOwners: [logs],
      verifyFiles,
      endpointCa,
      fixtures,
      awsCalls,
      cloudwatch,
      volumes,
      recorders: [recorder],
      refusals: [refusals],
    },
    setFaults,
    metrics,
    forOperator: (isConnected) => {
      const handlers = {
        ...faultHandlers({ setFaults: async (state) => setFaults(state) }),
        ...healthHandlers(isConnected, metrics),
        ...dueWorkHandlers(dueWork),
        ...logHandlers(logs, env.engine),
        verifyFiles,
        ...awsCalls,
        ...cloudwatch,
        ...volumes,
        ...recorder,
        ...fixtures,
        endpointCa,
        refusals: refusals.refusals,
      }
      return serverOf(OPERATOR_METHODS, handlers)
    },
    serve,
    close: async () => {
      neighbours.close?.()
      await opened.right.close()
      await checksums.close()
    },
  })
}

/** For the operator. */
const OPERATOR_METHODS = {
  ...FAULT_METHODS,
  ...HEALTH_METHODS,
  ...DUE_WORK_METHODS,
  ...LOG_METHODS,
  ...FILE_METHODS,
  ...FIXTURE_METHODS,
  ...AWS_CALL_METHODS,
  ...ALARM_METHODS,
  ...CHART_METHODS,
  ...FIGURE_METHODS,
  ...LOG_STATUS_METHODS,
  ...VOLUME_METHODS,
  ...RECORDING_METHODS,
  ...REFUSAL_METHODS,
  ...ENDPOINT_METHODS,
} as const

type Environment = Readonly<Record<string, string | undefined>>

/** `HSMLAB_IAM` and `HSMLAB_IAM_TEXT`: name and text of the IAM file. `HSMLAB_OWN_KEY`: the access key of the product itself. */
const readIam = async (environment: Environment): Promise<E.Either<string, PartOptions>> => {
  const path = environment['HSMLAB_IAM'] ?? ''
  if (path === '') return E.right({})
  const { readIamFile } = await import('@hsmlab/aws-front')
  const iam = readIamFile(environment['HSMLAB_IAM_TEXT'] ?? '', path)
  if (E.isLeft(iam)) return iam
  const [accessKeyId = '', secretAccessKey = ''] = (environment['HSMLAB_OWN_KEY'] ?? '').split(':')
  return E.right({ iam: iam.right, ownKey: accessKeyId === '' ? undefined : { accessKeyId, secretAccessKey } })
}

/** Every `status` asks, so one connection serves them all. */
const logStatusAt =
  ({ call }: LocalClient<typeof LOG_STATUS_METHODS>): AwsCallReader['logStatus'] =>
  () =>
    call('logStatus', {})

/** These do not wait for a region that is away: the charts have a gap then. */
const chartsAt = ({
  call,
}: LocalClient<typeof CHART_METHODS & typeof FIGURE_METHODS>): Omit<CloudWatchReader, 'alarms'> => ({
  alarmChart: (params) => call('alarmChart', params),
  charts: (params) => call('charts', params),
  keepFigures: (params) => call('keepFigures', params),
})

/** The AWS endpoint, and every AWS service that is not the controller's. */
export const region: Part = {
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
      empty: environment['HSMLAB_EMPTY'] === 'true',
      strict: environment['HSMLAB_STRICT'] === 'true',
      isRealTime: environment['HSMLAB_TIME_SCALE'] === 'real',
    })
  },
  open,
  remoteView: ({ client }) => ({
    dueWork: [remoteDueWork('region', client(DUE_WORK_METHODS, RESTART_MILLIS))],
    logOwners: [remoteLogs(client(LOG_METHODS, RESTART_MILLIS), REGION_LOGS)],
    verifyFiles: async (params, events) => {
      const files = client(FILE_METHODS, RESTART_MILLIS)
      return relayed(events, (receive) => files.call('verifyFiles', params, receive)).finally(files.close)
    },
    recorders: [remoteRecorder(client(RECORDING_METHODS))],
    refusals: [remoteRefusals('region', client(REFUSAL_METHODS))],
    awsCalls: {
      awsCalls: (page) => client(AWS_CALL_METHODS, RESTART_MILLIS).call('awsCalls', page),
      logStatus: logStatusAt(client(LOG_STATUS_METHODS)),
    },
    volumes: {
      volumeSize: (params) => client(VOLUME_METHODS, RESTART_MILLIS).call('volumeSize', params),
      readVolume: (params) => client(VOLUME_METHODS, RESTART_MILLIS).call('readVolume', params),
      writeVolume: (params) => client(VOLUME_METHODS, RESTART_MILLIS).call('writeVolume', params),
    },
    cloudwatch: {
      ...chartsAt(client({ ...CHART_METHODS, ...FIGURE_METHODS })),
      alarms: () => client(ALARM_METHODS, RESTART_MILLIS).call('alarms', {}),
    },
    endpointCa: () => client(ENDPOINT_METHODS).call('endpointCa', {}),
    fixtures: {
      makeKmsKey: (key) => client(FIXTURE_METHODS, RESTART_MILLIS).call('makeKmsKey', key),
      makeBucket: (bucket) => client(FIXTURE_METHODS, RESTART_MILLIS).call('makeBucket', bucket),
    },
  }),
}
