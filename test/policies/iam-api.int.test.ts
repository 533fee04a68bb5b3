import { randomUUID } from 'node:crypto'
import test from 'ava'
import {
  ACCOUNT,
  allow,
  deny,
  PARTNER,
  policy,
  roleArn,
  type Statement,
  to,
  userArn,
  verdict,
} from '@hsmlab/aws-front/testing'
import { type Clients, clientsOf, element, type Lab, Plaintext, shareLab } from './lab.ts'

const withIam = shareLab(test)
const withoutIam = shareLab(test, false)

const managed = (name: string): string => `arn:aws:iam::aws:policy/${name}`
const trusting = (more: Statement): string => policy({ Effect: 'Allow', Action: 'sts:AssumeRole', ...more })
const all = (xml: string, name: string) =>
  [...xml.matchAll(new RegExp(`<${name}>([^<]*)<`, 'g'))].map(([, text]) => text)

/** `Code: message`, or `accepted`. */
const outcomeText = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'accepted',
    ({ message }: Error) => `${element(message, 'Code')}: ${element(message, 'Message')}`,
  )

const newUser = async ({ owner, endpoint }: Lab, Path = '/') => {
  const UserName = randomUUID()
  const created = await owner.iam('CreateUser', { UserName, Path })
  const key = await owner.iam('CreateAccessKey', { UserName })
  const AccessKeyId = element(key, 'AccessKeyId')
  const user = clientsOf(endpoint, { accessKeyId: AccessKeyId, secretAccessKey: element(key, 'SecretAccessKey') })
  return { UserName, AccessKeyId, user, arn: element(created, 'Arn'), id: element(created, 'UserId') }
}

const newRole = async ({ owner }: Lab, trust: Statement, more = {}): Promise<string> => {
  const RoleName = randomUUID()
  await owner.iam('CreateRole', { RoleName, AssumeRolePolicyDocument: trusting(trust), ...more })
  return RoleName
}

const newPolicy = async ({ owner }: Lab, ...statements: ReadonlyArray<Statement>): Promise<string> =>
  element(await owner.iam('CreatePolicy', { PolicyName: randomUUID(), PolicyDocument: policy(...statements) }), 'Arn')

const lists = ({ kms }: Clients): Promise<string> => verdict(kms.listKeys())

test('an access key created through the API works until it is deactivated or deleted', async (t) => {
  const lab = await withIam()
  const { UserName, AccessKeyId, user, arn, id } = await newUser(lab, '/team/')
  const identity = await user.sts('GetCallerIdentity')
  t.deepEqual([element(identity, 'Arn'), element(identity, 'UserId')], [userArn(`team/${UserName}`), id])
  t.is(arn, userArn(`team/${UserName}`))
  const wrong = clientsOf(lab.endpoint, { accessKeyId: AccessKeyId, secretAccessKey: 'wrong' })
  t.regex(await outcomeText(wrong.sts('GetCallerIdentity')), /^SignatureDoesNotMatch/)
  await lab.owner.iam('UpdateAccessKey', { UserName, AccessKeyId, Status: 'Inactive' })
  t.regex(await outcomeText(user.sts('GetCallerIdentity')), /^InvalidClientTokenId/)
  await lab.owner.iam('UpdateAccessKey', { UserName, AccessKeyId, Status: 'Active' })
  await lab.owner.iam('UpdateUser', { UserName, NewUserName: 'renamed', NewPath: '/' })
  t.is(element(await user.sts('GetCallerIdentity'), 'Arn'), userArn('renamed'))
  await lab.owner.iam('DeleteAccessKey', { UserName: 'renamed', AccessKeyId })
  t.regex(await outcomeText(user.sts('GetCallerIdentity')), /^InvalidClientTokenId/)
})

