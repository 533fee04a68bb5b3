import type { Either } from 'fp-ts/lib/Either.js'
import type { Disk, StoreFailure, Unsubscribe } from '@hsmlab/ports'
import type { AppendRefusal, ReadFailure, StoreStopped } from './failure.ts'
import type { Head, LogRecord } from './record.ts'
import type { Snapshot } from './snapshot.ts'

/** Accepted records. `head` is speculative until `durable` resolves. */
export type AppendReceipt = Readonly<{
  /** The position of the first record. */
  from: number
  head: Head
  /** Returns `head` once the batch and then the head file are on disk. It may be called any number of times. */
  durable: () => Promise<Either<StoreStopped, Head>>
}>

/** Receives verified records in order, and returns false to stop. The bytes are a view that is valid only during the call. */
export type VisitRecord = (position: number, record: LogRecord) => boolean | void

/** Rebuilds a state while the log is verified. If verification fails, the rebuilt state must be discarded. */
export type Replay = Readonly<{
  /** Called first, starting with the newest snapshot. Returning false requests an older snapshot, and finally the whole history. */
  fromSnapshot: (revision: number, state: Uint8Array) => boolean
  record: (position: number, record: LogRecord) => void
  /** For `inspectLog`, without snapshots: reads only the records `from` to `to` (exclusive), and compares the last record with the head. */
  range?: Readonly<{ from: number; to: number }>
}>

/** Records `from`, `from + 1` … as they became durable. */
export type CommittedRun = Readonly<{ from: number; records: ReadonlyArray<LogRecord> }>

export type ScrubPlan = Readonly<{
  /** The number of records to verify before yielding to the event loop. */
  sliceRecords?: number
  /** The pause to await between slices, usually a timer of the caller's clock. */
  between?: () => Promise<void>
}>

/**
 * An append-only hash chain of records on an untrusted key-value store. Open it with `openEventStore`. It has one owner on one thread,
 * which decides on `speculativeHead` and replies once the records are durable.
 */
export interface EventStore {
  readonly identity: string
  /** How often this log was opened, this time included. */
  readonly bootCounter: number
  /** The number of damaged snapshots that were deleted when the log was opened. The records themselves are intact. */
  readonly snapshotsDropped: number
  readonly speculativeHead: () => Head
  readonly durableHead: () => Head
  /**
   * Appends all of `payloads` atomically after the revision `expected`. Appends that arrive while a batch is being written share the next
   * synced batch (group commit).
   */
  readonly append: (expected: number, payloads: ReadonlyArray<Uint8Array>) => Either<AppendRefusal, AppendReceipt>
  /**
   * Writes all appends that arrive during `work` in one atomic batch, so that a large change can be appended in slices. None of them is
   * durable before `work` ends. If it returns false or throws, none is written, and the store stops as after a failed write.
   */
  readonly writeTogether: (work: () => Promise<boolean>) => Promise<void>
  /** Resolves when the first `revision` records are on disk. They must already have been appended. */
  readonly whenDurable: (revision: number) => Promise<Either<StoreStopped, void>>
  /** Durable records `from` (inclusive) to `to` (exclusive), each verified before `visit` sees it. */
  readonly read: (from: number, to: number, visit: VisitRecord) => Promise<Either<ReadFailure, void>>
  /** Replays the durable records from the newest snapshot on. Unlike `read`, it works after a failed write. */
  readonly replay: (replay: Replay) => Promise<Either<ReadFailure, void>>
  /** Verifies the whole log from its genesis, in slices. Returns the verified head. */
  readonly scrub: (plan?: ScrubPlan) => Promise<Either<ReadFailure, Head>>
  /** Stores `state` as the snapshot of the first `revision` durable records. The previous snapshot is kept too. */
  readonly saveSnapshot: (revision: number, state: Uint8Array) => Promise<Either<ReadFailure, void>>
  readonly onSnapshotRequest?: Disk['onSnapshotRequest']
  /** The newest intact snapshot. */
  readonly latestSnapshot: () => Promise<Either<ReadFailure, Snapshot | undefined>>
  /** Reports every run of records that becomes durable, in order and without gaps, before its appenders are notified. */
  readonly onCommitted: (listener: (run: CommittedRun) => void) => Unsubscribe
  /** Called once, when a write has failed. The owner must then close this store and reopen it. */
  readonly onStopped: (listener: (reason: StoreFailure) => void) => Unsubscribe
  /** Waits for pending writes, then releases the log. */
  readonly close: () => Promise<Either<StoreFailure, void>>
}
