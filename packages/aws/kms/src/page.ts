import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { type Listing, pageOf } from '@hsmlab/aws-kit'
import { refuseWithoutMessage } from './refusals.ts'

type PageRequest = Readonly<{ Limit?: number | undefined; Marker?: string | undefined }>
type KmsPage<Item> = Readonly<{ items: ReadonlyArray<Item>; NextMarker?: string; Truncated: boolean }>

/** Paginates with the member names of KMS. `limits` has the default and the maximum of `Limit`. */
export const kmsPage = <Item>(
  list: string,
  listing: Listing<Item>,
  { Limit: limit, Marker: token }: PageRequest,
  limits: Readonly<{ usual: number; most: number }>,
): Outcome<KmsPage<Item>> => {
  const page = pageOf(listing, { list, token, size: Math.min(limit ?? limits.usual, limits.most) })
  if (page === undefined) return refuseWithoutMessage('InvalidMarkerException', 'The marker is not valid.')
  const { items, nextToken } = page
  return E.right(
    nextToken === undefined ? { items, Truncated: false } : { items, NextMarker: nextToken, Truncated: true },
  )
}
