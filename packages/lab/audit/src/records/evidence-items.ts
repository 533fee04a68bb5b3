import { countText } from '@hsmlab/base'
import { describeAuditFinding } from '@hsmlab/domain/hsm'
import { type FileDefect, type LogRepair, OPERATOR_LOG } from '@hsmlab/operator-api'
import { gapNotes } from '../gap-notes.ts'
import { isUnusedAwsLog, isUsesLog, SINK_LOG } from '../logs/log-identity.ts'
import { unlessBackup } from '../logs/original-paths.ts'
import { readFromFolderText } from '../replay/broken-text.ts'
import { auditLostTexts, callLossText, hostLossText, logRepairText, repairText } from './loss-text.ts'
import type { AuditVerdict } from './verdicts.ts'
import type { AuditReport } from './verify.ts'
import type { FilesVerdict } from './verify-files.ts'
import type { LogVerdict } from './verify-region.ts'

/** `lost`: records are missing, and hsmlab has recorded why, as at a repair. `damaged`: nothing explains the missing or altered data. */
export type EvidenceState = 'intact' | 'lost' | 'unchecked' | 'damaged'

export type EvidenceKind = 'hsm' | 'service' | 'backups' | 'files'

/**
 * The result for one log, or a note. `isOfFormerHsm`: only the own log of an HSM that has left its cluster is affected. `log` names a log
 * that can have `gaps`. `unaltered` counts the records, backups or files of an item that has nothing else to report than its gaps.
 */
export type EvidenceItem = Readonly<{
  state: EvidenceState
  text: string
  isOfFormerHsm?: boolean
  log?: string
  gaps?: LogVerdict['gaps']
  unaltered?: Readonly<{ kind: EvidenceKind; count: number }>
}>

type Results = Omit<AuditReport, 'sound'> & Partial<Pick<AuditReport, 'sound'>>

const STATE_TEXTS: Readonly<Record<EvidenceState, string>> = {
  intact: 'complete and unaltered',
  lost: 'NOT INTACT',
  unchecked: 'NOT CHECKED',
  damaged: 'NOT INTACT',
}

/** The most severe of the states. */
export const worstState = (items: ReadonlyArray<EvidenceItem>): EvidenceState =>
  (['damaged', 'unchecked', 'lost'] as const).find((each) => items.some(({ state }) => state === each)) ?? 'intact'

const itemsOf = (state: EvidenceState, texts: ReadonlyArray<string | undefined>): ReadonlyArray<EvidenceItem> =>
  texts.flatMap((text) => (text === undefined ? [] : { state, text }))

const isSinkRead = ({ auditDamage, unreached = [] }: Results): boolean =>
  auditDamage === undefined && unreached.every(({ log }) => log !== SINK_LOG)

const fileDamageOf = ({ openFiles }: Results, log: string): string | undefined => {
  const found = openFiles?.damaged.find((each) => each.log === log)
  return found && `${found.message} The running service still has this data, and may lose it when it stops.`
}

/** `items`, unless the files of the store are damaged. */
const withFiles = (
  report: Results,
  log: string,
  ...items: ReadonlyArray<EvidenceItem>
): ReadonlyArray<EvidenceItem> => {
  const damage = fileDamageOf(report, log)
  return damage === undefined ? items : [{ state: 'damaged', text: `${log}  NOT INTACT\n  ${damage}` }]
}

/** The problems of one HSM, in the audit sink's records and in its own log. */
export const hsmProblems = (report: Results, hsmId: string): ReadonlyArray<EvidenceItem> => {
  const { hsms, hsmLogs, repairs } = report
  const { findings = [], forgedHeads = 0 } = hsms.find((each) => each.hsmId === hsmId) ?? {}
  const own = hsmLogs.filter((each) => each.hsmId === hsmId)
  const isExplained = repairs.length > 0 || own.some(({ isLossRecorded }) => isLossRecorded)
  return [
    ...itemsOf(isExplained ? 'lost' : 'damaged', findings.map(describeAuditFinding)),
    ...itemsOf('damaged', forgedHeads > 0 ? ['a head is not signed by the HSM'] : []),
    ...itemsOf('damaged', own.length > 1 ? ['The folders of several zones have a log of this HSM.'] : []),
    ...itemsOf('damaged', [fileDamageOf(report, hsmId)]),
    ...itemsOf('unchecked', own.length === 0 ? ["The HSM's own log is out of reach."] : []),
    ...own.flatMap(({ damage, unread, isLossRecorded, hasLeft: isOfFormerHsm = false }) => [
      ...itemsOf(isLossRecorded ? 'lost' : 'damaged', [damage]).map((item) => ({ ...item, isOfFormerHsm })),
      ...itemsOf('unchecked', [unread]),
    ]),
    ...(isSinkRead(report) ? own : []).flatMap(
      ({ uncollected, uncollectedSince: since }): ReadonlyArray<EvidenceItem> => {
        const text = `The audit sink had not collected its last ${countText(uncollected, 'audit record')} before its ${since}. Its own log has the events: hsmlab events --all --log ${hsmId}`
        // A crash can always take the HSM's last batch with it.
        return since === undefined ? [] : [{ state: 'lost', text, isOfFormerHsm: since === 'replacement' }]
      },
    ),
  ]
}

