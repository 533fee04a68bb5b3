import type { Either } from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { ProgramLoss, Unsubscribe } from '@hsmlab/ports'
import type { HsmDescription } from '@hsmlab/protocol'
import type { KnownLogin } from '@hsmlab/hsm-node'
import type {
  AuditGap,
  AuditRange,
  AuditRepair,
  AuditStream,
  AlarmMethods,
  AwsCallMethods,
  HistoryMethods,
  HostMethods,
  CallMethods,
  ChartMethods,
  FigureMethods,
  ClientSettings,
  ControlMethods,
  Fault,
  FaultState,
  GivenBucket,
  GivenKmsKey,
  HeldToken,
  LocalError,
  LocalHandlers,
  LoginState,
  LogName,
  LogOffer,
  LogProblem,
  LogStatus,
  NatsName,
  ParamsOf,
  ProxyTraffic,
  ResultOf,
  ServiceName,
  ServiceStatus,
  ShownCluster,
  SignedAuditHead,
  VolumeMethods,
} from '@hsmlab/protocol/local'

export type Answer<A> = Promise<Either<LocalError, A>>

/** Receives records from position `from` on. False ends the reading. */
export type VisitLog = (from: number, records: ReadonlyArray<Uint8Array>) => Promise<boolean>

/** A canonical state, and the length of the log at that state. */
export type LiveState = Readonly<{ length: number; state: string }>

/** A service with logs. */
export interface LogOwner {
  /** A service that does not answer offers its logs as `away`. With `cut`, it first writes the records that it has buffered. */
  readonly logs: (options?: Readonly<{ cut?: boolean }>) => Promise<ReadonlyArray<LogOffer>>
  /** Reads records `from` (inclusive) to `to` (exclusive). Answers with the length of the log. */
  readonly readLog: (log: LogName, from: number, to: number, visit: VisitLog) => Answer<number>
  readonly liveState: (log: LogName) => Answer<LiveState>
}

/** The logs and MAC keys on the disk of an hsm-node. */
export type StoredLogs = Pick<LocalHandlers<ControlMethods>, 'storedLog' | 'logKey'>

/** Checks the files of S3 and EBS. */
export type FileVerifier = LocalHandlers<ControlMethods>['verifyFiles']

/** Reads the settings of one client proxy's clients. */
export type SettingsReader = () => Answer<ClientSettings>

/** A service that applies its part of a list of faults. */
export interface FaultReceiver {
  readonly setFaults: (state: FaultState) => Promise<void>
}

/** Permanent damage to an HSM. */
export type Harm = Extract<
  Fault,
  Readonly<{ fault: 'tamper' | 'torn-write' | 'flip-bit' | 'roll-back' | 'lose-storage' }>
>

/** A zone's hsm-node, in this process or another one. */
export interface HsmNodeHandle extends LogOwner, FaultReceiver {
  readonly stored: StoredLogs
  readonly availabilityZone: AvailabilityZone
  /** The running HSMs. An hsm-node without power has none. */
  readonly describe: () => Promise<ReadonlyArray<HsmDescription>>
  readonly keyHandles: (hsmId: HsmId) => Promise<ReadonlyArray<number>>
  readonly quorumTokens: (hsmId: HsmId) => Promise<ReadonlyArray<HeldToken>>
  /** The result that a login would have. `undefined`: the HSM does not answer. */
  readonly loginState: (hsmId: HsmId, login: KnownLogin) => Promise<LoginState | undefined>
  /** Cuts the power of an HSM. False: this hsm-node has no such HSM. */
  readonly crashHsm: (hsmId: HsmId) => Promise<boolean>
  readonly restartHsm: (hsmId: HsmId) => Promise<boolean>
  /** Cuts the power of the whole hsm-node. */
  readonly crash: () => Promise<void>
  readonly restart: () => Promise<void>
  /** Pauses the hsm-node's process. Missing where it has none: then `setFaults` pauses it. */
  readonly pause?: () => Promise<void>
  readonly resume?: () => Promise<void>
  readonly harmHsm: (harm: Harm) => Answer<void>
}

/** Kills, pauses and starts the process of a service. */
export interface ServicePower {
  /** The service stays down until `start`. */
  readonly kill: () => Promise<void>
  readonly start: () => Promise<void>
  readonly restart: () => Promise<void>
  /** Missing where the system cannot pause a process: then `setFaults` pauses the service. */
  readonly pause?: () => Promise<void>
  readonly resume: () => Promise<void>
}

/** A service other than an hsm-node. Without `power` its process cannot be killed. */
export interface ServiceHandle {
  readonly name: ServiceName | NatsName
  readonly setFaults?: FaultReceiver['setFaults']
  readonly power?: ServicePower
}

export type ShownHsm = ShownCluster['hsms'][number]

/** `isAway`: the controller does not answer, so the clusters are unknown. */
export type ShownClusters = Readonly<{
  position: number
  clusters: ReadonlyArray<ShownCluster>
  problems: ReadonlyArray<LogProblem>
  isAway?: boolean
}>

