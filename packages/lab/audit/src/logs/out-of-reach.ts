import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, readFileIfAny } from '@hsmlab/adapter-node/local'
import { AvailabilityZoneCodec } from '@hsmlab/domain'
import type { LogName, Problem } from '@hsmlab/operator-api'
import { serviceOf } from './log-names.ts'
import type { LogSource } from './log-source.ts'

/** The titles of the services whose logs are not in this data folder, but on other hosts or volumes. */
export const servicesElsewhere = async (dataDirectory: string): Promise<ReadonlyArray<string>> =>
  ((await readFileIfAny(join(instancePaths(dataDirectory).keys, 'elsewhere'))) ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((title) => title !== '')

const whatOf = (log: LogName): string =>
  AvailabilityZoneCodec.is(log) ? `the logs of the HSMs in ${log}` : `the log ${log}`

export const serviceAway = (service: string, what: string): Problem => ({
  code: 'ServiceAway',
  message: `The service ${service} does not answer, so ${what} cannot be read. See: hsmlab status`,
})

export const keptElsewhere = (service: string, what: string): Problem => ({
  code: 'KeptElsewhere',
  message: `The service ${service} keeps ${what} on another host or volume. Ask the running instance, or read a backup of all volumes.`,
})

/** `why` is `serviceAway` or `keptElsewhere`. */
export const problemOfLog = (log: LogName, why: typeof serviceAway): Problem => why(serviceOf(log), whatOf(log))

/** A placeholder for an unreachable log, so that results without that log are reported as incomplete. */
export const absentLog = (log: LogName, why: typeof serviceAway): LogSource => {
  const absent = problemOfLog(log, why)
  return { log, absent, read: async () => E.left(absent), live: undefined }
}
