import { existsSync, readFileSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import type { Tagged } from '@hsmlab/event-sourcing'
import type { LogLevel } from '@hsmlab/ports'

/** How the NATS servers are reached. */
export type NatsSettings = Readonly<{
  /** `HSMLAB_NATS_URL`: addresses of NATS servers, comma separated. */
  servers: ReadonlyArray<string>
  /** `HSMLAB_NATS_MONITOR_URL`: where the servers show `/varz`; their port 8222 by default. */
  monitors?: ReadonlyArray<string>
  /** `HSMLAB_NATS_CA`: file of the CA whose certificates the servers have; given, connections are encrypted. */
  ca?: string
  /** `HSMLAB_NATS_NKEY`: file of the seed by which this service proves who it is. */
  nkeySeed?: string
}>

/** What every service of the distributed product is told by its environment. */
export type ServiceSettings = Readonly<{
  /** `HSMLAB_DATA`: the data folder, of which a service opens its own part only. */
  dataDirectory: string
  /** `HSMLAB_KEYS`: the file of this service's keys; in the data folder by default. */
  keysFile: string | undefined
  nats: NatsSettings
  /** `HSMLAB_ZONES`: the zone of each NATS server, in their order. */
  zones: ReadonlyArray<string>
  /** `HSMLAB_SOCKET`: the Unix socket at which the operator reaches this service. */
  socket: string
  /**
   * Whether this start is to make the log in a folder. `HSMLAB_NEW` names such folders, with commas between them; `true`: all.
   * `HSMLAB_NEW_FILE` is a file that does the same, one folder a line, until the logs have been made; empty: all.
   */
  isLogToMake: (logFolder: string) => boolean
  /** `HSMLAB_HOST`: the address of its HTTP ports; 127.0.0.1 by default. */
  host: string
  /** `HSMLAB_METRICS_PORT`: where `/metrics` is served; nowhere by default. */
  metricsPort: number | undefined
  /** `HSMLAB_LOG_LEVEL`. */
  logLevel: LogLevel
}>

export type SettingMissing = Tagged<'SettingMissing', { name: string }>

const LogLevelCodec = t.keyof({ debug: null, info: null, warn: null, error: null })

const list = (text: string): ReadonlyArray<string> =>
  text
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '')

type Environment = Readonly<Record<string, string | undefined>>

const logsToMake = (environment: Environment): ServiceSettings['isLogToMake'] => {
  const [named, file] = [list(environment['HSMLAB_NEW'] ?? ''), environment['HSMLAB_NEW_FILE'] ?? '']
  const lines = existsSync(file) ? list(readFileSync(file, 'utf8').replaceAll('\n', ',')) : undefined
  const isAll = named.includes('true') || lines?.length === 0
  return (logFolder) => isAll || named.includes(logFolder) || lines?.includes(logFolder) === true
}

/** A variable that may be left out. */
const optional = (environment: Environment, name: string): string | undefined => {
  const value = environment[name]
  return value === '' ? undefined : value
}

const port = (text: string | undefined): number | undefined => (text === undefined ? undefined : Number(text))

/** A variable that a service cannot do without. */
export const required = (environment: Environment, name: string): E.Either<SettingMissing, string> => {
  const value = environment[name]
  return value === undefined || value === '' ? E.left({ _tag: 'SettingMissing', name }) : E.right(value)
}

const natsSettings = (environment: Environment, urls: string): NatsSettings => {
  const monitors = list(environment['HSMLAB_NATS_MONITOR_URL'] ?? '')
  const caFile = optional(environment, 'HSMLAB_NATS_CA')
  const nkeyFile = optional(environment, 'HSMLAB_NATS_NKEY')
  return {
    servers: list(urls),
    ...(monitors.length === 0 ? {} : { monitors }),
    ...(caFile === undefined ? {} : { ca: readFileSync(caFile, 'utf8') }),
    ...(nkeyFile === undefined ? {} : { nkeySeed: readFileSync(nkeyFile, 'utf8') }),
  }
}

export const readServiceSettings = (environment: Environment): E.Either<SettingMissing, ServiceSettings> => {
  const dataDirectory = required(environment, 'HSMLAB_DATA')
  if (E.isLeft(dataDirectory)) return dataDirectory
  const nats = required(environment, 'HSMLAB_NATS_URL')
  if (E.isLeft(nats)) return nats
  const socket = required(environment, 'HSMLAB_SOCKET')
  if (E.isLeft(socket)) return socket
  const level = LogLevelCodec.decode(environment['HSMLAB_LOG_LEVEL'])
  return E.right({
    dataDirectory: dataDirectory.right,
    keysFile: optional(environment, 'HSMLAB_KEYS'),
    nats: natsSettings(environment, nats.right),
    zones: list(environment['HSMLAB_ZONES'] ?? ''),
    socket: socket.right,
    isLogToMake: logsToMake(environment),
    host: optional(environment, 'HSMLAB_HOST') ?? '127.0.0.1',
    metricsPort: port(optional(environment, 'HSMLAB_METRICS_PORT')),
    logLevel: E.isRight(level) ? level.right : 'info',
  })
}
