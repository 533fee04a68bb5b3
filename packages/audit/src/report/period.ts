import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import { type Activity, activityIn } from '../actions/activity.ts'
import type { FindingsReport } from '../findings/finding.ts'
import { findings } from '../findings/findings.ts'
import type { Custody } from '../key-history/custody.ts'
import { custodyIn } from '../key-history/custody-in.ts'
import type { WholeKey } from '../keys/find-key.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { type Checkpoints, checkpointAudit } from '../provable/signer.ts'
import { type AttributedRecord, attributedRecords } from '../records/attributed-records.ts'
import { type AuditReport, verifyEvidence } from '../records/verify.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { isWithin, type Period, regionNow } from '../replay/when.ts'

/** The content of an audit report. Times are microseconds since 1970, on the Region's clock. */
export type AuditPeriod = Checkpoints &
  Readonly<{
    fromMicros: number
    /** Exclusive. */
    toMicros: number
    madeAtMicros: number
    activity: Activity
    custodyOf: (key: WholeKey) => Custody
    /** The audit records of the HSMs. */
    records: ReadonlyArray<AttributedRecord & Readonly<{ atMicros: number }>>
    /** The result of `hsmlab audit verify` for the whole logs. */
    verified: AuditReport
    /** The findings at the end of the period, or why they could not be evaluated. */
    findings: E.Either<Problem, FindingsReport>
  }>

/** Reads a period, by default from the first record until now. Also signs a checkpoint of each HSM's log. */
export const auditPeriod = async (
  instance: InstanceAddress,
  period: Period,
  progress?: Progress,
): AsyncResult<AuditPeriod> => {
  const cutMicros = Date.now() * 1000
  const signed = await checkpointAudit(instance, progress)
  if (E.isLeft(signed)) return signed
  const { audit, ...checkpoints } = signed.right
  // The verdict and the actions come from the same cut.
  const read = await withAllLogs(instance, async (all) => {
    const logs = withProgress(all, progress)
    const listed = await activityIn(logs, period, ({ kind }) => kind !== 'read')
    if (E.isLeft(listed)) return listed
    const verified = await verifyEvidence(logs, E.right(audit))
    if (E.isLeft(verified)) return verified
    const custodyOf = await custodyIn(all, listed.right.index, listed.right.keys)
    return E.right({ activity: listed.right, custodyOf, verified: verified.right })
  })
  if (E.isLeft(read)) return read
  const { activity, custodyOf, verified } = read.right
  const { span, actions, index } = activity
  const inRegion = (machineMicros: number): number => momentAtMachineTime(index.moves, machineMicros).regionMicros
  const records = attributedRecords(audit.records)
    .map((each) => ({ ...each, atMicros: inRegion(each.record.timeMicros) }))
    .filter(({ atMicros }) => isWithin(span, atMicros))
  // Records that were written while the logs were read are not in the report, so its period must not include them.
  const lastMicros = actions.reduce(
    (end, { atMicros, isMinute, lastMicros = atMicros }) => Math.max(end, isMinute ? atMicros : lastMicros),
    records.at(-1)?.atMicros ?? 0,
  )
  const { toMicros = Math.max(inRegion(cutMicros), lastMicros + 1) } = span
  const { fromMicros = Math.min(records[0]?.atMicros ?? toMicros, actions[0]?.atMicros ?? toMicros) } = span
  const isPast = (span.toMicros ?? Infinity) < regionNow(index.moves)
  const found = await findings(instance, { progress, ...(isPast && { at: { _tag: 'time', atMicros: toMicros - 1 } }) })
  const madeAtMicros = regionNow(index.moves)
  return E.right({
    fromMicros,
    toMicros,
    madeAtMicros,
    activity,
    custodyOf,
    records,
    findings: found,
    verified,
    ...checkpoints,
  })
}
