/** Replay and verification of logs that the caller supplies. This needs no data folder, and also runs in a browser. */
export { verifyAuditBatch } from './records/verdicts.ts'
export { keptLogs } from './logs/kept-logs.ts'
export { isUsesLog } from './logs/log-identity.ts'
export type { LogSource, Logs } from './logs/log-source.ts'
export type { NotableChange } from './replay/notable-events.ts'
export { type History, historyIn, replayedHsm } from './replay/history.ts'
export type { KeyEvent } from './key-life/key-event.ts'
export type { KeyStep } from './key-life/key-life.ts'
export { momentAtMachineTime, momentAtRegionTime, type TimeMove, timeMovesIn } from './replay/moment.ts'
export { hasRegionTime } from './replay/history-point.ts'
export { eventsUpTo, type LineEvent } from './timeline/event-line.ts'
export { keptHistory, type KeptMoment } from './timeline/kept-history.ts'
export type { KeyHistory, HistoryHsmKey, HistoryKmsKey } from './key-history/history.ts'
export { hsmKeyHistoryIn } from './key-history/build-key-history.ts'
export type { Finding, FindingsReport, Remediation } from './findings/finding.ts'
export { dependantsOf } from './keys/dependants.ts'
export { kmsKeysIn } from './keys/kms-keys.ts'
export { type Action, type ActionTotal, ALL_SESSION_KEYS, type Coverage } from './actions/action.ts'
export { isInSpan } from './actions/in-span.ts'
export { aliasesEver, namesOfRecord } from './keys/search-names.ts'
export { regionClock } from './replay/when.ts'
export { type ActionPage, type ActionRow, keyTitleOf } from './search/action-page.ts'
export { hsmActionPageIn } from './search/in-hsm-logs.ts'
export {
  describeKey,
  type KeyDescription,
  type KeyKind,
  type KeyPage,
  keyPageIn,
  keyPages,
  type KeyRow,
  newestKeyFirst,
} from './search/key-page.ts'
export { type ListPage, listPages } from './search/list-page.ts'
export { removedClonesIn } from './replay/restore-clones.ts'
export { personText } from './actions/person.ts'
export { countOf, isOfKind, outcomePrefix } from './report/counts.ts'
export { accessTable } from './report/access-table.ts'
export { custodyTable } from './report/custody-table.ts'
export { clockNotes } from './format.ts'
export { resetNotes, resetsOf } from './open/resets.ts'
export { throughName } from './actions/action.ts'
export { type FindingGroup, findingGroups } from './findings/overview.ts'
export { extractableText, quorumText } from './key-history/protection.ts'
export { hasContents, mergedKeys } from './diff/cluster-items.ts'
export { clockErrors, isDuring, misdatesState } from './replay/clock-errors.ts'
