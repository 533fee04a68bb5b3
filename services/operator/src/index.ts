export { auditHandlers } from './audit-handlers.ts'
export { remoteAuditReader } from './audit-reader.ts'
export { dueWorkHandlers } from './clock/due-work-handlers.ts'
export { clusterLogins } from './cluster-logins.ts'
export { faultHandlers, healthHandlers } from './common-handlers.ts'
export { type ConsoleFile, openConsole } from './console/console-handler.ts'
export { controlHandlers } from './control-handlers.ts'
export { type OutdatedVolume, outdatedVolumeHint, withCompositionHints } from './diagnosis/container-hints.ts'
export { fixText } from './diagnosis/fix.ts'
export type { LinkState } from './diagnosis/evidence.ts'
export { type Observer, startMonitor } from './diagnosis/monitor.ts'
export { type NetworkBus, observeHandler, type Vantage } from './diagnosis/observe.ts'
export { answeringProbes, prober } from './diagnosis/probes.ts'
export { endEarlierFaults } from './faults/end-earlier-faults.ts'
export { type Chaos, type SavedFaults, startChaos } from './faults/fault-control.ts'
export { hsmHandlers, runningHsmLogs } from './hsm-handlers.ts'
export { recordStop } from './journal/fault-records.ts'
export type { Journal } from './journal/journal.ts'
export { openOperatorLog } from './journal/open-operator-log.ts'
export { type StoredJournal, storedJournal } from './journal/stored-journal.ts'
export { localAuditReader } from './local-audit.ts'
export { controllerLog, localController, stoppedController } from './local-controller.ts'
export { localHsmNode } from './local-hsm-node.ts'
export { localStateLogs, type StateLogSource } from './local-state-logs.ts'
export { logHandlers } from './log-handlers.ts'
export { auditMetrics } from './metrics/audit-metrics.ts'
export { CLOUDWATCH_NAMES, controllerMetrics } from './metrics/controller-metrics.ts'
export { hsmNodeMetrics } from './metrics/hsm-node-metrics.ts'
export { diskMetrics } from './metrics/disk-metrics.ts'
export { metricsRoute } from './metrics/metrics-route.ts'
export { proxyMetrics } from './metrics/proxy-metrics.ts'
export { sampleFigures } from './metrics/sample-figures.ts'
export { readStore } from './read-store.ts'
export { refusalHandlers } from './refusals.ts'
export type {
  AuditHandle,
  AwsCallReader,
  CallResult,
  CloudWatchReader,
  ControllerHandle,
  FileVerifier,
  ObjectReader,
  FixtureMaker,
  HistoryReader,
  Hosts,
  HsmNodeHandle,
  LogOwner,
  ProxyHandle,
  RegionHandle,
  ScenarioRunner,
  ServiceApis,
  ServiceHandle,
  ServicePower,
  VolumeDisks,
} from './services.ts'
