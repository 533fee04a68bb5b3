import * as E from 'fp-ts/lib/Either.js'
import type { FactCodec } from '@hsmlab/event-sourcing'
import type { StateFold } from '@hsmlab/event-store'

/** Gzipped call records, one per line. */
export type Batch = Readonly<{ lines: Uint8Array }>

const TIME_BYTES = 8

/** When a batch was written, in microseconds of the Region's time. */
export const timeOfBatch = (payload: Uint8Array): number =>
  new DataView(payload.buffer, payload.byteOffset, TIME_BYTES).getFloat64(0)

/** The gzipped lines of a batch. They are empty if the batch was lost. */
export const linesOfBatch = (payload: Uint8Array): Uint8Array => payload.subarray(TIME_BYTES)

export const isLostBatch = (payload: Uint8Array): boolean => payload.length === TIME_BYTES

/** A placeholder for a lost batch. It has the time of the previous batch, because lookups search batches by time. */
export const emptyBatchAfter = (payload: Uint8Array | undefined): Uint8Array =>
  payload === undefined ? new Uint8Array(TIME_BYTES) : payload.slice(0, TIME_BYTES)

const facts: FactCodec<Batch> = {
  encode: ({ at, event: { lines } }) => {
    const payload = new Uint8Array(TIME_BYTES + lines.length)
    new DataView(payload.buffer).setFloat64(0, at)
    payload.set(lines, TIME_BYTES)
    return payload
  },
  decode: (payload) =>
    payload.length < TIME_BYTES
      ? E.left({ _tag: 'Malformed', type: 'a batch of events', paths: [] })
      : E.right({ at: timeOfBatch(payload), event: { lines: linesOfBatch(payload) } }),
}

/** The log is read on demand, so the fold has no state. */
export const eventFold: StateFold<undefined, Batch> = {
  empty: () => undefined,
  evolve: () => undefined,
  facts,
  // A snapshot only marks the position up to which startup can skip the log.
  snapshots: { version: 1, stringify: () => 'null', revive: () => undefined },
}
