import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { findRemovedStores, levelFolders } from '@hsmlab/adapter-leveldb'
import { describeStartFailure as describeBusFailure, isTransient, natsBus, zonedNatsBus } from '@hsmlab/adapter-nats'
import { nodeCertificateVerifier, opensslEngine, processMetrics, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { servingLines, toSocket } from '@hsmlab/adapter-node/link'
import { composeCommandOf, instancePaths, measureOpenFiles, watchOpenFiles } from '@hsmlab/adapter-node/local'
import {
  initialFaults,
  openServiceLog,
  readServiceSettings,
  required,
  type RunningService,
  serveMetrics,
} from '@hsmlab/adapter-node/service'
import { type AvailabilityZone, AvailabilityZoneCodec } from '@hsmlab/domain'
import { observeHandler } from '@hsmlab/faults'
import {
  diskMetrics,
  faultHandlers,
  healthHandlers,
  metricsRoute,
  type NatsAccess,
  type ServiceCredentials,
} from '@hsmlab/operator-api'
import { type Logger, type MetricSource, sleep } from '@hsmlab/ports'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { diskMeter, withSpaceNeeded } from '../data-folder/disk-usage.ts'
import { readCredentials, servicePaths } from '../link/credentials.ts'
import { type GreetingOptions, STREAMS } from '../link/greet-operator.ts'
import { keepLinked } from '../link/keep-linked.ts'
import { readLogsToMake, writeLogsToMake } from '../link/logs-to-make.ts'
import { storeRefusal } from '../link/refusal.ts'
import type { ServiceHost } from '../services/open-service.ts'
import { busNameOf, type Service } from '../services/service.ts'
import { describeStartFailure } from '../start-failure.ts'
import { readStrictMode } from '../strict-mode.ts'
import { reportWatermarks } from '../watermarks/report-watermarks.ts'
import { boundUrl } from './endpoint-address.ts'
import { serveHealth } from './health-sockets.ts'
import { watchNetworks } from './lost-networks.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** A service that neither consumes nor publishes logs needs no JetStream. `zones`: the zone of each server, in order. */
export const openBus = (
  service: Service,
  nats: NatsAccess,
  zones: ReadonlyArray<string>,
  logger: Logger,
): ReturnType<typeof natsBus> => {
  const { publishes = [], follows = false, manages = false } = service.rights
  const options = { ...nats, name: busNameOf(service), logger, feed: publishes.length > 0 || follows || manages }
  return service.isZoned === true ? zonedNatsBus({ ...options, zones }) : natsBus(options)
}

const RETRY_MILLIS = 1000

/** Docker calls a container unhealthy when it exits, and that fails `docker compose up`. So a container waits for NATS instead. */
const untilBusOpens = async (open: () => ReturnType<typeof openBus>, logger: Logger): ReturnType<typeof openBus> => {
  for (;;) {
    const opened = await open()
    if (E.isRight(opened) || !isTransient(opened.left)) return opened
    logger.log('warn', 'waiting for NATS', { error: describeBusFailure(opened.left) })
    await sleep(systemClock, RETRY_MILLIS)
  }
}

/** Reads the paths of a service's sockets from their variables. */
const readSockets = (service: Service, environment: Environment): E.Either<string, ReadonlyMap<string, string>> => {
  const sockets = new Map<string, string>()
  for (const variable of Object.keys(service.sockets ?? {})) {
    const socket = required(environment, variable)
    if (E.isLeft(socket)) return E.left(`${variable} is not set`)
    sockets.set(variable, socket.right)
  }
  return E.right(sockets)
}

/** docker-compose.yml names the zones of us-east-1 in every home Region. The credentials say which zone such a name stands for. */
const zonalService = async (
  root: string,
  serviceIn: (zone: AvailabilityZone) => Service,
  named: AvailabilityZone,
): Promise<Service> => {
  const own = serviceIn(named)
  // The caller reports credentials that cannot be read.
  const titles = await readdir(join(root, 'services')).catch(() => [])
  for (const zone of titles.map((title) => title.slice(own.name.length + 1)).filter(AvailabilityZoneCodec.is)) {
    const credentials = await readCredentials(root, serviceIn(zone))
    if (E.isRight(credentials) && credentials.right.variables['HSMLAB_COMPOSE_ZONE'] === named) return serviceIn(zone)
  }
  return own
}

/** A zonal service starts for the zone in `HSMLAB_ZONE`. */
const serviceFor = async (
  root: string,
  service: Service | ((zone: AvailabilityZone) => Service),
  environment: Environment,
): Promise<E.Either<string, Service>> => {
  if (typeof service !== 'function') return E.right(service)
  const zone = required(environment, 'HSMLAB_ZONE')
  if (E.isLeft(zone)) return E.left(`${zone.left.name} is not set`)
  return AvailabilityZoneCodec.is(zone.right)
    ? E.right(await zonalService(root, service, zone.right))
    : E.left(`HSMLAB_ZONE: ${zone.right} is not an Availability Zone, such as us-east-1a`)
}

const runService = async (
  service: Service,
  root: string,
  credentials: ServiceCredentials,
  environment: Environment,
): Promise<E.Either<string, RunningService>> => {
  const settings = readServiceSettings(environment)
  const sockets = readSockets(service, environment)
  if (E.isLeft(sockets)) return sockets
  const options = (await service.read?.(environment)) ?? E.right({})
  if (E.isLeft(options)) return options
  const mode = readStrictMode(environment)
  if (E.isLeft(mode)) return mode
  const logsToMake = await readLogsToMake(root, service)

  const closers: Closers = []
  const fields = service.zone === undefined ? {} : { zone: service.zone }
  const { logger, tracer } = await openServiceLog(settings, environment, service.name, fields)
  closers.push(async () => tracer?.close())
  const endFileWatch = watchOpenFiles(logger)
  closers.push(async () => endFileWatch())
  const engine = opensslEngine()
  closers.push(engine.close)
  const open = (): ReturnType<typeof openBus> => openBus(service, credentials.nats, settings.zones, logger)
  const connected = await (environment['HSMLAB_HEALTH_SOCKET'] ? untilBusOpens(open, logger) : open())
  if (E.isLeft(connected)) return abandon(closers, describeBusFailure(connected.left))
  const bus = connected.right
  closers.push(bus.close)
  // Only the credentials of a joined service have a digest.
  const hasOwnFolder = credentials.digest !== undefined || credentials.hasOwnVolume === true
  const announced = hasOwnFolder ? await reportWatermarks(root, service, credentials) : undefined
  if (announced !== undefined && E.isLeft(announced)) return abandon(closers, announced.left)
  const reporting = announced?.right
  if (reporting !== undefined) closers.push(reporting.close)

  const socketAt = (variable: string): string => sockets.right.get(variable) ?? ''
  const sources: MetricSource[] = [processMetrics()]
  const host: ServiceHost = {
    env: {
      bus,
      clock: systemClock,
      random: systemRandom,
      logger,
      tracer,
      engine,
      certificates: nodeCertificateVerifier,
    },
    paths: instancePaths(root),
    logs: levelFolders,
    keys: { path: servicePaths(root, service).credentials, content: credentials.keys },
    hardware: credentials.hardware,
    isLogToMake: (folder) => logsToMake.includes(folder),
    options: { host: settings.host, isShared: settings.isShared, ...options.right, ...mode.right },
    faults: initialFaults(environment),
    socketAt,
    loseFeed: bus.loseFeed,
    metrics: () => sources,
  }
  const opened = await service.open(host)
  if (E.isLeft(opened)) {
    const message = describeStartFailure(opened.left, root)
    return abandon(closers, hasOwnFolder ? withSpaceNeeded(message, root) : message)
  }
  const running = opened.right
  closers.push(running.close)
  // The operator measures a shared folder. The AWS endpoint serves that figure too, because the operator has no `/metrics`.
  const measureDisk = diskMeter(root)
  const ofDisk = async () => diskMetrics(await measureDisk(), hasOwnFolder ? credentials.title : undefined)
  const ownMetrics: MetricSource = async () => [...(await running.metrics()), ...(await ofDisk())]
  sources.push(hasOwnFolder || service.hasEndpoint === true ? ownMetrics : running.metrics)
  if (logsToMake.length > 0) await writeLogsToMake(root, service, [])

  const served = await running.serve?.()
  if (served !== undefined && E.isLeft(served)) return abandon(closers, describeStartFailure(served.left, root))
  if (served !== undefined) closers.push(served.right.close)
  if (service.hasMetricsAtEndpoint !== true) {
    const metrics = await serveMetrics(settings, metricsRoute(sources), logger)
    if (E.isLeft(metrics)) return abandon(closers, metrics.left)
    closers.push(metrics.right.close)
  }
  const stopAnswering = running.answerRegion?.()
  closers.push(async () => stopAnswering?.())
  await running.clients?.()
  const health = await serveHealth(environment, bus.isConnected)
  if (E.isLeft(health)) return abandon(closers, health.left)
  closers.push(health.right.close)

  const { title, secret, operator, digest } = credentials
  const endpoint = served?.right.endpoint
  const hello = {
    purpose: 'serve',
    title,
    secret,
    ...(digest && { digest }),
    ...(endpoint && { endpoint: boundUrl(endpoint, settings.host) }),
  } as const
  const lostNetworks = environment['HSMLAB_HEALTH_SOCKET'] ? watchNetworks() : undefined
  const common = {
    ...healthHandlers(bus.isConnected, hasOwnFolder ? ownMetrics : running.metrics),
    ...faultHandlers(running.setFaults),
    observe: observeHandler(systemClock, running, { ...bus, lostNetworks }, async () => ({
      ...(hasOwnFolder && { disk: await measureDisk() }),
      openFiles: measureOpenFiles(),
      removedLogs: findRemovedStores(root),
    })),
  }
  const servers = {
    [STREAMS.methods]: servingLines(running.forOperator(common)),
    ...Object.fromEntries(
      Object.entries(service.sockets ?? {}).map(([name, file]) => [file, toSocket(socketAt(name))]),
    ),
  }
  const greeting = (): GreetingOptions =>
    reporting === undefined
      ? { operator, hello, servers }
      : {
          operator,
          hello: { ...hello, folder: reporting.report() },
          servers,
          takes: { checkpoint: reporting.answerPoll },
        }
  const linked = await keepLinked(greeting, logger)
  closers.push(linked.close, async () => running.release())
  const refused = linked.refused.then(async (refusal) => {
    if (reporting !== undefined) await storeRefusal(root, refusal)
    return refusal.message
  })
  return E.right({ endpoint, refused, stop: () => closeAll(closers) })
}

/** Starts one service over NATS, with the credentials in its own data folder. Left: a one-sentence error message. */
export const startService = async (
  named: Service | ((zone: AvailabilityZone) => Service),
  environment: Environment,
): Promise<E.Either<string, RunningService>> => {
  const root = required(environment, 'HSMLAB_DATA')
  if (E.isLeft(root)) return E.left(`${root.left.name} is not set`)
  const service = await serviceFor(root.right, named, environment)
  if (E.isLeft(service)) return service
  const credentials = await readCredentials(root.right, service.right)
  if (E.isLeft(credentials)) {
    const fix = environment['HSMLAB_HEALTH_SOCKET']
      ? `. Check all volumes, and write it again with: ${composeCommandOf(root.right, 'restart instance')}`
      : ''
    return E.left(`${credentials.left}${fix}`)
  }
  return runService(service.right, root.right, credentials.right, { ...environment, ...credentials.right.variables })
}
