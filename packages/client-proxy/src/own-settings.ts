import * as E from 'fp-ts/lib/Either.js'
import {
  clientSettings,
  type ConfiguredCluster,
  librarySettings,
  readClientConfiguration,
  unnamedCluster,
} from '@hsmlab/client'
import { utf8Text } from '@hsmlab/event-sourcing'
import type { ClientCredentials, ClientTool, HasClientFiles, HasCryptoEngine } from '@hsmlab/ports'
import { type FileProblem, problemText, readText } from '@hsmlab/user-files'
import { clusterAt, hsmAddressesOf, hsmInServerName, type Source } from './configured-addresses.ts'
import type { Authority, ConfigurationProblem, ConfiguredClient } from './configured-clusters.ts'
import { namedCluster } from './named-cluster.ts'

/** The bytes of a settings file sent by a program. A library appends its tool name and the file's path, each after a zero byte. */
export type OwnSettings = Uint8Array

/** A program that connects over the network. */
export type RemoteProgram = Readonly<{
  /** They stand for the certificate of its TLS connection, if it presented one. */
  credentials: ClientCredentials | undefined
  /** The server name of its TLS connection. */
  serverName?: string
}>

export type Program = Readonly<{ tool: ClientTool; own: OwnSettings; remote: RemoteProgram | undefined }>

type Origin = Readonly<{ bytes: Uint8Array; tool: ClientTool; name: string }>

/** The clusters of the data folder's settings. They are read only for a program that names no cluster id. */
type Defaults = (isSelectedByAddress: boolean) => Promise<ReadonlyArray<ConfiguredClient>>

const TOOLS: ReadonlyArray<ClientTool> = ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider', 'ksp']

const originOf = ({ own, tool }: Program): Origin => {
  const second = own.lastIndexOf(0)
  const first = second < 1 ? -1 : own.lastIndexOf(0, second - 1)
  const path = readText(own.subarray(second + 1))
  if (first < 0 || E.isLeft(path)) return { bytes: own, tool, name: `cloudhsm-${tool}.cfg` }
  const named = utf8Text(own.subarray(first + 1, second))
  return { bytes: own.subarray(0, first), tool: TOOLS.find((one) => one === named) ?? tool, name: path.right }
}

const sourceOf = ({ remote }: Program): Source => {
  if (remote === undefined) return 'socket'
  return hsmInServerName(remote.serverName ?? '') === undefined ? 'network' : 'resolved'
}

/** Relative paths start at the parent of the settings file's folder. */
const pathFrom = (settingsPath: string, path: string): string =>
  /^(?:[/\\~]|[a-z]:)/i.test(path) ? path : `${settingsPath}/../../${path}`

/**
 * A program on the socket has its files on this machine. If they cannot be read, as from a container, the program starts without a
 * certificate, and a refusal gives the reason.
 */
const certificateOf = async (
  { clientFiles }: HasClientFiles,
  { name }: Origin,
  remote: RemoteProgram | undefined,
  { cluster: { client_cert_path: certificatePath, client_key_path: keyPath } }: ConfiguredCluster,
): Promise<Readonly<{ credentials?: ClientCredentials | undefined; whyNoCertificate?: string }>> => {
  if (remote !== undefined) return remote
  if (certificatePath === undefined || keyPath === undefined) return {}
  const read = await clientFiles.credentials(pathFrom(name, certificatePath), pathFrom(name, keyPath))
  return E.isLeft(read) ? { whyNoCertificate: read.left } : { credentials: read.right }
}

type Target = Pick<ConfiguredClient['settings'], 'servers' | 'hsmCaCertificate' | 'controllerKey' | 'clusterId'>

/** The id selects the cluster, else the HSM addresses, else the settings of the data folder. */
const targetOf = async (
  authority: Authority,
  defaults: Defaults,
  named: string | undefined,
  addresses: ReadonlyArray<string>,
): Promise<E.Either<ConfigurationProblem, Target | undefined>> => {
  const { controllerKey, knownClusters } = authority
  const isSelectedByAddress = named === undefined && (await clusterAt(authority, addresses, () => true)) !== undefined
  const usual = named === undefined ? (await defaults(isSelectedByAddress))[0]?.settings : undefined
  const clusterId = named ?? (await clusterAt(authority, addresses, (id) => id === usual?.clusterId))
  if (clusterId === undefined || clusterId === usual?.clusterId) {
    if (usual === undefined) return E.right(undefined)
    const { credentials: _ofDataFolder, ...target } = usual
    return E.right(target)
  }
  const hsmCaCertificate = await knownClusters.customerCa(clusterId)
  if (hsmCaCertificate === undefined) return E.left(`There is no cluster ${clusterId} here`)
  return E.right({ servers: [], hsmCaCertificate, controllerKey, clusterId })
}

/**
 * Returns the clusters of a program's own settings file, with its own addresses, certificate and options. The file's `hsm_ca_file` is for
 * the program's TLS connection, and is ignored here.
 */
export const ownClients = async (
  env: HasClientFiles & HasCryptoEngine,
  authority: Authority,
  program: Program,
  defaults: Defaults,
): Promise<E.Either<ConfigurationProblem, ReadonlyArray<ConfiguredClient>>> => {
  const origin = originOf(program)
  const { tool, name } = origin
  const text = readText(origin.bytes)
  const read = E.isLeft(text) ? text : readClientConfiguration(text.right)
  if (E.isLeft(read)) return E.mapLeft((problem: FileProblem) => problemText(name, [problem]))(read)
  const [first = unnamedCluster(''), ...others] = read.right.configuration.clusters
  const clients: ConfiguredClient[] = []
  // The JCE provider uses one cluster, and its key store copies session keys to persist them.
  for (const configured of tool === 'jce' ? [first] : [first, ...others]) {
    const addresses = await hsmAddressesOf(authority, configured, sourceOf(program))
    const { cluster_id: clusterId, hsm_ca_fingerprints: fingerprints } = configured.cluster
    const isVerified = program.remote !== undefined
    const named =
      fingerprints === undefined
        ? E.right(clusterId)
        : await namedCluster(env, authority, { clusterId, addresses, fingerprints, isVerified })
    if (E.isLeft(named)) return named
    const target = await targetOf(authority, defaults, named.right, addresses)
    if (E.isLeft(target)) return target
    if (target.right === undefined) continue
    const { credentials, whyNoCertificate } = await certificateOf(env, origin, program.remote, configured)
    const { retryMode } = clientSettings(configured, '')
    const settings = { ...target.right, retryMode, ...(credentials && { credentials }) }
    const library = librarySettings({
      ...configured.cluster.options,
      ...(tool === 'jce' && { enable_copy_object: true }),
    })
    const kind = { isJce: tool === 'jce', isOpenSsl: tool === 'dyn' || tool === 'openssl-provider' }
    clients.push({ settings, library: { ...library, ...kind }, addresses, tool, whyNoCertificate })
  }
  return E.right(clients)
}