test('changes to inline policies, default versions, groups and permissions boundaries apply immediately', async (t) => {
  const lab = await withIam()
  const { iam } = lab.owner
  const { UserName, user } = await newUser(lab)
  t.is(await lists(user), 'denied')
  t.regex(
    await outcomeText(user.iam('AttachUserPolicy', { UserName, PolicyArn: managed('AdministratorAccess') })),
    /^AccessDenied/,
  )
  await iam('PutUserPolicy', { UserName, PolicyName: 'keys', PolicyDocument: policy(allow('kms:List*')) })
  t.is(await lists(user), 'allowed')

  const PolicyArn = await newPolicy(lab, deny('kms:*'))
  await iam('CreateGroup', { GroupName: 'before' })
  await iam('AttachGroupPolicy', { GroupName: 'before', PolicyArn })
  await iam('AddUserToGroup', { GroupName: 'before', UserName })
  await iam('UpdateGroup', { GroupName: 'before', NewGroupName: 'after' })
  t.is(await lists(user), 'denied')
  await iam('CreatePolicyVersion', { PolicyArn, PolicyDocument: policy(deny('s3:*')) })
  t.is(await lists(user), 'denied')
  await iam('SetDefaultPolicyVersion', { PolicyArn, VersionId: 'v2' })
  t.is(await lists(user), 'allowed')

  await iam('PutUserPermissionsBoundary', { UserName, PermissionsBoundary: managed('AmazonS3FullAccess') })
  await t.throwsAsync(user.kms.listKeys(), {
    message: /because no permissions boundary allows the kms:ListKeys action/,
  })
  await iam('DeleteUserPermissionsBoundary', { UserName })
  t.is(await lists(user), 'allowed')
})

test('key policies and grants apply to users and roles that have a path', async (t) => {
  const lab = await withIam()
  const { user, arn } = await newUser(lab, '/team/')
  const role = await newRole(lab, to(arn), { Path: '/apps/' })
  const session = await lab.assume(`apps/${role}`, {}, user)
  const KeyId = await lab.newKey({}, allow('kms:Encrypt', to(arn)))
  t.is(await verdict(user.kms.encrypt({ KeyId, Plaintext })), 'allowed')
  await lab.owner.kms.createGrant({ KeyId, GranteePrincipal: roleArn(role), Operations: ['Encrypt'] })
  t.is(await verdict(session.kms.encrypt({ KeyId, Plaintext })), 'denied')
  await lab.owner.kms.createGrant({ KeyId, GranteePrincipal: roleArn(`apps/${role}`), Operations: ['Encrypt'] })
  t.is(await verdict(session.kms.encrypt({ KeyId, Plaintext })), 'allowed')
})

test('AssumeRole follows the principals and conditions of the trust policy', async (t) => {
  const lab = await withIam()
  const who = async (trust: Statement, members = {}) => {
    const role = await newRole(lab, trust)
    const names = ['owner', 'nobody', 'guest', 'visitor'] as const
    const verdicts = await Promise.all(names.map((name) => verdict(lab.assume(role, members, lab.as(name)))))
    t.deepEqual(
      verdicts.filter((one) => one !== 'allowed' && one !== 'denied'),
      [],
    )
    return names.filter((_, i) => verdicts[i] === 'allowed')
  }
  t.deepEqual(await who({ Principal: { Service: 'ec2.amazonaws.com' } }), [])
  t.deepEqual(await who(to(ACCOUNT)), ['owner'])
  t.deepEqual(await who(to(userArn('nobody'))), ['nobody'])
  t.deepEqual(await who(to(userArn('visitor', PARTNER))), [])
  t.deepEqual(await who(to(ACCOUNT), { SourceIdentity: 'alice' }), [])
  const partner = { ...to(PARTNER), Condition: { StringEquals: { 'sts:ExternalId': 'shared' } } }
  t.deepEqual(await who(partner), [])
  t.deepEqual(await who(partner, { ExternalId: 'other' }), [])
  t.deepEqual(await who(partner, { ExternalId: 'shared' }), ['guest'])
  const mfa = { ...to(ACCOUNT), Condition: { Bool: { 'aws:MultiFactorAuthPresent': 'true' } } }
  t.deepEqual(await who(mfa), [])
  t.deepEqual(await who(mfa, { SerialNumber: `arn:aws:iam::${ACCOUNT}:mfa/owner`, TokenCode: '123456' }), ['owner'])
})

