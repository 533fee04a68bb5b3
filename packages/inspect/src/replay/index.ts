/** Replay and verification of logs that the caller supplies. This needs no data folder, and also runs in a browser. */
export { verifyAuditBatch } from '../audit/verdicts.ts'
export { keptLogs } from '../logs/kept-logs.ts'
export { hsmAlgorithm } from '../inventory/algorithms.ts'
export { isUsesLog } from '../logs/log-names.ts'
export type { LogSource, Logs } from '../logs/log-source.ts'
export type { AsyncResult } from '../problem.ts'
export type { BrokenLog } from './departures.ts'
export type { What } from './notable-events.ts'
export { type History, historyIn, replayedHsm, type ReplayedHsm } from './history.ts'
export type { KeyEvent } from './key-event.ts'
export type { KeyStep } from './key-life.ts'
export { momentAtMachineTime, momentAtRegionTime, type TimeMove, timeMovesIn } from './moment.ts'
export { hasRegionTime } from './place.ts'
export { eventsUpTo, type LineEvent } from '../timeline/event-line.ts'
export { keptHistory, type KeptMoment } from '../timeline/kept-history.ts'
export type {
  KeyHistory,
  HistoryDependant,
  HistoryHsmKey,
  HistoryKmsKey,
  HistoryLine,
  HistoryTotal,
} from '../key-history/history.ts'
export { hsmKeyHistoryIn } from '../key-history/build-key-history.ts'
export type { Finding, FindingsReport, Remediation } from '../findings/finding.ts'
export { dependantsOf } from '../keys/dependants.ts'
