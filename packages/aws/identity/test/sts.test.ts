import test, { type ExecutionContext } from 'ava'
import {
  ACCOUNT,
  ADMIN,
  allow,
  arnOf,
  credentialsOf,
  memoryIdentity,
  newPolicy,
  padded,
  policy,
  ROOT,
  START_SECONDS,
  trust,
} from './support/memory-identity.ts'

const ASSUME = { RoleArn: arnOf('role/app'), RoleSessionName: 'ci' }
const BOB = { accessKeyId: 'AKIABOB0000000000001', secretAccessKey: 'bob' }

/** Open access, and the clients of a role session that was started with `input`. */
const withSession = async (t: ExecutionContext, input: object = {}) => {
  const identity = await memoryIdentity(t)
  const { Credentials } = await identity.sts.call('AssumeRole', { ...ASSUME, ...input })
  return { ...identity, Credentials, session: identity.clientsFor(credentialsOf(Credentials)).sts }
}

/** Policies are enforced. The role `app` may list IAM entities, and so may the user `bob`. */
const withRole = async (t: ExecutionContext, trustPolicy = trust()) => {
  const bob = { accessKeys: [BOB], policies: [{ Statement: allow('iam:List*') }] }
  const identity = await memoryIdentity(t, { users: { bob } })
  const { iam, sts, clientsFor } = identity
  await iam.call('CreateRole', { RoleName: 'app', AssumeRolePolicyDocument: trustPolicy })
  await iam.call('PutRolePolicy', { RoleName: 'app', PolicyName: 'own', PolicyDocument: policy(allow('iam:List*')) })
  const assume = async (input: object = {}) =>
    clientsFor(credentialsOf((await sts.call('AssumeRole', { ...ASSUME, ...input })).Credentials))
  return { ...identity, assume }
}

test('role credentials identify their session, and expire after one hour', async (t) => {
  const { session, Credentials, advanceSeconds } = await withSession(t)
  t.is(Credentials?.Expiration, (START_SECONDS + 3600) * 1_000_000)
  advanceSeconds(3599)
  t.is((await session.call('GetCallerIdentity', {})).Arn, `arn:aws:sts::${ACCOUNT}:assumed-role/app/ci`)
  advanceSeconds(2)
  t.regex(await session.refusal('GetCallerIdentity', {}), /^ExpiredToken/)
})

const INVALID = [
  ['a malformed role ARN', { RoleArn: 'arn:aws:iam::1:role/app' }, /^ValidationError: arn:\S+ is invalid$/],
  ['a policy that is not JSON', { Policy: '{' }, /^MalformedPolicyDocument: This policy contains invalid Json$/],
  ['a policy with invalid syntax', { Policy: '{"Statement":1}' }, /^MalformedPolicyDocument: Syntax errors/],
  ['a policy of over 2048 characters', { Policy: padded(policy(allow('*')), 2049) }, /^ValidationError/],
  [
    'a policy and ARNs of over 2048 characters together',
    { Policy: padded(policy(allow('*')), 2048), PolicyArns: [{ arn: arnOf('policy/a') }] },
    /^ValidationError/,
  ],
  ['a policy without statements', { Policy: policy() }, /^MalformedPolicyDocument/],
  [
    'a tag key in two spellings',
    {
      Tags: [
        { Key: 'a', Value: '' },
        { Key: 'A', Value: '' },
      ],
    },
    /^InvalidParameterValue: Duplicate/,
  ],
  ['a reserved tag key', { Tags: [{ Key: 'AWS:a', Value: '' }] }, /^InvalidParameterValue/],
  ['a transitive key without a tag', { TransitiveTagKeys: ['a'] }, /^InvalidParameterValue: .* must be included/],
  [
    'tags that would not fit into a token of 4096 bytes',
    { Tags: Array.from({ length: 12 }, (_, i) => ({ Key: `k${i}`, Value: 'v'.repeat(256) })) },
    /^PackedPolicyTooLarge/,
  ],
  // The next two messages are from `behavioral/sts` in the AWS Emulator Evaluation Suite (CC0-1.0).
  [
    '50 long tags, and reports the size of the token',
    { Tags: Array.from({ length: 50 }, (_, i) => ({ Key: `${i}`.padEnd(124, 'k'), Value: 'v'.repeat(256) })) },
    /^PackedPolicyTooLarge: Serialized token too large for session\. Token size of 26092 bytes exceeds the maximum allowed limit of 4096 bytes\.$/,
  ],
  [
    'more than ten policy ARNs',
    { PolicyArns: Array.from({ length: 11 }, (_, i) => ({ arn: arnOf(`policy/p${i}`) })) },
    /^ValidationError: The limit of ARNs for the PolicyArns parameter was exceeded\. 10 ARNs/,
  ],
] as const

