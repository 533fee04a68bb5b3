import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemRandom } from '@hsmlab/adapter-node'
import { takePidFile } from '@hsmlab/adapter-node/local'
import type { Chaos } from '@hsmlab/operator'
import type { Logger, LogLevel } from '@hsmlab/ports'
import type { NatsAccess } from '@hsmlab/protocol/local'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { instanceFileOf } from '../instance-file.ts'
import { clearUnfinished, keepInstance, lendKeys, openInstance } from '../instance/instance-folder.ts'
import { instanceSockets } from '../instance/instance-sockets.ts'
import { drawOwnKey } from '../instance/open-iam.ts'
import { type RemotePart, startOperator } from '../operator/start-operator.ts'
import { titleOf } from '../part/part.ts'
import type { Embedded, EmbeddedOptions } from '../start-embedded.ts'
import type { StartFailure } from '../start-failure.ts'
import { zonesWith } from '../zones.ts'
import { type ReadyMessage, type ServiceProcess, serviceProcess } from './service-process.ts'
import { faultVariables, serviceVariables } from './service-variables.ts'

export type ProcessesOptions = Omit<EmbeddedOptions, 'controllerSettings' | 'iam' | 'isRealTime' | 'tracer'> &
  Readonly<{
    nats: NatsAccess
    timeScale: 'fast' | 'real'
    /** HSMs that one account may have in a Region; default: CloudHSM's. */
    hsmQuota?: number | undefined
    /** New clusters may be of type hsm1.medium. */
    allowHsm1?: boolean | undefined
    /** How long a day lasts for backups, in milliseconds. */
    backupDay?: number | undefined
    /** `/metrics` of the HSM nodes in the order of their zones, the audit sink and the client proxy: from this port on. */
    metricsPort?: number | undefined
    /** Where the services send traces by OTLP; or what `OTEL_…` says. */
    otlpUrl?: string | undefined
    /** Of the services' lines; default `info`. */
    logLevel?: LogLevel | undefined
    /** Path of the IAM file of the AWS endpoint; left out, every call is allowed. */
    iamFile?: string | undefined
  }>

/** Starts all at once. Left: what the first one said that could not start; no other is waited for then. */
const startAll = (services: ReadonlyArray<ServiceProcess>): Promise<E.Either<string, ReadonlyArray<ReadyMessage>>> =>
  new Promise((resolve) => {
    const startOne = async (service: ServiceProcess): Promise<ReadyMessage> => {
      const started = await service.start()
      if (E.isRight(started)) return started.right
      resolve(started)
      return {}
    }
    void Promise.all(services.map(startOne)).then((ready) => resolve(E.right(ready)))
  })

const powerOf = (service: ServiceProcess, logger: Logger): RemotePart['power'] => {
  const { kill, pause, resume, isPaused, isStarting } = service
  const start = async (): Promise<void> => {
    const back = await service.start()
    if (E.isLeft(back)) logger.log('error', back.left, { service: service.title })
  }
  const restart = async (): Promise<void> => {
    await kill()
    await start()
  }
  return { kill, pause, resume, isPaused, isStarting, start, restart }
}

const SOCKET_VARIABLE = 'HSMLAB_SOCKET'

/**
 * Starts the product as processes that meet only on NATS: one for each part in the list. This process is the operator,
 * and starts again what dies.
 */
export const startProcesses = async (options: ProcessesOptions): Promise<E.Either<StartFailure, Embedded>> => {
  const closers: Closers = []
  const held = await takePidFile(join(options.dataDirectory, 'pid'))
  if (E.isLeft(held)) return held
  closers.push(held.right.release)
  const engine = opensslEngine()
  closers.push(() => engine.close())
  const opened = await openInstance(options.dataDirectory, engine, systemRandom, zonesWith(options.regions))
  if (E.isLeft(opened)) return abandon(closers, opened.left)
  const instance = opened.right
  await clearUnfinished(instance)
  await lendKeys(instance)

  const { root } = instance.paths
  const socket = instanceSockets(root, options)
  const ownKey = options.iamFile === undefined ? undefined : drawOwnKey(systemRandom)
  /** 0 until the first process with the AWS endpoint has chosen one; its successors are found at the same. */
  let port = options.port
  let chaos: Chaos | undefined
  const environment = serviceVariables(options, instance, { socket, ownKey })
  const services = instance.parts.map((part) => {
    const own = environment(part)
    const service = serviceProcess({
      service: part.name,
      title: titleOf(part),
      environment: () => ({ ...own, HSMLAB_PORT: String(port), ...faultVariables(chaos) }),
      logFile: join(root, 'log', `${titleOf(part)}.log`),
      logger: options.logger,
    })
    return { part, service, socket: own[part.socketVariable ?? SOCKET_VARIABLE] ?? '' }
  })
  closers.push(async () => {
    // Clients first, so that what they end is still heard by the HSMs.
    const clients = services.filter(({ part }) => part.isClient === true)
    await Promise.all(clients.map(({ service }) => service.stop()))
    await Promise.all(services.map(({ service }) => service.stop()))
  })
  const started = await startAll(services.map(({ service }) => service))
  if (E.isLeft(started)) return abandon(closers, { _tag: 'ServiceFailed', complaint: started.left })
  await keepInstance(instance)

  const endpoint = started.right.find((ready) => ready.endpoint !== undefined)?.endpoint ?? ''
  port = Number(new URL(endpoint).port)
  const file = instanceFileOf(socket, endpoint, options.listen)

  let requestStop = (): void => undefined
  const stopRequested = new Promise<void>((resolve) => {
    requestStop = resolve
  })
  const operator = await startOperator({
    logger: options.logger,
    root,
    console: options.console,
    way: 'processes',
    onChaos: (made) => {
      chaos = made
    },
    parts: services.map(({ part, service, socket: path }) => ({
      part,
      socket: path,
      power: powerOf(service, options.logger),
    })),
    clientSocket: file.clientSocket,
    controlSocket: file.controlSocket,
    endpoint,
    dataDirectory: root,
    file,
    version: options.version,
    strict: options.strict,
    empty: options.empty,
    mode: options.mode,
    switches: options.switches,
    fixtures: options.fixtures,
    ownKey,
    stop: requestStop,
  })
  if (E.isLeft(operator)) return abandon(closers, operator.left)
  closers.push(operator.right.close)

  let ending: Promise<void> | undefined
  return E.right({
    instance: file,
    readyMade: operator.right.readyMade,
    stopRequested,
    stop: () => (ending ??= closeAll(closers)),
  })
}
