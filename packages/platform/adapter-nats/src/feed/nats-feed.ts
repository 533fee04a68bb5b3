import { jetstreamManager, jetstream } from '@nats-io/jetstream'
import type { Feed, FeedFailure, Subject } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { type Connection, delay } from '../connection.ts'
import { feedOf, type NatsBusOptions, replicasFor } from '../options.ts'
import { describeStartFailure, isFeedOutage, isTransient, type NatsStartFailure } from '../start-failure.ts'
import { type FeedReadiness, feedReadiness } from './feed-readiness.ts'
import type { FeedConfig } from './feed-stream.ts'
import { followRuns } from './follow.ts'
import { reachOf } from './reach.ts'
import { type PublisherContext, runPublisher, type RunPublisher } from './publish.ts'
import { ELECTION_MILLIS_MAX, type FeedWatch, watchFeed } from './watch-feed.ts'

/** A newly started cluster never answers the first call, so the client's default of five seconds would be wasted. */
const API_MILLIS = 2000
const RETRY_MILLIS = 250

const configOf = (options: NatsBusOptions, namespace: string): FeedConfig => ({
  stream: feedOf(namespace),
  prefix: feedOf(namespace),
  replicas: replicasFor(options.servers),
  bytesMax: options.feedBytesMax,
})

export type NatsFeed = Feed &
  FeedWatch &
  Readonly<{
    /** Deletes all entries of the feed. Rejects if the servers deny that, or do not answer. */
    loseFeed: () => Promise<void>
  }>

const untilReady = async ({ ready }: FeedReadiness): ReturnType<FeedReadiness['ready']> => {
  const deadline = performance.now() + ELECTION_MILLIS_MAX
  for (;;) {
    const result = await ready()
    const mayPass = E.isLeft(result) && isFeedOutage(result.left) && isTransient(result.left)
    if (!mayPass || performance.now() > deadline) return result
    await delay(RETRY_MILLIS)
  }
}

/**
 * Opens the feed, which stores published logs in one JetStream stream. It fails for a configuration that may lose acknowledged messages. It
 * succeeds during an outage of JetStream: the checks that were impossible then run before the first publication.
 */
export const openFeed = async (
  connection: Connection,
  options: NatsBusOptions,
  namespace: string,
): Promise<E.Either<NatsStartFailure, NatsFeed>> => {
  const { logger, needsFeed = false } = options
  if (options.assumeSynced === true) logger.log('warn', 'it is assumed, not proven, that NATS syncs every write')
  const config = configOf(options, namespace)
  const manager = await jetstreamManager(connection.nats, { checkAPI: false, timeout: API_MILLIS })
  const readiness = feedReadiness(connection, manager, config, options)
  const started = await (needsFeed ? untilReady(readiness) : readiness.ready())
  if (E.isLeft(started)) {
    if (needsFeed || !isFeedOutage(started.left)) return started
    logger.log('warn', 'starting without the feed', { error: describeStartFailure(started.left) })
  }

  const shared = { connection, client: jetstream(connection.nats), manager, stream: config.stream }
  const publishing: PublisherContext = { ...shared, ...readiness }
  const publishers = new Map<Subject, RunPublisher>()
  const publisherOf = (log: Subject): RunPublisher => {
    const publisher = publishers.get(log) ?? runPublisher(publishing, `${config.prefix}.${log}`)
    publishers.set(log, publisher)
    return publisher
  }
  return E.right({
    ...watchFeed({ ...shared, readiness, options }),
    lasting: true,
    publish: (log, entry) => publisherOf(log)(entry),
    reachOf: (log) => reachOf(publishing, `${config.prefix}.${log}`),
    follow: (log, from, receive) => followRuns({ ...shared, logger }, `${config.prefix}.${log}`, from, receive),
    loseFeed: async () => {
      await manager.streams.delete(config.stream)
      readiness.invalidate()
      const created = await readiness.ready()
      if (E.isLeft(created) && !isFeedOutage(created.left)) throw new Error(created.left._tag)
    },
  })
}

const without: E.Either<FeedFailure, never> = E.left({
  _tag: 'FeedUnavailable',
  cause: 'this bus was opened without a feed',
})

/** The placeholder for a bus that was opened without a feed. */
export const noFeed: NatsFeed = {
  feedProblems: () => [],
  recheckServers: () => undefined,
  lasting: true,
  publish: () => Promise.resolve(without),
  reachOf: () => Promise.resolve(without),
  follow: () => () => undefined,
  loseFeed: () => Promise.reject(new Error('this bus was opened without a feed')),
}
