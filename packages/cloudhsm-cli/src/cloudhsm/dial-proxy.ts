import { existsSync } from 'node:fs'
import type { Socket } from 'node:net'
import { resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  connectToNetwork,
  dataDirectory,
  dialInstance,
  dialUnixSocket,
  type Environment,
  isDataFolder,
  keyOfCertificate,
  namedPath,
  readPemFile,
  systemReason,
  type TlsTrust,
} from '@hsmlab/adapter-node/local'
import { ClientConfiguration, type ConfiguredCluster, HOSTNAME_PLACEHOLDER } from '@hsmlab/client'
import { eniAddress } from '@hsmlab/domain'
import type { LocalError } from '@hsmlab/operator-api'
import { addressRules, type AddressRules, isSimulated, listenerOf, mayBeHsm } from '../simulated-address.ts'
import {
  configuredTools,
  findSettings,
  isDataChosen,
  type NodeTool,
  type OwnSettings,
  readOwnSettings,
} from './own-settings.ts'

type DialResult = Promise<E.Either<LocalError, Socket>>

const neverDialled = (tool: NodeTool): string =>
  `this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or set HSMLAB_LISTENER or AWS_ENDPOINT_URL to the host of hsmlab up --listen. If hsmlab does listen at this address, run: configure-${tool} -a ADDRESS --listener`
const LISTENER_HINT = ' (HSMLAB_LISTENER=HOST[:PORT] says where HSM addresses are resolved)'
const CA_HINT =
  ". The client needs this cluster's customerCA.crt. Under Compose, use /opt/cloudhsm/customerCA.crt in place of a mounted or built-in CA: docs/chaos/containers.md#mounted-files"

const refuse = (message: string): E.Either<LocalError, never> => E.left({ code: 'Unreachable', message })

const enabledServers = ({ cluster }: ConfiguredCluster) => cluster.servers.filter(({ enable }) => enable)

const trustOf = async (
  { folder }: OwnSettings,
  { cluster }: ConfiguredCluster,
): Promise<E.Either<string, TlsTrust>> => {
  const customerCa = await readPemFile(namedPath(cluster.hsm_ca_file, folder), 'certificate')
  if (E.isLeft(customerCa)) return E.left(customerCa.left.replace(/\.?$/, CA_HINT))
  const { client_cert_path: certificatePath, client_key_path: keyPath } = cluster
  const trust = { customerCa: customerCa.right }
  if (certificatePath === undefined || keyPath === undefined) return E.right(trust)
  const certificates = await readPemFile(namedPath(certificatePath, folder), 'certificate')
  if (E.isLeft(certificates)) return certificates
  const key = await readPemFile(namedPath(keyPath, folder), 'privateKey')
  if (E.isLeft(key)) return key
  if (keyOfCertificate(certificates.right, key.right) === undefined) {
    return E.left(`The key ${keyPath} is not that of the certificate ${certificatePath}`)
  }
  return E.right({ ...trust, certificates: certificates.right, key: key.right })
}

/** Tries the servers in turn, as the PKCS#11 module does. */
const overNetwork = async (
  own: OwnSettings,
  configured: ConfiguredCluster,
  rules: AddressRules,
  tool: NodeTool,
): DialResult => {
  const { listener } = rules
  const problems: string[] = []
  for (const server of enabledServers(configured)) {
    const { hostname, port } = server
    // The resolver could read another spelling as another address.
    const host = (mayBeHsm(server, listener) ? eniAddress(hostname) : undefined) ?? hostname
    const isHsm = isSimulated(server, rules)
    const target = isHsm ? listener : { host }
    if (target === undefined) {
      problems.push(`${host} port ${port}: ${neverDialled(tool)}`)
      continue
    }
    if (host === HOSTNAME_PLACEHOLDER) {
      // The message matches that of AWS's tools.
      problems.push(`Config key hostname has invalid value ${host}. Set it with: configure-${tool} -a ADDRESS`)
      continue
    }
    const trust = await trustOf(own, configured)
    if (E.isLeft(trust)) return refuse(trust.left)
    // The label `hsm-10-0-1-10` tells the listener that it stands for this HSM.
    const labels = [configured.cluster.cluster_id ?? [], isHsm ? `hsm-${host.replaceAll(/[.:]/g, '-')}` : []].flat()
    const connected = await connectToNetwork({ port, ...target }, { ...trust.right, serverName: labels.join('.') })
    if (E.isRight(connected)) return connected
    const addressHint = mayBeHsm(server, listener) ? LISTENER_HINT : ''
    const hint = connected.left.isUntrusted ? CA_HINT : addressHint
    problems.push(`${isHsm ? `${host} port ${port}: resolved at ` : ''}${connected.left.message}${hint}`)
  }
  return refuse(problems.join('; '))
}

/** Attaches the CAs. Over the socket, hsmlab reads the client certificate itself, and does not know the folder of the settings. */
const settingsText = async (
  { configuration, folder }: OwnSettings,
  chosen = configuration.clusters,
): Promise<string> => {
  const cas = await Promise.all(
    chosen.map(({ cluster }) => readPemFile(namedPath(cluster.hsm_ca_file, folder), 'certificate')),
  )
  const clusters = chosen.map((one) => {
    const { client_cert_path: certificate, client_key_path: key } = one.cluster
    if (certificate === undefined || key === undefined) return one
    const paths = { client_cert_path: namedPath(certificate, folder), client_key_path: namedPath(key, folder) }
    return { ...one, cluster: { ...one.cluster, ...paths } }
  })
  return JSON.stringify(
    ClientConfiguration.encode({
      ...configuration,
      clusters,
      hsm_ca_certificates: cas.map(E.getOrElse(() => '')),
      configured_tools: configuredTools(folder),
    }),
  )
}

