import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { decodeToken, encodeToken } from '@hsmlab/aws-kit'
import type { Kms } from '../kms.ts'
import { refuse } from '../refusals.ts'

const TOKEN_KIND = 'grant'

/** The token names the grant. It holds no secret: permissions are looked up. */
export const tokenOf = ({ keyArn, grantId }: Readonly<{ keyArn: string; grantId: string }>): string =>
  encodeToken(`${TOKEN_KIND} ${keyArn} ${grantId}`)

export const readToken = (token: string): Outcome<Readonly<{ keyArn: string; grantId: string }>> => {
  const [kind, keyArn, grantId] = decodeToken(token)?.split(' ') ?? []
  return kind === TOKEN_KIND && keyArn !== undefined && grantId !== undefined
    ? E.right({ keyArn, grantId })
    : refuse('InvalidGrantTokenException', 'The grant token is not valid.')
}

/** Left: in strict mode, one is no grant token. That of a grant that has ended is ignored. */
export const checkTokens = ({ strict }: Pick<Kms, 'strict'>, tokens: ReadonlyArray<string> = []): Outcome<unknown> =>
  (strict ? tokens.map(readToken).find(E.isLeft) : undefined) ?? E.right(undefined)
