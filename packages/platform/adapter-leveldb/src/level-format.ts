/**
 * Reads LevelDB's files without LevelDB, which changes them when it opens a folder. The formats are those of its sources:
 * `db/log_reader.cc`, `db/version_edit.cc`, `table/format.cc` and `table/block.cc`.
 */

import { crc32c } from 'node:zlib'

// @types/node lacks this function.
declare module 'node:zlib' {
  function crc32c(bytes: Uint8Array, value?: number): number
}

export const FRAME_BLOCK_BYTES = 32_768
export const FRAME_HEADER_BYTES = 7
/** The sequence number and the type that follow each key in a table. */
export const KEY_TRAILER_BYTES = 8

export const isTable = (name: string): boolean => /^\d+\.ldb$/.test(name)
export const isWriteAheadLog = (name: string): boolean => /^\d+\.log$/.test(name)

/** The CRC-32C of `bytes`, masked as LevelDB stores it. */
export const checksumOf = (bytes: Uint8Array): number => {
  const crc = crc32c(bytes)
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0
}

/** A position in a buffer. Both methods throw a `RangeError` at its end. */
export interface Cursor {
  readonly varint: () => number
  readonly take: (length: number) => Buffer
  readonly offset: () => number
}

export const cursorAt = (bytes: Buffer, start = 0): Cursor => {
  let at = start
  return {
    varint: () => {
      let value = 0
      for (let scale = 1; ; scale *= 128) {
        const byte = bytes.readUInt8(at++)
        value += (byte & 0x7f) * scale
        if (byte < 0x80) return value
      }
    },
    take: (length) => {
      if (!(at + length <= bytes.length)) throw new RangeError('the data ends early')
      at += length
      return bytes.subarray(at - length, at)
    },
    offset: () => at,
  }
}

/**
 * `records` holds the records before the first damage. `torn`: the file ends in an incomplete record, as after a crash. `damaged`: there is
 * valid data after the damage.
 */
export type FrameScan = Readonly<{ records: ReadonlyArray<Buffer>; condition: 'intact' | 'torn' | 'damaged' }>

const [FULL, FIRST, LAST] = [1, 2, 4]

const fragmentAt = (file: Buffer, at: number): Buffer | undefined => {
  const type = file[at + 6] ?? 0
  if (type < FULL || type > LAST) return undefined
  const end = at + FRAME_HEADER_BYTES + file.readUInt16LE(at + 4)
  if (end > file.length || (at % FRAME_BLOCK_BYTES) + end - at > FRAME_BLOCK_BYTES) return undefined
  const isValid = checksumOf(file.subarray(at + 6, end)) === file.readUInt32LE(at)
  return isValid ? file.subarray(at + FRAME_HEADER_BYTES, end) : undefined
}

/** Reads a write-ahead log or a MANIFEST. */
export const readFramed = (file: Buffer): FrameScan => {
  const records: Buffer[] = []
  let fragments: Buffer[] = []
  for (let at = 0; at < file.length;) {
    const fragment = fragmentAt(file, at)
    if (fragment === undefined) {
      while (at < file.length && fragmentAt(file, at) === undefined) at += 1
      return { records, condition: at < file.length ? 'damaged' : 'torn' }
    }
    fragments.push(fragment)
    if (file[at + 6] === FULL || file[at + 6] === LAST) {
      records.push(fragments.length === 1 ? fragment : Buffer.concat(fragments))
      fragments = []
    }
    at += FRAME_HEADER_BYTES + fragment.length
    const rest = FRAME_BLOCK_BYTES - (at % FRAME_BLOCK_BYTES)
    if (rest < FRAME_HEADER_BYTES) at += rest
  }
  return { records, condition: fragments.length === 0 ? 'intact' : 'torn' }
}

/** The records that LevelDB recovers: it drops the rest of a damaged block, and continues. A cut-off or zeroed end is not damage. */
export const recoverFramed = (file: Buffer): Readonly<{ records: ReadonlyArray<Buffer>; hasDamage: boolean }> => {
  const records: Buffer[] = []
  let fragments: Buffer[] | undefined
  let hasDamage = false
  for (let start = 0; start < file.length; start += FRAME_BLOCK_BYTES) {
    const block = file.subarray(start, start + FRAME_BLOCK_BYTES)
    for (let at = 0; at + FRAME_HEADER_BYTES <= block.length;) {
      const [fragment, type] = [fragmentAt(block, at), block[at + 6]]
      const length = block.readUInt16LE(at + 4)
      at += FRAME_HEADER_BYTES + length
      if (fragment === undefined) {
        hasDamage ||= at > block.length ? block.length === FRAME_BLOCK_BYTES : type !== 0 || length !== 0
        fragments = undefined
        break
      }
      if (type === FULL || type === FIRST) fragments = []
      fragments?.push(fragment)
      if (fragments === undefined || (type !== FULL && type !== LAST)) continue
      records.push(type === FULL ? fragment : Buffer.concat(fragments))
      fragments = undefined
    }
  }
  return { records, hasDamage }
}

/** The fields of each tag in a MANIFEST's records: `n` is a number, `s` a string with its length. */
const EDIT_FIELDS: Readonly<Record<number, string>> = {
  1: 's',
  2: 'n',
  3: 'n',
  4: 'n',
  5: 'ns',
  6: 'nn',
  7: 'nnnss',
  9: 'n',
}
const [LOG_NUMBER, NEXT_FILE, LAST_SEQUENCE, DELETED_FILE, NEW_FILE] = [2, 3, 4, 6, 7]

export type ListedTable = Readonly<{ number: number; size: number; smallest: Buffer; largest: Buffer }>

export type Manifest = Readonly<{
  /** The number of the expected write-ahead log. */
  log: number
  lastSequence: number
  /** The numbers of all tables that were ever listed. */
  tables: ReadonlySet<number>
  live: ReadonlyArray<ListedTable>
  /** Whether LevelDB accepts the file. */
  isUsable: boolean
}>

/** Reads a MANIFEST up to its first damage. */
export const readManifest = (file: Buffer): Manifest => {
  const tables = new Set<number>()
  const live = new Map<number, ListedTable>()
  let log = 0
  let lastSequence = 0
  let isComplete = false
  for (const edit of readFramed(file).records) {
    const { varint, take, offset } = cursorAt(edit)
    while (offset() < edit.length) {
      const tag = varint()
      const fields = Array.from(EDIT_FIELDS[tag] ?? '', (field) => (field === 'n' ? varint() : take(varint())))
      const [first = 0, number = 0, size = 0] = fields.filter((field) => typeof field === 'number')
      const [smallest, largest] = fields.filter((field) => typeof field !== 'number')
      if (tag === LOG_NUMBER) log = first
      if (tag === LAST_SEQUENCE) lastSequence = first
      if (tag === NEXT_FILE) isComplete = true
      if (tag === DELETED_FILE) live.delete(number)
      if (tag !== NEW_FILE || smallest === undefined || largest === undefined) continue
      tables.add(number)
      live.set(number, { number, size, smallest, largest })
    }
  }
  return { log, lastSequence, tables, live: [...live.values()], isUsable: isComplete && !recoverFramed(file).hasDamage }
}
