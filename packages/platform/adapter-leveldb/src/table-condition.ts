import { checksumOf, type Cursor, cursorAt, KEY_TRAILER_BYTES } from './level-format.ts'
import { uncompress } from './snappy.ts'

/**
 * - `damaged`: LevelDB returns altered values or an error for the table.
 * - `malformed`: LevelDB must not read the table. It aborts the process on keys that are too short or out of order.
 */
export type TableCondition = 'intact' | 'damaged' | 'malformed'

export type Entry = Readonly<{ key: Buffer; value: Buffer }>
type Block = Readonly<{ content: Buffer; isIntact: boolean; isCompressed: boolean }>

const FOOTER_BYTES = 48
const MAGIC = 0xdb4775248b80fb57n
const BLOCK_TRAILER_BYTES = 5

/** The block that the offset and the size at `handle` point to. */
const blockAt = (file: Buffer, handle: Cursor): Block => {
  const [offset, size] = [handle.varint(), handle.varint()]
  const block = cursorAt(file, offset).take(size + BLOCK_TRAILER_BYTES)
  const isIntact = checksumOf(block.subarray(0, size + 1)) === block.readUInt32LE(size + 1)
  return { content: block.subarray(0, size), isIntact, isCompressed: block[size] !== 0 }
}

/** Throws a `RangeError` for a block whose structure is broken. */
const entriesOf = ({ content }: Pick<Block, 'content'>): ReadonlyArray<Entry> => {
  const restartsAt = content.length - 4 * (content.readUInt32LE(content.length - 4) + 1)
  const restarts = new Set<number>()
  for (let at = restartsAt; at < content.length - 4; at += 4) restarts.add(content.readUInt32LE(at))
  const cursor = cursorAt(content.subarray(0, restartsAt))
  const entries: Entry[] = []
  while (cursor.offset() < restartsAt) {
    const before = restarts.delete(cursor.offset()) ? Buffer.alloc(0) : entries.at(-1)?.key
    const [shared, own, valueBytes] = [cursor.varint(), cursor.varint(), cursor.varint()]
    if (before === undefined || shared + own < KEY_TRAILER_BYTES) throw new RangeError('an entry has no valid key')
    const key = Buffer.concat([cursorAt(before).take(shared), cursor.take(own)])
    entries.push({ key, value: cursor.take(valueBytes) })
  }
  if (restarts.size > 0 && entries.length > 0) throw new RangeError('a restart point is not at an entry')
  return entries
}

/** Keys ascend, and the versions of one key descend. */
export const compareKeys = (a: Buffer, b: Buffer): number => {
  const [endOfA, endOfB] = [a.length - KEY_TRAILER_BYTES, b.length - KEY_TRAILER_BYTES]
  return a.compare(b, 0, endOfB, 0, endOfA) || Number(b.readBigUInt64LE(endOfB) - a.readBigUInt64LE(endOfA))
}

const isAscending = (keys: ReadonlyArray<Buffer | undefined>): boolean =>
  keys.every((key, i) => {
    const next = keys[i + 1]
    return key === undefined || next === undefined || compareKeys(key, next) < 0
  })

const conditionOfBlocks = (file: Buffer): TableCondition => {
  const footer = cursorAt(file, file.length - FOOTER_BYTES)
  const [metaindex, index] = [blockAt(file, footer), blockAt(file, footer)]
  if (!metaindex.isIntact || !index.isIntact) return 'malformed'
  // Only other tools compress tables.
  if (index.isCompressed) return 'intact'
  let condition: TableCondition = 'intact'
  let lowerBound: Buffer | undefined
  for (const { key: upperBound, value } of entriesOf(index)) {
    const block = blockAt(file, cursorAt(value))
    if (!block.isIntact) {
      const keys = entriesOf(block).map(({ key }) => key)
      const isInRange = keys.every((key) => compareKeys(key, upperBound) <= 0)
      if (block.isCompressed || !isInRange || !isAscending([lowerBound, ...keys])) return 'malformed'
      condition = 'damaged'
    }
    lowerBound = upperBound
  }
  return condition
}

const hasFooter = (file: Buffer): boolean =>
  file.length >= FOOTER_BYTES && file.readBigUInt64LE(file.length - 8) === MAGIC

/** Yields the entries from the key `start` on. Like LevelDB, it ignores checksums. Throws a `RangeError` for a broken structure. */
export function* tableEntries(file: Buffer, start: Buffer): Generator<Entry> {
  if (!hasFooter(file)) throw new RangeError('a table has no footer')
  const entriesAt = (handle: Cursor): ReadonlyArray<Entry> => {
    const [offset, size] = [handle.varint(), handle.varint()]
    const content = cursorAt(file, offset).take(size)
    const entries = entriesOf({ content: file[offset + size] === 0 ? content : uncompress(content) })
    const first = entries.findIndex(({ key }) => compareKeys(key, start) >= 0)
    return first < 0 ? [] : entries.slice(first)
  }
  const footer = cursorAt(file, file.length - FOOTER_BYTES)
  blockAt(file, footer) // The metaindex comes before the index.
  for (const { value } of entriesAt(footer)) yield* entriesAt(cursorAt(value))
}

/** Verifies the checksums of a table, which LevelDB does not. */
export const tableCondition = (file: Buffer): TableCondition => {
  if (!hasFooter(file)) return 'damaged'
  try {
    return conditionOfBlocks(file)
  } catch (error) {
    if (error instanceof RangeError) return 'malformed'
    throw error
  }
}
