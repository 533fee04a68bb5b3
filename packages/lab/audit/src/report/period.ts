import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient, InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import type { JournalState } from '@hsmlab/operator/journal'
import type { LogGap } from '../actions/action.ts'
import { type Activity, activityIn } from '../actions/activity.ts'
import { countSessionKeys } from '../actions/count-session-keys.ts'
import type { FindingsReport } from '../findings/finding.ts'
import { findings } from '../findings/findings.ts'
import { hsmUsers } from '../findings/hsm-users.ts'
import type { Custody } from '../key-history/custody.ts'
import { custodyIn } from '../key-history/custody-in.ts'
import { type Holders, holdersIn } from '../key-history/holders-in.ts'
import type { WholeKey } from '../keys/find-key.ts'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { isAway, isDamage } from '../problem.ts'
import { type Checkpoints, checkpointAudit } from '../provable/signer.ts'
import { type AttributedRecord, attributedRecords } from '../records/attributed-records.ts'
import { derivedAudit } from '../records/derived-audit.ts'
import { evidenceItems } from '../records/evidence-items.ts'
import type { AuditResults } from '../records/kept-audit.ts'
import { type AuditReport, verifyEvidence } from '../records/verify.ts'
import { faultHistoryIn } from '../replay/fault-history.ts'
import { isWithin, type Period, type RegionClock, regionClock, regionNow } from '../replay/when.ts'
import { packRecords } from './packed-records.ts'

export type TimedRecord = AttributedRecord & Readonly<{ atMicros: number }>

type RecordRange = Readonly<{ count: number; first: number; last: number }>

/** The content of an audit report. Times are microseconds since 1970, on the Region's clock. */
export type AuditPeriod = Checkpoints &
  Readonly<{
    fromMicros: number
    /** Exclusive. */
    toMicros: number
    madeAtMicros: number
    /** Every action, for the CSV files. */
    activity: Activity
    /** The actions for the page, in which session keys are counted. */
    summary: Activity
    custodyOf: (key: WholeKey) => Custody
    holders: Holders
    /** The audit records of the HSMs, oldest first. Each iteration unpacks them again. */
    records: Iterable<TimedRecord>
    /** The number of those records for each HSM, with their lowest and highest sequence number. */
    ranges: ReadonlyMap<string, RecordRange>
    /** The result of `hsmlab audit verify` for the whole logs. */
    verified: AuditReport
    /** The operator's log, on the machine's clock. Right `undefined`: the data folder has none. */
    faultHistory: E.Either<Problem, JournalState | undefined>
    clock: RegionClock
    /** The findings at the end of the period, or why they could not be evaluated. */
    findings: E.Either<Problem, FindingsReport>
  }>

/** The operator's gaps in the period of a report. */
export const unobservedIn = ({ verified, fromMicros, toMicros }: AuditPeriod): ReadonlyArray<LogGap> =>
  (verified.operator?.gaps ?? []).filter((gap) => gap.fromMicros < toMicros && gap.toMicros > fromMicros)

/** The actions, the verdict and the findings come from one cut, and share one pass over the HSMs' logs. */
const readPeriod = async (
  instance: InstanceAddress,
  logs: Logs,
  control: ControlClient | undefined,
  audit: AuditResults,
  period: Period,
): AsyncResult<Pick<AuditPeriod, 'activity' | 'custodyOf' | 'holders' | 'verified' | 'findings' | 'faultHistory'>> => {
  const [derived, users, cutMicros] = [derivedAudit(audit), hsmUsers(), Date.now() * 1000]
  const watch: WatchHsms = (hsmId, fact, reference) => {
    derived.watch(hsmId, fact)
    users.watch(hsmId, fact, reference)
  }
  const activity = await activityIn(logs, period, ({ kind }) => kind !== 'read', watch)
  if (E.isLeft(activity)) return activity
  const { index, keys, span, accounts, actions } = activity.right
  const verified = await verifyEvidence(logs, E.right(audit), { pass: { derived, broken: index.broken } })
  if (E.isLeft(verified)) return verified
  const { toMicros = Infinity } = span
  const found = await (toMicros < regionNow(index.moves)
    ? findings(instance, { at: { _tag: 'time', atMicros: toMicros - 1 } }, { logs, control })
    : findings(instance, {}, { logs, control, indexed: { index, users, cutMicros } }))
  const custodyOf = await custodyIn(logs, index, keys)
  const holders = await holdersIn(logs, index, accounts, actions, { span })
  const faultHistory = await faultHistoryIn(logs)
  return E.right({
    activity: activity.right,
    custodyOf,
    holders,
    verified: verified.right,
    findings: found,
    faultHistory,
  })
}

