import * as E from 'fp-ts/lib/Either.js'
import { type Listing, type Page, pageOf } from '@hsmlab/aws-kit'
import { type AwsError, type Refusal, refuse } from '@hsmlab/aws-front'

export const invalidToken: Refusal = refuse('InvalidParameterException', 'The specified nextToken is invalid.')

const PAGE_SIZE_DEFAULT = 50

/** Paginates with the member names and errors of CloudWatch Logs. `list` binds a token to one list. */
export const logsPage = <Item>(
  list: string,
  listing: Listing<Item>,
  {
    nextToken: token,
    limit: size = PAGE_SIZE_DEFAULT,
  }: Readonly<{ nextToken?: string | undefined; limit?: number | undefined }>,
): E.Either<AwsError, Page<Item>> => {
  const page = pageOf(listing, { list, token, size })
  return page === undefined ? invalidToken : E.right(page)
}
