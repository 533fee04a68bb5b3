import type { TaskEither } from 'fp-ts/lib/TaskEither.js'
import type { Tagged } from '@hsmlab/event-sourcing'

/** Why a store cannot answer. After any failed write its content is unknown until it is opened and verified anew. */
export type StoreFailure =
  | Tagged<'StoreLocked', { cause?: unknown }>
  | Tagged<'StoreMissing', { cause?: unknown }>
  | Tagged<'StoreDamaged', { cause?: unknown }>
  | Tagged<'StoreFull', { cause?: unknown }>
  | Tagged<'StoreUnavailable', { cause?: unknown }>

export type StoreOperation =
  Readonly<{ type: 'put'; key: Uint8Array; value: Uint8Array }> | Readonly<{ type: 'del'; key: Uint8Array }>

/** Keys `from` (inclusive) to `to` (exclusive) in byte order. */
export type KeyRange = Readonly<{ from: Uint8Array; to: Uint8Array; reverse?: boolean; limit?: number }>

export type StoreEntry = Readonly<{ key: Uint8Array; value: Uint8Array }>

/** An ordered store of bytes. It keeps bytes, not promises: the reader must check them. */
export interface KeyValueStore {
  /** All of `operations` or none, on the disk (synced) when it answers. */
  readonly batch: (operations: ReadonlyArray<StoreOperation>) => TaskEither<StoreFailure, void>
  readonly get: (key: Uint8Array) => TaskEither<StoreFailure, Uint8Array | undefined>
  /** Hands the entries of `range` to `visit` in runs, in order; `visit` returns false to stop. */
  readonly iterate: (
    range: KeyRange,
    visit: (entries: ReadonlyArray<StoreEntry>) => boolean | void,
  ) => TaskEither<StoreFailure, void>
  readonly close: () => TaskEither<StoreFailure, void>
}

/**
 * One small cell of bytes outside the store, written whole and synced: the HSM's NVRAM. It tells an older copy or an
 * emptied store from the real one.
 */
export interface Nvram {
  readonly read: () => TaskEither<StoreFailure, Uint8Array | undefined>
  /** Replaced atomically and on the disk when it answers. */
  readonly write: (cell: Uint8Array) => TaskEither<StoreFailure, void>
}

/** Where one log lives: a store, and its cell beside it. */
export interface Disk {
  /** `create` false: a missing store is a failure, not an empty one. */
  readonly open: (create: boolean) => TaskEither<StoreFailure, KeyValueStore>
  readonly nvram: Nvram
}

/** The raw content of a file of a store, in which each value is contiguous. Any byte may be wrong. */
export type StoreFile = Readonly<{
  bytes: Uint8Array
  /** The lengths that the bytes before `offset` may give to a value that starts there. */
  lengthsAt: (offset: number) => ReadonlyArray<number>
}>

/** What is left of a damaged log. `isCellNewest`: the NVRAM is undamaged, so its cell is the last one that was written. */
export type StoreRemains = Readonly<{ files: ReadonlyArray<StoreFile>; isCellNewest: boolean }>

/**
 * Puts another log in the place of a damaged one, whose files are kept. A replacement that is cut short before `finish`
 * is as if it had never begun; after it, `recover` brings it to its end.
 */
export interface DiskReplacement {
  /** An empty disk for what comes, and where the damaged files will be kept: a path for people. */
  readonly begin: () => TaskEither<StoreFailure, Readonly<{ disk: Disk; keptIn: string }>>
  /** Reads the files of the closed, damaged store, and changes none. */
  readonly salvage: () => TaskEither<StoreFailure, StoreRemains>
  /** All stores must be closed. */
  readonly finish: () => TaskEither<StoreFailure, void>
  /** To be asked before the disk is opened. */
  readonly recover: () => TaskEither<StoreFailure, void>
}