/** A report needs the audit sink's records. Without them, the error names all evidence that is damaged or out of reach. */
const withEvidence = async (instance: InstanceAddress, problem: Problem): Promise<Problem> => {
  if (!isDamage(problem) && !isAway(problem) && problem.code !== 'KeptElsewhere') return problem
  const verified = await withAllLogs(instance, (logs) => verifyEvidence(logs, E.left(problem)))
  if (E.isLeft(verified)) return problem
  const texts = evidenceItems(verified.right).flatMap(({ state, text }) => (state === 'intact' ? [] : text))
  return { ...problem, message: ['No report was written.', ...texts].join('\n') }
}

/** Signs the checkpoints, and packs the records. The chained records are garbage when this function returns. */
const readAudit = async (instance: InstanceAddress, progress?: Progress) => {
  const signed = await checkpointAudit(instance, progress)
  if (E.isLeft(signed)) return signed
  const {
    audit: { records, ...audit },
    ...checkpoints
  } = signed.right
  return E.right({ audit, checkpoints, packed: packRecords(attributedRecords(records)) })
}

const surveyRecords = (records: Iterable<TimedRecord>) => {
  const ranges = new Map<string, RecordRange>()
  let oldestMicros: number | undefined
  let newestMicros = 0
  for (const {
    record: { hsmId, sequence },
    atMicros,
  } of records) {
    const { count = 0, first = sequence, last = sequence } = ranges.get(hsmId) ?? {}
    ranges.set(hsmId, { count: count + 1, first: Math.min(first, sequence), last: Math.max(last, sequence) })
    oldestMicros ??= atMicros
    newestMicros = atMicros
  }
  return { ranges, oldestMicros, newestMicros }
}

/** Reads a period, by default from the first record until now. Also signs a checkpoint of each HSM's log. */
export const auditPeriod = async (
  instance: InstanceAddress,
  period: Period,
  progress?: Progress,
): AsyncResult<AuditPeriod> => {
  const cutMicros = Date.now() * 1000
  const signed = await readAudit(instance, progress)
  if (E.isLeft(signed)) return E.left(await withEvidence(instance, signed.left))
  const { audit, checkpoints, packed } = signed.right
  const read = await withAllLogs(instance, (logs, control) =>
    readPeriod(instance, withProgress(logs, progress), control, audit, period),
  )
  if (E.isLeft(read)) return read
  const { activity } = read.right
  const { span, actions, index } = activity
  const clock = regionClock(index.moves)
  const records = {
    *[Symbol.iterator]() {
      for (const { record, by, about } of packed) {
        const atMicros = clock.fromMachine(record.timeMicros)
        if (isWithin(span, atMicros)) yield { record, by, about, atMicros }
      }
    },
  }
  const { ranges, oldestMicros, newestMicros } = surveyRecords(records)
  // Records that were written while the logs were read are not in the report, so its period must not include them.
  const lastMicros = actions.reduce(
    (end, { atMicros, isMinute, lastMicros = atMicros }) => Math.max(end, isMinute ? atMicros : lastMicros),
    newestMicros,
  )
  const { toMicros = Math.max(clock.fromMachine(cutMicros), lastMicros + 1) } = span
  const { fromMicros = Math.min(oldestMicros ?? toMicros, actions[0]?.atMicros ?? toMicros) } = span
  const summary = {
    ...activity,
    actions: countSessionKeys(index, actions),
    secondLines: countSessionKeys(index, activity.secondLines),
  }
  return E.right({
    fromMicros,
    toMicros,
    madeAtMicros: clock.nowMicros,
    clock,
    records,
    ranges,
    summary,
    ...read.right,
    ...checkpoints,
  })
}
