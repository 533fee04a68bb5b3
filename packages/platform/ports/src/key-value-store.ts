import type { Either } from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'

/** A store failure. After any failed write, the store's content is unknown until it is reopened and verified. `reason` is the system's error for users, and never quotes data. */
export type StoreFailure =
  | Tagged<'StoreLocked', { cause?: unknown }>
  | Tagged<'StoreMissing', { cause?: unknown }>
  | Tagged<'StoreDamaged', { cause?: unknown }>
  | Tagged<'StoreFull', { cause?: unknown; reason?: string }>
  | Tagged<'StoreUnavailable', { cause?: unknown; reason?: string }>

/** Describes a failure in a clause for users, such as `the disk is full`. */
export const storeReason = (failure: StoreFailure): string => {
  switch (failure._tag) {
    case 'StoreLocked':
      return 'another process has the files open'
    case 'StoreMissing':
      return 'a file is missing'
    case 'StoreDamaged':
      return 'a file is damaged'
    case 'StoreFull':
      return failure.reason ?? 'the disk is full'
    case 'StoreUnavailable':
      return failure.reason ?? 'a read or write has failed'
  }
}

export type StoreOperation =
  Readonly<{ type: 'put'; key: Uint8Array; value: Uint8Array }> | Readonly<{ type: 'del'; key: Uint8Array }>

/** Keys `from` (inclusive) to `to` (exclusive) in byte order. */
export type KeyRange = Readonly<{ from: Uint8Array; to: Uint8Array; reverse?: boolean; limit?: number }>

export type StoreEntry = Readonly<{ key: Uint8Array; value: Uint8Array }>

/** An ordered key-value store of bytes. It does not guarantee integrity, so the reader must verify the data. */
export interface KeyValueStore {
  /** Applies `operations` atomically, and resolves when they are synced to disk. */
  readonly batch: (operations: ReadonlyArray<StoreOperation>) => Promise<Either<StoreFailure, void>>
  readonly get: (key: Uint8Array) => Promise<Either<StoreFailure, Uint8Array | undefined>>
  /** Passes the entries of `range` to `visit` in ordered batches. `visit` returns false to stop. */
  readonly iterate: (
    range: KeyRange,
    visit: (entries: ReadonlyArray<StoreEntry>) => boolean | void,
  ) => Promise<Either<StoreFailure, void>>
  readonly close: () => Promise<Either<StoreFailure, void>>
}

/**
 * The HSM's NVRAM: one small cell of bytes outside the store, written whole and synced. It is used to detect a rolled-back or emptied
 * store.
 */
export interface Nvram {
  readonly read: () => Promise<Either<StoreFailure, Uint8Array | undefined>>
  /** Replaces the cell atomically, and resolves when it is on disk. */
  readonly write: (cell: Uint8Array) => Promise<Either<StoreFailure, void>>
  /** A recently written cell from a second place, which is not replaced together with the store. Any byte may be wrong. */
  readonly readCopy?: () => Uint8Array | undefined
}

/** The storage of one log: a store and its NVRAM cell. */
export interface Disk {
  /** `create` false: a missing store is a failure, not an empty one. */
  readonly open: (create: boolean) => Promise<Either<StoreFailure, KeyValueStore>>
  readonly nvram: Nvram
  /** Calls `take` before a checkpoint copies the log, because every reset opens that copy. The result unsubscribes. */
  readonly onSnapshotRequest?: ((take: () => Promise<void>) => () => void) | undefined
}

/** The raw content of a file of a store, in which each value is contiguous. Any byte may be wrong. */
export type StoreFile = Readonly<{
  bytes: Uint8Array
  /** The candidate lengths of a value that starts at `offset`, decoded from the preceding bytes. */
  lengthsAt: (offset: number) => ReadonlyArray<number>
}>

/** The remains of a damaged log. `isCellNewest`: the NVRAM is undamaged, so its cell is the last one that was written. */
export type StoreRemains = Readonly<{ files: ReadonlyArray<StoreFile>; isCellNewest: boolean }>

/**
 * Replaces a damaged log and keeps the damaged files. A replacement that is interrupted before `finish` has no effect. If it is interrupted
 * later, `recover` completes it.
 */
export interface DiskReplacement {
  /** Returns an empty disk for the new log, and the path (for messages) where the damaged files will be kept. */
  readonly begin: () => Promise<Either<StoreFailure, Readonly<{ disk: Disk; keptIn: string }>>>
  /** Reads the files of the closed, damaged store, and changes none. */
  readonly salvage: () => Promise<Either<StoreFailure, StoreRemains>>
  /** All stores must be closed. */
  readonly finish: () => Promise<Either<StoreFailure, void>>
  /** Must be called before the disk is opened. */
  readonly recover: () => Promise<Either<StoreFailure, void>>
}
