/**
 * Reads LevelDB's files without LevelDB, which changes them when it opens a folder. The formats are those of its sources:
 * `db/log_reader.cc`, `db/version_edit.cc`, `table/format.cc` and `table/block.cc`.
 */

export const FRAME_BLOCK_BYTES = 32_768
export const FRAME_HEADER_BYTES = 7
/** The sequence number and the type that follow each key in a table. */
export const KEY_TRAILER_BYTES = 8

export const isTable = (name: string): boolean => /^\d+\.ldb$/.test(name)
export const isWriteAheadLog = (name: string): boolean => /^\d+\.log$/.test(name)

let crcTables: Int32Array | undefined

/** Eight tables for Castagnoli's polynomial, so that a step takes eight bytes. */
const makeCrcTables = (): Int32Array => {
  const tables = new Int32Array(8 * 256)
  for (let i = 0; i < tables.length; i++) {
    let crc = i < 256 ? i : (tables[i - 256] ?? 0)
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0)
    tables[i] = crc
  }
  return tables
}

/** The CRC-32C of `bytes`, masked as LevelDB stores it. */
export const checksumOf = (bytes: Uint8Array): number => {
  const tables = (crcTables ??= makeCrcTables())
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const word = (value: number, first: number): number =>
    (tables[first + 768 + (value & 0xff)] ?? 0) ^
    (tables[first + 512 + ((value >>> 8) & 0xff)] ?? 0) ^
    (tables[first + 256 + ((value >>> 16) & 0xff)] ?? 0) ^
    (tables[first + (value >>> 24)] ?? 0)
  let crc = -1
  let at = 0
  for (; at + 8 <= bytes.length; at += 8) {
    crc = word(crc ^ view.getInt32(at, true), 1024) ^ word(view.getInt32(at + 4, true), 0)
  }
  for (; at < bytes.length; at++) crc = (crc >>> 8) ^ (tables[(crc ^ view.getUint8(at)) & 0xff] ?? 0)
  crc = ~crc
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

const [FULL, LAST] = [1, 4]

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
const [LOG_NUMBER, NEW_FILE] = [2, 7]

/** Reads from a MANIFEST the number of the expected write-ahead log, and the numbers of all tables that it has ever listed. */
export const readManifest = (file: Buffer): Readonly<{ log: number; tables: ReadonlySet<number> }> => {
  const tables = new Set<number>()
  let log = 0
  for (const edit of readFramed(file).records) {
    const cursor = cursorAt(edit)
    while (cursor.offset() < edit.length) {
      const tag = cursor.varint()
      const [first = 0, second = 0] = Array.from(EDIT_FIELDS[tag] ?? '', (field) =>
        field === 'n' ? cursor.varint() : cursor.take(cursor.varint()).length,
      )
      if (tag === LOG_NUMBER) log = first
      if (tag === NEW_FILE) tables.add(second)
    }
  }
  return { log, tables }
}
