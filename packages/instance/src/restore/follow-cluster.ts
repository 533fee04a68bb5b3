import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readFileIfAny, systemErrorMessage, writeSecretFile, writeWholeFile } from '@hsmlab/adapter-node/local'
import { type ClientConfiguration, type ConfiguredCluster, HSM_PORT, serversOf, unnamedCluster } from '@hsmlab/client'
import type { AsyncResult, ClusterSuccession } from '@hsmlab/operator-api'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import { changeSettings, HSM_CA_FILE } from '../switches/change-settings.ts'

const followed = (entry: ConfiguredCluster, { from, to, isDefault }: ClusterSuccession): ConfiguredCluster => {
  const { cluster_id: id } = entry.cluster
  const addresses = serversOf(entry).map(({ hostname }) => hostname)
  const isUnnamed = id === undefined && addresses.length === 0
  const isNamed = id === undefined ? addresses.some((each) => from.addresses.includes(each)) : id === from.clusterId
  if (!(isUnnamed ? isDefault : isNamed)) return entry
  const servers =
    addresses.length === 0 ? [] : to.addresses.map((hostname) => ({ hostname, port: HSM_PORT, enable: true }))
  return { ...entry, cluster: { ...entry.cluster, cluster_id: to.clusterId, servers } }
}

/** The settings with the successor in the place of the replaced cluster. Entries of other clusters stay. */
export const withSuccessor = (settings: ClientConfiguration, succession: ClusterSuccession): ClientConfiguration => {
  const entries =
    settings.clusters.length === 0 && succession.isDefault ? [unnamedCluster(HSM_CA_FILE)] : settings.clusters
  return { ...settings, clusters: entries.map((entry) => followed(entry, succession)) }
}

/** Points the clients of a data folder at the successor, and returns the tools whose files have changed. */
export const followCluster = async (
  dataDirectory: string,
  succession: ClusterSuccession,
): AsyncResult<Readonly<{ tools: ReadonlyArray<string> }>> => {
  const tools: string[] = []
  for (const tool of CLIENT_TOOLS) {
    const changed = await changeSettings(dataDirectory, tool, (settings) => withSuccessor(settings, succession))
    if (E.isLeft(changed)) return E.left({ code: 'SettingsUnchanged', message: changed.left })
    if (changed.right) tools.push(tool)
  }
  return E.right({ tools })
}

/** The successor of the ready-made cluster takes over that role. `clusterIdFile` is read by the user's containers. */
export const followReadyMade =
  (dataDirectory: string, clusterIdFile: string | undefined) =>
  async ({ from, to }: ClusterSuccession): AsyncResult<void> => {
    const marker = join(dataDirectory, 'ready-made')
    try {
      if ((await readFileIfAny(marker))?.trim() !== `made ${from.clusterId}`) return E.right(undefined)
      if (clusterIdFile !== undefined) await writeWholeFile(clusterIdFile, `${to.clusterId}\n`, 0o644)
      return E.right(await writeSecretFile(marker, `made ${to.clusterId}\n`))
    } catch (cause) {
      return E.left({ code: 'SettingsUnchanged', message: systemErrorMessage(cause) })
    }
  }
