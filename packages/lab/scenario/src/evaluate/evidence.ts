import type { ProgramCall } from '@hsmlab/operator-api'
import type { Leniency } from '@hsmlab/ports'
import type { Output } from '../command/output.ts'
import type { Inventory } from '../file/resources.ts'
import type { Scenario } from '../file/scenario.ts'
import type { LedgerFacts } from '../load/ledger.ts'
import type { MissedCalls, Sample } from '../load/samples.ts'
import type { InjectedFault, Observation, Outage, RunEvent, ScheduleMark } from '../ports/events.ts'
import type { HsmContent, CheckResult, RunGaps } from '../ports/instance.ts'
import type { AlarmFacts } from './alarms.ts'
import type { Window } from './statistics.ts'

/** A call that hsmlab recorded. */
export type SeenCall = ProgramCall & Readonly<{ at: number; millis: number }>

/** The test of the assertion `recovers`: its duration, the clients that still failed at its end, and the causes that the diagnosis named. */
export type Recovery = Readonly<{
  millis: number
  clients: ReadonlyArray<Readonly<{ name: string; code: string }>>
  causes: ReadonlyArray<string>
}>

/** Everything that was measured in a run. Times are in milliseconds from the start of the load. */
export type Evidence = Readonly<{
  scenario: Scenario
  /** The calls of each thread are in order. */
  samples: ReadonlyArray<Sample>
  missed: ReadonlyArray<MissedCalls>
  calls: ReadonlyArray<SeenCall>
  /** The number of calls that did not fit the recording. */
  unrecorded: number
  /** Why the calls could not be recorded. `calls` is then empty. */
  recordingFailure?: string
  output: Output
  /** The instance was started with `--strict`. Evaluations ask for single rules instead. */
  isStrict: boolean
  /** The default rules that the instance does not enforce. */
  rulesOff: ReadonlyArray<Leniency>
  isInterrupted?: boolean
  /** When the load ended. */
  endedAt: number
  schedule: ReadonlyArray<ScheduleMark>
  /** The times in which a step held the clients back. */
  loadPauses: ReadonlyArray<Window>
  /** For each client, the times in which it was paused while a fault waited for a call of another client. */
  clientPauses?: ReadonlyArray<ReadonlyArray<Window>>
  /** The HSM user of the built-in clients. */
  loadUser: string
  observations: ReadonlyArray<Observation>
  spans: ReadonlyArray<InjectedFault>
  /** `undefined`: the operator's log could not be read. */
  outages: ReadonlyArray<Outage> | undefined
  recovery?: Recovery | undefined
  events: ReadonlyArray<RunEvent>
  alarms: AlarmFacts
  ledger: LedgerFacts
  /** The labels of the scenario's keys that a command of the user has deleted. */
  deletedByCommands?: ReadonlySet<string> | undefined
  labelOf: (key: string) => string
  contents: ReadonlyArray<HsmContent>
  /** Why `contents` may lack HSMs of the cluster. */
  unread?: string | undefined
  /** Counted only for the assertion `leaves`. */
  inventory?: Inventory | undefined
  /**
   * Time until all HSMs held the same keys after all faults were healed. `undefined`: they did not, or were not
   * expected to.
   */
  convergedMillis: number | undefined
  replay: CheckResult
  audit: CheckResult
  gaps: RunGaps
  /** `undefined`: this run cannot read the instance's files. */
  files: CheckResult | undefined
  /** How many passwords this run created. */
  passwords: number
  pidBefore: number
  /** `undefined`: the operator did not answer. */
  pidAfter: number | undefined
}>
