/**
 * Decides when a changed clock affects a reader's answer. There are two cases:
 *
 * 1. A bound (`--at`, `--from`, `--to`) lies in a period with wrong times, so a record may be on the wrong side of it.
 * 2. The answer lists a record that the wrong clock has dated, so its time and its place among other logs may be wrong.
 *
 * A period that lies wholly between the bounds of a diff, or that misdates only logs which the reader does not use, gets no warning.
 */

import * as E from 'fp-ts/lib/Either.js'
import { useFacts } from '@hsmlab/client-proxy/key-uses'
import { type LogName, OPERATOR_LOG } from '@hsmlab/operator-api'
import { gapNotes } from '../gap-notes.ts'
import { foldsToState } from '../logs/folds-to-state.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { type ClockError, clockErrors, isDuring, isOfZone, MACHINE } from '../replay/clock-errors.ts'
import { faultHistoryIn } from '../replay/fault-history.ts'
import { kindOf } from '../replay/fold.ts'
import { momentAtMachineTime, type TimeMove, timeMovesIn } from '../replay/moment.ts'
import { regionNow } from '../replay/when.ts'
import type { LogGap } from './action.ts'

export interface ClockWatch {
  /** Reports a record of the answer. The time is on the Region's clock. */
  readonly see: (log: LogName, atMicros: number) => void
  readonly gaps: () => ReadonlyArray<LogGap>
}

export type ClockQuestion = Readonly<{
  /** On the Region's clock. */
  bounds: ReadonlyArray<number | undefined>
  /** Whether the answer depends on a log. The default is every log. */
  usesLog?: (log: LogName) => boolean
  /** The answer consists of the HSMs' raw audit records. */
  isRaw?: boolean
  onGap?: (gap: LogGap) => void
}>

const UNREADABLE = "The operator's log cannot be read, so it is unknown whether a clock was changed."

/** A log that cannot be read may have such a record. So may the log of AWS calls, which is too long to search. */
const hasRecordDuring = async (
  error: ClockError,
  { log, read }: LogSource,
  moves: ReadonlyArray<TimeMove>,
): Promise<boolean> => {
  const isUses = isUsesLog(log)
  if (!isUses && !foldsToState(log)) return true
  const { decode } = isUses ? useFacts : kindOf(log).facts
  const inRegion = (at: number): number => (isUses ? momentAtMachineTime(moves, at).regionMicros : at)
  let isFound = false
  const result = await read(undefined, (_index, payload) => {
    const fact = decode(payload)
    isFound ||= fact._tag === 'Left' || isDuring(error, inRegion(fact.right.at))
    return !isFound
  })
  return isFound || E.isLeft(result)
}

/** Reads the operator's log, and checks the bounds. `logs` must include that log. */
export const watchClocks = async (
  logs: Logs,
  moves: ReadonlyArray<TimeMove>,
  { bounds, usesLog = () => true, isRaw = false, onGap }: ClockQuestion,
): Promise<ClockWatch> => {
  const [history, gaps] = [await faultHistoryIn(logs), [] as LogGap[]]
  const known = E.isRight(history) && history.right ? clockErrors(history.right, moves) : []
  const open = new Set(known.filter((error) => error.clock === MACHINE || isOfZone(error) === isRaw))
  const misdates = ({ clock }: ClockError, log: LogName): boolean =>
    clock === MACHINE || (usesLog(log) && serviceOf(log).startsWith(clock))
  const report = (error: ClockError): void => {
    const { clock: log, why, fromMicros, toMicros } = error
    const gap = {
      log,
      why,
      fromMicros,
      toMicros: toMicros < Infinity ? toMicros : Math.max(fromMicros, regionNow(moves)) + 1,
      isMisdated: true,
    } as const
    open.delete(error)
    gaps.push(gap)
    onGap?.(gap)
  }
  const isCut = async (error: ClockError): Promise<boolean> => {
    if (!bounds.some((bound) => isDuring(error, bound))) return false
    if (error.clock === MACHINE || isRaw) return true
    for (const source of logs.sources)
      if (misdates(error, source.log) && (await hasRecordDuring(error, source, moves))) return true
    return false
  }
  for (const error of open) if (await isCut(error)) report(error)
  const times = bounds.filter((bound) => bound !== undefined)
  if (E.isLeft(history) && times.length > 0)
    report({ clock: OPERATOR_LOG, why: UNREADABLE, fromMicros: 0, toMicros: Math.max(...times) + 1 })
  return {
    see: (log, atMicros) => {
      for (const error of open)
        if (!error.isSkipped && isDuring(error, atMicros) && (isRaw || misdates(error, log))) report(error)
    },
    gaps: () => gaps,
  }
}

/** The warnings for a replay to these moments. `undefined` stands for the ends of the logs, which no clock decides. */
export const clockGapsAt = async (
  logs: Logs,
  bounds: ClockQuestion['bounds'],
  usesLog = foldsToState,
): Promise<ReadonlyArray<LogGap>> =>
  bounds.every((bound) => bound === undefined)
    ? []
    : (await watchClocks(logs, await timeMovesIn(logs), { bounds, usesLog })).gaps()

/** A `ClockWatch` for a listing that reads the logs repeatedly. Call `update` before each read. `note` gets each warning once. */
export const clockWarnings = (
  bounds: ClockQuestion['bounds'],
  usesLog: (log: LogName) => boolean,
  note: (text: string) => void,
): Pick<ClockWatch, 'see'> & Readonly<{ update: (logs: Logs, moves: ReadonlyArray<TimeMove>) => Promise<void> }> => {
  const noted = new Set<string>()
  let watch: ClockWatch | undefined
  let length: number | undefined
  const onGap = (gap: LogGap): void => {
    const key = `${gap.why} ${gap.fromMicros}`
    if (!noted.has(key)) gapNotes({ gaps: [gap] }).forEach(note)
    noted.add(key)
  }
  return {
    see: (log, atMicros) => watch?.see(log, atMicros),
    update: async (logs, moves) => {
      const now = logs.sources.find(({ log }) => log === OPERATOR_LOG)?.length
      if (watch !== undefined && now === length) return
      watch = await watchClocks(logs, moves, { bounds, usesLog, onGap })
      length = now
    },
  }
}
