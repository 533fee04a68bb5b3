import * as E from 'fp-ts/lib/Either.js'
import { type Directory, identityOf, NOBODY } from '../iam/directory.ts'
import { occasionOf } from '../iam/global-values.ts'
import { refusalOf } from '../iam/refusal-of.ts'
import type { Access, Ask, Caller } from './access.ts'
import type { Identity } from './identity.ts'
import { openSession } from './open-session.ts'
import { readAuthorization } from './read-authorization.ts'
import { factsOf, type Sessions } from './sessions.ts'
import { userIdOf } from './user-id.ts'

const DEFAULT_ACCOUNT = '000000000000'
const ACCOUNT = /^\d{12}$/

/**
 * KMS keys and buckets of another account: only their policy and grants can let a caller in, IAM or not. The policy of a bucket
 * counts in its own account, too.
 */
const isJudged = ({ policies, isAlwaysJudged = false }: Ask, caller: string): boolean => {
  const { account = caller, mustAllow = false, policy } = policies?.resource ?? {}
  return account === caller ? isAlwaysJudged && policy !== undefined : isAlwaysJudged || mustAllow
}

/**
 * Any credentials are good, and may do everything in their account. They say whose Region a request is about: the Region of the credential
 * scope, and the account that the access key stands for (12 digits are that account; the key of a session or of a user
 * is their account; any other key is the default one's). The signature must be there and well formed; it is not verified.
 */
export const openAccessFor = (sessions: Pick<Sessions, 'open' | 'uniqueId'>, directory: Directory = NOBODY): Access => {
  const holderOf: Access['holderOf'] = (credential, head) => {
    const session = openSession(sessions, credential)
    if (E.isLeft(session)) return session
    const { accessKeyId, region } = credential
    const account = ACCOUNT.test(accessKeyId) ? accessKeyId : DEFAULT_ACCOUNT
    const user = directory.keyOf(accessKeyId)?.principal
    const identity: Identity =
      session.right?.identity ?? (user === undefined ? { account, kind: 'root', name: 'root' } : identityOf(user))
    const accountRegion = { account: identity.account, region }
    const facts = session.right && factsOf(session.right)
    const isTemporary = facts !== undefined
    const caller: Caller = {
      accountRegion,
      identity,
      accessKeyId,
      isTemporary,
      issuedAtMicros: facts?.issuedAtMicros,
      session: facts,
      refusalOf: (ask) => {
        if (!isJudged(ask, identity.account)) return undefined
        const userId = (): string => userIdOf(sessions, identity)
        const holder = { identity, grantor: session.right?.grantor, policies: {}, session: facts, isTemporary, userId }
        return refusalOf(holder, accountRegion, occasionOf(head), ask)
      },
    }
    return E.right({ caller })
  }
  return {
    holderOf,
    authenticate: async (request, signingName) => {
      const { headers } = request
      const authorization = readAuthorization(headers['authorization'], signingName)
      if (E.isLeft(authorization)) return authorization
      const { accessKeyId, region } = authorization.right
      const holder = holderOf({ accessKeyId, region, sessionToken: headers['x-amz-security-token'] }, request)
      return E.isLeft(holder) ? holder : E.right(holder.right.caller)
    },
    isOpen: true,
    directory,
  }
}

/** The same where nobody issues temporary credentials: those of AWS are as good as any. */
export const openAccess = openAccessFor({ open: () => E.left('foreign'), uniqueId: (prefix) => prefix })
