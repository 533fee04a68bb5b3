export type { Action, ActionTotal, Coverage } from './actions/action.ts'
export { type AllActions, allActions } from './actions/all-actions.ts'
export { namedAction } from './actions/hsm-activity.ts'
export { type UserHistory, userHistory } from './actions/user-history.ts'
export { hostLossText, isControllerStopped, lossesInRegion, lossTexts, repairLossText } from './records/loss-text.ts'
export { type AuditPeriod, auditPeriod } from './report/period.ts'
export { auditRecords, followAudit } from './records/records.ts'
export type { AuditSelection } from './records/kept-audit.ts'
export { type AuditVerdict } from './records/verdicts.ts'
export { auditReportText } from './records/verify-text.ts'
export { type AuditReport, verifyAudit } from './records/verify.ts'
export type { FilesVerdict } from './records/verify-files.ts'
export type { LogVerdict } from './records/verify-region.ts'
export type { Change, FieldChange } from './diff/changes.ts'
export { type Diff, replayDiff } from './diff/diff.ts'
export type { StatementChange } from './diff/policy-diff.ts'
export { ciphertextsIn, CONTENT_BYTES_MAX, type ContentCache } from './resources/contents.ts'
export type { EncryptedResource } from './resources/encrypted.ts'
export type { Resource, UserFile } from './resources/resource.ts'
export { resourcesOf, type ResourceState } from './resources/resources.ts'
export { HASHES } from './hashes.ts'
export { type KeyUse, readUses, type UseLoss, type UsesRead } from './keys/uses.ts'
export type { LogSource, Logs } from './logs/log-source.ts'
export { withAllLogs, withLogs } from './open/with-logs.ts'
export { checkProofs } from './provable/check.ts'
export type { CheckResult } from './provable/check-result.ts'
export {
  answerSigning,
  bundleKeyHistory,
  type CheckpointResult,
  type CheckpointedLog,
  exportLogs,
  proveGrowth,
  proveRecord,
} from './provable/signer.ts'
export { gapNotes, periodText } from './gap-notes.ts'
export { parseReference } from './keys/reference.ts'
export type { Proof } from './provable/prove.ts'
export { brokenText, isoTimeText } from './replay/broken-text.ts'
export { type BrokenLog, type Departure, isCurrent } from './replay/departures.ts'
export type { History, ReplayedService, ReplayedCluster, ReplayedHsm } from './replay/history.ts'
export type { StampedKeyChange, KeyEvent } from './key-life/key-event.ts'
export type { KeyLife, KeyStep } from './key-life/key-life.ts'
export type { HistoryPoint } from './replay/history-point.ts'
export { historyAt, keyLife, keyNamed, kmsKeyLife, verifyReplay } from './replay.ts'
export { replayReportText, replaySummary } from './replay/verify-text.ts'
export type { ReplayedState, ReplayReport, ReplayVerdict } from './replay/verify.ts'
export { instanceClock } from './replay/instance-clock.ts'
export { type Period, type RegionClock, regionClock, type TimeExpression } from './replay/when.ts'
export { auditCsv } from './report/audit-csv.ts'
export { actionsCsv, usesAmong } from './report/actions-csv.ts'
export {
  actionTable,
  countedText,
  emptyText,
  isChange,
  lackTexts,
  type Table,
  timeNotes,
  totalTable,
  type View,
} from './report/action-tables.ts'
export { countOf } from './report/counts.ts'
export { clockNotes, spanText, timeText } from './format.ts'
export { custodyTable } from './report/custody-table.ts'
export { dependantTable, keySummary, keyView, notesOf } from './report/key-history-tables.ts'
export { userView } from './report/user-view.ts'
export { keyPage } from './report/key-page.ts'
export { auditPage } from './report/page.ts'
export type { KeyHistory, HistoryDependant, HistoryHsmKey, HistoryKmsKey } from './key-history/history.ts'
export type { Progress } from './logs/progress.ts'
export { keyHistory } from './key-history/key-history.ts'
export { readAccepted, withAccepted } from './findings/accepted.ts'
export type { Acceptance, Evidence, Finding, FindingsReport, Remediation, Subject } from './findings/finding.ts'
export { evaluateNow, findings, type FindingsOptions, type ReadHistory } from './findings/findings.ts'
export { type RuleName, SEVERITIES, type Severity } from './findings/rules.ts'
export { type FindingGroup, findingGroups, groupTexts, subjectNamer } from './findings/overview.ts'
export { findingsSarif } from './findings/sarif.ts'
export { listText, secondText } from './findings/texts.ts'
export { inventoryCycloneDx } from './inventory/cyclonedx.ts'
export { inventory } from './inventory/list-inventory.ts'
export type { Inventory, InventoryKey } from './inventory/inventory.ts'
export { clientSettingsIn } from './findings/client-settings.ts'
export { serviceMacKey } from './logs/service-mac-key.ts'
export { servicesElsewhere } from './logs/out-of-reach.ts'
export { addInstance, addPeriod } from './findings/add-period.ts'
export { instanceResets } from './open/instance-resets.ts'
export { type HasResets, resetNotes, withResetNote } from './open/resets.ts'
export { isHsmUser } from './actions/person.ts'
export { gateOf } from './findings/undecided.ts'
export { registerCopy } from './logs/original-paths.ts'
