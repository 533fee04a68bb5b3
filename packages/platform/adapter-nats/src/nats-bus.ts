import type { NatsConnection } from '@hsmlab/operator-api'
import { type Bus, MESSAGE_BYTES_MAX } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { type Connection, openConnection } from './connection.ts'
import { type NatsFeed, noFeed, openFeed } from './feed/nats-feed.ts'
import { natsDatagrams } from './nats-datagrams.ts'
import { natsRequests } from './nats-requests.ts'
import { NAMESPACE, type NatsBusOptions } from './options.ts'
import { probeAnyServer } from './probe-server.ts'
import { retryAfterStall } from './retry-after-stall.ts'
import { isRecentEnough } from './server-version.ts'
import type { NatsStartFailure } from './start-failure.ts'

export type NatsBus = Bus &
  NatsFeed &
  Readonly<{
    /** Whether the connection is up. While it is down, requests find no responder and datagrams are lost. */
    isConnected: () => boolean
    /** Finds out within a second which of its servers answer. */
    probeServers: () => Promise<ReadonlyArray<NatsConnection>>
    /** Resolves after a round trip to the server, when all earlier messages in both directions have arrived. */
    flush: () => Promise<void>
    /** Sends the buffered messages, and disconnects. */
    close: () => Promise<void>
  }>

/** Positions and message id of a feed entry travel in headers, which count against the server's limit. */
const HEADERS_BYTES_MAX = 4096

/** Checks that the server meets the minimum requirements. */
export const checkServer = ({ nats }: Connection): E.Either<NatsStartFailure, void> => {
  const { version = '', max_payload: bytes = 0 } = nats.info ?? {}
  const server = nats.getServer()
  if (!isRecentEnough(version)) return E.left({ _tag: 'NatsTooOld', server, version })
  if (bytes < MESSAGE_BYTES_MAX + HEADERS_BYTES_MAX) return E.left({ _tag: 'NatsMessagesTooSmall', server, bytes })
  return E.right(undefined)
}

/**
 * The bus over NATS. It requires servers of version 2.10.23 or newer whose monitoring pages show that JetStream syncs every write. It
 * also starts while JetStream is unavailable. Once started, it reconnects forever.
 */
export const natsBus = (options: NatsBusOptions): Promise<E.Either<NatsStartFailure, NatsBus>> =>
  retryAfterStall(async () => {
    const { namespace = NAMESPACE, feed: wantsFeed = true, logger } = options
    const opened = await openConnection(options)
    if (E.isLeft(opened)) return opened

    const connection = opened.right
    const checked = checkServer(connection)
    const feed =
      E.isRight(checked) && wantsFeed ? await openFeed(connection, options, namespace) : E.map(() => noFeed)(checked)
    if (E.isLeft(feed)) {
      await connection.close()
      return feed
    }
    const subjectOf = (at: string): string => `${namespace}.${at}`
    return E.right({
      ...natsRequests(connection, logger, subjectOf),
      ...natsDatagrams(connection, logger, subjectOf),
      ...feed.right,
      feedProblems: () => [...feed.right.feedProblems(), ...connection.refusals.problems()],
      isConnected: connection.isUp,
      probeServers: () => probeAnyServer(connection, options.servers),
      flush: () => connection.nats.flush(),
      close: connection.close,
    })
  })
