import * as E from 'fp-ts/lib/Either.js'
import { type Feed, type FeedFailure, MESSAGE_BYTES_MAX, sleep } from '@hsmlab/ports'
import { memoryBus } from '@hsmlab/ports/memory'
import type { Zone } from './network.ts'
import { happenIn, type Participant, type Wire } from './wire.ts'

/** The location of the feed. A process that is cut off from it can neither publish nor follow. */
const FEED_ZONE: Zone = 'feed'

/** Faults of the feed. */
export interface FeedFaults {
  /** Deletes all entries. */
  readonly loseFeed: () => void
  /** While the feed is down it refuses all entries, but may store some of them. */
  readonly setDown: (isDown: boolean) => void
}

/** A publication fails after this time, in milliseconds. */
const PUBLISH_MILLIS = 1000
/** A follower that is cut off tries again after this time, in milliseconds. */
const RETRY_MILLIS = 50
/** Approximate size of an empty request or reply. */
const WORD_BYTES = 64
const KEPT_THOUGH_REFUSED = 0.3

const unavailable: E.Either<FeedFailure, never> = E.left({ _tag: 'FeedUnavailable' })

const later = <Result>(wire: Wire, participant: Participant, millis: number, result: Result): Promise<Result> =>
  new Promise((resolve) => void wire.clock.after(millis, () => happenIn(participant, () => resolve(result))))

/** A feed with the failures of JetStream: it may be down, refuse an entry that it stored, or lose everything. */
export const seededFeed = (wire: Wire): FeedFaults & Readonly<{ join: (participant: Participant) => Feed }> => {
  const { clock, network, rng } = wire
  const kept = memoryBus({ clock })
  let isDown = false

  const join = (participant: Participant): Feed => ({
    lasting: true,
    publish: async (stream, entry) => {
      if (!participant.alive) return await new Promise(() => undefined)
      if (entry.message.length > MESSAGE_BYTES_MAX) return unavailable
      const own = { ...entry, message: entry.message.slice() }
      const [delay] = network.transit(participant.zone, FEED_ZONE, own.message.length)
      if (delay === undefined) return await later(wire, participant, PUBLISH_MILLIS, unavailable)
      await sleep(clock, delay)
      if (!isDown) {
        // The in-memory feed accepts every message within the size limit, which was checked above.
        void (await kept.publish(stream, own))
        wire.delivered({
          kind: 'published',
          from: participant.name,
          to: FEED_ZONE,
          subject: stream,
          message: own.message,
        })
      } else if (rng.happens(KEPT_THOUGH_REFUSED)) void (await kept.publish(stream, own))
      const [back] = network.transit(FEED_ZONE, participant.zone, WORD_BYTES)
      if (isDown || back === undefined) return await later(wire, participant, PUBLISH_MILLIS, unavailable)
      return await later(wire, participant, back, E.right(undefined))
    },
    reachOf: async (stream) => {
      if (!participant.alive) return await new Promise(() => undefined)
      const [delay] = network.transit(participant.zone, FEED_ZONE, WORD_BYTES)
      const [back] = network.transit(FEED_ZONE, participant.zone, WORD_BYTES)
      if (isDown || delay === undefined || back === undefined)
        return await later(wire, participant, PUBLISH_MILLIS, unavailable)
      await sleep(clock, delay)
      const reach = await kept.reachOf(stream)
      return await later(wire, participant, back, reach)
    },
    follow: (stream, from, receive) => {
      let stopped = false
      const stop = kept.follow(stream, from, async (entry) => {
        while (participant.alive && !stopped) {
          const [delay] =
            isDown || participant.isPaused ? [] : network.transit(FEED_ZONE, participant.zone, entry.message.length)
          await sleep(clock, delay ?? RETRY_MILLIS)
          if (delay !== undefined) break
        }
        if (!participant.alive || stopped) return
        const message = network.deliverable(FEED_ZONE, participant.zone, entry.message)
        wire.delivered({ kind: 'followed', from: FEED_ZONE, to: participant.name, subject: stream, message })
        await receive({ ...entry, message })
      })
      return () => {
        stopped = true
        stop()
      }
    },
  })

  return {
    join,
    loseFeed: kept.loseFeed,
    setDown: (down) => {
      isDown = down
    },
  }
}
