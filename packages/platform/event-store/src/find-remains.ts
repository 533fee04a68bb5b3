import { equalBytes } from '@hsmlab/base'
import type { StoreFile } from '@hsmlab/ports'
import { type Mark, markBytes, openMark } from './mark.ts'
import type { LogContext } from './log-context.ts'
import { isWellFormed, type LogRecord, macOf, positionOf, RECORD_OVERHEAD_BYTES } from './record.ts'
import { DOMAIN, HASH_BYTES } from './seal.ts'
import { openSnapshot, type Snapshot } from './snapshot.ts'
import { recordVerifier } from './verify.ts'

/** The data recovered from a damaged log. */
export type Remains = Readonly<{
  /** Records with a valid MAC, by position. A position has several if a write was torn, and its position used again. */
  records: Map<number, ReadonlyArray<LogRecord>>
  /** Bytes that claim a position, and have no valid MAC. */
  altered: Map<number, Uint8Array>
  snapshots: ReadonlyArray<Snapshot>
  /** The head with the highest revision. */
  head: Mark | undefined
}>

/**
 * Collects the records, heads and snapshots of one log. It recognizes them by their MAC alone, so indexes, checksums and keys may be
 * damaged.
 */
export interface RemainsFinder {
  /** Returns false if the value is not an intact record. */
  readonly addRecord: (value: Uint8Array) => boolean
  /** Returns false if the value is not an intact head. */
  readonly addHead: (value: Uint8Array) => boolean
  readonly scan: (file: StoreFile) => void
  readonly found: () => Remains
}

/** Limits of the search for a record whose length is damaged. It tries all short lengths, and all that end near the next intact value. */
const SEARCH = { shortBytesMax: 4096, gapBytesMax: 256, perFileMax: 16 }
const POSITION_MAX = 2 ** 32
/** More zeros than this in a MAC and a hash have a probability below 10^-13. */
const ZEROS_MAX = 10

const looksLikeRecord = (header: Uint8Array): boolean =>
  isWellFormed(header) &&
  positionOf(header) < POSITION_MAX &&
  header.subarray(0, 2 * HASH_BYTES + 1).filter((byte) => byte === 0).length <= ZEROS_MAX

const lengthsUpTo = (room: number): ReadonlyArray<number> => {
  const nearEnd = Array.from({ length: Math.min(room, SEARCH.gapBytesMax) }, (_, i) => room - i)
  const short = Array.from({ length: Math.min(room - nearEnd.length, SEARCH.shortBytesMax) }, (_, i) => i + 1)
  return [...nearEnd, ...short]
}

export const createRemainsFinder = (context: LogContext): RemainsFinder => {
  const { mac, seal, identity, genesis } = context
  const records: Remains['records'] = new Map()
  const altered: Remains['altered'] = new Map()
  const snapshots: Snapshot[] = []
  const headBytes = markBytes(identity)
  let head: Mark | undefined

  const addRecord = (value: Uint8Array): boolean => {
    if (!isWellFormed(value)) return false
    const revision = positionOf(value)
    const known = records.get(revision) ?? []
    if (known.some((record) => equalBytes(record, value))) return true
    if (recordVerifier(context, mac, { revision }).check(value) !== undefined) return false
    records.set(revision, [...known, value])
    return true
  }

  const addHead = (value: Uint8Array): boolean => {
    const mark = openMark(seal, DOMAIN.head, value)
    if (typeof mark === 'string' || mark.identity !== identity) return false
    if (mark.revision >= (head?.revision ?? 0)) head = mark
    return true
  }

  const scan = ({ bytes, lengthsAt }: StoreFile): void => {
    const recordAt = (at: number, lengths: ReadonlyArray<number>): number | undefined =>
      lengths.find((length) => at + length <= bytes.length && addRecord(bytes.subarray(at, at + length)))
    /** Offsets since the last intact value that look like a record, but have no valid MAC at the stated length. */
    let suspects: number[] = []
    let searches = 0
    const searchSuspects = (end: number): void => {
      for (const at of suspects) {
        const header = bytes.subarray(at, at + RECORD_OVERHEAD_BYTES)
        const position = positionOf(header)
        if (records.get(position)?.some((record) => equalBytes(macOf(record), macOf(header))) === true) continue
        if (searches++ < SEARCH.perFileMax && recordAt(at, lengthsUpTo(end - at)) !== undefined) continue
        const stated = lengthsAt(at).filter((length) => length > header.length && at + length <= end)
        altered.set(position, bytes.subarray(at, at + Math.max(header.length, ...stated)))
      }
      suspects = []
    }
    const snapshotAt = (at: number): number | undefined => {
      if (!equalBytes(bytes.subarray(at + HASH_BYTES + 1, at + 2 * HASH_BYTES + 1), genesis)) return undefined
      return lengthsAt(at).find((length) => {
        const snapshot = openSnapshot(seal, genesis, bytes.subarray(at, at + length))
        return snapshot !== undefined && snapshots.push(snapshot) > 0
      })
    }
    const valueAt = (at: number): number | undefined => {
      const domain = bytes[at + HASH_BYTES]
      if (domain === DOMAIN.snapshot) return snapshotAt(at)
      if (domain === DOMAIN.head) return addHead(bytes.subarray(at, at + headBytes)) ? headBytes : undefined
      if (domain !== DOMAIN.record || !looksLikeRecord(bytes.subarray(at, at + RECORD_OVERHEAD_BYTES))) return undefined
      const length = recordAt(at, lengthsAt(at))
      if (length === undefined) suspects.push(at)
      return length
    }
    for (let at = 0; at < bytes.length;) {
      const length = valueAt(at)
      if (length !== undefined) searchSuspects(at)
      at += length ?? 1
    }
    searchSuspects(bytes.length)
  }

  return { addRecord, addHead, scan, found: () => ({ records, altered, snapshots, head }) }
}
