import { type ConfiguredCluster, serversOf } from '@hsmlab/client'
import { clustersAt, eniAddress, isHsmAddress } from '@hsmlab/domain'
import type { KnownClusters } from './known-clusters.ts'

/**
 * The source of a settings file: hsmlab's data folder, or a program on the socket or on the network. A program on the network has either
 * dialled a server of the file, or `resolved` an HSM's address at the listener that its environment names.
 */
export type Source = 'data-folder' | 'socket' | 'network' | 'resolved'

/** The addresses that select a cluster. `hasListener`: a server is hsmlab's listener, which stands for the whole cluster and is never stale. */
export type ConfiguredAddresses = Readonly<{ addresses: ReadonlyArray<string>; hasListener: boolean }>

/** A client that resolves 10.0.1.10 at the listener ends its TLS server name with the label `hsm-10-0-1-10`. */
export const hsmInServerName = (serverName: string): string | undefined => {
  const [, label] = /(?:^|\.)hsm-(?:--ffff-)?([\da-f-]+)$/i.exec(serverName) ?? []
  return label && eniAddress(label.replaceAll('-', label.includes('--') ? ':' : '.'))
}

/** Whether an HSM of this instance has the address, has had it, or can get it. */
export const isSimulated = (known: KnownClusters, address: string): boolean =>
  isHsmAddress(address, known.subnets) || clustersAt(known, [address]).length > 0

export const configuredAddresses = (
  known: KnownClusters,
  isOwnAddress: (address: string) => boolean,
  configured: ConfiguredCluster,
  source: Source,
): ConfiguredAddresses => {
  const servers = serversOf(configured).filter(({ enable }) => enable)
  const addresses = servers.flatMap(({ hostname, listener }) =>
    source === 'network' || listener === true || isOwnAddress(hostname) ? [] : (eniAddress(hostname) ?? []),
  )
  const namesHsm = addresses.some((address) => isSimulated(known, address))
  const { hsm_addresses: recorded } = configured.cluster
  if (recorded !== undefined && !namesHsm)
    return { addresses: recorded.map((address) => eniAddress(address) ?? address), hasListener: false }
  // HSMLAB_DATA overrides settings that name a listener on another host.
  const isOverridden = source === 'socket' && addresses.length > 0 && !namesHsm
  return { addresses, hasListener: isOverridden || addresses.length < servers.length }
}
