export type { Action, ActionTotal, Coverage } from './actions/action.ts'
export type { ActionPage } from './search/action-page.ts'
export type { KeyPage } from './search/key-page.ts'
export type { ListPage } from './search/list-page.ts'
export { searchActions, searchKeys } from './search/search-actions.ts'
export { type UserHistory, userHistory } from './key-history/user-history.ts'
export { hostLossText, isControllerStopped, lossesInRegion, lossTexts, repairLossText } from './records/loss-text.ts'
export { type AuditPeriod, auditPeriod, unobservedIn } from './report/period.ts'
export { auditClockGaps, auditRecords, followAudit } from './records/records.ts'
export type { AuditSelection } from './records/kept-audit.ts'
export { type AuditVerdict } from './records/verdicts.ts'
export { briefReplayText } from './records/brief-replay.ts'
export { evidenceItems } from './records/evidence-items.ts'
export { auditReportText, evidenceVerdict } from './records/evidence-text.ts'
export { checkEvidence } from './records/check-evidence.ts'
export { isAway, isDamage } from './problem.ts'
export { type AuditReport, verifyAudit } from './records/verify.ts'
export { findMissingData, type MissingData } from './records/missing-data.ts'
export type { FilesVerdict } from './records/verify-files.ts'
export type { LogVerdict } from './records/verify-region.ts'
export type { Change, FieldChange } from './diff/changes.ts'
export { type Diff, replayDiff } from './diff/diff.ts'
export type { ClusterContents, HsmDifference } from './diff/cluster-contents.ts'
export { type ReplayedInstance, stateAt } from './diff/state-at.ts'
export { findPoint, findReference, type TypedPoint } from './events/find-point.ts'
export { type Cursor, cursorText, looksLikeCursor, parseCursor, START } from './events/cursor.ts'
export { eventFeed } from './events/event-feed.ts'
export { eventJson } from './events/event-json.ts'
export { followedInstance, followEvents } from './events/follow-events.ts'
export { EVENT_LINES } from './events/lines/all-lines.ts'
export { isHandleName } from './events/lines/line.ts'
export { listEvents } from './events/list-events.ts'
export { type ListedEvent, namedKeyText } from './events/listed-event.ts'
export type { EventOutput } from './events/event-reader.ts'
export { type EventFilter, hidesRoutine } from './events/selection.ts'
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
export { gapNotes, gapSubject, periodText } from './gap-notes.ts'
export type { ExplainedSearch } from './keys/explain-searches.ts'
export { searchCauses } from './keys/search-causes.ts'
export { parseReference } from './keys/reference.ts'
export type { Proof } from './provable/prove.ts'
export { incompleteTexts, isoTimeText } from './replay/broken-text.ts'
export { type BrokenLog, type Departure, failsView } from './replay/departures.ts'
export type { History, ReplayedService, ReplayedCluster, ReplayedHsm } from './replay/history.ts'
export { type KeyEventText, keyEventText, supersededText } from './key-life/key-event-text.ts'
export type { KeyEvent } from './key-life/key-event.ts'
export type { KeyLife, KeyStep } from './key-life/key-life.ts'
export { type HistoryPoint, pointText } from './replay/history-point.ts'
export {
  compareReplay,
  deletedKeyLabels,
  historyAt,
  type KeyIdentity,
  keyLife,
  keyNamed,
  kmsKeyLife,
  verifyReplay,
} from './replay.ts'
export { replayReportText, replaySummary, replayVerdict } from './replay/verify-text.ts'
export type { ReplayedState, ReplayReport, ReplayVerdict } from './replay/verify.ts'
export { instanceClock } from './replay/instance-clock.ts'
export { type Period, type RegionClock, regionClock, type TimeExpression } from './replay/when.ts'
export { auditCsv } from './report/audit-csv.ts'
export { actionsCsv, holdersAmong, usesAmong } from './report/actions-csv.ts'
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
export { accessTable, usableKeysTable } from './report/access-table.ts'
export { custodyTable } from './report/custody-table.ts'
export { dependantTable, keySummary, keyView, notesOf } from './report/key-history-tables.ts'
export { userView } from './report/user-view.ts'
export { keyPage } from './report/key-page.ts'
export { contradictions } from './report/logs-section.ts'
export { auditPage } from './report/page.ts'
export type { KeyHistory, HistoryDependant, HistoryHsmKey, HistoryKmsKey } from './key-history/history.ts'
export type { Progress } from './logs/progress.ts'
export { keyHistory } from './key-history/key-history.ts'
export { readAccepted, withAccepted } from './findings/accepted.ts'
export type { Acceptance, Evidence, Finding, FindingsReport, Remediation, Subject } from './findings/finding.ts'
export { evaluateNow, findings, type FindingsOptions, type ReadHistory } from './findings/findings.ts'
export { RULE_NAMES, type RuleName, SEVERITIES, type Severity } from './findings/rules.ts'
export { type FindingGroup, findingGroups, groupTexts, subjectNamer } from './findings/overview.ts'
export { findingsSarif } from './findings/sarif.ts'
export { listText, secondText } from './findings/texts.ts'
export { inventoryCycloneDx } from './inventory/cyclonedx.ts'
export { inventory } from './inventory/list-inventory.ts'
export type { Inventory, InventoryKey } from './inventory/inventory.ts'
export { clientSettingsIn } from './findings/client-settings.ts'
export { hasOperatorLog } from './logs/stored-logs.ts'
export type { Disruptions } from './replay/fault-history.ts'
export { serviceMacKey } from './logs/service-mac-key.ts'
export { foreignKeysProblem } from './logs/foreign-keys.ts'
export { unlessBackup } from './logs/original-paths.ts'
export { isUnusedAwsLog } from './logs/log-identity.ts'
export { logsOf } from './logs/log-names.ts'
export { servicesElsewhere } from './logs/out-of-reach.ts'
export { addInstance, addPeriod } from './findings/add-period.ts'
export { instanceResets } from './open/instance-resets.ts'
export { type HasResets, resetNotes, withResetNote } from './open/resets.ts'
export { isHsmUser } from './actions/person.ts'
export { gateOf } from './findings/undecided.ts'
export { registerCopy } from './logs/original-paths.ts'
export { activeClusters, isLiving, obstacleOf } from './backups/choose-backup.ts'
export { type BackupComparison, compareBackup } from './backups/compare-backup.ts'
export { backupContents } from './backups/all-contents.ts'
export { lastContents } from './backups/last-contents.ts'
export { changesBetween } from './diff/changes.ts'
export {
  type BackupList,
  controlPlaneOf,
  listBackups,
  liveStatesOf,
  type ListedBackup,
} from './backups/list-backups.ts'
export { namesIn, type RestoreEffects } from './backups/restore-effects.ts'
export type { ReturningAccess } from './backups/returning-access.ts'
export type { FieldValue, Item } from './diff/item.ts'
export { clockLosses } from './losses/clock-losses.ts'
export { faultLosses } from './losses/fault-losses.ts'
