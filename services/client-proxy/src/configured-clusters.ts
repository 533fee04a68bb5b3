import * as E from 'fp-ts/lib/Either.js'
import {
  clientSettings,
  type ClusterSettings,
  HOSTNAME_PLACEHOLDER,
  librarySettings,
  type LibrarySettings,
  serversOf,
} from '@hsmlab/client'
import { chooseCluster, hasAddress, type KnownAddress } from '@hsmlab/domain'
import type { ClientTool, HasClientFiles, HasCryptoEngine } from '@hsmlab/ports'
import { type ConfiguredAddresses, configuredAddresses, isSimulated } from './configured-addresses.ts'
import type { KnownClusters } from './known-clusters.ts'
import { choiceProblem, clustersOfCa, fingerprintsOf, providerCluster } from './named-cluster.ts'
import { DATA_FOLDER_CA, type SettingsEntry, type SettingsFile } from './settings-files.ts'
import type { SettingsDefects } from './settings-refusal.ts'
import type { ConfigurationProblem } from './why-no-cluster.ts'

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
  defects: SettingsDefects
}>

/** A cluster's id. `undefined`: the instance has no cluster. */
export type FoundCluster = Promise<E.Either<ConfigurationProblem, string | undefined>>

/** The controller's public key, and the clusters that it has signed. */
export type Authority = Readonly<{
  controllerKey: Uint8Array
  known: KnownClusters
  /** True for an address of hsmlab's own machine. */
  isOwnAddress: (address: string) => boolean
  /** The cluster of settings that name none. */
  defaultCluster: () => FoundCluster
}>

type Env = HasClientFiles & HasCryptoEngine

const isRemote = ({ source }: SettingsFile): boolean => source === 'network' || source === 'resolved'

/** Whether a user has given the entry an id or a server. */
export const isConfigured = ({ configured }: SettingsEntry): boolean =>
  (configured.cluster.cluster_id ?? configured.cluster.hsm_addresses?.[0] ?? serversOf(configured)[0]) !== undefined

/**
 * Whether the CA names a cluster by itself. hsmlab puts the data folder's CA into settings that only have options. And the tools of an
 * installed client share one file, so a tool that was never configured may find the CA of an earlier instance there.
 */
const namesCa = async (env: Env, known: KnownClusters, { ca, configured }: SettingsEntry): Promise<boolean> => {
  if (E.isLeft(ca)) return false
  const own = fingerprintsOf(env, ca.right)
  const { servers, hsm_ca_file: path } = configured.cluster
  const isAsInstalled =
    servers[0]?.hostname === HOSTNAME_PLACEHOLDER && /(?:^|(?:etc|CloudHSM)[/\\])customerCA\.crt$/.test(path)
  if (isAsInstalled && clustersOfCa(env, known, own).length !== 1) return false
  const usual = await env.clientFiles.certificate(DATA_FOLDER_CA)
  return E.isLeft(usual) || fingerprintsOf(env, usual.right).join() !== own.join()
}

const clusterOf = async (
  env: Env,
  { known, defaultCluster }: Authority,
  file: SettingsFile,
  entry: SettingsEntry,
  { addresses, hasListener }: ConfiguredAddresses,
): FoundCluster => {
  const { cluster_id: clusterId, hsm_ca_fingerprints: inCode } = entry.configured.cluster
  const ofCa = clustersOfCa(env, known, inCode ?? (E.isRight(entry.ca) ? fingerprintsOf(env, entry.ca.right) : []))
  if (inCode !== undefined) return providerCluster(known, { clusterId, addresses, ofCa }, isRemote(file))
  // The listener presents the default cluster's certificate before it sees the settings, so its address means that cluster.
  const usesCa = addresses.length > 0 || (!hasListener && !isRemote(file) && (await namesCa(env, known, entry)))
  const names = { clusterId, addresses, ofCa: usesCa ? ofCa : undefined }
  const choice = chooseCluster(known, names)
  if (choice._tag === 'Chosen') return E.right(choice.clusterId)
  if (choice._tag === 'Unnamed') return defaultCluster()
  if (choice._tag === 'NoMatch' && known.ids.length === 0) return E.right(undefined)
  return E.left(choiceProblem(choice, names, file.tool))
}

/**
 * Whether the HSMs themselves must identify an entry of the data folder: the controller has never responded, or does not know the entry.
 * Such an entry does not block the file's other clusters.
 */
