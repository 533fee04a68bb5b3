/**
 * Reads the new events of one log, as often as it is asked.
 *
 * A position alone cannot tell where to continue: after a reset, a repair or a rollback, the log can have other records at the same
 * positions. So each read starts with the last known record, and compares its checksum. If it differs, the log is read again from its start.
 * The checksums of the records that were selected then tell which of them are new.
 */

import { crc32 } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import type { LogName, Problem } from '@hsmlab/operator-api'
import type { LogSource, Pace } from '../logs/log-source.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { setsName } from './key-names.ts'
import { logDecoder, type LogEntry } from './log-decoder.ts'
import type { LogTail } from './log-tail.ts'

/** An event that is not `isNew` is passed on only for its names, or to tell the merge how far the log was read. */
export type CursorItem = Readonly<{ entry: LogEntry; isNew: boolean }>

export interface LogCursor {
  /** The number of records that were read. */
  readonly length: () => number
  readonly read: (source: LogSource, pace: Pace) => Promise<Problem | undefined>
  readonly take: () => Generator<CursorItem>
}

/** `onReset` is called if the log no longer has the records that were read. Without it, the cursor reads once and keeps no checksums. It can then begin at a `tail`. */
export const logCursor = (
  log: LogName,
  isSelected: (entry: LogEntry) => boolean,
  onReset?: () => void,
  tail?: LogTail,
): LogCursor => {
  const selected: number[] = []
  const first = tail?.from ?? 0
  let [decode, length, selectedCount, lastChecksum] = [logDecoder(log, tail?.start), first, 0, 0]
  let batch: Array<CursorItem | (() => ReadonlyArray<CursorItem>)> = []
  let skipped: LogEntry | undefined

  const isNewRecord = (): boolean => {
    if (onReset === undefined) return true
    const isNew = selected[selectedCount] !== lastChecksum
    selected[selectedCount++] = lastChecksum
    return isNew
  }

  const add = (payload: Uint8Array): boolean => {
    const decoded = decode(length, payload)
    if (decoded === undefined) return false
    length += 1
    if (onReset !== undefined) lastChecksum = crc32(payload)
    const isNew = (typeof decoded === 'function' || isSelected(decoded)) && isNewRecord()
    skipped = undefined
    if (typeof decoded === 'function')
      batch.push(() => decoded().map((entry) => ({ entry, isNew: isNew && isSelected(entry) })))
    else if (isNew || setsName(decoded)) batch.push({ entry: decoded, isNew })
    else skipped = decoded
    return true
  }

  const read: LogCursor['read'] = async (source, pace) => {
    const known = length
    let isSameHistory = known === first
    let unreadable: Problem | undefined
    const visit = (index: number, payload: Uint8Array): boolean => {
      if (index < Math.max(first, known - 1)) return true
      if (index < known) return (isSameHistory = crc32(payload) === lastChecksum)
      if (!add(payload)) unreadable = unreadableRecord(log, index)
      return unreadable === undefined
    }
    const from = Math.max(first, Math.min(known, source.length ?? 0) - 1)
    const result = await source.read(undefined, visit, from, async () => !isSameHistory || pace())
    if (E.isLeft(result)) return result.left
    if (isSameHistory) return unreadable
    onReset?.()
    ;[decode, length, selectedCount] = [logDecoder(log), 0, 0]
    return read(source, pace)
  }

  return {
    length: () => length,
    read,
    *take() {
      const items = skipped === undefined ? batch : [...batch, { entry: skipped, isNew: false }]
      ;[batch, skipped] = [[], undefined]
      for (const item of items) {
        if (typeof item === 'function') yield* item()
        else yield item
      }
    },
  }
}
