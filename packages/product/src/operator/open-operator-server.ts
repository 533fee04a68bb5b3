import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { listenOnUnixSocket, readHostLosses } from '@hsmlab/adapter-node/local'
import { actionsIn } from '@hsmlab/aws-front'
import type { Primitives } from '@hsmlab/crypto'
import { serviceMacKey } from '@hsmlab/inspect'
import {
  type Chaos,
  clusterLogins,
  controlHandlers,
  type Hosts,
  sampleFigures,
  type ServiceHandle,
  startChaos,
} from '@hsmlab/operator'
import type { Logger, MetricSource } from '@hsmlab/ports'
import { CONTROL_METHODS, type InstanceFile, serveLocal, type RunMode } from '@hsmlab/protocol/local'
import { awsModels } from '@hsmlab/region'
import { instanceVariables } from '../instance/instance-variables.ts'
import type { Shown } from '../services/views.ts'
import { READY_MADE_LOGINS } from '../ready-made/facts.ts'
import type { StartFailure } from '../start-failure.ts'
import { historyReader } from './history-reader.ts'
import { holdWrites } from './hold-writes.ts'
import { scenarioRunner } from './scenario-runner.ts'
import { type ConsolePort, serveConsole, type ServedConsole } from './serve-console.ts'
import { tunnelTargets } from './tunnel-targets.ts'

export type OperatorServerPart = Readonly<{
  engine: Pick<Primitives, 'sha256'>
  logger: Logger
  way: RunMode
  shown: Shown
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
export const openOperatorServer = async (part: OperatorServerPart): Promise<E.Either<StartFailure, OperatorServer>> => {
  const { engine, way, shown, services, controlSocket, dataDirectory, file } = part
  const chaos = startChaos({
    clock: systemClock,
    way,
    ...shown,
    services,
    awsActions: (await awsModels()).flatMap(actionsIn),
  })
  part.onChaos?.(chaos)
  // The start ends by printing these logins. The HSMs hash the passwords meanwhile, and remember the results.
  // A failure loses nothing: this only warms the results, and the start asks again.
  clusterLogins(shown.controller, shown.hsmNodes, READY_MADE_LOGINS).catch(() => undefined)
  let served: ServedConsole | undefined
  const handlers = controlHandlers({
    engine,
    facts: {
      version: part.version,
      strict: part.strict,
      pid: file().pid,
      dataDirectory,
      startedAtMicros: systemClock.wallMicros(),
      variables: () => [...instanceVariables(file(), dataDirectory, part.hasIam), ...(served?.variables ?? [])],
      warning: part.envWarning,
      console: () => served?.url,
      listener: () => served?.listener,
    },
    ...shown,
    metrics: part.metrics,
    clock: systemClock,
    chaos,
    hosts: part.hosts,
    hostLosses: async () => {
      const read = await readHostLosses(part.root)
      return E.isLeft(read) ? read : E.right({ losses: read.right })
    },
    readyMadeLogins: READY_MADE_LOGINS,
    stop: part.stop,
    holdWrites: way === 'compose' ? undefined : (pid) => holdWrites(part.root, pid),
    ...historyReader(part.root),
    macKeyOf: (log) => serviceMacKey(part.root, log),
    scenarios: way === 'compose' ? undefined : scenarioRunner(part.root),
  })
  const control = await listenOnUnixSocket(controlSocket, (connection) =>
    serveLocal(CONTROL_METHODS, { handlers, ended: () => undefined }, connection),
  )()
  if (E.isLeft(control)) {
    chaos.close()
    return E.left({ _tag: 'SocketFailed', path: controlSocket, cause: control.left })
  }
  const stopSampling = sampleFigures(
    { clock: systemClock, logger: part.logger },
    part.metrics,
    shown.cloudwatch.keepFigures,
  )
  const close = async (): Promise<void> => {
    stopSampling()
    await served?.close()
    chaos.close()
    await control.right.close()
  }
  if (part.console !== undefined) {
    const targets = tunnelTargets(file(), part.root, part.endpoint ?? (() => file().endpoint))
    const opened = await serveConsole({ ...part, targets }, part.console, handlers)
    if (E.isLeft(opened)) {
      await close()
      return opened
    }
    served = opened.right
  }
  return E.right({ console: served?.url, close })
}
