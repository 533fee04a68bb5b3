/**
 * Finds how much of each long log a listing with `last` or `from` needs.
 *
 * Filters and the merge decide which events are listed, so the answer comes from trial listings of the logs' tails. A tail grows until it
 * begins before the first listed event, and all its listed events are exact. If it would exceed half of its log, the whole log is read
 * instead.
 *
 * The trials must not make a listing cost more than a whole one. Their records are kept, so none is fetched twice. They also have a budget
 * for decoding. When that is spent, all logs are read whole, because a tail is proven only together with the tails of the other logs.
 */

import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { type LogName, OPERATOR_LOG } from '@hsmlab/operator-api'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { eventReader } from './event-reader.ts'
import { keptTail } from './kept-tail.ts'
import { lastEvents } from './last-events.ts'
import type { ListedEvent } from './listed-event.ts'
import { hasMachineTime } from './log-decoder.ts'
import { logTail, type LogTail } from './log-tail.ts'
import { type EventFilter, isResuming, namesKeysOf, neededSources, selectsFrom } from './selection.ts'

const FIRST_TAIL_RECORDS = 64
const GROWTH = 4
/** `logTail` and the trial each decode a tail. */
const PASSES_OVER_TAIL = 2
const CHEAP_RECORDS = 2000
/** All trials together may decode this share of the logs that can have tails, or a number of records that takes a few milliseconds. */
const TRIAL_BUDGET = { share: 1 / 8, recordsMin: 1000 }

/** The events of these logs depend on all their earlier records, or have no order in time. */
const WHOLE_LOGS: ReadonlyArray<LogName> = ['controller', 'kms', EVENTS_LOG, OPERATOR_LOG]

type Tails = ReadonlyMap<LogName, LogTail>

/** The logs for the final listing, which serve the records of the trials from memory. A log without a tail is read from its start. */
type ListingPlan = Readonly<{ logs: Logs; tails: Tails }>

/** Trials leave out the expensive logs. Without them, the last events only begin earlier. */
const isCheap = ({ log, length = 0 }: LogSource): boolean =>
  log !== EVENTS_LOG && (log !== 'kms' || length < CHEAP_RECORDS)

const lengthOf = ({ length, witnessedLength }: LogSource): number => length ?? witnessedLength ?? 0

const sum = (counts: ReadonlyArray<number>): number => counts.reduce((total, count) => total + count, 0)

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
        if (isOfHsms(each) && (each === log || namesKeysOf(each, log) || start?.labels?.has(Number(id)) === true))
          short.add(each)
    }
  }
  const output = lastEvents({ event, note: () => undefined, flush: async () => true }, filter.last)
  const trial = { ...logs, sources: logs.sources.filter(isCheap) }
  const reader = await eventReader(trial, filter, output, { tails })
  if (E.isLeft(reader)) return [...tails.keys()]
  if (E.isLeft(await reader.right.read(trial))) return [...tails.keys()]
  await output.caughtUp?.()
  const neededFrom = reader.right.neededFrom(count === filter.last ? firstMicros : 0)
  const isLate = (log: LogName, at: number): boolean =>
    (hasMachineTime(log) ? momentAtMachineTime(reader.right.moves(), at).regionMicros : at) >= neededFrom
  return [...tails].flatMap(([log, { atMicros }]) => (short.has(log) || isLate(log, atMicros) ? log : []))
}

/** Only a running instance knows the ends of its logs, and `key` needs all records. */
const canUseTails = ({ isRunning }: Logs, { key, last, from, to }: EventFilter): boolean =>
  isRunning &&
  key === undefined &&
  (last ?? from) !== undefined &&
  [from, to].every((point) => point === undefined || point._tag === 'time')

export const findTails = async (
  original: Logs,
  filter: EventFilter,
  firstRecords = FIRST_TAIL_RECORDS,
): Promise<ListingPlan> => {
  if (!canUseTails(original, filter) || isResuming(filter)) return { logs: original, tails: new Map() }
  const kept = original.sources.map(keptTail)
  const logs = { ...original, sources: kept.map(({ source }) => source) }
  const needed = neededSources(logs, (log) => selectsFrom(filter, log, new Map()))
  const tried = kept.filter(({ source }) => (source.log === 'controller' || needed.includes(source)) && isCheap(source))
  const growing = tried.map(({ source }) => source).filter(({ log }) => !WHOLE_LOGS.includes(log))
  let budget = Math.max(TRIAL_BUDGET.recordsMin, TRIAL_BUDGET.share * sum(growing.map(lengthOf)))
  /** The number of records in the tail of each log that has one. */
  const sizes = new Map<LogName, number>()
  const tails = new Map<LogName, LogTail>()

  const costOf = (source: LogSource): number => {
    const size = sizes.get(source.log)
    return size === undefined ? lengthOf(source) : PASSES_OVER_TAIL * size
  }
  const startOf = (source: LogSource): number => lengthOf(source) - (sizes.get(source.log) ?? lengthOf(source))
  const grow = (source: LogSource): void => {
    const before = sizes.get(source.log)
    const size = before === undefined ? firstRecords : GROWTH * before
    if (PASSES_OVER_TAIL * size < lengthOf(source)) sizes.set(source.log, size)
    else sizes.delete(source.log)
    tails.delete(source.log)
  }
  const openTail = async (source: LogSource): Promise<void> => {
    const tail = sizes.has(source.log) ? await logTail(source, startOf(source)) : undefined
    if (tail === undefined) sizes.delete(source.log)
    else tails.set(source.log, tail)
  }
  const trialCost = (): number => sum(tried.map(({ source }) => costOf(source)))

  // Without `from`, a trial needs a record for each of the last events.
  const isHopeless = filter.from === undefined && (filter.last ?? 0) > budget
  for (let due = isHopeless ? [] : growing; due.length > 0;) {
    due.forEach(grow)
    if (sizes.size === 0 || trialCost() > budget) break
    await Promise.all(tried.map(({ source, keepFrom }) => keepFrom(startOf(source))))
    await Promise.all(due.map(openTail))
    // A log whose tail cannot be read makes the trial more expensive.
    budget -= trialCost()
    if (budget < 0) break
    const short = await tooShort(logs, filter, tails)
    due = growing.filter(({ log }) => short.includes(log))
    if (due.length === 0) return { logs, tails }
  }
  return { logs, tails: new Map() }
}
