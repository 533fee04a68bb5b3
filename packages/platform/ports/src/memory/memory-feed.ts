import * as E from 'fp-ts/lib/Either.js'
import {
  type Feed,
  type FeedEntry,
  type FeedFailure,
  MESSAGE_BYTES_MAX,
  type Subject,
  type Unsubscribe,
} from '../bus.ts'
import { type MessageCopier, messageCopier } from './copying.ts'
import type { DeliveryQueue } from './delivery-queue.ts'

/** A stream's oldest entries are dropped when either limit is exceeded. `lasting` simulates a feed outside this process. */
export type FeedRetention = Readonly<{ entriesMax: number; bytesMax: number; lasting?: boolean }>

export type MemoryFeed = Feed & Readonly<{ loseFeed: () => void }>

/** `dropped` counts the entries removed before `entries[0]`, because a follower's position is counted from the first entry ever. */
type Stream = { entries: FeedEntry[]; bytes: number; dropped: number; readonly wake: Set<() => void> }

const emptyStream = (): Stream => ({ entries: [], bytes: 0, dropped: 0, wake: new Set() })

const dropOldest = (stream: Stream, count: number): void => {
  for (const entry of stream.entries.splice(0, count)) stream.bytes -= entry.message.length
  stream.dropped += count
}

const isKept = (stream: Stream, { from, to }: FeedEntry): boolean => {
  const last = stream.entries.at(-1)
  if (last === undefined || from > last.to) return false
  return stream.entries.some((kept) => kept.from === from && kept.to === to)
}

const keep = (stream: Stream, entry: FeedEntry, retention: FeedRetention, copy: MessageCopier): void => {
  stream.entries.push({ ...entry, message: copy(entry.message) })
  stream.bytes += entry.message.length
  while (stream.entries.length > retention.entriesMax || stream.bytes > retention.bytesMax) dropOldest(stream, 1)
}

/** Delivers entries one at a time. If the receiver rejects, the entry is not retried and delivery continues with the next one. */
const followStream = (
  stream: Stream,
  first: number,
  receive: (entry: FeedEntry) => Promise<void>,
  { put }: DeliveryQueue,
  copy: MessageCopier,
): Unsubscribe => {
  let place = 0
  let busy = false
  let stopped = false

  const takeNext = (): FeedEntry | undefined => {
    place = Math.max(place, stream.dropped)
    for (;;) {
      const entry = stream.entries[place - stream.dropped]
      if (entry === undefined) return undefined
      place += 1
      if (entry.to >= first) return entry
    }
  }

  const run = async (): Promise<void> => {
    if (busy) return
    busy = true
    for (let entry = stopped ? undefined : takeNext(); entry !== undefined; entry = stopped ? undefined : takeNext()) {
      try {
        await receive({ ...entry, message: copy(entry.message) })
      } catch {
        // The follower failed. It finds the missed runs by their positions.
      }
    }
    busy = false
  }

  const wake = (): void => put(() => void run())
  stream.wake.add(wake)
  wake()
  return () => {
    stopped = true
    stream.wake.delete(wake)
  }
}

const tooLong: FeedFailure = { _tag: 'FeedUnavailable', cause: `an entry holds at most ${MESSAGE_BYTES_MAX} bytes` }

/** An in-process feed that stores log ranges within `retention`. */
export const memoryFeed = (retention: FeedRetention, queue: DeliveryQueue, copy: MessageCopier): MemoryFeed => {
  const streams = new Map<Subject, Stream>()
  /** Stored entries use their own slabs. If they shared slabs with transient messages, each entry would retain a whole slab. */
  const copyToKeep = messageCopier()
  const streamOf = (name: Subject): Stream => streams.getOrInsertComputed(name, emptyStream)
  return {
    lasting: retention.lasting ?? true,
    publish: (name, entry) => {
      if (entry.message.length > MESSAGE_BYTES_MAX) return Promise.resolve(E.left(tooLong))
      const stream = streamOf(name)
      if (!isKept(stream, entry)) {
        keep(stream, entry, retention, copyToKeep)
        for (const wake of stream.wake) wake()
      }
      return Promise.resolve(E.right(undefined))
    },
    reachOf: (name) => Promise.resolve(E.right((streamOf(name).entries.at(-1)?.to ?? -1) + 1)),
    follow: (name, from, receive) => followStream(streamOf(name), from, receive, queue, copy),
    loseFeed: () => {
      for (const stream of streams.values()) dropOldest(stream, stream.entries.length)
    },
  }
}
