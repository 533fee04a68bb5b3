import * as E from 'fp-ts/lib/Either.js'
import { findRemovedStores } from '@hsmlab/adapter-leveldb'
import { opensslPrimitives, systemClock } from '@hsmlab/adapter-node'
import {
  COMPOSE_BACKUP_HINT,
  listenOnUnixSocket,
  measureOpenFiles,
  readHostLosses,
  readResetRecord,
} from '@hsmlab/adapter-node/local'
import { serviceMacKey } from '@hsmlab/audit'
import { actionsIn, errorsIn } from '@hsmlab/aws-front'
import {
  type Chaos,
  clusterLogins,
  controlHandlers,
  endEarlierFaults,
  type Hosts,
  type Journal,
  type Observer,
  recordStop,
  sampleFigures,
  startChaos,
  startMonitor,
  withCompositionHints,
} from '@hsmlab/operator'
import {
  CONTROL_METHODS,
  type ControlMethods,
  type Fault,
  type InstanceFile,
  type LocalHandlers,
  logHandlers,
  type RunMode,
  serveLocal,
  type ServiceApis,
  type ServiceHandle,
  type SuiteMethods,
} from '@hsmlab/operator-api'
import type { Leniency, Logger, MetricSource } from '@hsmlab/ports'
import { awsModels } from '@hsmlab/region'
import { diskMeter } from '../data-folder/disk-usage.ts'
import { instanceVariables } from '../data-folder/instance-variables.ts'
import { READY_MADE_LOGINS } from '../ready-made/facts.ts'
import { followReadyMade } from '../restore/follow-cluster.ts'
import type { StartFailure } from '../start-failure.ts'
import { handlerSwitch } from './handler-switch.ts'
import { historyReader } from './history-reader.ts'
import { holdWrites } from './hold-writes.ts'
import { keyTaskRunner } from './key-task-runner.ts'
import { type JournalOptions, openJournal } from './open-journal.ts'
import { scenarioRunner } from './scenario-runner.ts'
import type { ScenarioRuns } from './scenario-runs.ts'
import { type ConsolePort, serveConsole, type ServedConsole } from './serve-console.ts'
import { tunnelTargets } from './tunnel-targets.ts'

export type OperatorServerOptions = Readonly<{
  logger: Logger
  runMode: RunMode
  apis: ServiceApis
  /** The targets of `hsmlab chaos` other than the hsm-nodes. */
  services: ReadonlyArray<ServiceHandle>
  metrics: ReadonlyArray<MetricSource>
  observers: () => ReadonlyArray<Observer>
  /** The data folder, as this process sees it. */
  root: string
  /** Without it there is no console. */
  console?: ConsolePort | undefined
  /** Where the control socket is, as this process sees it. */
  controlSocket: string
  /** The AWS endpoint as this process sees it, where `file` has another address. */
  endpoint?: () => string
  /** A warning for `hsmlab env`. */
  envWarning?: () => string | undefined
  /** The data folder and the addresses, as they are reported to users. */
  dataDirectory: string
  file: () => InstanceFile
  /** Missing if all services are in this process. */
  hosts?: Hosts | undefined
  version: string
  /** The services were started with `--strict`. */
  strict?: boolean | undefined
  allowedRules?: ReadonlyArray<Leniency> | undefined
  /** Whether users supply their own credentials for the AWS endpoint. */
  hasIam: boolean
  /** Under Compose: the variables of docker-compose.yml, as lines of `NAME=value`. */
  composeVariables?: string | undefined
  /** Under Compose: the file in which users' containers find the id of the ready-made cluster. */
  clusterIdFile?: string | undefined
  /** Begins to stop the instance. If this process cannot do that, this is a message that explains how to stop it. */
  stop: (() => void) | string
  /** Set if all services are in this process. */
  resetHandlers?: Pick<
    LocalHandlers<ControlMethods>,
    'checkpoint' | 'reset' | 'copyCheckpoint' | 'releaseWaits' | 'recordInstance' | keyof SuiteMethods
  >
  isTemporary?: boolean | undefined
  /** Set if the instance keeps logs in memory. */
  writeLogs?: LocalHandlers<ControlMethods>['writeLogs'] | undefined
  /** Gets each call that needs the services. */
  onCall?: (method: string, params: unknown) => void
  /** In one process: the number of requests so far that may have changed something. */
  requestCount?: () => number
  logs?: JournalOptions['logs']
  predecessor?: JournalOptions['predecessor']
  onUserFault?: ((fault: Fault, isVoid?: boolean) => void) | undefined
  /** Receives the fault controller before the first request is served. */
  onChaos?: ((chaos: Chaos) => void) | undefined
}>

/** The services that an operator controls. */
export type ControlledServices = Pick<OperatorServerOptions, 'apis' | 'services' | 'metrics' | 'observers'>

export interface OperatorServer {
  readonly saveFaults: Chaos['save']
  /** Releases the services. Clients stay connected, and their calls wait for `attach`. */
  readonly detach: () => Promise<void>
  /** Takes control of other services. `prepare` runs before the waiting calls. */
  readonly attach: <A>(next: ControlledServices, prepare: (chaos: Chaos) => Promise<A>) => Promise<A>
  readonly close: () => Promise<void>
}

const COMPOSE_CHECKPOINT_HINT = `For resets between tests, use hsmlab run, or a single container with --allow-reset. ${COMPOSE_BACKUP_HINT}`

type Operator = Readonly<{
  handlers: LocalHandlers<ControlMethods>
  chaos: Chaos
  close: (isStop: boolean) => Promise<void>
}>

