import * as E from 'fp-ts/lib/Either.js'
import type { Operations as Ec2Operations } from '@hsmlab/aws-ec2/model'
import { type Call, failedByRule, type Outcome, refuse } from '@hsmlab/aws-front'
import { present, typedClient } from '@hsmlab/aws-kit'
import { change, type Fleet } from '../fleet.ts'
import type { SubnetGroup } from '../state/state.ts'
import { findGroup, groupArn, groupsIn, hasName } from './find.ts'
import { type AwsTags, readTags } from './tags.ts'

/** Subnet groups are recorded. Connections do not depend on them. */

type Subnets = Pick<SubnetGroup, 'subnets' | 'vpcId'>
type SubnetGroupRequest = Readonly<{ name: string; description: string | undefined; subnetIds: ReadonlyArray<string> }>

/** Looks up the subnets in EC2. They must be in one VPC. */
const findSubnets = async (
  { callService, rules }: Fleet,
  ids: ReadonlyArray<string>,
  call: Call,
): Promise<Outcome<Subnets>> => {
  const invalid = (why: string) => refuse('InvalidSubnet', `The requested subnet is invalid: ${why}`)
  if (ids.length === 0) return invalid('SubnetIds is empty.')
  const ec2 = typedClient<Ec2Operations>((...request) => callService('EC2', ...request))
  const asked = await ec2('DescribeSubnets', { SubnetIds: ids }, { ...call, via: `${rules.name}.amazonaws.com` })
  if (E.isLeft(asked)) return invalid(asked.left.message)
  const found = present(asked.right.Subnets)
  const [vpcId, ...others] = new Set(found.map(({ VpcId }) => VpcId))
  if (vpcId === undefined || others.length > 0) return invalid('the subnets are not all in a common VPC.')
  const zones = [...new Set(found.map(({ AvailabilityZone: zone }) => present(zone)))].sort()
  if (zones.length < rules.zonesMin) {
    return refuse(
      'DBSubnetGroupDoesNotCoverEnoughAZs',
      `The DB subnet group doesn't meet Availability Zone (AZ) coverage requirement. Current AZ coverage: ${zones.join(', ')}. Add subnets to cover at least ${rules.zonesMin} AZs.`,
    )
  }
  return E.right({
    vpcId,
    subnets: found.map((subnet) => ({ subnetId: present(subnet.SubnetId), zone: present(subnet.AvailabilityZone) })),
  })
}

export const createGroup = async (
  fleet: Fleet,
  call: Call,
  { name, description = '', subnetIds }: SubnetGroupRequest,
  given: AwsTags | undefined,
): Promise<Outcome<SubnetGroup>> => {
  const { refusals, quotas } = fleet.rules
  const place = call.caller.accountRegion
  const tags = readTags(fleet, given)
  if (E.isLeft(tags)) return tags
  const subnets = await findSubnets(fleet, subnetIds, call)
  if (E.isLeft(subnets)) return subnets
  const arn = groupArn(fleet, place, name)
  const group = { arn, identifier: name.toLowerCase(), description, tags: tags.right, ...subnets.right }
  const done = await change(fleet, () => {
    const groups = groupsIn(fleet, place)
    if (groups.some(hasName(name))) return refusals.groupExists(name)
    if (groups.length >= quotas.groups) return refusals.tooManyGroups(quotas.groups)
    const { groupsOnAws = Infinity } = quotas
    if (groups.length >= groupsOnAws && fleet.strictness.refuses('subnet-groups'))
      return failedByRule('subnet-groups', refusals.tooManyGroups(groupsOnAws), 'Delete a subnet group first.')
    return E.right([{ type: 'SubnetGroupSet', ...group }])
  })
  return E.isLeft(done) ? done : E.right(group)
}

export const modifyGroup = async (
  fleet: Fleet,
  call: Call,
  { name, description, subnetIds }: SubnetGroupRequest,
): Promise<Outcome<SubnetGroup>> => {
  const find = () => findGroup(fleet, call.caller.accountRegion, name)
  const subnets = await findSubnets(fleet, subnetIds, call)
  const done = await change(fleet, () => {
    const found = find()
    if (E.isLeft(found)) return found
    if (E.isLeft(subnets)) return subnets
    const changed = { ...found.right, ...subnets.right, description: description ?? found.right.description }
    return E.right([{ type: 'SubnetGroupSet', ...changed }])
  })
  return E.isLeft(done) ? done : find()
}

export const deleteGroup = async (
  fleet: Fleet,
  { caller }: Call,
  name: string,
): Promise<Outcome<Readonly<Record<string, never>>>> => {
  const done = await change(fleet, ({ instances }) => {
    const found = findGroup(fleet, caller.accountRegion, name)
    if (E.isLeft(found)) return found
    const { arn } = found.right
    const isUsed = [...instances.values()].some(({ subnetGroup }) => subnetGroup === arn)
    return isUsed ? fleet.rules.refusals.groupInUse(name) : E.right([{ type: 'SubnetGroupDeleted', arn }])
  })
  return E.isLeft(done) ? done : E.right({})
}

/** The group of an instance. */
export const groupOf = (
  { log }: Fleet,
  { subnetGroup }: Readonly<{ subnetGroup?: string | undefined }>,
): SubnetGroup | undefined => (subnetGroup === undefined ? undefined : log.state().subnetGroups.get(subnetGroup))

/** The `Subnets` member of a description, which has the same form in RDS and Redshift. */
export const subnetViews = ({ subnets }: SubnetGroup) =>
  subnets.map(({ subnetId, zone }) => ({
    SubnetIdentifier: subnetId,
    SubnetAvailabilityZone: { Name: zone },
    SubnetStatus: 'Active',
  }))
