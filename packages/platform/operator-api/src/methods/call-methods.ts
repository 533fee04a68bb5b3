import * as t from 'io-ts'

const optional = <Members extends t.Props>(members: Members) => t.exact(t.partial(members))

/** Where a step of a call happens: in the program, in the client proxy, between proxy and HSM, in the HSM. */
export const CallPlace = t.keyof({ program: null, proxy: null, link: null, hsm: null })
export type CallPlace = t.TypeOf<typeof CallPlace>

/** One step. Times are microseconds since the first step began, with fractions. */
export const CallStep = t.intersection([
  t.strict({ place: CallPlace, text: t.string, fromMicros: t.number, toMicros: t.number }),
  optional({
    /** Set if the step failed: a PKCS#11 return value, or how the response was lost. */
    failure: t.string,
  }),
])
export type CallStep = t.TypeOf<typeof CallStep>

/** `asked-again`: the call was retried on another HSM, because the first one did not respond or could not serve it. */
export const CallKind = t.keyof({ usual: null, 'asked-again': null, refused: null })
export type CallKind = t.TypeOf<typeof CallKind>

/** A recorded call of a program. `summary` explains in a sentence or two where the time was spent. */
export const RecordedCall = t.intersection([
  t.strict({
    id: t.string,
    kind: CallKind,
    /** A function of PKCS#11, or an operation. */
    name: t.string,
    /** Microseconds of Unix time. */
    atMicros: t.number,
    /** From the first step to the end of the last one. */
    micros: t.number,
    summary: t.string,
    steps: t.readonlyArray(CallStep),
  }),
  optional({ program: t.string, username: t.string, mechanism: t.string, keyHandle: t.number, code: t.string }),
])
export type RecordedCall = t.TypeOf<typeof RecordedCall>

export const CALL_METHODS = {
  /** The latest call of each kind, with its steps. The `usual` call is the median of the recently sampled calls. */
  calls: { params: t.strict({}), result: t.strict({ calls: t.readonlyArray(RecordedCall) }) },
} as const
