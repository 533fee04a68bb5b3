import * as E from 'fp-ts/lib/Either.js'
import { filesInUse } from '@hsmlab/event-store'
import {
  type ByteFiles,
  type GrowingFile,
  type HasChecksums,
  type HasCryptoEngine,
  type HasLogger,
  type StoreFailure,
  storeReason,
} from '@hsmlab/ports'
import { CHUNK_BYTES, chunkForm, sealedSize } from './chunk-form.ts'
import { chunksOf, type OnPiece } from './chunks-of.ts'
import { startFileSum } from './file-sum.ts'

/** The number of chunks in one disk read or write: one megabyte. */
const BATCH_CHUNKS = 16

/** An empty object has no `file`. */
export type StoredBytes = Readonly<{ file?: string; size: number }>
type DataKeys = ReadonlyArray<Uint8Array>

/** Bytes `from` (inclusive) to `to` (exclusive) of a file. */
type Slice = Readonly<{ file: string; size: number; from: number; to: number }>

export interface ObjectFiles {
  /**
   * Encrypts and stores bytes. The file is on the disk when the promise resolves, but belongs to no object until the log references it. The
   * callback receives the bytes as they arrive. Rejects if the source throws.
   */
  readonly store: (
    source: AsyncIterable<Uint8Array>,
    dataKeys: DataKeys,
    onPiece: OnPiece,
  ) => Promise<E.Either<StoreFailure, StoredBytes>>
  /**
   * Streams the concatenated pieces, from `from` (inclusive) to `to` (exclusive). The first bytes are read eagerly, and the result is a
   * Left if that fails. Files that are dropped meanwhile are removed only after the read, so a stream that is not read must be closed.
   */
  readonly read: (
    pieces: ReadonlyArray<StoredBytes>,
    dataKeys: DataKeys,
    from: number,
    to: number,
  ) => Promise<E.Either<StoreFailure, AsyncIterable<Uint8Array>>>
  /** Removes files that the log no longer references. */
  readonly drop: (files: Iterable<string>) => void
  readonly close: () => Promise<void>
}

/** Thrown while stored bytes are read. */
export class ReadingFailed extends Error {
  readonly failure: StoreFailure

  constructor(failure: StoreFailure) {
    super(storeReason(failure))
    this.failure = failure
  }
}

const slicesOf = (pieces: ReadonlyArray<StoredBytes>, from: number, to: number): ReadonlyArray<Slice> => {
  let start = 0
  return pieces.flatMap(({ file, size }) => {
    const [first, last] = [Math.max(from - start, 0), Math.min(to - start, size)]
    start += size
    return file === undefined || first >= last ? [] : [{ file, size, from: first, to: last }]
  })
}

/**
 * Continues an iterator whose first item was already read. Unlike a generator that never started, it cleans up even if it is closed unread.
 */
const withFirst = (
  first: IteratorResult<Uint8Array, void>,
  others: AsyncGenerator<Uint8Array, void>,
): AsyncIterable<Uint8Array> => {
  let isFirst = true
  const iterator: AsyncIterableIterator<Uint8Array, void> = {
    next: async () => {
      if (!isFirst) return others.next()
      isFirst = false
      return first
    },
    return: () => others.return(undefined),
    [Symbol.asyncIterator]: () => iterator,
  }
  return iterator
}

export const objectFiles = ({
  files,
  engine,
  logger,
  startChecksum,
}: HasCryptoEngine & HasLogger & Pick<HasChecksums, 'startChecksum'> & Readonly<{ files: ByteFiles }>): ObjectFiles => {
  const { hold, release, drop, settled } = filesInUse(files)

  const fill = async (
    file: GrowingFile,
    source: AsyncIterable<Uint8Array>,
    dataKeys: DataKeys,
    onPiece: OnPiece,
  ): Promise<E.Either<StoreFailure, number>> => {
    const { seal } = chunkForm(engine, dataKeys, file.id)
    const sum = await startFileSum({ startChecksum }, file.id)
    let [index, size] = [0, 0]
    let batch: Uint8Array[] = []
    /** The disk writes one batch while the next one is sealed. */
    let writing: Promise<E.Either<StoreFailure, void>> = Promise.resolve(E.right(undefined))
    const flush = async (): Promise<E.Either<StoreFailure, void>> => {
      const written = await writing
      if (E.isRight(written)) writing = file.append(batch)
      batch = []
      return written
    }
    for await (const { bytes, isLast } of chunksOf(source, onPiece)) {
      if (bytes.length === 0) break
      const sealed = seal(index, isLast, bytes)
      for (const piece of sealed) sum.update(piece)
      batch.push(...sealed, ...(isLast ? [sum.digest()] : []))
      index += 1
      size += bytes.length
      if (index % BATCH_CHUNKS > 0) continue
      const written = await flush()
      if (E.isLeft(written)) return written
    }
    const written = batch.length > 0 ? await flush() : await writing
    if (E.isLeft(written)) return written
    const last = await writing
    return E.isLeft(last) ? last : E.right(size)
  }

  async function* readSlice({ file, size, from, to }: Slice, dataKeys: DataKeys): AsyncGenerator<Uint8Array> {
    const { sealedBytes, open } = chunkForm(engine, dataKeys, file)
    const lastIndex = Math.ceil(size / CHUNK_BYTES) - 1
    const end = Math.ceil(to / CHUNK_BYTES)
    const endByte = Math.min(end * sealedBytes, sealedSize(size, dataKeys.length))
    const batchAt = (index: number) =>
      files.read(file, index * sealedBytes, Math.min(BATCH_CHUNKS * sealedBytes, endByte - index * sealedBytes))
    const first = Math.floor(from / CHUNK_BYTES)
    let next = batchAt(first)
    for (let index = first; index < end;) {
      const sealed = await next
      if (E.isLeft(sealed)) throw new ReadingFailed(sealed.left)
      const after = index + BATCH_CHUNKS
      if (after < end) next = batchAt(after)
      for (let at = 0; index < Math.min(after, end); at += sealedBytes, index += 1) {
        const bytes = open(index, index === lastIndex, sealed.right.subarray(at, at + sealedBytes))
        if (bytes === undefined) throw new ReadingFailed({ _tag: 'StoreDamaged' })
        const start = index * CHUNK_BYTES
        yield bytes.subarray(Math.max(from - start, 0), Math.min(to - start, bytes.length))
      }
    }
  }

  return {
    store: async (source, dataKeys, onPiece) => {
      const stored = await files.write(async (file): Promise<E.Either<StoreFailure | 'empty', StoredBytes>> => {
        const size = await fill(file, source, dataKeys, onPiece)
        if (E.isLeft(size)) return size
        return size.right === 0 ? E.left('empty') : E.right({ file: file.id, size: size.right })
      })
      if (E.isRight(stored)) return stored
      return stored.left === 'empty' ? E.right({ size: 0 }) : E.left(stored.left)
    },
    read: async (pieces, dataKeys, from, to) => {
      const slices = slicesOf(pieces, from, to)
      const ids = slices.map(({ file }) => file)
      async function* all(): AsyncGenerator<Uint8Array> {
        try {
          for (const slice of slices) yield* readSlice(slice, dataKeys)
        } catch (error) {
          logger.log('error', 's3: the bytes of an object cannot be read', { why: String(error) })
          throw error
        } finally {
          release(ids)
        }
      }
      hold(ids)
      const bytes = all()
      try {
        return E.right(withFirst(await bytes.next(), bytes))
      } catch (cause) {
        return E.left({ _tag: 'StoreUnavailable', cause })
      }
    },
    drop,
    close: async () => {
      await settled()
      await files.close()
    },
  }
}
