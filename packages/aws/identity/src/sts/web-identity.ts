import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { type AwsError, refuse } from '@hsmlab/aws-front'
import { type Json, parseJsonBytes } from '@hsmlab/base'
import { base64UrlBytes } from './base64-url.ts'

/** The claims of an OpenID Connect token (RFC 7519 §4.1). */
export type WebIdentity = Readonly<{
  subject: string
  issuer: string
  audience: string
  sessionName: string | undefined
}>

const SESSION_NAME_CLAIM = 'https://aws.amazon.com/role_session_name'
/** The constraints of RoleSessionName. */
const SESSION_NAME = /^[\w+=,.@-]{2,64}$/

const Claims = t.intersection([
  t.type({ sub: t.string, iss: t.string, aud: t.union([t.string, t.readonlyArray(t.string)]) }),
  t.partial({ exp: t.number, [SESSION_NAME_CLAIM]: t.unknown }),
])

const NO_JWT = 'The ID Token provided is not a valid JWT. (You may see this error if you sent an Access Token)'

const jsonOf = (part: string | undefined): Json | undefined => {
  const bytes = base64UrlBytes(part ?? '')
  return bytes === undefined ? undefined : parseJsonBytes(bytes)
}

/** Parses a JSON Web Token. Its signature is not verified, because hsmlab does not fetch keys from providers. */
export const readWebIdentity = (token: string, nowMicros: number): E.Either<AwsError, WebIdentity> => {
  const parts = token.split('.')
  const claims = Claims.decode(jsonOf(parts[1]))
  if (parts.length !== 3 || jsonOf(parts[0]) === undefined || E.isLeft(claims)) {
    return refuse('InvalidIdentityToken', NO_JWT)
  }
  const { sub, iss, aud, exp = Infinity } = claims.right
  const now = Math.floor(nowMicros / 1_000_000)
  if (exp <= now) {
    const why = `Token expired: current date/time ${now} must be before the expiration date/time ${exp}`
    return refuse('ExpiredTokenException', why)
  }
  const [audience = ''] = typeof aud === 'string' ? [aud] : aud
  const sessionName = claims.right[SESSION_NAME_CLAIM]
  if (sessionName !== undefined && (typeof sessionName !== 'string' || !SESSION_NAME.test(sessionName))) {
    return refuse('InvalidIdentityToken', `The claim ${SESSION_NAME_CLAIM} is not a valid role session name.`)
  }
  return E.right({ subject: sub, issuer: iss, audience, sessionName })
}

/** The token or the request names the session. If both do, they must agree ("AssumeRoleWithWebIdentity", RoleSessionName). */
export const sessionNameOf = (
  { sessionName }: WebIdentity,
  requested: string | undefined,
): E.Either<AwsError, string> => {
  const name = sessionName ?? requested
  if (name === undefined) {
    return refuse('ValidationError', `Specify a RoleSessionName, or a token with the claim ${SESSION_NAME_CLAIM}.`)
  }
  return requested === undefined || requested === name
    ? E.right(name)
    : refuse('ValidationError', `RoleSessionName differs from the token's claim ${SESSION_NAME_CLAIM}.`)
}
