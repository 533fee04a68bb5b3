import type { Either } from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import type { LocalError } from './messages.ts'

/** The codecs of a method. Methods without events have no `event`. */
export type LocalMethod = Readonly<{
  params: t.Mixed
  event?: t.Mixed
  result: t.Mixed
  /** The request does not wait for earlier requests of its connection, and later ones do not wait for it. */
  isImmediate?: true
  /** The effect lasts as long as the connection. Over HTTP, the request therefore stays open after its result. */
  lastsWhileConnected?: true
}>
export type LocalMethods = Readonly<Record<string, LocalMethod>>

export type ParamsOf<Method extends LocalMethod> = t.TypeOf<Method['params']>
export type EventOf<Method extends LocalMethod> = Method extends { readonly event: t.Mixed }
  ? t.TypeOf<Method['event']>
  : never
export type ResultOf<Method extends LocalMethod> = t.TypeOf<Method['result']>

/** The event stream of one request, for its handler. */
export type EventSink<Event> = Readonly<{
  /** Resolves when more can be written. Resolves to false if the client has disconnected. */
  emit: (event: Event) => Promise<boolean>
  /** Calls `run` once when the client disconnects, or immediately if it already has. */
  onGone: (run: () => void) => void
}>

export type LocalHandler<Method extends LocalMethod> = (
  params: ParamsOf<Method>,
  events: EventSink<EventOf<Method>>,
) => Promise<Either<LocalError, ResultOf<Method>>>

export type LocalHandlers<Methods extends LocalMethods> = Readonly<{
  [Name in keyof Methods]: LocalHandler<Methods[Name]>
}>
