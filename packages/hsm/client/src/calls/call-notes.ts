import type { LatestRefusals } from '@hsmlab/operator-api'
import type { Rejection } from '@hsmlab/pkcs11'
import type { TraceContext, Tracer } from '@hsmlab/ports'
import type { RequestTimes } from '@hsmlab/protocol'
import type { ProgramWatch, RefusedProgram } from '../program-watch.ts'
import type { EmptySearches } from './empty-searches.ts'

/** One attempt of a call on one HSM. Times are monotonic milliseconds of this process, except `atHsm`, which uses the HSM's clock. */
export type HsmAttempt = {
  readonly hsmId: string
  readonly availabilityZone: string
  readonly postedAt: number
  /** When the client began to encrypt the request. */
  sealingAt?: number
  sentAt?: number
  /** When the encrypted reply arrived. */
  receivedAt?: number
  /** When the reply was decoded, or the client gave up. */
  endedAt?: number
  atHsm?: RequestTimes
  /** Why the attempt failed: a PKCS#11 return value, or the reason why the reply was lost. */
  failure?: string
}

/** The operation, mechanism and key of a call. It contains no secret and no payload. */
export type CallSubject = Readonly<{
  program: string
  username: string | undefined
  operation: string
  /** Number of a PKCS#11 mechanism. */
  mechanism: number | undefined
  /** 0 if the call uses no key. */
  keyHandle: number
}>

/** The trace of one call by a program. */
export type CallNotes = {
  /** The function that the program called. Default: the operation of `subject`. */
  readonly name: string | undefined
  /** Monotonic milliseconds. */
  readonly startedAt: number
  /** A sampled call records every step. Other calls record only failures. */
  isSampled: boolean
  /** The call did not complete synchronously, so it may have involved HSMs. */
  hasWaited?: boolean
  /** When the program received the response to its previous call, if that was recorded. */
  readonly freeAt?: number
  subject?: CallSubject
  refused?: RefusedProgram | undefined
  /** The faults that have struck the call. */
  faults?: ReadonlyArray<string> | undefined
  /** The call's span in the exported trace. */
  trace?: TraceContext | undefined
  attempts?: HsmAttempt[]
  /** When the program made its next call. */
  nextAt?: number
}

/** The observers that measure calls. */
export type CallWatchers = Readonly<{
  /** Starts a trace for each call. */
  tracer?: Tracer | undefined
  callTracker?: CallTracker | undefined
  programWatch?: ProgramWatch | undefined
}>

/** Records where calls spend their time. Only a few calls are sampled, to keep the overhead low. */
export interface CallTracker {
  /** The call that is starting. It is set only while its handler runs synchronously. */
  current: CallNotes | undefined
  /** Monotonic milliseconds. */
  readonly now: () => number
  /** True if a user has viewed the recorded calls recently. `now` is in monotonic milliseconds. */
  readonly isWatched: (now: number) => boolean
  /** True a few times per second, when the next call should be sampled. `now` is in monotonic milliseconds. */
  readonly isDue: (now: number) => boolean
  /** The latest refusals, for `hsmlab why`. `end` adds each refused call. */
  readonly latest: LatestRefusals
  readonly emptySearches?: EmptySearches
  /** Finishes the trace when the program has received its response. */
  readonly end: (notes: CallNotes, refusal: Rejection | undefined) => void
}
