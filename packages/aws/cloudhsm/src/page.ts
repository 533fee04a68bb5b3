import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { type Listing, type Page, pageOf } from '@hsmlab/aws-kit'

/** One page of a CloudHSM list. `list` names the list, so that tokens of other lists are refused. */
export const cloudHsmPage = <Item>(
  list: string,
  listing: Listing<Item>,
  { NextToken: token, MaxResults: size }: Readonly<{ NextToken?: string | undefined; MaxResults?: number | undefined }>,
  defaultSize: number,
): Outcome<Page<Item>> => {
  const page = pageOf(listing, { list, token, size: size ?? defaultSize })
  return page === undefined ? refuse('CloudHsmInvalidRequestException', 'The NextToken is not valid.') : E.right(page)
}