test("a session has its role's policies and maximum duration, and becomes invalid when the role is deleted", async (t) => {
  const lab = await withIam()
  const RoleName = await newRole(lab, to(ACCOUNT))
  const attachment = { RoleName, PolicyArn: managed('AWSKeyManagementServicePowerUser') }
  const session = await lab.assume(RoleName)
  t.is(await lists(session), 'denied')
  await lab.owner.iam('AttachRolePolicy', attachment)
  t.is(await lists(session), 'allowed')
  const narrowed = (name: string) => lab.assume(RoleName, { 'PolicyArns.member.1.arn': managed(name) })
  t.is(await lists(await narrowed('AmazonS3FullAccess')), 'denied')
  t.is(await lists(await narrowed('ReadOnlyAccess')), 'allowed')
  t.regex(await outcomeText(lab.assume(RoleName, { DurationSeconds: '3601' })), /exceeds the MaxSessionDuration/)
  await lab.owner.iam('DetachRolePolicy', attachment)
  await lab.owner.iam('DeleteRole', { RoleName })
  await newRole(lab, to(ACCOUNT), { RoleName })
  t.regex(await outcomeText(session.sts('GetCallerIdentity')), /^InvalidClientTokenId/)
})

test('entities from the IAM file are visible but read-only in the API', async (t) => {
  const { iam } = (await withIam()).owner
  t.true(all(await iam('ListRoles'), 'RoleName').includes('admin'))
  t.is(element(await iam('GetUser'), 'Arn'), userArn('owner'))
  t.deepEqual(all(await iam('ListAccessKeys'), 'AccessKeyId'), ['AKIAOWNER00000000000'])
  const document = element(await iam('GetRolePolicy', { RoleName: 'admin', PolicyName: 'policy-1' }), 'PolicyDocument')
  t.deepEqual(JSON.parse(decodeURIComponent(document)), { Version: '2012-10-17', Statement: allow('*') })
  t.regex(await outcomeText(iam('CreateUser', { UserName: 'NOBODY' })), /^EntityAlreadyExists/)
  t.regex(await outcomeText(iam('DeleteRole', { RoleName: 'idle' })), /^UnmodifiableEntity: .* file of --iam/)
  t.regex(await outcomeText(iam('CreateAccessKey', { UserName: 'nobody' })), /^UnmodifiableEntity/)
  t.regex(await outcomeText(iam('GetUser', { UserName: 'guest' })), /^NoSuchEntity/)
})

test('without an IAM file, an access key identifies its user and policies are not enforced', async (t) => {
  const lab = await withoutIam()
  const { UserName, user, arn } = await newUser(lab)
  await lab.owner.iam('PutUserPolicy', { UserName, PolicyName: 'none', PolicyDocument: policy(deny('*')) })
  t.is(element(await user.sts('GetCallerIdentity'), 'Arn'), arn)
  t.is(await lists(user), 'allowed')
  const role = await newRole(lab, { Principal: { Service: 'ec2.amazonaws.com' } })
  t.is(await lists(await lab.assume(role, { DurationSeconds: '7200' }, lab.as('guest'))), 'allowed')
})

