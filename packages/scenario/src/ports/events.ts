import type { Fault, HsmTraffic } from '@hsmlab/protocol/local'

/** A human-readable event of a run. `at` counts milliseconds from the start of the load. */
export type RunEvent = Readonly<{
  at: number
  kind: 'phase' | 'fault' | 'heal' | 'action' | 'hsm' | 'alarm' | 'clock' | 'problem'
  text: string
  /** The new state, for the kind `alarm`. */
  alarm?: Readonly<{ name: string; state: string }>
  /** The scenario expected another result. */
  isUnexpected?: boolean
  /** For the kind `problem`: the user's program has exited. */
  isExit?: boolean
  /** For the kind `action`: when the step began, whether it ran a command of the user, its `do`, and its result. */
  step?: Readonly<{ from: number; isCommand: boolean; action?: string; code?: string }>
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
 * The state of all HSMs at one moment. `served`: the client requests that an HSM answered since its start. `traffic`:
 * the requests that the client proxy sent to it.
 */
export type Observation = Readonly<{
  at: number
  pid: number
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
