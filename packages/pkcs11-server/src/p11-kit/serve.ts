import * as E from 'fp-ts/lib/Either.js'
import type { CallWatchers } from '@hsmlab/client'
import { refuse, rejection } from '@hsmlab/pkcs11'
import type { ByteConnection, ByteReceiver, ByteServer, CallWatch, Logger } from '@hsmlab/ports'
import type { Answer, Reply } from '../answer.ts'
import type { CryptokiConnection } from '../connection-face.ts'
import { watchedConnection } from '../watched-connection.ts'
import type { CallName, ResponseOf } from './calls.ts'
import { type Dialect, DIALECTS, type Generation, generationOf } from './dialect.ts'
import { readFrameOptions } from './frame-options.ts'
import { BODY_SIZE_MAX, createFrameReader, type FrameSink } from './frames.ts'
import { programNotes } from './note-calls.ts'
import { errorFrame, responseFrame } from './response-frame.ts'
import {
  beginningOf,
  decodeInSomeDialect,
  notSupported,
  type RefusedRequest,
  type Request,
  withoutSettings,
} from './served-calls.ts'
import { createWireReader } from './wire-reader.ts'
import { createWireWriter } from './wire-writer.ts'

/** The most unanswered requests on one connection. Above it, reading pauses. */
const REQUESTS_UNDER_WAY_MAX = 1_024

/** Called for each call before its answer leaves. */
export type CallListener = (call: string, answer: Answer<unknown>) => void

/** For programs that send a settings file of their own. */
export type OwnSettings = Readonly<{
  open: (settings: Uint8Array) => Promise<CryptokiConnection>
  /** What a program writes into its log about a call. */
  logLine: (call: string, answer: Answer<unknown>) => string | undefined
}>

/** `watch`: the faults and the recording of single calls. */
type Watchers = CallWatchers & Readonly<{ watch?: CallWatch | undefined }>

const failureOf = (answer: Answer<unknown>): string | undefined => (E.isLeft(answer) ? answer.left._tag : undefined)

