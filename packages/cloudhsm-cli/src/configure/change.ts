import * as E from 'fp-ts/lib/Either.js'
import { type ClusterId, isHsmAddress } from '@hsmlab/domain'
import { mayBeHsm } from '../simulated-address.ts'
import {
  type ClientConfiguration,
  type ClientOptions,
  type ConfiguredCluster,
  HSM_PORT,
  serversOf,
  unnamedCluster,
} from '@hsmlab/client'

/** The requested changes. Missing members stay unchanged. */
export type ConfigurationChange = Readonly<{
  addresses?: ReadonlyArray<string>
  /** The addresses are hsmlab's listener, even if a simulated HSM could have them. */
  isListener?: boolean
  /** The HSM addresses that `addresses` replace. */
  hsmAddresses?: ReadonlyArray<string>
  /** The port for the addresses, if it differs from CloudHSM's. */
  port?: number
  clusterId?: ClusterId
  /** The user gave only addresses. */
  isIdInferred?: boolean
  hsmType?: string
  hsmCaFile?: string
  clientCertPath?: string
  clientKeyPath?: string
  options: ClientOptions
  logging: ClientConfiguration['logging']
}>

/** New addresses replace both the servers and the HSM addresses that those stood for. */
const withAddresses = (
  cluster: ConfiguredCluster['cluster'],
  { addresses, port = HSM_PORT, isListener, hsmAddresses }: ConfigurationChange,
): ConfiguredCluster['cluster'] => {
  if (addresses === undefined) return cluster
  const { hsm_addresses: _replaced, cluster_id_inferred: _earlier, ...rest } = cluster
  const servers = addresses.map((hostname) => ({
    hostname,
    port,
    enable: true,
    ...(isListener === true && (isHsmAddress(hostname) || mayBeHsm({ hostname })) && { listener: true }),
  }))
  return { ...rest, servers, ...(hsmAddresses && { hsm_addresses: hsmAddresses }) }
}

const changedCluster = (configured: ConfiguredCluster, change: ConfigurationChange): ConfiguredCluster => ({
  ...configured,
  type: change.hsmType ?? configured.type,
  cluster: {
    ...withAddresses(configured.cluster, change),
    ...(change.hsmCaFile === undefined ? {} : { hsm_ca_file: change.hsmCaFile }),
    ...(change.clusterId === undefined ? {} : { cluster_id: change.clusterId }),
    ...(change.isIdInferred === true && { cluster_id_inferred: true }),
    ...(change.clientCertPath === undefined ? {} : { client_cert_path: change.clientCertPath }),
    ...(change.clientKeyPath === undefined ? {} : { client_key_path: change.clientKeyPath }),
    options: { ...configured.cluster.options, ...change.options },
  },
})

/** Whether the configuration does not name its cluster. */
export const isUnnamed = (configured: ConfiguredCluster): boolean =>
  serversOf(configured).length === 0 && configured.cluster.cluster_id === undefined

/**
 * Changes the configured cluster. New addresses without an id mean another cluster, so the old id is removed. With
 * several clusters an id selects the one to change; without an id all are changed. New clusters need `add-cluster`.
 */
export const changeConfiguration = (
  configuration: ClientConfiguration,
  change: ConfigurationChange,
  hsmCaFile: string,
): E.Either<string, ClientConfiguration> => {
  const [first = unnamedCluster(hsmCaFile), ...others] = configuration.clusters
  const isNamed = ({ cluster }: ConfiguredCluster): boolean => cluster.cluster_id === change.clusterId
  if (change.clusterId !== undefined && others.length > 0 && configuration.clusters.some(isNamed)) {
    return E.right({
      ...configuration,
      clusters: configuration.clusters.map((one) => (isNamed(one) ? changedCluster(one, change) : one)),
      logging: { ...configuration.logging, ...change.logging },
    })
  }
  const aims = change.addresses !== undefined || change.clusterId !== undefined
  if (aims && others.length > 0) {
    return E.left('Several clusters are configured: use add-cluster and remove-cluster')
  }
  const { cluster_id: _id, ...cluster } = first.cluster
  const base = change.addresses !== undefined && change.clusterId === undefined ? { ...first, cluster } : first
  return E.right({
    ...configuration,
    clusters: [base, ...others].map((one) => changedCluster(one, change)),
    logging: { ...configuration.logging, ...change.logging },
  })
}

/** Adds a cluster. `present` is the cluster that programs used without a configuration. It stays configured. An entry from `-a` gets its id. */
export const addCluster = (
  configuration: ClientConfiguration,
  change: ConfigurationChange,
  hsmCaFile: string,
  present?: ConfigurationChange,
): E.Either<string, ClientConfiguration> => {
  const byAddress = configuration.clusters.find(({ cluster }) =>
    cluster.cluster_id === undefined
      ? cluster.servers.some(
          ({ hostname }) =>
            change.hsmType !== undefined && (change.hsmAddresses ?? change.addresses)?.includes(hostname),
        )
      : cluster.cluster_id === change.clusterId && cluster.cluster_id_inferred,
  )
  if (byAddress !== undefined) {
    const clusters = configuration.clusters.map((one) => (one === byAddress ? changedCluster(one, change) : one))
    return E.right({ ...configuration, clusters })
  }
  if (configuration.clusters.some(({ cluster }) => cluster.cluster_id === change.clusterId)) {
    return E.left(`Cluster ${change.clusterId ?? ''} is already configured`)
  }
  const named = configuration.clusters.flatMap((one) => {
    if (!isUnnamed(one)) return [one]
    return present === undefined ? [] : [changedCluster(one, present)]
  })
  const added = changedCluster(unnamedCluster(hsmCaFile), change)
  return E.right({ ...configuration, clusters: [...named, added] })
}

export const removeCluster = (
  configuration: ClientConfiguration,
  clusterId: string,
): E.Either<string, ClientConfiguration> => {
  const clusters = configuration.clusters.filter(({ cluster }) => cluster.cluster_id !== clusterId)
  if (clusters.length === configuration.clusters.length) return E.left(`Cluster ${clusterId} is not configured`)
  return E.right({ ...configuration, clusters })
}
