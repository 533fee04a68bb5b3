import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { LOCAL_LINE_SIZE_MAX } from '../wire/line-reader.ts'
import { FailedComponent } from './call-needs.ts'
import type { ServiceApi } from '../wire/service-api.ts'

/** One line of a program's calls. It has no PIN, key value or data. */
export const FollowedCall = struct(
  {
    api: t.keyof({ pkcs11: null, aws: null, cli: null }),
    program: t.string,
    name: t.string,
    /** The arrival, in microseconds of Unix time, and the time until the answer. */
    atMicros: t.number,
    micros: t.number,
    /** `OK` or the error's code. A call that a fault holds has a line with `HELD`, and another at its end. */
    result: t.string,
    /** See `isFailure`. */
    failed: t.boolean,
  },
  {
    session: t.number,
    caller: t.string,
    mechanism: t.string,
    /** A label, or the KeyId of a request. */
    key: t.string,
    detail: t.string,
    /** The HSMs that got the operation, in that order. */
    hsms: t.readonlyArray(t.string),
    cause: t.string,
    fix: t.string,
    /** See `Refusal`. */
    component: FailedComponent,
    /** A fault of single calls has hit this one. */
    struck: t.boolean,
    /** The operation went to another HSM after the first had failed. */
    failedOver: t.boolean,
    /** The faults that could hit the call, if it failed, failed over or was struck. */
    faults: t.readonlyArray(t.string),
  },
)
export type FollowedCall = t.TypeOf<typeof FollowedCall>

/** A place in one service's calls. `feed` changes when that service has not listed its calls for a while, as after its restart. */
const Cursor = t.strict({ feed: t.number, index: t.number })
export type CallCursor = t.TypeOf<typeof Cursor>

/** `program` is a part of a name, in any case. */
const Filter = t.partial({ program: t.string, failed: t.boolean })
export type CallFilter = t.TypeOf<typeof Filter>

export const matchesFilter = (call: FollowedCall, { program = '', failed = false }: CallFilter): boolean =>
  (call.failed || !failed) && call.program.toLowerCase().includes(program.toLowerCase())

/** The method of each service that programs call. */
export const FEED_METHODS = {
  /** The calls from `from` on that ended until `untilMicros`. Calls are listed only while this is asked every few seconds. */
  feedPage: {
    params: struct({ filter: Filter, untilMicros: t.number }, { from: Cursor }),
    result: t.strict({
      entries: t.readonlyArray(t.strict({ index: t.number, call: FollowedCall })),
      next: Cursor,
      hasMore: t.boolean,
      dropped: t.number,
    }),
  },
} as const
export type FeedApi = ServiceApi<typeof FEED_METHODS>

const Cursors = t.record(t.string, Cursor)
const FollowedPage = t.strict({
  calls: t.readonlyArray(FollowedCall),
  next: Cursors,
  hasMore: t.boolean,
  /** The calls that were overwritten before this reader came for them. */
  dropped: t.number,
  /** A sentence for each service that lacks an unknown number of calls. */
  missing: t.readonlyArray(t.string),
})
export type FollowedPage = t.TypeOf<typeof FollowedPage>

export const FOLLOW_METHODS = {
  /** The calls of all services, in the order of their ends. `from` is the `next` of the page before, and empty at first. */
  followCalls: { params: t.strict({ from: Cursors, filter: Filter }), result: FollowedPage },
} as const

export const endMicrosOf = ({ atMicros, micros }: FollowedCall): number => atMicros + micros

/** Returns a test of whether a page has room for one more call. A character has up to three bytes. */
export const pageRoom = (): ((call: FollowedCall) => boolean) => {
  let length = 0
  return (call) => (length += JSON.stringify(call).length) <= LOCAL_LINE_SIZE_MAX / 4
}

/** The marks of a call, for a line of text. */
export const callMarks = ({ struck, failedOver, failed, result }: FollowedCall): ReadonlyArray<string> => [
  ...(struck === true ? ['hit by a fault'] : []),
  ...(failedOver === true ? ['failed over'] : []),
  ...(failed || result === 'OK' || result === 'HELD' ? [] : ['usually expected']),
]

export const hsmsText = ({ hsms = [], failedOver }: FollowedCall): string =>
  hsms.length > 1 && failedOver !== true ? `${hsms.length} HSMs` : hsms.join(' > ')
