import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { open } from '../src/iam/open-iam.ts'
import { ACCOUNT, allow, arnOf, memoryIdentity, newPolicy, policy, trust } from './support/memory-identity.ts'

const ALICE = { UserName: 'alice' }
const DENIED = /is not authorized to perform: iam:/

/** Policies are enforced. `admin` may do everything, and `alice` has only the given inline statements. */
const withAlice = async (t: ExecutionContext, ...statements: ReadonlyArray<object>) => {
  const { iam: admin, clientsFor } = await memoryIdentity(t, {})
  await admin.call('CreateUser', ALICE)
  if (statements.length > 0)
    await admin.call('PutUserPolicy', { ...ALICE, PolicyName: 'own', PolicyDocument: policy(...statements) })
  const { AccessKey } = await admin.call('CreateAccessKey', ALICE)
  const aliceIn = (region: string) => clientsFor({ accessKeyId: AccessKey.AccessKeyId, region }).iam
  return { admin, alice: aliceIn('us-east-1'), aliceIn }
}

test('a user has the permissions of a group only while it is a member', async (t) => {
  const { admin, alice } = await withAlice(t)
  const team = { GroupName: 'team' }
  await admin.call('CreateGroup', team)
  await admin.call('AttachGroupPolicy', { ...team, PolicyArn: await newPolicy(admin, 'read', 'iam:List*') })
  await admin.call('AddUserToGroup', { ...team, ...ALICE })
  t.is(await alice.refusal('ListUsers', {}), 'accepted')
  await admin.call('RemoveUserFromGroup', { ...team, ...ALICE })
  t.regex(await alice.refusal('ListUsers', {}), DENIED)
})

test('only the default version of a managed policy grants permissions', async (t) => {
  const { admin, alice } = await withAlice(t)
  const PolicyArn = await newPolicy(admin, 'read')
  await admin.call('AttachUserPolicy', { ...ALICE, PolicyArn })
  await admin.call('CreatePolicyVersion', { PolicyArn, PolicyDocument: policy(allow('iam:List*')) })
  t.regex(await alice.refusal('ListUsers', {}), DENIED)
  await admin.call('SetDefaultPolicyVersion', { PolicyArn, VersionId: 'v2' })
  t.is(await alice.refusal('ListUsers', {}), 'accepted')
})

test("a permissions boundary limits a user's permissions", async (t) => {
  const { admin, alice } = await withAlice(t, allow('*'))
  const PermissionsBoundary = await newPolicy(admin, 'boundary', 'iam:ListUsers')
  await admin.call('PutUserPermissionsBoundary', { ...ALICE, PermissionsBoundary })
  t.is(await alice.refusal('ListUsers', {}), 'accepted')
  t.regex(await alice.refusal('ListRoles', {}), /no permissions boundary allows/)
})

test('creating a user with tags also needs iam:TagUser', async (t) => {
  const { alice } = await withAlice(t, allow('iam:CreateUser'))
  const tagged = { UserName: 'bob', Tags: [{ Key: 'team', Value: 'a' }] }
  t.regex(await alice.refusal('CreateUser', tagged), /perform: iam:TagUser/)
  t.is(await alice.refusal('CreateUser', { UserName: 'bob' }), 'accepted')
})

test('renaming a user needs iam:UpdateUser on the new name too', async (t) => {
  const { admin, alice } = await withAlice(t, allow('iam:UpdateUser', arnOf('user/test-*')))
  await admin.call('CreateUser', { UserName: 'test-1' })
  t.regex(await alice.refusal('UpdateUser', { UserName: 'test-1', NewUserName: 'live' }), DENIED)
  t.is(await alice.refusal('UpdateUser', { UserName: 'test-1', NewUserName: 'test-2' }), 'accepted')
})

test('adding a role to an instance profile also needs iam:PassRole', async (t) => {
  const { admin, alice } = await withAlice(t, allow('iam:AddRoleToInstanceProfile'))
  await admin.call('CreateRole', { RoleName: 'app', AssumeRolePolicyDocument: trust() })
  await admin.call('CreateInstanceProfile', { InstanceProfileName: 'host' })
  const input = { InstanceProfileName: 'host', RoleName: 'app' }
  t.regex(await alice.refusal('AddRoleToInstanceProfile', input), /perform: iam:PassRole/)
})

test('a Deny on iam:PolicyARN applies to other spellings of the ARN too', async (t) => {
  const Condition = { ArnEquals: { 'iam:PolicyARN': arnOf('policy/power') } }
  const { admin, alice } = await withAlice(t, allow('iam:*'), { ...allow('iam:*'), Effect: 'Deny', Condition })
  await newPolicy(admin, 'power')
  t.regex(await alice.refusal('AttachUserPolicy', { ...ALICE, PolicyArn: arnOf('policy/POWER') }), /explicit deny/)
})

test('a user of the IAM file can be read, but not changed', async (t) => {
  const { iam } = await memoryIdentity(t, {})
  const admin = { UserName: 'admin' }
  t.deepEqual((await iam.call('ListUserPolicies', admin)).PolicyNames, ['policy-1'])
  t.regex(await iam.refusal('CreateAccessKey', admin), /^UnmodifiableEntity/)
  t.regex(await iam.refusal('CreateUser', admin), /^EntityAlreadyExists/)
})

