import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec } from '@hsmlab/domain'
import type { Problem } from '@hsmlab/operator-api'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs, LogSource, VisitPayload } from '../logs/log-source.ts'
import { checksumOf, type Cursor, FOREIGN_CURSOR, type Mark, RESET_CURSOR, rewrittenLog } from './cursor.ts'
import type { Overview } from './overview.ts'

export const resetCount = ({ resetRecord }: Pick<Logs, 'resetRecord'>): number => resetRecord?.resets.count ?? 0

/** Refuses a cursor of another instance, or from before a reset. An HSM that neither a folder nor the controller knows is foreign too. */
export const checkInstance = (cursor: Cursor, logs: Logs, { origin, zones }: Overview): Problem | undefined => {
  if (cursor.origin !== 0 && origin !== 0 && cursor.origin !== origin) return FOREIGN_CURSOR
  if ((cursor.resets ?? resetCount(logs)) !== resetCount(logs)) return RESET_CURSOR
  const isUnknown = (log: string): boolean =>
    HsmIdCodec.is(log) && !zones.has(log) && !logs.sources.some((source) => source.log === log)
  const areAllHsmsListed = logs.sources.every(({ log, absent }) => absent === undefined || !isOfHsms(log))
  return areAllHsmsListed && cursor.marks.keys().some(isUnknown) ? FOREIGN_CURSOR : undefined
}

/** Refuses a log that has another record at the mark, or none. A log that cannot be read is checked when it is back. */
export const checkMark = async (source: LogSource, mark: Mark | undefined): Promise<Problem | undefined> => {
  if (mark === undefined) return undefined
  let checksum: number | undefined
  const visit: VisitPayload = (position, payload, _mac, record) => {
    if (position + 1 === mark.length) checksum = checksumOf(payload, record)
    return checksum === undefined
  }
  const length = Math.min(mark.length, source.length ?? Infinity)
  const read = await source.read(length, visit, Math.max(0, length - 1), async () => checksum === undefined)
  const isUnread = checksum === undefined && (E.isLeft(read) || source.isUnfinished === true)
  return isUnread || checksum === mark.checksum ? undefined : rewrittenLog(source.log, mark.length)
}
