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
import type { Rejection } from '@hsmlab/pkcs11'
import type { ClientCredentials, ClientTool, HasClientFiles } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import { clusterAt, hsmAddressesOf, isHsmAddress } from './configured-addresses.ts'
import type { KnownClusters } from './known-clusters.ts'

/** A client tool's settings for one cluster. */
export type ConfiguredClient = Readonly<{
  settings: ClusterSettings
  library: LibrarySettings
  /** The HSM addresses that a user has configured. Empty if the settings follow the cluster. */
  addresses: ReadonlyArray<string>
  /** The tool that changes these settings. */
  tool: ClientTool
  /** The reason why the configured client certificate is not used. */
  whyNoCertificate?: string | undefined
}>

/** A configuration error, worded for the user. */
export type ConfigurationProblem = string | Pick<Rejection, 'message' | 'reasonCode'>

/** The controller's public key, and the clusters that it has signed, in order of creation. */
export type Authority = Readonly<{
  controllerKey: Uint8Array
  knownClusters: KnownClusters
  /** True for an address of hsmlab's own machine. */
  isOwnAddress: (address: string) => boolean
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
export const defaultClusters = async (
  authority: Authority,
  tool: ClientTool,
  { library, ...options }: Options = DEFAULTS,
): Promise<ReadonlyArray<ConfiguredClient>> => {
  const { controllerKey, knownClusters, choose } = authority
  const clients: ConfiguredClient[] = []
  for (const clusterId of (await knownClusters.ids()) ?? []) {
    const hsmCaCertificate = await knownClusters.customerCa(clusterId)
    if (hsmCaCertificate === undefined) continue
    clients.push({
      settings: { servers: [], hsmCaCertificate, controllerKey, clusterId, ...options },
      library,
      addresses: [],
      tool,
    })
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
  if (text.right === undefined) return E.right(await defaultClusters(authority, tool))
  const file = `cloudhsm-${tool}.cfg`
  const read = readClientConfiguration(text.right)
  if (E.isLeft(read)) return E.left(problemText(file, [read.left]))
  const { configuration, unknown } = read.right
  if (unknown.length > 0) warn(problemText(file, unknown))
  const clients: ConfiguredClient[] = []
  for (const configured of configuration.clusters) {
    const client = await oneClient(env, authority, tool, configured)
    if (E.isLeft(client)) return client
    clients.push(...client.right)
  }
  return E.right(clients.length > 0 ? clients : await defaultClusters(authority, tool))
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

/** Finds the cluster of settings that have only addresses. If their HSMs are gone and forgotten, the customer's CA identifies it. */
const clusterByAddress = async (
  authority: Authority,
  addresses: ReadonlyArray<string>,
  hsmCaCertificate: string,
): Promise<string | undefined> => {
  const { knownClusters } = authority
  const hasCa = async (id: string): Promise<boolean> =>
    (await knownClusters.customerCa(id))?.trim() === hsmCaCertificate.trim()
  const found = await clusterAt(authority, addresses, hasCa)
  const [first] = addresses
  if (found !== undefined || first === undefined || !(await isHsmAddress(authority, first))) return found
  for (const { clusterId } of await knownClusters.addresses()) if (await hasCa(clusterId)) return clusterId
  return undefined
}

const oneClient = async (
  env: HasClientFiles,
  authority: Authority,
  tool: ClientTool,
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
    return E.right(await defaultClusters(authority, tool, { library, retryMode, ...credentials.right }))
  }
  const known =
    E.isRight(named) || clusterId === undefined ? undefined : await authority.knownClusters.customerCa(clusterId)
  const hsmCaCertificate = E.isRight(named) ? named.right : known
  if (hsmCaCertificate === undefined) return E.left(`hsm_ca_file: ${E.isLeft(named) ? named.left : path}`)
  const { controllerKey } = authority
  const whole = { ...settings, ...credentials.right, hsmCaCertificate, retryMode, controllerKey }
  const addresses = await hsmAddressesOf(authority, configured, 'data-folder')
  const found = clusterId ?? (await clusterByAddress(authority, addresses, hsmCaCertificate))
  return E.right([{ settings: found === undefined ? whole : { ...whole, clusterId: found }, library, addresses, tool }])
}
