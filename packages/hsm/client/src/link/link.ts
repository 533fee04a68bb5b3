/**
 * The client's connection to one HSM. It sends requests, matches the replies, and detects that the HSM has become silent.
 *
 * The bus between them carries datagrams. It may lose, duplicate or reorder them, and does not report a dead receiver. A timeout for each
 * request could not tell a dead HSM from a slow operation. Both ends therefore send heartbeats, and the link measures the silence since the
 * HSM's last frame. A frame is one encrypted datagram, with rows for requests or replies. Rows with request id 0 are control data, such as
 * heartbeats. The channel holds the keys of that encryption; `connect-link.ts` opens it. A link is in one of four states:
 *
 * - Without a channel: at first, and after the HSM has closed the channel. Nothing is sent.
 * - Alive: a frame arrived within `SUSPECT_MILLIS`. Unanswered requests are resent with the same id, so that the HSM can detect duplicates.
 * - Silent: the channel is kept, because the HSM may only be paused. Its next frame makes the link alive, and pending requests are resent.
 *   After `RECONNECT_MILLIS`, the client also tries to open a new channel, because the HSM may have restarted.
 * - Closed: the HSM has left the cluster, or the client is closing. This state is final.
 *
 * `post` gives a request an id, and puts it into `pending` and `outbox`. `flush` packs the outbox into as few frames as possible. The
 * request ends with `events.replied`, or with `events.lost` if its deadline passes, the HSM is silent for too long, or the channel is
 * replaced or closed. A lost request may still have been executed, so its owner decides whether to repeat it. The owner of a `call` can
 * move it to another HSM, and gives up early. An `ask` is meant for this HSM only, and has its own `silenceTimeout`.
 *
 * Requests have no timers of their own: `tickLink` checks all of them at each tick of the client's timer.
 */

import { invariant } from '@hsmlab/base'
import { scratchRoom } from '@hsmlab/crypto'
import {
  BEAT_ROW_OPERATION,
  CLOSING_ROW,
  decodeBeat,
  decodeReplies,
  encodeBeat,
  encodeRequests,
  encodeTraceContext,
  EXCESS_OPERATION,
  FRAME_SIZE_MAX,
  PROXY_ID_SIZE,
  type Member,
  REQUEST_HEADER_SIZE,
  type SessionRequest,
  subjects,
  TRACE_CONTEXT_SIZE,
  TRACE_ROW_OPERATION,
} from '@hsmlab/protocol'
import { dropCounter, subject } from '@hsmlab/ports'
import { RECONNECT_BACKOFF, RECONNECT_MILLIS, RESEND_BACKOFF, SUSPECT_MILLIS } from '../limits.ts'
import type { Cluster, FrameChannel, Link, Loss, Reply, Request } from '../state.ts'
import type { HsmAttempt } from '../calls/call-notes.ts'
import { FRAME_OVERHEAD } from './channel.ts'
import { awaitTimes, storeTimes, TIMES_ROW, attemptOf } from './request-times.ts'
import { countLoss, countReply, trafficCounter } from './traffic.ts'

export interface LinkEvents {
  readonly replied: (request: Request, reply: Reply) => void
  readonly lost: (request: Request, why: Loss) => void
  /** A new channel is open. Sessions of the old one are lost. */
  readonly opened: (link: Link) => void
  /** An HSM has announced a newer membership. */
  readonly membershipChanged: (link: Link) => void
}

const REQUEST_ID_MAX = 0xffff_ffff
const TRACE_ROW_SIZE = REQUEST_HEADER_SIZE + TRACE_CONTEXT_SIZE
const PLAINTEXT_MAX = FRAME_SIZE_MAX - FRAME_OVERHEAD - TRACE_ROW_SIZE
/** The longest request that a frame can carry. */
export const BODY_SIZE_MAX = PLAINTEXT_MAX - REQUEST_HEADER_SIZE

