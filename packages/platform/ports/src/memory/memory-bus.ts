import * as E from 'fp-ts/lib/Either.js'
import {
  type Bus,
  type Datagrams,
  MESSAGE_BYTES_MAX,
  type RequestFailure,
  type Requests,
  type Subject,
} from '../bus.ts'
import type { Clock } from '../clock.ts'
import { type MessageCopier, messageCopier } from './copying.ts'
import { type DeliveryQueue, deliveryQueue } from './delivery-queue.ts'
import { type FeedRetention, memoryFeed } from './memory-feed.ts'

const FEED_RETENTION: FeedRetention = { entriesMax: 4096, bytesMax: 16 * 1024 * 1024 }

export type MemoryBusOptions = Readonly<{
  /** Measures the time-outs of requests. */
  clock: Clock
  /**
   * Yields to the event loop and then calls back, like `setImmediate`. Without it, deliveries are microtasks only, and an endless exchange
   * of messages starves timers and sockets.
   */
  turn?: (run: () => void) => void
  /** Per stream; default 4,096 entries and 16 MiB. */
  feedRetention?: FeedRetention
}>

/** `loseFeed` forgets every entry of the feed, as a feed is allowed to do at any time. */
export type MemoryBus = Bus & Readonly<{ loseFeed: () => void }>

const memoryDatagrams = ({ put }: DeliveryQueue, copy: MessageCopier): Datagrams => {
  const receiversOf = new Map<Subject, Set<(message: Uint8Array) => void>>()

  /** Each delivery is a separate task, so a receiver that throws does not stop the others. */
  const deliver = (receive: (message: Uint8Array) => void, receivers: Set<unknown>, message: Uint8Array): void =>
    put(() => {
      if (receivers.has(receive)) receive(message)
    })

  return {
    send: (to, message, isHandedOver = false) => {
      const receivers = receiversOf.get(to)
      if (receivers === undefined || message.length > MESSAGE_BYTES_MAX) return
      const needsCopy = !isHandedOver || receivers.size > 1
      for (const receive of receivers) deliver(receive, receivers, needsCopy ? copy(message) : message)
    },
    listen: (at, receive) => {
      const receiver = (message: Uint8Array): void => receive(message)
      const receivers = receiversOf.getOrInsert(at, new Set()).add(receiver)
      return () => {
        receivers.delete(receiver)
        if (receivers.size === 0 && receiversOf.get(at) === receivers) receiversOf.delete(at)
      }
    },
  }
}

const memoryRequests = (clock: Clock, { put }: DeliveryQueue, copy: MessageCopier): Requests => {
  type Responder = (message: Uint8Array) => Promise<Uint8Array>
  const servers = new Map<Subject, ReadonlyArray<Responder>>()

  const ask = async (
    to: Subject,
    question: Uint8Array,
    settle: (result: E.Either<RequestFailure, Uint8Array>) => void,
  ) => {
    const [answer] = servers.get(to) ?? []
    if (answer === undefined || question.length > MESSAGE_BYTES_MAX) return settle(E.left({ _tag: 'NoResponder' }))
    try {
      const reply = await answer(question)
      if (reply.length <= MESSAGE_BYTES_MAX) settle(E.right(copy(reply)))
    } catch {
      // A server that rejects sends no response, so the caller times out.
    }
  }

  return {
    request: (to, message, timeoutMillis) =>
      new Promise((resolve) => {
        const cancel = clock.after(timeoutMillis, () => resolve(E.left({ _tag: 'RequestTimedOut' })))
        const settle = (result: E.Either<RequestFailure, Uint8Array>): void => {
          cancel()
          resolve(result)
        }
        const question = copy(message)
        put(() => void ask(to, question, settle))
      }),
    serve: (at, answer) => {
      servers.set(at, [...(servers.get(at) ?? []), answer])
      return () => {
        const others = (servers.get(at) ?? []).filter((other) => other !== answer)
        if (others.length > 0) servers.set(at, others)
        else servers.delete(at)
      }
    },
  }
}

/**
 * The bus inside one process. It loses and alters nothing, delivers in order of sending, and copies bytes as a network
 * would. Delivery is never synchronous with `send`; it comes with the microtasks that follow.
 */
export const memoryBus = ({ clock, turn, feedRetention = FEED_RETENTION }: MemoryBusOptions): MemoryBus => {
  const queue = deliveryQueue(clock, turn)
  const copy = messageCopier()
  return {
    ...memoryDatagrams(queue, copy),
    ...memoryRequests(clock, queue, copy),
    ...memoryFeed(feedRetention, queue, copy),
  }
}
