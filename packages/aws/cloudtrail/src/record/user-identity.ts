import { type Caller, type Identity, identityArn, type TrailObject, writeTimestamp } from '@hsmlab/aws-front'
import { partitionOf } from '@hsmlab/policy'

/** The unique id of a user or role, such as `AIDA…` or `AROA…`. It is stable across restarts. */
export type UniqueId = (prefix: 'AIDA' | 'AROA', arn: string) => string

/** The session name from AssumeRole. hsmlab also allows long-lived keys for a role, and those have no session name. */
const sessionOf = ({ sessionName = 'hsmlab' }: Identity): string => sessionName

const sessionContext = ({ issuedAtMicros, session }: Caller, issuer?: TrailObject): TrailObject => ({
  sessionContext: {
    ...(issuer === undefined ? {} : { sessionIssuer: issuer }),
    attributes: {
      ...(issuedAtMicros === undefined ? {} : { creationDate: writeTimestamp(issuedAtMicros, 'iso8601') }),
      mfaAuthenticated: String(session?.hasMfa === true),
    },
  },
})

const ofKind = (caller: Caller, accessKeyId: TrailObject, idOf: UniqueId) => {
  const { identity, accountRegion } = caller
  const ownSession = caller.session === undefined ? {} : sessionContext(caller)
  const { account: accountId, kind, name, path = '/' } = identity
  const partition = partitionOf(accountRegion.region)
  const arn = identityArn(identity, partition)
  switch (kind) {
    case 'service':
      return { type: 'AWSService', invokedBy: name }
    case 'root':
      return { type: 'Root', principalId: accountId, arn, accountId, ...accessKeyId, ...ownSession }
    case 'user': {
      const principalId = identity.id ?? idOf('AIDA', identityArn(identity))
      return { type: 'IAMUser', principalId, arn, accountId, ...accessKeyId, userName: name, ...ownSession }
    }
    case 'role': {
      const principalId = identity.id ?? idOf('AROA', `arn:aws:iam::${accountId}:role/${name}`)
      const roleArn = `arn:${partition}:iam::${accountId}:role${path}${name}`
      const issuer = { type: 'Role', principalId, arn: roleArn, accountId, userName: name }
      const session = sessionContext(caller, issuer)
      const id = `${principalId}:${sessionOf(identity)}`
      return { type: 'AssumedRole', principalId: id, arn, accountId, ...accessKeyId, ...session }
    }
    case 'federated':
      return {
        type: 'FederatedUser',
        principalId: `${accountId}:${name}`,
        arn,
        accountId,
        ...accessKeyId,
        ...ownSession,
      }
  }
}

const KNOWN_MAX = 1000

/** Builds the `userIdentity` of a record. `via`: the service that called on the caller's behalf. */
export type IdentityOf = (caller: Caller, via: string | undefined) => TrailObject

/** "CloudTrail userIdentity element". */
export const userIdentities = (idOf: UniqueId): IdentityOf => {
  const known = new Map<string, TrailObject>()
  return (caller, via) => {
    const { accessKeyId = '', accountRegion, identity, issuedAtMicros = 0 } = caller
    const { account, kind, name, path = '', sessionName = '' } = identity
    // Cached, because most calls come from a few callers.
    const key = `${kind} ${account} ${path}${name} ${sessionName} ${accessKeyId} ${accountRegion.region} ${issuedAtMicros} ${via ?? ''}`
    const before = known.get(key)
    if (before !== undefined) return before
    const own = ofKind(caller, accessKeyId === '' ? {} : { accessKeyId }, idOf)
    const withInvoker = via === undefined || kind === 'service' ? own : { ...own, invokedBy: via }
    if (known.size >= KNOWN_MAX) known.clear()
    known.set(key, withInvoker)
    return withInvoker
  }
}
