export { endOnBrokenPipe } from './broken-pipe.ts'
export { crashFields, lastErrorIn, logUncaughtError } from './crash.ts'
export { findCrash } from './dial-instance.ts'
export { lastLines, type Tail } from './last-lines.ts'
export { detachedErrorsPath, logPath } from './log-path.ts'
export { dataDirectory, type Environment, isDataFolder } from './data-directory.ts'
export {
  findInstance,
  nearestDataDirectory,
  readInstanceFile,
  removeInstanceFile,
  writeInstanceFile,
} from './instance.ts'
export { connectControl, clientOn, connectToInstance, type ControlClient, withControl } from './connect-to-instance.ts'
export { homeRegionAt } from './home-region-at.ts'
export { isLoopback } from '../http/peers.ts'
export { connectFailure, NOT_RUNNING } from '../remote/connect-failure.ts'
export { trustOf } from '../remote/trust.ts'
export { withStandInFolder } from '../remote/stand-in-folder.ts'
export { pinOf } from '../remote/pin.ts'
export {
  addressText,
  isRemote,
  type InstanceAddress,
  remoteAccess,
  type RemoteInstance,
} from '../remote/remote-instance.ts'
export { giveUpDurability } from '../system/durability.ts'
export { system } from '../system/index.ts'
export { needsLinux } from './needs-linux.ts'
export { packageVersion } from './package-version.ts'
export { canStart, startProgram } from './start-program.ts'
export type { SocketListener, ListenFailure } from './listen.ts'
export { type TerminalInput, openTerminal, type Terminal, type TerminalOptions } from './terminal.ts'
export { serveTls, type TlsIdentity } from './tls-server.ts'
export { serveUnixSocket } from './unix-server.ts'
export { connectToUnixSocket, dialUnixSocket, listenOnUnixSocket } from './unix-socket.ts'
export { connectForValues, listenForValues, type ValueConnection } from './value-socket.ts'
export { connectToNetwork, type TlsTrust } from './tls-client.ts'
export { clientConfigurationPath, clientFiles, keyOfCertificate } from './client-files.ts'
export { findAbove, findAboveIfAny } from './find-above.ts'
export { type NodeRuntime, nodeRuntime } from './node-runtime.ts'
export { firstThatLoads, loads } from './native-library.ts'
export { readFileIfAny, writeCertificate, writeSecretFile } from './secret-file.ts'
export { writeWholeFile } from './whole-file.ts'
export { GIT_IGNORE, keepOutOfGit } from './git-ignore.ts'
export { namedPath, readNamedBytes, readNamedFile, readNamedFileIfAny, withHome } from './named-file.ts'
export { checkOutputs, type Output, removeOutputs, writeOutput } from './output-file.ts'
export { MANIFEST_NAME, OUTPUT_KINDS, type OutputKind } from './output-kinds.ts'
export { readCertificateFile, pemOf, readPemFile } from './pem-file.ts'
export { tryFile } from './try-file.ts'
export { type PidFileHeld, type PidFileUnavailable, takePidFile } from './pid-file.ts'
export { isRunning, runningChildrenOf, withDescendants } from '../system/running-process.ts'
export { type InstancePaths, instancePaths, runMarkerName } from './instance-paths.ts'
export { readRunMarker } from './read-run-marker.ts'
export { readOptionalRecord, readServiceKeys, type ServiceKeysFailure } from './service-keys-file.ts'
export { keepCustomerCas } from './keep-customer-cas.ts'
export { fileSystemSpace } from '../system/file-system-space.ts'
export { measureOpenFiles, trackFileShortage, watchOpenFiles } from '../system/open-files.ts'
export { isSystemError, systemErrorMessage, systemReason } from './system-reason.ts'
export { usableFolder } from './usable-folder.ts'
export { limitHeapGrowth } from './heap-growth.ts'
export { MEMORY_ENVIRONMENT, SERVICE_MEMORY_ENVIRONMENT } from './memory-environment.ts'
export { readHostLosses } from './host-losses.ts'
export { readResetRecord } from './reset-record.ts'
export { lostLogsProblem } from './lost-logs.ts'
export { isOfThisMachine } from './own-address.ts'
export { discardUnnamed, keepUnnamed } from '../files/unnamed-files.ts'
export { postDirectly } from './post-directly.ts'
export {
  COMPOSE_BACKUP_HINT,
  composeCommandOf,
  composeProjectFile,
  composeProjectOf,
  isOfContainers,
  ownComposeProject,
  upCommand,
} from './of-containers.ts'
export { dialInstance } from './dial-instance.ts'
export { LISTEN_ADDRESS_EXPECTED, type ListenAddress, listenAddressText, readListenAddress } from './listen-address.ts'
