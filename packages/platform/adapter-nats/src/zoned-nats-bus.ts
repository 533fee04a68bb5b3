import type { Datagrams, Requests, Subject, Unsubscribe } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { afterInput } from './after-input.ts'
import type { Connection } from './connection.ts'
import { noFeed } from './feed/nats-feed.ts'
import { type ServerConnection, reachabilityLog, connectToServer } from './server-connection.ts'
import { checkServer, natsBus, type NatsBus } from './nats-bus.ts'
import { natsDatagrams } from './nats-datagrams.ts'
import { natsRequests } from './nats-requests.ts'
import { NAMESPACE, type NatsBusOptions } from './options.ts'
import { answersPing } from './probe-server.ts'
import { serverNameOf } from './server-name.ts'
import type { NatsStartFailure } from './start-failure.ts'

export type ZonedNatsBusOptions = NatsBusOptions &
  Readonly<{
    /** The zone of each server, in the same order. The second token of a subject names its zone. */
    zones: ReadonlyArray<string>
  }>

type Messaging = Requests & Datagrams

/** A bus is busy at this many datagrams a second. A channel in use has 20 heartbeats a second, and an idle one has 2. */
const BUSY_DATAGRAMS = 14
/** The traffic stops when a server fails, so a bus counts as busy for this long afterwards. */
const BUSY_MILLIS = 3000

const trafficMeter = (): Readonly<{ count: () => void; isBusy: () => boolean }> => {
  let [datagrams, sinceMillis, busyUntilMillis] = [0, 0, performance.now() + BUSY_MILLIS]
  return {
    count: () => {
      datagrams += 1
      if (datagrams < BUSY_DATAGRAMS) return
      const now = performance.now()
      if (now - sinceMillis < 1000) busyUntilMillis = now + BUSY_MILLIS
      ;[datagrams, sinceMillis] = [0, now]
    },
    isBusy: () => performance.now() < busyUntilMillis,
  }
}

/**
 * A bus with one connection to each server. A zone's traffic uses that zone's server, and fails over to another server while that server
 * does not respond. So the loss of a server affects only the clients that depend on it. The feed has a separate connection to any of the
 * servers.
 */
export const zonedNatsBus = async (options: ZonedNatsBusOptions): Promise<E.Either<NatsStartFailure, NatsBus>> => {
  const { namespace = NAMESPACE, feed: wantsFeed = true, logger, servers, zones } = options
  const subjectOf = (at: string): string => `${namespace}.${at}`
  const watchers = new Set<() => void>()
  const connections: ServerConnection[] = []
  const logReachability = reachabilityLog(logger, () => connections)
  const changed = (): void => {
    logReachability()
    for (const watch of watchers) watch()
  }
  const traffic = trafficMeter()
  const opening = servers.map((server) => connectToServer(options, server, checkServer, changed, traffic.isBusy))
  connections.push(...opening.map(({ lane }) => lane))
  const closeConnections = async (): Promise<void> => void (await Promise.all(connections.map((lane) => lane.close())))
  const started = await anyOf(opening.map(({ first }) => first))
  const feed = E.isLeft(started) ? started : wantsFeed ? await natsBus(options) : E.right(undefined)
  if (E.isLeft(feed)) {
    await closeConnections()
    return feed
  }

  if (feed.right !== undefined) watchers.add(feed.right.recheckServers)

  const cache = new Map<Connection, Messaging>()
  const messagingOf = (lane: ServerConnection): Messaging | undefined => {
    const connection = lane.connection()
    if (connection === undefined) return undefined
    const known = cache.get(connection)
    if (known !== undefined) return known
    const messaging = {
      ...natsRequests(connection, logger, subjectOf),
      ...natsDatagrams(connection, logger, subjectOf),
    }
    cache.set(connection, messaging)
    return messaging
  }

  const zoneConnections = new Map<Subject, ServerConnection | undefined>()
  const zoneConnectionOf = (at: Subject): ServerConnection | undefined => {
    if (!zoneConnections.has(at)) zoneConnections.set(at, connections[zones.indexOf(at.split('.')[1] ?? '')])
    return zoneConnections.get(at)
  }
  const connectionFor = (at: Subject): ServerConnection | undefined => {
    const own = zoneConnectionOf(at)
    return own?.isOpen() === true ? own : (connections.find((lane) => lane.isOpen()) ?? own ?? connections[0])
  }

  /**
   * Always subscribes at the subject's home server, and also at another server while the home server does not respond. Receivers detect
   * duplicates.
   */
  const subscribe = (at: Subject, join: (messaging: Messaging) => Unsubscribe): Unsubscribe => {
    const joined = new Map<ServerConnection, Unsubscribe>()
    const update = (): void => {
      const wanted = new Set([zoneConnectionOf(at), connectionFor(at)].filter((lane) => lane !== undefined))
      for (const [lane, leave] of joined) {
        if (wanted.has(lane)) continue
        joined.delete(lane)
        leave()
      }
      for (const lane of wanted) {
        const messaging = joined.has(lane) ? undefined : messagingOf(lane)
        if (messaging !== undefined) joined.set(lane, join(messaging))
      }
    }
    update()
    watchers.add(update)
    return () => {
      watchers.delete(update)
      for (const leave of joined.values()) leave()
    }
  }
  const messagingFor = (at: Subject): Messaging | undefined => {
    const lane = connectionFor(at)
    return lane === undefined ? undefined : messagingOf(lane)
  }

  return E.right({
    ...(feed.right ?? noFeed),
    request: async (to, message, timeoutMillis) =>
      (await messagingFor(to)?.request(to, message, timeoutMillis)) ?? E.left({ _tag: 'NoResponder' }),
    afterInput,
    send: (to, message) => {
      traffic.count()
      messagingFor(to)?.send(to, message)
    },
    listen: (at, receive) =>
      subscribe(at, (messaging) =>
        messaging.listen(at, (...args) => {
          traffic.count()
          receive(...args)
        }),
      ),
    serve: (at, answer) => subscribe(at, (messaging) => messaging.serve(at, answer)),
    feedProblems: () => [...(feed.right?.feedProblems() ?? []), ...connections.flatMap((lane) => lane.problems())],
    isConnected: () => connections.some((lane) => lane.isOpen()),
    probeServers: () =>
      Promise.all(
        connections.map(async ({ server, connection }, at) => ({
          server: serverNameOf(server),
          isConnected: await answersPing(connection),
          ...(zones[at] !== undefined && { zone: zones[at] }),
        })),
      ),
    flush: async () => {
      const open = connections.filter((lane) => lane.isOpen())
      await Promise.all(open.map(async (lane) => lane.connection()?.nats.flush()))
    },
    close: async () => {
      await closeConnections()
      await feed.right?.close()
    },
  })
}

/** Resolves with the first success. Fails with the first failure if all attempts fail or any attempt is refused. */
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
