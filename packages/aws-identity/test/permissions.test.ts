import test, { type ExecutionContext } from 'ava'
import { allow, arnOf, memoryIdentity, newPolicy, policy, trust } from './support/memory-identity.ts'

const ALICE = { UserName: 'alice' }
const DENIED = /is not authorized to perform: iam:/

/** Policies are enforced. `admin` may do everything, and `alice` has only the given inline statements. */
const withAlice = async (t: ExecutionContext, ...statements: ReadonlyArray<object>) => {
  const { iam: admin, clientsFor } = await memoryIdentity(t, {})
  await admin.call('CreateUser', ALICE)
  if (statements.length > 0)
    await admin.call('PutUserPolicy', { ...ALICE, PolicyName: 'own', PolicyDocument: policy(...statements) })
  const { AccessKey } = await admin.call('CreateAccessKey', ALICE)
  return { admin, alice: clientsFor({ accessKeyId: AccessKey.AccessKeyId }).iam }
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
