export { type ConsoleFile, openConsole } from './console/console-handler.ts'
export { auditHandlers } from './audit-handlers.ts'
export { clusterLogins } from './cluster-logins.ts'
export { controlHandlers } from './control-handlers.ts'
export { type Chaos, startChaos } from './faults/fault-control.ts'
export { remoteRecorder } from './recording.ts'
export { localStateLogs, type StateLogSource } from './local-state-logs.ts'
export { joinedProxies } from './joined-proxies.ts'
export { logHandlers } from './log-handlers.ts'
export { relayed } from './relayed.ts'
export { readStore } from './read-store.ts'
export { localAudit } from './local-audit.ts'
export { localController, stoppedController } from './local-controller.ts'
export { localHsmNode } from './local-hsm-node.ts'
export { auditMetrics } from './metrics/audit-metrics.ts'
export { CLOUDWATCH_NAMES, controllerMetrics } from './metrics/controller-metrics.ts'
export { hsmNodeView } from './hsm-node-view.ts'
export { metricsRoute } from './metrics/metrics-route.ts'
export { proxyMetrics } from './metrics/proxy-metrics.ts'
export { hsmNodeMetrics } from './metrics/hsm-node-metrics.ts'
export { dueWorkHandlers, localDueWork, remoteDueWork } from './clock/due-work-handle.ts'
export type {
  Answer,
  AuditHandle,
  AuditReader,
  AwsCallReader,
  CloudWatchReader,
  ControllerHandle,
  DueWorkHandle,
  EndpointCa,
  FileVerifier,
  FixtureMaker,
  LogOwner,
  ProxyHandle,
  HistoryReader,
  Hosts,
  ScenarioRunner,
  HsmNodeHandle,
  ServiceHandle,
  ServicePower,
  SettingsReader,
  VolumeDisks,
} from './parts.ts'
export {
  remoteAudit,
  remoteAuditReader,
  remoteController,
  remoteFaults,
  remoteLogs,
  remoteProxy,
  remoteHsmNode,
} from './remote-parts.ts'
export {
  auditSinkHandlers,
  controllerHandlers,
  faultHandlers,
  healthHandlers,
  proxyHandlers,
  hsmNodeHandlers,
} from './service-handlers.ts'
export { localRefusals, type RefusalSource, remoteRefusals } from './refusals.ts'
export { sampleFigures } from './metrics/sample-figures.ts'
