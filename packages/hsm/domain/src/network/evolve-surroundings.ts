import type { Tag } from '../cluster/messages.ts'
import { findAcl } from './acls.ts'
import type { NetworkAcl, Networks } from './networks.ts'
import { associationsIn } from './route-tables.ts'
import type { SurroundingEvent } from './surrounding-messages.ts'

type ById<A> = Readonly<Record<string, A>>
type EventOf<Type extends SurroundingEvent['type']> = Extract<SurroundingEvent, { type: Type }>

export const without = <A>(all: ById<A>, id: string): ById<A> => {
  const { [id]: _gone, ...rest } = all
  return rest
}

export const changed = <A>(all: ById<A>, id: string, change: (a: A) => A): ById<A> => {
  const one = all[id]
  return one === undefined ? all : { ...all, [id]: change(one) }
}

type Retag = (tags: ReadonlyArray<Tag>) => ReadonlyArray<Tag>

const retagged = (networks: Networks, id: string, retag: Retag): Networks => {
  const { vpcs, subnets, groups, peerings, routeTables, gateways = {} } = networks
  const change = <A extends Readonly<{ tags?: ReadonlyArray<Tag> | undefined }>>(one: A): A => ({
    ...one,
    tags: retag(one.tags ?? []),
  })
  switch (id.slice(0, id.indexOf('-'))) {
    case 'vpc':
      return { ...networks, vpcs: changed(vpcs, id, change) }
    case 'subnet':
      return { ...networks, subnets: changed(subnets, id, change) }
    case 'sg':
      return { ...networks, groups: changed(groups, id, change) }
    case 'sgr': {
      const group = Object.values(groups).find(({ rules }) => rules.some(({ ruleId }) => ruleId === id))
      if (group === undefined) return networks
      const rules = group.rules.map((rule) => (rule.ruleId === id ? change(rule) : rule))
      return { ...networks, groups: { ...groups, [group.groupId]: { ...group, rules } } }
    }
    case 'pcx':
      return { ...networks, peerings: changed(peerings, id, change) }
    case 'rtb':
      return { ...networks, routeTables: changed(routeTables, id, change) }
    case 'acl':
      return withAcl(networks, id, change)
    default:
      return { ...networks, gateways: changed(gateways, id, change) }
  }
}

const withAcl = (networks: Networks, aclId: string, change: (acl: NetworkAcl) => NetworkAcl): Networks => {
  const acl = findAcl(networks, aclId)
  return acl === undefined ? networks : { ...networks, acls: { ...networks.acls, [aclId]: change(acl) } }
}

const withoutEntry = (
  { entries }: NetworkAcl,
  { ruleNumber, isEgress }: Readonly<{ ruleNumber: number; isEgress: boolean }>,
): NetworkAcl['entries'] => entries.filter((one) => one.ruleNumber !== ruleNumber || one.isEgress !== isEgress)

/** A subnet has one table and a VPC has one main table, so the previous association is removed. */
const associated = (networks: Networks, event: EventOf<'RouteTableAssociated'>): Networks => {
  const { associationId, routeTableId, subnetId } = event
  const vpcId = networks.routeTables[routeTableId]?.vpcId ?? ''
  const former = associationsIn(networks, vpcId).filter((one) => one.subnetId === subnetId)
  const rest = former.reduce((all, one) => without(all, one.associationId), networks.routeAssociations ?? {})
  const association = subnetId === undefined ? { routeTableId } : { routeTableId, subnetId }
  return { ...networks, routeAssociations: { ...rest, [associationId]: association } }
}

/** A total function: every fact in the log is applied without validation. */
export const evolveSurroundings = (networks: Networks, event: SurroundingEvent, at: number): Networks => {
  const { vpcs, subnets, groups, routeTables, routeAssociations = {}, gateways = {}, acls = {} } = networks
  switch (event.type) {
    case 'NetworkSettingsChanged': {
      const { resourceId, settings } = event
      const set = <A extends Readonly<{ settings?: object | undefined }>>(one: A): A => ({
        ...one,
        settings: { ...one.settings, ...settings },
      })
      return { ...networks, vpcs: changed(vpcs, resourceId, set), subnets: changed(subnets, resourceId, set) }
    }
    case 'NetworkTagged': {
      const keys = event.tags.map(({ key }) => key)
      const add: Retag = (tags) => [...tags.filter(({ key }) => !keys.includes(key)), ...event.tags]
      return event.resourceIds.reduce((all, id) => retagged(all, id, add), networks)
    }
    case 'NetworkUntagged':
      return retagged(networks, event.resourceId, (tags) => tags.filter(({ key }) => !event.keys.includes(key)))
    case 'SecurityGroupRulesModified': {
      const modified = new Map(event.rules.map((rule) => [rule.ruleId, rule]))
      return {
        ...networks,
        groups: changed(groups, event.groupId, (group) => ({
          ...group,
          rules: group.rules.map((rule) => {
            const now = modified.get(rule.ruleId)
            if (now === undefined) return rule
            return rule.tags === undefined ? now : { ...now, tags: rule.tags }
          }),
        })),
      }
    }
    case 'RouteTableCreated': {
      const { type: _type, ...table } = event
      return { ...networks, routeTables: { ...routeTables, [event.routeTableId]: { ...table, routes: [] } } }
    }
    case 'RouteTableDeleted':
      return { ...networks, routeTables: without(routeTables, event.routeTableId) }
    case 'RouteTableAssociated':
      return associated(networks, event)
    case 'RouteTableDisassociated':
      return { ...networks, routeAssociations: without(routeAssociations, event.associationId) }
    case 'GatewayRouteCreated': {
      const { routeTableId, cidr, gatewayId } = event
      const add = (table: Networks['routeTables'][string]) => ({
        ...table,
        routes: [...table.routes, { cidr, gatewayId }],
      })
      return { ...networks, routeTables: changed(routeTables, routeTableId, add) }
    }
    case 'GatewayCreated': {
      const { type: _type, ...gateway } = event
      return { ...networks, gateways: { ...gateways, [event.gatewayId]: { ...gateway, createdAt: at } } }
    }
    case 'GatewayAttached':
    case 'GatewayDetached': {
      const { gatewayId, vpcId } = event
      const isAttached = event.type === 'GatewayAttached'
      const change = (gateway: (typeof gateways)[string]) => ({
        ...gateway,
        needs: [...gateway.needs.filter((id) => id !== vpcId), ...(isAttached ? [vpcId] : [])],
      })
      return { ...networks, gateways: changed(gateways, gatewayId, change) }
    }
    case 'GatewayDeleted':
      return { ...networks, gateways: without(gateways, event.gatewayId) }
    case 'NetworkAclCreated': {
      const { type: _type, ...acl } = event
      return { ...networks, acls: { ...acls, [event.aclId]: { ...acl, entries: [] } } }
    }
    case 'NetworkAclDeleted':
      return { ...networks, acls: without(acls, event.aclId) }
    case 'NetworkAclEntrySet':
      return withAcl(networks, event.aclId, (acl) => ({
        ...acl,
        entries: [...withoutEntry(acl, event.entry), event.entry],
      }))
    case 'NetworkAclEntryDeleted':
      return withAcl(networks, event.aclId, (acl) => ({ ...acl, entries: withoutEntry(acl, event) }))
    case 'NetworkAclAssociated':
      return { ...networks, aclsOfSubnets: { ...networks.aclsOfSubnets, [event.subnetId]: event.aclId } }
  }
}
