import * as E from 'fp-ts/lib/Either.js'
import {
  clientSettings,
  type ConfiguredCluster,
  librarySettings,
  readClientConfiguration,
  unnamedCluster,
} from '@hsmlab/client'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { ClientTool } from '@hsmlab/ports'
import { type FileProblem, problemText, readText } from '@hsmlab/user-files'
import type { Authority, ConfigurationProblem, ConfiguredClient } from './configured-clusters.ts'

/** The bytes of a settings file sent by a program. A library appends its tool name and the file's path, each after a zero byte. */
export type OwnSettings = Uint8Array

type Origin = Readonly<{ bytes: Uint8Array; isOfJava: boolean; name: string }>

const originOf = (own: OwnSettings, tool: ClientTool): Origin => {
  const second = own.lastIndexOf(0)
  const first = second < 1 ? -1 : own.lastIndexOf(0, second - 1)
  const path = readText(own.subarray(second + 1))
  if (first < 0 || E.isLeft(path)) return { bytes: own, isOfJava: false, name: `cloudhsm-${tool}.cfg` }
  const isOfJava = own.subarray(first + 1, second).join() === utf8Bytes('jce').join()
  return { bytes: own.subarray(0, first), isOfJava, name: path.right }
}

const clusterOf = async (
  { controllerKey, knownClusters }: Authority,
  present: ReadonlyArray<ConfiguredClient>,
  { cluster: { cluster_id: clusterId } }: ConfiguredCluster,
): Promise<E.Either<ConfigurationProblem, ConfiguredClient | undefined>> => {
  const found = clusterId === undefined ? present[0] : present.find(({ settings }) => settings.clusterId === clusterId)
  if (found !== undefined || clusterId === undefined) return E.right(found)
  const hsmCaCertificate = await knownClusters.customerCa(clusterId)
  if (hsmCaCertificate === undefined) return E.left(`There is no cluster ${clusterId} here`)
  const settings = { servers: [], hsmCaCertificate, controllerKey, clusterId, retryMode: 'standard' } as const
  return E.right({ settings, library: librarySettings() })
}

/**
 * Applies a program's settings file to the clusters configured here. Its cluster ids and options take effect. Its addresses and paths refer
 * to the program's machine, and are ignored.
 */
export const withOwnSettings = async (
  authority: Authority,
  tool: ClientTool,
  present: ReadonlyArray<ConfiguredClient>,
  own: OwnSettings,
): Promise<E.Either<ConfigurationProblem, ReadonlyArray<ConfiguredClient>>> => {
  const { bytes, isOfJava, name } = originOf(own, tool)
  const text = readText(bytes)
  const read = E.isLeft(text) ? text : readClientConfiguration(text.right)
  if (E.isLeft(read)) {
    return E.mapLeft((problem: FileProblem) => problemText(name, [problem]))(read)
  }
  const { clusters: all } = read.right.configuration
  // The JCE provider uses one cluster, and its key store copies session keys to persist them.
  const clusters = isOfJava ? [all[0] ?? unnamedCluster('')] : all
  if (clusters.length === 0) return E.right(present)
  const clients: ConfiguredClient[] = []
  for (const configured of clusters) {
    const client = await clusterOf(authority, present, configured)
    if (E.isLeft(client)) return client
    if (client.right === undefined) continue
    const { retryMode } = clientSettings(configured, '')
    const library = librarySettings({ ...configured.cluster.options, ...(isOfJava && { enable_copy_object: true }) })
    clients.push({ settings: { ...client.right.settings, retryMode }, library })
  }
  return E.right(clients)
}
