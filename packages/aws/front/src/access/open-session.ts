import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, explained } from '../aws-error.ts'
import type { Credential } from './access.ts'
import type { OpenedSession, Sessions } from './sessions.ts'

export const INVALID_TOKEN = explained(
  awsError('UnrecognizedClientException', 'The security token included in the request is invalid.'),
  'The access key is neither in the file of --iam nor an active key of a user, the session token does not belong to it, or the user or role of the session is deleted.',
  'Use a key of that file, or a key from iam:CreateAccessKey for a user that is not in the file. Unset AWS_SESSION_TOKEN if the key has no token.',
)
const EXPIRED_TOKEN = explained(
  awsError('ExpiredTokenException', 'The security token included in the request is expired'),
  'The session has reached its duration, which includes any time that the clock was moved forward, or a fault has expired it.',
  'Get new credentials from STS. To move the clock without ending sessions, use hsmlab clock forward TIME --keep-sessions (keepSessions in the HTTP API, Node and JUnit; keep_sessions in pytest).',
)

/** Decodes the session token of a request. The result is `undefined` if the request has no token from hsmlab. */
export const openSession = (
  sessions: Pick<Sessions, 'open'>,
  { accessKeyId, sessionToken: token }: Pick<Credential, 'accessKeyId' | 'sessionToken'>,
): E.Either<AwsError, OpenedSession | undefined> => {
  if (token === undefined) return E.right(undefined)
  const opened = sessions.open(token, accessKeyId)
  if (E.isRight(opened)) return opened
  if (opened.left === 'foreign') return E.right(undefined)
  return E.left(opened.left === 'expired' ? EXPIRED_TOKEN : INVALID_TOKEN)
}
