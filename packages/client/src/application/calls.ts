import * as E from 'fp-ts/lib/Either.js'
import { CKR, type Rejection } from '@hsmlab/pkcs11'
import { OPERATION } from '@hsmlab/protocol'
import { anyAlive, isReachable, isReachSettled } from '../cluster/reach.ts'
import {
  availabilityFailure,
  availabilityMessage,
  closedFailure,
  connectionLostFailure,
  holdersUnreachableFailure,
  noSuchKeyFailure,
  noSuchObjectFailure,
  overloadFailure,
  refusal,
  sessionKeyLostFailure,
  sessionKeyUnreachableFailure,
  tooLongFailure,
  unreachableFailure,
} from '../failure.ts'
import {
  CALL_MILLIS,
  CALLS_MAX,
  LOOK_UP_WAIT_MILLIS,
  MOVES_MAX,
  SESSION_KEY_TIMEOUT_MILLIS,
  THROTTLED,
} from '../limits.ts'
import { BODY_SIZE_MAX, post } from '../link/link.ts'
import type {
  ApplicationState,
  Call,
  Cluster,
  Link,
  Loss,
  Placement,
  Reply,
  SessionSlot,
  SessionKey,
} from '../state.ts'
import { chooseSlot, chooseSlotForCall } from './choose-slot.ts'
import { findHolders, type Whereabouts } from './find-holders.ts'
import { noteFailure, notePosted, noteResult, notesOf } from './note-call.ts'
import { isAvailable, removeHolder } from './placements.ts'
import { restoreSlot } from './present-password.ts'
import { dropSession, hasSession, isReady } from './slots.ts'
import { throttleWait } from './throttled.ts'

type CallResult = E.Either<Rejection, Uint8Array>

const NOT_TRIED: ReadonlyArray<Link> = []
const LOOK_UPS_MAX = 2

/**
 * One idempotent operation on any HSM that holds the key. Every signature is such a call. `handle` 0: no key. It fails
 * with CKR_DEVICE_ERROR when no HSM answers within 10 s.
 */
export const call = (
  application: ApplicationState,
  operation: number,
  handle: number,
  body: Uint8Array,
): Promise<CallResult> => {
  const { cluster } = application
  if (application.closed) return Promise.resolve(E.left(closedFailure))
  if (cluster.calls >= CALLS_MAX) return Promise.resolve(E.left(overloadFailure))
  if (body.length > BODY_SIZE_MAX) return Promise.resolve(E.left(tooLongFailure))
  cluster.calls += 1
  return new Promise((resolve) =>
    dispatch({
      _tag: 'call',
      operation,
      body,
      session: 0,
      requestId: 0,
      postedAt: 0,
      resendAt: 0,
      resendWait: 0,
      deadline: cluster.now + CALL_MILLIS,
      trace: cluster.env.tracer?.current(),
      notes: notesOf(application, operation),
      visit: undefined,
      application,
      handle,
      slot: undefined,
      tried: NOT_TRIED,
      moves: 0,
      lookUps: 0,
      wasShort: false,
      throttled: 0,
      notBefore: 0,
      resolve,
    }),
  )
}

const settle = (request: Call, result: CallResult): void => {
  const { application, resolve } = request
  noteResult(request, result)
  application.cluster.calls -= 1
  if (E.isRight(result)) application.calls.done += 1
  else application.calls.failed += 1
  resolve(result)
}

const dispatch = (request: Call): void => {
  const { application, handle } = request
  if (application.closed) return settle(request, E.left(closedFailure))
  if (handle === 0) return place(request, undefined)
  const sessionKey = application.sessionKeys.get(handle)
  if (sessionKey !== undefined) return placeSessionKey(request, sessionKey)
  const placement = application.placements.get(handle)
  if (placement === undefined) return lookUp(request)
  if (application.keyAvailabilityCheck && !isAvailable(placement) && !isReadable(request, placement)) {
    return judgeShortage(request)
  }
  place(request, placement)
}

