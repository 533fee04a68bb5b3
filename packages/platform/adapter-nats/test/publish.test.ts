import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type JetStreamClient, type JetStreamManager, JetStreamApiError } from '@nats-io/jetstream'
import { type PublisherContext, runPublisher } from '../src/feed/publish.ts'

const refusal = (code: number, errorCode: number, description: string): JetStreamApiError =>
  new JetStreamApiError({ code, err_code: errorCode, description })

/** Publishes to a fake server that returns these errors first and then accepts the message. */
const publishTo = async (...refusals: ReadonlyArray<JetStreamApiError>) => {
  const ids: Array<string | undefined> = []
  const client: Pick<JetStreamClient, 'publish'> = {
    publish: async (_subject, _bytes, options) => {
      ids.push(options?.msgID)
      const refused = refusals[ids.length - 1]
      if (refused !== undefined) throw refused
      return { stream: 'feed', domain: '', seq: 1, duplicate: false }
    },
  }
  const streams = { getMessage: () => Promise.resolve(null) }
  const publishing = {
    connection: {
      isUp: () => true,
      onLost: () => () => undefined,
      untilUp: async () => true,
      refusals: { note: () => undefined, clear: () => undefined },
    },
    client: client as JetStreamClient,
    manager: { streams } as unknown as JetStreamManager,
    stream: 'feed',
    ready: async () => E.right(undefined),
    invalidate: () => undefined,
    onAttempt: () => undefined,
  } as unknown as PublisherContext
  const kept = await runPublisher(publishing, 'feed.log')({ from: 1, to: 1, message: Uint8Array.of(1) })
  return { kept: E.isRight(kept), ids }
}

for (const [what, error] of [
  ['another copy of the message is in process', refusal(409, 10_158, 'duplicate message id is in process')],
  ['too many messages wait', refusal(429, 10_167, 'too many requests')],
  ['the cluster has no leader', refusal(503, 10_008, 'JetStream system temporarily unavailable')],
  ['the leader has just changed', refusal(503, 10_077, 'raft: not leader')],
] as const) {
  test(`publishing is retried with the same id if the server reports that ${what}`, async (t) => {
    const { kept, ids } = await publishTo(error, error)
    t.true(kept)
    t.is(ids.length, 3)
    t.is(new Set(ids).size, 1)
  })
}

test('publishing is not retried after a permanent refusal', async (t) => {
  const { kept, ids } = await publishTo(refusal(400, 10_060, 'expected stream does not match'))
  t.false(kept)
  t.is(ids.length, 1)
})
