import type { FeedFailure } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { errorCodeOf, STREAM_NOT_FOUND } from './feed-stream.ts'
import type { PublisherContext } from './publish.ts'
import { readRun } from './run-header.ts'

type Reach = E.Either<FeedFailure, number>

const unavailable = (cause: unknown): Reach => E.left({ _tag: 'FeedUnavailable', cause })

/**
 * Asks the stream's leader for the end position of the last run on `subject`. Runs of one log are published in order, so no later position
 * was stored. A deleted stream is recreated empty.
 */
export const reachOf = async (publishing: PublisherContext, subject: string): Promise<Reach> => {
  const { connection, manager, stream } = publishing
  if (!connection.isUp()) return unavailable('NATS is not connected')
  try {
    const last = await manager.streams.getMessage(stream, { last_by_subj: subject })
    if (last === null) return E.right(0)
    const run = readRun(last.header)
    return run === undefined ? unavailable('the last message carries no run') : E.right(run.to + 1)
  } catch (cause) {
    if (errorCodeOf(cause) !== STREAM_NOT_FOUND) return unavailable(cause)
    publishing.invalidate()
    const ready = await publishing.ready()
    return E.isLeft(ready) ? unavailable(ready.left) : E.right(0)
  }
}
