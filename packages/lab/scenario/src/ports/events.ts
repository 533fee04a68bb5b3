import type { Fault, FaultName, HsmTraffic } from '@hsmlab/operator-api'

/** A human-readable event of a run. `at` counts milliseconds from the start of the load. */
export type RunEvent = Readonly<{
  at: number
  kind: 'phase' | 'fault' | 'heal' | 'action' | 'hsm' | 'alarm' | 'clock' | 'problem'
  text: string
  /** The new state, for the kind `alarm`. */
  alarm?: Readonly<{ name: string; state: string }>
  /** The scenario expected another result. */
  isUnexpected?: boolean
  /** The step could not check what it was meant to, so the run is inconclusive. */
  isUnchecked?: true
  /** For the kind `problem`: the user's program has exited. */
  isExit?: boolean
  /** For an exit: the program's last lines, or that its runtime has reported an uncaught error. */
  lastOutput?: ReadonlyArray<string>
  isUncaught?: boolean
  /** For the kind `action`: when the step began, whether it ran a command of the user, its `do`, its key or user, and its result. */
  step?: Readonly<{ from: number; isCommand: boolean; action?: string; subject?: string; code?: string }>
}>

/** The duration of a fault. `to` is missing while the fault is active. */
export type FaultSpan = {
  readonly text: string
  readonly zones: ReadonlyArray<string>
  readonly from: number
  /** A call of the user's program was in flight to an affected HSM when the fault began. False: the fault waited for one in vain. */
  readonly hasHeldCall?: boolean
  to?: number
}

/** A fault that the run injected, with its duration. */
export type InjectedFault = FaultSpan & Readonly<{ fault: Fault }>

/**
 * An entry of the operator's log: an outage, a time without the operator, or with `fault` a fault of another source. `services` are named as
 * in faults. `isOutside`: no fault of the run explains it. An outage was first seen at `from`, and began after `earliest`.
 */
export type Outage = Readonly<
  Omit<FaultSpan, 'hasHeldCall'> & {
    services: ReadonlyArray<string>
    isOutside: boolean
    earliest?: number
    fault?: FaultName
  }
>

/** When a step or the end of a fault happened. `planned` and `faultAt` are times of the scenario file, and the others are times of the run. */
export type ScheduleMark = Readonly<{
  planned: number
  /** The start of a fault or an action. A heal has none. */
  begun?: number
  /** When the fault or heal had taken effect, or the action began. */
  reached: number
  /** How far the run was behind the scenario from then on. */
  delay: number
  /** For the end of a fault with `for`: the `at` of that fault. */
  faultAt?: number
}>

/**
 * The state of all HSMs at one moment. `served`: the client requests that an HSM answered since its start. `traffic`:
 * the requests that the client proxy sent to it.
 */
export type Observation = Readonly<{
  at: number
  pid: number
  /** The HSMs are unknown. */
  isControllerAway?: boolean
  hsms: ReadonlyArray<
    Readonly<{
      hsmId: string
      availabilityZone: string
      state: string
      answers: boolean
      served: number | undefined
      traffic?: HsmTraffic | undefined
    }>
  >
}>

/** Whether an event is a failure of the user's program, and not of hsmlab. */
export const isProgramFailure = ({ isUnexpected, isExit, step }: RunEvent): boolean =>
  isUnexpected === true && (isExit === true || step?.isCommand === true)
