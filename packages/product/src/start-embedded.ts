import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { removeInstanceFile, takePidFile, writeInstanceFile } from '@hsmlab/adapter-node/local'
import type { ClusterClient } from '@hsmlab/client'
import { faultHandlers, type HsmNodeHandle } from '@hsmlab/operator'
import type { Logger, MetricSource, Tracer } from '@hsmlab/ports'
import type { InstanceFile } from '@hsmlab/protocol/local'
import { abandon, closeAll, type Closers } from './closers.ts'
import { instanceFileOf } from './instance/instance-file.ts'
import { clearUnfinished, keepInstance, openInstance } from './instance/instance-folder.ts'
import { instanceSockets, type SocketFolders } from './instance/instance-sockets.ts'
import { drawOwnKey } from './instance/open-iam.ts'
import { readRoster } from './link/roster.ts'
import { openOperatorServer } from './operator/open-operator-server.ts'
import type { ConsolePort } from './operator/serve-console.ts'
import { openServices } from './services/open-services.ts'
import type { OpenService, ServiceOptions } from './services/open-service.ts'
import { titleOf } from './services/service.ts'
import { allApis } from './services/all-apis.ts'
import { withClusterKeyAhead } from './ready-made/cluster-key-ahead.ts'
import type { ReadyMade } from './ready-made/make-ready-made.ts'
import { type SetUp, setUp } from './set-up.ts'
import type { StartFailure } from './start-failure.ts'
import { DEFAULT_ZONES, zonesWith } from './zones.ts'

export type EmbeddedOptions = Omit<ServiceOptions, 'ownKey' | 'isShared'> &
  SocketFolders &
  SetUp &
  Readonly<{
    dataDirectory: string
    /** TCP port of the AWS endpoint; 0 for any. */
    port: number
    /** Without it there is no console. */
    console?: ConsolePort | undefined
    logger: Logger
    /** Traces the calls of PKCS#11 programs, `cloudhsm-cli` and AWS clients. */
    tracer?: Tracer | undefined
    version: string
    /** Additional Regions whose HSM nodes start immediately. Regions from earlier starts are kept. */
    regions?: ReadonlyArray<string> | undefined
  }>

/** A running instance in this process. */
export interface Embedded {
  readonly instance: InstanceFile
  readonly readyMade: ReadyMade | undefined
  /** Resolves when a stop is requested (`hsmlab down`). */
  readonly stopRequested: Promise<void>
  readonly stop: () => Promise<void>
}

/** An instance in this process, which can be called without its sockets. */
export type EmbeddedHere = Embedded &
  Readonly<{
    /** Returns one client for each cluster that PKCS#11 programs see. */
    clients: () => Promise<ReadonlyArray<ClusterClient>>
  }>

const NO_FAULTS = { faults: [], hsms: [] }

/** Starts all services in this process. Data that cannot be opened is reported and left unchanged. */
export const startEmbedded = async (options: EmbeddedOptions): Promise<E.Either<StartFailure, EmbeddedHere>> => {
  const closers: Closers = []
  const held = await takePidFile(join(options.dataDirectory, 'pid'))
  if (E.isLeft(held)) return held
  closers.push(held.right.release)

  const plainEngine = opensslEngine()
  closers.push(async () => plainEngine.close())
  const opened = await openInstance(options.dataDirectory, plainEngine, systemRandom, zonesWith(options.regions))
  if (E.isLeft(opened)) return abandon(closers, opened.left)
  const instance = opened.right
  const roster = existsSync(instance.paths.keyFile('operator')) ? await readRoster(instance.paths) : undefined
  if (roster !== undefined && E.isLeft(roster)) return abandon(closers, roster.left)
  const titles = instance.services.map(titleOf).filter((own) => roster?.right.joined.some(({ title }) => title === own))
  if (titles.length > 0) return abandon(closers, { _tag: 'ServicesElsewhere', titles })
  const engine = instance.isNew && !options.empty ? withClusterKeyAhead(plainEngine) : plainEngine
  await clearUnfinished(instance)

  const { root } = instance.paths
  const socket = instanceSockets(root, options)
  const ownKey = options.iam === undefined ? undefined : drawOwnKey(systemRandom)
  let isStarting = true
  // The operator keeps references to both lists. They grow when another zone gets an HSM node.
  const [hsmNodes, metrics]: [HsmNodeHandle[], MetricSource[]] = [[], []]
  const register = (service: OpenService): void => {
    hsmNodes.push(...(service.apis.hsmNodes ?? []))
    metrics.push(service.metrics)
  }
  const open = await openServices(
    {
      instance,
      options: { ...options, ownKey, isShared: options.sharedFolder !== undefined },
      engine,
      logger: options.logger,
      tracer: options.tracer,
      faults: NO_FAULTS,
      socket,
      isStarting: () => isStarting,
      onAdded: register,
    },
    closers,
  )
  if (E.isLeft(open)) return abandon(closers, open.left)
  const all = [...open.right.values()]
  for (const service of all) register(service)
  await keepInstance(instance)

  let endpoint = ''
  for (const service of all) {
    const served = await service.serve?.()
    if (served === undefined) continue
    if (E.isLeft(served)) return abandon(closers, served.left)
    closers.push(served.right.close)
    endpoint = served.right.endpoint ?? endpoint
  }
  const file = instanceFileOf(socket, endpoint, options.listen)

  let requestStop = (): void => undefined
  const stopRequested = new Promise<void>((resolve) => {
    requestStop = resolve
  })
  const apis = { ...allApis(all.map((service) => service.apis)), hsmNodes }
  const operator = await openOperatorServer({
    logger: options.logger,
    runMode: 'embedded',
    apis,
    services: [...open.right].flatMap(([{ place }, { setFaults }]) =>
      place === undefined ? [] : [{ name: place, ...faultHandlers(setFaults) }],
    ),
    metrics,
    root,
    console: options.console,
    controlSocket: file.controlSocket,
    dataDirectory: root,
    file: () => file,
    version: options.version,
    strict: options.strict,
    hasIam: options.iam !== undefined,
    stop: requestStop,
  })
  if (E.isLeft(operator)) return abandon(closers, operator.left)
  closers.push(operator.right.close)

  const deps = {
    clock: systemClock,
    dataDirectory: root,
    endpoint,
    clientSocket: file.clientSocket,
    zones: DEFAULT_ZONES,
    key: ownKey,
    onChange: all.find(({ onChange }) => onChange !== undefined)?.onChange,
  }
  const made = await setUp(options, deps, apis)
  if (E.isLeft(made)) return abandon(closers, made.left)
  const clients = async (): Promise<ReadonlyArray<ClusterClient>> =>
    (await Promise.all(all.map(async (service) => (await service.clients?.()) ?? []))).flat()
  // Clients would wait in vain for a controller whose log is damaged.
  const listed = await apis.controller.clusters()
  if (E.isRight(listed) && !listed.right.problems.some(({ kind }) => kind === 'damaged')) await clients()
  await writeInstanceFile(root, file)
  closers.push(() => removeInstanceFile(root))
  isStarting = false

  let stopping: Promise<void> | undefined
  return E.right({
    instance: file,
    readyMade: made.right,
    stopRequested,
    clients,
    stop: () => (stopping ??= closeAll(closers)),
  })
}
