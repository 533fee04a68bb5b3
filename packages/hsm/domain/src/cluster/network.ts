import { addressNumber, addressText, type Cidr, parseCidr } from '../cidr.ts'
import { hexDigest } from '../derived-id.ts'
import type { AvailabilityZone } from '../identifiers.ts'
import type { Subnet, Vpc, AccountRegion } from './messages.ts'

/** AWS reserves the first four addresses and the last address of a subnet (Amazon VPC: "Subnet CIDR blocks"). */
const HOST_MIN = 4
/** The first host number assigned in a subnet, chosen so that addresses look like those of a network in use. */
const HOST_FIRST = 10

/** us-east-1a is number 1: the third octet of its subnet. */
const zoneNumber = (zone: AvailabilityZone): number => zone.charCodeAt(zone.length - 1) - 96

/**
 * The default VPC of a Region, with the subnet `10.0.<zone>.0/24` in each Availability Zone. Its ids are derived, so that no EC2 call is
 * needed to find them: 12 digits from the account, 4 from the Region and 1 from the zone.
 */
export const defaultVpc = ({ account, region }: AccountRegion, zones: ReadonlyArray<AvailabilityZone>): Vpc => {
  const prefix = `${account}${hexDigest(region).slice(0, 4)}`
  return {
    vpcId: `vpc-${prefix}0`,
    subnets: zones
      .filter((zone) => zone.slice(0, -1) === region && zoneNumber(zone) <= 15)
      .map((zone) => ({
        subnetId: `subnet-${prefix}${zoneNumber(zone).toString(16)}`,
        availabilityZone: zone,
        networkPrefix: `10.0.${zoneNumber(zone)}.`,
      })),
  }
}

export const cidrOf = ({ cidr, networkPrefix }: Subnet): string => cidr ?? `${networkPrefix}0/24`

const EMPTY: Cidr = { base: 0, size: 0 }
const rangeOf = (subnet: Subnet): Cidr => parseCidr(cidrOf(subnet)) ?? EMPTY

/** The host number of an address of `subnet` that an ENI may have; `undefined` for any other text. */
export const hostIn = (subnet: Subnet, ipAddress: string): number | undefined => {
  const { base, size } = rangeOf(subnet)
  const host = (addressNumber(ipAddress) ?? -1) - base
  return host >= HOST_MIN && host <= size - 2 ? host : undefined
}

export const addressIn = (subnet: Subnet, host: number): string => addressText(rangeOf(subnet).base + host)

/** The next free host of `subnet` after `lastHost`, wrapping around at the end. `undefined` if all are taken. */
export const nextHost = (
  subnet: Subnet,
  lastHost: number | undefined,
  taken: ReadonlySet<number>,
): number | undefined => {
  const count = rangeOf(subnet).size - 1 - HOST_MIN
  const first = lastHost === undefined ? HOST_FIRST : lastHost + 1
  for (let i = 0; i < count; i++) {
    const host = HOST_MIN + ((first - HOST_MIN + i) % count)
    if (!taken.has(host)) return host
  }
  return undefined
}

/** The IPv6 address of a DUALSTACK interface: a unique local address (RFC 4193) derived from its IPv4 address. */
export const ipV6Of = (ipAddress: string): string => {
  const [, , third = '0', host = '0'] = ipAddress.split('.')
  return `fd00:0:0:${third}::${Number(host).toString(16)}`
}
