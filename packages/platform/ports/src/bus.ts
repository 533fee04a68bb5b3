import type { Either } from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import type { Checksum } from '@hsmlab/crypto'

/** A dot-separated name without wildcards, as NATS subjects: `[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*`. */
export type Subject = string & { readonly Subject: unique symbol }

export const subject = (...parts: ReadonlyArray<string>): Subject => parts.join('.') as Subject

/**
 * The maximum message size on every bus. Longer messages are never delivered: a request finds no responder, a response or datagram is lost,
 * and the feed refuses the entry.
 */
export const MESSAGE_BYTES_MAX = 1_000_000

export type RequestFailure =
  /** No server is subscribed to the subject, so the request was not received. */
  | Tagged<'NoResponder'>
  /** No response arrived in time. The request may have been received and executed. */
  | Tagged<'RequestTimedOut'>
  /** The connection broke during the request. The request may have been received and executed. */
  | Tagged<'OutcomeUnknown', { cause?: unknown }>

/** Ends a subscription; nothing is delivered after it returns. */
export type Unsubscribe = () => void

/** Request and response messaging. */
export interface Requests {
  readonly request: (
    to: Subject,
    message: Uint8Array,
    timeoutMillis: number,
  ) => Promise<Either<RequestFailure, Uint8Array>>
  /**
   * Serves requests. If the handler rejects, no response is sent and the caller times out. If there are several servers, only one responds.
   */
  readonly serve: (at: Subject, answer: (message: Uint8Array) => Promise<Uint8Array>) => Unsubscribe
}

/**
 * One-way messages. They may be lost, duplicated or late, but are never corrupted by accident. Delivery is never synchronous with `send`,
 * and the receiver gets its own copy of the bytes.
 */
export interface Datagrams {
  /** `isHandedOver`: the sender will neither read nor change the bytes again, so a bus may deliver them without a copy. */
  readonly send: (to: Subject, message: Uint8Array, isHandedOver?: boolean) => void
  readonly listen: (at: Subject, receive: (message: Uint8Array) => void) => Unsubscribe
  /**
   * Calls back when the process has read all pending input, so that a sender can batch several requests into one message. Only a bus with
   * expensive messages provides it.
   */
  readonly afterInput?: ((send: () => void) => void) | undefined
  /**
   * Channels over this bus use this checksum instead of a cipher. Only the assembly of a single process sets it, on a bus that no other
   * process can reach.
   */
  readonly inProcessChecksum?: Checksum | undefined
}

export type FeedFailure = Tagged<'FeedUnavailable', { cause?: unknown }> | Tagged<'FeedFull', { cause?: unknown }>

/** `message` carries positions `from` to `to` (inclusive, counted from 0) of the stream's log. */
export type FeedEntry = Readonly<{ from: number; to: number; message: Uint8Array }>

/**
 * Published ranges of a log, delivered at least once and in order of publication. The feed may lose all its entries, so a follower checks
 * positions and requests missing records from the log's owner.
 */
export interface Feed {
  /** Whether the feed outlives its publishers. If so, a publisher republishes the missing records when it starts. */
  readonly lasting: boolean
  /** Resolves when the feed has stored the entry. Publishing the same range again has no effect. */
  readonly publish: (stream: Subject, entry: FeedEntry) => Promise<Either<FeedFailure, void>>
  /** The number of log positions, counted from the start, that the feed has received and still stores. 0 if it has lost them. */
  readonly reachOf: (stream: Subject) => Promise<Either<FeedFailure, number>>
  /** Delivers each existing and future entry that reaches `from` or beyond. The next delivery waits until `receive` has finished. */
  readonly follow: (stream: Subject, from: number, receive: (entry: FeedEntry) => Promise<void>) => Unsubscribe
}

export type Bus = Requests & Datagrams & Feed

export type HasBus = Readonly<{ bus: Bus }>
