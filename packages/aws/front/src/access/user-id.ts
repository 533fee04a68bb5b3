import { type Identity, identityArn, UNNAMED_SESSION } from './identity.ts'
import type { Sessions } from './sessions.ts'

/** The value of `UserId` and `aws:userid`: the unique id of a user, or that of a role followed by the session name. */
export const userIdOf = ({ uniqueId }: Pick<Sessions, 'uniqueId'>, identity: Identity): string => {
  const { account, kind, name, id, sessionName = UNNAMED_SESSION } = identity
  if (kind === 'root') return account
  if (kind === 'user') return id ?? uniqueId('AIDA', identityArn(identity))
  return kind === 'federated'
    ? `${account}:${name}`
    : `${id ?? uniqueId('AROA', `arn:aws:iam::${account}:role/${name}`)}:${sessionName}`
}
