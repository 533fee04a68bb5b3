export {
  type DatabasesEnv,
  databasesFold,
  databasesLogMacKey,
  type DatabasesPart,
  openDatabases,
  type RunningDatabases,
} from './open-databases.ts'
export { rdsActions } from './rds/service.ts'
export { redshiftActions } from './redshift/service.ts'
export { canonicalDatabases } from './state/canonical.ts'
export type { DatabaseEvent } from './state/events.ts'
export type { DatabasesState } from './state/state.ts'
export { type DatabasesSummary, summaryOf } from './summary.ts'
