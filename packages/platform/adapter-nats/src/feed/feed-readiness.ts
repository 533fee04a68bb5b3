import * as E from 'fp-ts/lib/Either.js'
import type { JetStreamManager } from '@nats-io/jetstream'
import type { Connection } from '../connection.ts'
import type { NatsBusOptions } from '../options.ts'
import { proveDurability } from '../prove-durability.ts'
import type { NatsStartFailure } from '../start-failure.ts'
import { ensureStream, type FeedConfig } from './feed-stream.ts'
import type { PublisherContext } from './publish.ts'

/** A single publication can get lost in the election of a leader. */
const IGNORED_MAX = 2

export type FeedReadiness = Pick<PublisherContext, 'ready' | 'invalidate' | 'onAttempt'> &
  Readonly<{
    /** Notes that a server has restarted, and may have another configuration. */
    forgetProof: () => void
    /** Whether the server ignores publications, as a single server does once its disk has been full. */
    isIgnored: () => boolean
  }>

/** Tracks the two conditions for a publication: the servers have proven that they sync, and the stream exists with the right settings. */
export const feedReadiness = (
  { nats }: Connection,
  manager: JetStreamManager,
  config: FeedConfig,
  options: NatsBusOptions,
): FeedReadiness => {
  /** The id of the connected server at the last proof. A restarted server has a new id. */
  let provenAt: string | undefined
  let [hasStream, hasFailed] = [false, false]
  let [restarts, ignored] = [0, 0]

  const ready = async (): Promise<E.Either<NatsStartFailure, void>> => {
    const { stream } = config
    if (nats.info === undefined) return E.left({ _tag: 'FeedNotReady', stream, cause: 'NATS is not connected' })
    const server = { id: nats.info.server_id, address: nats.getServer(), hasJetStream: nats.info.jetstream === true }
    if (provenAt !== server.id) {
      const before = restarts
      const proven = await proveDurability(server, options)
      if (E.isLeft(proven)) return proven
      if (restarts !== before) return ready()
      ;[provenAt, hasStream, hasFailed, ignored] = [server.id, false, false, 0]
    }
    if (hasStream) return E.right(undefined)
    const ensured = await ensureStream(manager, config)
    if (E.isRight(ensured) && hasFailed) {
      // The servers that have ended the outage were not part of the proof.
      provenAt = undefined
      return ready()
    }
    ;[hasStream, hasFailed] = [E.isRight(ensured), E.isLeft(ensured)]
    const isMissing = E.isLeft(ensured) && ensured.left._tag === 'FeedNotReady' && !server.hasJetStream
    return isMissing ? E.left({ _tag: 'JetStreamMissing', server: server.address }) : ensured
  }

  return {
    ready,
    invalidate: () => {
      hasStream = false
    },
    forgetProof: () => {
      provenAt = undefined
      restarts += 1
    },
    onAttempt: (isIgnored) => {
      ignored = isIgnored ? ignored + 1 : 0
    },
    isIgnored: () => ignored >= IGNORED_MAX,
  }
}
