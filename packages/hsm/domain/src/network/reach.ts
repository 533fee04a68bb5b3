import { addressNumber, type Cidr, isWithin, only, parseCidr } from '../cidr.ts'
import { allClusters, type Cluster, type ControlPlane, type Hsm, hsmsOf } from '../cluster/cluster.ts'
import { aclIdOfSubnet, aclLetsPass, findAcl } from './acls.ts'
import { networksWith } from './evolve.ts'
import { DEFAULT_GROUP } from './groups.ts'
import type { DefaultVpc, GroupRule } from './messages.ts'
import { isSharedWith, type Networks, type OwnedSubnet, subnetArn } from './networks.ts'
import { tableOfSubnet } from './route-tables.ts'

/** A placeholder for each cluster's own security group, to which AWS tells customers to add their clients. */
export const CLUSTER_GROUP = 'cluster'

/** The network location of an HSM client, like that of an EC2 network interface. The subnet determines the VPC. */
export type ClientPlace = Readonly<{
  subnetId: string
  /** IPv4 address in the subnet; default: its last one, because HSMs get the first ones. */
  address?: string | undefined
  /** Ids of security groups, or `CLUSTER_GROUP`. */
  groups: ReadonlyArray<string>
  /** The client's account; default: that of the subnet. */
  account?: string | undefined
}>

/** The syntax of each component of a client location. */
export const PLACE_PATTERNS = {
  subnetId: /^subnet-[0-9a-f]{8,17}$/,
  address: /^(25[0-5]|2[0-4]\d|1?\d?\d)(\.(25[0-5]|2[0-4]\d|1?\d?\d)){3}$/,
  group: /^(sg-[0-9a-f]{8,17}|cluster)$/,
  account: /^\d{12}$/,
} as const

/** HSMs listen on this port ("Review the security group for your cluster in AWS CloudHSM"). */
const HSM_PORT = 2223
/** Linux gives clients one of these ports ("Custom network ACLs": ephemeral ports). */
const CLIENT_PORTS = [32_768, 60_999] as const

/** One end of a connection. */
type End = Readonly<{ address: Cidr; groups: ReadonlyArray<string>; subnet: OwnedSubnet }>

const isTcp = ({ protocol }: GroupRule): boolean => protocol === '-1' || protocol === 'tcp' || protocol === '6'

const coversPort = ({ fromPort, toPort }: GroupRule): boolean =>
  (fromPort === undefined || fromPort <= HSM_PORT) && (toPort === undefined || toPort >= HSM_PORT)

/** A rule cannot name a group of another Region: there it matches addresses only. */
const namesEnd = ({ peer }: GroupRule, end: End, isNear: boolean): boolean => {
  const range = parseCidr(peer)
  return range === undefined ? isNear && end.groups.includes(peer) : isWithin(end.address, range)
}

/** Whether a group of `own` allows TCP 2223 to the other end, or from it. */
const lets = ({ groups }: Networks, own: End, isEgress: boolean, other: End): boolean => {
  const isNear = own.subnet.region === other.subnet.region
  const rules = own.groups.flatMap((groupId) => groups[groupId]?.rules ?? [])
  return rules.some(
    (rule) => rule.isEgress === isEgress && isTcp(rule) && coversPort(rule) && namesEnd(rule, other, isNear),
  )
}

/** A VPC routes all of its internal traffic. Traffic to another VPC follows the most specific route, over an active peering connection. */
const routes = (networks: Networks, from: End, to: End): boolean => {
  const [vpcId, target] = [from.subnet.vpcId, to.subnet.vpcId]
  if (vpcId === target) return true
  const [route] = (tableOfSubnet(networks, from.subnet)?.routes ?? [])
    .map(({ cidr, peeringId = '' }) => ({ peeringId, range: parseCidr(cidr) }))
    .filter(({ range }) => range !== undefined && isWithin(to.address, range))
    .sort((a, b) => (a.range?.size ?? 0) - (b.range?.size ?? 0))
  const peering = route === undefined ? undefined : networks.peerings[route.peeringId]
  return peering?.status === 'active' && [peering.requester.vpcId, peering.accepter.vpcId].includes(target)
}

