/**
 * Runs a call: an operation that may be repeated, such as a signature, and that any HSM with the key can serve. Such an HSM is a holder of
 * the key, and a placement is the cached list of a key's holders. An application is one program's connection to the cluster.
 *
 * Picking an HSM and waiting for its reply is not enough. The HSM may be down, may have restarted and lost the session, or may not have the
 * key yet. The program must still get exactly one result, in bounded time. A call is therefore always in one of four states:
 *
 * - Looking up: it waits in `application.lookUps` while the HSMs are asked whether they hold the key.
 * - Pending: it was sent to one HSM, and waits in `link.pending`. The link reports back through `callReplied` or `callLost`.
 * - Parked: it waits in `cluster.parked`, because no holder is ready, a look-up was undecided, or the HSM throttled it. `retryParked` runs
 *   at each tick of the client's timer.
 * - Settled: the program has its result. Only `settle` leads here.
 *
 * `dispatch` chooses the next state of a new call, and of a call that has finished waiting. A pending call is dispatched again if its HSM
 * lacks the key, is silent, or has lost the session. The last two cases are failover, which the settings or strict mode can forbid.
 * `CALL_MILLIS`, `MOVES_MAX` (sends of one call) and `LOOK_UPS_MAX` bound the retries.
 *
 * Two rules of CloudHSM restrict the choice. By "key availability", an application can begin to use a token key only if two reachable HSMs
 * hold it. A session key exists in one session of one HSM, so its calls cannot move.
 *
 * The states are fields and callbacks instead of an async loop, so that a signature allocates only one `Call` and one promise here.
 */

import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { CKR, type Rejection } from '@hsmlab/pkcs11'
import { byRule } from '@hsmlab/ports'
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
  tooLongFailure,
  unreachableFailure,
} from '../failure.ts'
import { CALL_MILLIS, CALLS_MAX, LOOK_UP_WAIT_MILLIS, MOVES_MAX, REFRESH_MILLIS, THROTTLED } from '../limits.ts'
import { BODY_SIZE_MAX, post } from '../link/link.ts'
import type { ApplicationState, Call, Cluster, Link, Loss, Placement, Reply, HsmSession, SessionKey } from '../state.ts'
import { chooseHsm, chooseHsmForCall } from './choose-hsm.ts'
import { findHolders, type LookUpResult } from './find-holders.ts'
import { noteFailure, notePosted, noteResult, notesOf, roleOf } from './note-call.ts'
import { passesCheck, removeHolder } from './placements.ts'
import { restoreSession } from './present-password.ts'
import { dropSession, isReady } from './hsm-sessions.ts'
import { namingSessionKey, sessionKeyFailure } from './session-keys.ts'
import { throttleWait } from './throttled.ts'

type CallResult = E.Either<Rejection, Uint8Array>

const NOT_TRIED: ReadonlyArray<Link> = []
const LOOK_UPS_MAX = 2
/** The handle of a call that uses no key. */
const NO_KEY = 0

const readsKey = (operation: number): boolean => operation === OPERATION.getKey || operation === OPERATION.revealKey

/**
 * Runs an idempotent operation, such as a signature, on any HSM that has the key. `handle` is 0 if the operation needs no key. Fails with
 * CKR_DEVICE_ERROR if no HSM responds within 10 s.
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
      noteHsm: cluster.env.noteHsmOfCall?.(),
      notes: notesOf(application, operation),
      attempt: undefined,
      application,
      handle,
      hsmSession: undefined,
      tried: NOT_TRIED,
      moves: 0,
      lookUps: 0,
      hasWaitedForHolders: false,
      throttled: 0,
      excess: readsKey(operation) ? undefined : cluster.env.throttle?.begin(application),
      notBefore: 0,
      resolve,
    }),
  )
}

const settle = (request: Call, given: CallResult): void => {
  const { application, handle, resolve } = request
  invariant(request.requestId === 0, 'a call leaves its link before it is settled')
  const result = E.isLeft(given) ? E.left(namingSessionKey(application, [handle], given.left)) : given
  noteResult(request, result)
  request.excess?.end()
  application.cluster.calls -= 1
  if (E.isRight(result)) application.calls.done += 1
  else application.calls.failed += 1
  resolve(result)
}

const dispatch = (request: Call): void => {
  const { application, handle } = request
  if (application.closed) return settle(request, E.left(closedFailure))
  if (handle === NO_KEY) return sendToHolder(request, undefined)
  const sessionKey = application.sessionKeys.get(handle)
  if (sessionKey !== undefined) return sendToSessionKeyHost(request, sessionKey)
  const placement = application.placements.get(handle)
  if (placement === undefined) return lookUp(request)
  if (!passesCheck(application, handle, placement) && !isExemptFromCheck(request, placement)) {
    return handleTooFewHolders(request)
  }
  if (application.cluster.now >= placement.refreshAt) refreshPlacement(application, handle, placement)
  sendToHolder(request, placement)
}

/** Looks for the key on the other HSMs in the background, so that a program can outlive all the HSMs on which it found the key. */
const refreshPlacement = (application: ApplicationState, handle: number, placement: Placement): void => {
  placement.refreshAt = application.cluster.now + REFRESH_MILLIS
  const mayBeNewHolder = (hsmSession: HsmSession): boolean =>
    isReady(application, hsmSession) && hsmSession.link.serving && !placement.holders.includes(hsmSession.link)
  if (!application.lookUps.has(handle) && application.hsmSessions.some(mayBeNewHolder))
    void runLookUp(application, handle, [])
}

