/**
 * Serves PKCS#11 over a byte stream. Each connection is one program, whose client library sends each C function call as a request.
 *
 * The client library is p11-kit's, or hsmlab's own module, which extends p11-kit's protocol. One decoder is not enough: releases of p11-kit
 * encode requests differently (dialects), and the version that a client announces does not identify its dialect. Answering requests one by
 * one is not enough either, because a program's threads can share the connection, and one slow call would block the others. The steps are:
 *
 * 1. `negotiate` answers the first byte, the protocol version (`generation`), which narrows the possible dialects.
 * 2. The frame reader splits the stream into frames. A frame has a `code`, optional options such as the program's name, and a body.
 * 3. `onFrame` decodes the body in the dialect of the previous request, or else in another possible one.
 * 4. `run` passes the call to `library`, which holds this program's sessions and login. C_Initialize may first replace that state with one
 *    for the program's own settings.
 * 5. The response repeats the request's `code`, so responses can leave in any order. Reading pauses at `PENDING_REQUESTS_MAX` running
 *    calls.
 *
 * A body that is malformed or too long gets an error response, and the connection continues. A malformed frame closes the connection,
 * because the start of the next frame is then unknown. The end of a connection closes the program's sessions.
 *
 * After a restart of hsmlab, a running program connects again (`isResumed`), and calls are repeated for it to restore its sessions
 * (`isReplayed`). `watch`, which injects faults into calls and records them, is told that the program did not make these calls.
 */

import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { CallNotes, CallWatchers } from '@hsmlab/client'
import { rejection } from '@hsmlab/pkcs11'
import type { ByteConnection, ByteReceiver, ByteServer, CallWatch, Logger } from '@hsmlab/ports'
import { keyOfCall } from '../call-key.ts'
import type { CallResult, Reply } from '../call-result.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import type { CallName, ResponseOf } from './calls.ts'
import { type Dialect, DIALECTS, type Generation, generationOf } from './dialect.ts'
import { withFirstObjects } from './first-objects.ts'
import { type FrameOptions, readFrameOptions, type SearchOption } from './frame-options.ts'
import { BODY_SIZE_MAX, createFrameReader, type FrameSink } from './frames.ts'
import { programNotes } from './note-calls.ts'
import { ownCalls } from './own-calls.ts'
import { type ProgramLibrary, programLibrary } from './program-library.ts'
import { LENIENCY_REFUSED, LENIENCY_REPORT } from './reported-refusal.ts'
import { digestsFrame, errorFrame, heldFrame, lossFrame, resetFrame, responseFrame } from './response-frame.ts'
import { beginningOf, decodeInSomeDialect, type RefusedRequest, type Request, withoutSettings } from './served-calls.ts'
import { createWireReader } from './wire-reader.ts'
import { createWireWriter } from './wire-writer.ts'

/** The maximum number of pending requests per connection. Above it, reading pauses. */
const PENDING_REQUESTS_MAX = 1_024
const ACCEPTS_WATCHED = 1

/** Called for each call before its response is sent. */
export type CallListener = (call: string, answer: CallResult<unknown>) => void

/** Gives each program a library of its own when it calls C_Initialize. */
export type OwnSettings = Readonly<{
  /** `settings` is the program's own settings file, if it has one. `isResumed` is true if a running program connects again. */
  open: (settings: Uint8Array | undefined, isResumed: boolean) => Promise<CryptokiConnection>
  /** Returns the line that the program should write to its own log about a call. */
  logLine: (call: string, answer: CallResult<unknown>) => string | undefined
}>

/** `watch` injects faults into individual calls and records them. `resetId` has 8 bytes, and identifies the latest reset, if any. */
type Watchers = CallWatchers & Readonly<{ watch?: CallWatch | undefined; resetId?: Uint8Array | undefined }>

/** C_GetAttributeValue can fail, and still return values. */
const outcomeOf = (name: CallName, answer: CallResult<unknown>): CallResult<unknown> => {
  if (name !== 'C_GetAttributeValue' || E.isLeft(answer)) return answer
  const { refusal } = answer.right as ResponseOf<typeof name>
  return refusal === undefined ? answer : E.left(refusal)
}

