import { type Cidr, isWithin, parseCidr } from '../cidr.ts'
import type { AccountRegion } from '../cluster/messages.ts'
import { derivedId } from '../derived-id.ts'
import type { NetworkAcl, Networks } from './networks.ts'
import type { AclEntry } from './surrounding-messages.ts'

const allowAll = (isEgress: boolean): AclEntry => ({
  ruleNumber: 100,
  isEgress,
  isAllowed: true,
  protocol: '-1',
  cidr: '0.0.0.0/0',
})

/** Every VPC has a default ACL, which initially allows all traffic ("Default network ACL"). */
const defaultAcl = ({ account, region, vpcId }: AccountRegion & Readonly<{ vpcId: string }>): NetworkAcl => ({
  account,
  region,
  aclId: derivedId('acl', vpcId),
  vpcId,
  entries: [allowAll(false), allowAll(true)],
  tags: [],
})

export const isDefaultAcl = ({ aclId, vpcId }: NetworkAcl): boolean => aclId === derivedId('acl', vpcId)

export const allAcls = ({ vpcs, acls = {} }: Networks): ReadonlyArray<NetworkAcl> => {
  const untouched = Object.values(vpcs)
    .map(defaultAcl)
    .filter(({ aclId }) => acls[aclId] === undefined)
  return [...untouched, ...Object.values(acls)]
}

export const findAcl = (networks: Networks, aclId: string): NetworkAcl | undefined =>
  allAcls(networks).find((acl) => acl.aclId === aclId)

type InVpc = Readonly<{ subnetId: string; vpcId: string }>

export const aclIdOfSubnet = ({ aclsOfSubnets = {} }: Networks, { subnetId, vpcId }: InVpc): string =>
  aclsOfSubnets[subnetId] ?? derivedId('acl', vpcId)

/** The id of a subnet's ACL association. It changes when the subnet gets another ACL. */
export const aclAssociationId = (networks: Networks, subnet: InVpc): string =>
  derivedId('aclassoc', `${subnet.subnetId} ${aclIdOfSubnet(networks, subnet)}`)

const TCP = '6'

/** ACLs are stateless, so replies need their own entry. The matching entry with the lowest number decides. */
export const aclLetsPass = (
  { entries }: NetworkAcl,
  isEgress: boolean,
  other: Cidr,
  [first, last]: readonly [number, number],
): boolean => {
  const fitting = entries
    .filter((entry) => entry.isEgress === isEgress && (entry.protocol === '-1' || entry.protocol === TCP))
    .filter(({ cidr }) => {
      const range = parseCidr(cidr)
      return range !== undefined && isWithin(other, range)
    })
    .sort((a, b) => a.ruleNumber - b.ruleNumber)
  const decides = ({ protocol, from = 0, to = 65_535 }: AclEntry, port: number): boolean =>
    protocol === '-1' || (from <= port && to >= port)
  return [first, last].every((port) => fitting.find((entry) => decides(entry, port))?.isAllowed === true)
}