for (const [name, input, expected] of INVALID) {
  test(`AssumeRole refuses ${name}`, async (t) => {
    const { sts } = await memoryIdentity(t)
    t.regex(await sts.refusal('AssumeRole', { ...ASSUME, ...input }), expected)
  })
}

test('PackedPolicySize counts tags and policy ARNs, and a federation token always has it', async (t) => {
  const { sts } = await memoryIdentity(t)
  const sizeWith = async (input: object) => (await sts.call('AssumeRole', { ...ASSUME, ...input })).PackedPolicySize
  t.is(await sizeWith({}), undefined)
  t.is(await sizeWith({ Tags: [{ Key: 'team', Value: 'a' }] }), 1)
  t.is(await sizeWith({ PolicyArns: [{ arn: arnOf('policy/a') }] }), 1)
  t.is((await sts.call('GetFederationToken', { Name: 'guest' })).PackedPolicySize, 0)
})

test('role chaining limits a session to one hour', async (t) => {
  const { session } = await withSession(t)
  t.is(await session.refusal('AssumeRole', { ...ASSUME, DurationSeconds: 3600 }), 'accepted')
  t.regex(
    await session.refusal('AssumeRole', { ...ASSUME, DurationSeconds: 3601 }),
    /^ValidationError.* 1 hour session limit for roles assumed by role chaining\.$/,
  )
})

test('temporary credentials cannot get a session token or a federation token', async (t) => {
  const { session } = await withSession(t)
  t.is(
    await session.refusal('GetSessionToken', {}),
    'AccessDenied: Cannot call GetSessionToken with session credentials',
  )
  t.regex(await session.refusal('GetFederationToken', { Name: 'guest' }), /^AccessDenied/)
})

test('a chained session inherits the source identity, and cannot change it', async (t) => {
  const { session } = await withSession(t, { SourceIdentity: 'alice' })
  t.is((await session.call('AssumeRole', ASSUME)).SourceIdentity, 'alice')
  t.regex(await session.refusal('AssumeRole', { ...ASSUME, SourceIdentity: 'bob' }), /already set/)
})

test('a chained session cannot override a transitive tag', async (t) => {
  const tagged = (...keys: ReadonlyArray<string>) => ({ ...ASSUME, Tags: keys.map((Key) => ({ Key, Value: 'x' })) })
  const { session } = await withSession(t, { ...tagged('team', 'stage'), TransitiveTagKeys: ['team'] })
  t.regex(await session.refusal('AssumeRole', tagged('TEAM')), /^InvalidParameterValue/)
  t.is(await session.refusal('AssumeRole', tagged('stage')), 'accepted')
})

test('DecodeAuthorizationMessage refuses a message that hsmlab did not encode', async (t) => {
  const { sts } = await memoryIdentity(t)
  const refusal = await sts.refusal('DecodeAuthorizationMessage', { EncodedMessage: 'x' })
  t.regex(refusal, /^InvalidAuthorizationMessageException/)
})

test('GetAccessKeyInfo returns the account of a known key, and refuses an unknown key', async (t) => {
  const { sts } = await withRole(t)
  t.deepEqual(await sts.call('GetAccessKeyInfo', { AccessKeyId: BOB.accessKeyId }), { Account: ACCOUNT })
  t.regex(await sts.refusal('GetAccessKeyInfo', { AccessKeyId: 'no-such-access-key' }), /^ValidationError/)
})

test('a role that trusts its account can be assumed only by users with sts:AssumeRole', async (t) => {
  const { sts, clientsFor } = await withRole(t)
  t.is(await sts.refusal('AssumeRole', ASSUME), 'accepted')
  t.regex(
    await clientsFor(BOB).sts.refusal('AssumeRole', ASSUME),
    /user\/bob is not authorized to perform: sts:AssumeRole/,
  )
})

test('a role that trusts one user can be assumed by that user, but not by an administrator', async (t) => {
  const { sts, clientsFor } = await withRole(t, trust(arnOf('user/bob')))
  t.is(await clientsFor(BOB).sts.refusal('AssumeRole', ASSUME), 'accepted')
  t.regex(await sts.refusal('AssumeRole', ASSUME), /user\/admin is not authorized/)
})

test('a trust policy can require an external id', async (t) => {
  const Condition = { StringEquals: { 'sts:ExternalId': 'agreed' } }
  const { sts } = await withRole(t, trust(arnOf('root'), { Condition }))
  t.regex(await sts.refusal('AssumeRole', ASSUME), /not authorized/)
  t.is(await sts.refusal('AssumeRole', { ...ASSUME, ExternalId: 'agreed' }), 'accepted')
})

