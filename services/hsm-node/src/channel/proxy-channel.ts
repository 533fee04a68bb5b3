import { type Channel, scratchRoom } from '@hsmlab/crypto'
import { refuse } from '@hsmlab/pkcs11'
import type { Subject } from '@hsmlab/ports'
import {
  CHANNEL_ID_SIZE,
  encodeReplies,
  FRAME_SIZE_MAX,
  REQUEST_HEADER_SIZE,
  type SessionReply,
  type SessionRequest,
} from '@hsmlab/protocol'
import { type Answer, busy, sessionReply } from '../operations/reply.ts'
import type { RunningTimes } from './request-times.ts'

/** The maximum number of replies cached for retries of one proxy. */
const REMEMBERED_ANSWERS_MAX = 1024
/** The size at which a frame of replies is sent, in bytes: half of the largest frame. */
const FRAME_FILL = FRAME_SIZE_MAX / 2
/** The longest body in a frame. The channel number, counter, tag and reply header need the rest. */
const REPLY_BODY_MAX = FRAME_SIZE_MAX - CHANNEL_ID_SIZE - 24 - REQUEST_HEADER_SIZE
/** The maximum size of one proxy's unsent replies. It limits the memory that one proxy can use. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024

export const BUSY: Answer = busy('The HSM could not queue the request for processing.')
const TOO_LONG: Answer = refuse('CKR_FUNCTION_FAILED', 'The reply does not fit into a frame.')

/** The channel's key in the table: the first four bytes of its id. Each frame authenticates the whole id. */
export const channelKey = (header: Uint8Array): number =>
  (header[0] ?? 0) * 0x1_00_0000 + ((header[1] ?? 0) << 16) + ((header[2] ?? 0) << 8) + (header[3] ?? 0)

/** The certificates whose key a client has proved to hold, and the time of that handshake. */
export type ClientCertificate = Readonly<{ certificates: string; provedAtMicros: number }>

/** The HSM's end of the channel with one proxy. */
export type ProxyChannel = {
  readonly key: number
  readonly id: string
  readonly header: Uint8Array
  readonly replyTo: Subject
  readonly cipher: Channel
  /** All programs on a channel have the same certificate, or none. */
  readonly certificate: ClientCertificate | undefined
  /** The size of the body of each unanswered request, by request id. */
  readonly outstanding: Map<number, number>
  outstandingBytes: number
  readonly answers: Map<number, Answer>
  /** The times of sampled requests, by request id. */
  readonly timed: Map<number, RunningTimes>
  replies: SessionReply[]
  waitingBytes: number
  flushPlanned: boolean
  /** True after the first authentic frame, which proves that the handshake was not a replay. */
  proven: boolean
  lastHeard: number
  /** The proxy serves no program, and needs no stream of heartbeats. */
  isIdle: boolean
}

export const proxyChannel = (
  created: Pick<ProxyChannel, 'key' | 'id' | 'header' | 'replyTo' | 'cipher' | 'certificate' | 'lastHeard'>,
): ProxyChannel => ({
  ...created,
  outstanding: new Map(),
  outstandingBytes: 0,
  answers: new Map(),
  timed: new Map(),
  replies: [],
  waitingBytes: 0,
  flushPlanned: false,
  proven: false,
  isIdle: false,
})

export const begin = (channel: ProxyChannel, { requestId, body }: SessionRequest): void => {
  channel.outstanding.set(requestId, body.length)
  channel.outstandingBytes += body.length
}

export const end = (channel: ProxyChannel, { requestId }: SessionRequest): void => {
  channel.outstandingBytes -= channel.outstanding.get(requestId) ?? 0
  channel.outstanding.delete(requestId)
}

export const remember = ({ answers }: ProxyChannel, requestId: number, answer: Answer): void => {
  answers.set(requestId, answer)
  const [oldest] = answers.keys()
  if (answers.size > REMEMBERED_ANSWERS_MAX && oldest !== undefined) answers.delete(oldest)
}

/** Queues an answer for the next frame. */
export const queue = (to: ProxyChannel, requestId: number, answer: Answer): void => {
  const whole = sessionReply(requestId, answer)
  const fitting = whole.body.length <= REPLY_BODY_MAX ? whole : sessionReply(requestId, TOO_LONG)
  const reply = to.waitingBytes + fitting.body.length <= WAITING_BYTES_MAX ? fitting : sessionReply(requestId, BUSY)
  to.replies.push(reply)
  to.waitingBytes += REQUEST_HEADER_SIZE + reply.body.length
}

/** Seals all queued answers into frames and empties the queue. */
export const takeFrames = (to: ProxyChannel): ReadonlyArray<Uint8Array> => {
  const { replies } = to
  to.replies = []
  to.waitingBytes = 0
  const frames: Uint8Array[] = []
  let batch: SessionReply[] = []
  let size = 0
  for (const reply of replies) {
    const length = REQUEST_HEADER_SIZE + reply.body.length
    if (size + length > FRAME_FILL && batch.length > 0) {
      frames.push(sealed(to, batch))
      batch = []
      size = 0
    }
    batch.push(reply)
    size += length
  }
  if (batch.length > 0) frames.push(sealed(to, batch))
  return frames
}

const sealed = ({ cipher, header }: ProxyChannel, replies: ReadonlyArray<SessionReply>): Uint8Array => {
  const frame = cipher.seal(encodeReplies(replies, scratchRoom), header, CHANNEL_ID_SIZE)
  frame.set(header)
  return frame
}
