import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Input, isRefusal, type Outcome, refuse } from '@hsmlab/aws-front'
import {
  exceedsTagLimit,
  fromAwsTags,
  groupOf,
  type Listing,
  mergedListing,
  present,
  scopeOf,
  smallListing,
} from '@hsmlab/aws-kit'
import { type Collection, selectPage, pageResponse } from '../../network/described.ts'
import type { FilterValues } from '../../network/filters.ts'
import { tagId as idOf } from '../../network/tag-id.ts'
import { tagsFault } from '../../network/tagging.ts'
import { type AccountRegion, isOf, TAGS_MAX } from '@hsmlab/domain/cluster'
import { askAbout, typeOfId } from '../asks.ts'
import { change, decided, type Ebs, type Network, type Row, type Rows } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { EbsEvent } from '../state/events.ts'
import { type EbsState, taggedAs } from '../state/state.ts'
import { networkClient } from '../zones.ts'

type Resources = Readonly<{ Resources: ReadonlyArray<string> }>
type TagOf = Readonly<{ resourceId: string; resourceType: string; key: string; value: string }>

/** The tags of volumes, snapshots and instances, and `others`. */
const allTags = (state: EbsState, scope: AccountRegion, others: ReadonlyArray<TagOf>): Collection<TagOf> => {
  const tagged = groupOf(state.indexes.tagged, scopeOf(scope))
  const tagsOf = (resourceId: string): ReadonlyArray<TagOf> => {
    const tags = tagged.has(resourceId) ? (taggedAs(state, resourceId)?.tags ?? []) : []
    return tags.map((tag) => ({ resourceId, resourceType: typeOfId(resourceId) ?? '*', ...tag }))
  }
  const own: Listing<TagOf> = function* (after) {
    for (const id of tagged.keys(after?.split('/')[0])) yield* smallListing(tagsOf(id), idOf)(after)
  }
  return {
    named: () => [],
    whole: () => [...others, ...tagged.keysArray().flatMap(tagsOf)],
    listing: mergedListing(own, smallListing(others, idOf)),
    lookUp: (filter, ids) => (filter === 'resource-id' ? [...others, ...[...new Set(ids)].flatMap(tagsOf)] : undefined),
  }
}

const isOurs = (id: string): boolean => typeOfId(id) !== undefined

/**
 * One request may name both EBS resources and network resources, whose tags are stored in different logs. Resources that EBS cannot tag are
 * detected before anything changes.
 */
export const tagRows = (ebs: Ebs, network: Network): Rows<'CreateTags' | 'DeleteTags' | 'DescribeTags'> => {
  const sharedTagRow = <Of extends 'CreateTags' | 'DeleteTags'>(
    operation: Of,
    further: (input: Parameters<Row<Of>['run']>[0]) => Pick<Ask, 'requestTags' | 'tagKeys'>,
    eventOf: (ids: ReadonlyArray<string>, input: Parameters<Row<Of>['run']>[0]) => EbsEvent,
    check: (state: EbsState, ids: ReadonlyArray<string>, input: Parameters<Row<Of>['run']>[0]) => Outcome<void>,
  ): Row<Of> => {
    const split = ({ Resources: ids }: Resources) => [ids.filter(isOurs), ids.filter((id) => !isOurs(id))] as const
    const asks = async (input: Parameters<Row<Of>['run']>[0], call: Call) => {
      const [own, others] = split(input)
      const ebsAsks = own.map((id) => askAbout(ebs, call, operation, id, further(input)))
      if (others.length === 0) return ebsAsks
      const networkAsks = (await network.rows[operation]?.asks?.({ ...input, Resources: others }, call)) ?? []
      return isRefusal(networkAsks) ? networkAsks : [...ebsAsks, ...networkAsks]
    }
    const run = async (input: Parameters<Row<Of>['run']>[0], call: Call) => {
      const [own, others] = split(input)
      const { accountRegion } = call.caller
      const checkOwn = (state: EbsState): Outcome<void> => {
        const isHere = isOf(accountRegion)
        const missing = own.find((id) => !isHere(taggedAs(state, id) ?? { account: '', region: '' }))
        return missing === undefined
          ? check(state, own, input)
          : refuse('InvalidID', `The ID '${missing}' is not valid`)
      }
      const checked = checkOwn(ebs.log.state())
      if (E.isLeft(checked)) return checked
      if (others.length > 0) {
        const done = await networkClient(network)(operation, { ...input, Resources: others }, call)
        if (E.isLeft(done)) return done
      }
      if (own.length === 0) return E.right({ Return: true })
      return change(ebs, (state) => {
        const still = checkOwn(state)
        return E.isLeft(still) ? still : decided([eventOf(own, input)], { Return: true })
      })
    }
    return { asks, run }
  }

  return {
    CreateTags: sharedTagRow(
      'CreateTags',
      ({ Tags }) => ({ requestTags: fromAwsTags(Tags) }),
      (ids, { Tags }) => ({ type: 'Tagged', ids, tags: fromAwsTags(Tags) }),
      (state, ids, { Tags }) => {
        const tags = fromAwsTags(Tags)
        const fault = tagsFault(tags)
        if (fault !== undefined) return invalid(fault)
        return ids.some((id) => exceedsTagLimit(taggedAs(state, id)?.tags ?? [], tags))
          ? refuse('TagLimitExceeded', `The maximum number of ${TAGS_MAX} tags for a resource has been reached.`)
          : E.right(undefined)
      },
    ),
    DeleteTags: sharedTagRow(
      'DeleteTags',
      ({ Tags }) => ({ tagKeys: fromAwsTags(Tags).map(({ key }) => key) }),
      (ids, { Tags = [] }) => ({
        type: 'Untagged',
        ids,
        tags: Tags.map(({ Key: key = '', Value: value }) => ({ key, ...(value !== undefined && { value }) })),
      }),
      () => E.right(undefined),
    ),
    DescribeTags: {
      run: async (input, call) => {
        const ofNetworks = await networkClient(network)('DescribeTags', {}, call)
        if (E.isLeft(ofNetworks)) return ofNetworks
        const others = present(ofNetworks.right.Tags).map(({ ResourceId, ResourceType, Key, Value }): TagOf => ({
          resourceId: present(ResourceId),
          resourceType: present(ResourceType),
          key: present(Key),
          value: present(Value),
        }))
        const filters: FilterValues<TagOf> = {
          key: ({ key }) => key,
          value: ({ value }) => value,
          'resource-id': ({ resourceId }) => resourceId,
          'resource-type': ({ resourceType }) => resourceType,
        }
        const view = (tag: TagOf): Input => ({
          ResourceId: tag.resourceId,
          ResourceType: tag.resourceType,
          Key: tag.key,
          Value: tag.value,
        })
        const kind = { ids: undefined, missing: 'InvalidID', filters, idOf }
        return pageResponse(
          'Tags',
          selectPage(input, allTags(ebs.log.state(), call.caller.accountRegion, others), kind, view),
        )
      },
    },
  }
}
