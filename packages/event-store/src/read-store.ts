import * as E from 'fp-ts/lib/Either.js'
import { LOG_EVENT_BYTES_MAX, LOG_EVENT_RECORDS_MAX } from '@hsmlab/protocol/local'
import { type EventStore, describeReadFailure } from '@hsmlab/event-store'
import type { CallResult, VisitLog } from './services.ts'

/** Reads a log in batches that each fit into one event of the control socket. Only one batch is in memory at a time. */
export const readStore = async (
  log: string,
  store: Pick<EventStore, 'durableHead' | 'read'>,
  from: number,
  to: number,
  visit: VisitLog,
): CallResult<number> => {
  const length = store.durableHead().revision
  const end = Math.min(to, length)
  // The store reads ahead to the end of a range, so each range has only as many records as are expected to fit.
  let expected = LOG_EVENT_RECORDS_MAX
  for (let position = from; position < end;) {
    const records: Uint8Array[] = []
    // One buffer for the batch: thousands of small ones would fragment the native heap, which then does not shrink.
    let batch = new Uint8Array(0)
    let bytes = 0
    const read = await store.read(position, Math.min(end, position + expected), (_position, record) => {
      if (bytes + record.length > LOG_EVENT_BYTES_MAX && records.length > 0) return false
      if (records.length === 0) batch = new Uint8Array(Math.max(record.length, LOG_EVENT_BYTES_MAX))
      batch.set(record, bytes)
      records.push(batch.subarray(bytes, bytes + record.length))
      bytes += record.length
      return true
    })
    if (E.isLeft(read)) return E.left({ code: read.left._tag, message: describeReadFailure(read.left, log) })
    if (records.length === 0 || !(await visit(position, records))) return E.right(length)
    position += records.length
    expected = Math.min(LOG_EVENT_RECORDS_MAX, Math.ceil((records.length * LOG_EVENT_BYTES_MAX) / bytes))
  }
  return E.right(length)
}
