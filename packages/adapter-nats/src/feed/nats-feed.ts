import type { Feed, FeedFailure, Subject } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import type { Connection } from '../connection.ts'
import { proveDurability, type Server } from '../prove-durability.ts'
import { feedOf, type NatsBusOptions, replicasFor } from '../options.ts'
import type { NatsStartFailure } from '../start-failure.ts'
import { ensureStream, type FeedConfig } from './feed-stream.ts'
import { followRuns } from './follow.ts'
import { reachOf } from './reach.ts'
import { type PublisherContext, runPublisher, type RunPublisher } from './publish.ts'

/**
 * Three servers that start together elect a leader within ten seconds, or within a minute on a busy machine. A running cluster responds
 * immediately unless it has a problem.
 */
const START_WITHIN_MILLIS = 100_000
const RUNNING_WITHIN_MILLIS = 500
/** A newly started cluster never answers the first call, so the client's default of five seconds would be wasted. */
const API_MILLIS = 2000

const serverOf = ({ nats }: Connection): Server => ({ id: nats.info?.server_id ?? '', address: nats.getServer() })

const configOf = (options: NatsBusOptions, namespace: string): FeedConfig => ({
  stream: feedOf(namespace),
  prefix: feedOf(namespace),
  replicas: replicasFor(options.servers),
  bytesMax: options.feedBytesMax,
})

/** A feed whose loss can be simulated: `loseFeed` deletes and recreates the stream, and rejects if the server denies that. */
export type LosableFeed = Feed & Readonly<{ loseFeed: () => Promise<void> }>

/**
 * Opens the feed, which stores published logs in one JetStream stream. The server must first prove that acknowledged messages are durable.
 */
export const openFeed = async (
  connection: Connection,
  options: NatsBusOptions,
  namespace: string,
): Promise<E.Either<NatsStartFailure, LosableFeed>> => {
  const { logger } = options
  if (options.assumeSynced === true) logger.log('warn', 'it is assumed, not proven, that NATS syncs every write')
  const config = configOf(options, namespace)
  const manager = await connection.nats.jetstreamManager({ checkAPI: false, timeout: API_MILLIS })
  const client = connection.nats.jetstream()
  let readyAt = ''

  const makeReady = async (withinMillis: number): Promise<E.Either<NatsStartFailure, void>> => {
    const server = serverOf(connection)
    const proven = await proveDurability(server, options)
    if (E.isLeft(proven)) return proven
    const stream = await ensureStream(manager, config, withinMillis, (cause) =>
      logger.log('warn', 'waiting until the NATS servers can keep the feed', { error: cause }),
    )
    if (E.isLeft(stream)) return stream
    readyAt = server.id
    return E.right(undefined)
  }
  const started = await makeReady(START_WITHIN_MILLIS)
  if (E.isLeft(started)) return started

  const shared = { connection, client, manager, stream: config.stream }
  const publishing: PublisherContext = {
    ...shared,
    // A restarted server has a new id, and its configuration may have changed.
    ready: () =>
      readyAt === serverOf(connection).id ? Promise.resolve(E.right(undefined)) : makeReady(RUNNING_WITHIN_MILLIS),
    invalidate: () => {
      readyAt = ''
    },
  }
  const publishers = new Map<Subject, RunPublisher>()
  const publisherOf = (log: Subject): RunPublisher => {
    const publisher = publishers.get(log) ?? runPublisher(publishing, `${config.prefix}.${log}`)
    publishers.set(log, publisher)
    return publisher
  }
  return E.right({
    lasting: true,
    publish: (log, entry) => () => publisherOf(log)(entry),
    reachOf: (log) => () => reachOf(publishing, `${config.prefix}.${log}`),
    follow: (log, from, receive) => followRuns({ ...shared, logger }, `${config.prefix}.${log}`, from, receive),
    loseFeed: async () => {
      await manager.streams.delete(config.stream)
      publishing.invalidate()
      const created = await makeReady(START_WITHIN_MILLIS)
      if (E.isLeft(created)) throw new Error(created.left._tag)
    },
  })
}

const without: E.Either<FeedFailure, never> = E.left({
  _tag: 'FeedUnavailable',
  cause: 'this bus was opened without a feed',
})

/** The placeholder for a bus that was opened without a feed. */
export const noFeed: LosableFeed = {
  lasting: true,
  publish: () => () => Promise.resolve(without),
  reachOf: () => () => Promise.resolve(without),
  follow: () => () => undefined,
  loseFeed: () => Promise.reject(new Error('this bus was opened without a feed')),
}
