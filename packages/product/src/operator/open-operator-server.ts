import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { listenOnUnixSocket, readHostLosses } from '@hsmlab/adapter-node/local'
import { actionsIn } from '@hsmlab/aws-front'
import { serviceMacKey } from '@hsmlab/inspect'
import {
  type Chaos,
  clusterLogins,
  controlHandlers,
  type Hosts,
  sampleFigures,
  type ServiceApis,
  type ServiceHandle,
  startChaos,
} from '@hsmlab/operator'
import type { Logger, MetricSource } from '@hsmlab/ports'
import { CONTROL_METHODS, type InstanceFile, serveLocal, type RunMode } from '@hsmlab/protocol/local'
import { awsModels } from '@hsmlab/region'
import { instanceVariables } from '../instance/instance-variables.ts'
import { READY_MADE_LOGINS } from '../ready-made/facts.ts'
import type { StartFailure } from '../start-failure.ts'
import { historyReader } from './history-reader.ts'
import { holdWrites } from './hold-writes.ts'
import { scenarioRunner } from './scenario-runner.ts'
import { type ConsolePort, serveConsole, type ServedConsole } from './serve-console.ts'
import { tunnelTargets } from './tunnel-targets.ts'

export type OperatorServerOptions = Readonly<{
  logger: Logger
  runMode: RunMode
  apis: ServiceApis
  /** Those of `hsmlab chaos` beside the hsm-nodes. */
  services: ReadonlyArray<ServiceHandle>
  metrics: ReadonlyArray<MetricSource>
  /** The data folder, as this process sees it. */
  root: string
  /** Left out: there is no console. */
  console?: ConsolePort | undefined
  /** Where the control socket is, as this process sees it. */
  controlSocket: string
  /** The AWS endpoint as this process sees it, where `file` has another address. */
  endpoint?: () => string
  /** A warning for `hsmlab env`. */
  envWarning?: () => string | undefined
  /** What people are told: the data folder, and where everything is. */
  dataDirectory: string
  file: () => InstanceFile
  /** Left out: all services are in this process. */
  hosts?: Hosts | undefined
  version: string
  /** The services were started with `--strict`. */
  strict?: boolean | undefined
  /** People have credentials of their own for the AWS endpoint. */
  hasIam: boolean
  /** Begins to stop the product; or how to do that, where this process cannot. */
  stop: (() => void) | string
  /** Told of chaos before anybody can ask for it. */
  onChaos?: ((chaos: Chaos) => void) | undefined
}>

/** `console`: the URL of the console, if there is one. */
export type OperatorServer = Readonly<{ console: string | undefined; close: () => Promise<void> }>

/** The server at which `hsmlab` asks, whether the services are in this process, processes or containers. */
export const openOperatorServer = async (
  options: OperatorServerOptions,
): Promise<E.Either<StartFailure, OperatorServer>> => {
  const { runMode, apis, services, controlSocket, dataDirectory, file } = options
  const chaos = startChaos({
    clock: systemClock,
    runMode,
    ...apis,
    services,
    awsActions: (await awsModels()).flatMap(actionsIn),
  })
  options.onChaos?.(chaos)
  // The start ends by printing these logins. The HSMs hash the passwords meanwhile, and remember the results.
  // A failure loses nothing: this only warms the results, and the start asks again.
  clusterLogins(apis, READY_MADE_LOGINS).catch(() => undefined)
  let served: ServedConsole | undefined
  const handlers = controlHandlers({
    facts: {
      version: options.version,
      strict: options.strict,
      pid: file().pid,
      dataDirectory,
      startedAtMicros: systemClock.wallMicros(),
      variables: () => [...instanceVariables(file(), dataDirectory, options.hasIam), ...(served?.variables ?? [])],
      warning: options.envWarning,
      console: () => served?.url,
      listener: () => served?.listener,
    },
    ...apis,
    metrics: options.metrics,
    clock: systemClock,
    chaos,
    hosts: options.hosts,
    hostLosses: async () => {
      const read = await readHostLosses(options.root)
      return E.isLeft(read) ? read : E.right({ losses: read.right })
    },
    readyMadeLogins: READY_MADE_LOGINS,
    stop: options.stop,
    holdWrites: runMode === 'compose' ? undefined : (pid) => holdWrites(options.root, pid),
    ...historyReader(options.root),
    macKeyOf: (log) => serviceMacKey(options.root, log),
    scenarios: runMode === 'compose' ? undefined : scenarioRunner(options.root),
  })
  const control = await listenOnUnixSocket(controlSocket, (connection) =>
    serveLocal(CONTROL_METHODS, { handlers, ended: () => undefined }, connection),
  )()
  if (E.isLeft(control)) {
    chaos.close()
    return E.left({ _tag: 'SocketFailed', path: controlSocket, cause: control.left })
  }
  const stopSampling = sampleFigures(
    { clock: systemClock, logger: options.logger },
    options.metrics,
    apis.region.keepFigures,
  )
  const close = async (): Promise<void> => {
    stopSampling()
    await served?.close()
    chaos.close()
    await control.right.close()
  }
  if (options.console !== undefined) {
    const targets = tunnelTargets(file(), options.root, options.endpoint ?? (() => file().endpoint))
    const opened = await serveConsole({ ...options, targets }, options.console, handlers)
    if (E.isLeft(opened)) {
      await close()
      return opened
    }
    served = opened.right
  }
  return E.right({ console: served?.url, close })
}
