import * as E from 'fp-ts/lib/Either.js'
import type { OperatorAddress } from '@hsmlab/operator-api'
import { addressText, readAddress } from '../addresses/join-address.ts'

/** The content of a token from `hsmlab invite`: the operator's address and fingerprint, and the invitation's secret. */
export type Token = Readonly<{ operator: OperatorAddress; secret: string }>

const TOKEN = /^hsmlab1\.(?<address>[\w-]+)\.(?<fingerprint>[\w-]{22})\.(?<secret>[\w-]{22})$/

/** Encodes a token so that it needs no quoting in a shell. */
export const tokenText = ({ operator, secret }: Token): string =>
  ['hsmlab1', Buffer.from(addressText(operator)).toString('base64url'), operator.fingerprint, secret].join('.')

/** Parses a token, ignoring whitespace from copying. Left: an error message that does not contain the token. */
export const readToken = (text: string): E.Either<string, Token> => {
  const { address = '', fingerprint = '', secret = '' } = TOKEN.exec(text.replaceAll(/\s/g, ''))?.groups ?? {}
  const { host, port } = readAddress(Buffer.from(address, 'base64url').toString()) ?? {}
  return host === undefined || port === undefined
    ? E.left('This is not a complete hsmlab token. Copy the whole output of: hsmlab invite SERVICE')
    : E.right({ operator: { host, port, fingerprint }, secret })
}
