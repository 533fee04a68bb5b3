export {
  ClientConfiguration,
  ClientLogging,
  type ClientOptions,
  clientSettings,
  type ConfiguredCluster,
  type DefaultPaths,
  HOSTNAME_PLACEHOLDER,
  HSM_PORT,
  initialConfiguration,
  librarySettings,
  serversOf,
  SETTINGS,
  unnamedCluster,
} from './configuration.ts'
export { type ReadConfiguration, readClientConfiguration } from './read-configuration.ts'
export { AVAILABILITY_HOLDERS } from './limits.ts'
export { type CallHold, callHold } from './call-hold.ts'
export { type KeySyncDelay, keySyncDelay } from './key-sync-delay.ts'
export { type ThrottleFault, throttleFault } from './throttle-fault.ts'
export type { CallTracker, CallNotes, CallWatchers } from './calls/call-notes.ts'
export { openCallTracker, type RefusedCalls } from './calls/open-call-tracker.ts'
export { type ClientLog, configurationOf, openClientLog } from './client-log.ts'
export { connectCluster } from './connect-cluster.ts'
export type { ClientSocket, ServedCluster } from './socket/client-socket.ts'
export { serveApplication } from './socket/serve-application.ts'
export type {
  Application,
  ClientResult,
  ClusterClient,
  ClusterKey,
  ClusterSettings,
  ClusterUser,
  GenerateOptions,
  GreetedHsm,
  OperationTraffic,
  LibrarySettings,
} from './api.ts'
export type { ClientEnv } from './state.ts'
export { trafficOfClients } from './traffic-of-clients.ts'
export {
  type CountMiss,
  type CountUse,
  type EndUse,
  type KeyFunction,
  type KeyUser,
  SESSION_KEYS,
  type UseCounter,
  type AuditedRequest,
} from './use-counter.ts'
export { AVAILABILITY_HINT, isDenial, isRefusal, ofHsms, SEE_STATUS } from './failure.ts'
export { areEnoughHsms, holdersNeeded } from './application/replicate.ts'
export type { FailedCall, NeedsWatch, ProgramWatch } from './program-watch.ts'
export { type ClusterFollower, followClusters } from './follow-clusters.ts'
export { keyTypes, templateOfType } from './key-types.ts'
