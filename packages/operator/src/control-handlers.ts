import * as E from 'fp-ts/lib/Either.js'
import type { Primitives } from '@hsmlab/crypto'
import { type Clock, inTime, type MetricSource } from '@hsmlab/ports'
import {
  type ControlMethods,
  type LocalHandlers,
  type LogStatus,
  mergedMetrics,
  type ProgramCallRecorder,
} from '@hsmlab/protocol/local'
import type { KnownLogin } from '@hsmlab/hsm-node'
import { auditHandlers } from './audit-handlers.ts'
import { clockHandlers } from './clock/clock-handlers.ts'
import type { Chaos } from './faults/fault-control.ts'
import { clusterLogins } from './cluster-logins.ts'
import { everyLogHandlers, type EveryLogPart } from './every-log.ts'
import type {
  AuditHandle,
  AwsCallReader,
  CloudWatchReader,
  ControllerHandle,
  DueWorkHandle,
  EndpointCa,
  FileVerifier,
  HistoryReader,
  Hosts,
  LogOwner,
  ProxyHandle,
  HsmNodeHandle,
  ScenarioRunner,
  SettingsReader,
  VolumeDisks,
} from './parts.ts'
import { joinedRecorder } from './recording.ts'
import { joinedRefusals, type RefusalSource } from './refusals.ts'
import { clustersStatus } from './status.ts'
import { watchHandler } from './watch-handler.ts'

export type InstanceFacts = Readonly<{
  version: string
  pid: number
  dataDirectory: string
  startedAtMicros: number
  strict?: boolean | undefined
  /** Shell variables, in the order of printing. */
  variables: () => ReadonlyArray<Readonly<{ name: string; value: string }>>
  /** A warning that `hsmlab env` prints with them. */
  warning?: (() => string | undefined) | undefined
  /** The URL of the console, if there is one. */
  console: () => string | undefined
  /** The address that the console listens on, and its CA in PEM. */
  listener?: () => Readonly<{ host: string; ca: string }> | undefined
}>

export type OperatorParts = Readonly<{
  engine: Pick<Primitives, 'sha256'>
  facts: InstanceFacts
  hsmNodes: ReadonlyArray<HsmNodeHandle>
  controller: ControllerHandle
  proxy: ProxyHandle
  audit: AuditHandle
  /** Owners of logs beside the controller and the HSMs. */
  logOwners: ReadonlyArray<LogOwner>
  dueWork: ReadonlyArray<DueWorkHandle>
  awsCalls: AwsCallReader
  cloudwatch: CloudWatchReader
  endpointCa: EndpointCa
  history: HistoryReader
  sign: LocalHandlers<ControlMethods>['sign']
  macKeyOf: EveryLogPart['macKeyOf']
  verifyFiles: FileVerifier
  clientSettings: ReadonlyArray<SettingsReader>
  /** Of the services that programs call. */
  recorders: ReadonlyArray<ProgramCallRecorder>
  refusals: ReadonlyArray<RefusalSource>
  /** What the services measure. */
  metrics: ReadonlyArray<MetricSource>
  volumes: VolumeDisks
  /** Left out: the command line is not where this process is. */
  scenarios?: ScenarioRunner | undefined
  /** Left out: all services are in this process. */
  hosts?: Hosts | undefined
  hostLosses: () => ReturnType<LocalHandlers<ControlMethods>['hostLosses']>
  clock: Clock
  chaos: Chaos
  /** The published logins of the ready-made cluster. */
  readyMadeLogins: ReadonlyArray<KnownLogin>
  /** Starts to stop the product. A text: the operator cannot stop it, and this tells how. */
  stop: (() => void) | string
  /** Returns when the hold has ended. Left out: the services are not processes of the operator. */
  holdWrites?: ((pid: number) => void) | undefined
}>

type Listed = ReadonlyArray<Readonly<{ name: string; description: string }>>

/** `status` does not wait longer for a region whose container is paused. */
const REGION_MILLIS_MAX = 1000

const noScenariosHere = E.left({
  code: 'NotPossibleHere',
  message: 'This product runs in containers. Start scenarios on the host: hsmlab chaos run NAME --data DIR',
})

const oneProcess = E.left({
  code: 'NotPossibleHere',
  message: 'All services share one process here. For several hosts, start with: hsmlab up --nats URL --join-at ADDRESS',
})

