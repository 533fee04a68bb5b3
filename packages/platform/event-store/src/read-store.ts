import * as E from 'fp-ts/lib/Either.js'
import type { EventStore } from './event-store.ts'
import { describeReadFailure } from './failure.ts'

/** Reads a log in batches within `limits`, until `visit` returns false. Only one batch is in memory at a time. Right: the log's length. */
export const readStore = async (
  log: string,
  store: Pick<EventStore, 'durableHead' | 'read'>,
  from: number,
  to: number,
  visit: (from: number, records: ReadonlyArray<Uint8Array>) => Promise<boolean>,
  limits: Readonly<{ records: number; bytes: number }>,
): Promise<E.Either<Readonly<{ code: string; message: string }>, number>> => {
  const length = store.durableHead().revision
  const end = Math.min(to, length)
  // The store reads ahead to the end of a range, so each range has only as many records as are expected to fit.
  let expected = limits.records
  for (let position = from; position < end;) {
    const records: Uint8Array[] = []
    // One buffer for the batch: thousands of small ones would fragment the native heap, which then does not shrink.
    let batch = new Uint8Array(0)
    let bytes = 0
    const read = await store.read(position, Math.min(end, position + expected), (_position, record) => {
      if (bytes + record.length > limits.bytes && records.length > 0) return false
      if (records.length === 0) batch = new Uint8Array(Math.max(record.length, limits.bytes))
      batch.set(record, bytes)
      records.push(batch.subarray(bytes, bytes + record.length))
      bytes += record.length
      return true
    })
    if (E.isLeft(read)) return E.left({ code: read.left._tag, message: describeReadFailure(read.left, log) })
    if (records.length === 0 || !(await visit(position, records))) return E.right(length)
    position += records.length
    expected = Math.min(limits.records, Math.ceil((records.length * limits.bytes) / bytes))
  }
  return E.right(length)
}
