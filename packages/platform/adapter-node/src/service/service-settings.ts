import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import type { Tagged } from '@hsmlab/base'
import type { LogLevel } from '@hsmlab/ports'

/** The settings that every service of a distributed instance reads from its environment. */
export type ServiceSettings = Readonly<{
  /** `HSMLAB_ZONES`: the zone of each NATS server, in their order. */
  zones: ReadonlyArray<string>
  /** `HSMLAB_HOST`: the address of its HTTP ports; 127.0.0.1 by default. */
  host: string
  /** `HSMLAB_HTTP_USERS=everybody`: on the loopback, those ports serve all users instead of only the owner and root. */
  isShared: boolean
  /** `HSMLAB_METRICS_PORT`: the port for `/metrics`. Metrics are off by default. */
  metricsPort: number | undefined
  /** `HSMLAB_LOG_LEVEL`. */
  logLevel: LogLevel
}>

export type SettingMissing = Tagged<'SettingMissing', { name: string }>

const LogLevelCodec = t.keyof({ debug: null, info: null, warn: null, error: null })

type Environment = Readonly<Record<string, string | undefined>>

/** Reads a required variable. */
export const required = (environment: Environment, name: string): E.Either<SettingMissing, string> => {
  const value = environment[name]
  return value === undefined || value === '' ? E.left({ _tag: 'SettingMissing', name }) : E.right(value)
}

export const readServiceSettings = (environment: Environment): ServiceSettings => {
  const {
    HSMLAB_ZONES: zones = '',
    HSMLAB_HOST: host,
    HSMLAB_METRICS_PORT: port,
    HSMLAB_LOG_LEVEL: level,
  } = environment
  return {
    zones: zones.split(',').filter((zone) => zone !== ''),
    host: host || '127.0.0.1',
    isShared: environment['HSMLAB_HTTP_USERS'] === 'everybody',
    metricsPort: port ? Number(port) : undefined,
    logLevel: LogLevelCodec.is(level) ? level : 'info',
  }
}