/** Answers the commands of `hsmlab` to the running product. Services may be in this process or in others. */
export const controlHandlers = (parts: OperatorParts): LocalHandlers<ControlMethods> => {
  const { facts, hsmNodes, controller, proxy, chaos } = parts

  /** As the region told them last. */
  let region: LogStatus = { losses: [], repairs: [], problems: [] }
  const status = async () => {
    const { version, pid, dataDirectory, startedAtMicros } = facts
    const url = facts.console()
    const { controllerProblems, ...status } = await clustersStatus({ controller, hsmNodes, proxy }, chaos.killed())
    const repaired = await parts.audit.repairs()
    const { lost = [], repairs = [] } = E.isRight(repaired) ? repaired.right : {}
    const told = await inTime(parts.clock, REGION_MILLIS_MAX, parts.awsCalls.logStatus())
    if (told !== undefined && E.isRight(told)) region = told.right
    const logProblems = [...controllerProblems, ...region.problems, ...(await proxy.logProblems())]
    const ended = chaos.ended().at(-1)
    const recorded = await parts.hostLosses()
    if (E.isLeft(recorded))
      logProblems.push({ log: 'host-losses', kind: 'history-damaged', message: recorded.left.message })
    const hostLosses = E.isRight(recorded) ? recorded.right.losses : []
    return E.right({
      version,
      pid,
      dataDirectory,
      startedAtMicros,
      ...status,
      ...(facts.strict === true && { strict: true }),
      faults: chaos.active(),
      ...(parts.hosts && { services: parts.hosts.services(), forgottenProxies: parts.hosts.forgotten() }),
      ...(hostLosses.length > 0 && { hostLosses }),
      ...(ended !== undefined && { lastEndedFault: ended.id }),
      ...(lost.length > 0 && { auditLost: lost }),
      ...(repairs.length > 0 && { auditRepairs: repairs }),
      ...(region.losses.length > 0 && { callsLost: region.losses }),
      ...(region.repairs.length > 0 && { logRepairs: region.repairs }),
      ...(logProblems.length > 0 && { logProblems }),
      ...(url !== undefined && { console: url }),
    })
  }

  return {
    status,
    watch: watchHandler(status, parts.clock),
    env: async () => {
      const [listener, warning] = [facts.listener?.(), facts.warning?.()]
      return E.right({ variables: facts.variables(), ...(listener && { listener }), ...(warning && { warning }) })
    },
    readyMadeLogins: async () =>
      E.right({ clusters: await clusterLogins(controller, hsmNodes, parts.readyMadeLogins) }),
    quorumTokens: async () => {
      const hsms = await Promise.all(
        hsmNodes.map(async (node) => {
          const running = await node.describe()
          return Promise.all(running.map(async ({ hsmId }) => ({ hsmId, tokens: await node.quorumTokens(hsmId) })))
        }),
      )
      return E.right({ hsms: hsms.flat() })
    },
    down: async () => {
      if (typeof parts.stop === 'string') return E.left({ code: 'StoppedElsewhere', message: parts.stop })
      parts.stop()
      return E.right({ pid: facts.pid })
    },
    holdWrites: async ({ pid }) => {
      if (parts.holdWrites === undefined)
        return E.left({ code: 'NotPossibleHere', message: 'This product cannot hold its writes.' })
      parts.holdWrites(pid)
      return E.right({})
    },
    chaosInject: async ({ fault, forMillis, whileConnected, by }, { onGone }) => {
      const injected = await chaos.inject(fault, forMillis, by)
      if (whileConnected === true && E.isRight(injected)) onGone(() => void chaos.heal({ id: injected.right.id }))
      return injected
    },
    chaosList: async () => E.right({ active: chaos.active(), ended: chaos.ended() }),
    chaosHeal: (which) => chaos.heal(which),
    ...clockHandlers(parts),
    ...everyLogHandlers({ ...parts, owners: () => [controller, ...parts.logOwners] }),
    verifyFiles: parts.verifyFiles,
    clientSettings: async () => {
      const answers = await Promise.all(parts.clientSettings.map((read) => read()))
      const proxies = answers.filter(E.isRight).map(({ right }) => right)
      return E.right({ proxies, silent: answers.length - proxies.length })
    },
    sign: parts.sign,
    ...auditHandlers(parts.audit),
    awsCalls: (page) => parts.awsCalls.awsCalls(page),
    keyStory: (params, { onGone }) => parts.history('keyStory', params, onGone),
    findings: (params, { onGone }) => parts.history('findings', params, onGone),
    alarms: () => parts.cloudwatch.alarms(),
    alarmChart: (params) => parts.cloudwatch.alarmChart(params),
    charts: (params) => parts.cloudwatch.charts(params),
    endpointCa: parts.endpointCa,
    customerCa: ({ clusterId }) => controller.customerCa(clusterId),
    invite: async (params) => parts.hosts?.invite(params) ?? oneProcess,
    forget: async (params) => parts.hosts?.forget(params) ?? oneProcess,
    hostLosses: parts.hostLosses,
    calls: () => proxy.calls(),
    refusals: joinedRefusals(parts.clock, parts.refusals),
    ...joinedRecorder(parts.recorders),
    metrics: async () => {
      const measured = await Promise.all(parts.metrics.map(async (source) => source()))
      return E.right({ metrics: mergedMetrics(measured.flat()) })
    },
    volumeSize: (params) => parts.volumes.volumeSize(params),
    readVolume: (params) => parts.volumes.readVolume(params),
    writeVolume: (params) => parts.volumes.writeVolume(params),
    scenarios: async () => {
      const listed = await (parts.scenarios?.list() ?? noScenariosHere)
      return E.map((scenarios: Listed) => ({ scenarios }))(listed)
    },
    runScenario: async ({ name }, { emit, onGone }) => {
      const tell = (text: string): void => void emit({ text })
      const ran = await (parts.scenarios?.run(name, tell, onGone) ?? noScenariosHere)
      return E.map((report: unknown) => ({ report }))(ran)
    },
  }
}
