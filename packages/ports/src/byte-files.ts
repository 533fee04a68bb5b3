import type { Either } from 'fp-ts/lib/Either.js'
import type { StoreFailure } from './key-value-store.ts'

type AsyncResult<A> = Promise<Either<StoreFailure, A>>

/** A file that is being written. After `keep` or `discard` it is of no use. */
export interface GrowingFile {
  /** Names it among all files, for ever. */
  readonly id: string
  readonly append: (parts: ReadonlyArray<Uint8Array>) => AsyncResult<void>
  /** Answers when its bytes and its name are on the disk. */
  readonly keep: () => AsyncResult<void>
  readonly discard: () => Promise<void>
}

/** A file that is being read. Removing it does not end the reading. */
export interface ReadableFile {
  /** Fewer bytes than `length` at the end of the file alone. */
  readonly read: (at: number, length: number) => AsyncResult<Uint8Array>
  readonly close: () => Promise<void>
}

/**
 * Files for bytes that are too many for a log. A file counts for nothing until a log names it: the log's owner removes the
 * files that it does not name.
 */
export interface ByteFiles {
  readonly create: () => AsyncResult<GrowingFile>
  readonly open: (id: string) => AsyncResult<ReadableFile>
  /** Files that are not there, or cannot be removed now, are passed over. */
  readonly remove: (ids: Iterable<string>) => Promise<void>
  /** Removes all files but those for which `isNamed` answers true. Answers how many it removed. */
  readonly removeUnnamed: (isNamed: (id: string) => boolean) => AsyncResult<number>
  readonly close: () => Promise<void>
}

export type HasByteFiles = Readonly<{ files: ByteFiles }>
