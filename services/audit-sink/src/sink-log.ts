import * as E from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { type EventStore, keepSnapshots } from '@hsmlab/event-store'
import type { Logger, Unsubscribe } from '@hsmlab/ports'
import { type AuditSinkEvent, encodeAuditSinkEvent } from './codec.ts'
import { encodeSinkSnapshot, type FoldedSink } from './sink-fold.ts'
import { evolveAuditSink } from './state.ts'

export type RecordsListener = (records: ReadonlyArray<ChainedAuditRecord>) => void

export type SinkLogOptions = Readonly<{
  store: EventStore
  /** The state and the catalogue, folded from all records in `store`. */
  folded: FoldedSink
  /** The number of records that the newest snapshot covers. */
  covered: number
  /** The size of the records after that snapshot. */
  replayedBytes: number
}>

/** The write side of the audit sink's own log. */
export interface SinkLog {
  readonly state: FoldedSink['state']
  /** Stores the events, then applies them to the state and notifies the listeners. False if the write failed. */
  readonly append: (events: ReadonlyArray<AuditSinkEvent>) => Promise<boolean>
  readonly onRecords: (listener: RecordsListener) => Unsubscribe
  readonly snapshots: ReturnType<typeof keepSnapshots>
}

/** A start replays at most this many records or kilobytes, plus the records that arrived while the last snapshot was written. */
const SNAPSHOT_AFTER_RECORDS = 5000

export const sinkLog = (logger: Logger, { store, folded, covered, replayedBytes }: SinkLogOptions): SinkLog => {
  const { state, catalogue } = folded
  const listeners = new Set<RecordsListener>()
  /** The number of log records that have been applied to `state` and `catalogue`. */
  let applied = store.durableHead().revision
  /** One record holds up to hundreds of audit records, so their number says little about the time of a replay. */
  let newBytes = replayedBytes
  return {
    state,
    append: async (events) => {
      const first = store.speculativeHead().revision
      const payloads = events.map(encodeAuditSinkEvent)
      const appended = store.append(first, payloads)
      if (E.isLeft(appended)) return false
      if (E.isLeft(await appended.right.durable())) return false
      for (const [i, event] of events.entries()) {
        evolveAuditSink(state, event)
        catalogue.add(first + i, event)
      }
      applied = first + events.length
      for (const { length } of payloads) newBytes += length
      const records = events.flatMap((event) => (event.type === 'LogTaken' ? event.audit : []))
      if (records.length > 0) for (const listener of listeners) listener(records)
      return true
    },
    onRecords: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    snapshots: keepSnapshots(store, {
      covered,
      everyRecords: () => SNAPSHOT_AFTER_RECORDS,
      newBytes: () => newBytes,
      take: async () => {
        newBytes = 0
        return { revision: applied, state: encodeSinkSnapshot({ state, catalogue }) }
      },
      failed: ({ _tag: why }) => logger.log('warn', 'a snapshot of the audit sink could not be kept', { why }),
    }),
  }
}