/** "Key availability" limits the use of a key. Its attributes can be read from a single HSM. */
const isReadable = ({ operation, lookUps }: Call, { holders }: Placement): boolean =>
  operation === OPERATION.getKey && lookUps > 0 && holders.some(isReachable)

const place = (request: Call, placement: Placement | undefined): void => {
  const slot = chooseSlotForCall(request.application, placement?.holders, request.tried)
  if (slot !== undefined) return send(request, slot)
  const isDeniedByAll = placement?.holders.every((holder) => request.tried.includes(holder)) === true
  if (isDeniedByAll) return settle(request, E.left(noSuchKey(request)))
  park(request)
}

const send = (request: Call, slot: SessionSlot): void => {
  if (request.moves >= MOVES_MAX) return settle(request, E.left(unreachableFailure(request.application.cluster)))
  request.moves += 1
  request.slot = slot
  request.session = slot.session
  post(request.application.cluster, slot.link, request)
  notePosted(request, slot)
}

/**
 * The client knows too few holders. It asks all HSMs for this call, and once more after a moment, before it refuses the
 * key: an HSM that is coming back may be silent for that moment.
 */
const judgeShortage = (request: Call): void => {
  const { application, handle } = request
  const { cluster } = application
  if (!anyAlive(cluster) || !isReachSettled(cluster)) return park(request)
  if (request.lookUps === 0) return lookUp(request)
  if (!request.wasShort) {
    request.wasShort = true
    request.notBefore = cluster.now + LOOK_UP_WAIT_MILLIS
    return park(request)
  }
  if (request.lookUps < LOOK_UPS_MAX) return lookUp(request)
  cluster.env.logger.log('error', availabilityMessage(handle))
  settle(request, E.left(availabilityFailure(handle)))
}

/** A session key lives on one HSM, in one session there, and ends with it. */
const placeSessionKey = (request: Call, { slot, incarnation }: SessionKey): void => {
  const { application, handle } = request
  const isGone = slot.link.closed || slot.incarnation !== incarnation || !hasSession(slot)
  if (isGone) {
    application.sessionKeys.delete(handle)
    return settle(request, E.left(sessionKeyLostFailure))
  }
  if (isReady(application, slot)) return send(request, slot)
  const isGivenUp = slot.link.silence >= SESSION_KEY_TIMEOUT_MILLIS && anyAlive(application.cluster)
  if (isGivenUp) return settle(request, E.left(sessionKeyUnreachableFailure))
  park(request)
}

const noSuchKey = ({ operation }: Call): Rejection =>
  operation === OPERATION.getKey ? noSuchObjectFailure : noSuchKeyFailure

/** Calls for one handle wait for one look-up. */
const lookUp = (request: Call): void => {
  const { application, handle } = request
  if (application.cluster.deleted.has(handle)) return settle(request, E.left(noSuchKey(request)))
  if (request.lookUps >= LOOK_UPS_MAX) return settle(request, E.left(noSuchKey(request)))
  const waiting = application.lookUps.get(handle)
  if (waiting !== undefined) {
    waiting.push(request)
    return
  }
  const requests = [request]
  application.lookUps.set(handle, requests)
  void lookUpFor(application, handle, requests)
}

const lookUpFor = async (
  application: ApplicationState,
  handle: number,
  requests: ReadonlyArray<Call>,
): Promise<void> => {
  const found = await findHolders(application, handle)
  application.lookUps.delete(handle)
  for (const request of requests) afterLookUp(request, found)
}

const afterLookUp = (request: Call, found: Whereabouts): void => {
  if (found === 'undecided') {
    request.notBefore = request.application.cluster.now + LOOK_UP_WAIT_MILLIS
    return park(request)
  }
  if (found === 'out-of-reach') return settle(request, E.left(holdersUnreachableFailure))
  request.lookUps += 1
  if (found === 'absent') return settle(request, E.left(noSuchKey(request)))
  dispatch(request)
}

/** Waits for the next tick, or for a later one. */
const park = (request: Call): void => {
  request.slot = undefined
  request.application.cluster.parked.push(request)
}

