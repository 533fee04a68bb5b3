import { createHash } from 'node:crypto'
import { equalBytes } from '@hsmlab/base'
import { type FeedEntry, type FeedFailure, MESSAGE_BYTES_MAX } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { type JetStreamClient, JetStreamError, type JetStreamManager } from '@nats-io/jetstream'
import { RequestError, TimeoutError } from '@nats-io/transport-node'
import { type Connection, delay } from '../connection.ts'
import { ownBytes } from '../own-bytes.ts'
import { isTransient, type NatsStartFailure } from '../start-failure.ts'
import { errorCodeOf, findRefusal, isNoRoom, isPassing } from './feed-stream.ts'
import { messageAt } from './find-run.ts'
import { readRun, runHeader } from './run-header.ts'

const ATTEMPTS_MAX = 5
const ACKNOWLEDGED_WITHIN_MILLIS = 5000
const RETRY_MILLIS = 250
const RECONNECTED_WITHIN_MILLIS = 10_000
/** The owner of a log repeats a refused publication, unless it has been deleted. */
const REFUSAL_MILLIS = 60_000
/** The maximum number of queued runs for one log. */
const WAITING_MAX = 1000

export type PublisherContext = Readonly<{
  connection: Connection
  client: JetStreamClient
  manager: JetStreamManager
  stream: string
  /** Recreates the stream if it was deleted, and verifies the durability of a new server. */
  ready: () => Promise<E.Either<NatsStartFailure, void>>
  /** Notes that the stream may have been deleted. */
  invalidate: () => void
  /** `isIgnored`: the server has not answered a publication, and has then confirmed that the run is not in the stream. */
  onAttempt: (isIgnored: boolean) => void
}>

type PublishResult = E.Either<FeedFailure, void>
export type RunPublisher = (entry: FeedEntry) => Promise<PublishResult>

const kept: PublishResult = E.right(undefined)
const unavailable = (cause: unknown): PublishResult => E.left({ _tag: 'FeedUnavailable', cause })

/** Messages with the same run and content get the same id. The server deduplicates for up to two minutes, and followers do so permanently. */
const messageId = (subject: string, { from, to, message }: FeedEntry): string =>
  `${subject}:${from}-${to}:${createHash('sha256').update(message).digest('base64url').slice(0, 22)}`

/** A `RequestError` without a cause means that the connection was closed during the request. */
const isUnanswered = (cause: unknown): boolean =>
  cause instanceof TimeoutError ||
  cause instanceof JetStreamError ||
  (cause instanceof RequestError && cause.cause === undefined)
const CONNECTION_LOST = 'the connection to NATS broke'

/** A missing response is not a refusal: the run may have been stored. */
const isAmbiguous = (cause: unknown): boolean => cause === CONNECTION_LOST || isUnanswered(cause)

/** Publishes the runs of the log on `subject` in order, and retries each run until its outcome is known. */
export const runPublisher = (publishing: PublisherContext, subject: string): RunPublisher => {
  const { connection, client, manager, stream } = publishing
  let waiting = 0
  let last: Promise<unknown> = Promise.resolve()

  const once = (entry: FeedEntry): Promise<void> =>
    new Promise((resolve, reject) => {
      const stopWatching = connection.onLost(() => reject(CONNECTION_LOST))
      client
        .publish(subject, entry.message, {
          msgID: messageId(subject, entry),
          headers: runHeader(entry),
          timeout: ACKNOWLEDGED_WITHIN_MILLIS,
          expect: { streamName: stream },
        })
        .then(() => resolve(), reject)
        .finally(stopWatching)
    })

  const isInStream = async (entry: FeedEntry): Promise<boolean> => {
    const found = await messageAt(manager, stream, subject, entry.to)
    const run = found === undefined ? undefined : readRun(found.header)
    return (
      found !== undefined && run?.from === entry.from && run.to === entry.to && equalBytes(found.data, entry.message)
    )
  }

  const keep = async (entry: FeedEntry): Promise<PublishResult> => {
    let failure: PublishResult = unavailable('NATS is not connected')
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt += 1) {
      if (!connection.isUp()) return failure
      const ready = await publishing.ready()
      if (E.isLeft(ready)) {
        failure = unavailable(ready.left)
        if (!isTransient(ready.left)) return failure
        await delay(RETRY_MILLIS * attempt)
        continue
      }
      try {
        await once(entry)
        publishing.onAttempt(false)
        connection.refusals.clear(subject)
        return kept
      } catch (cause) {
        const refusal = findRefusal(cause)
        if (refusal !== undefined) connection.refusals.note(subject, refusal, REFUSAL_MILLIS)
        if (isNoRoom(cause)) return E.left({ _tag: 'FeedFull', cause })
        failure = unavailable(cause)
        if (errorCodeOf(cause) !== undefined && !isPassing(cause)) return failure
        publishing.invalidate()
        await (isAmbiguous(cause) ? connection.untilUp(RECONNECTED_WITHIN_MILLIS) : delay(RETRY_MILLIS * attempt))
        const isStored = await isInStream(entry).catch(() => undefined)
        publishing.onAttempt(isStored === false && isUnanswered(cause))
        if (isStored === true) return kept
      }
    }
    return failure
  }

  return async (given: FeedEntry): Promise<PublishResult> => {
    if (given.message.length > MESSAGE_BYTES_MAX)
      return unavailable(`an entry holds at most ${MESSAGE_BYTES_MAX} bytes`)
    if (waiting >= WAITING_MAX) return E.left({ _tag: 'FeedFull', cause: `${WAITING_MAX} runs wait already` })
    const entry = { ...given, message: ownBytes(given.message) }
    waiting += 1
    const result = last.then(() => keep(entry))
    const settled = (): void => {
      waiting -= 1
    }
    last = result.then(settled, settled)
    return result
  }
}