/** The "key availability" check restricts only the use of a key. Its attributes can be read from a single HSM. */
const isExemptFromCheck = ({ operation, lookUps }: Call, { holders }: Placement): boolean =>
  operation === OPERATION.getKey && lookUps > 0 && holders.some(isReachable)

const sendToHolder = (request: Call, placement: Placement | undefined): void => {
  const hsmSession = chooseHsmForCall(request.application, placement?.holders, request.tried)
  if (hsmSession !== undefined) return send(request, hsmSession)
  const isDeniedByAll = placement?.holders.every((holder) => request.tried.includes(holder)) === true
  if (isDeniedByAll) return settle(request, E.left(noSuchKey(request)))
  park(request)
}

/** The failure that the fault `key-sync-delay` injects. Reads of a key are exempt, because clients read a key while they create it. */
const syncDelayFailure = ({ application, handle, operation }: Call, { link }: HsmSession): Rejection | undefined =>
  readsKey(operation) ? undefined : application.cluster.env.keySyncDelay?.failure(application, handle, link)

const send = (request: Call, hsmSession: HsmSession): void => {
  if (request.moves >= MOVES_MAX) return settle(request, E.left(unreachableFailure(request.application.cluster)))
  const delayFailure = syncDelayFailure(request, hsmSession)
  if (delayFailure !== undefined) return settle(request, E.left(delayFailure))
  request.moves += 1
  request.hsmSession = hsmSession
  request.session = hsmSession.session
  post(request.application.cluster, hsmSession.link, request)
  notePosted(request, hsmSession)
  request.noteHsm?.(hsmSession.link.member.hsmId, roleOf(request))
}

/**
 * Handles a key that too few HSMs are known to have. The client queries all HSMs twice, with a short delay, before it refuses the key,
 * because a reconnecting HSM may miss the first query.
 */
const handleTooFewHolders = (request: Call): void => {
  const { application, handle } = request
  const { cluster } = application
  if (!anyAlive(cluster) || !isReachSettled(cluster)) return park(request)
  if (request.lookUps === 0) return lookUp(request)
  if (!request.hasWaitedForHolders) return waitForHolders(request)
  if (request.lookUps < LOOK_UPS_MAX) return lookUp(request)
  cluster.env.logger.log('error', availabilityMessage(handle))
  settle(request, E.left(availabilityFailure(handle)))
}

const waitForHolders = (request: Call): void => {
  request.hasWaitedForHolders = true
  request.notBefore = request.application.cluster.now + LOOK_UP_WAIT_MILLIS
  park(request)
}

/** A session key exists only in one session on one HSM, and is lost with that session. */
const sendToSessionKeyHost = (request: Call, key: SessionKey): void => {
  const failure = sessionKeyFailure(request.application, key)
  if (failure !== undefined) return settle(request, E.left(failure))
  if (isReady(request.application, key.hsmSession)) send(request, key.hsmSession)
  else park(request)
}

const noSuchKey = ({ operation }: Call): Rejection =>
  operation === OPERATION.getKey ? noSuchObjectFailure : noSuchKeyFailure

/** Finds the HSMs that have the key. Concurrent calls for the same handle share one look-up. */
const lookUp = (request: Call): void => {
  const { application, handle } = request
  if (request.lookUps >= LOOK_UPS_MAX) return settle(request, E.left(noSuchKey(request)))
  const waiting = application.lookUps.get(handle)
  if (waiting === undefined) void runLookUp(application, handle, [request])
  else waiting.push(request)
}

const runLookUp = async (application: ApplicationState, handle: number, requests: Call[]): Promise<void> => {
  invariant(!application.lookUps.has(handle), 'an application runs one look-up for a key at a time')
  application.lookUps.set(handle, requests)
  const found = await findHolders(application, handle, 'use')
  application.lookUps.delete(handle)
  for (const request of requests) afterLookUp(request, found)
}

const afterLookUp = (request: Call, found: LookUpResult): void => {
  if (found === 'undecided') {
    request.notBefore = request.application.cluster.now + LOOK_UP_WAIT_MILLIS
    return park(request)
  }
  if (found === 'out-of-reach') return settle(request, E.left(holdersUnreachableFailure))
  request.lookUps += 1
  if (found === 'absent') return settle(request, E.left(noSuchKey(request)))
  dispatch(request)
}

