import * as E from 'fp-ts/lib/Either.js'
import { connectControl, type ControlClient, type InstanceAddress } from '@hsmlab/adapter-node/local'
import type { HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { type AsyncResult, LOCAL_ERROR } from '@hsmlab/operator-api'
import type { LogGap } from '../actions/action.ts'
import type { Progress } from '../logs/progress.ts'
import { withAllLogs, withLogs } from '../open/with-logs.ts'
import { watchClocks } from '../actions/clock-watch.ts'
import { momentAtMachineTime, timeMovesIn } from '../replay/moment.ts'
import { isWithin, microsOf, type Period, spanOf } from '../replay/when.ts'
import { byTime } from './by-time.ts'
import { type AuditSelection, collectAudit, keptAudit, namingSink } from './kept-audit.ts'

const isSelected = ({ hsmId, from = 0 }: AuditSelection, { record }: ChainedAuditRecord): boolean =>
  (hsmId === undefined || record.hsmId === hsmId) && record.sequence >= from

const periodTest = async (
  instance: InstanceAddress,
  period: Period,
): AsyncResult<(chained: ChainedAuditRecord) => boolean> => {
  if (period.from === undefined && period.to === undefined) return E.right(() => true)
  return withLogs(instance, async (logs) => {
    const absent = logs.sources.find(({ log }) => log === 'controller')?.absent
    if (absent !== undefined) return E.left(absent)
    const moves = await timeMovesIn(logs)
    const span = spanOf(period, moves)
    if (E.isLeft(span)) return span
    return E.right(({ record }) => isWithin(span.right, momentAtMachineTime(moves, record.timeMicros).regionMicros))
  })
}

/** The audit records of a data folder in chronological order. The instance may be running or stopped. */
export const auditRecords = async (
  instance: InstanceAddress,
  selection: AuditSelection = {},
  period: Period = {},
  progress?: Progress,
): AsyncResult<ReadonlyArray<ChainedAuditRecord>> => {
  const isInPeriod = await periodTest(instance, period)
  if (E.isLeft(isInPeriod)) return isInPeriod
  const kept = await keptAudit(instance, progress)
  if (E.isLeft(kept)) return kept
  return E.right(
    byTime(kept.right.records.filter((chained) => isSelected(selection, chained) && isInPeriod.right(chained))),
  )
}

/** The changes of a clock that affect the result of `auditRecords`. */
export const auditClockGaps = (
  instance: InstanceAddress,
  period: Period,
  records: ReadonlyArray<ChainedAuditRecord>,
): AsyncResult<ReadonlyArray<LogGap>> =>
  withAllLogs(instance, async (logs) => {
    const moves = await timeMovesIn(logs)
    const bounds = [period.from, period.to].map((when) => (when === undefined ? undefined : microsOf(when, moves)))
    const clocks = await watchClocks(logs, moves, { bounds, isRaw: true })
    for (const { record } of records)
      clocks.see(record.hsmId, momentAtMachineTime(moves, record.timeMicros).regionMicros)
    return E.right(clocks.gaps())
  })

export type AuditFollower = Readonly<{
  /** The number of existing records to deliver first. */
  newest: number
  /** Limits the records to this period. */
  period?: Period
  see: (record: ChainedAuditRecord) => void
  /** Called once, before waiting for new records. Call `stop` to stop following. */
  onFollowing: (stop: () => void) => void
}>

/** The highest sequence number of each HSM. */
const highest = (records: ReadonlyArray<ChainedAuditRecord>): Map<HsmId, number> => {
  const seen = new Map<HsmId, number>()
  for (const { record } of records) seen.set(record.hsmId, Math.max(record.sequence, seen.get(record.hsmId) ?? -1))
  return seen
}

const followFrom = async (
  control: ControlClient,
  selection: AuditSelection,
  seen: Map<HsmId, number>,
  see: AuditFollower['see'],
): AsyncResult<void> => {
  const answer = await control.call('audit', { ...selection, follow: true }, ({ records }) => {
    for (const chained of records) {
      const { hsmId, sequence } = chained.record
      if (sequence <= (seen.get(hsmId) ?? -1)) continue
      seen.set(hsmId, sequence)
      see(chained)
    }
  })
  // The connection closes when the instance exits or when `stop` is called. Neither is an error.
  if (E.isLeft(answer) && answer.left.code !== LOCAL_ERROR.connectionClosed) return namingSink(control, answer)
  return E.right(undefined)
}

/** Streams the newest records of the running instance and then each new record, until `stop` is called or the instance exits. */
export const followAudit = async (
  instance: InstanceAddress,
  selection: AuditSelection,
  { newest, period = {}, see, onFollowing }: AuditFollower,
): AsyncResult<void> => {
  const isInPeriod = await periodTest(instance, period)
  if (E.isLeft(isInPeriod)) return isInPeriod
  const control = await connectControl(instance)
  if (E.isLeft(control)) return control
  try {
    const records = await collectAudit(control.right, selection)
    if (E.isLeft(records)) return await namingSink(control.right, records)
    if (newest > 0) byTime(records.right).filter(isInPeriod.right).slice(-newest).forEach(see)
    onFollowing(control.right.close)
    return await followFrom(control.right, selection, highest(records.right), see)
  } finally {
    control.right.close()
  }
}
