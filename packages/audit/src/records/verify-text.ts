import { describeAuditFinding } from '@hsmlab/domain/hsm'
import { countText } from '@hsmlab/event-sourcing'
import type { FileDefect, LogRepair } from '@hsmlab/protocol/local'
import { gapNotes } from '../gap-notes.ts'
import { readFromFolderText } from '../replay/broken-text.ts'
import { type AuditVerdict, isIntact } from './verdicts.ts'
import { auditLostTexts, callLossText, hostLossText, logRepairText, repairText } from './loss-text.ts'
import type { AuditReport } from './verify.ts'
import type { FilesVerdict } from './verify-files.ts'
import type { LogVerdict } from './verify-region.ts'

const verdictText = (verdict: AuditVerdict): string => {
  const { hsmId, records, signedUpTo, forgedHeads, findings } = verdict
  const lines = findings.map((finding) => `  ${describeAuditFinding(finding)}`)
  if (forgedHeads > 0) lines.push('  a head is not signed by the HSM')
  const state = isIntact(verdict) ? 'complete and unaltered' : 'NOT INTACT'
  return [`${hsmId}  ${records} records, ${signedUpTo} of them under its signature: ${state}`, ...lines].join('\n')
}

const logText = (
  log: string,
  { records, damage, unread, losses = [], gaps }: LogVerdict,
  repairs: ReadonlyArray<LogRepair>,
): string => {
  const findings = [...(damage === undefined ? [] : [damage]), ...losses.map(callLossText)]
  const details = [...findings, ...gapNotes({ gaps })].join('\n').replaceAll(/^/gm, '  ')
  if (findings.length > 0) return `${log}  NOT INTACT\n${details}`
  if (gaps !== undefined && unread === undefined)
    return `${log}  ${records} records: unaltered, with ${countText(gaps.length, 'gap')}\n${details}`
  const mayLackRecords = repairs.some(
    (each) => each.log === log && (each.lost + each.dropped > 0 || each.isLossUnknown),
  )
  const state = mayLackRecords ? 'unaltered since its repair' : 'complete and unaltered'
  return unread === undefined ? `${log}  ${records} records: ${state}` : `${log}  NOT CHECKED: ${unread}`
}

const REPAIR_HINT = 'Stop hsmlab and restore the current files, or keep the intact records with: hsmlab repair --stop'

/** The `--json` output lists all defects. */
const DEFECTS_LISTED_MAX = 100

const holderText = (defect: FileDefect): string => {
  if ('snapshotId' in defect) return `snapshot ${defect.snapshotId}, block ${defect.block}`
  if ('volumeId' in defect)
    return `volume ${defect.volumeId}, ${defect.block === undefined ? 'its data key' : `block ${defect.block}`}`
  const { bucket, key, versionId, uploadId } = defect
  const which = uploadId === undefined ? versionId && `version ${versionId}` : `upload ${uploadId}`
  // Object keys may contain control characters.
  return [`bucket ${bucket}`, `key ${JSON.stringify(key)}`, ...(which === undefined ? [] : [which])].join(', ')
}

const filesText = (name: string, verdict: FilesVerdict | undefined): ReadonlyArray<string> => {
  if (verdict === undefined || verdict.files === 0) return []
  const { files, unchecked, flaws: defects } = verdict
  const old =
    unchecked === 0
      ? ''
      : `; ${unchecked} of them, written by hsmlab 0.2.0 under other keys than S3's, were checked by size only`
  if (defects.length === 0) return [`${name}  ${countText(files, 'file')}: present and undamaged${old}`]
  const listed = defects
    .slice(0, DEFECTS_LISTED_MAX)
    .map((defect) => `  ${holderText(defect)}: its file is ${defect.is}`)
  const more = defects.length - listed.length
  return [`${name}  NOT INTACT`, ...listed, ...(more === 0 ? [] : [`  … and ${more} more; --json lists them`])]
}

/** The result for each HSM, for each log of the region and for their files, then past repairs of the audit log. */
export const auditReportText = (report: AuditReport): string => {
  const {
    sound: _,
    hsms,
    repairs,
    auditLost,
    auditDamage,
    objects,
    blocks,
    logRepairs = [],
    hostLosses = [],
    unreached = [],
    readFromFolder = [],
    ...verdicts
  } = report
  const withoutHsms =
    auditDamage === undefined ? 'There are no audit records yet.' : `audit  NOT INTACT\n  ${auditDamage}`
  const found = hsms.length === 0 ? [withoutHsms] : hsms.map(verdictText)
  const logs = Object.entries(verdicts).map(([log, verdict]) => logText(log, verdict, logRepairs))
  const files = [...filesText('s3/objects', objects), ...filesText('ebs/blocks', blocks)]
  return [
    ...found,
    ...logs,
    ...(Object.values(verdicts).some(({ needsRepair }) => needsRepair) ? [REPAIR_HINT] : []),
    ...files,
    ...unreached.map(({ log, message }) => `${log}  NOT CHECKED: ${message}`),
    ...readFromFolder.map(readFromFolderText),
    ...repairs.map(repairText),
    ...auditLostTexts(auditLost),
    ...logRepairs.map(logRepairText),
    ...hostLosses.map(hostLossText),
  ].join('\n')
}
