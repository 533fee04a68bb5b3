import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { canonicalJson, type Json, parseJsonBytes, quickDecoder, struct, utf8Bytes } from '@hsmlab/base'
import { Cause } from './cause.ts'
import type { DecodeError, EventCodec } from './versioned.ts'

/**
 * An event with its time, in microseconds of Unix time. `cause` is the API call that caused it. `clockAt` is the time on the writer's own
 * clock, if a fault made that clock wrong.
 */
export type Fact<Event> = Readonly<{ at: number; event: Event; cause?: Cause; clockAt?: number }>

export type FactCodec<Event> = Readonly<{
  /** The record of a log: canonical JSON, UTF-8. */
  encode: (fact: Fact<Event>) => Uint8Array
  /** Reads every version that was ever written. */
  decode: (record: Uint8Array) => E.Either<DecodeError, Fact<Event>>
}>

/** The record around an event. */
export const StoredFact = struct(
  { at: t.number, type: t.string, version: t.number, data: t.unknown },
  { cause: Cause, clockAt: t.number },
)

const decodeStored = quickDecoder(StoredFact)

/** The codec of the facts in a log. `name` appears in the errors for malformed records. */
export const factCodec = <Event>(name: string, events: EventCodec<Event>): FactCodec<Event> => ({
  encode: ({ at, event, cause, clockAt }) => {
    const { type, version, data } = events.encode(event)
    return utf8Bytes(canonicalJson({ at, cause, clockAt, data, type, version }))
  },
  decode: (record) => {
    const stored = decodeStored(parseJsonBytes(record))
    if (E.isLeft(stored)) return E.left({ _tag: 'Malformed', type: name, paths: [] })
    const { at, cause, clockAt, type, version, data } = stored.right
    const event = events.decode({ type, version, data: data as Json })
    if (E.isLeft(event)) return event
    const fact = cause === undefined ? { at, event: event.right } : { at, event: event.right, cause }
    return E.right(clockAt === undefined ? fact : { ...fact, clockAt })
  },
})
