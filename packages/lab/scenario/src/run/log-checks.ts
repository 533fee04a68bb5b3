import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  type AuditReport,
  compareReplay,
  evidenceItems,
  gapNotes,
  gapSubject,
  isDamage,
  type ReplayReport,
  replayReportText,
  replaySummary,
  verifyAudit,
} from '@hsmlab/audit'
import { countText } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import type { CheckResult, LogChecks, RunGaps } from '../ports/instance.ts'

type Items = ReturnType<typeof evidenceItems>

const unchecked = (found: string): CheckResult => ({ holds: false, isUnchecked: true, found })

const ofProblem = (problem: Problem): CheckResult =>
  isDamage(problem) ? { holds: false, found: problem.message } : unchecked(problem.message)

const silentText = (logs: ReadonlyArray<string>): string => `no service answers for these logs: ${logs.join(', ')}`

/** The findings of damaged or lost evidence, each with the name of its log. The first line of a longer item has counts, which grow. */
const findingsIn = (items: Items): ReadonlyArray<string> =>
  items
    .filter(({ state }) => state === 'damaged' || state === 'lost')
    .flatMap(({ text }) => {
      const [first = '', ...details] = text.split('\n')
      return details.length === 0 ? first : details.map((line) => `${first.split(' ')[0]}: ${line.trim()}`)
    })

/** Evaluates the result of `audit verify`. `before`: its items at the start of the run. */
export const auditResult = (report: AuditReport, before: Items): CheckResult => {
  const items = evidenceItems(report)
  const old = new Set(findingsIn(before))
  // A fault may destroy an HSM's storage. The promise is that its audit records survive in the audit sink.
  const current = items.filter(({ isOfFormerHsm }) => isOfFormerHsm !== true)
  const findings = findingsIn(current)
  const added = findings.filter((finding) => !old.has(finding))
  if (added.length > 0) return { holds: false, found: added.join('\n') }
  const unread = current.filter(({ state }) => state === 'unchecked').map(({ text }) => text)
  if (unread.length > 0) return unchecked(unread.join('\n'))
  // Without the audit sink, the newest records of the HSMs are compared with nothing.
  if (report.readFromFolder?.includes('audit') === true) return unchecked(silentText(['audit']))
  const [hsms, former] = [report.hsms.length, items.length - current.length]
  if (findings.length > 0)
    return {
      holds: true,
      found: `this run added no damage to ${countText(findings.length, 'earlier finding')}. See: hsmlab audit verify`,
    }
  const found =
    former === 0
      ? `the logs of ${countText(hsms, 'HSM')} are complete and unaltered`
      : `the audit sink's records of ${countText(hsms, 'HSM')} are unaltered; ${former} of them left the cluster with a damaged log or uncollected records`
  return { holds: true, found }
}

const gapNotesIn = (items: Items): ReadonlyArray<string> => items.flatMap(gapNotes)

/**
 * Compares the gaps before and after a run. Their times cannot select them, because a run may change the clocks. A log that was unread at
 * either time has no known new gaps.
 */
export const runGaps = (before: E.Either<Problem, Items>, after: E.Either<Problem, Items>): RunGaps => {
  if (E.isLeft(before)) return { notes: [], unread: before.left.message }
  if (E.isLeft(after)) return { notes: [], unread: after.left.message }
  const unread = new Set(
    [...before.right, ...after.right].flatMap(({ state, log }) => (state === 'unchecked' ? (log ?? []) : [])),
  )
  const old = new Set(gapNotesIn(before.right))
  const added = after.right
    .flatMap(({ log = '', gaps = [] }) => (unread.has(log) ? [] : gaps))
    .filter((gap) => !gapNotes({ gaps: [gap] }).some((note) => old.has(note)))
  return {
    notes: gapNotes({ gaps: added }),
    ...(added.length > 0 && { subjects: [...new Set(added.map(({ log }) => gapSubject(log)))] }),
    ...(unread.size > 0 && { unread: `These logs were out of reach: ${[...unread].join(', ')}` }),
  }
}

const brokenLogs = ({ logs }: ReplayReport): ReadonlyArray<string> =>
  logs.flatMap((verdict) => (verdict.state === 'broken' && isDamage(verdict) ? verdict.log : []))

/** Evaluates the comparison of replay and live state. `before`: the logs that were broken at the start of the run. */
export const replayResult = (report: ReplayReport, before: ReadonlyArray<string>): CheckResult => {
  const { logs, readFromFolder = [] } = report
  const broken = brokenLogs(report)
  if (logs.some(({ state }) => state === 'different') || broken.some((log) => !before.includes(log)))
    return { holds: false, found: `${replayReportText(report)}\n${replaySummary(report)}` }
  if (broken.length > 0) return unchecked(`these logs were damaged before the run: ${broken.join(', ')}`)
  const silent = new Set([...readFromFolder, ...logs.filter(({ state }) => state === 'broken').map(({ log }) => log)])
  if (silent.size > 0) return unchecked(silentText([...silent]))
  return report.compared ? { holds: true, found: replaySummary(report) } : unchecked(replaySummary(report))
}

/** Notes the damage that the logs have now, so that the checks at the end do not blame the run for it. */
export const logChecks = async (address: InstanceAddress): Promise<LogChecks> => {
  const before = E.map(evidenceItems)(await verifyAudit(address))
  const items = E.isRight(before) ? before.right : []
  const replay = findingsIn(items).length === 0 ? undefined : await compareReplay(address)
  const broken = replay !== undefined && E.isRight(replay) ? brokenLogs(replay.right) : []
  return {
    audit: async () => {
      const after = await verifyAudit(address)
      return {
        audit: E.isLeft(after) ? ofProblem(after.left) : auditResult(after.right, items),
        gaps: runGaps(before, E.map(evidenceItems)(after)),
      }
    },
    replay: async () =>
      E.match(ofProblem, (report: ReplayReport) => replayResult(report, broken))(await compareReplay(address)),
  }
}
