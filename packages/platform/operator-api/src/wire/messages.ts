import type { Either } from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/** Counts up from 1 on each connection. Replies and events carry the id of their request. */
const RequestId = t.refinement(t.number, (id) => Number.isSafeInteger(id) && id >= 0, 'RequestId')

/** The request of a client: one JSON object per line. */
export const LocalRequest = t.strict({ id: RequestId, method: t.string, params: t.UnknownRecord })
export type LocalRequest = t.TypeOf<typeof LocalRequest>

/**
 * Why a request failed. `code` is for programs (a `CKR_` name at the client socket). `message` is for users, and contains no secret.
 * `hsmReturn` is the HSM's own code, if any. `cure` is a suggested fix. `reasonCode`, `component` and `login` are those of a `Rejection`.
 */
export const LocalError = struct(
  { code: t.string, message: t.string },
  {
    hsmReturn: t.number,
    cure: t.string,
    reasonCode: t.string,
    component: t.keyof({ hsm: null, controller: null, 'client-proxy': null }),
    login: t.strict({ caller: t.string, cause: t.string }),
  },
)
export type LocalError = t.TypeOf<typeof LocalError>

/** Why a command failed: a stable code for programs, and a message for people. */
export type Problem = Readonly<{ code: string; message: string }>

/** A result, or the reason why there is none. */
export type AsyncResult<A> = Promise<Either<Problem, A>>

/**
 * Each reply is an event, a result or an error. A request gets any number of events, then a result or an error. A reply with id 0 belongs
 * to no request. `warnings` are messages for the user that accompany the response.
 */
export const LocalReply = struct(
  { id: RequestId },
  { event: t.unknown, error: LocalError, result: t.unknown, warnings: t.readonlyArray(t.string) },
)
export type LocalReply = t.TypeOf<typeof LocalReply>

/** The error codes of the protocol itself. */
export const LOCAL_ERROR = {
  malformedRequest: 'MalformedRequest',
  unknownMethod: 'UnknownMethod',
  malformedParams: 'MalformedParams',
  malformedReply: 'MalformedReply',
  lineTooLong: 'LineTooLong',
  tooManyRequests: 'TooManyRequests',
  connectionClosed: 'ConnectionClosed',
  tooManyOpenFiles: 'TooManyOpenFiles',
  /** The service that handles the request is not running, or cannot be reached. */
  serviceAway: 'ServiceAway',
  internalError: 'InternalError',
} as const

/** The error of a call to the service with this title, which is down or cannot be reached. */
export const serviceAway = (title: string): LocalError => ({
  code: LOCAL_ERROR.serviceAway,
  message: `${title} does not answer. See: hsmlab status`,
})
