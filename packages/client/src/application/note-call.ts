import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import { decodeCryptoRequest, OPERATION, operationOf } from '@hsmlab/protocol'
import type { CallNotes, CallSubject, HsmVisit } from '../calls/call-notes.ts'
import type { ApplicationState, Call, SessionSlot } from '../state.ts'

/** Look-ups of keys are parts of other calls. */
const isNoted = (operation: number): boolean => operation !== OPERATION.getKey

const USES_KEY: ReadonlyArray<number> = [OPERATION.sign, OPERATION.verify, OPERATION.encrypt, OPERATION.decrypt]

const subjectOf = ({ application, operation, handle, body }: Call): CallSubject => ({
  program: application.name,
  username: application.identity?.username,
  operation: operationOf(operation)?.name ?? String(operation),
  mechanism: USES_KEY.includes(operation) ? decodeCryptoRequest(body)?.mechanism.type : undefined,
  keyHandle: handle,
})

/** The notes of the call that asks now. A few calls a second are sampled. */
export const notesOf = ({ cluster }: ApplicationState, operation: number): CallNotes | undefined => {
  const { callTracker } = cluster.env
  if (callTracker === undefined || !isNoted(operation)) return undefined
  const { current } = callTracker
  if (!callTracker.isDue(cluster.now)) return current
  const notes = current ?? { name: undefined, startedAt: callTracker.now(), isSampled: true }
  notes.isSampled = true
  return notes
}

/** Notes what went wrong in a call that was not sampled. From then on every step is noted. */
const noteLate = (request: Call): CallNotes | undefined => {
  if (request.application.cluster.env.callTracker === undefined || !isNoted(request.operation)) return undefined
  request.notes ??= { name: undefined, startedAt: request.postedAt, isSampled: true }
  request.notes.isSampled = true
  request.notes.subject ??= subjectOf(request)
  request.notes.trace ??= request.trace
  return request.notes
}

const addVisit = (request: Call, notes: CallNotes, { link: { member } }: SessionSlot): HsmVisit => {
  const { hsmId, availabilityZone } = member
  const visit: HsmVisit = { hsmId, availabilityZone, postedAt: request.postedAt }
  notes.visits = [...(notes.visits ?? []), visit]
  return visit
}

/** The request of a sampled call was posted to an HSM. */
export const notePosted = (request: Call, slot: SessionSlot): void => {
  const { notes } = request
  if (notes?.isSampled !== true) return
  notes.subject ??= subjectOf(request)
  notes.trace ??= request.trace
  request.visit = addVisit(request, notes, slot)
}

/** The HSM did not do it. `why`: a return value, or how the answer was lost. */
export const noteFailure = (request: Call, why: string): void => {
  const { slot } = request
  const notes = noteLate(request)
  if (notes === undefined || slot === undefined) return
  const visit = request.visit ?? addVisit(request, notes, slot)
  visit.failure = why
  visit.endedAt ??= request.application.cluster.env.clock.monotonicMillis()
  request.visit = undefined
}

/** Ends the notes that began here. The socket that serves the program ends the other notes, and reports refusals. */
export const noteResult = ({ notes, application }: Call, result: E.Either<Rejection, unknown>): void => {
  if (notes === undefined || notes.name !== undefined || E.isLeft(result)) return
  application.cluster.env.callTracker?.end(notes, undefined)
}