/** Queues the call for a retry at the next tick or later. */
const park = (request: Call): void => {
  invariant(request.requestId === 0, 'a call leaves its link before it is parked')
  // A look-up can outlast its client, whose timer has then stopped.
  if (request.application.closed) return settle(request, E.left(closedFailure))
  request.hsmSession = undefined
  request.application.cluster.parked.push(request)
}

/** Retries the queued calls. Calls past their deadline fail. */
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

/** Handles an HSM's reply to `request`. */
export const callReplied = (request: Call, { ckr, hsmReturn, body }: Reply): void => {
  if (ckr === CKR.CKR_OK) return settle(request, E.right(body))
  noteFailure(request, refusal(ckr, hsmReturn, body)._tag)
  if (hsmReturn === THROTTLED) return handleThrottled(request, refusal(ckr, hsmReturn, body))
  if (isSessionProblem(ckr)) return handleSessionLost(request)
  if (isKeyProblem(ckr) && request.handle !== NO_KEY) return handleKeyUnknown(request)
  if (ckr === CKR.CKR_DEVICE_ERROR) return handleDeviceError(request, refusal(ckr, hsmReturn, body))
  settle(request, E.left(refusal(ckr, hsmReturn, body)))
}

const handleThrottled = (request: Call, why: Rejection): void => {
  const { cluster } = request.application
  const wait = throttleWait(cluster, why, request.throttled, request.excess)
  if (wait === undefined) return settle(request, E.left(why))
  request.notBefore = cluster.now + wait
  request.throttled += 1
  park(request)
}

/** Whether a request may move to another HSM. Call it only right before the move, because it records the use of a leniency. */
export const mayFailOver = ({ failsOver, strictness }: ApplicationState): boolean =>
  failsOver && !strictness.refuses('failover')

/** The failure of a request that may not move. */
export const withoutFailover = (
  { strictness, cluster }: ApplicationState,
  why: Rejection,
): E.Either<Rejection, never> =>
  E.left(strictness.enforces('failover') && cluster.settings.retryMode !== 'off' ? byRule('failover', why) : why)

const handleSessionLost = (request: Call): void => {
  const { application, hsmSession } = request
  if (hsmSession !== undefined) {
    if (hsmSession.session === request.session) dropSession(hsmSession)
    void restoreSession(application, hsmSession)
  }
  if (mayFailOver(application)) dispatch(request)
  else settle(request, withoutFailover(application, connectionLostFailure))
}

const handleKeyUnknown = (request: Call): void => {
  const { application, handle, hsmSession } = request
  if (application.sessionKeys.delete(handle) || hsmSession === undefined) {
    return settle(request, E.left(noSuchKey(request)))
  }
  request.tried = [...request.tried, hsmSession.link]
  removeHolder(application, handle, hsmSession.link)
  // Another program may have deleted the key. The look-up finds its tombstone, before an HSM that missed the deletion gets the call.
  if (request.lookUps === 0) lookUp(request)
  else dispatch(request)
}

/** Handles CKR_DEVICE_ERROR: the HSM is not serving, or its storage is broken. With failover, the call moves to another HSM. */
const handleDeviceError = (request: Call, why: Rejection): void => {
  const { application, handle, hsmSession } = request
  if (hsmSession === undefined || application.sessionKeys.has(handle)) return settle(request, E.left(why))
  if (!application.failsOver) return settle(request, withoutFailover(application, why))
  const [tried, placement] = [[...request.tried, hsmSession.link], application.placements.get(handle)]
  const other = chooseHsm(application, placement?.holders, tried)
  // When HSMs are replaced in quick succession, the last known holder may leave before the key was looked up on the new ones.
  const mayBeElsewhere =
    !request.hasWaitedForHolders && application.hsmSessions.some(({ link }) => !tried.includes(link))
  if ((other === undefined && !mayBeElsewhere) || !mayFailOver(application)) return settle(request, E.left(why))
  if (other !== undefined) {
    request.tried = tried
    return send(request, other)
  }
  if (placement !== undefined) refreshPlacement(application, handle, placement)
  waitForHolders(request)
}

/** Handles a missing reply. With failover, the call moves to another HSM. */
export const callLost = (request: Call, why: Loss): void => {
  noteFailure(request, why)
  if (why === 'deadline') return settle(request, E.left(unreachableFailure(request.application.cluster)))
  if (!mayFailOver(request.application))
    return settle(request, withoutFailover(request.application, connectionLostFailure))
  request.hsmSession = undefined
  dispatch(request)
}

/** Fails the waiting calls of an application. */
export const abandonCalls = (application: ApplicationState): void => {
  const { cluster } = application
  const abandoned = cluster.parked.filter((request) => request.application === application)
  cluster.parked = cluster.parked.filter((request) => request.application !== application)
  for (const { link } of application.hsmSessions) {
    for (const request of link.pending.values()) {
      if (request._tag !== 'call' || request.application !== application) continue
      link.pending.delete(request.requestId)
      request.requestId = 0
      abandoned.push(request)
    }
  }
  for (const request of abandoned) settle(request, E.left(closedFailure))
}
