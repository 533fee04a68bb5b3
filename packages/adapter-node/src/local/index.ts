export { nearestDataDirectory, readInstanceFile, removeInstanceFile, writeInstanceFile } from './instance.ts'
export {
  connectControl,
  connectToInstance,
  type ControlClient,
  NOT_RUNNING,
  withControl,
} from './connect-to-instance.ts'
export { serviceClient, type ServiceClientOptions } from './service-client.ts'
export { socketPath } from './socket-path.ts'
export type { Listening, ListenFailure } from './listen.ts'
export { serveTls, type TlsIdentity } from './tls-server.ts'
export { serveUnixSocket } from './unix-server.ts'
export { connectToUnixSocket, listenOnUnixSocket } from './unix-socket.ts'
export { connectToNetwork, type TlsTrust } from './tls-client.ts'
export { clientConfigurationPath, clientFiles, keyOfCertificate } from './client-files.ts'
export { findAbove, findAboveIfAny } from './find-above.ts'
export { firstThatLoads, loads } from './native-library.ts'
export { readFileIfAny, writeCertificate, writeSecretFile } from './secret-file.ts'
export { syncPath, writeWholeFile } from './whole-file.ts'
export { GIT_IGNORE, keepOutOfGit } from './git-ignore.ts'
export { namedPath, readNamedBytes, readNamedFile, readNamedFileIfAny, withHome, writeNamedFile } from './named-file.ts'
export { readPemFile } from './pem-file.ts'
export { tryFile } from './try-file.ts'
export { type PidFileHeld, type PidFileUnavailable, takePidFile } from './pid-file.ts'
export { lastWill } from './last-will.ts'
export { isRunning, runningChildrenOf } from './running-process.ts'
export { signal } from './signal.ts'
export { type InstancePaths, instancePaths } from './instance-paths.ts'
export { readServiceKeys, type ServiceKeysFailure } from './service-keys-file.ts'
export { keepCustomerCas } from './keep-customer-cas.ts'
export { isSystemError, systemComplaint, systemReason } from './system-reason.ts'
export { usableFolder } from './usable-folder.ts'
export { MEMORY_ENVIRONMENT, SERVICE_MEMORY_ENVIRONMENT } from './memory-environment.ts'
