import * as E from 'fp-ts/lib/Either.js'
import {
  accountOfKeyId,
  type Caller,
  type Identity,
  identityArn,
  type Outcome,
  refuse,
  type Service,
  service,
  type UnsupportedMembers,
  userIdOf,
} from '@hsmlab/aws-front'
import { partitionOf } from '@hsmlab/policy'
import { asksForRole, assumeRole, assumeRoleWithWebIdentity, denied } from './assume-role.ts'
import { describeCredentials, HOUR } from './credentials.ts'
import {
  type GetAccessKeyInfoResponse,
  type GetFederationTokenRequest,
  type GetFederationTokenResponse,
  MODEL,
  type Operations,
} from './model.ts'
import { bringsMfa, sessionFactsOf, tagsIn } from './session-facts.ts'
import { POLICY_LENGTH_MAX, sessionPolicyOf } from './session-policy.ts'
import { packedSizeOf } from './session-size.ts'
import { stsTrail } from './trail.ts'
import type { StsEnv } from './sts-env.ts'

/** AWS shortens a session of the root user to one hour. Without an IAM file, the root user stands for any user. */
const durationOf = ({ access }: StsEnv, { kind }: Identity, seconds = 12 * HOUR): number =>
  kind === 'root' && !access.isOpen ? Math.min(seconds, HOUR) : seconds

const getFederationToken = (
  env: StsEnv,
  input: GetFederationTokenRequest,
  { identity: grantor, isTemporary, accountRegion }: Caller,
): Outcome<GetFederationTokenResponse> => {
  if (isTemporary) return denied('Cannot call GetFederationToken with session credentials')
  const { sessions } = env
  const identity: Identity = { account: grantor.account, kind: 'federated', name: input.Name }
  const arn = identityArn(identity, partitionOf(accountRegion.region))
  const policy = sessionPolicyOf(env, identity.account, arn, input)
  if (E.isLeft(policy)) return policy
  const facts = sessionFactsOf(input)
  if (E.isLeft(facts)) return facts
  const session = { ...facts.right, identity, grantor, ...policy.right }
  return E.right({
    Credentials: describeCredentials(
      sessions.issue(session, durationOf(env, grantor, input.DurationSeconds), input.MinimumSessionTokenSize),
    ),
    FederatedUser: { FederatedUserId: userIdOf(sessions, identity), Arn: arn },
    PackedPolicySize: packedSizeOf(input, facts.right) ?? 0,
  })
}

const getAccessKeyInfo = (
  { access }: StsEnv,
  keyId: string,
  { accountRegion }: Caller,
): Outcome<GetAccessKeyInfoResponse> => {
  const account = access.directory.keyOf(keyId)?.principal.account ?? accountOfKeyId(keyId)
  return account === undefined && !access.isOpen
    ? refuse('ValidationError', `The access key ID ${keyId} does not exist.`)
    : E.right({ Account: account ?? accountRegion.account })
}

const SHAPES = {
  ...MODEL.shapes,
  // AWS requires 16 characters, but hsmlab also accepts a twelve-digit account as an access key id.
  accessKeyIdType: { ...MODEL.shapes['accessKeyIdType'], type: 'string', min: 12 },
  // AWS enforces this limit in AssumeRole too, although the model omits it.
  unrestrictedSessionPolicyDocumentType: {
    ...MODEL.shapes['sessionPolicyDocumentType'],
    type: 'string',
    max: POLICY_LENGTH_MAX,
  },
} as const

/** The request members of STS that hsmlab refuses by name. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'ValidationError',
  members: {
    AssumeRole: { ProvidedContexts: 'trusted context assertions' },
    AssumeRoleWithWebIdentity: { ProviderId: 'OAuth 2.0 access tokens, only OpenID Connect ID tokens' },
  },
}

/** AWS STS: the caller's identity, and temporary credentials that work at this endpoint. */
export const sts = (env: StsEnv): Service =>
  service<Operations>(
    { ...MODEL, shapes: SHAPES },
    {
      AssumeRole: {
        asks: (input, { caller }) => asksForRole(env, input, caller),
        hides: ['Policy', 'Credentials'],
        run: (input, { caller }) => assumeRole(env, input, caller),
      },
      AssumeRoleWithWebIdentity: {
        hides: ['WebIdentityToken', 'Policy', 'Credentials'],
        run: (input) => assumeRoleWithWebIdentity(env, input),
      },
      DecodeAuthorizationMessage: {
        hides: ['EncodedMessage', 'DecodedMessage'],
        run: ({ EncodedMessage }, { caller }) => {
          const DecodedMessage = env.sessions.openMessage(caller.identity.account, EncodedMessage)
          return DecodedMessage === undefined
            ? refuse('InvalidAuthorizationMessageException', 'Message is not valid')
            : E.right({ DecodedMessage })
        },
      },
      GetAccessKeyInfo: { run: ({ AccessKeyId: keyId }, { caller }) => getAccessKeyInfo(env, keyId, caller) },
      GetCallerIdentity: {
        asks: () => [],
        run: (_, { caller: { identity, accountRegion } }) =>
          E.right({
            UserId: userIdOf(env.sessions, identity),
            Account: identity.account,
            Arn: identityArn(identity, partitionOf(accountRegion.region)),
          }),
      },
      GetFederationToken: {
        asks: ({ Name, Tags = [] }, { caller: { identity, accountRegion } }) =>
          ['sts:GetFederationToken', ...(Tags.length === 0 ? [] : ['sts:TagSession'])].map((action) => ({
            action,
            resource: `arn:${partitionOf(accountRegion.region)}:sts::${identity.account}:federated-user/${Name}`,
            requestTags: tagsIn({ Tags }),
          })),
        hides: ['Policy', 'Credentials'],
        run: (input, { caller }) => getFederationToken(env, input, caller),
      },
      GetSessionToken: {
        asks: () => [],
        hides: ['Credentials'],
        run: (input, { caller }) => {
          const seconds = durationOf(env, caller.identity, input.DurationSeconds)
          if (caller.isTemporary) return denied('Cannot call GetSessionToken with session credentials')
          const session = { identity: caller.identity, hasMfa: bringsMfa(input) }
          return E.right({
            Credentials: describeCredentials(env.sessions.issue(session, seconds, input.MinimumSessionTokenSize)),
          })
        },
      },
    },
    { trail: stsTrail, unsupported: UNSUPPORTED },
  )
