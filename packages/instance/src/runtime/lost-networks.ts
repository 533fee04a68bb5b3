import { networkInterfaces } from 'node:os'

const currentSubnets = (): ReadonlyArray<string> =>
  Object.values(networkInterfaces())
    .flatMap((addresses = []) => addresses.filter(({ family, internal }) => family === 'IPv4' && !internal))
    .map(({ address, netmask, cidr }) => {
      const mask = netmask.split('.').map(Number)
      const octets = address.split('.').map((octet, at) => Number(octet) & (mask[at] ?? 0))
      return `${octets.join('.')}/${cidr?.split('/')[1]}`
    })

/**
 * Returns a function that lists the subnets that this container has left since this call. No probe can find that out for the network of
 * the user's programs. A container that reconnects may get another address, so subnets are compared.
 */
export const watchNetworks = (): (() => ReadonlyArray<string>) => {
  const atStart = currentSubnets()
  return () => {
    const now = currentSubnets()
    return atStart.filter((subnet) => !now.includes(subnet))
  }
}
