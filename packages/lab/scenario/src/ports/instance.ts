import type {
  AlarmView,
  AsyncResult,
  ClusterLogins,
  Fault,
  FaultHistory,
  InstanceStatus,
  Loss,
  Recording,
} from '@hsmlab/operator-api'
import type { ExploreStep } from '../file/explore-step.ts'
import type { Inventory } from '../file/resources.ts'

/** The result of one repeated run. `isReached` is false if the run allows no verdict. `text` describes the finding, or says that there is none. */
export type RepeatResult = Readonly<{ isFinding: boolean; isReached: boolean; text: string }>

/** The keys and users of one HSM. They are read from its log, so the HSM does not have to be running. */
export type HsmContent = Readonly<{
  hsmId: string
  availabilityZone: string
  /** Whether the HSM still belongs to its cluster. */
  isMember: boolean
  keys: ReadonlyArray<Readonly<{ reference: string; label: string }>>
  users: ReadonlyArray<string>
  /** Labels of the keys that this HSM created. */
  made: ReadonlySet<string>
}>

/** `unread`: why HSMs of the cluster may be missing. */
export type ClusterContents = Readonly<{ hsms: ReadonlyArray<HsmContent>; unread?: string }>

/** The result of a check, with its reason. `isUnchecked`: it does not hold only because evidence was out of reach. */
export type CheckResult = Readonly<{ holds: boolean; found: string; isUnchecked?: true }>

/** The lines of `audit verify` for the gaps that a run has added or extended. `subjects`: what they may lack. `unread`: why there may be more. */
export type RunGaps = Readonly<{ notes: ReadonlyArray<string>; subjects?: ReadonlyArray<string>; unread?: string }>

/** The checks of the logs. They ignore damage that existed when they were created. */
export interface LogChecks {
  readonly replay: () => Promise<CheckResult>
  readonly audit: () => Promise<Readonly<{ audit: CheckResult; gaps: RunGaps }>>
}

/** The user's container that serves as the program of a run. */
export type ProgramContainer = Readonly<{
  /** A shell line that prints the container's output, and exits with the container's status. */
  follow: string
  /** The container's published port on the host. */
  port: number | undefined
  /** The container has exited right after its start. */
  hasExited: boolean
  /** Stops the container, if the run has started it. */
  leave: () => Promise<void>
}>

/** The containers of an instance whose faults docker injects. */
export interface Containers {
  /** The name of the Compose project. */
  readonly project: string
  readonly untilHealthy: () => AsyncResult<void>
  /** Starts the container of a compose service if it is not running. `wantsPast`: `follow` also prints earlier output. */
  readonly program: (service: string, wantsPast: boolean) => AsyncResult<ProgramContainer>
  /** Describes the settings with HSM addresses that a running service would use on AWS, and that hsmlab's mounts hide. */
  readonly hiddenSettings: (service: string) => AsyncResult<ReadonlyArray<string>>
}