/** The result for one HSM in a few words. An HSM whose newest records the sink still lacks is not called complete. */
export const hsmStateText = (report: Results, hsmId: string): string => {
  const state = worstState(hsmProblems(report, hsmId))
  const { uncollected = 0, isOfRemovedClone } = report.hsmLogs.find((each) => each.hsmId === hsmId) ?? {}
  const lag = `unaltered, with ${countText(uncollected, 'newer record')} not collected`
  return `${state === 'intact' && uncollected > 0 ? lag : STATE_TEXTS[state]}${isOfRemovedClone ? ' (temporary clone of a restore)' : ''}`
}

/** An HSM signs its log in batches, so its newest records may still lack a signature. */
const signedText = ({ records, signedUpTo }: AuditVerdict): string =>
  signedUpTo >= records
    ? `${countText(records, 'record')}, signed by the HSM`
    : `${countText(records, 'record')}, of which the HSM has signed ${signedUpTo} so far`

const hsmItems = (report: Results): ReadonlyArray<EvidenceItem> => {
  const { hsms, hsmLogs } = report
  return [...new Set([...hsms, ...hsmLogs].map(({ hsmId }) => hsmId))].sort().flatMap((hsmId): EvidenceItem | [] => {
    const problems = hsmProblems(report, hsmId)
    const kept = hsms.find((each) => each.hsmId === hsmId)
    if (kept === undefined && problems.length === 0) return []
    const state = worstState(problems)
    const counts = kept === undefined ? '' : `${signedText(kept)}: `
    const text = [`${hsmId}  ${counts}${hsmStateText(report, hsmId)}`, ...problems.map((each) => each.text)].join(
      '\n  ',
    )
    return problems.length === 0
      ? { state, text, unaltered: { kind: 'hsm', count: kept?.records ?? 0 } }
      : { state, text, isOfFormerHsm: problems.every((each) => each.isOfFormerHsm) }
  })
}

/** An HSM stores a wrap before a client proxy can count it. The counts therefore reveal a hidden export without the audit sink. */
const wrapItems = (
  { hsmLogs, unreached, hostLosses }: Results,
  others: ReadonlyArray<LogVerdict>,
): ReadonlyArray<EvidenceItem> => {
  const sum = (logs: ReadonlyArray<Pick<LogVerdict, 'wraps'>>): number =>
    logs.reduce((total, { wraps = 0 }) => total + wraps, 0)
  const hasAllLogs = unreached === undefined && hsmLogs.every(({ damage, unread }) => (damage ?? unread) === undefined)
  if (!hasAllLogs || sum(others) <= sum(hsmLogs)) return []
  const text = `exports  NOT INTACT\n  Clients have received ${countText(sum(others), 'wrapped key')}, but the HSMs' logs have only ${sum(hsmLogs)}. One of these logs was rolled back.`
  return [{ state: hostLosses === undefined ? 'damaged' : 'lost', text }]
}

const backupsItem = (backups: AuditReport['backups']): EvidenceItem => {
  if ('unread' in backups) return { state: 'unchecked', text: `backups  NOT CHECKED: ${backups.unread}` }
  const { checked, damaged } = backups
  if (damaged.length === 0)
    return {
      state: 'intact',
      text: `backups  ${countText(checked, 'backup')}: present and undamaged`,
      unaltered: { kind: 'backups', count: checked },
    }
  const lines = damaged.map(
    (backupId) => `${backupId} is missing or altered in controller/backups, and cannot be restored.`,
  )
  return { state: 'damaged', text: ['backups  NOT INTACT', ...lines].join('\n  ') }
}

