import type { Leniency } from '@hsmlab/ports'
import type { Output } from '../command/output.ts'
import type { AssertionResult } from '../evaluate/assertions.ts'
import type { SeenCall } from '../evaluate/evidence.ts'
import type { Hits } from '../evaluate/hits.ts'
import type { PromiseResult } from '../evaluate/promises.ts'
import type { Latencies, MissedCounts } from '../evaluate/statistics.ts'
import type { Untried } from '../evaluate/untried.ts'
import type { RunVerdict } from '../evaluate/verdict.ts'
import type { FaultSpan, Outage, RunEvent } from '../ports/events.ts'
import type { RunGaps } from '../ports/instance.ts'
import type { Fix, IncidentResult } from './incident.ts'

/**
 * The calls in one time bucket, which starts at `at`. `calls` and the latencies date a successful call by its planned start. `answered`
 * counts the calls that ended in the bucket, including the failed ones. The series of an HSM lacks it, because its `calls` are dated so.
 */
export type Bucket = Readonly<{
  at: number
  calls: number
  answered?: number
  errors: Readonly<Record<string, number>>
}> &
  Partial<Latencies>

export type ClientReport = Readonly<{
  name: string
  kind: string
  calls: number
  /** The calls whose last attempt failed. `errors` has their codes. */
  failed: number
  /** The calls that succeeded after a failed attempt. `retriedErrors` has the codes of those attempts. */
  retried: number
  retriedErrors: Readonly<Record<string, number>>
  missed: MissedCounts
  longestPauseMillis: number
  errors: Readonly<Record<string, number>>
  series: ReadonlyArray<Bucket>
}> &
  Partial<Latencies>

/**
 * `served`: requests answered per second, missing while the HSM did not answer. `requests`: the requests of the client
 * proxy, with their latencies.
 */
export type HsmReport = Readonly<{
  hsmId: string
  availabilityZone: string
  isMember: boolean
  series: ReadonlyArray<Readonly<{ at: number; served?: number; answers: boolean; state: string }>>
  requests: Readonly<{ calls: number; failed: number; series: ReadonlyArray<Bucket> }>
}>

/** The HSMs that hold a key or user after the run. `acknowledged`: the last result that hsmlab acknowledged. */
export type Placement = Readonly<{
  name: string
  reference?: string
  acknowledged: 'made' | 'deleted' | 'unsure' | 'before the run'
  on: ReadonlyArray<string>
}>

/** `shown`: the listed keys or users. `onAll` and `onNone` count the unlisted ones that are on all HSMs or on none. */
export type Tally = Readonly<{ shown: ReadonlyArray<Placement>; onAll: number; onNone: number }>

/** Failed calls of the client `of` with one code and reason. `during`: the faults and outside outages of that time. */
export type Failure = Readonly<{
  of: string
  code: string
  /** The error output of the command or application at the first failure. */
  why?: string
  /** The PKCS#11 or AWS call that failed at that time, with hsmlab's reason. */
  cause?: string
  /** Given if a fault has caused that call to fail. An incident has its own fix. */
  fix?: Fix
  /** The output of the user's program during the first failure. */
  output?: ReadonlyArray<string>
  count: number
  /** When the first of these calls ended. */
  firstAt: number
  during: ReadonlyArray<string>
  /** If no fault was active: the last one before the first failure. */
  after?: string
}>

/** The PKCS#11 and AWS calls of all programs. `unrecorded`: successful calls past the limit of the recording. */
export type CallsReport = Readonly<{
  byName: ReadonlyArray<Readonly<{ name: string; calls: number; errors: Readonly<Record<string, number>> }>>
  listed: ReadonlyArray<Omit<SeenCall, 'api' | 'atMicros' | 'micros' | 'ciphertext'> & Readonly<{ failed: boolean }>>
  unrecorded: number
  /** Why the calls could not be recorded. The lists are then empty. */
  recordingFailure?: string
  /** Why the lists may lack calls. */
  recordingLoss?: string
}>

/**
 * The complete report of a run. The JSON report is this value, and the HTML page shows it. Times are in milliseconds
 * from the start of the load. It contains no password, PIN or key.
 */
export type Report = Readonly<{
  version: 1
  /** What the scenario tests. For `program`, the text, page and JUnit file show hsmlab's own checks only if they fail. */
  subject: 'hsmlab' | 'program'
  hits?: Hits
  /** Given if the scenario is an incident, and its subject is the user's program. */
  incident?: IncidentResult
  /** `expanded`: the source with the faults that its random steps have chosen. */
  scenario: Readonly<{ name: string; description: string; file: string; source: string; expanded?: string }>
  seed: number
  isStrict: boolean
  /** The rules of AWS that hold by default, and were off in this run. */
  rulesOff: ReadonlyArray<Leniency>
  /** The instance was started for this run. */
  isFresh: boolean
  /** The Compose project of a run with `--docker`. */
  composeProject?: string
  hsmsAtStart: number
  /** ISO 8601. */
  startedAt: string
  loadMillis: number
  bucketMillis: number
  environment: Readonly<Record<string, string>>
  /** `isAboutHsmlab`: the assertion checks the cluster, and the user's command only inherited it. */
  assertions: ReadonlyArray<AssertionResult & Readonly<{ isAboutHsmlab?: boolean }>>
  promises: ReadonlyArray<PromiseResult>
  clients: ReadonlyArray<ClientReport>
  failures: ReadonlyArray<Failure>
  calls: CallsReport
  output: Output
  hsms: ReadonlyArray<HsmReport>
  faults: ReadonlyArray<FaultSpan>
  /** From the operator's log. Missing if that could not be read. */
  outages?: ReadonlyArray<Outage>
  gaps: RunGaps
  /** Given if the scenario has random faults. */
  untried?: Untried
  /** `output`: the lines that the command of a failed step printed. */
  events: ReadonlyArray<RunEvent & Readonly<{ output?: ReadonlyArray<string> }>>
  keys: Tally
  users: Tally
  convergedMillis?: number
  /** The data folder of a failed run whose instance was temporary. */
  keptLogs?: string
}> &
  RunVerdict
