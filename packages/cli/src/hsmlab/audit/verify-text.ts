import { describeAuditFinding } from '@hsmlab/domain/hsm'
import { type AuditReport, type AuditVerdict, isSound, type LogVerdict } from '@hsmlab/inspect'
import { auditDamageText, type AuditRepair, LOGS_OF_REGION } from '@hsmlab/protocol/local'

const verdictText = (verdict: AuditVerdict): string => {
  const { hsmId, records, signedUpTo, forgedHeads, findings } = verdict
  const lines = findings.map((finding) => `  ${describeAuditFinding(finding)}`)
  if (forgedHeads > 0) lines.push('  a head does not bear the signature of the HSM')
  const state = isSound(verdict) ? 'complete and unaltered' : 'NOT SOUND'
  return [`${hsmId}  ${records} records, ${signedUpTo} of them under its signature: ${state}`, ...lines].join('\n')
}

const logText = (log: string, { records, damage, unread }: LogVerdict): string => {
  if (unread !== undefined) return `${log}  not checked: ${unread}`
  return damage === undefined ? `${log}  ${records} records: complete and unaltered` : `${log}  NOT SOUND\n  ${damage}`
}

const repairText = (repair: AuditRepair): string => {
  const { atMicros, why, keptIn } = repair
  const at = new Date(Math.floor(atMicros / 1000)).toISOString()
  return [
    `The audit log was damaged and made anew at ${at}. ${why}`,
    `  Damaged: ${auditDamageText(repair)}. The HSMs were asked again.`,
    `  The damaged log is kept in ${keptIn}`,
  ].join('\n')
}

/** The result for each HSM and for each log of the region, then past repairs of the audit log. */
export const auditReportText = ({ hsms, repairs, ...report }: AuditReport): string => {
  const found = hsms.length === 0 ? ['There are no audit records yet.'] : hsms.map(verdictText)
  const logs = LOGS_OF_REGION.flatMap((log) => (report[log] === undefined ? [] : [logText(log, report[log])]))
  return [...found, ...logs, ...repairs.map(repairText)].join('\n')
}
