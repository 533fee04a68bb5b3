import { OPERATOR_LOG, type UnobservedPeriod } from '@hsmlab/operator-api'
import { type JournalState, keyOf } from '@hsmlab/operator/journal'
import type { LogGap } from '../actions/action.ts'
import type { Logs } from '../logs/log-source.ts'

/** Compose stops the operator first. The other services have stopped after this time. */
const STOP_MICROS = 60_000_000

const reasonOf = ({ isStall, isStartUnknown }: UnobservedPeriod): string => {
  if (isStall) return 'The operator was paused or stalled'
  return isStartUnknown
    ? 'The operator stopped without a record, at the beginning or later'
    : 'The operator did not run'
}

const gapOf = (reason: string, fromMicros: number, toMicros: number): LogGap => ({
  log: OPERATOR_LOG,
  why: `${reason}, so outages were not observed.`,
  fromMicros,
  toMicros,
})

/**
 * The periods in which services could fail without a record, in order of time and on the machine's clock. An operator that stops with its
 * services misses nothing. `activeMicros`: the latest time at which another service is known to have run.
 */
export const blindPeriods = (
  { unobserved, outages, isRunning, lastMicros, isApart: lastIsApart }: JournalState,
  logs: Pick<Logs, 'isRunning' | 'isComposition'>,
  activeMicros: number,
): ReadonlyArray<LogGap> => {
  const isApart = lastIsApart ?? logs.isComposition === true
  const nowMicros = Date.now() * 1000
  const isOutlived = isApart && !logs.isRunning && (isRunning || activeMicros > lastMicros + STOP_MICROS)
  const last = { fromMicros: lastMicros, toMicros: nowMicros, ...(isRunning && ({ isStartUnknown: true } as const)) }
  const absences = unobserved.filter((each) => each.fromMicros > 0 && (each.isStall ?? each.isApart ?? isApart))
  return [
    ...[...absences, ...(isOutlived ? [last] : [])].map((each) =>
      gapOf(reasonOf(each), each.fromMicros, each.toMicros),
    ),
    ...outages
      .filter((outage) => keyOf(outage) === OPERATOR_LOG)
      .map(({ fromMicros, toMicros = nowMicros }) => gapOf('The operator reached no service', fromMicros, toMicros)),
  ].sort((a, b) => a.fromMicros - b.fromMicros)
}
