import * as E from 'fp-ts/lib/Either.js'
import {
  type Ask,
  type AwsError,
  awsError,
  type Caller,
  explained,
  type Identity,
  identityArn,
  identityOf,
  type Outcome,
  type Principal,
  type Refusal,
  refuse,
  roleArnOf,
  type SessionFacts,
  userIdOf,
} from '@hsmlab/aws-front'
import { awsCommand } from '@hsmlab/base'
import { parseArn, partitionOf, readDocument, tagValues, TrustPolicyCodec } from '@hsmlab/policy'
import { LINKED_PATH } from '../iam/state/state.ts'
import { describeCredentials, HOUR } from './credentials.ts'
import type {
  AssumeRoleRequest,
  AssumeRoleResponse,
  AssumeRoleWithWebIdentityRequest,
  AssumeRoleWithWebIdentityResponse,
} from './model.ts'
import { roleOf } from './role.ts'
import { bringsMfa, sessionFactsOf, tagsIn, transitiveTagsOf } from './session-facts.ts'
import { sessionPolicyOf } from './session-policy.ts'
import { packedSizeOf } from './session-size.ts'
import type { StsEnv } from './sts-env.ts'
import { readWebIdentity, sessionNameOf } from './web-identity.ts'

const ONLY_FOR_SERVICE = 'Only its service can assume a service-linked role. Use another role.'

export const denied = (message: string): Refusal => refuse('AccessDenied', message, 403)

type RequestMembers = Pick<
  AssumeRoleRequest,
  'RoleArn' | 'RoleSessionName' | 'Policy' | 'PolicyArns' | 'DurationSeconds' | 'MinimumSessionTokenSize'
>

/** Finds a role by the account and the name in an ARN. Its own ARN may differ. */
const findRole = ({ access }: StsEnv, arn: string): Principal | undefined => {
  const role = roleOf(arn)
  return E.isLeft(role) ? undefined : access.directory.personOf({ ...role.right, kind: 'role' })
}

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
    PackedPolicySize: packedSizeOf(input, facts),
  })
}

/** The role with exactly this ARN. Names are case-sensitive here ("I can't assume a role", IAM User Guide). */
const roleToAssume = (env: StsEnv, arn: string, caller: Caller): Outcome<Principal> => {
  const named = roleOf(arn)
  if (E.isLeft(named)) return named
  if (caller.identity.kind === 'root') return denied('Roles may not be assumed by root accounts.')
  const role = findRole(env, arn)
  const ownArn = roleArnOf(partitionOf(caller.accountRegion.region), role ?? named.right)
  const error = awsError('AccessDenied', notAuthorized(caller, 'sts:AssumeRole', arn), 403)
  if (ownArn !== arn)
    return E.left(
      explained(
        error,
        `No role has the ARN ${arn}: the partition, the path and the case must match.`,
        `Use ${ownArn}.`,
      ),
    )
  if (role !== undefined) return E.right(role)
  const { account, path, name } = named.right
  const cure = path.startsWith(LINKED_PATH)
    ? ONLY_FOR_SERVICE
    : `Create it in account ${account} with ${awsCommand(`iam create-role --role-name ${name} --path ${path}`)}`
  return E.left(explained(error, 'There is no such role.', cure))
}

/** The hint for a trust policy that UpdateAssumeRolePolicy cannot change. Roles of the IAM file have no path. */
const fixedTrustHint = (path: string | undefined): string | undefined => {
  if (path === undefined) return "Change the role's trustPolicy in the file of --iam, and start hsmlab again."
  return path.startsWith(LINKED_PATH) ? ONLY_FOR_SERVICE : undefined
}

/** Like a key policy, a trust policy must allow the caller or its account. An unreadable trust policy allows nobody. */
const trustOf = ({ account, path, trustPolicy }: Principal): Ask['policies'] => {
  if (trustPolicy === undefined) return undefined
  const read = readDocument(TrustPolicyCodec, trustPolicy)
  return {
    resource: { account, policy: E.isRight(read) ? read.right : [], mustAllow: true, cure: fixedTrustHint(path) },
  }
}

/** "Actions, resources, and condition keys for AWS Security Token Service". */
export const asksForRole = (env: StsEnv, input: AssumeRoleRequest, caller: Caller): ReadonlyArray<Ask> | AwsError => {
  const { RoleArn: arn, Tags = [], SourceIdentity = caller.session?.sourceIdentity } = input
  const found = env.access.isOpen ? E.right(undefined) : roleToAssume(env, arn, caller)
  if (E.isLeft(found)) return found.left
  const role = found.right
  const policies = role && trustOf(role)
  const context = {
    'sts:ExternalId': input.ExternalId,
    'sts:RoleSessionName': input.RoleSessionName,
    'sts:SourceIdentity': SourceIdentity,
    'sts:TransitiveTagKeys': input.TransitiveTagKeys,
    ...tagValues('iam:ResourceTag/', role?.tags),
    ...(bringsMfa(input) && { 'aws:MultiFactorAuthPresent': true, 'aws:MultiFactorAuthAge': 0 }),
  }
  // Inherited tags and an inherited source identity need the same permissions as those of the request.
  return [
    'sts:AssumeRole',
    ...(Tags.length + transitiveTagsOf(caller.session).length === 0 ? [] : ['sts:TagSession']),
    ...(SourceIdentity === undefined ? [] : ['sts:SetSourceIdentity']),
  ].map((action) => ({
    action,
    resource: arn,
    context,
    requestTags: tagsIn({ Tags }),
    resourceTags: role?.tags ?? [],
    ...(policies && { policies, refusal: notAuthorized(caller, action, arn) }),
  }))
}

export const assumeRole = (env: StsEnv, input: AssumeRoleRequest, caller: Caller): Outcome<AssumeRoleResponse> => {
  const { identity, isTemporary, session } = caller
  const { RoleArn: arn, DurationSeconds: seconds = HOUR } = input
  const role = env.access.isOpen ? E.right(undefined) : roleToAssume(env, arn, caller)
  if (E.isLeft(role)) return role
  // AWS also counts credentials from GetSessionToken as the start of a chain.
  const isChained = session !== undefined || (isTemporary && identity.kind === 'role')
  if (isChained && seconds > HOUR) {
    const why = 'The requested DurationSeconds exceeds the 1 hour session limit for roles assumed by role chaining.'
    return refuse('ValidationError', why)
  }
  if (seconds > (role.right?.maxSessionSeconds ?? Infinity)) {
    const why = 'The requested DurationSeconds exceeds the MaxSessionDuration set for this role.'
    return refuse('ValidationError', why)
  }
  const facts = sessionFactsOf(input, session)
  if (E.isLeft(facts)) return facts
  const assumed = credentialsOfRole(env, input, facts.right)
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
