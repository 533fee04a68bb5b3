import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemRandom } from '@hsmlab/adapter-node'
import type { Chaos } from '@hsmlab/operator'
import type { InstanceFile, NatsAccess, ServiceCredentials } from '@hsmlab/operator-api'
import type { LogLevel } from '@hsmlab/ports'
import type { JoinAddress } from '../addresses/join-address.ts'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { instanceFileOf } from '../data-folder/instance-file.ts'
import { clearUnfinished, type Instance, keepInstance, lendKeys, openInstance } from '../data-folder/instance-folder.ts'
import { instanceSockets } from '../data-folder/instance-sockets.ts'
import { takeDataFolder } from '../data-folder/take-data-folder.ts'
import type { EmbeddedOptions } from '../embedded-services.ts'
import { type OpenLinks, openLinks } from '../hosts/open-links.ts'
import { credentialsOf, writeCredentials } from '../link/credentials.ts'
import { readLogsToMake, writeLogsToMake } from '../link/logs-to-make.ts'
import { homeSecret } from '../link/roster.ts'
import { emptyFeed } from '../nats/empty-feed.ts'
import type { LocalNats } from '../nats/read-local-nats.ts'
import type { ProcessPower } from '../operator/remote-services.ts'
import { startOperator } from '../operator/start-operator.ts'
import { dropCheckpoint } from '../reset/checkpoint-folder.ts'
import { boundUrl, loopbackWarning, movedEndpoint, publishedAt } from '../runtime/endpoint-address.ts'
import { derivedOwnKey } from '../services/open-iam.ts'
import { type Service, titleOf } from '../services/service.ts'
import type { EmbeddedInstance } from '../start-embedded.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import { type InstanceNats, startLocalNatsServer } from './local-nats-server.ts'
import { type ReadyMessage, type ServiceProcess, serviceProcess } from './service-process.ts'
import { faultVariables, hostVariables, commonSettings } from './service-variables.ts'
import type { SupervisedProcess } from './supervised-process.ts'

export type ProcessesOptions = Omit<EmbeddedOptions, 'controllerSettings' | 'iam' | 'isRealTime' | 'tracer'> &
  Readonly<{
    nats: NatsAccess
    /** The data folder has just been unpacked from a saved state. */
    isRestored?: boolean
    isTemporary?: boolean | undefined
    timeScale: 'fast' | 'real'
    /** HSMs that one account may have in a Region; default: CloudHSM's. */
    hsmQuota?: number | undefined
    /** New clusters may be of type hsm1.medium. */
    allowHsm1?: boolean | undefined
    /** How long a day lasts for backups, in milliseconds. */
    backupDay?: number | undefined
    /** The first of the consecutive `/metrics` ports: the HSM nodes in zone order, the audit sink, and the client proxy. */
    metricsPort?: number | undefined
    /** The OTLP collector for traces. The default comes from the `OTEL_…` variables. */
    otlpUrl?: string | undefined
    /** The services' log level. The default is `info`. */
    logLevel?: LogLevel | undefined
    /** The IAM file of the AWS endpoint; left out, every call is allowed. */
    iamFile?: Readonly<{ name: string; text: string }> | undefined
    /** Where services on other hosts reach the operator. Without it only local services can connect. */
    joinAt?: JoinAddress | undefined
  }>

/** With `--nats local`, the access is known only after the server has started. */
export type ProcessesRequest = Omit<ProcessesOptions, 'nats'> & Readonly<{ nats: NatsAccess | LocalNats }>

/** Starts all processes concurrently. Left: the first error, which is returned without waiting for the others. */
const startAll = (children: ReadonlyArray<ServiceProcess>): Promise<E.Either<string, ReadonlyArray<ReadyMessage>>> =>
  new Promise((resolve) => {
    const startOne = async (child: ServiceProcess): Promise<ReadyMessage> => {
      const started = await child.start()
      if (E.isRight(started)) return started.right
      // The operator stops a service that turns out to run on another host.
      if (!child.isPaused()) resolve(started)
      return {}
    }
    void Promise.all(children.map(startOne)).then((ready) => resolve(E.right(ready)))
  })

