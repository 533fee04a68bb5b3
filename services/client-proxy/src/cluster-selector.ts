import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { ClusterClient, ClusterFollower } from '@hsmlab/client'
import { chooseCluster } from '@hsmlab/domain'
import type { ClientTool, HasClientFiles, HasClock, HasCryptoEngine, HasLogger } from '@hsmlab/ports'
import type { ClusterClients } from './cluster-clients.ts'
import {
  type Authority,
  type ConfiguredClient,
  configuredClients,
  type FoundCluster,
  isConfigured,
} from './configured-clusters.ts'
import { type KnownClusters, rememberClusters } from './known-clusters.ts'
import { choiceProblem, namesInServerName } from './named-cluster.ts'
import { dataFolderSettings, ownSettings, type OwnSettings, type RemoteProgram } from './settings-files.ts'
import { type ConfigurationProblem, type NoCluster, noCluster } from './why-no-cluster.ts'

/** A cluster's shared client, with the settings of one program. `certificates` is that program's chain in PEM. */
export type SelectedCluster = Omit<ConfiguredClient, 'settings'> &
  Readonly<{
    client: ClusterClient
    certificates: string | undefined
    /** The cluster's real CA, and its certificates from an HSM, which are empty if none responds. Missing for an unknown cluster. */
    identity: Readonly<{ customerCa: string; chain: () => Promise<string> }> | undefined
  }>

type Preferences = Readonly<{
  /** Receives a hint for the user if there are several clusters and none is configured. */
  note?: (text: string) => void
  /** The id of the cluster to use if none is configured. */
  wanted?: string | undefined
  /** The program's own settings file, which overrides the configuration of this machine. */
  own?: OwnSettings | undefined
  /** Set for a program on the network. It never gets the certificate or the addresses of this machine's settings. */
  remote?: RemoteProgram | undefined
  /** The selection opens no session on an HSM, and waits only briefly for the controller. */
  isDryRun?: boolean
}>

/** Decides which clusters a client tool uses. */
export interface ClusterSelector {
  /** Reads the tool's current configuration, and connects to its clusters. */
  readonly select: (
    tool: ClientTool,
    preferences?: Preferences,
  ) => Promise<E.Either<ConfigurationProblem, ReadonlyArray<SelectedCluster>>>
  /**
   * The clusters whose certificate the listener may present for a TLS server name, best first. A name that fits several clusters or none
   * is not refused yet, because a failed handshake could not tell the program why.
   */
  readonly forServerName: (name: string) => Promise<E.Either<ConfigurationProblem, ReadonlyArray<() => ClusterClient>>>
  /** The message for the user when `select` has found no cluster. */
  readonly whyNoCluster: () => Promise<NoCluster>
}

const DRY_RUN_MILLIS = 200
const NO_SETTINGS = utf8Bytes('{}')

type Env = HasClientFiles & HasClock & HasCryptoEngine & HasLogger & Readonly<{ clusters: ClusterFollower }>
type Options = Pick<Authority, 'controllerKey' | 'isOwnAddress'>
type Context = Options &
  Readonly<{ env: Env; clients: ClusterClients; known: KnownClusters; warn: (text: string) => void }>

const plainClient = ({ clients, known, controllerKey }: Context, clusterId: string): ClusterClient => {
  const hsmCaCertificate = known.customerCas.get(clusterId) ?? ''
  return clients.clientFor({ servers: [], hsmCaCertificate, controllerKey, clusterId, retryMode: 'standard' })
}

/** An unreachable cluster is not skipped, because its programs would silently switch clusters. */
const firstActivated = async (context: Context, isDryRun = false): Promise<string | undefined> => {
  for (const id of context.known.ids) {
    const client = plainClient(context, id)
    if (!isDryRun) await context.clients.whyInactive(client)
    if (!context.clients.wasUnactivated(client)) return id
  }
  return context.known.ids[0]
}

/** Programs without a configuration get the first activated cluster, and keep it when more clusters are created. */
const instanceDefault = async (
  context: Context,
  tool: ClientTool,
  { note, wanted, isDryRun }: Preferences,
): FoundCluster => {
  const { ids } = context.known
  if (ids.length < 2) return E.right(ids[0])
  if (wanted !== undefined && ids.includes(wanted)) return E.right(wanted)
  const chosen = await firstActivated(context, isDryRun)
  const how = `configure-${tool} --cluster-id ID`
  note?.(`There are several clusters (${ids.join(', ')}). Choose one with: ${how}. Until then ${chosen} is used.`)
  return E.right(chosen)
}

