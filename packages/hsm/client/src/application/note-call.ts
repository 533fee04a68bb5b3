import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import type { NoteHsm } from '@hsmlab/ports'
import { decodeCryptoRequest, OPERATION, operationOf } from '@hsmlab/protocol'
import type { CallNotes, CallSubject, HsmAttempt } from '../calls/call-notes.ts'
import type { ApplicationState, Call, HsmSession } from '../state.ts'

/** Key look-ups are not recorded, because they are steps of other calls. */
const isNoted = (operation: number): boolean => operation !== OPERATION.getKey

const USES_KEY: ReadonlyArray<number> = [OPERATION.sign, OPERATION.verify, OPERATION.encrypt, OPERATION.decrypt]

const subjectOf = ({ application, operation, handle, body }: Call): CallSubject => ({
  program: application.name,
  username: application.identity?.username,
  operation: operationOf(operation)?.name ?? String(operation),
  mechanism: USES_KEY.includes(operation) ? decodeCryptoRequest(body)?.mechanism.type : undefined,
  keyHandle: handle,
})

/** Returns the trace of the current call. A few calls per second are sampled. */
export const notesOf = ({ cluster }: ApplicationState, operation: number): CallNotes | undefined => {
  const { callTracker } = cluster.env
  if (callTracker === undefined || !isNoted(operation)) return undefined
  const { current } = callTracker
  if (!callTracker.isDue(cluster.now)) return current
  const notes = current ?? { name: undefined, startedAt: callTracker.now(), isSampled: true }
  notes.isSampled = true
  return notes
}

/** Starts a trace for an unsampled call that hit a failure. All later steps are recorded. */
const noteLate = (request: Call): CallNotes | undefined => {
  if (request.application.cluster.env.callTracker === undefined || !isNoted(request.operation)) return undefined
  request.notes ??= { name: undefined, startedAt: request.postedAt, isSampled: true }
  request.notes.isSampled = true
  request.notes.subject ??= subjectOf(request)
  request.notes.trace ??= request.trace
  return request.notes
}

const addAttempt = (request: Call, notes: CallNotes, { link: { member } }: HsmSession): HsmAttempt => {
  const { hsmId, availabilityZone } = member
  const attempt: HsmAttempt = { hsmId, availabilityZone, postedAt: request.postedAt }
  notes.attempts = [...(notes.attempts ?? []), attempt]
  return attempt
}

/** Records that the request of a sampled call was posted to an HSM. */
export const notePosted = (request: Call, hsmSession: HsmSession): void => {
  const { notes } = request
  if (notes?.isSampled !== true) return
  notes.subject ??= subjectOf(request)
  notes.trace ??= request.trace
  request.attempt = addAttempt(request, notes, hsmSession)
}

/** Records a failed attempt. `why` is a PKCS#11 return value, or the reason why the reply was lost. */
export const noteFailure = (request: Call, why: string): void => {
  const { hsmSession } = request
  const notes = noteLate(request)
  if (notes === undefined || hsmSession === undefined) return
  const attempt = request.attempt ?? addAttempt(request, notes, hsmSession)
  attempt.failure = why
  attempt.endedAt ??= request.application.cluster.env.clock.monotonicMillis()
  request.attempt = undefined
}

/** Finishes a trace that the client started itself. The program's socket finishes the other traces, and reports refusals. */
export const noteResult = ({ notes, application }: Call, result: E.Either<Rejection, unknown>): void => {
  if (notes === undefined || notes.name !== undefined || E.isLeft(result)) return
  application.cluster.env.callTracker?.end(notes, undefined)
}

/** The part that the HSM of a posted request has in the program's call. */
export const roleOf = ({ operation, moves }: Call): Parameters<NoteHsm>[1] => {
  if (!isNoted(operation)) return 'other'
  return moves > 1 ? 'retry' : 'operation'
}