const powerOf = (child: SupervisedProcess<unknown>): ProcessPower => {
  const { kill, pause, resume, isPaused, isStarting } = child
  const start: ProcessPower['start'] = async () => {
    const started = await child.keepRunning()
    return E.isLeft(started) ? E.left({ code: 'ServiceFailed', message: started.left }) : E.right({})
  }
  return { kill, ...(pause && { pause }), resume, isPaused, isStarting, start }
}

/** Assigns consecutive `/metrics` ports to the services whose metrics are not at the AWS endpoint. */
const metricsPortOf = (
  { metricsPort }: ProcessesRequest,
  { services }: Instance,
  service: Service,
): number | undefined => {
  const place = services.filter(({ hasMetricsAtEndpoint }) => hasMetricsAtEndpoint !== true).indexOf(service)
  return metricsPort === undefined || place < 0 ? undefined : metricsPort + place
}

/** Writes the credentials of each local service, and the list of logs that it must create. */
const handOut = async (
  instance: Instance,
  { nearAddress: operator, roster, members }: OpenLinks,
  settingsOf: (service: Service) => Pick<ServiceCredentials, 'nats' | 'variables'>,
  only?: Service,
): Promise<E.Either<StartFailure, void>> => {
  const { root } = instance.paths
  try {
    for (const { service, title } of members().filter(
      (each) => !each.isElsewhere && each.service === (only ?? each.service),
    )) {
      const given = { title, secret: homeSecret(roster(), title), operator, ...settingsOf(service) }
      await writeCredentials(root, service, credentialsOf(instance, service, given))
      const logs = instance.logsToMake.flatMap((log) => (log.service === service ? [log.folder] : []))
      // `forget` may have asked for logs just before the operator stopped.
      if (only === undefined)
        await writeLogsToMake(root, service, [...new Set([...logs, ...(await readLogsToMake(root, service))])])
    }
    return E.right(undefined)
  } catch (cause) {
    return E.left({ _tag: 'FolderUnavailable', path: root, cause })
  }
}

/**
 * Starts one process for each service that has not moved to another host. The services communicate over NATS. This process is the operator,
 * and restarts services that die.
 */
