import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath, readNamedFileIfAny, systemReason, writeSecretFile } from '@hsmlab/adapter-node/local'
import { ClientConfiguration, type ClientOptions, readClientConfiguration, unnamedCluster } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import { CLIENT_SWITCHES, type ClientSwitches } from './client-switches.ts'

/** The settings file of a client cannot be read or written. */
export type SwitchesFailed = Readonly<{ _tag: 'SwitchesFailed'; why: string }>

/** Relative, so that a saved state works in another data folder. */
const HSM_CA_FILE = 'customerCA.crt'

const optionsFor = (tool: ClientTool, switches: ClientSwitches): ClientOptions =>
  Object.fromEntries(
    CLIENT_SWITCHES.flatMap(({ name, tools, setting, isInverse }) => {
      const value = switches[name]
      return value === undefined || !tools.includes(tool) ? [] : [[setting, isInverse ? value === false : value]]
    }),
  )

const withOptions = (configuration: ClientConfiguration, options: ClientOptions): ClientConfiguration => ({
  ...configuration,
  clusters: (configuration.clusters.length > 0 ? configuration.clusters : [unnamedCluster(HSM_CA_FILE)]).map((one) => ({
    ...one,
    cluster: { ...one.cluster, options: { ...one.cluster.options, ...options } },
  })),
})

/** Left: why the file could not be changed. */
const writeOptions = async (path: string, options: ClientOptions): Promise<E.Either<string, void>> => {
  const text = await readNamedFileIfAny(path)
  if (E.isLeft(text)) return text
  const read = readClientConfiguration(text.right ?? '{}', HSM_CA_FILE)
  if (E.isLeft(read)) return E.left(`${problemText(path, [read.left])}. Correct the file, or remove it.`)
  const changed = withOptions(read.right.configuration, options)
  if (isDeepStrictEqual(changed, read.right.configuration)) return E.right(undefined)
  try {
    return E.right(
      await writeSecretFile(path, `${JSON.stringify(ClientConfiguration.encode(changed), undefined, 2)}\n`),
    )
  } catch (cause) {
    return E.left(`Cannot write ${path}: ${systemReason(cause)}.`)
  }
}

/** Sets switches in the clients' settings of a data folder, as the configure tools do. All other settings stay. */
export const writeSwitches = async (
  dataDirectory: string,
  switches: ClientSwitches = {},
): Promise<E.Either<SwitchesFailed, void>> => {
  const given = CLIENT_SWITCHES.filter(({ name }) => switches[name] !== undefined)
  for (const tool of new Set(given.flatMap(({ tools }) => tools))) {
    const written = await writeOptions(clientConfigurationPath(dataDirectory, tool), optionsFor(tool, switches))
    if (E.isLeft(written)) return E.left({ _tag: 'SwitchesFailed', why: written.left })
  }
  return E.right(undefined)
}
