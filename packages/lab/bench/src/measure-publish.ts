import * as E from 'fp-ts/lib/Either.js'
import { describeStartFailure, natsBus } from '@hsmlab/adapter-nats'
import type { NatsAccess } from '@hsmlab/operator-api'
import { type Logger, subject } from '@hsmlab/ports'
import type { PublishRate } from './figures.ts'
import { BenchFailure } from './run-tool.ts'

/** The approximate size of an event with a whole key. */
const EVENT_BYTES = 1000
const RUN_EVENTS = 64
const STREAM = subject('log.cluster-benchmarking.us-east-1a.hsm-benchmarking')

export const quiet: Logger = { log: () => undefined, with: () => quiet }

/** Measures the events per second that a NATS server with `sync_interval: always` accepts, by events per message. */
export const measurePublish = async (access: NatsAccess, millis: number): Promise<PublishRate> => {
  const bus = await natsBus({
    ...access,
    name: 'hsmlab bench',
    logger: quiet,
    needsFeed: true,
    namespace: `bench-${Date.now()}`,
  })
  if (E.isLeft(bus)) throw new BenchFailure(describeStartFailure(bus.left))
  let from = 0
  const rateOf = async (events: number): Promise<number> => {
    const message = new Uint8Array(events * EVENT_BYTES)
    const begun = performance.now()
    const first = from
    while (performance.now() - begun < millis) {
      const published = await bus.right.publish(STREAM, { from, to: from + events - 1, message })
      if (E.isLeft(published)) throw new BenchFailure(`the feed took nothing: ${published.left._tag}`)
      from += events
    }
    return ((from - first) * 1000) / (performance.now() - begun)
  }
  try {
    return { single: await rateOf(1), inRuns: await rateOf(RUN_EVENTS), runEvents: RUN_EVENTS }
  } finally {
    await bus.right.loseFeed()
    await bus.right.close()
  }
}
