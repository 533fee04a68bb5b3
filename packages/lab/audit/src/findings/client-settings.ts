import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath, readNamedFileIfAny } from '@hsmlab/adapter-node/local'
import { readClientConfiguration } from '@hsmlab/client'
import type { ClientSettings } from '@hsmlab/operator-api'
import { CLIENT_TOOLS, type ClientTool } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import { withOriginalPaths } from '../logs/original-paths.ts'

const unreadable = (why: string): ClientSettings => ({ waived: [], unread: [why], mistakes: [why] })

const settingsOf = async (path: string, tool: ClientTool): Promise<ClientSettings | undefined> => {
  const file = withOriginalPaths(path)
  const text = await readNamedFileIfAny(path)
  if (E.isLeft(text)) return unreadable(withOriginalPaths(text.left))
  if (text.right === undefined) return undefined
  const read = readClientConfiguration(text.right)
  if (E.isLeft(read)) return unreadable(problemText(file, [read.left]))
  const { configuration, unknown } = read.right
  const { clusters } = configuration
  return {
    waived: clusters
      .filter(({ cluster }) => cluster.options?.disable_key_availability_check === true)
      .map(({ cluster }) => ({ tool, file, clusterId: clusters.length > 1 ? cluster.cluster_id : undefined })),
    unread: [],
    mistakes: unknown.length === 0 ? [] : [problemText(file, unknown)],
  }
}

/** Reads the settings of all clients in a data folder's `etc/`. */
export const clientSettingsIn = async (dataDirectory: string): Promise<ClientSettings> => {
  const read = await Promise.all(
    CLIENT_TOOLS.map((tool) => settingsOf(clientConfigurationPath(dataDirectory, tool), tool)),
  )
  const all = read.flatMap((each) => each ?? [])
  return {
    waived: all.flatMap(({ waived }) => waived),
    unread: all.flatMap(({ unread }) => unread),
    mistakes: all.flatMap(({ mistakes }) => mistakes),
  }
}
