export type { CommittedRun, EventStore, Replay } from './event-store.ts'
export {
  type AppendRefusal,
  describeOpenFailure,
  describeReadFailure,
  isDamage,
  mayPass,
  type LogDefect,
  type OpenFailure,
  type ReadFailure,
  type RecordUnreadable,
  type StoreStopped,
} from './failure.ts'
export { type FilesInUse, filesInUse } from './files-in-use.ts'
export { fitsKey } from './fits-key.ts'
export { type GappedLog, writeGappedLog } from './gapped-log.ts'
export { keepSnapshots } from './keep-snapshots.ts'
export { recordKey } from './layout.ts'
export { claimedHead } from './mark.ts'
export { checkFiles, type FilesChecked, type FileState, type NamedFile, stateAfter } from './named-file.ts'
export { inspectLog, type LogOwner, openEventStore } from './open-event-store.ts'
export { type LogStorage, openStateLog } from './open-state-log.ts'
export type { HasDisk } from './log-context.ts'
export { readStore } from './read-store.ts'
export {
  emptyLog,
  encodeRecord,
  hashRecord,
  type Head,
  isWellFormed,
  type LogRecord,
  macOf,
  payloadOf,
  previousHashOf,
} from './record.ts'
export { removeUnfinished } from './remove-unfinished.ts'
export { restoreLog } from './restore-log.ts'
export { rollBackStore } from './roll-back.ts'
export { LOSS_UNKNOWN, type SalvagedRecord, type SalvageEnv, salvageLog } from './salvage.ts'
export { salvageState } from './salvage-state.ts'
export { type SealedSecrets, sealedSecrets } from './sealed-secrets.ts'
export { type HasSha256, macUnder } from './seal.ts'
export { type FoldEnd, startFold, startReplay, type StateFold } from './state-fold.ts'
export { causedBy, damagedLog, type Decision, logProblem, type LogTrouble, type StateLog } from './state-log.ts'
export { recordVerifier, verifyRecords } from './verify.ts'
export { writeLog } from './write-log.ts'
