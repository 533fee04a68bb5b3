import * as E from 'fp-ts/lib/Either.js'
import { failedByRule, type Outcome, refuse } from '@hsmlab/aws-front'
import { decodeToken, encodeToken } from '@hsmlab/aws-kit'
import type { Kms } from '../kms.ts'

const TOKEN_KIND = 'grant'

/** A token only identifies its grant. It contains no secret, because permissions are always looked up. */
export const tokenOf = ({ keyArn, grantId }: Readonly<{ keyArn: string; grantId: string }>): string =>
  encodeToken(`${TOKEN_KIND} ${keyArn} ${grantId}`)

export const readToken = (token: string): Outcome<Readonly<{ keyArn: string; grantId: string }>> => {
  const [kind, keyArn, grantId] = decodeToken(token)?.split(' ') ?? []
  return kind === TOKEN_KIND && keyArn !== undefined && grantId !== undefined
    ? E.right({ keyArn, grantId })
    : refuse('InvalidGrantTokenException', 'The grant token is not valid.')
}

/** Refuses malformed grant tokens. The token of a retired or revoked grant is ignored. */
export const checkTokens = (
  { strictness }: Pick<Kms, 'strictness'>,
  tokens: ReadonlyArray<string> = [],
): Outcome<unknown> => {
  const malformed = tokens.map(readToken).find(E.isLeft)
  return malformed !== undefined && strictness.refuses('grant-token')
    ? failedByRule('grant-token', malformed, 'Pass the token that CreateGrant returned.')
    : E.right(undefined)
}
