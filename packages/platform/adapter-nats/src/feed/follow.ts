import { createHash, randomUUID } from 'node:crypto'
import type { FeedEntry, Logger, Unsubscribe } from '@hsmlab/ports'
import {
  AckPolicy,
  type Consumer,
  type ConsumerMessages,
  DeliverPolicy,
  type JetStreamClient,
  type JetStreamManager,
  type JsMsg,
} from '@nats-io/jetstream'
import { nanos } from '@nats-io/transport-node'
import { type Connection, delay } from '../connection.ts'
import { errorTextOf } from '../limits.ts'
import { ownBytes } from '../own-bytes.ts'
import { findRefusal } from './feed-stream.ts'
import { sequenceOf } from './find-run.ts'
import { readRun, type PositionRange } from './run-header.ts'

const MESSAGES_AT_ONCE = 100
const PULL_MILLIS = 30_000
const HEARTBEAT_MILLIS = 3000
const RETRY_MILLIS = 250
const UNTIL_UP_MILLIS = 5000
/** A shorter failure is normal while servers elect a leader. */
const LASTING_MILLIS = 10_000

export type FollowerContext = Readonly<{
  connection: Connection
  client: JetStreamClient
  manager: JetStreamManager
  stream: string
  logger: Logger
}>

const RECENT_RUNS_MAX = 1000

/**
 * Detects duplicate runs. The content is compared too, because a publisher could otherwise claim positions and hide the real run from
 * followers. Only recent runs are remembered, so older runs may be delivered again (at-least-once delivery).
 */
const recentRuns = (): ((run: PositionRange, message: Uint8Array) => boolean) => {
  const recent = new Set<string>()
  return ({ from, to }, message) => {
    const key = `${from}-${to}:${createHash('sha256').update(message).digest('base64')}`
    if (recent.has(key)) return true
    recent.add(key)
    const [oldest] = recent
    if (recent.size > RECENT_RUNS_MAX && oldest !== undefined) recent.delete(oldest)
    return false
  }
}

type Receive = (entry: FeedEntry) => Promise<void>

/**
 * Follows one subject with a dedicated consumer on the server. The consumer is recreated from the last sequence seen after any failure: a
 * lost connection, a missed message, or a stream that was deleted or replaced.
 */
export const followRuns = (
  following: FollowerContext,
  subject: string,
  from: number,
  receive: Receive,
): Unsubscribe => {
  const { connection, client, manager, stream, logger } = following
  const stopping = new AbortController()
  const hadBefore = recentRuns()
  let messages: ConsumerMessages | undefined

  /** The sequence of the last message seen, and the creation time of its stream. Undefined before the first message. */
  let cursor: { made: string; sequence: number } | undefined
  /** The search for the first position may overshoot. In that case, the whole stream is read once. */
  let searched = false

  const work = `follow ${subject}`
  let failing: { sinceMillis: number; isLogged: boolean } | undefined

  const noteFailure = (cause: unknown): void => {
    const refusal = findRefusal(cause)
    if (refusal !== undefined) return connection.refusals.note(work, refusal)
    failing ??= { sinceMillis: performance.now(), isLogged: false }
    const isLasting = !failing.isLogged && performance.now() - failing.sinceMillis > LASTING_MILLIS
    failing.isLogged ||= isLasting
    logger.log(isLasting ? 'warn' : 'debug', 'the feed cannot be followed', { subject, error: errorTextOf(cause) })
  }

  const startSequence = async (): Promise<number> => {
    const { created: made, state } = await manager.streams.info(stream)
    if (cursor?.made === made && cursor.sequence <= state.last_seq) return cursor.sequence + 1
    const isFirst = cursor === undefined
    const first = isFirst && from > 0 ? await sequenceOf(manager, stream, subject, from) : 1
    searched = first > 1
    cursor = { made, sequence: first - 1 }
    return first
  }

  const makeConsumer = async (): Promise<string> => {
    const start = await startSequence()
    const { name } = await manager.consumers.add(stream, {
      name: `follow-${randomUUID()}`,
      deliver_policy: DeliverPolicy.StartSequence,
      opt_start_seq: start,
      filter_subject: subject,
      ack_policy: AckPolicy.None,
      inactive_threshold: nanos(4 * PULL_MILLIS),
      mem_storage: true,
      num_replicas: 1,
    })
    return name
  }

  const take = async ({ seq, headers, data }: JsMsg): Promise<void> => {
    if (cursor !== undefined) cursor = { ...cursor, sequence: seq }
    const run = readRun(headers)
    if (run === undefined)
      return logger.log('warn', 'dropped a feed message without log records', { subject, sequence: seq })
    if (run.to < from || hadBefore(run, data)) return
    try {
      await receive({ ...run, message: ownBytes(data) })
    } catch {
      // The follower has thrown. It detects missed runs by their positions.
    }
  }

  /** Whether the search has overshot, so that the first run skips positions that are earlier in the stream. */
  const isTooFar = (message: JsMsg): boolean => {
    const run = readRun(message.headers)
    const missed = searched && run !== undefined && run.from > from
    searched = false
    return missed
  }

  /** Delivers the messages of one pull and returns the new count, or `undefined` if the consumer must be recreated. */
  const pull = async (consumer: Consumer, delivered: number): Promise<number | undefined> => {
    let count = delivered
    // The server puts its max_request_batch into the consumer, and would answer no larger pull.
    const { max_batch: batchMax } = (await consumer.info(true)).config
    messages = await consumer.fetch({
      max_messages: Math.min(MESSAGES_AT_ONCE, batchMax || Infinity),
      expires: PULL_MILLIS,
      idle_heartbeat: HEARTBEAT_MILLIS,
    })
    if (stopping.signal.aborted || !connection.isUp()) messages.stop()
    for await (const message of messages) {
      if (stopping.signal.aborted) return undefined
      count += 1
      if (message.info.deliverySequence !== count) return undefined
      if (isTooFar(message)) {
        if (cursor !== undefined) cursor = { ...cursor, sequence: 0 }
        return undefined
      }
      await take(message)
    }
    return connection.isUp() ? count : undefined
  }

  const followOnce = async (): Promise<void> => {
    const name = await makeConsumer()
    try {
      const consumer = await client.consumers.get(stream, name)
      connection.refusals.clear(work)
      failing = undefined
      let delivered: number | undefined = 0
      while (!stopping.signal.aborted && delivered !== undefined) delivered = await pull(consumer, delivered)
    } finally {
      messages?.stop()
      if (connection.isUp()) await manager.consumers.delete(stream, name).catch(() => false)
    }
  }

  const run = async (): Promise<void> => {
    while (!stopping.signal.aborted && !connection.nats.isClosed()) {
      if (!(await connection.untilUp(UNTIL_UP_MILLIS))) continue
      try {
        await followOnce()
      } catch (cause) {
        noteFailure(cause)
        if (!stopping.signal.aborted) await delay(RETRY_MILLIS)
      }
    }
  }

  const stopWatching = connection.onLost(() => messages?.stop())
  void run().finally(() => {
    stopWatching()
    connection.refusals.clear(work)
  })
  return () => {
    stopping.abort()
    messages?.stop()
  }
}