const MALFORMED: RefusedRequest = {
  name: 'a call',
  refusal: rejection('CKR_DEVICE_ERROR', 'hsmlab could not decode the request of the client library.'),
}
const TOO_LONG: RefusedRequest = {
  name: 'a call',
  refusal: rejection(
    'CKR_DATA_LEN_RANGE',
    `The arguments of one call have at most ${BODY_SIZE_MAX} bytes.`,
    'Pass the data in parts.',
  ),
}

const refusedConnection = (cause: string): RefusedRequest => ({
  name: 'C_Initialize',
  refusal: rejection('CKR_GENERAL_ERROR', cause),
})

/** `dialect` is the encoding of the latest request, which responses use too, and the members from `code` on describe that request. */
type ConnectionState = {
  dialect: Dialect
  isOpen: boolean
  isResumed: boolean
  code: number
  isReplayed: boolean
  wantsObjects?: boolean
  notes?: CallNotes | undefined
}

/** Marks replayed calls, notes the faults of each call, and announces each call that will hang to our own client libraries. */
const watchOfPeer = (watch: CallWatch, peer: ByteConnection, state: Readonly<ConnectionState>): CallWatch => ({
  ...watch,
  begin: (name, details) => {
    const call = watch.begin(name, state.isReplayed ? { ...details, isReplayed: true } : details)
    if (state.notes !== undefined) state.notes.faults = call.faults
    const hangs = call.before?.hangs === true || call.after?.hangs === true
    if (hangs && state.isOpen && state.dialect.ofModule) peer.send(heldFrame(state.code))
    return call
  },
})

type Observers = Watchers & Readonly<{ listener: CallListener | undefined; own: OwnSettings | undefined }>

/** Runs decoded requests, and sends their responses. */
const createResponder = (
  peer: ByteConnection,
  state: ConnectionState,
  library: ProgramLibrary,
  { callTracker, watch, listener, own, programWatch }: Observers,
) => {
  const program = callTracker && programNotes(callTracker)
  const writer = createWireWriter()
  const { isOwn, answered, nameTool } = ownCalls()
  let acceptsWatchedFlag = false
  let pendingCount = 0

  /** Reports a call to the listener. Returns the log line for a program that writes its own log. */
  const report = (name: string, outcome: CallResult<unknown>): string | undefined => {
    listener?.(name, outcome)
    return library.hasOwnSettings() ? own?.logLine(name, outcome) : undefined
  }

  const count = (request: Request, outcome: CallResult<unknown>, notes: CallNotes | undefined): void => {
    answered(request, outcome)
    if (E.isRight(outcome)) return programWatch?.succeeded()
    const key = keyOfCall(library.current(), request.served.name, request.values)
    const { _tag: code, reasonCode } = outcome.left
    const refused = programWatch?.failed({ call: request.served.name, code, reasonCode, key })
    if (notes !== undefined) notes.refused = refused
  }

  /** Refuses a call that never reached a handler. */
  const refuseBeforeHandler = (code: number, { name, refusal }: RefusedRequest): void => {
    if (name === LENIENCY_REPORT) {
      const answer = library.current().refusesLeniency(refusal.message) ? LENIENCY_REFUSED : refusal
      if (state.isOpen) peer.send(errorFrame(writer, code, state.dialect, answer, undefined))
      return
    }
    const logLine = report(name, E.left(refusal))
    library.noteRefusal(name, refusal)
    if (state.isOpen) peer.send(errorFrame(writer, code, state.dialect, refusal, logLine))
    const refused = programWatch?.failed({ call: name, code: refusal._tag })
    program?.end({ ...program.begin(name), refused }, E.left(refusal))
  }

  const run = (code: number, request: Request): void => {
    const { served } = request
    const isInitialize = served.name === 'C_Initialize'
    // The second argument of C_Initialize says whether the module understands the flag that turns off its cache of Init calls.
    if (isInitialize) acceptsWatchedFlag = state.dialect.ofModule && request.values[1] === ACCEPTS_WATCHED
    if (isInitialize) programWatch?.identify(undefined, undefined)
    const isWatched = acceptsWatchedFlag && !isInitialize && watch?.isOn() === true
    const isOfLibrary = state.dialect.ofModule && isOwn(request)
    const notes = isOfLibrary ? undefined : program?.begin(served.name)
    state.notes = notes
    const answer = (given: CallResult<unknown>): void => {
      const result = E.isLeft(given) && programWatch !== undefined ? E.left(programWatch.withOwnFix(given.left)) : given
      const outcome = outcomeOf(served.name, result)
      if (state.isOpen && !isOfLibrary) count(request, outcome, notes)
      // The reason for a missing slot belongs into the program's log.
      const logLine = isOfLibrary && served.name !== 'C_GetSlotInfo' ? undefined : report(served.name, outcome)
      if (state.isOpen) peer.send(responseFrame(writer, code, state.dialect, served, result, logLine, isWatched))
      if (notes !== undefined) program?.end(notes, outcome)
    }
    const { request: call, settings } = withoutSettings(request, state.dialect)
    const begin = (): Reply<unknown> =>
      !isInitialize || own === undefined || library.current().isInitialized()
        ? (isOfLibrary ? library.startUnwatched : library.start)(call)
        : library.reopen(call, own.open(settings, state.isResumed), settings !== undefined)
    const reply = notes === undefined || program === undefined ? begin() : program.run(notes, begin)
    if (!(reply instanceof Promise)) return answer(reply)
    if (notes !== undefined) notes.hasWaited = true
    pendingCount += 1
    if (pendingCount === PENDING_REQUESTS_MAX) peer.pause()
    const settle = (result: CallResult<unknown>): void => {
      invariant(pendingCount > 0, 'a pending call is answered once')
      if (pendingCount === PENDING_REQUESTS_MAX) peer.resume()
      pendingCount -= 1
      answer(result)
    }
    reply.then(settle, (cause: unknown) => settle(library.defect(served.name, cause)))
  }

  return { arrived: () => program?.arrived(), run, refuseBeforeHandler, nameTool }
}

