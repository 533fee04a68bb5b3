import * as E from 'fp-ts/lib/Either.js'
import type { Caller, Outcome, Table } from '@hsmlab/aws-front'
import { fromAwsTags, toAwsTags } from '@hsmlab/aws-kit'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import type { Operations, ResourceTag } from '../model.ts'
import { checkTags } from './check-tags.ts'
import { findOwnTrail, findTrail, invalidArn, isTrailArn } from './find-trail.ts'
import type { Trail, TrailState } from './state.ts'
import { onTrail } from './trail-rows.ts'

const MISSING = { code: 'ResourceNotFoundException' }

const findToTag = (state: TrailState, caller: Caller, arn: string): Outcome<Trail> =>
  isTrailArn(arn) ? findOwnTrail(state, caller, arn, { ...MISSING, shown: arn.replace(/.*\//, '') }) : invalidArn(arn)

export const tagRows = (cloudtrail: CloudTrail): Table<Operations> => ({
  AddTags: {
    asks: ({ ResourceId, TagsList }, call) =>
      onTrail(cloudtrail, 'AddTags', ResourceId, call, { requestTags: fromAwsTags(TagsList) }),
    run: ({ ResourceId, TagsList }, { caller }) =>
      change(cloudtrail, (state) => {
        const found = findToTag(state, caller, ResourceId)
        if (E.isLeft(found)) return found
        const { arn, tags: before } = found.right
        const tags = fromAwsTags(TagsList)
        const checked = checkTags(tags, before)
        return E.isLeft(checked) ? checked : decided([{ type: 'TrailTagged', arn, tags }], {})
      }),
  },
  RemoveTags: {
    asks: ({ ResourceId, TagsList }, call) =>
      onTrail(cloudtrail, 'RemoveTags', ResourceId, call, { tagKeys: TagsList.map(({ Key }) => Key) }),
    run: ({ ResourceId, TagsList }, { caller }) =>
      change(cloudtrail, (state) => {
        const found = findToTag(state, caller, ResourceId)
        if (E.isLeft(found)) return found
        return decided([{ type: 'TrailUntagged', arn: found.right.arn, tagKeys: TagsList.map(({ Key }) => Key) }], {})
      }),
  },
  ListTags: {
    asks: ({ ResourceIdList }, call) => ResourceIdList.flatMap((arn) => onTrail(cloudtrail, 'ListTags', arn, call)),
    run: ({ ResourceIdList }, { caller }) => {
      const listed: ResourceTag[] = []
      for (const id of ResourceIdList) {
        const found = isTrailArn(id) ? findTrail(cloudtrail.log.state(), caller, id, MISSING) : invalidArn(id)
        if (E.isLeft(found)) return found
        const { arn, tags } = found.right
        listed.push({ ResourceId: arn, TagsList: toAwsTags(tags) })
      }
      return E.right({ ResourceTagList: listed })
    },
  },
})
