import { existsSync, readFileSync } from 'node:fs'
import { BlockList, isIP } from 'node:net'
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os'
import { unlessThrown } from '@hsmlab/base'
import type { Peer } from '@hsmlab/ports'

/** Some sandboxes forbid listing the network interfaces. */
const interfaces = (): ReadonlyArray<NetworkInterfaceInfo> =>
  Object.values(unlessThrown(networkInterfaces) ?? {}).flatMap((each) => each ?? [])

/** The IP addresses of this machine. */
export const ownAddresses = (): ReadonlyArray<string> => interfaces().map(({ address }) => address)

/** Whether a host name or an IP address, with or without brackets, refers to the loopback interface. */
export const isLoopback = (host: string): boolean =>
  ['localhost', '::1', '[::1]'].includes(host) || (isIP(host) === 4 && host.startsWith('127.'))

/** Docker and Podman create these files. */
export const isInContainer = (): boolean => ['/.dockerenv', '/run/.containerenv'].some((path) => existsSync(path))

/** The third column has the gateway of each route, as a number in the processor's byte order. */
const gateways = (): ReadonlyArray<string> =>
  (unlessThrown(() => readFileSync('/proc/net/route', 'utf8')) ?? '')
    .split('\n')
    .map((line) => new Uint8Array(Uint32Array.of(Number.parseInt(line.split('\t')[2] ?? '', 16)).buffer).join('.'))

const isInOwnNetwork = (address: string): boolean => {
  const networks = new BlockList()
  for (const { address: own, cidr, family } of interfaces()) {
    if (cidr !== null) networks.addSubnet(own, Number(cidr.split('/')[1]), family === 'IPv4' ? 'ipv4' : 'ipv6')
  }
  return networks.check(address, isIP(address) === 4 ? 'ipv4' : 'ipv6')
}

/**
 * Classifies a source IP address. Connections to a published port come from the gateway of the container's network. With Docker Desktop,
 * they may also come from any address outside that network (docker/desktop-feedback#255).
 */
export const peerAt = (sourceIp: string, isContained: boolean): Peer => {
  const address = sourceIp.replace(/^::ffff:(?=\d+\.)|%.*$/g, '')
  if (isLoopback(address) || ownAddresses().includes(address)) return 'this-machine'
  if (!isContained || isIP(address) === 0) return 'other-machine'
  return gateways().includes(address) || !isInOwnNetwork(address) ? 'published-port' : 'other-machine'
}
