import * as E from 'fp-ts/lib/Either.js'
import { invariant, utf8Text } from '@hsmlab/base'
import { payloadOf, type ReadFailure, type StateLog } from '@hsmlab/event-store'
import type { HasCompression } from './compression.ts'
import { type Batch, linesOfBatch, timeOfBatch } from './event-fold.ts'

/** Call records that were written together, one per line, oldest first. `position` is the batch's position in the log. */
export type ReadBatch = Readonly<{ position: number; text: string }>

/** The lines of a batch, or none if the batch lacks one of the required substrings. This skips most batches without parsing them. */
export const linesWith = ({ text }: ReadBatch, substrings: ReadonlyArray<string>): ReadonlyArray<string> =>
  substrings.every((substring) => text.includes(substring)) ? text.split('\n') : []

type ReadResult<A> = Promise<E.Either<ReadFailure, A>>

/** The records of calls, read from the log. */
export interface EventReader {
  /** The number of batches. */
  readonly end: () => number
  /** The first batch that was written at or after a moment, in microseconds of the Region's time. */
  readonly firstSince: (atMicros: number) => ReadResult<number>
  /** Visits the batches before `end`, newest first, until `visit` returns false. */
  readonly backwards: (end: number, visit: (batch: ReadBatch) => boolean) => ReadResult<void>
  /** Visits the batches from `from` on, oldest first, until `visit` returns false. */
  readonly forwards: (from: number, visit: (batch: ReadBatch) => boolean) => ReadResult<void>
}

/** The initial and the maximum number of batches in one read. */
const RUN = { first: 4, most: 256 }
/** Batches are unpacked together until they have this many compressed bytes, which are about 2 MB of text. */
const GROUP_BYTES = 128 * 1024

type PackedBatch = Readonly<{ position: number; lines: Uint8Array }>

function* groupsOf(batches: ReadonlyArray<PackedBatch>): Generator<ReadonlyArray<PackedBatch>> {
  let [from, bytes] = [0, 0]
  for (const [at, { lines }] of batches.entries()) {
    bytes += lines.length
    if (bytes < GROUP_BYTES && at < batches.length - 1) continue
    yield batches.slice(from, at + 1)
    ;[from, bytes] = [at + 1, 0]
  }
}

export const eventReader = (
  { compression }: HasCompression,
  { store }: Pick<StateLog<undefined, Batch>, 'store'>,
): EventReader => {
  const end = (): number => store.durableHead().revision

  const payloads = async (from: number, to: number): ReadResult<ReadonlyArray<Uint8Array>> => {
    const found: Uint8Array[] = []
    // The bytes are only valid during the visit.
    const read = await store.read(from, to, (_, record) => void found.push(payloadOf(record).slice()))
    return E.isLeft(read) ? read : E.right(found)
  }

  /** Visits the batches from `from` to `to`. Resolves to false if `visit` has ended the read. */
  const visitRun = async (
    from: number,
    to: number,
    order: 'oldest first' | 'newest first',
    visit: (batch: ReadBatch) => boolean,
  ): ReadResult<boolean> => {
    const read = await payloads(from, to)
    if (E.isLeft(read)) return read
    const run = read.right.map((payload, at) => ({ position: from + at, lines: linesOfBatch(payload) }))
    for (const group of groupsOf(order === 'oldest first' ? run : run.toReversed())) {
      const unpacked = await compression.gunzipEach(group.map(({ lines }) => lines))
      for (const [at, { position }] of group.entries()) {
        const bytes = unpacked[at]
        invariant(bytes !== undefined, 'each batch is unpacked')
        if (!visit({ position, text: utf8Text(bytes) ?? '' })) return E.right(false)
      }
    }
    return E.right(true)
  }

  const timeAt = async (position: number): ReadResult<number> => {
    const read = await payloads(position, position + 1)
    if (E.isLeft(read)) return read
    const [payload] = read.right
    invariant(payload !== undefined, 'the log has this record')
    return E.right(timeOfBatch(payload))
  }

  return {
    end,
    firstSince: async (atMicros) => {
      let [from, to] = [0, end()]
      while (from < to) {
        const middle = Math.floor((from + to) / 2)
        const time = await timeAt(middle)
        if (E.isLeft(time)) return time
        if (time.right < atMicros) from = middle + 1
        else to = middle
      }
      return E.right(from)
    },
    backwards: async (before, visit) => {
      let count = RUN.first
      for (let to = Math.min(before, end()); to > 0; to -= count, count = Math.min(RUN.most, count * 2)) {
        const goesOn = await visitRun(Math.max(0, to - count), to, 'newest first', visit)
        if (E.isLeft(goesOn)) return goesOn
        if (!goesOn.right) break
      }
      return E.right(undefined)
    },
    forwards: async (first, visit) => {
      for (let from = first, count = RUN.first; from < end(); count = Math.min(RUN.most, count * 2)) {
        const to = Math.min(end(), from + count)
        const goesOn = await visitRun(from, to, 'oldest first', visit)
        if (E.isLeft(goesOn)) return goesOn
        if (!goesOn.right) break
        from = to
      }
      return E.right(undefined)
    },
  }
}