test("IAM's aws:RequestedRegion is us-east-1 for a client in any Region", async (t) => {
  const only = (action: string, region: string) => ({
    ...allow(action),
    Condition: { StringEquals: { 'aws:RequestedRegion': region } },
  })
  const { aliceIn } = await withAlice(t, only('iam:ListUsers', 'us-east-1'), only('iam:ListRoles', 'eu-west-1'))
  t.is(await aliceIn('eu-west-1').refusal('ListUsers', {}), 'accepted')
  t.regex(await aliceIn('eu-west-1').refusal('ListRoles', {}), DENIED)
})

test('a Deny on an entity holds for a request that is signed for another partition', async (t) => {
  const { aliceIn } = await withAlice(t, allow('*'), { ...allow('*', arnOf('user/alice')), Effect: 'Deny' })
  t.regex(await aliceIn('cn-north-1').refusal('CreateAccessKey', ALICE), /explicit deny/)
})

for (const [Effect, operator, expected] of [
  ['Deny', 'ArnEquals', /explicit deny/],
  ['Deny', 'StringLike', /explicit deny/],
  ['Allow', 'ArnNotLike', DENIED],
] as const) {
  test(`${Effect} with ${operator} on the caller's ARN excludes only that caller, in every partition`, async (t) => {
    const excluding = (name: string) =>
      withAlice(t, allow(Effect === 'Deny' ? '*' : 'kms:*'), {
        ...allow('*'),
        Effect,
        Condition: { [operator]: { 'aws:PrincipalArn': arnOf(name) } },
      })
    const [own, other] = [await excluding('user/alice'), await excluding('user/bob')]
    for (const region of ['us-east-1', 'cn-north-1', 'us-gov-west-1']) {
      t.regex(await own.aliceIn(region).refusal('ListUsers', {}), expected)
      t.is(await other.aliceIn(region).refusal('ListUsers', {}), 'accepted')
    }
  })
}

test('a Deny with ArnNotEquals exempts the caller that it names', async (t) => {
  const Condition = { ArnNotEquals: { 'aws:PrincipalArn': arnOf('user/alice') } }
  const { alice } = await withAlice(t, allow('*'), { ...allow('*'), Effect: 'Deny', Condition })
  t.is(await alice.refusal('ListUsers', {}), 'accepted')
})

test('with an IAM file, a trusted user of the account must exist under that ARN', async (t) => {
  const { admin } = await withAlice(t)
  const trusting = (name: string) =>
    admin.refusal('CreateRole', { RoleName: 'app', AssumeRolePolicyDocument: trust(arnOf(name)) })
  t.regex(await trusting('user/nobody'), /Invalid principal/)
  t.regex(await trusting('user/team/alice'), /Invalid principal/)
  t.is(await trusting('user/alice'), 'accepted')
})

test('policies of the IAM file that AWS would refuse stay in force, with a warning', async (t) => {
  const old = {
    policies: [{ Statement: allow('*') }],
    trustPolicy: { Statement: { Effect: 'Allow', Principal: '*', Action: 'sts:*' } },
  }
  const { sts, logger } = await memoryIdentity(t, { roles: { old } })
  t.is(await sts.refusal('AssumeRole', { RoleArn: arnOf('role/old'), RoleSessionName: 'ci' }), 'accepted')
  t.deepEqual(
    logger.lines.filter(({ level }) => level === 'warn').map(({ fields }) => fields['policy']),
    ['policy-1', 'trust policy'],
  )
})

test('a stored policy that AWS would refuse stays in force, with a warning at startup', async (t) => {
  const { iam, clientsFor, env, log, logger } = await memoryIdentity(t, {})
  await iam.call('CreateUser', ALICE)
  const document = policy({ Sid: 'List users', ...allow('iam:ListUsers') })
  const put = {
    type: 'InlinePolicyPut',
    account: ACCOUNT,
    kind: 'user',
    name: 'alice',
    policyName: 'old',
    document,
  } as const
  t.true(E.isRight(await log.submit(() => E.right({ events: [put], reply: undefined }))))
  t.true(E.isRight(await open(env, log)))
  t.like(logger.lines.at(-1), { level: 'warn', fields: { policyOf: arnOf('user/alice'), policy: 'old' } })
  const { AccessKey } = await iam.call('CreateAccessKey', ALICE)
  t.is(await clientsFor({ accessKeyId: AccessKey.AccessKeyId }).iam.refusal('ListUsers', {}), 'accepted')
})

test('a list is authorized on the ARN of its path prefix', async (t) => {
  const { alice } = await withAlice(t, { ...allow('iam:List*'), Resource: [arnOf('role/*'), arnOf('user/team/*')] })
  t.is(await alice.refusal('ListRoles', {}), 'accepted')
  t.is(await alice.refusal('ListUsers', { PathPrefix: '/team/' }), 'accepted')
  t.regex(await alice.refusal('ListUsers', {}), /on resource: arn:aws:iam::\d+:user\/ /)
  t.regex(await alice.refusal('ListGroups', {}), /on resource: arn:aws:iam::\d+:group\/ /)
})