/** C_GetAttributeValue can fail, and still return values. */
const outcomeOf = (name: CallName, answer: Answer<unknown>): Answer<unknown> => {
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

/** Answers one client library, from its first byte to its end. */
const serveClient = (
  peer: ByteConnection,
  opened: CryptokiConnection,
  logger: Logger,
  { tracer, callTracker, watch }: Watchers,
  listener: CallListener | undefined,
  own: OwnSettings | undefined,
): ByteReceiver => {
  const program = callTracker && programNotes(callTracker)
  let cryptoki = opened
  let watched: CryptokiConnection | undefined
  let knowsWatched = false
  let hasOwnLog = false
  let programName: string | undefined
  const frames = createFrameReader()
  const reader = createWireReader()
  const writer = createWireWriter()
  let generation: Generation | undefined
  let dialect: Dialect = DIALECTS[0][0]
  let underWay = 0
  let malformed = 0
  let isOpen = true

  /** A defect in hsmlab fails only one call. The process goes on serving the other programs. */
  const defect = (name: CallName, cause: unknown): Answer<never> => {
    logger.log('error', 'a PKCS#11 call failed because of a defect in hsmlab', { call: name, cause: String(cause) })
    return refuse('CKR_GENERAL_ERROR', 'The call failed because of a defect in hsmlab.', 'See: hsmlab logs')
  }

  /** The library of the settings replaces the one that was opened before they came. */
  const reopen = async (request: Request, open: Promise<CryptokiConnection>): Promise<Answer<unknown>> => {
    const next = await open
    const before = cryptoki
    cryptoki = next
    if (programName !== undefined) next.nameProgram(programName)
    watched = undefined
    hasOwnLog = true
    await before.close()
    // The program has left meanwhile.
    if (!isOpen) await next.close()
    return startNow(request)
  }

  const startNow = ({ served, values }: Request): Reply<unknown> => {
    if (served.handler === undefined) return E.left(notSupported(served.name))
    try {
      const library = watch?.isOn() === true ? (watched ??= watchedConnection(cryptoki, watch)) : cryptoki
      return served.handler(library, ...values)
    } catch (cause) {
      return defect(served.name, cause)
    }
  }

  const start =
    tracer === undefined
      ? startNow
      : (request: Request): Reply<unknown> =>
          tracer.run({ name: request.served.name }, () => startNow(request), failureOf)

  /** Tells the listener of a call. The result is the line for a program that writes its own log. */
  const report = (name: string, outcome: Answer<unknown>): string | undefined => {
    listener?.(name, outcome)
    return hasOwnLog ? own?.logLine(name, outcome) : undefined
  }

  /** Answers a call that no handler has seen. */
  const refuseUnread = (code: number, { name, refusal }: RefusedRequest): void => {
    const logLine = report(name, E.left(refusal))
    if (isOpen) peer.send(errorFrame(writer, code, dialect, refusal, logLine))
    program?.end(program.begin(name), E.left(refusal))
  }

  const run = (code: number, request: Request): void => {
    const { served } = request
    const isGreeting = served.name === 'C_Initialize'
    if (isGreeting) knowsWatched = dialect.ofModule && request.values[1] === 1
    const isWatched = knowsWatched && !isGreeting && watch?.isOn() === true
    const notes = program?.begin(served.name)
    const answer = (result: Answer<unknown>): void => {
      const outcome = outcomeOf(served.name, result)
      const logLine = report(served.name, outcome)
      if (isOpen) peer.send(responseFrame(writer, code, dialect, served, result, logLine, isWatched))
      if (notes !== undefined) program?.end(notes, outcome)
    }
    const { request: call, settings } = withoutSettings(request, dialect)
    const begin = (): Reply<unknown> =>
      settings === undefined || own === undefined ? start(call) : reopen(call, own.open(settings))
    const reply = notes === undefined || program === undefined ? begin() : program.run(notes, begin)
    if (!(reply instanceof Promise)) return answer(reply)
    if (notes !== undefined) notes.hasWaited = true
    underWay += 1
    if (underWay === REQUESTS_UNDER_WAY_MAX) peer.pause()
    const settle = (result: Answer<unknown>): void => {
      if (underWay === REQUESTS_UNDER_WAY_MAX) peer.resume()
      underWay -= 1
      answer(result)
    }
    reply.then(settle, (cause: unknown) => settle(defect(served.name, cause)))
  }

  /**
   * Answers an undecodable request like the client library does. Only the first one is logged; the others are counted.
   */
  const refuseMalformed = (code: number, bytes: number): void => {
    if (malformed === 0) logger.log('warn', 'a PKCS#11 request could not be decoded', { bytes })
    malformed += 1
    refuseUnread(code, MALFORMED)
  }

  /** Refuses a call that is too long. As with every refusal, its operation ends. */
  const refuseTooLong = (code: number, source: Uint8Array, from: number, to: number): void => {
    const step = beginningOf(reader, source, from, to, dialect)
    const refused = (): void => refuseUnread(code, TOO_LONG)
    const ended = step === undefined ? undefined : cryptoki[step.begin](step.session, undefined, 0)
    if (ended instanceof Promise) ended.then(refused, refused)
    else refused()
  }

  const takeOptions: FrameSink = (_, source, from, to, length) => {
    const options = readFrameOptions(source.subarray(from - length, from))
    programName = options.program ?? programName
    if (programName !== undefined) cryptoki.nameProgram(programName)
    const step = options.isLaterPart && beginningOf(reader, source, from, to, dialect)
    if (step !== undefined) cryptoki.markLaterPart(step.session)
  }

  const onFrame: FrameSink = (code, source, from, to, options) => {
    if (!isOpen) return
    if (options > 0 && dialect.ofModule) takeOptions(code, source, from, to, options)
    const request = decodeInSomeDialect(reader, source, from, to, generation ?? 0, dialect)
    const { decoded } = request
    dialect = request.dialect
    if (decoded === 'malformed') refuseMalformed(code, to - from)
    else if ('served' in decoded) run(code, decoded)
    else refuseUnread(code, decoded)
  }

  /** Exchanges the version bytes. */
  const negotiate = (chunk: Uint8Array): Uint8Array => {
    generation = generationOf(chunk[0] ?? 0)
    dialect = DIALECTS[generation][0]
    peer.send(Uint8Array.of(generation))
    return chunk.subarray(1)
  }

  const close = (): void => {
    if (!isOpen) return
    isOpen = false
    if (malformed > 1) logger.log('warn', 'PKCS#11 requests could not be decoded', { requests: malformed })
    cryptoki.close().catch((cause: unknown) => defect('C_Finalize', cause))
  }

  return {
    receive: (chunk) => {
      if (!isOpen || chunk.length === 0) return
      program?.arrived()
      const fault = frames.push(generation === undefined ? negotiate(chunk) : chunk, onFrame, refuseTooLong)
      if (fault === undefined) return
      logger.log('warn', 'a PKCS#11 connection was closed because of a malformed frame', { fault })
      close()
      peer.close()
    },
    closed: close,
  }
}

/**
 * Serves p11-kit's client library (`p11-kit-client.so`) on a stream socket: bytes in, bytes out. Each connection is
 * one program. A body that cannot be decoded is answered with CKR_DEVICE_ERROR, what the library itself answers to
 * such a body; a stream that cannot be cut into frames any more is dropped. Neither reaches another connection.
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
    serveClient(peer, openConnection(), logger, watchers, listener, own)
