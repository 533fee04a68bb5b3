import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { clientFiles, readFileIfAny, readInstanceFile, withControl } from '@hsmlab/adapter-node/local'
import { configurationOf } from '@hsmlab/client'
import type { Problem } from '@hsmlab/operator-api'
import type { ClientTool } from '@hsmlab/ports'
import { CLIENT_SWITCHES, switchFlag } from '@hsmlab/instance/facts'
import { statusOnClock } from './moved-clock.ts'
import type { StartSummary } from './start-text.ts'

/** Ids of the clusters in the configuration of a client tool. */
const configuredFor = async (dataDirectory: string, tool: ClientTool): Promise<ReadonlyArray<string>> => {
  const configuration = await configurationOf(clientFiles(dataDirectory), tool)
  return configuration?.clusters.flatMap(({ cluster }) => cluster.cluster_id ?? []) ?? []
}

/** Finds the switches that differ from their defaults in any client's settings, and returns them as options of `up`. */
const switchesIn = async (dataDirectory: string): Promise<ReadonlyArray<string>> => {
  const tools = new Set(CLIENT_SWITCHES.flatMap((each) => each.tools))
  const files = await Promise.all([...tools].map((tool) => configurationOf(clientFiles(dataDirectory), tool)))
  const clusters = files.flatMap((file) => file?.clusters ?? [])
  return CLIENT_SWITCHES.flatMap(({ name, setting, isInverse = false, choices }) => {
    const values = clusters.map(({ cluster }) => cluster.options?.[setting])
    const value = values.find((each) => each !== undefined && each !== (choices?.[0] ?? false))
    if (value === undefined) return []
    return [`--${isInverse ? 'no-' : ''}${switchFlag(name)}${value === true ? '' : `=${value}`}`]
  })
}

/** The id of the ready-made cluster, from a file in the data folder. */
const readyMadeOn = async (dataDirectory: string): Promise<string | undefined> =>
  /^made (\S+)/.exec((await readFileIfAny(join(dataDirectory, 'ready-made'))) ?? '')?.[1]

/** Queries the running instance for the details that `up` prints. */
export const startedOn = async (
  dataDirectory: string,
  readyMillis: number,
): Promise<E.Either<Problem, StartSummary>> => {
  const instance = await readInstanceFile(dataDirectory)
  return withControl(dataDirectory, async (control): Promise<E.Either<Problem, StartSummary>> => {
    const status = await control.call('status', {})
    if (E.isLeft(status)) return status
    if (instance === undefined) return E.left({ code: 'NotRunning', message: 'The instance has ended.' })
    const logins = await control.call('readyMadeLogins', {})
    const link = status.right.console === undefined ? undefined : await control.call('consoleLink', {})
    if (link !== undefined && E.isLeft(link)) return link
    const [pkcs11, cli] = await Promise.all([
      configuredFor(dataDirectory, 'pkcs11'),
      configuredFor(dataDirectory, 'cli'),
    ])
    return E.right({
      instance,
      ...(await statusOnClock(dataDirectory, status.right)),
      consoleLink: link?.right.url,
      logins: E.isRight(logins) ? logins.right.clusters : [],
      configured: { pkcs11, cli },
      switches: await switchesIn(dataDirectory),
      readyMade: await readyMadeOn(dataDirectory),
      readyMillis,
      dataDirectory,
    })
  })
}
