import type { Either } from 'fp-ts/lib/Either.js'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { AlarmMethods } from '../methods/alarm-methods.ts'
import type { AwsCallMethods } from '../methods/aws-call-methods.ts'
import type { ChartMethods, FigureMethods } from '../methods/chart-methods.ts'
import type { LogName, LogOffer } from '../methods/control-methods.ts'
import type { NatsName } from '../faults/fault-params.ts'
import type { LogStatusMethods } from '../status/log-status.ts'
import type { LocalError } from '../wire/messages.ts'
import type { ServiceApi } from '../wire/service-api.ts'
import type {
  AuditMethods,
  ControllerMethods,
  FaultMethods,
  FixtureMethods,
  HsmNodeMethods,
  ProxyMethods,
  RegionMethods,
} from '../methods/service-methods.ts'
import type { ServiceName } from '../instance/service-names.ts'
import type { VolumeMethods } from '../methods/volume-methods.ts'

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
