import * as E from 'fp-ts/lib/Either.js'
import type { ClusterClient, ClusterSettings } from '@hsmlab/client'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { ClientTool, HasBus, HasClientFiles, HasClock, HasCryptoEngine, HasLogger } from '@hsmlab/ports'
import type { ClusterClients } from './cluster-clients.ts'
import {
  type Authority,
  type ConfigurationProblem,
  type ConfiguredClient,
  configuredClients,
  defaultClusters,
} from './configured-clusters.ts'
import { rememberClusters } from './known-clusters.ts'
import { clustersOfCa } from './named-cluster.ts'
import { ownClients, type OwnSettings, type RemoteProgram } from './own-settings.ts'
import { noCluster, notActivated } from './why-no-cluster.ts'

/** A cluster's shared client, with the settings of one program. `certificates` is that program's chain in PEM. */
export type SelectedCluster = Omit<ConfiguredClient, 'settings'> &
  Readonly<{ client: ClusterClient; certificates: string | undefined }>

type Preferences = Readonly<{
  /** Receives a hint for the user if there are several clusters and none is configured. */
  note?: (text: string) => void
  /** The id of the cluster to use if none is configured. */
  wanted?: string | undefined
  /** The program's own settings file, which overrides the configuration of this machine. */
  own?: OwnSettings | undefined
  /** Set for a program on the network. It never gets the certificate or the addresses of this machine's settings. */
  remote?: RemoteProgram | undefined
}>

/** Decides which clusters a client tool uses. */
export interface ClusterSelector {
  /** Reads the tool's current configuration, and connects to its clusters. */
  readonly select: (
    tool: ClientTool,
    preferences?: Preferences,
  ) => Promise<E.Either<ConfigurationProblem, ReadonlyArray<SelectedCluster>>>
  /** The ids of the clusters whose customer CA has one of these fingerprints. */
  readonly clustersOfCa: (fingerprints: ReadonlyArray<string>) => Promise<ReadonlyArray<string>>
  /** The message for the user when `select` has found no cluster. */
  readonly whyNoCluster: () => Promise<string>
}

const NO_SETTINGS = utf8Bytes('{}')

/** Returns the first activated cluster. An unreachable cluster is not skipped, because its programs would silently switch clusters. */
const defaultCluster = async (
  clients: ClusterClients,
  candidates: ReadonlyArray<ConfiguredClient>,
): Promise<ConfiguredClient | undefined> => {
  for (const candidate of candidates) {
    const client = clients.clientFor(candidate.settings)
    if ((await clients.whyInactive(client)) !== notActivated(client.clusterId())) return candidate
  }
  return candidates[0]
}

const chooser =
  (clients: ClusterClients, tool: ClientTool, { note, wanted }: Preferences) =>
  async (candidates: ReadonlyArray<ConfiguredClient>): Promise<ConfiguredClient | undefined> => {
    const named = candidates.find(({ settings }) => settings.clusterId === wanted)
    if (named !== undefined) return named
    const chosen = await defaultCluster(clients, candidates)
    const ids = candidates.map(({ settings }) => settings.clusterId ?? '').join(', ')
    const how = `configure-${tool} --cluster-id ID`
    note?.(
      `There are several clusters (${ids}). Choose one with: ${how}. Until then ${chosen?.settings.clusterId} is used.`,
    )
    return chosen
  }

export const clusterSelector = (
  env: HasBus & HasClientFiles & HasClock & HasCryptoEngine & HasLogger,
  { controllerKey, isOwnAddress }: Pick<Authority, 'controllerKey' | 'isOwnAddress'>,
  clients: ClusterClients,
): ClusterSelector => {
  const knownClusters = rememberClusters(env, controllerKey)

  /** Each warning is logged only once, because the file is read again for every program. */
  const warned = new Set<string>()
  const warn = (text: string): void => {
    if (!warned.has(text)) env.logger.log('warn', text)
    warned.add(text)
  }

  /** A certificate's first program needs a new client, which must find the HSMs while the controller is down too. */
  const clientFor = (settings: ClusterSettings): ClusterClient => {
    const known = settings.credentials === undefined ? [] : knownClusters.lastAddresses(settings.clusterId)
    return clients.clientFor(known.length === 0 ? settings : { ...settings, servers: known })
  }

  return {
    select: async (tool, preferences = {}) => {
      const { remote, own = remote && NO_SETTINGS } = preferences
      const authority = { controllerKey, isOwnAddress, knownClusters, choose: chooser(clients, tool, preferences) }
      const withoutNote = { ...authority, choose: chooser(clients, tool, { wanted: preferences.wanted }) }
      // An error in the data folder's settings must not stop a program that has its own.
      const defaults = async (isSelectedByAddress: boolean): Promise<ReadonlyArray<ConfiguredClient>> => {
        const chosen = isSelectedByAddress ? withoutNote : authority
        const present = await configuredClients(env, chosen, tool, warn)
        return E.isRight(present) ? present.right : defaultClusters(chosen, tool)
      }
      const configured = await (own === undefined
        ? configuredClients(env, authority, tool, warn)
        : ownClients(env, authority, { tool, own, remote }, defaults))
      if (E.isLeft(configured)) return configured
      return E.right(
        configured.right.map(({ settings, ...program }) => ({
          ...program,
          client: clientFor(settings),
          certificates: settings.credentials?.certificates,
        })),
      )
    },
    clustersOfCa: (fingerprints) => clustersOfCa(env, { knownClusters }, fingerprints),
    whyNoCluster: async () => noCluster(await knownClusters.ids()),
  }
}