const isLeftToHsms = (
  known: KnownClusters,
  { source, entries }: SettingsFile,
  entry: SettingsEntry,
  { addresses }: ConfiguredAddresses,
): boolean => {
  if (source !== 'data-folder' || !isConfigured(entry) || E.isLeft(entry.ca)) return false
  if (!known.hasAnswered) return true
  const { cluster_id: clusterId } = entry.configured.cluster
  if (entries.length > 1 && chooseCluster(known, { clusterId, addresses })._tag === 'Unknown') return true
  return clusterId === undefined && !addresses.some((address) => isSimulated(known, address))
}

/** Admission knows each HSM by its IPv4 address. */
const asIpV4 = (hsms: ReadonlyArray<KnownAddress>, clusterId: string | undefined, address: string): string =>
  hsms.find((hsm) => hsm.clusterId === clusterId && hasAddress(hsm, address))?.address ?? address

/** An untouched installation needs no address. Neither does one whose only change is this client's CA, because a CA selects a cluster. */
const missingAddress = (
  { tool, configuredTools = [], isDefault }: SettingsFile,
  entry: SettingsEntry,
): SettingsDefects['missingAddress'] => {
  if (configuredTools.length === 0 || (isConfigured(entry) && isDefault !== true)) return undefined
  const hasOptions = Object.values(entry.configured.cluster.options ?? {}).some((value) => value !== false)
  return { configuredTools, hasOnlyCa: configuredTools.join() === tool && !hasOptions }
}

const defectsOf = async (
  env: Env,
  known: KnownClusters,
  file: SettingsFile,
  entry: SettingsEntry,
  id?: string,
): Promise<SettingsDefects> => {
  const { hsm_ca_file: path, hsm_ca_fingerprints: inCode, client_cert_path, client_key_path } = entry.configured.cluster
  const paths = [client_cert_path, client_key_path].filter((one) => one !== undefined)
  // A TLS handshake verifies one cluster.
  const isVerified = isRemote(file) && file.entries.length === 1
  const isChanged = isConfigured(entry) || (file.configuredTools ?? []).length > 0
  const needsCa = !isVerified && inCode === undefined && (isChanged || (await namesCa(env, known, entry)))
  const hasId = file.entries.some(
    ({ configured: { cluster } }) => cluster.cluster_id === id && !cluster.cluster_id_inferred,
  )
  return {
    unverifiedCa: needsCa ? { path, content: entry.ca } : undefined,
    missingAddress: missingAddress(file, entry),
    hasHalfCertificate: paths.length === 1,
    hasCertificateInCode: inCode !== undefined && paths.length > 0,
    isOneOfSeveral: file.entries.length > 1,
    lacksId: !hasId,
  }
}

/** The JCE provider's key store copies session keys to persist them. */
const libraryOf = (tool: ClientTool, { configured }: SettingsEntry): LibrarySettings => ({
  ...librarySettings({ ...configured.cluster.options, ...(tool === 'jce' && { enable_copy_object: true }) }),
  isJce: tool === 'jce',
  isOpenSsl: tool === 'dyn' || tool === 'openssl-provider',
})

/** Finds the cluster of each entry in a settings file. */
export const configuredClients = async (
  env: Env,
  authority: Authority,
  file: SettingsFile,
): Promise<E.Either<ConfigurationProblem, ReadonlyArray<ConfiguredClient>>> => {
  const { known, controllerKey, isOwnAddress } = authority
  const { tool, source } = file
  const clients: ConfiguredClient[] = []
  for (const entry of file.entries) {
    const { configured, ca, credentials, whyNoCertificate } = entry
    const named = configuredAddresses(known, isOwnAddress, configured, source)
    const found = isLeftToHsms(known, file, entry, named)
      ? E.right(configured.cluster.cluster_id)
      : await clusterOf(env, authority, file, entry, named)
    if (E.isLeft(found)) return found
    const clusterId = found.right
    // The proxy connects with the servers and the CA of the data folder's settings, so a wrong CA fails there in lenient mode too.
    const isDirect = source === 'data-folder' && isConfigured(entry)
    const trusted = isDirect && E.isRight(ca) ? ca.right : known.customerCas.get(clusterId ?? '')
    if (trusted === undefined) continue
    clients.push({
      settings: {
        ...clientSettings(configured, trusted),
        controllerKey,
        ...(!isDirect && { servers: [] }),
        ...(clusterId !== undefined && { clusterId }),
        ...(credentials && { credentials }),
      },
      library: libraryOf(tool, entry),
      addresses: named.hasListener ? [] : named.addresses.map((one) => asIpV4(known.addresses, clusterId, one)),
      tool,
      whyNoCertificate,
      defects: await defectsOf(env, known, file, entry, clusterId),
    })
  }
  return E.right(clients)
}
