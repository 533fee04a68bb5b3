import type { HttpUnavailable, RootsUnavailable } from '@hsmlab/adapter-node'
import {
  composeCommandOf,
  isOfContainers,
  type ListenFailure,
  type PidFileHeld,
  type PidFileUnavailable,
  type ServiceKeysFailure,
  systemReason,
} from '@hsmlab/adapter-node/local'
import type { AuditSinkOpenFailure } from '@hsmlab/audit-sink'
import { shellWord, type Tagged } from '@hsmlab/base'
import type { ControllerOpenFailure } from '@hsmlab/controller'
import { describeOpenFailure } from '@hsmlab/event-store'
import type { OpenFiles } from '@hsmlab/operator-api'
import type { StateLogFailed } from '@hsmlab/region'
import type { FixturesFailed } from './fixtures/make-fixtures.ts'
import type { OtherMode, ReadyMadeFailure } from './ready-made/make-ready-made.ts'
import type { SwitchesFailed } from './switches/write-switches.ts'

/** Why a data folder cannot be opened. */
export type FolderFailure =
  /** The folder has HSMs, but the keys that authenticate the services are missing or unreadable. */
  | ServiceKeysFailure
  | RootsUnavailable
  | Tagged<'FolderUnavailable', { path: string; cause: unknown }>
  /** The folder has the data of services, but not the keys of an instance. */
  | Tagged<'FolderOfService', { path: string }>

/** Why the instance did not start. */
export type StartFailure =
  | PidFileHeld
  | PidFileUnavailable
  | FolderFailure
  /** The folder belongs to a temporary instance that was killed. */
  | Tagged<'LogsLost', { message: string }>
  | RootsUnavailable
  | ReadyMadeFailure
  | OtherMode
  | SwitchesFailed
  | FixturesFailed
  | Tagged<'ControllerFailed', { cause: ControllerOpenFailure }>
  | (AuditSinkOpenFailure & Readonly<{ message: string }>)
  | StateLogFailed
  | Tagged<'EndpointUnavailable', { host: string; port: number; cause: unknown }>
  /** A service in another process did not start. `message` is its error. */
  | Tagged<'ServiceFailed', { message: string }>
  | Tagged<'ConsoleUnavailable', { port: number; cause: HttpUnavailable }>
  | Tagged<'ConsoleSettingInvalid', { why: string }>
  /** The TLS listener of `--listen` cannot listen. `--json` shows this code. */
  | Tagged<'DoorUnavailable', { host: string; port: number; cause: unknown }>
  | Tagged<'JoinPortUnavailable', { host: string; port: number; cause: unknown }>
  /** A single process cannot run an instance whose services have moved to other hosts. */
  | Tagged<'ServicesElsewhere', { titles: ReadonlyArray<string> }>
  | Tagged<'NatsAccountInUse'>
  | Tagged<'TooManyOpenFiles', { files: OpenFiles }>
  | Tagged<'WatermarksDamaged', { path: string }>
  | Tagged<'SocketFailed', { path: string; cause: ListenFailure }>

const describeController = (cause: ControllerOpenFailure): string =>
  cause._tag === 'VaultUnavailable'
    ? `The backups of the controller cannot be opened: ${systemReason(cause.cause)}.`
    : describeOpenFailure(cause, 'controller')

const codeOf = (cause: unknown): string => {
  const code = typeof cause === 'object' && cause !== null && 'code' in cause ? cause.code : undefined
  return typeof code === 'string' ? code : 'unknown error'
}

const describeEndpoint = (host: string, port: number, cause: unknown): string => {
  const inner = typeof cause === 'object' && cause !== null && 'cause' in cause ? cause.cause : cause
  switch (codeOf(inner)) {
    case 'EADDRINUSE':
      return `Port ${port} on ${host} is in use. Choose another one with --port, or --port 0 for any.`
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `${host} is not an address of this machine. Choose one with --host; 0.0.0.0 is all of them.`
    default:
      return `Port ${port} on ${host} cannot be listened on: ${systemReason(inner)}.`
  }
}

const describeConsole = (port: number, { cause }: Readonly<{ cause: unknown }>): string =>
  codeOf(cause) === 'EADDRINUSE'
    ? `Port ${port} for the console is in use. Choose another one with --console-port, or --no-console.`
    : `The console cannot listen on port ${port}: ${systemReason(cause)}.`

