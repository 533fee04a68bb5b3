import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { Host, PrivateOptions } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { CheckOutput } from '../command/user-commands.ts'
import type { HitEvidence } from '../evaluate/hits.ts'
import type { Subject } from '../file/explore-step.ts'
import type { Recipe } from '../file/recipe.ts'
import type { Scenario } from '../file/scenario.ts'
import type { Result } from '../load/samples.ts'
import type { RunEvent } from '../ports/events.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { FixOfCall, IncidentEvaluation } from '../report/incident.ts'

/** What the setup of the user's program has left: a saved state, variables for the user's commands, and files in the data folder. */
export type SetupResult = Readonly<{
  stateFile: string | undefined
  variables: Readonly<Record<string, string>>
  restoreFiles: (dataDirectory: string) => AsyncResult<void>
}>

/** The run of an incident, as its observer controls it. */
export interface IncidentStage {
  readonly scenario: Scenario
  /** The program from the command line. It makes one run or request at a time. */
  readonly subject: Subject | undefined
  /** Makes one more run or request. */
  readonly call: () => Promise<Result>
  /** Starts the server again. Resolves to CKR_OK, or to the reason why it is not ready. */
  readonly restart: () => Promise<string>
  /** `undefined`: the user gave no check. */
  readonly check: (timeoutMillis: number) => Promise<CheckOutput | undefined>
  /** Whether a fault keeps an HSM away until it is healed. */
  readonly isHsmDown: () => Promise<boolean>
  /** Heals the faults, and waits for the HSMs. */
  readonly heal: () => Promise<void>
  /** Moves the Region's clock, but only on an instance that was started for this run. */
  readonly forwardClock: (millis: number) => Promise<void>
  readonly events: () => ReadonlyArray<RunEvent>
  /** Milliseconds since the load began. */
  readonly now: () => number
  readonly signal: AbortSignal
}

/** Follows the user's program through an incident. The run calls the methods in this order. Left: why the incident cannot be evaluated. */
export interface IncidentObserver {
  readonly beforeStart: () => Promise<void>
  /** Wraps each run or request, at any time. */
  readonly around: (call: () => Promise<Result>) => Promise<Result>
  readonly beforeLoad: () => AsyncResult<void>
  readonly beforeFault: () => Promise<void>
  /** Tests the recovery, and heals the faults on the way. */
  readonly afterLoad: () => AsyncResult<void>
  readonly evaluate: (evidence: HitEvidence) => IncidentEvaluation
}

/** What a scenario needs from `@hsmlab/explore`. That package builds on this one, so the caller passes it in. */
export interface SearchPort {
  /** Implements the step `do: explore` for the instance in `dataDirectory`, which was started with `options`. */
  readonly exploreStepOn: (dataDirectory: string, options: PrivateOptions) => NonNullable<RunningInstance['explore']>
  /** Starts an instance on `host`, runs the setup of the recipe, and saves the state. */
  readonly prepare: (
    host: Host,
    options: PrivateOptions,
    recipe: Recipe,
    signal: AbortSignal,
  ) => AsyncResult<SetupResult>
  readonly observeIncident: (stage: IncidentStage, instance: InstanceAddress) => IncidentObserver
  readonly fixOfCall: FixOfCall
}