/** All simulated HSMs are behind the same listener. */
const serversText = (cluster: ConfiguredCluster, rules: AddressRules): string =>
  [
    ...new Set(
      enabledServers(cluster).map((server) => (isSimulated(server, rules) ? '' : `${server.hostname} ${server.port}`)),
    ),
  ].join()

/**
 * Selects the cluster to connect to. If clusters have different addresses, the returned settings keep only those that share the selected
 * cluster's address, because that server does not know the others. `undefined` if no cluster has an address.
 */
const settingsFor = (
  { configuration }: OwnSettings,
  clusterId: string | undefined,
  rules: AddressRules,
): E.Either<
  string,
  Readonly<{ remote: ConfiguredCluster; clusters?: ReadonlyArray<ConfiguredCluster> }> | undefined
> => {
  const addressesOf = (cluster: ConfiguredCluster): string => serversText(cluster, rules)
  const remotes = configuration.clusters.filter((one) => enabledServers(one).length > 0)
  const [first] = remotes
  if (first === undefined) return E.right(undefined)
  if (remotes.every((one) => addressesOf(one) === addressesOf(first))) {
    return E.right({ remote: remotes.find(({ cluster }) => cluster.cluster_id === clusterId) ?? first })
  }
  const ids = remotes.flatMap(({ cluster }) => cluster.cluster_id ?? []).join(', ')
  if (clusterId === undefined) {
    return E.left(`Several clusters are configured; choose one with --cluster-id: ${ids}`)
  }
  const remote = remotes.find(({ cluster }) => cluster.cluster_id === clusterId)
  if (remote === undefined) return E.left(`Cluster ${clusterId} is not configured; these are: ${ids}`)
  const clusters = remotes.filter((one) => addressesOf(one) === addressesOf(remote))
  return E.right({ remote, clusters })
}

const withFirstCluster = (own: OwnSettings): OwnSettings => ({
  ...own,
  configuration: { ...own.configuration, clusters: own.configuration.clusters.slice(0, 1) },
})

export const dialSocket = async (path: string): DialResult => {
  const dialled = await dialUnixSocket(path)
  if (E.isRight(dialled)) return dialled
  const why = dialled.left._tag === 'NobodyListens' ? 'nothing listens there' : systemReason(dialled.left.cause)
  return refuse(`The socket ${path} cannot be used: ${why}. Is the instance running?`)
}

/** A connection to the client proxy, and the settings that the client must send on it. */
export type ProxySocket = Readonly<{ socket: Socket; settings?: Readonly<{ path: string; text: string }> | undefined }>

/**
 * Connects to hsmlab. Uses the data folder in `HSMLAB_DATA`, else the address in the tool's own settings, else the nearest data folder.
 * `clusterId` selects one of several clusters; a PKCS#11 client gets the first.
 */
export const dialProxy = async (
  environment: Environment,
  tool: NodeTool,
  clusterId?: string,
): Promise<E.Either<LocalError, ProxySocket>> => {
  const file = findSettings(environment, tool)
  const read = await readOwnSettings(file, tool)
  if (E.isLeft(read)) return refuse(read.left)
  const own = tool === 'cli' ? read.right : read.right && withFirstCluster(read.right)
  const socketPath = tool === 'cli' ? '' : (environment['HSMLAB_PKCS11_SOCKET'] ?? '')
  const data = dataDirectory(undefined, environment)
  const named = socketPath !== '' || isDataChosen(environment, tool) ? data : file?.dataDirectory
  const servers = named === undefined ? (own?.configuration.clusters.flatMap(enabledServers) ?? []) : []
  const listener = listenerOf(environment)
  const ofFolder = await addressRules(servers, listener, data)
  const namesOnlyHsms = servers.length > 0 && servers.every((server) => isSimulated(server, ofFolder))
  const local = namesOnlyHsms && isDataFolder(data) ? data : named
  const rules = await addressRules(servers, listener, data, environment['AWS_ENDPOINT_URL'])
  const chosen = local !== undefined || own === undefined ? E.right(undefined) : settingsFor(own, clusterId, rules)
  if (E.isLeft(chosen)) return refuse(chosen.left)
  if (own !== undefined && local === undefined && chosen.right === undefined && !existsSync(data)) {
    return refuse(`${own.path} names no server. Set one with: configure-${tool} -a ADDRESS`)
  }
  const settings = own && { path: resolve(own.path), text: await settingsText(own, chosen.right?.clusters) }
  const dial = (): DialResult => {
    if (socketPath !== '') return dialSocket(namedPath(socketPath))
    if (own !== undefined && chosen.right !== undefined) return overNetwork(own, chosen.right.remote, rules, tool)
    return dialInstance(local ?? data, (instance) => (tool === 'cli' ? instance.clientSocket : instance.pkcs11Socket))
  }
  return E.map((socket: Socket) => ({ socket, settings }))(await dial())
}