test('with policies enforced, AssumeRole refuses a role that does not exist', async (t) => {
  const { sts } = await withRole(t)
  t.regex(
    await sts.refusal('AssumeRole', { ...ASSUME, RoleArn: arnOf('role/none') }),
    /^AccessDenied: .*not authorized/,
  )
})

test('with policies enforced, the root user cannot assume a role', async (t) => {
  const { clientsFor } = await withRole(t)
  t.regex(await clientsFor(ROOT).sts.refusal('AssumeRole', ASSUME), /may not be assumed by root accounts/)
})

test("a session cannot be longer than the role's MaxSessionDuration", async (t) => {
  const { iam, sts } = await withRole(t)
  const twoHours = { ...ASSUME, DurationSeconds: 7200 }
  t.regex(await sts.refusal('AssumeRole', twoHours), /^ValidationError.* exceeds the MaxSessionDuration/)
  await iam.call('UpdateRole', { RoleName: 'app', MaxSessionDuration: 7200 })
  t.is(await sts.refusal('AssumeRole', twoHours), 'accepted')
})

test('a session has the permissions of its role instead of those of the caller', async (t) => {
  const { iam } = await (await withRole(t)).assume()
  t.is(await iam.refusal('ListUsers', {}), 'accepted')
  t.regex(await iam.refusal('CreateUser', { UserName: 'eve' }), /assumed-role\/app\/ci is not authorized/)
})

test("an inline or managed session policy narrows the role's permissions", async (t) => {
  const { iam: admin, assume } = await withRole(t)
  const arn = await newPolicy(admin, 'users', 'iam:ListUsers')
  for (const input of [{ Policy: policy(allow('iam:ListUsers')) }, { PolicyArns: [{ arn }] }]) {
    const { iam } = await assume(input)
    t.is(await iam.refusal('ListUsers', {}), 'accepted')
    t.regex(await iam.refusal('ListRoles', {}), /because no session policy allows the iam:ListRoles/)
  }
})

test('AssumeRole refuses a managed session policy that does not exist', async (t) => {
  const { assume } = await withRole(t)
  await t.throwsAsync(assume({ PolicyArns: [{ arn: arnOf('policy/none') }] }), { message: /^MalformedPolicyDocument/ })
})

test('a session token from GetSessionToken has the identity and the permissions of its user', async (t) => {
  const { clientsFor } = await withRole(t)
  const sessionOf = async (user: typeof BOB) =>
    clientsFor(credentialsOf((await clientsFor(user).sts.call('GetSessionToken', {})).Credentials)).sts
  const [bob, admin] = [await sessionOf(BOB), await sessionOf(ADMIN)]
  t.is((await bob.call('GetCallerIdentity', {})).Arn, arnOf('user/bob'))
  t.regex(await bob.refusal('AssumeRole', ASSUME), /not authorized/)
  t.is(await admin.refusal('AssumeRole', ASSUME), 'accepted')
})

test('a federation token identifies a federated user', async (t) => {
  const { sts, clientsFor } = await withRole(t)
  const { Credentials, FederatedUser } = await sts.call('GetFederationToken', { Name: 'guest' })
  t.is(FederatedUser?.Arn, `arn:aws:sts::${ACCOUNT}:federated-user/guest`)
  t.is((await clientsFor(credentialsOf(Credentials)).sts.call('GetCallerIdentity', {})).Arn, FederatedUser?.Arn)
})

const MFA = { SerialNumber: 'GAHT12345678', TokenCode: '123456' }
const TEAM = { Tags: [{ Key: 'team', Value: 'a' }] }
const ALL = { PolicyName: 'all', PolicyDocument: policy(allow('*')) }

test('AssumeRole needs the partition, path and case of the role', async (t) => {
  const { sts } = await withRole(t)
  for (const RoleArn of [ASSUME.RoleArn.replace(':aws:', ':aws-cn:'), arnOf('role/team/app'), arnOf('role/APP')])
    t.regex(await sts.refusal('AssumeRole', { ...ASSUME, RoleArn }), /^AccessDenied/, RoleArn)
})

const SESSIONS = [
  ['GetSessionToken', {}, ['InvalidClientTokenId', 'accepted', 'ValidationError', 'AccessDenied']],
  ['GetSessionToken', MFA, ['accepted', 'accepted', 'ValidationError', 'AccessDenied']],
  [
    'GetFederationToken',
    { Name: 'guest', Policy: ALL.PolicyDocument },
    ['InvalidClientTokenId', 'AccessDenied', 'AccessDenied', 'AccessDenied'],
  ],
] as const

