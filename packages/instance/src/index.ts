export { bundledProgram } from './bundled-program.ts'
export {
  clearDataFolder,
  isOfContainers,
  isOperatorVolume,
  PID_FILE,
  resetProblem,
  startCommand,
  userFilesIn,
  unwrittenLogs,
} from './data-folder/data-contents.ts'
export {
  dataFolderProblem,
  isDataFolder,
  markDataFolder,
  releaseDataFolder,
  unusableFolder,
} from './data-folder/data-folder-problem.ts'
export { watchCrashes } from './launch/watch-crashes.ts'
export { prepareSharedFolder } from './launch/shared-folder.ts'
export { type SettingsOrigin, startHere, type UpOptions } from './launch/start-here.ts'
export { stopInstance } from './launch/stop-instance.ts'
export { ADDRESS_EXPECTED, addressesIn, hideLogins, type Scheme, splitAddress } from './nats/nats-address.ts'
export { LOCAL_NATS, type NatsCredentialOptions, type NatsOptions } from './nats/nats-options.ts'
export { readNatsCredentials } from './nats/read-nats-credentials.ts'
export { type Loan, surroundingRun } from './private/borrow.ts'
export { lendInParallel } from './lending/lend-in-parallel.ts'
export { lendInTurn } from './lending/lend-in-turn.ts'
export { differences, type OwnOptions } from './private/own-options.ts'
export { startLoan } from './lending/start-loan.ts'
export { clientCalls } from './private/client-calls.ts'
export type { Call, CallResult } from './private/messages.ts'
export { INSTANCE_ENDED } from './private/pending-calls.ts'
export { type Host, openHost, type PrivateOptions } from './private/host.ts'
export { passOnCrash } from './private/host-crash.ts'
export { withHosts } from './private/with-hosts.ts'
export { type HostProcess, launchHost } from './private/launch-host.ts'
export { launchPrivateHost, type PrivateHostProcess } from './private/launch-private-host.ts'
export { type HostedInstance, serveHost } from './private/serve-host.ts'
export { composeBackupProblem, onlyReadProblem } from './data-folder/compose-backup.ts'
export { outputProblem } from './evidence/output-problem.ts'
export { readableCopy } from './evidence/readable-copy.ts'
export { missingDataText, type SaveOptions, saveState } from './saved-state/save.ts'
export { remoteInstanceOf } from './variables/remote-instance.ts'
export { type Variable, variablesForOtherHosts, type Warn } from './variables/remote-variables.ts'
export { resolvesAccounts, s3ControlUrl } from './variables/s3-control-url.ts'
export { withBoundProfile } from './variables/bound-files.ts'
export {
  byName,
  overridingVariables,
  PROFILE_VARIABLES,
  programEnvironment,
  programVariables,
  SAVED_BY_ENV,
} from './variables/program-environment.ts'
export {
  type ConfiguredEndpoint,
  configuredEndpoints,
  GLOBAL_ENDPOINT,
  type Routing,
  routingNotice,
  SERVICE_ENDPOINTS,
  type ServiceName,
} from './variables/service-endpoints.ts'
export { kitVariables } from './private/kit-variables.ts'
export { variablesOf } from './variables/variables.ts'
export { awsModels } from '@hsmlab/region'
export { type AwsApiClient, awsApiClient, type DescribedCluster } from './ready-made/aws-api-client.ts'
export { finishCluster } from './ready-made/make-ready-made.ts'
export { type Fixtures } from './fixtures/fixtures-file.ts'
export { composeZoneOf } from './services/compose-zone.ts'
export type { EmbeddedInstance, EmbeddedHere } from './start-embedded.ts'
export type { EmbeddedOptions } from './embedded-services.ts'
export type { StartFailure } from './start-failure.ts'
export type { ConsolePort } from './operator/serve-console.ts'
export { type RepairSummary, repairLogs, type RepairReport } from './repair/repair-logs.ts'
export { storedLogs } from './repair/stored-logs.ts'
export { previewRepair } from './repair/preview-repair.ts'
export { finishInterruptedReset } from './reset/finish-interrupted-reset.ts'
export { servicesIn } from './services/index.ts'
export { outdatedVolumes } from './watermarks/outdated-volumes.ts'
export { runningTemporaryFolders } from './private/running-folders.ts'
export { regionOfProfile, selectedProfiles } from './variables/aws-profiles.ts'
export { openInstance } from './data-folder/instance-folder.ts'
export { connectLines } from './restore/key-store.ts'
export { restoreBackup } from './restore/restore-backup.ts'
export type { Restored } from './restore/run-restore.ts'
export { INTERRUPTED, type RestoreStep } from './restore/session.ts'
export { stopLeftoverNats } from './processes/leftover-nats-servers.ts'