/** The logs of key uses and of the operator report their own losses as `damage`. */
const logState = (log: string, { damage, needsRepair, unread, losses }: LogVerdict): EvidenceState => {
  if (damage !== undefined) return (isUsesLog(log) || log === OPERATOR_LOG) && needsRepair !== true ? 'lost' : 'damaged'
  if (unread !== undefined) return 'unchecked'
  return losses === undefined ? 'intact' : 'lost'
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
    return `${log}  ${countText(records, 'record')}: unaltered, with ${countText(gaps.length, 'gap')}\n${details}`
  const mayLackRecords = repairs.some(
    (each) => each.log === log && (each.lost + each.dropped > 0 || each.isLossUnknown),
  )
  const state = mayLackRecords ? 'unaltered since its repair' : 'complete and unaltered'
  return unread === undefined ? `${log}  ${countText(records, 'record')}: ${state}` : `${log}  NOT CHECKED: ${unread}`
}

/** An AWS service that was never used has no item. A repair can empty a log too, so a repaired log keeps its item. */
const logItems = (log: string, verdict: LogVerdict, repairs: ReadonlyArray<LogRepair>): ReadonlyArray<EvidenceItem> => {
  const { records, gaps } = verdict
  const state = logState(log, verdict)
  const isClean = state === 'intact' && gaps === undefined && repairs.every((each) => each.log !== log)
  if (isClean && isUnusedAwsLog(log, records)) return []
  const item = { state, text: logText(log, verdict, repairs), log, gaps }
  return [state === 'intact' ? { ...item, unaltered: { kind: 'service', count: records } } : item]
}

const REPAIR_HINT = 'Stop hsmlab and restore the current files, or keep the intact records with: hsmlab repair --stop'

const RESTORE_HINT =
  "The logs of HSMs and the backups cannot be repaired: restore them from a copy. For the audit sink's records: hsmlab audit show"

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

const filesItems = (name: string, verdict: FilesVerdict | undefined): ReadonlyArray<EvidenceItem> =>
  itemsOf(verdict?.flaws.length ? 'damaged' : 'intact', filesText(name, verdict)).map((item) =>
    item.state === 'intact' && verdict?.unchecked === 0
      ? { ...item, unaltered: { kind: 'files', count: verdict.files } }
      : item,
  )

/** The result for each HSM, the backups, each other log and its files, and then the past losses. The verdict follows from their states. */
export const evidenceItems = (report: Results): ReadonlyArray<EvidenceItem> => {
  const {
    sound: _,
    hsms,
    hsmLogs,
    backups,
    isHostDataLost,
    openFiles: _files,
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
  const needsCopy = hsmLogs.some(({ damage }) => damage !== undefined) || backupsItem(backups).state === 'damaged'
  return [
    ...itemsOf('damaged', [auditDamage && `${SINK_LOG}  NOT INTACT\n  ${auditDamage}`]),
    ...itemsOf('intact', hsms.length === 0 && isSinkRead(report) ? ['There are no audit records yet.'] : []),
    ...hsmItems(report),
    ...wrapItems(report, Object.values(verdicts)),
    ...withFiles(report, SINK_LOG),
    ...withFiles(report, 'backups', backupsItem(backups)),
    ...(verdicts.controller === undefined ? withFiles(report, 'controller') : []),
    ...Object.entries(verdicts).flatMap(([log, verdict]) =>
      withFiles(report, log, ...logItems(log, verdict, logRepairs)),
    ),
    ...itemsOf(
      'intact',
      Object.values(verdicts).some(({ needsRepair }) => needsRepair) ? [unlessBackup(REPAIR_HINT)] : [],
    ),
    ...filesItems('s3/objects', objects),
    ...filesItems('ebs/blocks', blocks),
    ...unreached.map(
      ({ log, message }) => ({ state: 'unchecked', log, text: `${log}  NOT CHECKED: ${message}` }) as const,
    ),
    ...itemsOf('intact', [
      ...(needsCopy ? [RESTORE_HINT] : []),
      ...readFromFolder.map(readFromFolderText),
      ...repairs.map(repairText),
    ]),
    ...itemsOf('lost', [...auditLostTexts(auditLost), ...logRepairs.map(logRepairText)]),
    ...itemsOf(isHostDataLost ? 'lost' : 'intact', hostLosses.map(hostLossText)),
  ]
}
