/**
 * Reads the new events of one log, as often as it is asked.
 *
 * A position alone cannot tell where to continue: after a reset, a repair or a rollback, the log can have other records at the same
 * positions. So each read starts with the last known record, and compares its checksum. If it differs, a reader with a cursor is refused.
 * Any other follower reads the log again from its start, and the checksums of the records that were selected tell which of them are new.
 */

import { crc32 } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import type { LogName, Problem } from '@hsmlab/operator-api'
import type { LogSource, Pace, VisitPayload } from '../logs/log-source.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { checksumOf, type Mark, rewrittenLog } from './cursor.ts'
import { setsName } from './key-names.ts'
import { logDecoder, type LogEntry } from './log-decoder.ts'
import type { LogTail } from './log-tail.ts'

/** An event that is not `isNew` is passed on only for its names, and to move the cursor. One before the cursor has no `mark`. */
export type LogItem = Readonly<{ entry: LogEntry; isNew: boolean; mark: Mark | undefined }>

export interface LogReader {
  /** The number of records that were read. */
  readonly length: () => number
  readonly read: (source: LogSource, pace: Pace) => Promise<Problem | undefined>
  readonly take: () => Generator<LogItem>
}

/** `onReset` is called if the log no longer has the records that were read. Without it, that read fails. */
export type LogReaderOptions = Readonly<{
  isSelected: (entry: LogEntry) => boolean
  onReset?: (() => void) | undefined
  tail?: Pick<LogTail, 'from' | 'start' | 'counted'> | undefined
  after?: Mark | undefined
}>

export const logReader = (log: LogName, { isSelected, onReset, tail, after }: LogReaderOptions): LogReader => {
  const selected: number[] = []
  const first = tail?.from ?? 0
  let [decode, length, selectedCount, lastChecksum] = [logDecoder(log, tail), first, 0, 0]
  let batch: Array<LogItem | (() => ReadonlyArray<LogItem>)> = []

  const isNewRecord = (payload: Uint8Array): boolean => {
    if (onReset === undefined) return true
    // A repair changes the hash chain of the later records, but not their payloads.
    const checksum = crc32(payload)
    const isNew = selected[selectedCount] !== checksum
    selected[selectedCount++] = checksum
    return isNew
  }

  const add = (payload: Uint8Array, checksum: number): boolean => {
    const decoded = decode(length, payload)
    if (decoded === undefined) return false
    const own = (length += 1)
    lastChecksum = checksum
    const isNew = (typeof decoded === 'function' || isSelected(decoded)) && isNewRecord(payload)
    const itemOf = (entry: LogEntry, index: number): LogItem =>
      after !== undefined && (own < after.length || (own === after.length && index < after.taken))
        ? { entry, isNew: false, mark: undefined }
        : {
            entry,
            isNew: isNew && isSelected(entry),
            mark: { length: own, checksum, counted: entry.counted ?? 0, taken: index + 1 },
          }
    if (typeof decoded === 'function') batch.push(() => decoded().map(itemOf))
    else if (own > (after?.length ?? 0) || setsName(decoded)) batch.push(itemOf(decoded, 0))
    return true
  }

  const read: LogReader['read'] = async (source, pace) => {
    const known = length
    let [isSameHistory, goesOn] = [known === first, true]
    let problem: Problem | undefined
    const visit: VisitPayload = (index, payload, _mac, record) => {
      if (index < Math.max(first, known - 1)) return true
      const checksum = checksumOf(payload, record)
      if (index < known) return (isSameHistory = checksum === lastChecksum)
      if (index + 1 === after?.length && checksum !== after.checksum) problem = rewrittenLog(log, after.length)
      else if (!add(payload, checksum)) problem = unreadableRecord(log, index)
      return problem === undefined
    }
    const from = Math.max(first, Math.min(known, source.length ?? 0) - 1)
    const result = await source.read(undefined, visit, from, async () => !isSameHistory || (goesOn = await pace()))
    if (E.isLeft(result)) return result.left
    if (problem !== undefined || !goesOn || (isSameHistory && length >= (after?.length ?? 0))) return problem
    if (onReset === undefined)
      return source.isUnfinished ? undefined : rewrittenLog(log, Math.max(known, after?.length ?? 0))
    onReset()
    ;[decode, length, selectedCount] = [logDecoder(log), 0, 0]
    return read(source, pace)
  }

  return {
    length: () => length,
    read,
    *take() {
      const items = batch
      batch = []
      for (const item of items) {
        if (typeof item === 'function') yield* item()
        else yield item
      }
    },
  }
}
