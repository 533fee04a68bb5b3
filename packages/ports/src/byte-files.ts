import type { Either } from 'fp-ts/lib/Either.js'
import type { StoreFailure } from './key-value-store.ts'

type AsyncResult<A> = Promise<Either<StoreFailure, A>>

/** A file that is being written. It cannot be used after `keep` or `discard`. */
export interface GrowingFile {
  /** A permanently unique file ID. */
  readonly id: string
  readonly append: (parts: ReadonlyArray<Uint8Array>) => AsyncResult<void>
  /** Resolves when the content and the name are on disk. */
  readonly keep: () => AsyncResult<void>
  readonly discard: () => Promise<void>
}

/** A file that is open for reading. It stays readable after it is removed. */
export interface ReadableFile {
  /** Returns fewer than `length` bytes only at the end of the file. */
  readonly read: (at: number, length: number) => AsyncResult<Uint8Array>
  readonly close: () => Promise<void>
}

/**
 * Files for data that is too large for a log. A file is only valid once a log refers to it, and the log's owner removes unreferenced files.
 */
export interface ByteFiles {
  readonly create: () => AsyncResult<GrowingFile>
  readonly open: (id: string) => AsyncResult<ReadableFile>
  /** Skips files that are missing or cannot be removed now. */
  readonly remove: (ids: Iterable<string>) => Promise<void>
  /** Removes all files for which `isNamed` returns false, and returns their number. */
  readonly removeUnnamed: (isNamed: (id: string) => boolean) => AsyncResult<number>
  readonly close: () => Promise<void>
}

export type HasByteFiles = Readonly<{ files: ByteFiles }>
