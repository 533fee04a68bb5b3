import * as E from 'fp-ts/lib/Either.js'
import type { CallMechanism } from '../call-mechanism.ts'
import { whenDone } from '../call-result.ts'
import type { Call, CallName } from './calls.ts'
import type { Handler, ServedCall } from './served-calls.ts'

/** Joined calls are numbered above all of p11-kit's calls. */
export const FIRST_JOINED = 1_000

/** Added to the number of a joined C_Sign or C_Verify whose message is replaced by its digest. */
export const OF_DIGEST = 2_000

const KINDS = ['Encrypt', 'Decrypt', 'Digest', 'Sign', 'Verify'] as const

/** The calls that may be joined to an Init call. */
const STEPS: ReadonlyArray<readonly [begin: CallName, step: CallName]> = KINDS.flatMap((kind) =>
  (['', 'Update', 'Final'] as const).map((step) => [`C_${kind}Init`, `C_${kind}${step}`] as const),
)

type Values = ReadonlyArray<unknown>

/** Runs the second call if the first one succeeds. */
const inTurn = (begin: Handler | undefined, step: Handler | undefined): Handler | undefined =>
  begin === undefined || step === undefined
    ? undefined
    : (connection, first, second) =>
        whenDone(begin(connection, ...(first as Values)), (begun) =>
          E.isLeft(begun) ? begun : step(connection, ...(second as Values)),
        )

/** The codec of two calls in one request. */
export const joinedCall = (begin: Call, step: Call): Call => ({
  ...step,
  number: FIRST_JOINED + step.number,
  readRequest: (reader) => [begin.readRequest(reader), step.readRequest(reader)],
  writeRequest: (writer, [first, second]) => {
    begin.writeRequest(writer, first as Values)
    step.writeRequest(writer, second as Values)
  },
})

const join = (begin: ServedCall, step: ServedCall): ServedCall => ({
  name: step.name,
  call: joinedCall(begin.call, step.call),
  handler: inTurn(begin.handler, step.handler),
})

/** The call keeps its name and mechanism, so rules and records treat it like the call with the message. */
const ofDigest = ({ name, call, handler }: ServedCall): ServedCall => ({
  name,
  call: { ...call, number: OF_DIGEST + call.number },
  handler:
    handler &&
    ((connection, first, second) => {
      const [session, mechanism, key] = first as readonly [number, CallMechanism | undefined, number]
      return handler(connection, [session, mechanism && { ...mechanism, takesDigest: true }, key], second)
    }),
})

/**
 * Builds the joined calls of our own module, such as C_SignInit with C_Sign, which save a round trip. The request contains the arguments of
 * both calls in order. The response is that of the second call.
 */
export const joinedCalls = (served: ReadonlyArray<ServedCall>): ReadonlyArray<ServedCall> => {
  const named = (name: CallName) => served.filter((each) => each.name === name)
  const joined = STEPS.flatMap(([begin, step]) =>
    named(begin).flatMap((first) => named(step).map((second) => join(first, second))),
  )
  return [...joined, ...joined.filter(({ name }) => name === 'C_Sign' || name === 'C_Verify').map(ofDigest)]
}
