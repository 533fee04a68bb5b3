/**
 * Finds how much of each long log a listing with `last` or `from` needs.
 *
 * Filters and the merge decide which events are listed, so the answer comes from trial listings of the logs' tails. A tail grows until it
 * begins before the first listed event, and all its listed events are exact. If it would exceed an eighth of its log, the whole log is read
 * instead, which bounds the cost of the trials.
 */

import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { type LogName, OPERATOR_LOG } from '@hsmlab/protocol/local'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { eventReader } from './event-reader.ts'
import { lastEvents } from './last-events.ts'
import type { ListedEvent } from './listed-event.ts'
import { hasMachineTime } from './log-decoder.ts'
import { logTail, type LogTail } from './log-tail.ts'
import { type EventFilter, isLogSelected, namesKeysOf, typesIn } from './selection.ts'

const FIRST_TAIL_RECORDS = 64
const GROWTH = 4
const LOG_TO_TAIL_MIN = 8
const CHEAP_RECORDS = 2000

/** The events of these logs depend on all their earlier records, or have no order in time. */
const WHOLE_LOGS: ReadonlyArray<LogName> = ['controller', 'kms', EVENTS_LOG, OPERATOR_LOG]

type Tails = ReadonlyMap<LogName, LogTail>

/** Lists the tails without output, and returns those that must grow. */
const tooShort = async (logs: Logs, filter: EventFilter, tails: Tails): Promise<ReadonlyArray<LogName>> => {
  const short = new Set<LogName>()
  let [count, firstMicros] = [0, Infinity]
  const event = (listed: ListedEvent): void => {
    const { log, atMicros, keys } = listed
    ;[count, firstMicros] = [count + 1, Math.min(firstMicros, atMicros)]
    if (tails.get(log)?.isExact(listed) === false) short.add(log)
    for (const { id, isKnown } of keys) {
      if (isKnown || tails.get(log)?.sessionKeys.has(id) === true) continue
      // The label is before the tail of the event's HSM, or before a tail that changes the key.
      for (const [each, { start }] of tails)
        if (isOfHsms(each) && (each === log || namesKeysOf(each, log) || start?.labels.has(Number(id)) === true))
          short.add(each)
    }
  }
  const output = lastEvents({ event, note: () => undefined, flush: async () => true }, filter.last)
  // Without the expensive logs, the last events only begin earlier.
  const isCheap = ({ log, length = 0 }: LogSource): boolean =>
    log !== EVENTS_LOG && (log !== 'kms' || length < CHEAP_RECORDS)
  const trial = { ...logs, sources: logs.sources.filter(isCheap) }
  const reader = await eventReader(trial, filter, output, { tails })
  if (E.isLeft(reader)) return [...tails.keys()]
  await reader.right.read(trial)
  await output.caughtUp?.()
  const neededFrom = reader.right.neededFrom(count === filter.last ? firstMicros : 0)
  const isLate = (log: LogName, at: number): boolean =>
    (hasMachineTime(log) ? momentAtMachineTime(reader.right.moves(), at).regionMicros : at) >= neededFrom
  return [...tails].flatMap(([log, { atMicros }]) => (short.has(log) || isLate(log, atMicros) ? log : []))
}

/** A log without a tail is read from its start. Only a running instance knows the ends of its logs, and `key` needs all records. */
export const findTails = async (logs: Logs, filter: EventFilter, firstRecords = FIRST_TAIL_RECORDS): Promise<Tails> => {
  const tails = new Map<LogName, LogTail>()
  const hasOnlyTimes = [filter.from, filter.to].every((point) => point === undefined || point._tag === 'time')
  if (!logs.isRunning || filter.key !== undefined || !hasOnlyTimes || (filter.last ?? filter.from) === undefined)
    return tails
  const grow = async (source: LogSource): Promise<void> => {
    const length = source.length ?? source.witnessedLength ?? 0
    const before = tails.get(source.log)
    const records = before === undefined ? firstRecords : GROWTH * (length - before.from)
    const tail = records * LOG_TO_TAIL_MIN > length ? undefined : await logTail(source, length - records)
    if (tail === undefined) tails.delete(source.log)
    else tails.set(source.log, tail)
  }
  const selected = logs.sources.filter(
    ({ log }) => isLogSelected(filter, log, new Map()) && typesIn(filter, log).size > 0,
  )
  const isRead = (log: LogName): boolean => selected.some((each) => each.log === log || namesKeysOf(log, each.log))
  for (let due = logs.sources.filter(({ log }) => !WHOLE_LOGS.includes(log) && isRead(log)); due.length > 0;) {
    await Promise.all(due.map(grow))
    const short = tails.size === 0 ? [] : await tooShort(logs, filter, tails)
    due = logs.sources.filter(({ log }) => short.includes(log))
  }
  return tails
}
