import type { Datagrams, Requests, Subject, Unsubscribe } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import type { TaskEither } from 'fp-ts/lib/TaskEither.js'
import { afterInput } from './after-input.ts'
import type { Connection } from './connection.ts'
import { noFeed } from './feed/nats-feed.ts'
import { type Lane, laneLog, openLane } from './lane.ts'
import { checkServer, natsBus, type NatsBus } from './nats-bus.ts'
import { natsDatagrams } from './nats-datagrams.ts'
import { natsRequests } from './nats-requests.ts'
import { NAMESPACE, type NatsBusOptions } from './options.ts'
import type { NatsStartFailure } from './start-failure.ts'

export type ZonedNatsBusOptions = NatsBusOptions &
  Readonly<{
    /** The zone of each server, in the same order; the second word of a subject names the zone that it belongs to. */
    zones: ReadonlyArray<string>
  }>

type Ways = Requests & Datagrams

/**
 * A bus that holds one connection to each server. What belongs to a zone goes by that zone's server; while it does not
 * answer, by another one. So the loss of a server is felt by nobody but those behind it. The feed has a connection of its
 * own, to any of them.
 */
export const zonedNatsBus =
  (options: ZonedNatsBusOptions): TaskEither<NatsStartFailure, NatsBus> =>
  async () => {
    const { namespace = NAMESPACE, feed: wantsFeed = true, logger, servers, zones } = options
    const subjectOf = (at: string): string => `${namespace}.${at}`
    const watchers = new Set<() => void>()
    const lanes: Lane[] = []
    const tell = laneLog(logger, () => lanes)
    const changed = (): void => {
      tell()
      for (const watch of watchers) watch()
    }
    const opening = servers.map((server) => openLane(options, server, (each) => checkServer(each, false), changed))
    lanes.push(...opening.map(({ lane }) => lane))
    const closeLanes = async (): Promise<void> => void (await Promise.all(lanes.map((lane) => lane.close())))
    const started = await anyOf(opening.map(({ first }) => first))
    const feed = E.isLeft(started) ? started : wantsFeed ? await natsBus(options)() : E.right(undefined)
    if (E.isLeft(feed)) {
      await closeLanes()
      return feed
    }

    const made = new Map<Connection, Ways>()
    const waysOf = (lane: Lane): Ways | undefined => {
      const connection = lane.connection()
      if (connection === undefined) return undefined
      const known = made.get(connection)
      if (known !== undefined) return known
      const ways = { ...natsRequests(connection, logger, subjectOf), ...natsDatagrams(connection, logger, subjectOf) }
      made.set(connection, ways)
      return ways
    }

    const homes = new Map<Subject, Lane | undefined>()
    const homeOf = (at: Subject): Lane | undefined => {
      if (!homes.has(at)) homes.set(at, lanes[zones.indexOf(at.split('.')[1] ?? '')])
      return homes.get(at)
    }
    const laneFor = (at: Subject): Lane | undefined => {
      const home = homeOf(at)
      return home?.isOpen() === true ? home : (lanes.find((lane) => lane.isOpen()) ?? home ?? lanes[0])
    }

    /** At home always, and by another way too as long as home does not answer: what comes twice is told by its receiver. */
    const stay = (at: Subject, join: (ways: Ways) => Unsubscribe): Unsubscribe => {
      const joined = new Map<Lane, Unsubscribe>()
      const look = (): void => {
        const wanted = new Set([homeOf(at), laneFor(at)].filter((lane) => lane !== undefined))
        for (const [lane, leave] of joined) {
          if (wanted.has(lane)) continue
          joined.delete(lane)
          leave()
        }
        for (const lane of wanted) {
          const ways = joined.has(lane) ? undefined : waysOf(lane)
          if (ways !== undefined) joined.set(lane, join(ways))
        }
      }
      look()
      watchers.add(look)
      return () => {
        watchers.delete(look)
        for (const leave of joined.values()) leave()
      }
    }
    const waysFor = (at: Subject): Ways | undefined => {
      const lane = laneFor(at)
      return lane === undefined ? undefined : waysOf(lane)
    }

    return E.right({
      ...(feed.right ?? noFeed),
      request: (to, message, timeoutMillis) => async () =>
        (await waysFor(to)?.request(to, message, timeoutMillis)()) ?? E.left({ _tag: 'NoResponder' }),
      afterInput,
      send: (to, message) => waysFor(to)?.send(to, message),
      listen: (at, receive) => stay(at, (ways) => ways.listen(at, receive)),
      serve: (at, answer) => stay(at, (ways) => ways.serve(at, answer)),
      isConnected: () => lanes.some((lane) => lane.isOpen()),
      flush: async () => {
        const open = lanes.filter((lane) => lane.isOpen())
        await Promise.all(open.map(async (lane) => lane.connection()?.nats.flush()))
      },
      close: async () => {
        await closeLanes()
        await feed.right?.close()
      },
    })
  }

/** The first that succeeds; when none does, or one is refused, what the first failure was. */
const anyOf = (
  attempts: ReadonlyArray<Promise<E.Either<NatsStartFailure, void>>>,
): Promise<E.Either<NatsStartFailure, void>> =>
  new Promise((resolve) => {
    const settle = async (attempt: Promise<E.Either<NatsStartFailure, void>>): Promise<void> => {
      const result = await attempt
      if (E.isRight(result) || result.left._tag !== 'NatsUnreachable') resolve(result)
    }
    for (const attempt of attempts) void settle(attempt)
    void Promise.all(attempts).then((results) => resolve(results[0] ?? E.right(undefined)))
  })
