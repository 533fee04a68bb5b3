import * as t from 'io-ts'
import { struct } from '@hsmlab/event-sourcing'

/** Counts up from 1 on each connection; replies and events carry their request's. */
const RequestId = t.refinement(t.number, (id) => Number.isSafeInteger(id) && id >= 0, 'RequestId')

/** The request of a client: one JSON object per line. */
export const LocalRequest = t.strict({ id: RequestId, method: t.string, params: t.UnknownRecord })
export type LocalRequest = t.TypeOf<typeof LocalRequest>

/**
 * Why a request failed: `code` is for programs (a `CKR_` name at the client socket), `message` for people and without
 * a secret. `hsmReturn` is the HSM's own code, where there is one. `cure`: what the person can do.
 */
export const LocalError = struct({ code: t.string, message: t.string }, { hsmReturn: t.number, cure: t.string })
export type LocalError = t.TypeOf<typeof LocalError>

/** Why a command failed: a stable code for programs, and a message for people. */
export type Problem = Readonly<{ code: string; message: string }>

/**
 * Exactly one of the three: any number of events, then a result or an error. Id 0: about no request in particular.
 * `warnings` are for people: the request was answered, and there is something that they should know.
 */
export const LocalReply = struct(
  { id: RequestId },
  { event: t.unknown, error: LocalError, result: t.unknown, warnings: t.readonlyArray(t.string) },
)
export type LocalReply = t.TypeOf<typeof LocalReply>

/** Codes of errors that the protocol itself gives. */
export const LOCAL_ERROR = {
  malformedRequest: 'MalformedRequest',
  unknownMethod: 'UnknownMethod',
  malformedParams: 'MalformedParams',
  malformedReply: 'MalformedReply',
  lineTooLong: 'LineTooLong',
  tooManyRequests: 'TooManyRequests',
  connectionClosed: 'ConnectionClosed',
  /** The service that has the answer does not run, or cannot be reached. */
  serviceAway: 'ServiceAway',
  internalError: 'InternalError',
} as const