for (const [operation, input, expected] of SESSIONS) {
  test(`credentials from ${operation}${input === MFA ? ' with MFA' : ''} have AWS's limits in IAM and STS`, async (t) => {
    const admin = await withRole(t)
    await admin.iam.call('UpdateRole', { RoleName: 'app', MaxSessionDuration: 7200 })
    const { iam, sts } = admin.clientsFor(credentialsOf((await admin.sts.call(operation, input)).Credentials))
    const outcomes = await Promise.all([
      iam.refusal('ListUsers', {}),
      sts.refusal('AssumeRole', ASSUME),
      sts.refusal('AssumeRole', { ...ASSUME, DurationSeconds: 7200 }),
      sts.refusal('GetAccessKeyInfo', { AccessKeyId: BOB.accessKeyId }),
    ])
    t.deepEqual(
      outcomes.map((text) => text.split(':')[0]),
      [...expected],
    )
    const ofRoot = await admin.clientsFor(ROOT).sts.call(operation, { ...input, DurationSeconds: 7200 })
    t.is(ofRoot.Credentials?.Expiration, (START_SECONDS + 3600) * 1_000_000)
  })
}

test('inherited tags and an inherited source identity need their permissions', async (t) => {
  const { iam, assume } = await withRole(t)
  await iam.call('CreateRole', {
    RoleName: 'next',
    AssumeRolePolicyDocument: trust(ASSUME.RoleArn, { Action: 'sts:AssumeRole' }),
  })
  const chain = async (input: object) =>
    (await assume(input)).sts.refusal('AssumeRole', { ...ASSUME, RoleArn: arnOf('role/next') })
  t.is(await chain(TEAM), 'accepted')
  t.regex(await chain({ ...TEAM, TransitiveTagKeys: ['team'] }), /perform: sts:TagSession/)
  t.regex(await chain({ SourceIdentity: 'alice' }), /perform: sts:SetSourceIdentity/)
})

test('GetFederationToken with tags needs sts:TagSession', async (t) => {
  const bob = { accessKeys: [BOB], policies: [{ Statement: allow('sts:GetFederationToken') }] }
  const { sts } = (await memoryIdentity(t, { users: { bob } })).clientsFor(BOB)
  t.is(await sts.refusal('GetFederationToken', { Name: 'guest' }), 'accepted')
  t.regex(await sts.refusal('GetFederationToken', { Name: 'guest', ...TEAM }), /perform: sts:TagSession/)
})

test('a chain passes on MFA, and its age keeps growing', async (t) => {
  const Condition = { NumericLessThan: { 'aws:MultiFactorAuthAge': 100 } }
  const { iam, assume, clientsFor, advanceSeconds } = await withRole(t, trust(arnOf('root'), { Condition }))
  await iam.call('PutRolePolicy', { RoleName: 'app', ...ALL })
  const first = await assume(MFA)
  advanceSeconds(60)
  const { sts } = clientsFor(credentialsOf((await first.sts.call('AssumeRole', ASSUME)).Credentials))
  t.is(await sts.refusal('AssumeRole', ASSUME), 'accepted')
  advanceSeconds(60)
  t.regex(await sts.refusal('AssumeRole', ASSUME), /not authorized/)
})

const NAME_CLAIM = 'https://aws.amazon.com/role_session_name'
const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')
const tokenWith = (claims: object): string =>
  `${encode({ alg: 'RS256' })}.${encode({ sub: 'repo', iss: 'https://idp.example', aud: 'sts', ...claims })}.c2ln`

const TOKENS = [
  ['accepts a token that has not expired', tokenWith({ exp: START_SECONDS + 1 }), /^accepted$/],
  ['refuses an expired token', tokenWith({ exp: START_SECONDS }), /^ExpiredTokenException/],
  ['refuses a token that is not a JWT', 'opaque', /^InvalidIdentityToken/],
  ['refuses a token without a subject', tokenWith({ sub: undefined }), /^InvalidIdentityToken/],
  ['refuses a token with an invalid session name', tokenWith({ [NAME_CLAIM]: 'a b' }), /^InvalidIdentityToken/],
  ['refuses a token with a different session name', tokenWith({ [NAME_CLAIM]: 'other' }), /^ValidationError/],
] as const

for (const [behaviour, WebIdentityToken, expected] of TOKENS) {
  test(`AssumeRoleWithWebIdentity ${behaviour}`, async (t) => {
    const { sts } = await memoryIdentity(t)
    t.regex(await sts.refusal('AssumeRoleWithWebIdentity', { ...ASSUME, WebIdentityToken }), expected)
  })
}

test('with policies enforced, AssumeRoleWithWebIdentity refuses every token', async (t) => {
  const { sts } = await withRole(t)
  const input = { ...ASSUME, WebIdentityToken: tokenWith({}) }
  t.regex(await sts.refusal('AssumeRoleWithWebIdentity', input), /^AccessDenied/)
})