const describeListener = (host: string, port: number, cause: unknown): string => {
  switch (codeOf(cause)) {
    case 'EADDRINUSE':
      return `Port ${port} of ${host} is in use: PKCS#11 programs cannot connect there. Choose another port with --listen ${host}:PORT.`
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `${host} is not an address of this machine. Choose one with --listen; 0.0.0.0 is all of them.`
    default:
      return `PKCS#11 programs cannot connect to port ${port} of ${host}: ${systemReason(cause)}.`
  }
}

/** The message for the user, in one or two sentences: the cause and the fix. */
export const describeStartFailure = (failure: StartFailure, dataDirectory: string): string => {
  switch (failure._tag) {
    case 'PidFileHeld':
      return `The data folder ${dataDirectory} is held by process ${failure.pid}. Stop it with: ${isOfContainers(dataDirectory) ? composeCommandOf(dataDirectory, 'down') : 'hsmlab down'}`
    case 'PidFileUnavailable':
      return `${failure.path}, which says who holds the data folder, cannot be used: ${systemReason(failure.cause)}.`
    case 'InstanceKeysMissing':
      return `The keys of this instance are missing (${failure.path}), but its data is still there: nothing was started. Restore the keys from a backup, or start over with: hsmlab reset`
    case 'InstanceKeysDamaged':
      return `The keys of this instance cannot be read (${failure.path}).`
    case 'FolderUnavailable':
      return `The data folder ${failure.path} cannot be used: ${systemReason(failure.cause)}.`
    case 'RootsUnavailable':
      return `The hardware roots in ${failure.folder} cannot be used: ${systemReason(failure.cause)}.`
    case 'ReadyMadeFailed':
      return `The ready-made cluster could not be created: ${failure.step}: ${failure.why}`
    case 'OtherMode':
      return `The data folder ${dataDirectory} has ${failure.clusterId} in ${failure.mode} mode, and a cluster cannot change its mode. For one in ${failure.wanted} mode, choose another folder with --data, or remove all clusters and keys with: hsmlab reset`
    case 'SwitchesFailed':
      return `The switches of the clients could not be set: ${failure.why}`
    case 'FixturesFailed':
      return `In the fixtures, ${failure.what} could not be created: ${failure.why}`
    case 'ControllerFailed':
      return describeController(failure.cause)
    case 'StateLogFailed':
      return describeOpenFailure(failure.cause, failure.log)
    case 'AuditLogFailed':
    case 'AuditLogUnreadable':
      return failure.message
    case 'EndpointUnavailable':
      return describeEndpoint(failure.host, failure.port, failure.cause)
    case 'ConsoleUnavailable':
      return describeConsole(failure.port, failure.cause)
    case 'ConsoleSettingInvalid':
      return failure.why
    case 'DoorUnavailable':
      return describeListener(failure.host, failure.port, failure.cause)
    case 'JoinPortUnavailable':
      return `Services cannot reach the operator at port ${failure.port} of ${failure.host}: ${systemReason(failure.cause)}. Name an address of this machine and a free port with --join-at ADDRESS:PORT.`
    case 'ServicesElsewhere':
      return `Services of ${dataDirectory} have moved to other hosts: ${failure.titles.join(', ')}. Start it as before, with --nats and --join-at.`
    case 'NatsAccountInUse':
      return 'Another instance uses this NATS account. Use --nats local or another account, or stop that instance first.'
    case 'TooManyOpenFiles':
      return `The limit of open files${'limit' in failure.files ? ` (${failure.files.limit})` : ''} is too low for hsmlab. Raise it with ulimit -n, or with nofile in Docker, and start again.`
    case 'WatermarksDamaged':
      return `${failure.path} is damaged. Remove it, and start again. An outdated copy of a joined service is then not detected until the current one has connected.`
    case 'FolderOfService':
      return `${failure.path} has the data of a service, and not the keys of a whole instance. If it has joined another host, start it with: hsmlab join --data ${shellWord(failure.path)}`
    case 'LogsLost':
    case 'ServiceFailed':
      return failure.message
    case 'SocketFailed':
      return failure.cause._tag === 'SocketInUse'
        ? `Another process listens on ${failure.path}.`
        : `The socket ${failure.path} cannot be created: ${systemReason(failure.cause.cause)}.`
  }
}