/** A program's own settings that name no cluster follow those of the data folder, unless those are damaged. */
const dataFolderDefault = async (context: Context, tool: ClientTool, preferences: Preferences): FoundCluster => {
  const defaultCluster = (): FoundCluster => instanceDefault(context, tool, preferences)
  const file = await dataFolderSettings(context.env, tool, context.warn)
  if (E.isLeft(file)) return defaultCluster()
  const configured = await configuredClients(context.env, { ...context, defaultCluster }, file.right)
  return E.isLeft(configured) ? configured : E.right(configured.right[0]?.settings.clusterId)
}

const selected = (context: Context, { settings, ...program }: ConfiguredClient): SelectedCluster => {
  const { clients, known } = context
  const { clusterId = '', credentials } = settings
  const customerCa = known.customerCas.get(clusterId)
  const chain = async (): Promise<string> => {
    const identity = await clients.listenerIdentity(plainClient(context, clusterId))
    return E.isLeft(identity) ? '' : identity.right.certificates
  }
  return {
    ...program,
    client: clients.clientFor(settings),
    certificates: credentials?.certificates,
    identity: customerCa === undefined ? undefined : { customerCa, chain },
  }
}

const forServerName = async (context: Context, serverName: string): ReturnType<ClusterSelector['forServerName']> => {
  const names = namesInServerName(context.env, context.known, serverName)
  const choice = chooseCluster(context.known, names)
  const clientsOf = (ids: ReadonlyArray<string>) => E.right(ids.map((id) => () => plainClient(context, id)))
  if (choice._tag === 'Chosen') return clientsOf([choice.clusterId])
  if (choice._tag === 'Unknown' && names.clusterId !== undefined) return E.left(choiceProblem(choice, names, 'pkcs11'))
  const usual = await dataFolderDefault(context, 'pkcs11', {})
  const isUsual = (id: string): boolean => E.isRight(usual) && usual.right === id
  if (choice._tag === 'Several')
    return clientsOf(choice.clusterIds.toSorted((one, other) => Number(isUsual(other)) - Number(isUsual(one))))
  return E.isLeft(usual) ? usual : clientsOf(context.known.ids.filter(isUsual))
}

export const clusterSelector = (
  env: Env,
  { controllerKey, isOwnAddress }: Options,
  clients: ClusterClients,
): ClusterSelector => {
  const knownClusters = rememberClusters(env.clock, env.clusters)

  /** Each warning is logged only once, because the file is read again for every program. */
  const warned = new Set<string>()
  const warn = (text: string): void => {
    if (!warned.has(text)) env.logger.log('warn', text)
    warned.add(text)
  }
  const shared = { env, clients, controllerKey, isOwnAddress, warn }

  return {
    select: async (tool, preferences = {}) => {
      const { remote, own = remote && NO_SETTINGS } = preferences
      const file = await (own === undefined
        ? dataFolderSettings(env, tool, warn)
        : ownSettings(env, { tool, own, remote }, preferences.isDryRun))
      if (E.isLeft(file)) return file
      const needsController =
        own !== undefined || file.right.entries.some((one) => !isConfigured(one) || E.isLeft(one.ca))
      const known = await knownClusters(needsController, preferences.isDryRun === true ? DRY_RUN_MILLIS : undefined)
      const context = { ...shared, known }
      const defaultCluster = (): FoundCluster =>
        (own === undefined ? instanceDefault : dataFolderDefault)(context, tool, preferences)
      const configured = await configuredClients(env, { ...context, defaultCluster }, file.right)
      return E.isLeft(configured) ? configured : E.right(configured.right.map((one) => selected(context, one)))
    },
    forServerName: async (name) => forServerName({ ...shared, known: await knownClusters() }, name),
    whyNoCluster: async () => {
      const { hasAnswered, ids } = await knownClusters()
      return noCluster(hasAnswered ? ids : undefined)
    },
  }
}
