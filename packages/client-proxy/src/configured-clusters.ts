import * as E from 'fp-ts/lib/Either.js'
import {
  clientSettings,
  type ClusterSettings,
  type ConfiguredCluster,
  librarySettings,
  type LibrarySettings,
  readClientConfiguration,
  serversOf,
} from '@hsmlab/client'
import type { ClientCredentials, ClientTool, HasClientFiles } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import type { KnownClusters } from './known-clusters.ts'

/** A client tool's settings for one cluster. */
export type ConfiguredClient = Readonly<{ settings: ClusterSettings; library: LibrarySettings }>

/** A configuration error, worded for the user. */
export type ConfigurationProblem = string

/** The controller's public key, and the clusters that it has signed, in order of creation. */
export type Authority = Readonly<{
  controllerKey: Uint8Array
  knownClusters: KnownClusters
  /** Chooses the cluster for programs without a configuration. */
  choose: (clients: ReadonlyArray<ConfiguredClient>) => Promise<ConfiguredClient | undefined>
}>

type Options = Readonly<{
  library: LibrarySettings
  retryMode: 'standard' | 'off'
  credentials?: ClientCredentials
}>

const DEFAULTS: Options = { library: librarySettings(), retryMode: 'standard' }

/** Programs without a configuration get the first active cluster, and keep it when more clusters are created. */
const unconfigured = async (
  authority: Authority,
  { library, ...options }: Options,
): Promise<ReadonlyArray<ConfiguredClient>> => {
  const { controllerKey, knownClusters, choose } = authority
  const clients: ConfiguredClient[] = []
  for (const clusterId of (await knownClusters.ids()) ?? []) {
    const hsmCaCertificate = await knownClusters.customerCa(clusterId)
    if (hsmCaCertificate === undefined) continue
    clients.push({ settings: { servers: [], hsmCaCertificate, controllerKey, clusterId, ...options }, library })
  }
  const chosen = clients.length < 2 ? clients[0] : await choose(clients)
  return chosen === undefined ? [] : [chosen]
}

/** Returns the clusters that `tool` uses: those in its configuration file, or the default cluster if there is no file. */
export const configuredClients = async (
  env: HasClientFiles,
  authority: Authority,
  tool: ClientTool,
  warn: (text: string) => void,
): Promise<E.Either<ConfigurationProblem, ReadonlyArray<ConfiguredClient>>> => {
  const text = await env.clientFiles.configuration(tool)
  if (E.isLeft(text)) return text
  if (text.right === undefined) return E.right(await unconfigured(authority, DEFAULTS))
  const file = `cloudhsm-${tool}.cfg`
  const read = readClientConfiguration(text.right)
  if (E.isLeft(read)) return E.left(problemText(file, [read.left]))
  const { configuration, unknown } = read.right
  if (unknown.length > 0) warn(problemText(file, unknown))
  const clients: ConfiguredClient[] = []
  for (const configured of configuration.clusters) {
    const client = await oneClient(env, authority, configured)
    if (E.isLeft(client)) return client
    clients.push(...client.right)
  }
  return E.right(clients.length > 0 ? clients : await unconfigured(authority, DEFAULTS))
}

/** Loads the client certificate for mTLS, if one is configured. */
const credentialsOf = async (
  env: HasClientFiles,
  { cluster }: ConfiguredCluster,
): Promise<E.Either<ConfigurationProblem, Pick<Options, 'credentials'>>> => {
  const { client_cert_path: certificatePath, client_key_path: keyPath } = cluster
  if (certificatePath === undefined || keyPath === undefined) return E.right({})
  const credentials = await env.clientFiles.credentials(certificatePath, keyPath)
  return E.map((own: ClientCredentials) => ({ credentials: own }))(credentials)
}

const oneClient = async (
  env: HasClientFiles,
  authority: Authority,
  configured: ConfiguredCluster,
): Promise<E.Either<ConfigurationProblem, ReadonlyArray<ConfiguredClient>>> => {
  const { cluster_id: clusterId, hsm_ca_file: path } = configured.cluster
  const named = await env.clientFiles.certificate(path)
  const { retryMode, ...settings } = clientSettings(configured, '')
  const library = librarySettings(configured.cluster.options)
  const credentials = await credentialsOf(env, configured)
  if (E.isLeft(credentials)) return credentials
  // An entry with neither an id nor an address only sets options for the default cluster.
  if (clusterId === undefined && serversOf(configured).length === 0) {
    return E.right(await unconfigured(authority, { library, retryMode, ...credentials.right }))
  }
  const known =
    E.isRight(named) || clusterId === undefined ? undefined : await authority.knownClusters.customerCa(clusterId)
  const hsmCaCertificate = E.isRight(named) ? named.right : known
  if (hsmCaCertificate === undefined) return E.left(`hsm_ca_file: ${E.isLeft(named) ? named.left : path}`)
  const { controllerKey } = authority
  const whole = { ...settings, ...credentials.right, hsmCaCertificate, retryMode, controllerKey }
  return E.right([{ settings: clusterId === undefined ? whole : { ...whole, clusterId }, library }])
}
