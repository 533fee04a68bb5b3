import { existsSync, readFileSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath } from '@hsmlab/adapter-node/local'
import { librarySettings, readClientConfiguration } from '@hsmlab/client'
import type { Observation } from '@hsmlab/operator-api'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import { readText } from '@hsmlab/user-files'

/** The entries in a data folder's client settings that turn the key availability check off. A file that cannot be read has none. */
export const uncheckedClients = (root: string): NonNullable<Observation['uncheckedClients']> =>
  CLIENT_TOOLS.flatMap((tool) => {
    const path = clientConfigurationPath(root, tool)
    if (!existsSync(path)) return []
    const bytes = E.tryCatch(() => readFileSync(path), String)
    const text = E.isLeft(bytes) ? undefined : readText(bytes.right)
    const read = text === undefined || E.isLeft(text) ? undefined : readClientConfiguration(text.right)
    if (read === undefined || E.isLeft(read)) return []
    return read.right.configuration.clusters.flatMap(({ cluster: { cluster_id: clusterId, options } }) =>
      librarySettings(options).keyAvailabilityCheck ? [] : [{ tool, ...(clusterId !== undefined && { clusterId }) }],
    )
  })