/** A running hsmlab instance. Scenarios use the same sockets and AWS API as users do. */
export interface RunningInstance {
  readonly pkcs11Socket: string
  readonly clientSocket: string
  /** The status with only one cluster: the one that clients use now, or the given one if it exists. */
  readonly status: (clusterId?: string) => AsyncResult<InstanceStatus>
  /** The status with a new diagnosis. */
  readonly diagnose: () => AsyncResult<InstanceStatus>
  readonly faultHistory: () => AsyncResult<FaultHistory>
  /** Checks the published passwords without a login attempt. */
  readonly publishedLogins: () => AsyncResult<Readonly<{ clusters: ReadonlyArray<ClusterLogins> }>>
  /** What these faults would destroy if they happened now. */
  readonly losses: (faults: ReadonlyArray<Fault>) => AsyncResult<Readonly<{ losses: ReadonlyArray<Loss> }>>
  /** The services that `kill-service` can stop, such as `proxy`, `nats` or `nats-us-east-1a`. */
  readonly stoppable: () => AsyncResult<ReadonlyArray<string>>
  /** `ownOutage`: an active fault that the run has injected without hsmlab. A restart or a heal does not wait for a target that it keeps down. */
  readonly inject: (fault: Fault, ownOutage?: string) => AsyncResult<Readonly<{ id: string | undefined; text: string }>>
  /** Heals the fault with this id. Left: its target is not back in time. `notBack`: the targets that another fault keeps down. `healed` is empty if the user has the same fault. */
  readonly heal: (
    id: string,
    ownOutage?: string,
  ) => AsyncResult<Readonly<{ notBack?: ReadonlyArray<Readonly<{ target: string }>>; healed?: ReadonlyArray<unknown> }>>
  /** Records faults that docker injects in the operator's log. `agoMillis`: the time since the injection or the heal began. */
  readonly dockerRecords?: Readonly<{
    injected: (fault: Fault, agoMillis: number) => AsyncResult<Readonly<{ id: string }>>
    healed: (id: string, agoMillis: number) => AsyncResult<unknown>
  }>
  /** The alarms of CloudWatch, and the Region's time. */
  readonly alarms: () => AsyncResult<Readonly<{ nowMicros: number; alarms: ReadonlyArray<AlarmView> }>>
  /** What a move of the Region's clock would delete. */
  readonly clockLosses: (millis: number) => AsyncResult<Readonly<{ losses: ReadonlyArray<Loss> }>>
  /** Advances the Region's clock. This cannot be undone. */
  readonly forward: (millis: number) => AsyncResult<unknown>
  /** Starts to record the calls of programs. Resolves to the function that stops the recording and returns it. */
  readonly record: () => Promise<() => AsyncResult<Recording>>
  /** Starts or renews the hold of one call to these HSMs. An empty list ends it. */
  readonly holdCall: (hsmIds: ReadonlyArray<string>) => AsyncResult<Readonly<{ isHeld: boolean }>>
  /** Calls an operation of the AWS endpoint. Left: the error as AWS names it. */
  readonly aws: (
    service: 'cloudhsm' | 'kms',
    operation: string,
    input: object,
  ) => AsyncResult<Readonly<Record<string, unknown>>>
  /** Calls an RDS operation, and returns the XML response. Left: the error with its AWS name. */
  readonly rds: (operation: string, input: Readonly<Record<string, string>>) => AsyncResult<string>
  /** The cluster that clients use, and the CA certificate that a key store needs. */
  readonly cluster: () => AsyncResult<Readonly<{ clusterId: string; trustAnchor: string }>>
  /** The following methods call the AWS API. */
  readonly createCluster: () => AsyncResult<unknown>
  readonly createHsm: (zone: string) => AsyncResult<unknown>
  readonly deleteHsm: (hsmId: string) => AsyncResult<unknown>
  /** Deletes the cluster and all its HSMs. */
  readonly deleteCluster: () => AsyncResult<unknown>
  /** Replaces the cluster by one from the newest backup before this time, as `hsmlab backup restore --replace` does. */
  readonly restoreCluster: (before: Date) => AsyncResult<unknown>
  /** Initializes and activates the cluster, and creates its users and one HSM in each zone. */
  readonly finishCluster: () => AsyncResult<unknown>
  readonly setKeyAvailabilityCheck: (on: boolean) => AsyncResult<unknown>
  readonly contents: () => AsyncResult<ClusterContents>
  /** The labels of the keys whose deletion an HSM has recorded. */
  readonly deletedLabels: () => AsyncResult<ReadonlySet<string>>
  readonly inventory: () => AsyncResult<Inventory>
  readonly logChecks: () => Promise<LogChecks>
  /** Checks that no file of the instance contains any of the texts. `undefined`: the files are not accessible. */
  readonly searchFiles: (texts: ReadonlyArray<string>) => Promise<CheckResult | undefined>
  readonly containers?: Containers
  /**
   * Repeats one run of the search on copies of this instance. `variables` are added to the program's environment.
   * Only an instance that was started for the scenario has this method.
   */
  readonly explore?: (
    step: ExploreStep,
    variables: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ) => AsyncResult<RepeatResult>
}
