import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { type CkrName, reasonOf, type Rejection } from '@hsmlab/pkcs11'
import type { CallResult } from '../call-result.ts'
import { formOf } from './attribute-forms.ts'
import { ERROR_CALL, ERROR_TEXT, type ResponseOf } from './calls.ts'
import type { Dialect } from './dialect.ts'
import { FRAME_HEADER_SIZE } from './frames.ts'
import { ckrValue } from './return-value.ts'
import type { ServedCall } from './served-calls.ts'
import type { WireWriter } from './wire-writer.ts'

const BODY_LENGTH_AT = 8
/** A flag in a response's call number. It stops our module from answering Init calls from its cache. */
const WATCHED = 2 ** 31

/** Starts a frame with its code, empty options and the call number. The signature string follows, except for our own module. */
const begin = (writer: WireWriter, code: number, dialect: Dialect, number: number, text: Uint8Array): void => {
  writer.begin(dialect)
  writer.u32(code)
  writer.u32(0)
  writer.u32(0)
  writer.u32(number)
  if (!dialect.ofModule) writer.string(text)
}

const finish = (writer: WireWriter): Uint8Array => {
  writer.patchU32(BODY_LENGTH_AT, writer.length() - FRAME_HEADER_SIZE)
  return writer.finish()
}

/**
 * Return values with many possible causes. Our module prints their reason to the program's stderr, like a rule's. Other return values need no explanation,
 * or are expected by the program.
 */
const AMBIGUOUS_CODES: ReadonlySet<CkrName> = new Set<CkrName>([
  'CKR_ATTRIBUTE_VALUE_INVALID',
  'CKR_DEVICE_ERROR',
  'CKR_DEVICE_MEMORY',
  'CKR_FUNCTION_FAILED',
  'CKR_GENERAL_ERROR',
  'CKR_HOST_MEMORY',
  'CKR_SLOT_ID_INVALID',
  'CKR_TEMPLATE_INCONSISTENT',
  'CKR_WRAPPED_KEY_INVALID',
])

/**
 * Encodes an error response. Our module also receives a text for stderr, a line for the program's log, and the reason. The first two may be
 * empty. The reason code follows, if there is one.
 */
export const errorFrame = (
  writer: WireWriter,
  code: number,
  dialect: Dialect,
  refusal: Rejection,
  logLine?: string,
): Uint8Array => {
  begin(writer, code, dialect, ERROR_CALL, ERROR_TEXT)
  writer.u64(ckrValue(refusal._tag))
  if (dialect.ofModule) {
    const reason = reasonOf(refusal)
    writer.string(utf8Bytes(AMBIGUOUS_CODES.has(refusal._tag) || refusal.rule !== undefined ? reason : ''))
    writer.string(logLine === undefined ? undefined : utf8Bytes(logLine))
    writer.string(utf8Bytes(reason))
    if (refusal.reasonCode !== undefined) writer.string(utf8Bytes(refusal.reasonCode))
  }
  return finish(writer)
}

/**
 * Libraries up to 0.25.3 fail with CKR_DEVICE_ERROR if a C_GetAttributeValue response contains a template attribute, even a missing one.
 * These libraries get only the return value.
 */
const readable = (dialect: Dialect, { name }: ServedCall, result: CallResult<unknown>): CallResult<unknown> => {
  if (name !== 'C_GetAttributeValue' || dialect.nestedRooms || dialect.ofModule || E.isLeft(result)) return result
  const { attributes, refusal } = result.right as ResponseOf<typeof name>
  const isUnreadable = attributes.some(({ type }) => formOf(type, dialect) === 'template')
  return isUnreadable && refusal !== undefined ? E.left(refusal) : result
}

/**
 * Encodes a response frame with the call's results or its error code. `logLine` is for the program's log. Set `isWatched` only for a module
 * that supports that flag.
 */
export const responseFrame = (
  writer: WireWriter,
  code: number,
  dialect: Dialect,
  served: ServedCall,
  answer: CallResult<unknown>,
  logLine?: string,
  isWatched = false,
): Uint8Array => {
  const result = readable(dialect, served, answer)
  if (E.isLeft(result)) return errorFrame(writer, code, dialect, result.left, logLine)
  const { number, responseText, writeResponse } = served.call
  begin(writer, code, dialect, isWatched ? number + WATCHED : number, responseText)
  writeResponse(writer, result.right)
  return finish(writer)
}

/**
 * Tells our module and JCE provider that a fault holds the call `code`, so that their own timeout does not end it. No call has the frame's
 * code 0.
 */
export const heldFrame = (code: number): Uint8Array => {
  const frame = new DataView(new ArrayBuffer(FRAME_HEADER_SIZE + 4))
  frame.setUint32(BODY_LENGTH_AT, 4)
  frame.setUint32(FRAME_HEADER_SIZE, code)
  return new Uint8Array(frame.buffer)
}

/** Tells our module that the program has lost its sessions, login or handles, so that it answers no call of an active search. */
export const lossFrame = (): Uint8Array => new Uint8Array(FRAME_HEADER_SIZE)

/** Tells `hsmlab/client` that it may send the digest of a message. The body is one byte. */
export const digestsFrame = (): Uint8Array => new Uint8Array(FRAME_HEADER_SIZE + 1).with(FRAME_HEADER_SIZE - 1, 1)

/**
 * Tells our module and JCE provider which reset was the latest. A client that knows another one does not restore its sessions and its login.
 */
export const resetFrame = (resetId: Uint8Array): Uint8Array => {
  const frame = new Uint8Array(FRAME_HEADER_SIZE + resetId.length)
  new DataView(frame.buffer).setUint32(BODY_LENGTH_AT, resetId.length)
  frame.set(resetId, FRAME_HEADER_SIZE)
  return frame
}
