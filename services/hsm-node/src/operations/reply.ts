import * as E from 'fp-ts/lib/Either.js'
import { HSM_RETURN } from '@hsmlab/domain/hsm'
import { CKR, refuse, type Rejection, rejection } from '@hsmlab/pkcs11'
import { reasonBody, type SessionReply } from '@hsmlab/protocol'

/** The body of a reply, or a refusal. */
export type Answer = E.Either<Rejection, Uint8Array>
/** A refusal, which is assignable to the result type of every operation. */
export type Refusal = E.Either<Rejection, never>

/** The success of an operation that returns nothing. */
export const done: E.Either<Rejection, void> = E.right(undefined)

/** The name of the refusal in a trace; `undefined`: the operation succeeded. */
export const failureOf = (answer: Answer): string | undefined => (E.isLeft(answer) ? answer.left._tag : undefined)

/** Clients send such a request again after a pause. */
export const busy = (message: string): Refusal =>
  E.left({ ...rejection('CKR_FUNCTION_FAILED', message), hsmReturn: HSM_RETURN.busy })

export const MALFORMED: Refusal = refuse('CKR_ARGUMENTS_BAD', 'The HSM could not read the request.')
export const NOT_LOGGED_IN: Refusal = refuse('CKR_USER_NOT_LOGGED_IN', 'Nobody is logged in on this session.')
export const NO_MASKING_KEY: Refusal = refuse('CKR_DEVICE_ERROR', 'The HSM has no masking key.')

export const sessionReply = (requestId: number, answer: Answer): SessionReply =>
  E.isRight(answer)
    ? { requestId, ckr: 0, hsmReturn: 0, body: answer.right }
    : {
        requestId,
        ckr: CKR[answer.left._tag],
        hsmReturn: answer.left.hsmReturn,
        body: reasonBody(answer.left),
      }
