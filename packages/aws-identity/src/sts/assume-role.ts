import * as E from 'fp-ts/lib/Either.js'
import {
  type Ask,
  awsError,
  type AwsError,
  type Caller,
  explained,
  type Identity,
  identityArn,
  identityOf,
  type Outcome,
  type Principal,
  type SessionFacts,
  userIdOf,
} from '@hsmlab/aws-front'
import { parseArn, partitionOf, readDocument, tagValues, TrustPolicyCodec } from '@hsmlab/policy'
import { describeCredentials, HOUR } from './credentials.ts'
import type {
  AssumeRoleRequest,
  AssumeRoleResponse,
  AssumeRoleWithWebIdentityRequest,
  AssumeRoleWithWebIdentityResponse,
} from './model.ts'
import { roleOf } from './role.ts'
import { sessionFactsOf, tagsIn } from './session-facts.ts'
import { packedSizeOf, sessionPolicyOf } from './session-policy.ts'
import type { StsEnv } from './sts-env.ts'
import { readWebIdentity, sessionNameOf } from './web-identity.ts'

export const denied = (message: string): E.Either<AwsError, never> => E.left(awsError('AccessDenied', message, 403))

type RequestMembers = Pick<
  AssumeRoleRequest,
  'RoleArn' | 'RoleSessionName' | 'Policy' | 'PolicyArns' | 'DurationSeconds' | 'MinimumSessionTokenSize'
>

const findRole = ({ access }: StsEnv, arn: string): Principal | undefined => {
  const role = roleOf(arn)
  return E.isLeft(role) ? undefined : access.directory.personOf({ ...role.right, kind: 'role' })
}

/** hsmlab has no MFA devices, so any code is accepted. */
const bringsMfa = ({ SerialNumber, TokenCode }: AssumeRoleRequest): boolean =>
  SerialNumber !== undefined && TokenCode !== undefined

/** AWS does not reveal whether the role exists, or which policy denied the call. */
export const notAuthorized = ({ identity, accountRegion }: Caller, action: string, arn: string): string =>
  `User: ${identityArn(identity, partitionOf(accountRegion.region))} is not authorized to perform: ${action} on resource: ${arn}`

/** Issues credentials for a role. The caller must already be authorized. */
const credentialsOfRole = (env: StsEnv, input: RequestMembers, facts: SessionFacts = {}) => {
  const { sessions } = env
  const role = roleOf(input.RoleArn)
  if (E.isLeft(role)) return role
  const known = findRole(env, input.RoleArn)
  const identity: Identity = {
    ...(known === undefined ? role.right : identityOf(known)),
    kind: 'role',
    sessionName: input.RoleSessionName,
  }
  const partition = parseArn(input.RoleArn)?.partition
  const policy = sessionPolicyOf(env, identity.account, identityArn(identity, partition), input)
  if (E.isLeft(policy)) return policy
  const credentials = sessions.issue(
    { ...facts, identity, ...policy.right },
    input.DurationSeconds ?? HOUR,
    input.MinimumSessionTokenSize,
  )
  return E.right({
    Credentials: describeCredentials(credentials),
    AssumedRoleUser: { AssumedRoleId: userIdOf(sessions, identity), Arn: identityArn(identity, partition) },
    PackedPolicySize: packedSizeOf(policy.right.policy),
  })
}

/** Like a key policy, a trust policy must allow the caller or its account. An unreadable trust policy allows nobody. */
const trustOf = ({ account, trustPolicy }: Principal): Ask['policies'] => {
  if (trustPolicy === undefined) return undefined
  const read = readDocument(TrustPolicyCodec, trustPolicy)
  return { resource: { account, policy: E.isRight(read) ? read.right : [], mustAllow: true } }
}