test('IAM rejects the deletion of entities in use, missing entities and malformed input', async (t) => {
  const lab = await withoutIam()
  const { iam } = lab.owner
  const [RoleName, PolicyArn] = [await newRole(lab, to(ACCOUNT)), await newPolicy(lab, allow('kms:*'))]
  const [profile, { UserName }] = [{ InstanceProfileName: RoleName }, await newUser(lab)]
  const PolicyDocument = policy(allow('s3:*'))
  const linked = { RoleName: 'AWSServiceRoleForCloudHSM' }
  const steps: ReadonlyArray<readonly [string, Readonly<Record<string, string>>, RegExp?]> = [
    ['AttachRolePolicy', { RoleName, PolicyArn }],
    ['CreateInstanceProfile', profile],
    ['AddRoleToInstanceProfile', { ...profile, RoleName }],
    ['AddRoleToInstanceProfile', { ...profile, RoleName }, /^LimitExceeded/],
    ['DeleteInstanceProfile', profile, /^DeleteConflict/],
    ['DeleteRole', { RoleName }, /^DeleteConflict: .* remove roles from instance profile first/],
    ['RemoveRoleFromInstanceProfile', { ...profile, RoleName }],
    ['DeleteRole', { RoleName }, /^DeleteConflict: .* detach all policies first/],
    ['DeletePolicy', { PolicyArn }, /^DeleteConflict: .* attached to entities/],
    ['DetachRolePolicy', { RoleName, PolicyArn }],
    ['DetachRolePolicy', { RoleName, PolicyArn }, /^NoSuchEntity/],
    ...[2, 3, 4, 5].map(() => ['CreatePolicyVersion', { PolicyArn, PolicyDocument }] as const),
    ['CreatePolicyVersion', { PolicyArn, PolicyDocument }, /^LimitExceeded/],
    ['DeletePolicyVersion', { PolicyArn, VersionId: 'v1' }, /^DeleteConflict/],
    ['DeletePolicy', { PolicyArn }, /^DeleteConflict: This policy has more than one version/],
    ['DeletePolicy', { PolicyArn: managed('ReadOnlyAccess') }, /^AccessDenied/],
    [
      'AttachRolePolicy',
      { RoleName, PolicyArn: managed('AWSLambdaBasicExecutionRole') },
      /^NoSuchEntity: .* list-policies/,
    ],
    ['PutRolePolicy', { RoleName, PolicyName: 'p', PolicyDocument: '{' }, /^MalformedPolicyDocument/],
    [
      'PutRolePolicy',
      { RoleName, PolicyName: 'p', PolicyDocument: trusting(to(ACCOUNT)) },
      /^MalformedPolicyDocument: .*Principal/,
    ],
    [
      'UpdateAssumeRolePolicy',
      { RoleName, PolicyDocument: policy(allow('sts:*', to(ACCOUNT))) },
      /prohibited field Resource/,
    ],
    ['DeleteUser', { UserName }, /^DeleteConflict: .* delete access keys first/],
    ['CreateAccessKey', { UserName }],
    ['CreateAccessKey', { UserName }, /^LimitExceeded/],
    ['DeleteRole', { RoleName }],
    ['GetRole', { RoleName }, /^NoSuchEntity: The role with name .* cannot be found\.$/],
    ['CreateServiceLinkedRole', { AWSServiceName: 'cloudhsm.amazonaws.com' }],
    ['CreateServiceLinkedRole', { AWSServiceName: 'cloudhsm.amazonaws.com' }, /^InvalidInput: .* has been taken/],
    ['DeleteRole', linked, /^UnmodifiableEntity/],
    ['DeleteServiceLinkedRole', linked],
  ]
  for (const [operation, members, expected = /^accepted$/] of steps)
    t.regex(await outcomeText(iam(operation, members)), expected, operation)
})

test('pagination lists every AWS managed policy once, and each policy document parses', async (t) => {
  const { iam } = (await withoutIam()).owner
  const seen: string[] = []
  let Marker = ''
  do {
    const page = await iam('ListPolicies', { Scope: 'AWS', MaxItems: '40', ...(Marker !== '' && { Marker }) })
    const versions = all(page, 'DefaultVersionId')
    for (const [i, PolicyArn = ''] of all(page, 'Arn').entries()) {
      const version = await iam('GetPolicyVersion', { PolicyArn, VersionId: versions[i] ?? '' })
      const document = decodeURIComponent(element(version, 'Document'))
      const refusal = await outcomeText(iam('CreatePolicy', { PolicyName: randomUUID(), PolicyDocument: document }))
      t.regex(refusal, /^accepted$|PolicySize/, PolicyArn)
      seen.push(PolicyArn)
    }
    Marker = element(page, 'Marker')
  } while (Marker !== '')
  t.is(new Set(seen).size, seen.length)
  t.true(
    seen.includes(managed('service-role/AmazonRDSEnhancedMonitoringRole')) &&
      seen.includes(managed('job-function/ViewOnlyAccess')),
  )
})
