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
 * The part of a permission check that holds without an IAM file, if any. That is the whole policy of a bucket, and of another account's KMS
 * key. Of an own key's policy only the Deny statements hold, because they override every permission that the caller could have on AWS.
 */
const evaluatedPart = (ask: Ask, caller: string): Ask | undefined => {
  const { policies, isAlwaysEvaluated = false } = ask
  const { account = caller, mustAllow = false, policy } = policies?.resource ?? {}
  if (account !== caller) return isAlwaysEvaluated || mustAllow ? ask : undefined
  if (policy === undefined) return undefined
  if (isAlwaysEvaluated) return ask
  const hasDeny = policy.some(({ effect }) => effect === 'Deny')
  return hasDeny ? { ...ask, policies: { ...policies, resource: { account, policy } } } : undefined
}

/**
 * Access without an IAM file: any credentials are accepted, and may do everything in their account. The signature must be well formed, but
 * is not verified.
 * The Region comes from the credential scope, and the account from the access key id. Twelve digits are the account itself. The key of a
 * session or user belongs to their account, and any other key to the default account.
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
      refusalOf: (whole) => {
        const ask = evaluatedPart(whole, identity.account)
        if (ask === undefined) return undefined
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

/** Open access for endpoints that issue no temporary credentials. Session tokens are ignored. */
export const openAccess = openAccessFor({ open: () => E.left('foreign'), uniqueId: (prefix) => prefix })
