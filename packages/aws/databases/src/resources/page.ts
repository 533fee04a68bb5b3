import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { pageOf, smallListing } from '@hsmlab/aws-kit'
import { invalidValue } from '../refusals.ts'

export type PageRequest = Readonly<{ MaxRecords?: number | undefined; Marker?: string | undefined }>
export type Page<A> = Readonly<{ page: ReadonlyArray<A>; Marker: string | undefined }>

const RECORDS = { least: 20, most: 100 }
/** The page that a request asks for, in the order of the identifiers. Quotas keep the lists short. */
export const recordsPage = <A extends Readonly<{ identifier: string }>>(
  items: ReadonlyArray<A>,
  { MaxRecords: most = RECORDS.most, Marker: marker = '' }: PageRequest,
): Outcome<Page<A>> => {
  if (most < RECORDS.least || most > RECORDS.most) {
    return invalidValue(`Invalid value ${most} for MaxRecords. Must be between ${RECORDS.least} and ${RECORDS.most}`)
  }
  const listing = smallListing(items, ({ identifier }) => identifier)
  const page = pageOf(listing, { list: 'records', token: marker === '' ? undefined : marker, size: most })
  return page === undefined
    ? invalidValue('The Marker is not valid. Pass the one that the page before had.')
    : E.right({ page: page.items, Marker: page.nextToken })
}