/** Serves one client library for the lifetime of its connection. */
const serveClient = (
  peer: ByteConnection,
  opened: CryptokiConnection,
  logger: Logger,
  observers: Observers,
): ByteReceiver => {
  const state: ConnectionState = { dialect: DIALECTS[0][0], code: 0, isOpen: true, isResumed: false, isReplayed: false }
  const watch = observers.watch && watchOfPeer(observers.watch, peer, state)
  const library = programLibrary(opened, logger, observers.tracer, watch, observers.programWatch?.withOwnFix)
  const { arrived, run, refuseBeforeHandler, nameTool } = createResponder(peer, state, library, observers)
  const frames = createFrameReader()
  const reader = createWireReader()
  let generation: Generation | undefined
  let malformedCount = 0

  /** Refuses an undecodable request as the client library would. Only the first such request is logged; the others are counted. */
  const refuseMalformed = (code: number, bytes: number): void => {
    if (malformedCount === 0) logger.log('warn', 'a PKCS#11 request could not be decoded', { bytes })
    malformedCount += 1
    refuseBeforeHandler(code, MALFORMED)
  }

  /** Refuses an oversized call. Like every refusal, this cancels the call's operation. */
  const refuseTooLong = (code: number, source: Uint8Array, from: number, to: number): void => {
    const step = beginningOf(reader, source, from, to, state.dialect)
    const refused = (): void => refuseBeforeHandler(code, TOO_LONG)
    const ended = step === undefined ? undefined : library.current()[step.begin](step.session, undefined, 0)
    if (ended instanceof Promise) ended.then(refused, refused)
    else refused()
  }

  const identify = ({ program, script, tool }: FrameOptions): void => {
    if (program === undefined) return
    const identity = { program, ...(script !== undefined && { script }) }
    library.nameProgram(identity)
    nameTool(tool)
    if (tool === 'node') peer.send(digestsFrame())
    observers.programWatch?.identify(identity, tool)
  }

  const announceLoss = (): void => void (state.isOpen && peer.send(lossFrame()))

  const applySearchOption = ({ localCalls, hasEnded, wantsObjects }: SearchOption, session: number): void => {
    if (localCalls > 0) observers.programWatch?.succeeded(localCalls)
    // The program has its result already, and the search may have ended for another reason since.
    if (hasEnded) void library.current().C_FindObjectsFinal(session)
    // Faults, recordings, profiles and traces need each call of a search.
    state.wantsObjects = wantsObjects && watch?.isOn() !== true && observers.tracer === undefined
    if (state.wantsObjects) library.current().onLoss(announceLoss)
  }

  const applyFrameOptions: FrameSink = (_, source, from, to, length) => {
    const options = readFrameOptions(source.subarray(from - length, from))
    identify(options)
    state.isResumed ||= options.isResumed === true
    state.isReplayed = options.isResumed === true || options.isReplayed === true
    if (options.search !== undefined) {
      reader.reset(source, from, to, state.dialect)
      reader.u32()
      applySearchOption(options.search, reader.u64())
    }
    const step = options.isLaterPart && beginningOf(reader, source, from, to, state.dialect)
    if (step !== undefined) library.current().markLaterPart(step.session)
  }

  const onFrame: FrameSink = (code, source, from, to, options) => {
    if (!state.isOpen) return
    state.isReplayed = false
    state.wantsObjects = false
    if (options > 0 && state.dialect.ofModule) applyFrameOptions(code, source, from, to, options)
    // p11-kit's library sends options of its own. Only a C_Initialize from `serverSwitch` or from our own client has ours.
    else if (options > 0 && !library.current().isInitialized()) {
      const { program, isResumed } = readFrameOptions(source.subarray(from - options, from))
      if (program !== undefined) identify({ program })
      state.isResumed = isResumed === true
      state.isReplayed = state.isResumed
    }
    const request = decodeInSomeDialect(reader, source, from, to, generation ?? 0, state.dialect)
    const { decoded } = request
    state.dialect = request.dialect
    state.code = code
    if (decoded === 'malformed') refuseMalformed(code, to - from)
    else if (peer.refusal !== undefined) refuseBeforeHandler(code, refusedConnection(peer.refusal))
    else if ('served' in decoded) run(code, state.wantsObjects ? withFirstObjects(decoded) : decoded)
    else refuseBeforeHandler(code, decoded)
  }

  /** Exchanges the version bytes. */
  const negotiate = (chunk: Uint8Array): Uint8Array => {
    generation = generationOf(chunk[0] ?? 0)
    state.dialect = DIALECTS[generation][0]
    peer.send(Uint8Array.of(generation))
    if (state.dialect.ofModule && observers.resetId !== undefined) peer.send(resetFrame(observers.resetId))
    return chunk.subarray(1)
  }

  const close = (): void => {
    if (!state.isOpen) return
    state.isOpen = false
    if (malformedCount > 1) logger.log('warn', 'PKCS#11 requests could not be decoded', { requests: malformedCount })
    observers.programWatch?.disconnected()
    library.close()
  }

  return {
    receive: (chunk) => {
      if (!state.isOpen || chunk.length === 0) return
      arrived()
      const fault = frames.push(generation === undefined ? negotiate(chunk) : chunk, onFrame, refuseTooLong)
      if (fault === undefined) return peer.expectMore?.(frames.isWithinFrame())
      logger.log('warn', 'a PKCS#11 connection was closed because of a malformed frame', { fault })
      close()
      peer.close()
    },
    closed: close,
  }
}

/**
 * Serves p11-kit's client library (`p11-kit-client.so`) on a stream socket. Each connection is one program. An undecodable body gets
 * CKR_DEVICE_ERROR, which the library itself returns for such a body. A framing error closes the connection. Neither affects other
 * connections.
 */
export const servePkcs11 =
  (
    openConnection: () => CryptokiConnection,
    logger: Logger,
    watchers: Watchers = {},
    listener?: CallListener,
    own?: OwnSettings,
  ): ByteServer =>
  (peer) =>
    serveClient(peer, openConnection(), logger, { ...watchers, listener, own })
