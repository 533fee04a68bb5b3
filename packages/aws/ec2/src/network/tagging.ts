import { fromAwsTags, TAG_KEY_LENGTH_MAX, TAG_VALUE_LENGTH_MAX, tagFaults } from '@hsmlab/aws-kit'
import {
  allAcls,
  findResource,
  isOf,
  kindOf,
  type NetworkResource,
  type Networks,
  type Tag,
} from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue } from './changed.ts'
import { selectPage, pageResponse } from './described.ts'
import { networksOf, type OperationHandler } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import { tagId } from './tag-id.ts'

/** The names of resource types in tags, ARNs and IAM policies. */
const TYPES: Readonly<Partial<Record<NetworkResource, string>>> = {
  vpc: 'vpc',
  subnet: 'subnet',
  group: 'security-group',
  rule: 'security-group-rule',
  peering: 'vpc-peering-connection',
  routeTable: 'route-table',
  internetGateway: 'internet-gateway',
  natGateway: 'natgateway',
  address: 'elastic-ip',
  acl: 'network-acl',
}

export const typeOf = (id: string): string => TYPES[kindOf(id)] ?? '*'

/** The error message for tags that EC2 refuses ("Tag restrictions"). */
export const tagsFault = (tags: ReadonlyArray<Tag>): string | undefined => {
  const { duplicate, reserved, keyLength, valueLength } = tagFaults(tags)
  if (duplicate) return `Duplicate tag key '${duplicate.key}' specified.`
  if (reserved) return `Tag keys starting with 'aws:' are reserved for internal use: ${reserved.key}`
  if (keyLength) return `Tag key must have 1 to ${TAG_KEY_LENGTH_MAX} characters`
  return valueLength && `Tag value exceeds the maximum length of ${TAG_VALUE_LENGTH_MAX} characters`
}

export const createTags: OperationHandler<'CreateTags'> = (call, { Resources: resourceIds, Tags }) =>
  changeNetwork(call, { type: 'TagNetwork', resourceIds, tags: fromAwsTags(Tags) }, returnTrue)

/** A tag without a value is removed whatever its value. Without any tags, all are removed. */
export const deleteTags: OperationHandler<'DeleteTags'> = (call, { Resources: resourceIds, Tags = [] }) => {
  const tags = Tags.map(({ Key = '', Value }) => ({ key: Key, value: Value }))
  return changeNetwork(call, { type: 'UntagNetwork', resourceIds, tags }, returnTrue)
}

type TagOf = Readonly<{ resourceId: string; key: string; value: string }>

const idsIn = (networks: Networks): ReadonlyArray<string> => [
  ...Object.keys(networks.vpcs),
  ...Object.keys(networks.subnets),
  ...Object.keys(networks.groups),
  ...Object.values(networks.groups).flatMap(({ rules }) => rules.map(({ ruleId }) => ruleId)),
  ...Object.keys(networks.peerings),
  ...Object.keys(networks.routeTables),
  ...Object.keys(networks.gateways ?? {}),
  ...allAcls(networks).map(({ aclId }) => aclId),
]

export const describeTags: OperationHandler<'DescribeTags'> = async (call, input) => {
  const networks = networksOf(call)
  const all = idsIn(networks).flatMap((resourceId): ReadonlyArray<TagOf> => {
    const resource = findResource(networks, resourceId)
    return resource?.accountRegions.some(isOf(call.accountRegion)) === true
      ? resource.tags.map(({ key, value }) => ({ resourceId, key, value }))
      : []
  })
  const filters: FilterValues<TagOf> = {
    key: ({ key }) => key,
    value: ({ value }) => value,
    'resource-id': ({ resourceId }) => resourceId,
    'resource-type': ({ resourceId }) => typeOf(resourceId),
  }
  const kind = { ids: undefined, missing: 'InvalidID', filters, idOf: tagId }
  const view = ({ resourceId, key, value }: TagOf) => ({
    ResourceId: resourceId,
    ResourceType: typeOf(resourceId),
    Key: key,
    Value: value,
  })
  return pageResponse('Tags', selectPage(input, all, kind, view))
}
