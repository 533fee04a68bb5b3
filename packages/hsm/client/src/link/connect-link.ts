import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import { type RequestFailure, sleep, subject } from '@hsmlab/ports'
import { type ListenerIdentity, type Membership, subjects } from '@hsmlab/protocol'
import { BEAT_MILLIS, CONNECT_MILLIS, RECONNECT_BACKOFF, RECONNECT_MILLIS, SUSPECT_MILLIS } from '../limits.ts'
import type { Cluster, FrameChannel, Link } from '../state.ts'
import { type TrustFailure, trustFailureText } from '../trust/trust-failure.ts'
import { type KnownHsm, verifyHello } from '../trust/verify-hello.ts'
import { openChannel } from './channel.ts'
import { installChannel, type LinkEvents } from './link.ts'

const NO_BYTES = new Uint8Array(0)

type ConnectFailure =
  | RequestFailure
  | TrustFailure
  /** The HSM has no room for another client. */
  | Tagged<'HandshakeRefused'>
  /** The HSM enforces mTLS, and the client has no trusted certificate. */
  | Tagged<'ClientRefused', { refusal: ListenerIdentity }>
  /** The reply to the handshake is not authentic. */
  | Tagged<'HandshakeForged'>
  /** The old channel works again. */
  | Tagged<'ChannelSurvived'>
  | Tagged<'LinkClosed'>

/** A random time between half of `wait` and `wait`, so that many clients do not connect at once. */
export const jittered = ({ env }: Cluster, wait: number): number => wait * (0.5 + (env.random.bytes(1)[0] ?? 0) / 512)

/** An HSM that has refused the client is not asked again until a program needs it. */
export const needsConnection = (cluster: Cluster, link: Link): boolean =>
  !link.closed &&
  !link.connecting &&
  (link.refusal === undefined || cluster.applications.size > 0 || cluster.waiters.length > 0) &&
  cluster.now >= link.connectAt &&
  (link.channel === undefined || link.silence >= RECONNECT_MILLIS)

const askHello = async (cluster: Cluster, { member }: Link): Promise<E.Either<ConnectFailure, KnownHsm>> => {
  const { env, settings, clusterId } = cluster
  const answer = await env.bus.request(subject(subjects.hello(member)), NO_BYTES, CONNECT_MILLIS)
  if (E.isLeft(answer)) return answer
  const trust = { engine: env.engine, certificates: env.certificates, ...settings }
  return verifyHello(trust, { clusterId, hsmId: member.hsmId }, answer.right, env.clock.wallMicros())
}

/** Waits three heartbeats to see whether the old channel recovers. A channel and its sessions survive a network partition. */
const oldChannelRecovers = async ({ env }: Cluster, link: Link): Promise<boolean> => {
  if (link.channel === undefined) return false
  await sleep(env.clock, 3 * BEAT_MILLIS)
  return link.silence < SUSPECT_MILLIS
}

const makeChannel = async (
  cluster: Cluster,
  link: Link,
  learn: (membership: Membership) => void,
): Promise<E.Either<ConnectFailure, FrameChannel>> => {
  const hsm = await askHello(cluster, link)
  if (E.isLeft(hsm)) return hsm
  cluster.env.clusters?.learn(hsm.right.membership, hsm.right.signed)
  learn(hsm.right.membership)
  if (await oldChannelRecovers(cluster, link)) return E.left({ _tag: 'ChannelSurvived' })
  if (link.closed) return E.left({ _tag: 'LinkClosed' })

  const { request, complete } = openChannel(cluster.env, hsm.right, link.proxyId, cluster.settings.credentials)
  const to = subject(subjects.handshake(link.member))
  const reply = await cluster.env.bus.request(to, request, CONNECT_MILLIS)
  if (E.isLeft(reply)) return reply
  if (reply.right.length === 0) return E.left({ _tag: 'HandshakeRefused' })
  const channel = complete(reply.right)
  if (channel === undefined) return E.left({ _tag: 'HandshakeForged' })
  if (E.isLeft(channel)) return E.left({ _tag: 'ClientRefused', refusal: channel.left })
  return link.closed ? E.left({ _tag: 'LinkClosed' }) : channel
}

const textOf = (why: ConnectFailure): string => (why._tag === 'CertificateRejected' ? trustFailureText(why) : why._tag)

/** One connection attempt: hello, verification, handshake. After a failure the wait before the next attempt grows. */
export const connectLink = async (
  cluster: Cluster,
  link: Link,
  events: LinkEvents,
  learn: (membership: Membership) => void,
): Promise<void> => {
  link.connecting = true
  const channel = await makeChannel(cluster, link, learn)
  link.connecting = false
  link.attempted = true
  const wasRefused = link.refusal !== undefined
  link.refusal = E.isLeft(channel) && channel.left._tag === 'ClientRefused' ? channel.left.refusal : undefined
  if (E.isRight(channel)) {
    cluster.env.logger.log('info', 'channel to HSM opened', { hsmId: link.member.hsmId, channel: link.generation + 1 })
    installChannel(cluster, link, channel.right, events)
    return
  }
  link.connectAt = cluster.now + jittered(cluster, link.connectWait)
  // An HSM may miss the first attempts while it starts. The attempt that reaches the longest wait shows that the failure lasts.
  const beginsToLast = link.connectWait < RECONNECT_BACKOFF.max && link.connectWait * 2 >= RECONNECT_BACKOFF.max
  link.connectWait = Math.min(link.connectWait * 2, RECONNECT_BACKOFF.max)
  const why = channel.left._tag
  if (why === 'ChannelSurvived' || why === 'LinkClosed' || (why === 'ClientRefused' && wasRefused)) return
  const anySucceeded = why !== 'NoResponder' && why !== 'RequestTimedOut' && why !== 'OutcomeUnknown'
  cluster.env.logger.log(anySucceeded || beginsToLast ? 'warn' : 'debug', 'connection to HSM failed', {
    hsmId: link.member.hsmId,
    why: textOf(channel.left),
  })
}
