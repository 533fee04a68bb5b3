import test, { type ExecutionContext } from 'ava'
import { allow, arnOf, memoryIdentity, padded, policy, trust } from './support/memory-identity.ts'

const APP = { RoleName: 'app' }
const PROFILE = { InstanceProfileName: 'host' }
const LINKED = { RoleName: 'AWSServiceRoleForCloudHSM' }
const CLOUDHSM = { AWSServiceName: 'cloudhsm.amazonaws.com' }

const withRole = async (t: ExecutionContext) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateRole', { ...APP, AssumeRolePolicyDocument: trust(), Description: 'first' })
  return iam
}

test('a new role allows sessions of one hour', async (t) => {
  const iam = await withRole(t)
  t.like((await iam.call('GetRole', APP)).Role, { Arn: arnOf('role/app'), MaxSessionDuration: 3600 })
})

test('UpdateRole keeps the settings that the request omits', async (t) => {
  const iam = await withRole(t)
  await iam.call('UpdateRole', { ...APP, MaxSessionDuration: 7200 })
  t.like(await iam.call('ListRoles', {}), { Roles: [{ Description: 'first', MaxSessionDuration: 7200 }] })
  await iam.call('UpdateRoleDescription', { ...APP, Description: 'second' })
  t.like((await iam.call('GetRole', APP)).Role, { Description: 'second', MaxSessionDuration: 7200 })
})

const TRUST_POLICIES = [
  ['accepts a trust policy of 2048 characters', padded(trust(), 2048), /^accepted$/],
  ['refuses a trust policy of 2049 characters', padded(trust(), 2049), /^LimitExceeded.* ACLSizePerRole: 2048$/],
  ['refuses a trust policy that is not JSON', '{', /^MalformedPolicyDocument: This policy contains invalid Json$/],
  ['refuses a trust policy without a principal', policy(allow('sts:AssumeRole')), /^MalformedPolicyDocument/],
] as const

for (const [behaviour, document, expected] of TRUST_POLICIES) {
  test(`a new or updated role ${behaviour}`, async (t) => {
    const iam = await withRole(t)
    t.regex(await iam.refusal('CreateRole', { RoleName: 'other', AssumeRolePolicyDocument: document }), expected)
    t.regex(await iam.refusal('UpdateAssumeRolePolicy', { ...APP, PolicyDocument: document }), expected)
  })
}

test('CreateRole refuses the path of service-linked roles', async (t) => {
  const { iam } = await memoryIdentity(t)
  const input = { ...APP, AssumeRolePolicyDocument: trust(), Path: '/aws-service-role/x/' }
  t.regex(await iam.refusal('CreateRole', input), /^InvalidInput/)
})

test('an instance profile contains at most one role', async (t) => {
  const iam = await withRole(t)
  await iam.call('CreateRole', { RoleName: 'other', AssumeRolePolicyDocument: trust() })
  await iam.call('CreateInstanceProfile', PROFILE)
  await iam.call('AddRoleToInstanceProfile', { ...PROFILE, ...APP })
  t.regex(await iam.refusal('AddRoleToInstanceProfile', { ...PROFILE, RoleName: 'other' }), /^LimitExceeded/)
  t.like((await iam.call('GetInstanceProfile', PROFILE)).InstanceProfile, { Roles: [APP] })
  t.like(await iam.call('ListInstanceProfilesForRole', APP), { InstanceProfiles: [PROFILE] })
})

test('a role and its instance profile can be deleted only after the role is removed from the profile', async (t) => {
  const iam = await withRole(t)
  await iam.call('CreateInstanceProfile', PROFILE)
  await iam.call('AddRoleToInstanceProfile', { ...PROFILE, ...APP })
  t.regex(await iam.refusal('DeleteRole', APP), /^DeleteConflict/)
  t.regex(await iam.refusal('DeleteInstanceProfile', PROFILE), /^DeleteConflict/)
  await iam.call('RemoveRoleFromInstanceProfile', { ...PROFILE, ...APP })
  t.is(await iam.refusal('DeleteRole', APP), 'accepted')
  t.is(await iam.refusal('DeleteInstanceProfile', PROFILE), 'accepted')
})

test('a service-linked role is created once, with the managed policy of its service', async (t) => {
  const { iam } = await memoryIdentity(t)
  const { Role } = await iam.call('CreateServiceLinkedRole', CLOUDHSM)
  t.is(Role?.Arn, arnOf('role/aws-service-role/cloudhsm.amazonaws.com/AWSServiceRoleForCloudHSM'))
  t.like(await iam.call('ListAttachedRolePolicies', LINKED), {
    AttachedPolicies: [{ PolicyName: 'CloudHSMServiceRolePolicy' }],
  })
  t.regex(await iam.refusal('CreateServiceLinkedRole', CLOUDHSM), /^InvalidInput.* has been taken/)
})

test('only Auto Scaling accepts a suffix for its service-linked role', async (t) => {
  const { iam } = await memoryIdentity(t)
  const create = (AWSServiceName: string) =>
    iam.refusal('CreateServiceLinkedRole', { AWSServiceName, CustomSuffix: 'blue' })
  t.is(await create('autoscaling.amazonaws.com'), 'accepted')
  t.regex(await create('cloudhsm.amazonaws.com'), /^InvalidInput: Custom suffix is not allowed/)
})

test('CreateServiceLinkedRole refuses an unknown service, and lists the supported services', async (t) => {
  const { iam } = await memoryIdentity(t)
  const refusal = await iam.refusal('CreateServiceLinkedRole', { AWSServiceName: 'none.amazonaws.com' })
  t.regex(refusal, /^InvalidInput.* cloudhsm\.amazonaws\.com/)
})

test('a service-linked role accepts a new description, but no policy or session duration', async (t) => {
  const { iam } = await memoryIdentity(t)
  await iam.call('CreateServiceLinkedRole', CLOUDHSM)
  t.is(await iam.refusal('UpdateRole', { ...LINKED, Description: 'new' }), 'accepted')
  t.regex(await iam.refusal('UpdateRole', { ...LINKED, MaxSessionDuration: 7200 }), /^UnmodifiableEntity/)
  const inline = { ...LINKED, PolicyName: 'more', PolicyDocument: policy(allow('*')) }
  t.regex(await iam.refusal('PutRolePolicy', inline), /^UnmodifiableEntity/)
})

test('DeleteServiceLinkedRole deletes only service-linked roles, and DeleteRole only other roles', async (t) => {
  const iam = await withRole(t)
  await iam.call('CreateServiceLinkedRole', CLOUDHSM)
  t.regex(await iam.refusal('DeleteRole', LINKED), /^UnmodifiableEntity/)
  t.regex(await iam.refusal('DeleteServiceLinkedRole', APP), /^NoSuchEntity/)
  const task = await iam.call('DeleteServiceLinkedRole', LINKED)
  t.is((await iam.call('GetServiceLinkedRoleDeletionStatus', task)).Status, 'SUCCEEDED')
  t.regex(await iam.refusal('GetRole', LINKED), /^NoSuchEntity/)
})