const openOperator = async (
  options: OperatorServerOptions,
  served: () => ServedConsole | undefined,
  scenarios: ScenarioRuns | undefined,
  isReset = false,
): Promise<Operator> => {
  const { runMode, apis, services, dataDirectory, file, hosts, composeVariables: variables } = options
  // Containers go on without their operator.
  const isApart = runMode === 'compose'
  const journal = openJournal(options, { isReset, isApart })
  const recordFault: Journal['record'] = (event, atMicros) => {
    journal.record(event, atMicros)
    if ('fault' in event) monitor.noteFault(event.fault)
  }
  const chaos = startChaos({
    clock: systemClock,
    journal: { ...journal, record: recordFault },
    runMode,
    ...apis,
    services,
    awsActions: async () => (await awsModels()).flatMap(actionsIn),
    awsErrors: async () => (await awsModels()).flatMap(errorsIn),
    onUserFault: options.onUserFault,
  })
  options.onChaos?.(chaos)
  const stopEndingFaults = hosts && endEarlierFaults(systemClock, { ...apis, services }, chaos)
  const monitor = startMonitor({
    clock: systemClock,
    observers: options.observers,
    faults: chaos.active,
    journal,
    isOneProcess: runMode === 'embedded',
    isApart: isApart || options.predecessor !== undefined,
    requestCount: options.requestCount,
  })
  const handlers = controlHandlers({
    facts: {
      version: options.version,
      strict: options.strict,
      allowedRules: options.allowedRules,
      region: file().region,
      pid: file().pid,
      dataDirectory,
      startedAtMicros: systemClock.wallMicros(),
      variables: () => [...instanceVariables(file(), dataDirectory, options.hasIam), ...(served()?.variables ?? [])],
      warning: options.envWarning,
      console: () => served()?.url,
      consoleLink: (isRemote) => served()?.link(isRemote),
      listener: () => served()?.listener,
    },
    ...apis,
    metrics: options.metrics,
    clock: systemClock,
    chaos,
    monitor: withCompositionHints(monitor, { variables, outdatedVolumes: hosts?.outdatedVolumes }),
    hosts,
    ownLog: {
      api: logHandlers(journal.owner, opensslPrimitives()),
      problems: journal.problems,
      loaded: journal.loaded,
    },
    hostLosses: async () => {
      const read = await readHostLosses(options.root)
      return E.isLeft(read) ? read : E.right({ losses: read.right })
    },
    resetRecord: async () => {
      const read = await readResetRecord(options.root)
      return E.isLeft(read) ? read : E.right(read.right === undefined ? {} : { record: read.right })
    },
    readyMadeLogins: READY_MADE_LOGINS,
    followReadyMade: followReadyMade(options.root, options.clusterIdFile),
    stop: options.stop,
    checkpointHint: runMode === 'compose' ? COMPOSE_CHECKPOINT_HINT : undefined,
    holdWrites: runMode === 'compose' ? undefined : (pid) => holdWrites(options.root, pid),
    isTemporary: options.isTemporary,
    writeLogs: options.writeLogs,
    measureDisk: options.writeLogs === undefined ? diskMeter(options.root) : undefined,
    measureOpenFiles,
    findRemovedLogs: options.writeLogs === undefined ? () => findRemovedStores(options.root) : undefined,
    ...historyReader(options.root),
    macKeyOf: (log) => serviceMacKey(options.root, log),
    scenarios: scenarios?.handlers,
    runKeyTask: keyTaskRunner(options.root),
  })
  const stopSampling = sampleFigures(
    { clock: systemClock, logger: options.logger },
    options.metrics,
    apis.region.keepFigures,
  )
  const close = (isStop: boolean): Promise<void> => {
    stopSampling()
    stopEndingFaults?.()
    monitor.close()
    chaos.close()
    if (isStop) recordStop(systemClock, journal, !isApart)
    return journal.close()
  }
  return { handlers, chaos, close }
}

/** Opens the server for the `hsmlab` command. The services may run in this process, in other processes or in containers. */
export const openOperatorServer = async (
  options: OperatorServerOptions,
): Promise<E.Either<StartFailure, OperatorServer>> => {
  const { controlSocket, file } = options
  let served: ServedConsole | undefined
  const scenarios = options.runMode === 'compose' ? undefined : scenarioRunner(options.root, file().region)
  let operator = await openOperator(options, () => served, scenarios)
  // The start ends by printing these logins. This call only warms the HSMs' cache of password hashes, so a failure can be ignored.
  clusterLogins(options.apis, READY_MADE_LOGINS).catch(() => undefined)
  const switched = handlerSwitch<ControlMethods>(operator.handlers, options.onCall)
  // `down` needs no service, so it does not wait for a reset.
  const handlers = { ...switched.handlers, ...options.resetHandlers, down: operator.handlers.down }
  const control = await listenOnUnixSocket(controlSocket, (connection) =>
    serveLocal(CONTROL_METHODS, { handlers, ended: () => undefined }, connection),
  )
  if (E.isLeft(control)) {
    await operator.close(true)
    return E.left({ _tag: 'SocketFailed', path: controlSocket, cause: control.left })
  }
  const close = async (): Promise<void> => {
    await served?.close()
    await Promise.all([scenarios?.close(), operator.close(true)])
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
  return E.right({
    saveFaults: (by, idMax) => operator.chaos.save(by, idMax),
    detach: () => {
      scenarios?.interruptByReset()
      switched.detach()
      return operator.close(false)
    },
    attach: async (next, prepare) => {
      operator = await openOperator({ ...options, ...next }, () => served, scenarios, true)
      return prepare(operator.chaos).finally(() => switched.attach(operator.handlers))
    },
    close,
  })
}
