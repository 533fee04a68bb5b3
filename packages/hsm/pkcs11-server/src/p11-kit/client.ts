import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { refuse } from '@hsmlab/pkcs11'
import type { CallResult } from '../call-result.ts'
import { EMPTY } from '../output.ts'
import { type Call, CALLS, type CallName, ERROR_CALL, HANDSHAKE, type RequestOf, type ResponseOf } from './calls.ts'
import { type Dialect, DIALECTS, type Generation } from './dialect.ts'
import { PROGRAM } from './frame-options.ts'
import { createFrameReader, FRAME_HEADER_SIZE } from './frames.ts'
import { joinedCall, OF_DIGEST } from './joined-calls.ts'
import { ckrName } from './return-value.ts'
import { createWireReader } from './wire-reader.ts'
import { createWireWriter } from './wire-writer.ts'

const MODULE_NAME = utf8Bytes('client')
/** The first call id of p11-kit's client library. */
const FIRST_CODE = 16

/**
 * A client that behaves like one generation of p11-kit's client library. As in that library, a call returns CKR_DEVICE_ERROR if the
 * connection closes during the call.
 */
export interface P11KitClient {
  readonly call: <N extends CallName>(name: N, values: RequestOf<N>) => Promise<CallResult<ResponseOf<N>>>
  /** Sends a call and its Init call in one request. Only the dialect of our module has this. */
  readonly callWithInit: <N extends 'C_Sign' | 'C_Verify' | 'C_Encrypt' | 'C_Decrypt'>(
    name: N,
    init: RequestOf<'C_SignInit'>,
    values: RequestOf<N>,
    isDigest?: boolean,
  ) => Promise<CallResult<ResponseOf<N>>>
  /** Whether the server has announced that C_Sign and C_Verify take `isDigest`, and then the digest in place of the message. */
  readonly takesDigests: () => boolean
  /** Sends C_Initialize. Our module has a seed and its settings in `reserved`. `hsmlab status` lists the client as `program`. */
  readonly initialize: (program?: string, reserved?: Uint8Array) => Promise<CallResult<void>>
  readonly receive: (chunk: Uint8Array) => void
  readonly closed: () => void
  /** The server's version byte; `undefined` until it arrives. */
  readonly negotiated: () => number | undefined
}

const CLOSED = refuse('CKR_DEVICE_ERROR', 'The connection has ended.')
const MALFORMED = refuse('CKR_DEVICE_ERROR', 'The answer does not fit the call.')

type PendingCall = Readonly<{ call: Call; settle: (answer: CallResult<unknown>) => void }>

export const createP11KitClient = (
  send: (bytes: Uint8Array) => void,
  generation: Generation,
  dialect: Dialect = DIALECTS[generation][0],
): P11KitClient => {
  const frames = createFrameReader(dialect.ofModule)
  const reader = createWireReader()
  const writer = createWireWriter()
  const pending = new Map<number, PendingCall>()
  let negotiated: number | undefined
  let nextCode = FIRST_CODE
  let open = true
  let takesDigests = false
  const usualOptions = dialect.ofModule ? EMPTY : MODULE_NAME

  /** In our module's dialect, the reason follows a text for standard error and a line for the log. */
  const readReason = (): string => {
    const [, , reason = EMPTY] = dialect.ofModule ? [reader.string(), reader.string(), reader.string()] : []
    return utf8Text(reason) || "p11-kit's protocol carries no reason."
  }

  const read = ({ call }: PendingCall, source: Uint8Array, from: number, to: number): CallResult<unknown> => {
    // The frame reader uses its buffer again before the caller gets the result.
    reader.reset(new Uint8Array(source.subarray(from, to)), 0, to - from, dialect)
    const number = reader.u32()
    const isError = number === ERROR_CALL
    const text = dialect.ofModule ? call.responseText : (reader.string() ?? EMPTY)
    if (isError) return refuse(ckrName(reader.u64()), readReason())
    const isExpected =
      text.length === call.responseText.length && text.every((byte, i) => byte === call.responseText[i])
    if (number !== call.number || !isExpected) return MALFORMED
    const value = call.readResponse(reader)
    return reader.finished() ? E.right(value) : MALFORMED
  }

  const onFrame = (code: number, source: Uint8Array, from: number, to: number): void => {
    if (code === 0 && to - from === 1) takesDigests = true
    const waiting = pending.get(code)
    pending.delete(code)
    waiting?.settle(read(waiting, source, from, to))
  }

  const closed = (): void => {
    open = false
    for (const { settle } of pending.values()) settle(CLOSED)
    pending.clear()
  }

  const request = <A>(known: Call, values: ReadonlyArray<unknown>, options = usualOptions): Promise<CallResult<A>> => {
    if (!open) return Promise.resolve(CLOSED)
    const code = nextCode++
    writer.begin(dialect)
    writer.u32(code)
    writer.u32(options.length)
    writer.u32(0)
    writer.raw(options)
    writer.u32(known.number)
    if (!dialect.ofModule) writer.string(known.requestText)
    known.writeRequest(writer, values)
    writer.patchU32(8, writer.length() - FRAME_HEADER_SIZE - options.length)
    const answer = new Promise<CallResult<A>>((resolve) => {
      pending.set(code, { call: known, settle: (settled) => resolve(settled as CallResult<A>) })
    })
    send(writer.finish())
    return answer
  }

  send(Uint8Array.of(generation))
  return {
    call: (name, values) => request(CALLS[name] as Call, values),
    callWithInit: (name, init, values, isDigest = false) => {
      const joined = joinedCall(CALLS[`${name}Init`], CALLS[name])
      return request(isDigest ? { ...joined, number: OF_DIGEST + joined.number } : joined, [init, values])
    },
    takesDigests: () => takesDigests,
    initialize: (program, reserved = Uint8Array.of(0)) =>
      request(CALLS.C_Initialize, [HANDSHAKE, 0, reserved], program ? utf8Bytes(PROGRAM + program) : usualOptions),
    receive: (chunk) => {
      if (!open || chunk.length === 0) return
      const rest = negotiated === undefined ? chunk.subarray(1) : chunk
      negotiated ??= chunk[0]
      if (frames.push(rest, onFrame) !== undefined) closed()
    },
    closed,
    negotiated: () => negotiated,
  }
}
