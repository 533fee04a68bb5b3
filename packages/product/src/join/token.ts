import * as E from 'fp-ts/lib/Either.js'
import type { OperatorAddress } from '@hsmlab/protocol/local'
import { addressText, readAddress } from '../link/address.ts'

/** What `hsmlab invite` prints: where the operator is, how it proves who it is, and the secret of the invitation. */
export type Token = Readonly<{ operator: OperatorAddress; secret: string }>

const TOKEN = /^hsmlab1\.(?<address>[\w-]+)\.(?<fingerprint>[\w-]{22})\.(?<secret>[\w-]{22})$/

/** One word that no shell changes. */
export const tokenText = ({ operator, secret }: Token): string =>
  ['hsmlab1', Buffer.from(addressText(operator)).toString('base64url'), operator.fingerprint, secret].join('.')

/** Takes a token with the blanks and line breaks that copying adds. Left: the message, which does not repeat it. */
export const readToken = (text: string): E.Either<string, Token> => {
  const { address = '', fingerprint = '', secret = '' } = TOKEN.exec(text.replaceAll(/\s/g, ''))?.groups ?? {}
  const { host, port } = readAddress(Buffer.from(address, 'base64url').toString()) ?? {}
  return host === undefined || port === undefined
    ? E.left('This is no token of hsmlab, or only a part of one. Copy all of what this prints: hsmlab invite SERVICE')
    : E.right({ operator: { host, port, fingerprint }, secret })
}
