import type { Tag, AccountRegion } from '../cluster/messages.ts'
import { findAcl } from './acls.ts'
import type { NetworkResource } from './messages.ts'
import type { Networks, Peering } from './networks.ts'

const KINDS: Readonly<Record<string, NetworkResource>> = {
  vpc: 'vpc',
  subnet: 'subnet',
  sg: 'group',
  sgr: 'rule',
  pcx: 'peering',
  rtb: 'routeTable',
  igw: 'internetGateway',
  nat: 'natGateway',
  eipalloc: 'address',
  eni: 'interface',
  acl: 'acl',
}

/** The prefix of an EC2 id identifies the kind of resource. */
export const kindOf = (id: string): NetworkResource => KINDS[id.slice(0, id.indexOf('-'))] ?? 'resource'

type Resource = Readonly<{ accountRegions: ReadonlyArray<AccountRegion>; tags: ReadonlyArray<Tag> }>

const owned = (
  one: (AccountRegion & Readonly<{ tags?: ReadonlyArray<Tag> | undefined }>) | undefined,
): Resource | undefined => (one === undefined ? undefined : { accountRegions: [one], tags: one.tags ?? [] })

const peered = (one: Peering | undefined): Resource | undefined =>
  one === undefined ? undefined : { accountRegions: [one.requester, one.accepter], tags: one.tags }

/** The resource with this id, and the accounts that own it. */
export const findResource = (networks: Networks, id: string): Resource | undefined => {
  const { vpcs, subnets, groups, peerings, routeTables, gateways = {} } = networks
  switch (kindOf(id)) {
    case 'vpc':
      return owned(vpcs[id])
    case 'subnet':
      return owned(subnets[id])
    case 'group':
      return owned(groups[id])
    case 'rule': {
      const group = Object.values(groups).find(({ rules }) => rules.some(({ ruleId }) => ruleId === id))
      const rule = group?.rules.find(({ ruleId }) => ruleId === id)
      return group === undefined ? undefined : { accountRegions: [group], tags: rule?.tags ?? [] }
    }
    case 'peering':
      return peered(peerings[id])
    case 'routeTable':
      return owned(routeTables[id])
    case 'acl':
      return owned(findAcl(networks, id))
    default:
      return owned(gateways[id])
  }
}

/** Whether any gateway depends on this resource. */
export const isNeeded = ({ gateways = {} }: Networks, id: string): boolean =>
  Object.values(gateways).some(({ needs }) => needs.includes(id))
