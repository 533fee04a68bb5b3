import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, refuse } from '@hsmlab/aws-front'
import { filteredListing, type Listing, type Page, pageOf, smallListing } from '@hsmlab/aws-kit'
import { type FilterValues, matcherOf } from './filters.ts'
import type { Filter } from '../model.ts'

/** The members that Describe operations have in common. */
export type DescribeRequest = Readonly<{
  Filters?: ReadonlyArray<Filter> | undefined
  MaxResults?: number | undefined
  NextToken?: string | undefined
}>

export type Kind<A> = Readonly<{
  /** Ids that the request names. */
  ids: ReadonlyArray<string> | undefined
  /** The error code for an id that does not exist. */
  missing: string
  idOf: (item: A) => string
  filters: FilterValues<A>
}>

const PAGE_SIZE_MIN = 5
const PAGE_SIZE_MAX = 1000

/** An indexed collection, for items that are too many to scan on each request. */
export type Collection<A> = Readonly<{
  /** The existing items with these ids. */
  named: (ids: ReadonlyArray<string>) => ReadonlyArray<A>
  /** All items, for a request without pagination. */
  whole: () => ReadonlyArray<A>
  /** The items, sorted by id. */
  listing: Listing<A>
  /** The candidates for a filter with these exact values, or `undefined` if the filter has no index. */
  lookUp: (filter: string, values: ReadonlyArray<string>) => ReadonlyArray<A> | undefined
}>

const smallCollection = <A>(items: ReadonlyArray<A>, idOf: (item: A) => string): Collection<A> => ({
  named: (ids) => items.filter((item) => ids.includes(idOf(item))),
  whole: () => items,
  listing: smallListing(items, idOf),
  lookUp: () => undefined,
})

/** One page of an EC2 list ("Pagination"). `list` names the list, so that tokens of other lists are refused. */
export const ec2Page = <A>(
  { MaxResults: size = PAGE_SIZE_MAX, NextToken: token }: DescribeRequest,
  listing: Listing<A>,
  list: string,
): E.Either<AwsError, Page<A>> => {
  if (size < PAGE_SIZE_MIN) {
    const message = `Value ( ${size} ) for parameter maxResults is invalid. Expecting a value greater than ${PAGE_SIZE_MIN}.`
    return refuse('InvalidParameterValue', message)
  }
  const page = pageOf(listing, { list, token, size: Math.min(size, PAGE_SIZE_MAX) })
  return page === undefined ? refuse('InvalidParameterValue', 'Unable to parse pagination token') : E.right(page)
}

const WILDCARD = /[*?\\]/

/** The candidates that an index finds for one of the filters. */
const lookedUp = <A>(
  { lookUp }: Collection<A>,
  filters: DescribeRequest['Filters'] = [],
): ReadonlyArray<A> | undefined =>
  filters
    .filter(({ Values = [] }) => !Values.some((value) => WILDCARD.test(value)))
    .map(({ Name = '', Values = [] }) => lookUp(Name, Values))
    .find((items) => items !== undefined)

export type DescribePage<View> = Readonly<{ views: ReadonlyArray<View>; NextToken: string | undefined }>

/** The items that a Describe request selects by ids and filters. They are paginated only if the request asks for it. */
export const selectPage = <A extends object, View>(
  request: DescribeRequest,
  all: ReadonlyArray<A> | Collection<A>,
  { ids = [], missing, idOf, filters }: Kind<A>,
  view: (item: A) => View,
): E.Either<AwsError, DescribePage<View>> => {
  const collection = 'listing' in all ? all : smallCollection(all, idOf)
  const named = ids.length === 0 ? undefined : collection.named(ids)
  const known = new Set(named?.map(idOf))
  const unknown = ids.find((id) => !known.has(id))
  if (unknown !== undefined) return refuse(missing, `The ID '${unknown}' does not exist`)
  const matcher = matcherOf(request.Filters, filters)
  if (E.isLeft(matcher)) return matcher
  const few = named ?? lookedUp(collection, request.Filters)
  const { whole, listing } = few === undefined ? collection : smallCollection(few, idOf)
  if (request.MaxResults === undefined && request.NextToken === undefined) {
    return E.right({ views: whole().filter(matcher.right).map(view), NextToken: undefined })
  }
  const page = ec2Page(request, filteredListing(listing, matcher.right), missing)
  if (E.isLeft(page)) return page
  return E.right({ views: page.right.items.map(view), NextToken: page.right.nextToken })
}

/** The response of a Describe operation, with the items under the member name of the model. */
export const pageResponse = <Name extends string, View>(
  name: Name,
  found: E.Either<AwsError, DescribePage<View>>,
): E.Either<AwsError, Readonly<Record<Name, ReadonlyArray<View>>> & Readonly<{ NextToken: string | undefined }>> =>
  E.isLeft(found) ? found : E.right({ [name]: found.right.views, NextToken: found.right.NextToken } as never)
