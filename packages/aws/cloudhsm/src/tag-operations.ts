import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { numberKey, smallListing, toAwsTags } from '@hsmlab/aws-kit'
import type { ResourceId } from '@hsmlab/domain/cluster'
import { toApiOutcome, type OperationHandler } from './outcome.ts'
import { cloudHsmPage } from './page.ts'
import { describeRefusal } from './refusal.ts'
import { readTagKeys, readTags } from './tags.ts'

const PAGE_SIZE_DEFAULT = 100

export const tagResource: OperationHandler<'TagResource'> = async (controller, accountRegion, input) => {
  const tags = readTags(input.TagList)
  if (E.isLeft(tags)) return tags
  const tagged = await controller.tagResource(accountRegion, {
    resourceId: input.ResourceId as ResourceId,
    tags: tags.right,
  })
  return toApiOutcome(tagged, () => ({}))
}

export const untagResource: OperationHandler<'UntagResource'> = async (controller, accountRegion, input) => {
  const keys = readTagKeys(input.TagKeyList)
  if (E.isLeft(keys)) return keys
  const untagged = await controller.untagResource(accountRegion, {
    resourceId: input.ResourceId as ResourceId,
    keys: keys.right,
  })
  return toApiOutcome(untagged, () => ({}))
}

export const listTags: OperationHandler<'ListTags'> = async (controller, accountRegion, input) => {
  const resourceId = input.ResourceId as ResourceId
  const tags = controller.tags(accountRegion, resourceId)
  const isDeleted = controller
    .clusters(accountRegion)
    .some(({ clusterId, phase }) => clusterId === resourceId && phase === 'DELETED')
  if (isDeleted || (E.isLeft(tags) && tags.left._tag === 'ClusterNotFound')) {
    return refuse('CloudHsmResourceNotFoundException', `The resource '${resourceId}' was not found.`)
  }
  if (E.isLeft(tags)) return E.left(describeRefusal(tags.left))
  // A tag keeps its position in the list when other tags are added.
  const listing = smallListing(tags.right, (_, index) => numberKey(index))
  const page = cloudHsmPage(resourceId, listing, input, PAGE_SIZE_DEFAULT)
  if (E.isLeft(page)) return page
  const { items, nextToken } = page.right
  return E.right({ TagList: toAwsTags(items), NextToken: nextToken })
}