export const createLink = (cluster: Cluster, member: Member, events: LinkEvents): Link => {
  const proxyId = cluster.env.random.bytes(PROXY_ID_SIZE)
  proxyId.set(Uint8Array.fromHex(cluster.env.proxyIdPrefix ?? ''))
  const link: Link = {
    member,
    joinedAt: cluster.now,
    framesTo: subject(subjects.hsmFrames(member)),
    proxyId,
    pending: new Map(),
    outbox: [],
    heldId: 0,
    beatDue: false,
    flushing: false,
    channel: undefined,
    generation: 0,
    nextRequestId: 1,
    alive: false,
    heard: false,
    silence: Infinity,
    serving: false,
    awaitsBeat: false,
    asksMembership: false,
    connecting: false,
    attempted: false,
    refusal: undefined,
    connectAt: 0,
    connectWait: RECONNECT_BACKOFF.first,
    closed: false,
    drops: dropCounter(cluster.env.logger, 'a frame was dropped: stale, forged or of another channel', {
      hsmId: member.hsmId,
    }),
    traffic: trafficCounter(),
    timed: new Map(),
    unsubscribe: () => undefined,
  }
  link.unsubscribe = cluster.env.bus.listen(
    subject(subjects.proxyFrames(proxyId.toHex(), member.availabilityZone)),
    (frame) => receive(cluster, link, events, frame),
  )
  return link
}

/** The client's membership version, for heartbeats; 0 before the first membership. */
const membershipVersion = ({ membership }: Cluster): number => membership?.version ?? 0

/**
 * Queues `request` on the link. Queued requests are sent together in one frame, in the next microtask or in the bus's `afterInput`
 * callback.
 */
export const post = (cluster: Cluster, link: Link, request: Request): void => {
  invariant(request.requestId === 0, 'a request is pending on one link at a time')
  request.requestId = link.nextRequestId
  link.nextRequestId = (link.nextRequestId % REQUEST_ID_MAX) + 1
  request.postedAt = cluster.env.clock.monotonicMillis()
  request.resendWait = RESEND_BACKOFF.first
  request.resendAt = cluster.now + request.resendWait
  link.pending.set(request.requestId, request)
  if (cluster.env.hold?.takes(link.member, request.operation) === true) link.heldId = request.requestId
  enqueue(cluster, link, request)
}

/** Removes `request` from the link. A later answer is ignored. */
const withdraw = (link: Link, request: Request): void => {
  link.pending.delete(request.requestId)
  request.requestId = 0
}

const enqueue = (cluster: Cluster, link: Link, request: Request): void => {
  link.outbox.push(request)
  scheduleFlush(cluster, link)
}

const scheduleFlush = (cluster: Cluster, link: Link): void => {
  if (link.flushing) return
  link.flushing = true
  const { afterInput } = cluster.env.bus
  if (afterInput === undefined) void RESOLVED.then(() => flush(cluster, link))
  else afterInput(() => flush(cluster, link))
}
const RESOLVED = Promise.resolve()

const excessRequest = ({ requestId, session }: Request): SessionRequest => ({
  requestId,
  operation: EXCESS_OPERATION,
  session,
  body: new Uint8Array(0),
})

