import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, isRemote } from '@hsmlab/adapter-node/local'
import type { AsyncResult, HistoryMethods, ResultOf } from '@hsmlab/protocol/local'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { isAway, isDamage } from '../problem.ts'
import { checkedTexts, evidenceItems, worstState } from './evidence-items.ts'
import { type CheckedAudit, checkedAudit, withVerdicts } from './kept-audit.ts'
import { storedAudit } from './stored-audit.ts'
import { verifyEvidence } from './verify.ts'

/** `lines` has the problems, or what was checked if there are none. */
export type EvidenceSummary = ResultOf<HistoryMethods['evidence']>

/** The log of an unreachable audit sink is read from the data folder, if it is there. */
const auditFrom = async (instance: InstanceAddress, progress?: Progress): AsyncResult<CheckedAudit> => {
  const audit = await checkedAudit(instance, progress)
  if (E.isRight(audit) || !isAway(audit.left) || isRemote(instance)) return audit
  const stored = E.map(withVerdicts)(await storedAudit(instance, progress))
  return E.isRight(stored) || isDamage(stored.left) ? stored : audit
}

/** The summary of `verifyEvidence`, for a view with a result of its own. Fails if the instance cannot be read at all. */
export const checkEvidence = async (instance: InstanceAddress, progress?: Progress): AsyncResult<EvidenceSummary> => {
  const audit = await auditFrom(instance, progress)
  const report = await withAllLogs(instance, (logs) => verifyEvidence(withProgress(logs, progress), audit))
  if (E.isLeft(report)) return report
  const items = evidenceItems(report.right)
  const lines = items.flatMap(({ state, text, gaps }) => (state !== 'intact' || gaps !== undefined ? text : []))
  return E.right({
    state: worstState(items),
    lines: [...lines, ...(report.right.sound ? checkedTexts(report.right) : [])],
  })
}
