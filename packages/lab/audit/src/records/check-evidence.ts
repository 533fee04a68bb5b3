import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, isRemote } from '@hsmlab/adapter-node/local'
import type { AsyncResult, HistoryMethods, ResultOf } from '@hsmlab/operator-api'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { isAway, isDamage } from '../problem.ts'
import { evidenceItems, worstState } from './evidence-items.ts'
import { checkedTexts, evidenceVerdict } from './evidence-text.ts'
import { type CheckedAudit, checkedAudit, withVerdicts } from './kept-audit.ts'
import { storedAudit } from './stored-audit.ts'
import { type AuditReport, verifyEvidence } from './verify.ts'

/** `lines` has the problems, or what was checked if there are none. */
export type EvidenceSummary = ResultOf<HistoryMethods['evidence']>

/** The log of an unreachable audit sink is read from the data folder, if it is there. */
const auditFrom = async (instance: InstanceAddress, progress?: Progress): AsyncResult<CheckedAudit> => {
  const audit = await checkedAudit(instance, progress)
  if (E.isRight(audit) || !isAway(audit.left) || isRemote(instance)) return audit
  const stored = E.map(withVerdicts)(await storedAudit(instance, progress))
  return E.isRight(stored) || isDamage(stored.left) ? stored : audit
}

/** The result of `verifyEvidence`, for a view with a result of its own. Fails if the instance cannot be read at all. */
export const readEvidence = async (instance: InstanceAddress, progress?: Progress): AsyncResult<AuditReport> => {
  const audit = await auditFrom(instance, progress)
  return withAllLogs(instance, (logs) => verifyEvidence(withProgress(logs, progress), audit))
}

export const evidenceSummary = (report: AuditReport): EvidenceSummary => {
  const items = evidenceItems(report)
  const lines = items.flatMap(({ state, text, gaps }) => (state !== 'intact' || gaps !== undefined ? text : []))
  return {
    state: worstState(items),
    verdict: evidenceVerdict(report),
    lines: [...lines, ...(report.sound ? checkedTexts(report) : [])],
  }
}

/** The summary of `readEvidence`. */
export const checkEvidence = async (instance: InstanceAddress, progress?: Progress): AsyncResult<EvidenceSummary> =>
  E.map(evidenceSummary)(await readEvidence(instance, progress))
