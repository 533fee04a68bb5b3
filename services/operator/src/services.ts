import type { Either } from 'fp-ts/lib/Either.js'
import type { AvailabilityZone } from '@hsmlab/domain'
import type {
  AlarmMethods,
  AuditMethods,
  AwsCallMethods,
  ChartMethods,
  ClusterSummary,
  ControllerMethods,
  ControlMethods,
  FaultMethods,
  FigureMethods,
  FixtureMethods,
  HistoryMethods,
  HostMethods,
  HsmNodeMethods,
  LocalError,
  LogName,
  LogOffer,
  LogStatusMethods,
  NatsName,
  ParamsOf,
  ProxyMethods,
  RegionMethods,
  ResultOf,
  ServiceApi,
  ServiceName,
  ServiceStatus,
  VolumeMethods,
} from '@hsmlab/protocol/local'
import type { OutdatedVolume } from './diagnosis/container-hints.ts'

export type CallResult<A> = Promise<Either<LocalError, A>>

/** A zone's hsm-node. `pause` and `resume` signal its process. Without them, `setFaults` pauses it. */
export type HsmNodeHandle = ServiceApi<HsmNodeMethods> &
  Readonly<{ availabilityZone: AvailabilityZone; pause?: () => Promise<void>; resume?: () => Promise<void> }>

export type ControllerHandle = ServiceApi<ControllerMethods>

export type AuditHandle = ServiceApi<AuditMethods>

/** `logNames` are reported as `away` while the service is unreachable. */
type HasLogNames = Readonly<{ logNames: ReadonlyArray<LogName> }>

export type RegionHandle = ServiceApi<RegionMethods> & HasLogNames

/** `title`: `client-proxy`, or `client-proxy-2` on another host. */
export type ProxyHandle = ServiceApi<ProxyMethods> & HasLogNames & Readonly<{ title: string }>

/** The services that the operator calls, in this process or in others. The lists change in place when a service is added or removed. */
export type ServiceApis = Readonly<{
  hsmNodes: ReadonlyArray<HsmNodeHandle>
  controller: ControllerHandle
  audit: AuditHandle
  region: RegionHandle
  proxies: ReadonlyArray<ProxyHandle>
}>

export type HsmSummary = ClusterSummary['hsms'][number]

/** Subsets of the region's API, which are implemented separately. */
export type FileVerifier = RegionHandle['verifyFiles']
export type ObjectReader = RegionHandle['readObject']
export type FixtureMaker = ServiceApi<FixtureMethods>
export type CloudWatchReader = ServiceApi<AlarmMethods & ChartMethods & FigureMethods>
export type AwsCallReader = ServiceApi<AwsCallMethods & LogStatusMethods>
export type VolumeDisks = ServiceApi<VolumeMethods>

/** Receives a batch of records that starts at position `from`. Returns false to stop reading. */
export type VisitLog = (from: number, records: ReadonlyArray<Uint8Array>) => Promise<boolean>

/** A canonical state, and the length of the log at that state. A large state comes in parts, which are encoded on demand. */
export type LiveState = Readonly<{ length: number; state: string | Iterable<string> }>

/** The logs of a service in this process. `logHandlers` implements the log methods with it. */
export interface LogOwner {
  /** With `cut`, buffered records are written first. */
  readonly logs: (options?: Readonly<{ cut?: boolean }>) => Promise<ReadonlyArray<LogOffer>>
  /** Reads records `from` (inclusive) to `to` (exclusive). Returns the length of the log. */
  readonly readLog: (log: LogName, from: number, to: number, visit: VisitLog) => CallResult<number>
  readonly liveState: (log: LogName) => CallResult<LiveState>
}

/** Kills, pauses and starts the process of a service. */
export interface ServicePower {
  /** Runs before each `kill`. Left refuses the fault. */
  readonly prepareKill?: (() => CallResult<unknown>) | undefined
  /** The service stays down until `start`. */
  readonly kill: () => Promise<void>
  /** Left: why the latest attempt has failed. The attempts go on until the service runs or is killed. */
  readonly start: () => CallResult<Readonly<Record<string, never>>>
  /** Missing where the system cannot pause a process: then `setFaults` pauses the service. */
  readonly pause?: () => Promise<void>
  readonly resume: () => Promise<void>
}

/** A target of faults other than an hsm-node. Without `power` its process cannot be killed. `check` is Left while it cannot work. */
export type ServiceHandle = Partial<ServiceApi<FaultMethods>> &
  Readonly<{ name: ServiceName | NatsName; power?: ServicePower; check?: () => CallResult<unknown> }>

/** Runs the built-in scenarios. */
export interface ScenarioRunner {
  readonly list: () => CallResult<ResultOf<ControlMethods['scenarios']>['scenarios']>
  /** Resolves to the report. `onGone` registers a function that stops the scenario early. */
  readonly run: (name: string, print: (line: string) => void, onGone: (stop: () => void) => void) => CallResult<unknown>
}

/** Runs a query that reads all logs. `onGone` registers a function that cancels the query. */
export type HistoryReader = <Name extends keyof HistoryMethods>(
  method: Name,
  params: ParamsOf<HistoryMethods[Name]>,
  onGone: (stop: () => void) => void,
) => CallResult<ResultOf<HistoryMethods[Name]>>

/** Lists, invites and forgets the hosts of services that run as separate processes. */
export type Hosts = ServiceApi<HostMethods> &
  Readonly<{
    services: () => ReadonlyArray<ServiceStatus>
    forgotten: () => ReadonlyArray<string>
    outdatedVolumes: () => Promise<ReadonlyArray<OutdatedVolume>>
  }>
