/**
 * Finds the defects of the feed that appear after the start, or that the start could not check.
 *
 * A server whose disk is full switches JetStream off until it restarts. It still answers, and does not tell its clients. Only the greeting
 * of a new connection shows the change to every user, because monitoring pages are optional. New connections are expensive, so each round
 * has three steps:
 *
 * 1. Ask the stream's leader which servers have a current replica. These servers have JetStream.
 * 2. Read the greetings of the other servers. A server with a new id has restarted, so its durability must be proven again.
 * 3. Run the checks that precede a publication. They cost nothing while their results are valid.
 */

import { setTimeout } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { JetStreamManager } from '@nats-io/jetstream'
import type { ServerInfo } from '@nats-io/transport-node'
import type { FeedProblem } from '@hsmlab/operator-api'
import { type Connection, readGreeting } from '../connection.ts'
import type { NatsBusOptions } from '../options.ts'
import { serverNameOf } from '../server-name.ts'
import { describeStartFailure, isFeedOutage, type NatsStartFailure } from '../start-failure.ts'
import type { FeedReadiness } from './feed-readiness.ts'

/** Three servers that start together elect a leader within ten seconds, or within a minute on a busy machine. */
export const ELECTION_MILLIS_MAX = 100_000
/** A monitoring page also fails while its server restarts. */
const UNPROVEN_MILLIS_MAX = 10_000
const PERIOD_MILLIS = 3000
/** A server that holds no replica of a healthy stream is checked once in this many rounds. */
const SPARE_SERVER_ROUNDS = 20

export type FeedWatch = Readonly<{
  /** The defects of the servers that answer. The list is a few seconds old. */
  feedProblems: () => ReadonlyArray<FeedProblem>
  /** Notes that a server may have restarted. */
  recheckServers: () => void
}>

type WatchContext = Readonly<{
  connection: Connection
  manager: JetStreamManager
  stream: string
  readiness: FeedReadiness
  options: NatsBusOptions
}>

/** `current`: the `server_name` of each server with a current replica. `isComplete`: no replica lags. */
type Replicas = Readonly<{ current: ReadonlyArray<string>; isComplete: boolean }>

const replicasOf = async ({ manager, stream, readiness }: WatchContext): Promise<Replicas> => {
  try {
    const { leader = '', replicas = [] } = (await manager.streams.info(stream)).cluster ?? {}
    const current = replicas.filter((replica) => replica.current).map(({ name }) => name)
    return { current: [leader, ...current], isComplete: current.length === replicas.length }
  } catch {
    readiness.invalidate()
    return { current: [], isComplete: false }
  }
}

/** How long a failure may last before it is a problem. */
const toleranceOf = (failure: NatsStartFailure): number => {
  if (isFeedOutage(failure)) return ELECTION_MILLIS_MAX
  return failure._tag === 'JetStreamUnproven' ? UNPROVEN_MILLIS_MAX : 0
}

/** Runs until the connection is closed. */
export const watchFeed = (context: WatchContext): FeedWatch => {
  const { connection, readiness, options } = context
  const { servers, logger } = options
  /** A server that does not answer has no greeting. */
  const greetings = new Map<string, ServerInfo | undefined>()
  let mayHaveRestarted = false
  let failing: Readonly<{ tag: string; sinceMillis: number }> | undefined
  let refusal: NatsStartFailure | undefined

  const hasJetStream = (server: string): boolean => greetings.get(server)?.jetstream === true
  const greet = async (server: string): Promise<void> => {
    const [before, now] = [greetings.get(server), await readGreeting(options, server)]
    greetings.set(server, now)
    if (now === undefined || (now.server_id === before?.server_id && now.jetstream === before.jetstream)) return
    if (now.jetstream === true) return readiness.forgetProof()
    logger.log('warn', describeStartFailure({ _tag: 'JetStreamMissing', server: serverNameOf(server) }))
  }

  const greetSuspects = async (round: number): Promise<void> => {
    const isAll = mayHaveRestarted || !servers.some(hasJetStream)
    mayHaveRestarted = false
    const { current, isComplete } = isAll ? { current: [], isComplete: false } : await replicasOf(context)
    const isTrusted = (server: string): boolean =>
      current.includes(greetings.get(server)?.server_name ?? '') || (isComplete && round % SPARE_SERVER_ROUNDS > 0)
    await Promise.all(servers.filter((server) => !hasJetStream(server) || !isTrusted(server)).map(greet))
  }

  /** Returns the reason why the feed does not work, unless it may still pass, or a missing server explains it. */
  const findRefusal = async (): Promise<NatsStartFailure | undefined> => {
    const ready = await readiness.ready()
    if (E.isRight(ready) || (isFeedOutage(ready.left) && !servers.every(hasJetStream))) return (failing = undefined)
    if (failing?.tag !== ready.left._tag) failing = { tag: ready.left._tag, sinceMillis: performance.now() }
    return performance.now() - failing.sinceMillis >= toleranceOf(ready.left) ? ready.left : undefined
  }

  const run = async (): Promise<void> => {
    for (let round = 0; !connection.nats.isClosed(); round += 1) {
      await greetSuspects(round)
      const found = await findRefusal()
      if (found !== undefined && found._tag !== refusal?._tag)
        logger.log('error', 'nothing is published to the feed', { error: describeStartFailure(found) })
      refusal = found
      if (found !== undefined) mayHaveRestarted = true
      await setTimeout(PERIOD_MILLIS, undefined, { ref: false })
    }
  }

  const problemOf = (failure: NatsStartFailure): FeedProblem => {
    const id = failure._tag === 'JetStreamNotSynced' && failure.serverId
    const unsynced = servers.find((server) => greetings.get(server)?.server_id === id)
    return unsynced === undefined
      ? { kind: 'unusable', servers: servers.map(serverNameOf), detail: describeStartFailure(failure) }
      : { kind: 'not-synced', servers: [serverNameOf(unsynced)] }
  }

  const feedProblems = (): ReadonlyArray<FeedProblem> => {
    const without = servers.filter((server) => greetings.get(server) !== undefined && !hasJetStream(server))
    const isIgnored = servers.length === 1 && without.length === 0 && readiness.isIgnored()
    return [
      ...without.map((server): FeedProblem => ({ kind: 'no-jetstream', servers: [serverNameOf(server)] })),
      ...(isIgnored ? [{ kind: 'not-storing', servers: servers.map(serverNameOf) } as const] : []),
      ...(refusal === undefined ? [] : [problemOf(refusal)]),
    ]
  }

  const recheckServers = (): void => {
    mayHaveRestarted = true
  }
  connection.onLost(recheckServers)
  void run()
  return { feedProblems, recheckServers }
}
