import { derivedId } from '../derived-id.ts'
import type { Networks, RouteTable } from './networks.ts'

/** Associates a route table with a subnet. Without `subnetId`, it applies to all subnets of the VPC that have no table of their own. */
export type Association = Readonly<{ associationId: string; routeTableId: string; subnetId?: string | undefined }>

/** The id of the table that is created with the VPC. */
export const firstTableId = (vpcId: string): string => derivedId('rtb', vpcId)

const explicitIn = ({ routeAssociations = {}, routeTables }: Networks, vpcId: string): ReadonlyArray<Association> =>
  Object.entries(routeAssociations)
    .map(([associationId, one]) => ({ associationId, ...one }))
    .filter(({ routeTableId }) => routeTables[routeTableId]?.vpcId === vpcId)

/** Every VPC has a main table. It is the VPC's first table until another one replaces it. */
export const associationsIn = (networks: Networks, vpcId: string): ReadonlyArray<Association> => {
  const explicit = explicitIn(networks, vpcId)
  if (explicit.some(({ subnetId }) => subnetId === undefined)) return explicit
  const routeTableId = firstTableId(vpcId)
  return [{ associationId: routeTableId.replace('rtb-', 'rtbassoc-'), routeTableId }, ...explicit]
}

export const tableOfSubnet = (
  networks: Networks,
  { subnetId, vpcId }: Readonly<{ subnetId: string; vpcId: string }>,
): RouteTable | undefined => {
  const all = associationsIn(networks, vpcId)
  const own = all.find((one) => one.subnetId === subnetId) ?? all.find((one) => one.subnetId === undefined)
  return own === undefined ? undefined : networks.routeTables[own.routeTableId]
}

export const findAssociation = (networks: Networks, associationId: string): Association | undefined =>
  Object.keys(networks.vpcs)
    .flatMap((vpcId) => associationsIn(networks, vpcId))
    .find((one) => one.associationId === associationId)