export const startProcesses = async (options: ProcessesRequest): Promise<E.Either<StartFailure, EmbeddedInstance>> => {
  const { logger } = options
  const closers: Closers = []
  const held = await takeDataFolder(options.dataDirectory)
  if (E.isLeft(held)) return held
  closers.push(held.right)
  await dropCheckpoint(options.dataDirectory)
  const engine = opensslEngine()
  closers.push(() => engine.close())
  const opened = await openInstance(options.dataDirectory, engine, systemRandom, options.zones)
  if (E.isLeft(opened)) return abandon(closers, opened.left)
  const instance = opened.right
  await clearUnfinished(instance)
  await lendKeys(instance)

  const { root } = instance.paths
  const bus: E.Either<StartFailure, InstanceNats> =
    'binary' in options.nats
      ? await startLocalNatsServer(options.nats, root, logger)
      : E.right({ access: options.nats })
  if (E.isLeft(bus)) return abandon(closers, bus.left)
  const { access: nats, server } = bus.right
  // The server has synced every write, and SIGKILL ends it at once on every system.
  if (server !== undefined) closers.push(server.kill)
  const refused = options.isRestored === true ? await emptyFeed(nats, logger) : undefined
  if (refused !== undefined) return abandon(closers, refused)

  const socket = instanceSockets(root, options)
  const iam = options.iamFile && { ...options.iamFile, ownKey: derivedOwnKey(instance) }
  const settingsOf = (service: Service) => commonSettings({ ...options, nats }, instance, iam, service)
  /** The endpoint of the region on this host. A restarted region reuses its port. */
  let ownEndpoint: string | undefined
  let chaos: Chaos | undefined
  let isStopping = false
  const processes = new Map(
    instance.services.map((service) => {
      const environment = async () => {
        const port = ownEndpoint === undefined ? options.port : Number(new URL(ownEndpoint).port)
        const own = { ...options, port, metricsPort: metricsPortOf(options, instance, service) }
        return E.right({ ...hostVariables(own, root, socket, service), ...faultVariables(chaos) })
      }
      const [title, logFile] = [titleOf(service), join(root, 'log', `${titleOf(service)}.log`)]
      return [service, serviceProcess({ service: service.name, title, environment, logFile, logger })] as const
    }),
  )
  const powers = new Map([...processes].map(([service, child]) => [service, powerOf(child)]))

  const operatorHost = options.joinAt?.host ?? '127.0.0.1'
  const linked = await openLinks({
    instance,
    logger,
    version: options.version,
    joinAt: options.joinAt,
    settings: settingsOf,
    shell: (roster) => {
      const own = ownEndpoint === undefined ? undefined : publishedAt(boundUrl(ownEndpoint, options.host), operatorHost)
      const address = movedEndpoint(roster, operatorHost) ?? own
      return address && { ...address, hasIam: iam !== undefined }
    },
    home: {
      stop: async (service) => processes.get(service)?.stop(),
      // Only commands and tokens start a service, and neither is served before `links` is set.
      start: async (service) => {
        if (isStopping) return
        const given = await handOut(instance, links, settingsOf, service)
        if (E.isLeft(given)) logger.log('error', describeStartFailure(given.left, root))
        const back = await processes.get(service)?.keepRunning()
        if (back !== undefined && E.isRight(back)) ownEndpoint = back.right.endpoint ?? ownEndpoint
      },
    },
  })
  if (E.isLeft(linked)) return abandon(closers, linked.left)
  const links: OpenLinks = linked.right
  closers.push(links.hub.close)
  const moved = () => movedEndpoint(links.roster(), operatorHost)
  const endpoint = (): string => moved()?.endpoint ?? ownEndpoint ?? ''
  const given = await handOut(instance, links, settingsOf)
  if (E.isLeft(given)) return abandon(closers, given.left)

  closers.push(async () => {
    isStopping = true
    await server?.resume()
    // Clients stop first, so that the HSMs still receive their closing requests. So does the Region, whose metric filters
    // then read the last audit records.
    const first = [...processes].filter(([{ isClient, hasEndpoint }]) => isClient === true || hasEndpoint === true)
    await Promise.all(first.map(([, child]) => child.stop()))
    await Promise.all([...processes.values()].map((child) => child.stop()))
  })
  const here = links
    .members()
    .flatMap(({ service, isElsewhere }) => (isElsewhere ? [] : (processes.get(service) ?? [])))
  const started = await startAll(here)
  if (E.isLeft(started)) return abandon(closers, { _tag: 'ServiceFailed', message: started.left })
  await keepInstance(instance)
  ownEndpoint = started.right.find((ready) => ready.endpoint !== undefined)?.endpoint
  const file = (): InstanceFile => instanceFileOf(socket, endpoint(), options.listen, instance.region)

  const { promise: stopRequested, resolve: requestStop } = Promise.withResolvers<void>()
  const operator = await startOperator({
    logger,
    root,
    console: options.console,
    runMode: 'processes',
    isTemporary: options.isTemporary,
    onChaos: (created) => {
      chaos = created
    },
    links,
    powerOf: (service) => powers.get(service),
    ...(server && { natsPower: powerOf(server) }),
    clientSocket: file().clientSocket,
    controlSocket: file().controlSocket,
    endpoint,
    envWarning: () => loopbackWarning(moved()?.loopbackOf),
    dataDirectory: root,
    file,
    version: options.version,
    strict: options.strict,
    allowedRules: options.allowedRules,
    empty: options.empty,
    mode: options.mode,
    hsms: options.hsms,
    switches: options.switches,
    fixtures: options.fixtures,
    ownKey: iam?.ownKey,
    stop: requestStop,
  })
  if (E.isLeft(operator)) return abandon(closers, operator.left)
  closers.push(operator.right.close)

  let ending: Promise<void> | undefined
  return E.right({
    instance: file(),
    readyMade: operator.right.readyMade,
    stopRequested,
    stop: () => (ending ??= closeAll(closers)),
  })
}
