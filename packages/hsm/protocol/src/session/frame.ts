import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { roomFor } from '@hsmlab/crypto'
import { isReasonCode, type Rejection } from '@hsmlab/pkcs11'

/**
 * One request in a frame. All requests of one tick share a frame. `requestId` counts from 1 within a channel. 0 is a
 * heartbeat (`body` is `encodeBeat`), which needs no answer. An unanswered request is sent again with the same
 * `requestId`. `session` is 0 for operations without a session.
 */
export type SessionRequest = Readonly<{ requestId: number; operation: number; session: number; body: Uint8Array }>

/**
 * `ckr` is the PKCS#11 return value; if it is 0, `body` is the reply. `hsmReturn` is the HSM's own code as in the audit log (157, 163, 187
 * …), or 0 if there is none. The body of a refusal is a UTF-8 message for the user, and may be empty.
 */
export type SessionReply = Readonly<{ requestId: number; ckr: number; hsmReturn: number; body: Uint8Array }>

export const REQUEST_HEADER_SIZE = 13
/** The largest frame, encrypted: below NATS' default `max_payload` of 1 MiB. */
export const FRAME_SIZE_MAX = 1_000_000
/**
 * `channel` (8 bytes) and counter (8 bytes) in the clear, both bound to the ciphertext: the channel's bytes are the
 * associated data, the counter is the nonce.
 */
export const FRAME_HEADER_SIZE = 16

type Row = Readonly<{ body: Uint8Array }>

const BODY_LENGTH_SIZE = 4
const REPLY_HEADER_SIZE = 16

/** Encodes rows. Each row has a header, which `write` fills in, the length of the body, and the body. */
const encodeRows = <R extends Row>(
  rows: ReadonlyArray<R>,
  headerSize: number,
  write: (view: DataView, at: number, row: R) => void,
  allocate: typeof roomFor,
): Uint8Array => {
  let size = 0
  for (const { body } of rows) size += headerSize + body.length
  const { bytes, view, at: start } = allocate(size)
  let at = start
  for (const row of rows) {
    const { body } = row
    write(view, at, row)
    at += headerSize
    view.setUint32(at - BODY_LENGTH_SIZE, body.length)
    bytes.set(body, at)
    at += body.length
  }
  return bytes.subarray(start, at)
}

/** `undefined`: the bytes are malformed. The bodies are views. */
const decodeRows = <R>(
  bytes: Uint8Array,
  headerSize: number,
  read: (view: DataView, at: number, body: Uint8Array) => R,
): ReadonlyArray<R> | undefined => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const rows: R[] = []
  let at = 0
  while (at < bytes.length) {
    const from = at + headerSize
    if (from > bytes.length) return undefined
    const to = from + view.getUint32(from - BODY_LENGTH_SIZE)
    if (to > bytes.length) return undefined
    rows.push(read(view, at, bytes.subarray(from, to)))
    at = to
  }
  return rows
}

const writeRequest = (view: DataView, at: number, { requestId, operation, session }: SessionRequest): void => {
  view.setUint32(at, requestId)
  view.setUint8(at + 4, operation)
  view.setUint32(at + 5, session)
}

const readRequest = (view: DataView, at: number, body: Uint8Array): SessionRequest => ({
  requestId: view.getUint32(at),
  operation: view.getUint8(at + 4),
  session: view.getUint32(at + 5),
  body,
})

const writeReply = (view: DataView, at: number, { requestId, ckr, hsmReturn }: SessionReply): void => {
  view.setUint32(at, requestId)
  view.setUint32(at + 4, ckr)
  view.setUint32(at + 8, hsmReturn)
}

const readReply = (view: DataView, at: number, body: Uint8Array): SessionReply => ({
  requestId: view.getUint32(at),
  ckr: view.getUint32(at + 4),
  hsmReturn: view.getUint32(at + 8),
  body,
})

export const encodeRequests = (requests: ReadonlyArray<SessionRequest>, allocate = roomFor): Uint8Array =>
  encodeRows(requests, REQUEST_HEADER_SIZE, writeRequest, allocate)

export const decodeRequests = (plaintext: Uint8Array): ReadonlyArray<SessionRequest> | undefined =>
  decodeRows(plaintext, REQUEST_HEADER_SIZE, readRequest)

export const encodeReplies = (replies: ReadonlyArray<SessionReply>, allocate = roomFor): Uint8Array =>
  encodeRows(replies, REPLY_HEADER_SIZE, writeReply, allocate)

export const decodeReplies = (plaintext: Uint8Array): ReadonlyArray<SessionReply> | undefined =>
  decodeRows(plaintext, REPLY_HEADER_SIZE, readReply)

type Reason = Pick<Rejection, 'message' | 'cure' | 'reasonCode'>

/** The maximum number of bytes read from a refusal's body. */
const REASON_SIZE_MAX = 4096

/** The body of a refusal has up to three lines: its reason code, which may be empty, its message, and the suggested fix. */
export const reasonBody = ({ reasonCode, message, cure }: Reason): Uint8Array =>
  utf8Bytes(
    [reasonCode ?? '', message, cure ?? []]
      .flat()
      .map((line) => line.replaceAll('\n', ' '))
      .join('\n'),
  )

export const bodyReason = (body: Uint8Array): Reason => {
  const [reasonCode, message = '', cure] = (utf8Text(body.subarray(0, REASON_SIZE_MAX)) ?? '').split('\n')
  return { message, ...(cure !== undefined && { cure }), ...(isReasonCode(reasonCode) && { reasonCode }) }
}
