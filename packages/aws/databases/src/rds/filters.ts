import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { invalidValue } from '../refusals.ts'
import type { Filter } from './model.ts'

/** Maps each filter name of an operation to the values of an item that the filter compares. */
export type Filters<A> = ReadonlyMap<string, (item: A) => ReadonlyArray<string>>

/** The items that pass all filters of a request. */
export const applyFilters = <A>(
  items: ReadonlyArray<A>,
  known: Filters<A>,
  requests: ReadonlyArray<Filter> = [],
): Outcome<ReadonlyArray<A>> => {
  const unknown = requests.find(({ Name }) => !known.has(Name))
  if (unknown !== undefined) return invalidValue(`Unrecognized filter name: ${unknown.Name}`)
  const passes = (item: A, { Name, Values }: Filter): boolean =>
    (known.get(Name)?.(item) ?? []).some((value) => Values.includes(value))
  return E.right(items.filter((item) => requests.every((filter) => passes(item, filter))))
}
