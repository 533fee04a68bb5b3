import * as E from 'fp-ts/lib/Either.js'
import {
  type Bus,
  type Clock,
  type Feed,
  type FeedFailure,
  type RequestFailure,
  type Requests,
  sleep,
  type Subject,
} from '@hsmlab/ports'
import type { Gate } from './gate.ts'
import type { Link } from './link.ts'
import type { Links, LinksFrom } from './links.ts'

/** The current faults between one end and the bus. */
export type BusFault = Readonly<{
  links: LinksFrom | undefined
  feedDown: boolean
}>

export type FaultyBusOptions = Readonly<{ fault: () => BusFault; gate: Gate; clock: Clock }>

/** A follower checks this often whether the feed is back. */
const FEED_POLL_MILLIS = 50
/** After this time a lost feed message is delivered again, and a lost publication fails. */
const FEED_AGAIN_MILLIS = 2000

/** Sends the request over one link and the answer over the other. If either is lost, the request times out. */
const askThrough = (
  { there, back }: Links,
  ask: (question: Uint8Array) => Promise<E.Either<RequestFailure, Uint8Array>>,
  question: Uint8Array,
  timeoutMillis: number,
  clock: Clock,
): Promise<E.Either<RequestFailure, Uint8Array>> =>
  new Promise((resolve) => {
    const cancel = clock.after(timeoutMillis, () => resolve(E.left({ _tag: 'RequestTimedOut' })))
    const settle = (answer: E.Either<RequestFailure, Uint8Array>): void => {
      cancel()
      resolve(answer)
    }
    const arrived = async (copy: Uint8Array): Promise<void> => {
      const answer = await ask(copy)
      if (E.isRight(answer)) back.carry(answer.right, (reply) => settle(E.right(reply)))
      else back.carry(new Uint8Array(0), () => settle(answer))
    }
    there.carry(question, (copy) => void arrived(copy))
  })

const faultyRequests = (bus: Bus, { fault, gate, clock }: FaultyBusOptions): Requests => {
  const ask = (
    to: Subject,
    message: Uint8Array,
    timeoutMillis: number,
  ): Promise<E.Either<RequestFailure, Uint8Array>> => {
    const links = fault().links?.to(to)
    if (links === undefined) return bus.request(to, message, timeoutMillis)
    return askThrough(links, (copy) => bus.request(to, copy, timeoutMillis), message, timeoutMillis, clock)
  }
  return {
    request: (to, message, timeoutMillis) => {
      if (!gate.isClosed()) return ask(to, message, timeoutMillis)
      const question = message.slice()
      return gate.passed().then(() => ask(to, question, timeoutMillis))
    },
    serve: (at, answer) =>
      bus.serve(at, (message) => (gate.isClosed() ? gate.passed().then(() => answer(message)) : answer(message))),
  }
}

const isCutOff = ({ links, feedDown }: BusFault): boolean => {
  if (feedDown) return true
  const feed = links?.feed()
  return feed !== undefined && (feed.there.isCut() || feed.back.isCut())
}

const DOWN: FeedFailure = { _tag: 'FeedUnavailable', cause: 'chaos' }

/** Repeats the delivery of a feed message until it arrives. */
const through = (link: Link, message: Uint8Array, clock: Clock): Promise<Uint8Array> =>
  new Promise((resolve) => {
    let cancel = (): void => undefined
    const attempt = (): void => {
      cancel = clock.after(FEED_AGAIN_MILLIS, attempt)
      link.carry(message, (arrived) => {
        cancel()
        resolve(arrived)
      })
    }
    attempt()
  })

/** A lost publication fails. Followers get every message, some of them late. */
const faultyFeed = (bus: Bus, { fault, gate, clock }: FaultyBusOptions): Feed => ({
  lasting: bus.lasting,
  reachOf: (stream) => (isCutOff(fault()) ? Promise.resolve(E.left(DOWN)) : bus.reachOf(stream)),
  publish: (stream, entry) => {
    if (isCutOff(fault())) return Promise.resolve(E.left(DOWN))
    const feed = fault().links?.feed()
    if (feed === undefined) return bus.publish(stream, entry)
    return new Promise((resolve) => {
      const cancel = clock.after(FEED_AGAIN_MILLIS, () => resolve(E.left(DOWN)))
      feed.there.carry(entry.message, (message) => {
        cancel()
        void bus.publish(stream, { ...entry, message }).then(resolve)
      })
    })
  },
  follow: (stream, from, receive) =>
    bus.follow(stream, from, async (entry) => {
      if (gate.isClosed()) await gate.passed()
      while (isCutOff(fault())) await sleep(clock, FEED_POLL_MILLIS)
      const feed = fault().links?.feed()
      return receive(feed === undefined ? entry : { ...entry, message: await through(feed.back, entry.message, clock) })
    }),
})

/** Wraps the bus of one end with its faults. Without a fault, the overhead is one or two variable reads. */
export const faultyBus = (bus: Bus, options: FaultyBusOptions): Bus => {
  const { fault, gate } = options
  const send = (to: Subject, message: Uint8Array, isHandedOver?: boolean): void => {
    const links = fault().links?.to(to)
    if (links === undefined) bus.send(to, message, isHandedOver)
    else links.there.carry(message, (copy) => bus.send(to, copy))
  }
  return {
    ...faultyRequests(bus, options),
    ...faultyFeed(bus, options),
    afterInput: bus.afterInput,
    inProcessChecksum: bus.inProcessChecksum,
    send: (to, message, isHandedOver) => {
      if (gate.isClosed()) {
        const held = message.slice()
        gate.hold(() => send(to, held))
      } else send(to, message, isHandedOver)
    },
    listen: (at, receive) =>
      bus.listen(at, (message) => {
        if (gate.isClosed()) gate.hold(() => receive(message))
        else receive(message)
      }),
  }
}
