import * as E from 'fp-ts/lib/Either.js'
import { type ClientConfiguration, type ClientOptions, unnamedCluster } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'
import { changeSettings, HSM_CA_FILE } from './change-settings.ts'
import { CLIENT_SWITCHES, type ClientSwitches } from './client-switches.ts'

/** The settings file of a client cannot be read or written. */
export type SwitchesFailed = Readonly<{ _tag: 'SwitchesFailed'; why: string }>

const optionsFor = (tool: ClientTool, switches: ClientSwitches): ClientOptions =>
  Object.fromEntries(
    CLIENT_SWITCHES.flatMap(({ name, tools, setting, isInverse }) => {
      const value = switches[name]
      return value === undefined || !tools.includes(tool) ? [] : [[setting, isInverse ? value === false : value]]
    }),
  )

export const withOptions = (configuration: ClientConfiguration, options: ClientOptions): ClientConfiguration => ({
  ...configuration,
  clusters: (configuration.clusters.length > 0 ? configuration.clusters : [unnamedCluster(HSM_CA_FILE)]).map((one) => ({
    ...one,
    cluster: { ...one.cluster, options: { ...one.cluster.options, ...options } },
  })),
})

/** Sets switches in the clients' settings of a data folder, as the configure tools do. All other settings stay. */
export const writeSwitches = async (
  dataDirectory: string,
  switches: ClientSwitches = {},
): Promise<E.Either<SwitchesFailed, void>> => {
  const given = CLIENT_SWITCHES.filter(({ name }) => switches[name] !== undefined)
  for (const tool of new Set(given.flatMap(({ tools }) => tools))) {
    const written = await changeSettings(dataDirectory, tool, (before) =>
      withOptions(before, optionsFor(tool, switches)),
    )
    if (E.isLeft(written)) return E.left({ _tag: 'SwitchesFailed', why: written.left })
  }
  return E.right(undefined)
}
