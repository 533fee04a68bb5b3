import test from 'ava'
import { ACCOUNT, arnOf, memoryIdentity, START_SECONDS } from './support/memory-identity.ts'

const ALICE = { UserName: 'alice' }
const TEAM = { GroupName: 'team' }

test('a new user has its path in its ARN, and an id that starts with AIDA', async (t) => {
  const { iam } = await memoryIdentity(t)
  const { User } = await iam.call('CreateUser', { ...ALICE, Path: '/ops/' })
  t.like(User, { ...ALICE, Arn: arnOf('user/ops/alice'), CreateDate: START_SECONDS * 1_000_000 })
  t.regex(User?.UserId ?? '', /^AIDA[A-Z2-7]{17}$/)
  t.deepEqual((await iam.call('GetUser', ALICE)).User, User)
})

test('user names are case-insensitive', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  t.regex(await iam.refusal('CreateUser', { UserName: 'ALICE' }), /^EntityAlreadyExists/)
  t.like(await iam.call('GetUser', { UserName: 'ALICE' }), { User: ALICE })
})

test('a user is visible in every Region, but not in another account', async (t) => {
  const { iam, clientsFor } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  t.is(await clientsFor({ accessKeyId: ACCOUNT, region: 'eu-west-1' }).iam.refusal('GetUser', ALICE), 'accepted')
  t.regex(await clientsFor({ accessKeyId: '444455556666' }).iam.refusal('GetUser', ALICE), /^NoSuchEntity/)
})

test('GetUser without a name describes the caller', async (t) => {
  const { iam, clientsFor } = await memoryIdentity(t)
  t.like(await iam.call('GetUser', {}), { User: { Arn: arnOf('root') } })
  await iam.call('CreateUser', ALICE)
  const { AccessKey } = await iam.call('CreateAccessKey', ALICE)
  t.like(await clientsFor({ accessKeyId: AccessKey.AccessKeyId }).iam.call('GetUser', {}), { User: ALICE })
})

test('ListUsers filters by path and returns pages in the order of names', async (t) => {
  const { iam } = await memoryIdentity(t)
  for (const UserName of ['c', 'B', 'a']) await iam.call('CreateUser', { UserName, Path: '/ops/' })
  await iam.call('CreateUser', { UserName: 'b-elsewhere' })
  const first = await iam.call('ListUsers', { PathPrefix: '/ops/', MaxItems: 2 })
  const second = await iam.call('ListUsers', { PathPrefix: '/ops/', Marker: first.Marker })
  t.deepEqual(
    [first, second].map(({ Users, IsTruncated }) => [IsTruncated, ...Users.map(({ UserName }) => UserName)]),
    [
      [true, 'a', 'B'],
      [false, 'c'],
    ],
  )
  t.is(await iam.refusal('ListUsers', { Marker: 'nonsense' }), 'ValidationError: Invalid Marker.')
})

test('a renamed user keeps its id and its access keys', async (t) => {
  const { iam } = await memoryIdentity(t)
  const { User } = await iam.call('CreateUser', ALICE)
  const { AccessKeyId } = (await iam.call('CreateAccessKey', ALICE)).AccessKey
  await iam.call('UpdateUser', { ...ALICE, NewUserName: 'alicia', NewPath: '/ops/' })
  t.like((await iam.call('GetUser', { UserName: 'alicia' })).User, {
    UserId: User?.UserId,
    Arn: arnOf('user/ops/alicia'),
  })
  t.is((await iam.call('GetAccessKeyLastUsed', { AccessKeyId })).UserName, 'alicia')
  t.regex(await iam.refusal('GetUser', ALICE), /^NoSuchEntity/)
})

test('UpdateUser refuses the name of another user', async (t) => {
  const { iam } = await memoryIdentity(t)
  for (const UserName of ['alice', 'bob']) await iam.call('CreateUser', { UserName })
  t.regex(await iam.refusal('UpdateUser', { ...ALICE, NewUserName: 'Bob' }), /^EntityAlreadyExists/)
})

test('a user has at most two access keys', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  for (let count = 0; count < 2; count++) await iam.call('CreateAccessKey', ALICE)
  t.is(await iam.refusal('CreateAccessKey', ALICE), 'LimitExceeded: Cannot exceed quota for AccessKeysPerUser: 2')
})