const flush = (cluster: Cluster, link: Link): void => {
  link.flushing = false
  const waiting = link.outbox
  link.outbox = []
  if (link.channel === undefined || link.closed) return
  let frame: SessionRequest[] = []
  let size = 0
  let secret = false
  let attempts: HsmAttempt[] | undefined
  if (link.beatDue) {
    const body = beatBody(cluster, link)
    frame.push({ requestId: 0, operation: BEAT_ROW_OPERATION, session: 0, body })
    size += REQUEST_HEADER_SIZE + body.length
    link.beatDue = false
  }
  for (const request of waiting) {
    if (request.requestId === 0 || link.pending.get(request.requestId) !== request) continue
    if (request.requestId === link.heldId) continue
    const length = REQUEST_HEADER_SIZE + request.body.length
    if (size + length > PLAINTEXT_MAX && frame.length > 0) {
      sendFrame(cluster, link, link.channel, frame, secret, attempts)
      frame = []
      size = 0
      secret = false
      attempts = undefined
    }
    if (request.trace !== undefined) {
      frame.push({ requestId: 0, operation: TRACE_ROW_OPERATION, session: 0, body: encodeTraceContext(request.trace) })
      size += TRACE_ROW_SIZE
    }
    const attempt = attemptOf(request)
    if (attempt !== undefined && size + length + REQUEST_HEADER_SIZE <= PLAINTEXT_MAX) {
      frame.push(TIMES_ROW)
      size += REQUEST_HEADER_SIZE
      awaitTimes(link, request, attempt)
      attempts = [...(attempts ?? []), attempt]
    }
    frame.push(request.excess === undefined ? request : excessRequest(request))
    size += length
    secret ||= request._tag === 'ask' && request.secret
  }
  if (frame.length > 0) sendFrame(cluster, link, link.channel, frame, secret, attempts)
}

const NO_ATTEMPTS: ReadonlyArray<HsmAttempt> = []

/** `attempts` are the trace entries of the sampled requests in the frame. */
const sendFrame = (
  { env }: Cluster,
  { framesTo }: Link,
  channel: FrameChannel,
  requests: ReadonlyArray<SessionRequest>,
  secret: boolean,
  attempts: ReadonlyArray<HsmAttempt> | undefined,
): void => {
  const sealingAt = attempts === undefined ? 0 : env.clock.monotonicMillis()
  const plaintext = encodeRequests(requests, scratchRoom)
  const sealed = channel.seal(plaintext)
  for (const attempt of attempts ?? NO_ATTEMPTS) {
    attempt.sealingAt = sealingAt
    attempt.sentAt = env.clock.monotonicMillis()
  }
  env.bus.send(framesTo, sealed, true)
  if (secret) plaintext.fill(0)
}

const beatBody = (cluster: Cluster, { pending }: Link): Uint8Array =>
  encodeBeat({
    membershipVersion: membershipVersion(cluster),
    position: 0,
    serving: !cluster.isIdle,
    outstanding: pending.size,
  })

const receive = (cluster: Cluster, link: Link, events: LinkEvents, frame: Uint8Array): void => {
  if (link.closed) return
  const receivedAt = link.timed.size === 0 ? 0 : cluster.env.clock.monotonicMillis()
  const plaintext = link.channel?.open(frame)
  const replies = plaintext && decodeReplies(plaintext)
  if (replies === undefined) {
    return link.drops.add()
  }
  markAlive(cluster, link)
  for (const reply of replies) {
    if (reply.requestId === 0) {
      if (reply.ckr === CLOSING_ROW) return dropChannel(link, 'channel', events)
      if (!storeTimes(link, reply)) handleBeat(cluster, link, events, reply.body)
      continue
    }
    const request = link.pending.get(reply.requestId)
    if (request === undefined) continue
    withdraw(link, request)
    const { clock } = cluster.env
    const endedAt = clock.monotonicMillis()
    countReply(link.traffic, request.operation, reply, endedAt - request.postedAt, clock.wallMicros())
    const attempt = attemptOf(request)
    if (attempt !== undefined) Object.assign(attempt, { receivedAt, endedAt })
    events.replied(request, reply)
  }
}

const handleBeat = (cluster: Cluster, link: Link, events: LinkEvents, body: Uint8Array): void => {
  const beat = decodeBeat(body)
  if (beat === undefined) return
  link.serving = beat.serving
  link.awaitsBeat = false
  if (beat.membershipVersion > membershipVersion(cluster)) events.membershipChanged(link)
}

/** Marks the HSM as alive. If it was unresponsive, all pending requests are resent immediately. */
const markAlive = (cluster: Cluster, link: Link): void => {
  link.heard = true
  link.silence = 0
  if (link.alive) return
  link.alive = true
  link.connectWait = RECONNECT_BACKOFF.first
  cluster.env.logger.log('info', 'HSM is heard again', { hsmId: link.member.hsmId })
  for (const request of link.pending.values()) resend(cluster, link, request)
}