/** Tries waiting calls again. Calls past their deadline fail. */
export const retryParked = (cluster: Cluster): void => {
  if (cluster.parked.length === 0) return
  const { parked } = cluster
  cluster.parked = []
  for (const request of parked) {
    if (cluster.now >= request.deadline) settle(request, E.left(unreachableFailure(request.application.cluster)))
    else if (cluster.now < request.notBefore) cluster.parked.push(request)
    else dispatch(request)
  }
}

const isSessionProblem = (ckr: number): boolean =>
  ckr === CKR.CKR_SESSION_HANDLE_INVALID || ckr === CKR.CKR_SESSION_CLOSED

const isKeyProblem = (ckr: number): boolean =>
  ckr === CKR.CKR_KEY_HANDLE_INVALID || ckr === CKR.CKR_OBJECT_HANDLE_INVALID

/** An HSM has answered `request`. */
export const callReplied = (request: Call, { ckr, hsmReturn, body }: Reply): void => {
  if (ckr === CKR.CKR_OK) return settle(request, E.right(body))
  noteFailure(request, refusal(ckr, hsmReturn, body)._tag)
  if (hsmReturn === THROTTLED) return callThrottled(request, refusal(ckr, hsmReturn, body))
  if (isSessionProblem(ckr)) return sessionLost(request)
  if (isKeyProblem(ckr) && request.handle !== 0) return keyUnknown(request)
  if (ckr === CKR.CKR_DEVICE_ERROR) return hsmUnable(request, refusal(ckr, hsmReturn, body))
  settle(request, E.left(refusal(ckr, hsmReturn, body)))
}

const callThrottled = (request: Call, why: Rejection): void => {
  const { cluster } = request.application
  const wait = throttleWait(cluster, why, request.throttled)
  if (wait === undefined) return settle(request, E.left(why))
  request.notBefore = cluster.now + wait
  request.throttled += 1
  park(request)
}

const sessionLost = (request: Call): void => {
  const { application, slot } = request
  if (slot !== undefined) {
    if (slot.session === request.session) dropSession(slot)
    void restoreSlot(application, slot)
  }
  if (application.failsOver) dispatch(request)
  else settle(request, E.left(connectionLostFailure))
}

const keyUnknown = (request: Call): void => {
  const { application, handle, slot } = request
  if (application.sessionKeys.delete(handle) || slot === undefined) {
    return settle(request, E.left(noSuchKey(request)))
  }
  request.tried = [...request.tried, slot.link]
  removeHolder(application, handle, slot.link)
  dispatch(request)
}

/** The HSM does not serve, or its storage is broken. Another HSM gets the call, if calls fail over. */
const hsmUnable = (request: Call, why: Rejection): void => {
  const { application, handle, slot } = request
  if (slot === undefined || !application.failsOver || application.sessionKeys.has(handle))
    return settle(request, E.left(why))
  request.tried = [...request.tried, slot.link]
  const other = chooseSlot(application, application.placements.get(handle)?.holders, request.tried)
  if (other === undefined) settle(request, E.left(why))
  else send(request, other)
}

/** The HSM gives no answer. Another HSM gets the call, if calls fail over. */
export const callLost = (request: Call, why: Loss): void => {
  noteFailure(request, why)
  if (why === 'deadline') return settle(request, E.left(unreachableFailure(request.application.cluster)))
  if (!request.application.failsOver) return settle(request, E.left(connectionLostFailure))
  request.slot = undefined
  dispatch(request)
}

/** Fails the waiting calls of an application. */
export const abandonCalls = (application: ApplicationState): void => {
  const { cluster } = application
  const mine = cluster.parked.filter((request) => request.application === application)
  cluster.parked = cluster.parked.filter((request) => request.application !== application)
  for (const { link } of application.slots) {
    for (const request of link.pending.values()) {
      if (request._tag !== 'call' || request.application !== application) continue
      link.pending.delete(request.requestId)
      request.requestId = 0
      mine.push(request)
    }
  }
  for (const request of mine) settle(request, E.left(closedFailure))
}