/** "Actions, resources, and condition keys for AWS Security Token Service". */
export const asksForRole = (env: StsEnv, input: AssumeRoleRequest, caller: Caller): ReadonlyArray<Ask> => {
  const { RoleArn: arn, Tags, SourceIdentity = caller.session?.sourceIdentity } = input
  const role = env.access.isOpen ? undefined : findRole(env, arn)
  const policies = role && trustOf(role)
  const resource = role?.path === undefined ? arn : arn.replace(/:role\/.*/, () => `:role${role.path}${role.name}`)
  const context = {
    'sts:ExternalId': input.ExternalId,
    'sts:RoleSessionName': input.RoleSessionName,
    'sts:SourceIdentity': SourceIdentity,
    'sts:TransitiveTagKeys': input.TransitiveTagKeys,
    ...tagValues('iam:ResourceTag/', role?.tags),
    ...(bringsMfa(input) && { 'aws:MultiFactorAuthPresent': true, 'aws:MultiFactorAuthAge': 0 }),
  }
  // For a role of the IAM file without a trust policy, an inherited source identity needs no permission.
  const setsSource = (policies === undefined ? input.SourceIdentity : SourceIdentity) !== undefined
  return [
    'sts:AssumeRole',
    ...(Tags === undefined || Tags.length === 0 ? [] : ['sts:TagSession']),
    ...(setsSource ? ['sts:SetSourceIdentity'] : []),
  ].map((action) => ({
    action,
    resource,
    context,
    requestTags: tagsIn({ Tags }),
    resourceTags: role?.tags ?? [],
    ...(policies && { policies, refusal: notAuthorized(caller, action, arn) }),
  }))
}

export const assumeRole = (env: StsEnv, input: AssumeRoleRequest, caller: Caller): Outcome<AssumeRoleResponse> => {
  const { identity, isTemporary } = caller
  const { RoleArn: arn, DurationSeconds: seconds = HOUR } = input
  const role = roleOf(arn)
  if (E.isLeft(role)) return role
  if (identity.kind === 'root' && !env.access.isOpen) return denied('Roles may not be assumed by root accounts.')
  const known = findRole(env, arn)
  if (known === undefined && !env.access.isOpen) {
    const error = awsError('AccessDenied', notAuthorized(caller, 'sts:AssumeRole', arn), 403)
    return E.left(
      explained(error, 'There is no such role.', 'Create it with aws iam create-role, or in the file of --iam.'),
    )
  }
  if (isTemporary && identity.kind === 'role' && seconds > HOUR) {
    const why = 'The requested DurationSeconds exceeds the 1 hour session limit for roles assumed by role chaining'
    return E.left(awsError('ValidationError', why))
  }
  if (!env.access.isOpen && seconds > (known?.maxSessionSeconds ?? Infinity)) {
    const why = 'The requested DurationSeconds exceeds the MaxSessionDuration set for this role.'
    return E.left(awsError('ValidationError', why))
  }
  const facts = sessionFactsOf(input, caller.session)
  if (E.isLeft(facts)) return facts
  const assumed = credentialsOfRole(env, input, { ...facts.right, hasMfa: bringsMfa(input) || undefined })
  return E.isLeft(assumed) ? assumed : E.right({ ...assumed.right, SourceIdentity: facts.right.sourceIdentity })
}

export const assumeRoleWithWebIdentity = (
  env: StsEnv,
  input: AssumeRoleWithWebIdentityRequest,
): Outcome<AssumeRoleWithWebIdentityResponse> => {
  const bearer = readWebIdentity(input.WebIdentityToken, env.clock.wallMicros())
  if (E.isLeft(bearer)) return bearer
  // hsmlab cannot verify a provider's signature.
  if (!env.access.isOpen) return denied('Not authorized to perform sts:AssumeRoleWithWebIdentity')
  const sessionName = sessionNameOf(bearer.right, input.RoleSessionName)
  if (E.isLeft(sessionName)) return sessionName
  const assumed = credentialsOfRole(env, { ...input, RoleSessionName: sessionName.right })
  if (E.isLeft(assumed)) return assumed
  const { subject, issuer, audience } = bearer.right
  return E.right({ ...assumed.right, SubjectFromWebIdentityToken: subject, Audience: audience, Provider: issuer })
}