export interface ControllerHandle extends LogOwner {
  /** Clusters of every account and Region, and the length of the controller's log. */
  readonly clusters: () => Promise<ShownClusters>
  /** The customer's CA of an initialized cluster. */
  readonly customerCa: (clusterId: string) => Answer<Readonly<{ certificate?: string }>>
  /** Deletes all messages of the feed. Only the controller may do this. */
  readonly loseFeed: () => Answer<void>
}

/** The time of a part of the Region, and the date of its next planned work, in microseconds since 1970. */
export type DueTime = Readonly<{ nowMicros: number; nextDueMicros?: number }>

/** An owner of work that falls due at a date, in this process or another one. `DueWork` says what its functions do. */
export interface DueWorkHandle {
  /** Names it in errors: `controller`. */
  readonly owner: string
  readonly time: () => Answer<DueTime>
  readonly forwardTo: (atMicros: number) => Answer<ReadonlyArray<string>>
}

/** Makes the KMS keys and buckets of fixtures that are missing. */
export interface FixtureMaker {
  readonly makeKmsKey: (key: GivenKmsKey) => Answer<object>
  readonly makeBucket: (bucket: GivenBucket) => Answer<object>
}

/** Runs the scenarios that come with hsmlab. */
export interface ScenarioRunner {
  readonly list: () => Answer<ResultOf<ControlMethods['scenarios']>['scenarios']>
  /** Resolves to the report. `onGone` is given what ends the scenario early. */
  readonly run: (name: string, tell: (line: string) => void, onGone: (stop: () => void) => void) => Answer<unknown>
}

/** Answers questions that read all logs. `onGone` is given what ends the work early. */
export type HistoryReader = <Name extends keyof HistoryMethods>(
  method: Name,
  params: ParamsOf<HistoryMethods[Name]>,
  onGone: (stop: () => void) => void,
) => Answer<ResultOf<HistoryMethods[Name]>>

/** Where the services run, if each is a process. */
export type Hosts = Readonly<{ services: () => ReadonlyArray<ServiceStatus>; forgotten: () => ReadonlyArray<string> }> &
  Readonly<{
    [Name in keyof HostMethods]: (params: ParamsOf<HostMethods[Name]>) => Answer<ResultOf<HostMethods[Name]>>
  }>

/** Gives the CA of the AWS endpoint's certificate, as PEM. */
export type EndpointCa = () => Answer<Readonly<{ certificate: string }>>

/** Reads CloudWatch, and stores the figures of the console's charts there. */
export interface CloudWatchReader {
  readonly alarms: () => Answer<ResultOf<AlarmMethods['alarms']>>
  readonly alarmChart: (params: ParamsOf<ChartMethods['alarmChart']>) => Answer<ResultOf<ChartMethods['alarmChart']>>
  readonly charts: (params: ParamsOf<ChartMethods['charts']>) => Answer<ResultOf<ChartMethods['charts']>>
  readonly keepFigures: (params: ParamsOf<FigureMethods['keepFigures']>) => Answer<object>
}

/** Reads the records of AWS calls. */
export interface AwsCallReader {
  readonly awsCalls: (page: ParamsOf<AwsCallMethods['awsCalls']>) => Answer<ResultOf<AwsCallMethods['awsCalls']>>
  /** What the logs of the Region have lost, and what is wrong with them now. */
  readonly logStatus: () => Answer<LogStatus>
}

/** Reads and writes the disks of instances. */
export type VolumeDisks = Readonly<{
  [Name in keyof VolumeMethods]: (params: ParamsOf<VolumeMethods[Name]>) => Answer<ResultOf<VolumeMethods[Name]>>
}>

export interface ProxyHandle {
  /** Requests of the client proxy to each HSM. Empty while the proxy does not answer. */
  readonly traffic: () => Promise<ProxyTraffic>
  /** What is wrong with the log of key uses. Empty while the proxy does not answer. */
  readonly logProblems: () => Promise<ReadonlyArray<LogProblem>>
  /** Calls of programs, step by step. */
  readonly calls: () => Answer<ResultOf<CallMethods['calls']>>
  /** Takes something from every PKCS#11 program, and counts the programs. */
  readonly lose: (what: ProgramLoss) => Answer<Readonly<{ programs: number }>>
}

export interface AuditReader {
  readonly read: (
    range: AuditRange,
    visit: (records: ReadonlyArray<ChainedAuditRecord>) => Promise<boolean>,
  ) => Answer<void>
  readonly streams: () => Answer<ReadonlyArray<AuditStream>>
}

/** Repairs of the audit log, and the records that were lost for good. */
export type AuditRepairs = Readonly<{ repairs: ReadonlyArray<AuditRepair>; lost: ReadonlyArray<AuditGap> }>

export interface AuditHandle extends AuditReader {
  /** `lost` is called when no more records will come, because the sink has gone. */
  readonly onRecords: (listener: (records: ReadonlyArray<ChainedAuditRecord>) => void, lost: () => void) => Unsubscribe
  readonly signedHeads: (
    options: Readonly<{ fresh?: boolean }>,
  ) => Answer<Readonly<{ heads: ReadonlyArray<SignedAuditHead>; forked?: ReadonlyArray<HsmId> }>>
  readonly repairs: () => Answer<AuditRepairs>
}