/** A network ACL filters all traffic between its subnet and others, including replies. */
const aclLets = (networks: Networks, client: End, hsm: End): boolean => {
  if (client.subnet.subnetId === hsm.subnet.subnetId) return true
  const aclOf = ({ subnet }: End) => findAcl(networks, aclIdOfSubnet(networks, subnet))
  const [ofClient, ofHsm] = [aclOf(client), aclOf(hsm)]
  if (ofClient === undefined || ofHsm === undefined) return false
  const port = [HSM_PORT, HSM_PORT] as const
  return (
    aclLetsPass(ofClient, true, hsm.address, port) &&
    aclLetsPass(ofHsm, false, client.address, port) &&
    aclLetsPass(ofHsm, true, client.address, CLIENT_PORTS) &&
    aclLetsPass(ofClient, false, hsm.address, CLIENT_PORTS)
  )
}

/** Groups of another VPC do not count. A client without a group is in the VPC's default group, as on EC2. */
const groupsOf = (
  { groups }: Networks,
  named: ReadonlyArray<string>,
  { vpcId }: OwnedSubnet,
): ReadonlyArray<string> => {
  const own = named.filter((groupId) => groups[groupId]?.vpcId === vpcId)
  if (own.length > 0) return own
  const byItself = Object.values(groups).find((group) => group.vpcId === vpcId && group.name === DEFAULT_GROUP)
  return byItself === undefined ? [] : [byItself.groupId]
}

/** `undefined`: there is no such subnet, its owner does not share it, or the address is outside of it. */
const clientEnd = (networks: Networks, place: ClientPlace, cluster: Cluster): End | undefined => {
  const subnet = networks.subnets[place.subnetId]
  const range = subnet === undefined ? undefined : parseCidr(subnet.cidr)
  if (subnet === undefined || range === undefined) return undefined
  const { account = subnet.account } = place
  if (account !== subnet.account && !isSharedWith(networks, subnetArn(subnet), account)) return undefined
  const number = place.address === undefined ? range.base + range.size - 2 : addressNumber(place.address)
  const address = number === undefined ? undefined : only(number)
  if (address === undefined || !isWithin(address, range)) return undefined
  const named = place.groups.map((group) => (group === CLUSTER_GROUP ? cluster.securityGroup : group))
  return { subnet, address, groups: groupsOf(networks, named, subnet) }
}

const hsmEnd = (networks: Networks, { securityGroup }: Cluster, { place }: Hsm): End | undefined => {
  const subnet = networks.subnets[place.subnetId]
  const address = addressNumber(place.eniIp)
  if (subnet === undefined || address === undefined) return undefined
  return { subnet, address: only(address), groups: [securityGroup] }
}

const reaches = (networks: Networks, client: End, hsm: End): boolean =>
  routes(networks, client, hsm) &&
  routes(networks, hsm, client) &&
  lets(networks, client, true, hsm) &&
  lets(networks, hsm, false, client) &&
  aclLets(networks, client, hsm)

/** HSMs of all clusters that a client at `place` reaches. */
export const reachableFrom = (
  plane: ControlPlane,
  defaultVpcs: ReadonlyArray<DefaultVpc>,
  place: ClientPlace,
): ReadonlyArray<Hsm> => {
  const networks = networksWith(plane, defaultVpcs)
  return allClusters(plane).flatMap((cluster) => {
    const client = clientEnd(networks, place, cluster)
    return hsmsOf(cluster).filter((hsm) => {
      const end = hsmEnd(networks, cluster, hsm)
      return client !== undefined && end !== undefined && reaches(networks, client, end)
    })
  })
}