test('an inactive or deleted access key no longer authenticates', async (t) => {
  const { iam, clientsFor } = await memoryIdentity(t, {})
  await iam.call('CreateUser', ALICE)
  const { AccessKeyId } = (await iam.call('CreateAccessKey', ALICE)).AccessKey
  const key = { ...ALICE, AccessKeyId }
  const signIn = () => clientsFor({ accessKeyId: AccessKeyId }).sts.refusal('GetCallerIdentity', {})
  await iam.call('UpdateAccessKey', { ...key, Status: 'Inactive' })
  t.like(await iam.call('ListAccessKeys', ALICE), { AccessKeyMetadata: [{ AccessKeyId, Status: 'Inactive' }] })
  t.regex(await signIn(), /security token included in the request is invalid/)
  await iam.call('UpdateAccessKey', { ...key, Status: 'Active' })
  t.is(await signIn(), 'accepted')
  await iam.call('DeleteAccessKey', key)
  t.regex(await signIn(), /security token included in the request is invalid/)
  t.regex(await iam.refusal('DeleteAccessKey', key), /^NoSuchEntity/)
})

test('a user with a group or an access key cannot be deleted', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  await iam.call('CreateGroup', TEAM)
  await iam.call('AddUserToGroup', { ...ALICE, ...TEAM })
  await iam.call('CreateAccessKey', ALICE)
  t.regex(await iam.refusal('DeleteUser', ALICE), /^DeleteConflict.* must remove users from group first/)
  await iam.call('RemoveUserFromGroup', { ...ALICE, ...TEAM })
  t.regex(await iam.refusal('DeleteUser', ALICE), /^DeleteConflict.* must delete access keys first/)
})

test('a user has no password and no MFA devices', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  t.regex(await iam.refusal('GetLoginProfile', ALICE), /^NoSuchEntity: Login Profile/)
  t.deepEqual((await iam.call('ListMFADevices', ALICE)).MFADevices, [])
})

test('a renamed group keeps its members, and cannot be deleted while it has any', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  await iam.call('CreateGroup', TEAM)
  await iam.call('AddUserToGroup', { ...ALICE, ...TEAM })
  await iam.call('UpdateGroup', { ...TEAM, NewGroupName: 'crew' })
  const crew = { GroupName: 'crew' }
  t.like(await iam.call('GetGroup', crew), { Users: [ALICE] })
  t.like(await iam.call('ListGroupsForUser', ALICE), { Groups: [crew] })
  t.regex(await iam.refusal('DeleteGroup', crew), /^DeleteConflict/)
})

test('a user is a member of at most ten groups', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', ALICE)
  const join = (i: number) => iam.refusal('AddUserToGroup', { ...ALICE, GroupName: `g${i}` })
  for (let i = 0; i <= 10; i++) await iam.call('CreateGroup', { GroupName: `g${i}` })
  for (let i = 0; i < 10; i++) t.is(await join(i), 'accepted')
  t.is(await join(0), 'accepted')
  t.is(await join(10), 'LimitExceeded: Cannot exceed quota for GroupsPerUser: 10')
})

test('an account has at most 300 groups', async (t) => {
  const { iam } = await memoryIdentity(t)
  for (let i = 0; i < 300; i++) await iam.call('CreateGroup', { GroupName: `g${i}` })
  t.is(await iam.refusal('CreateGroup', TEAM), 'LimitExceeded: Cannot exceed quota for GroupsPerAccount: 300')
})

test('tag keys of a user are case-insensitive', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateUser', { ...ALICE, Tags: [{ Key: 'team', Value: 'a' }] })
  await iam.call('TagUser', { ...ALICE, Tags: [{ Key: 'Team', Value: 'b' }] })
  t.deepEqual((await iam.call('ListUserTags', ALICE)).Tags, [{ Key: 'Team', Value: 'b' }])
  await iam.call('UntagUser', { ...ALICE, TagKeys: ['TEAM'] })
  t.deepEqual((await iam.call('ListUserTags', ALICE)).Tags, [])
})

const numbered = (length: number) => Array.from({ length }, (_, i) => `k${i}`)
const TAG_KEYS = [
  ['accepts 50 tags', numbered(50), /^accepted$/],
  ['refuses 51 tags', numbered(51), /^LimitExceeded/],
  ['refuses tag keys that differ only in case', ['a', 'A'], /^InvalidInput: Duplicate tag keys/],
  ['refuses a tag key with the prefix aws:', ['aws:x'], /^InvalidInput.* reserved/],
] as const

for (const [behaviour, keys, expected] of TAG_KEYS) {
  test(`CreateUser ${behaviour}`, async (t) => {
    const { iam } = await memoryIdentity(t)
    t.regex(await iam.refusal('CreateUser', { ...ALICE, Tags: keys.map((Key) => ({ Key, Value: '' })) }), expected)
  })
}
