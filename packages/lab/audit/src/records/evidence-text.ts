import { countText, groupedCountText } from '@hsmlab/base'
import type { LogGap } from '../actions/action.ts'
import { timeText } from '../format.ts'
import { gapLines } from '../gap-notes.ts'
import { NO_FAULT_RECORD } from '../replay/fault-history.ts'
import { type EvidenceItem, evidenceItems, type EvidenceKind } from './evidence-items.ts'
import type { AuditReport } from './verify.ts'

/** A screen lists this many of the latest gaps for each cause. */
const GAPS_LISTED_MAX = 3

const OLDER_COPY =
  'An older copy of the data folder, or of a part of it, can pass this check too. To detect such a swap, keep a signed checkpoint elsewhere: hsmlab audit checkpoint --help'

const KINDS: Readonly<Record<EvidenceKind, readonly [title: string, unit: string]>> = {
  hsm: ['Audit logs of HSMs', 'record'],
  service: ['Logs of services', 'record'],
  backups: ['Backups of clusters', 'backup'],
  files: ['S3 and EBS data', 'file'],
}

/** Formats rows of a title and a count, in two columns. */
export const countRows = (heading: string, rows: ReadonlyArray<readonly [string, string]>): ReadonlyArray<string> => {
  const width = Math.max(...rows.map(([title]) => title.length))
  return rows.length === 0
    ? []
    : [[heading, ...rows.map(([title, count]) => `${title.padEnd(width)}  ${count}`)].join('\n  ')]
}

const unalteredRows = (items: ReadonlyArray<EvidenceItem>): ReadonlyArray<readonly [string, string]> =>
  Object.entries(KINDS).flatMap(([kind, [title, unit]]) => {
    const counts = items.flatMap(({ unaltered }) => (unaltered?.kind === kind ? unaltered.count : []))
    const total = groupedCountText(
      counts.reduce((sum, count) => sum + count, 0),
      unit,
    )
    return counts.length === 0
      ? []
      : [[title, unit === 'record' ? `${total} in ${countText(counts.length, 'log')}` : total]]
  })

const sumOf = ({ hsmLogs }: AuditReport, name: 'records' | 'uncollected'): number =>
  hsmLogs.reduce((total, each) => total + each[name], 0)

/** What a pass does not cover. */
const limitTexts = (report: AuditReport): ReadonlyArray<string> => {
  const { repairs, openFiles, operator } = report
  const uncollected = sumOf(report, 'uncollected')
  return [
    ...(uncollected === 0
      ? []
      : [`Not compared: ${countText(uncollected, 'audit record')} that the audit sink has not collected.`]),
    ...(repairs.length === 0 ? [] : ["The rebuilt audit log cannot reveal an earlier rollback of an HSM's log."]),
    ...(openFiles?.unread.length
      ? [`Read only through the running services, and not from files: ${openFiles.unread.join(', ')}.`]
      : []),
    ...(operator === undefined ? [NO_FAULT_RECORD] : []),
    ...(operator?.stoppedMicros === undefined
      ? []
      : [
          `The record of faults and outages ends at ${timeText(operator.stoppedMicros)} (UTC), when hsmlab stopped recording.`,
        ]),
    OLDER_COPY,
  ]
}

/** The evidence of a pass, and its limits. */
export const checkedTexts = (report: AuditReport): ReadonlyArray<string> => {
  const { hsmLogs, backups } = report
  const ofBackups = 'checked' in backups ? `, and ${countText(backups.checked, 'backup')}` : ''
  return [
    `Checked: the hash chain, MACs and end of each log${ofBackups}.`,
    `Checked: the ${hsmLogs.length === 1 ? 'log' : 'logs'} of ${countText(hsmLogs.length, 'HSM')} (${countText(sumOf(report, 'records'), 'event')}), against the controller's history and the audit sink's signed records.`,
    ...limitTexts(report),
  ]
}

const gapsIn = (items: ReadonlyArray<EvidenceItem>): ReadonlyArray<LogGap> =>
  items.flatMap(({ unaltered, gaps = [] }) => (unaltered === undefined ? [] : gaps))

/** The items that a count cannot replace: problems, and notes. */
export const listedTexts = (report: AuditReport): ReadonlyArray<string> =>
  evidenceItems(report).flatMap(({ unaltered, text }) => (unaltered === undefined ? text : []))

/** The verdict on all the evidence, in one sentence. `hasResets`: a reset has discarded a part of the history. */
export const evidenceVerdict = (report: AuditReport, hasResets = false): string => {
  const items = evidenceItems(report)
  const has = (wanted: EvidenceItem['state']): boolean => items.some(({ state }) => state === wanted)
  const unchecked = has('unchecked') ? ' Some of the evidence was NOT CHECKED.' : ''
  if (has('damaged')) return `NOT INTACT: records or files were changed, removed or damaged.${unchecked}`
  if (has('lost')) return `NOT INTACT: hsmlab has recorded a loss of records, or a repair.${unchecked}`
  if (has('unchecked')) return 'NOT CHECKED: some of the evidence could not be read. The rest is unaltered.'
  const [gaps, apart] = [gapsIn(items).length, hasResets ? 'apart from what a reset has discarded, ' : '']
  return gaps === 0
    ? `INTACT: ${apart}no record was changed or lost.`
    : `UNALTERED, WITH ${countText(gaps, 'gap').toUpperCase()}: ${apart}no record was changed, and no change to a key or user is missing.`
}

/** The paragraphs of a screen that follow its counts: gaps, problems, and the limits of a pass. */
const evidenceParagraphs = (report: AuditReport): ReadonlyArray<string> =>
  [
    gapLines(gapsIn(evidenceItems(report)), GAPS_LISTED_MAX),
    listedTexts(report),
    report.sound ? limitTexts(report) : [],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))

/** The output of `hsmlab audit verify` before its verdict. `isBrief`: unaltered logs and files are only counted. */
export const auditReportText = (report: AuditReport, isBrief = false): string => {
  const items = evidenceItems(report)
  return isBrief
    ? [...countRows('Checked, and unaltered', unalteredRows(items)), ...evidenceParagraphs(report)].join('\n\n')
    : [...items.map(({ text }) => text), ...(report.sound ? checkedTexts(report) : [])].join('\n')
}
