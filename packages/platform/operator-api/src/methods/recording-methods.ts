import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { numberParam } from '../faults/fault-params.ts'
import { LOCAL_LINE_SIZE_MAX } from '../wire/line-reader.ts'
import type { ServiceApi } from '../wire/service-api.ts'

/** Calls in one answer of `recordedCalls`. */
const RECORDED_PAGE_MAX = 500
/** Long object names make a page end early, so that it fits a line. A character has up to three bytes. */
const PAGE_LENGTH_MAX = LOCAL_LINE_SIZE_MAX / 4

/** One call of a user's program. It holds no secrets: `object` and `ciphertext` are its only traces of the arguments. */
export const ProgramCall = struct(
  {
    api: t.keyof({ pkcs11: null, aws: null, cli: null }),
    /** `C_Sign`, `kms:Decrypt`, `cloudhsm-cli:sign`. */
    name: t.string,
    /** Its number among the calls of that name, from 1: the `nth` of a fault that is set when the recording starts. 0 for a failed call that no fault can select. */
    nth: t.number,
    /** When it arrived, in microseconds of Unix time. */
    atMicros: t.number,
  },
  {
    /** `OK`, a PKCS#11 return value, or an AWS error code. Missing while the call is in progress. */
    result: t.string,
    /** See `programName`. */
    program: t.string,
    /** From arrival to answer. */
    micros: t.number,
    /** Why the call failed, if hsmlab has more detail than the code. */
    reason: t.string,
    /** A stable name of that reason, such as `throttled`, where the result does not identify it. */
    reasonCode: t.string,
    /** True if a `call` or `aws` fault affected the call. */
    struck: t.boolean,
    /** True while the call waits in a `hang`. With `after`, the call has already taken effect. */
    held: t.boolean,
    /** True for an AWS call that is signed with the session of a role. */
    hasSession: t.boolean,
    /** True if an AWS SDK has marked the request as its own retry. */
    isRetry: t.boolean,
    /** `bucket/key` of an S3 call on one object. For a copy, this is the destination. */
    object: t.string,
    /** The `fingerprintOf` the input of a call that decrypts or unwraps. */
    ciphertext: t.string,
    /** True for an AWS call that used the HSMs of a KMS key store, or tried to. */
    usesHsm: t.boolean,
  },
)
export type ProgramCall = t.TypeOf<typeof ProgramCall>

export const FROM_PARAM = numberParam('N', 'the `next` of the page before [0]', 0, 1_000_000)

const Nothing = t.strict({})

/** The methods of the operator, and of each service that programs call. */
export const RECORDING_METHODS = {
  /** Starts recording the PKCS#11, `cloudhsm-cli` and AWS calls of programs, and discards any earlier recording. */
  startRecording: { params: Nothing, result: Nothing },
  /** The recorded calls stay until the next start. */
  stopRecording: { params: Nothing, result: Nothing },
  /**
   * The recorded calls in the order of their arrival, from index `from` on. `next` is the `from` of the next page, if there is one.
   * `dropped` counts the calls that did not fit the recording.
   */
  recordedCalls: {
    params: t.exact(t.partial({ from: FROM_PARAM.codec })),
    result: struct({ calls: t.readonlyArray(ProgramCall), dropped: t.number }, { next: t.number }),
  },
} as const

/** The method of the operator, the client proxy and the region by which a scenario makes a fault hit a call in flight. */
export const HOLD_METHODS = {
  /**
   * Routes the next call of a program or of KMS to one of these HSMs, and keeps it pending. Repeat the call until `isHeld`. The hold ends with an
   * empty list, or some seconds after the last repetition.
   */
  holdCall: { params: t.strict({ hsmIds: t.readonlyArray(t.string) }), result: t.strict({ isHeld: t.boolean }) },
} as const

export type Recording = Readonly<{ calls: ReadonlyArray<ProgramCall>; dropped: number }>
type Page = Recording & Readonly<{ next?: number }>

export type ProgramCallRecorder = ServiceApi<typeof RECORDING_METHODS>

/** One answer of `recordedCalls`. */
export const recordingPage = ({ calls, dropped }: Recording, from = 0): Page => {
  let length = 0
  const page = calls
    .slice(from, from + RECORDED_PAGE_MAX)
    .filter((call) => (length += JSON.stringify(call).length) <= PAGE_LENGTH_MAX)
  const next = from + page.length
  return { calls: page, dropped, ...(next < calls.length && { next }) }
}

/** Reads all pages of `recordedCalls`. Left: the first error. */
export const wholeRecording = async <Failure>(
  page: (params: Readonly<{ from: number }>) => Promise<E.Either<Failure, Page>>,
): Promise<E.Either<Failure, Recording>> => {
  const calls: ProgramCall[] = []
  for (let from = 0; ;) {
    const read = await page({ from })
    if (E.isLeft(read)) return read
    calls.push(...read.right.calls)
    if (read.right.next === undefined) return E.right({ calls, dropped: read.right.dropped })
    from = read.right.next
  }
}
