import * as E from 'fp-ts/lib/Either.js'
import type { EventStore } from './event-store.ts'
import type { ReadFailure } from './failure.ts'

/** The state after the first `revision` records, in the owner's encoding. */
export type TakenSnapshot = Readonly<{ revision: number; state: Uint8Array }>

export type SnapshotPlan = Readonly<{
  /** How many records the newest snapshot covers. */
  covered: number
  /** The number of new records after which a snapshot is taken. */
  everyRecords: () => number
  /** For a log with large records: their bytes since the last `take`. Each kilobyte then counts like a record. */
  newBytes?: () => number
  /** Returns `undefined` to skip this snapshot. */
  take: () => Promise<TakenSnapshot | undefined>
  failed: (why: ReadFailure) => void
}>

export interface SnapshotKeeper {
  /** Before an orderly stop: completes the current snapshot, and takes a last one if that shortens the next start. */
  readonly finish: () => Promise<void>
  /** Stops taking snapshots, and discards one that is in progress. */
  readonly close: () => void
}

/** Below this number of records, replaying them at the next start is cheaper than a snapshot at the stop. */
const LAST_SNAPSHOT_AFTER_RECORDS = 1000
/** A requested snapshot serves many starts, so it pays off sooner. */
const REQUESTED_SNAPSHOT_AFTER_RECORDS = 200
const BYTES_PER_RECORD = 1000

/** Takes snapshots while the log grows, one at a time, so that no start has to fold a long history. */
export const keepSnapshots = (
  store: Pick<EventStore, 'durableHead' | 'onCommitted' | 'saveSnapshot' | 'onSnapshotRequest'>,
  { covered, everyRecords, newBytes = () => 0, take, failed }: SnapshotPlan,
): SnapshotKeeper => {
  let newest = covered
  let taking: Promise<void> | undefined
  let closed = false

  const save = async (): Promise<void> => {
    // A failed snapshot is not retried for every new record.
    newest = store.durableHead().revision
    const taken = await take()
    if (closed || taken === undefined) return
    newest = taken.revision
    const saved = await store.saveSnapshot(taken.revision, taken.state)
    if (E.isLeft(saved)) failed(saved.left)
  }

  const takeAfter = (records: number): void => {
    if (closed || Math.max(store.durableHead().revision - newest, newBytes() / BYTES_PER_RECORD) < records) return
    taking ??= save()
      // The owner handles a log that stops meanwhile. Here it only causes a failed snapshot.
      .catch((cause: unknown) => failed({ _tag: 'StoreUnavailable', cause }))
      .finally(() => {
        taking = undefined
      })
  }

  const look = (): void => takeAfter(everyRecords())

  const catchUp = async (records: number): Promise<void> => {
    await taking
    takeAfter(records)
    await taking
  }

  const endRequests = store.onSnapshotRequest?.(() => catchUp(REQUESTED_SNAPSHOT_AFTER_RECORDS))
  const end = store.onCommitted(look)
  look()
  return {
    finish: () => catchUp(LAST_SNAPSHOT_AFTER_RECORDS),
    close: () => {
      closed = true
      end()
      endRequests?.()
    },
  }
}
