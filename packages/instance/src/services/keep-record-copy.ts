import * as E from 'fp-ts/lib/Either.js'
import type { RecordCopy } from '@hsmlab/adapter-leveldb'
import { mutex } from '@hsmlab/base'
import type { EventStore, LogRecord } from '@hsmlab/event-store'

/**
 * Returns a function that brings `copy` up to date with `store`. Its first call writes the whole copy. It never rejects: the next
 * call repeats a write that has failed.
 */
export const keepRecordCopy = (
  store: Pick<EventStore, 'durableHead' | 'read'>,
  copy: RecordCopy,
): (() => Promise<void>) => {
  const inTurn = mutex()
  let copied = 0
  const update = async (): Promise<void> => {
    const { revision } = store.durableHead()
    if (revision <= copied) return
    const records: LogRecord[] = []
    const read = await store.read(copied, revision, (_, record) => void records.push(record.slice()))
    // The existing copy may have the only intact version of a record that is damaged in the log.
    if (E.isRight(read)) await (copied === 0 ? copy.replace(records) : copy.append(records))
    else if (read.left._tag === 'StoreStopped') return
    copied = revision
  }
  return () => inTurn(update).catch(() => undefined)
}