const resend = (cluster: Cluster, link: Link, request: Request): void => {
  request.resendWait = Math.min(request.resendWait * 2, RESEND_BACKOFF.max)
  request.resendAt = cluster.now + request.resendWait
  enqueue(cluster, link, request)
}

/** Replaces the channel. Pending requests of the old channel have lost their session. */
export const installChannel = (cluster: Cluster, link: Link, channel: FrameChannel, events: LinkEvents): void => {
  const orphans = [...link.pending.values()]
  link.channel = channel
  link.generation += 1
  link.nextRequestId = 1
  link.heldId = 0
  link.pending.clear()
  link.timed.clear()
  link.outbox = []
  link.alive = true
  link.heard = true
  link.silence = 0
  link.serving = false
  link.awaitsBeat = true
  link.connectWait = RECONNECT_BACKOFF.first
  for (const request of orphans) reportLoss(link, request, 'channel', events)
  beat(cluster, link)
  events.opened(link)
}

const reportLoss = ({ traffic }: Link, request: Request, why: Loss, events: LinkEvents): void => {
  countLoss(traffic, request.operation)
  request.requestId = 0
  events.lost(request, why)
}

export const beat = (cluster: Cluster, link: Link): void => {
  if (link.channel === undefined) return
  link.beatDue = true
  scheduleFlush(cluster, link)
}

/**
 * Checks the HSM's silence and the timeouts of all pending requests. `elapsed` is the time in milliseconds that this process has run since
 * the last tick.
 */
export const tickLink = (cluster: Cluster, link: Link, elapsed: number, events: LinkEvents): void => {
  if (link.heard) link.heard = false
  else link.silence += elapsed
  if (link.alive && link.silence >= SUSPECT_MILLIS) {
    link.alive = false
    cluster.env.logger.log('warn', 'HSM is silent', { hsmId: link.member.hsmId, outstanding: link.pending.size })
  }
  if (link.heldId !== 0 && cluster.env.hold?.isHolding() !== true) releaseHeld(cluster, link)
  for (const request of link.pending.values()) checkPending(cluster, link, request, events)
}

/** Sends the request that a `CallHold` has kept back. A scenario holds a request to inject a fault while it is in flight. */
const releaseHeld = (cluster: Cluster, link: Link): void => {
  const request = link.pending.get(link.heldId)
  link.heldId = 0
  if (request !== undefined) enqueue(cluster, link, request)
}

/** A call that can fail over is given up as soon as the HSM is silent. Other calls wait until the connection counts as lost. */
const isGivenUp = ({ alive, silence }: Link, request: Request): boolean => {
  if (request._tag === 'ask') return silence > request.silenceTimeout
  return !alive && (request.application.failsOver || silence >= RECONNECT_MILLIS)
}

const checkPending = (cluster: Cluster, link: Link, request: Request, events: LinkEvents): void => {
  const isLate = cluster.now >= request.deadline
  if (isLate || isGivenUp(link, request)) {
    withdraw(link, request)
    reportLoss(link, request, isLate ? 'deadline' : 'silent', events)
    return
  }
  if (link.alive && cluster.now >= request.resendAt) resend(cluster, link, request)
}

const dropChannel = (link: Link, why: Loss, events: LinkEvents): void => {
  const orphans = [...link.pending.values()]
  link.alive = false
  link.silence = Infinity
  link.channel = undefined
  link.pending.clear()
  link.outbox = []
  for (const request of orphans) reportLoss(link, request, why, events)
}

/** Closes the link permanently, because the HSM has left the cluster or the client is closing. */
export const closeLink = (link: Link, events: LinkEvents): void => {
  link.closed = true
  link.unsubscribe()
  dropChannel(link, 'closed', events)
}
