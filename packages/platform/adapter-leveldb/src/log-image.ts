import type { KeyRange, StoreOperation } from '@hsmlab/ports'
import { type OrderedBytes, orderedBytes } from '@hsmlab/ports/memory'

type Batch = ReadonlyArray<StoreOperation>

/** The content of one log in memory. */
export type LogImage = {
  /** Missing until the store is created. */
  entries: OrderedBytes | undefined
  cell: Uint8Array | undefined
  /** The memory that the entries take. */
  bytes: number
  /** The newest batch and its inverse. The log's file must end with this batch, because a torn write damages it. */
  newest: Readonly<{ batch: Batch; undo: Batch }>
}

/** What V8 needs for the objects around a key and a value. */
const ENTRY_OVERHEAD_BYTES = 512
/** An image is written in about this many batches: a flipped bit destroys a whole batch, and each batch delays the calls that wait. */
const BATCHES = 64
const BATCH_BYTES_MIN = 4096

/** No key of a log is this long. */
export const ALL_KEYS: KeyRange = { from: new Uint8Array(0), to: new Uint8Array(256).fill(0xff) }

const sizeOf = (operation: StoreOperation): number =>
  operation.type === 'put' ? ENTRY_OVERHEAD_BYTES + operation.key.length + operation.value.length : 0

/** Without a value, the operation deletes the key. */
const operationOf = (key: Uint8Array, value: Uint8Array | undefined): StoreOperation =>
  value === undefined ? { type: 'del', key } : { type: 'put', key, value }

const apply = (entries: OrderedBytes, operation: StoreOperation): void =>
  operation.type === 'put' ? entries.put(operation.key, operation.value) : entries.del(operation.key)

export const emptyImage = (): LogImage => ({
  entries: undefined,
  cell: undefined,
  bytes: 0,
  newest: { batch: [], undo: [] },
})

/** Entries are never modified, so the copy shares their bytes. */
export const copyImage = (image: LogImage): LogImage => ({ ...image, entries: image.entries?.copy() })

/** An upper limit of the memory that a batch adds, in bytes. */
export const growthOf = (batch: Batch): number => batch.reduce((sum, operation) => sum + sizeOf(operation), 0)

/** Applies a copy of `operations`, and creates the store if necessary. */
export const applyBatch = (image: LogImage, operations: Batch): void => {
  const entries = (image.entries ??= orderedBytes())
  if (operations.length === 0) return
  // The `slice` of a Buffer would not copy.
  const batch = operations.map((each) =>
    operationOf(new Uint8Array(each.key), each.type === 'put' ? new Uint8Array(each.value) : undefined),
  )
  const undo = batch.map((operation) => {
    const before = operationOf(operation.key, entries.get(operation.key))
    apply(entries, operation)
    return before
  })
  image.bytes += growthOf(batch) - growthOf(undo)
  image.newest = { batch, undo: undo.reverse() }
}

/** The batches that give an empty store the entries of an image. */
export function* batchesOf({ entries = orderedBytes(), bytes, newest }: LogImage): Generator<Batch> {
  const older = entries.copy()
  for (const operation of newest.undo) apply(older, operation)
  let batch: StoreOperation[] = []
  let batchBytes = 0
  for (const { key, value } of older.range(ALL_KEYS)) {
    const put = operationOf(key, value)
    batch.push(put)
    batchBytes += sizeOf(put)
    if (batchBytes < Math.max(BATCH_BYTES_MIN, bytes / BATCHES)) continue
    yield batch
    batch = []
    batchBytes = 0
  }
  yield* [batch, newest.batch].filter(({ length }) => length > 0)
}
