import type { Either } from 'fp-ts/lib/Either.js'
import type { StoreFailure } from './key-value-store.ts'

type AsyncResult<A> = Promise<Either<StoreFailure, A>>

/** A file that is being written. */
export interface GrowingFile {
  /** A permanently unique file ID. */
  readonly id: string
  readonly append: (parts: ReadonlyArray<Uint8Array>) => AsyncResult<void>
}

/**
 * Files for data that is too large for a log. A file is only valid once a log refers to it, and the log's owner removes unreferenced files.
 * No file stays open after a call, so a caller cannot leak one.
 */
export interface ByteFiles {
  /**
   * Creates a file, and lets `fill` write it. If `fill` returns a Right, the content and the name are on disk when the promise resolves.
   * If it returns a Left or throws, the file is removed.
   */
  readonly write: <Failure, A>(
    fill: (file: GrowingFile) => Promise<Either<Failure, A>>,
  ) => Promise<Either<Failure | StoreFailure, A>>
  /** Returns fewer than `length` bytes only at the end of the file. */
  readonly read: (id: string, at: number, length: number) => AsyncResult<Uint8Array>
  /** Skips files that are missing or cannot be removed now. */
  readonly remove: (ids: Iterable<string>) => Promise<void>
  /** Removes all files for which `isNamed` returns false, and returns their number. */
  readonly removeUnnamed: (isNamed: (id: string) => boolean) => AsyncResult<number>
  readonly close: () => Promise<void>
}

export type HasByteFiles = Readonly<{ files: ByteFiles }>
