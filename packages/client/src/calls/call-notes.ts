import type { Rejection } from '@hsmlab/pkcs11'
import type { TraceContext, Tracer } from '@hsmlab/ports'
import type { RequestTimes } from '@hsmlab/protocol'
import type { LatestRefusals } from '@hsmlab/protocol/local'

/** One request of a call to one HSM. Times are monotonic milliseconds of this process; `atHsm` has the HSM's clock. */
export type HsmVisit = {
  readonly hsmId: string
  readonly availabilityZone: string
  readonly postedAt: number
  /** The client began to encrypt the request. */
  sealingAt?: number
  sentAt?: number
  /** The answer came, still encrypted. */
  heardAt?: number
  /** The answer was read, or given up. */
  endedAt?: number
  atHsm?: RequestTimes
  /** Why the HSM did not do it: a return value of PKCS#11, or how its answer was lost. */
  failure?: string
}

/** What a call is about. It names no secret and no data. */
export type CallSubject = Readonly<{
  program: string
  username: string | undefined
  operation: string
  /** Number of a PKCS#11 mechanism. */
  mechanism: number | undefined
  /** 0: no key. */
  keyHandle: number
}>

/** Notes on one call of a program. */
export type CallNotes = {
  /** What the program called. `undefined`: the operation of `subject`. */
  readonly name: string | undefined
  /** Monotonic milliseconds. */
  readonly startedAt: number
  /** Every step is noted. Of other calls only what goes wrong is. */
  isSampled: boolean
  /** The answer did not come at once, so HSMs may have been asked. */
  hasWaited?: boolean
  /** When the program had the answer to its call before, if that was noted. */
  readonly freeAt?: number
  subject?: CallSubject
  /** The step of the tracer that the call is. */
  trace?: TraceContext | undefined
  visits?: HsmVisit[]
  /** When the program made its next call. */
  nextAt?: number
}

/** Who sees where the time of calls goes. */
export type CallWatchers = Readonly<{
  /** Each call begins a trace. */
  tracer?: Tracer | undefined
  callTracker?: CallTracker | undefined
}>

/** Takes notes on calls, for people who want to see where the time goes. Few calls are sampled, so that all stay fast. */
export interface CallTracker {
  /** The call that starts right now. It is set while its handler runs, until the first pause. */
  current: CallNotes | undefined
  /** Monotonic milliseconds. */
  readonly now: () => number
  /** Somebody looks at calls, or did a moment ago. `now`: monotonic milliseconds. */
  readonly isWatched: (now: number) => boolean
  /** True a few times a second, for the call that is to be sampled. `now`: monotonic milliseconds. */
  readonly isDue: (now: number) => boolean
  /** The latest refusals, for `hsmlab why`. `end` adds those of calls. */
  readonly latest: LatestRefusals
  /** The program has its answer. */
  readonly end: (notes: CallNotes, refusal: Rejection | undefined) => void
}
