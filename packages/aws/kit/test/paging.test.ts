import test from 'ava'
import { countVisits } from './count-visits.ts'
import { type Listing, listingOf, mergedListing, numberKey, pageOf, smallListing } from '../src/paging.ts'
import { sortedMap } from '../src/sorted-map.ts'

const numbers = (count: number) =>
  sortedMap(Array.from({ length: count }, (_, n): [string, number] => [numberKey(n), n]))
const same = <Value>(value: Value): Value => value

const pagesOf = <Item>(listing: Listing<Item>, size: number, token?: string): ReadonlyArray<ReadonlyArray<Item>> => {
  const { items = [], nextToken } = pageOf(listing, { list: 'all', token, size }) ?? {}
  return nextToken === undefined ? [items] : [items, ...pagesOf(listing, size, nextToken)]
}

test('a full last page has no token', (t) => {
  t.deepEqual(pagesOf(listingOf(numbers(4), same), 2), [
    [0, 1],
    [2, 3],
  ])
  t.deepEqual(pagesOf(listingOf(numbers(0), same), 2), [[]])
})

test.serial('a page reads only its own entries and their two neighbours', async (t) => {
  const listing = listingOf(numbers(5000), same)
  const token = pageOf(listing, { list: 'all', token: undefined, size: 2500 })?.nextToken
  t.is(await countVisits(() => pageOf(listing, { list: 'all', token, size: 10 })), 12)
})

test('a token stays valid when its item is deleted', (t) => {
  const map = numbers(4)
  const token = pageOf(listingOf(map, same), { list: 'all', token: undefined, size: 2 })?.nextToken
  map.delete(numberKey(1))
  t.deepEqual(pagesOf(listingOf(map, same), 2, token), [[2, 3]])
})

test('garbage and the token of another list are refused', (t) => {
  const listing = listingOf(numbers(4), same)
  const other = pageOf(listing, { list: 'other', token: undefined, size: 2 })?.nextToken
  for (const token of [other, '', 'x', '////']) t.is(pageOf(listing, { list: 'all', token, size: 2 }), undefined)
})

test('small lists can be paged in both directions, and merged with other lists', (t) => {
  t.deepEqual(pagesOf(smallListing([2, 10, 1], numberKey, true), 2), [[10, 2], [1]])
  const odd = listingOf(numbers(5), (n) => (n % 2 === 1 ? n : undefined))
  t.deepEqual(pagesOf(mergedListing(odd, smallListing([4, 0, 2], numberKey)), 2), [[0, 1], [2, 3], [4]])
})
