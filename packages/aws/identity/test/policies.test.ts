import test, { type ExecutionContext } from 'ava'
import { allow, memoryIdentity, newPolicy, padded, policy, trust } from './support/memory-identity.ts'

const DOCUMENT = policy(allow('kms:*'))
const WITH_SID = { Sid: 'Same', ...allow('kms:*') }

const withPolicy = async (t: ExecutionContext) => {
  const { iam } = await memoryIdentity(t)
  const named = { PolicyArn: await newPolicy(iam, 'keys') }
  const addVersion = async (SetAsDefault = false) =>
    (await iam.call('CreatePolicyVersion', { ...named, PolicyDocument: DOCUMENT, SetAsDefault })).PolicyVersion
  return { iam, named, addVersion }
}

const DOCUMENTS = [
  ['accepts a document of 6144 characters', padded(DOCUMENT, 6144), /^accepted$/],
  ['refuses a document of 6145 characters', padded(DOCUMENT, 6145), /^LimitExceeded.* PolicySize: 6144$/],
  ['refuses a document that is not JSON', '{', /^MalformedPolicyDocument.* not JSON/],
  ['refuses a document without statements', policy(), /^MalformedPolicyDocument/],
  ['refuses an unknown effect', policy({ ...allow('*'), Effect: 'Maybe' }), /^MalformedPolicyDocument/],
  ['refuses a statement with a principal', trust(), /^MalformedPolicyDocument/],
  ['refuses a repeated statement id', policy(WITH_SID, WITH_SID), /^MalformedPolicyDocument.* must be unique/],
] as const

for (const [behaviour, PolicyDocument, expected] of DOCUMENTS) {
  test(`a new policy or policy version ${behaviour}`, async (t) => {
    const { iam, named } = await withPolicy(t)
    t.regex(await iam.refusal('CreatePolicy', { PolicyName: 'other', PolicyDocument }), expected)
    t.regex(await iam.refusal('CreatePolicyVersion', { ...named, PolicyDocument }), expected)
  })
}

test('a new version becomes the default only on request', async (t) => {
  const { iam, named, addVersion } = await withPolicy(t)
  t.like(await addVersion(true), { VersionId: 'v2', IsDefaultVersion: true })
  t.like(await addVersion(), { VersionId: 'v3', IsDefaultVersion: false })
  t.like(await iam.call('GetPolicy', named), { Policy: { DefaultVersionId: 'v2' } })
  await iam.call('SetDefaultPolicyVersion', { ...named, VersionId: 'v1' })
  t.like(await iam.call('GetPolicyVersion', { ...named, VersionId: 'v1' }), {
    PolicyVersion: { IsDefaultVersion: true },
  })
})

test('a policy has at most five versions', async (t) => {
  const { addVersion } = await withPolicy(t)
  for (let count = 1; count < 5; count++) await addVersion()
  await t.throwsAsync(addVersion(), { message: /^LimitExceeded.* up to 5 versions/ })
})

test('versions are listed newest first, and the id of a deleted version is not reused', async (t) => {
  const { iam, named, addVersion } = await withPolicy(t)
  await addVersion()
  await iam.call('DeletePolicyVersion', { ...named, VersionId: 'v2' })
  await addVersion()
  const { Versions = [] } = await iam.call('ListPolicyVersions', named)
  t.deepEqual(
    Versions.map(({ VersionId }) => VersionId),
    ['v3', 'v1'],
  )
  t.regex(await iam.refusal('GetPolicyVersion', { ...named, VersionId: 'v2' }), /^NoSuchEntity/)
})

test('the default version cannot be deleted', async (t) => {
  const { iam, named } = await withPolicy(t)
  t.regex(await iam.refusal('DeletePolicyVersion', { ...named, VersionId: 'v1' }), /^DeleteConflict/)
})

test('a policy with several versions cannot be deleted', async (t) => {
  const { iam, named, addVersion } = await withPolicy(t)
  await addVersion()
  t.regex(await iam.refusal('DeletePolicy', named), /^DeleteConflict.* more than one version/)
})

test('a policy cannot be deleted while it is a permissions boundary', async (t) => {
  const { iam, named } = await withPolicy(t)
  await iam.call('CreateUser', { UserName: 'alice', PermissionsBoundary: named.PolicyArn })
  t.regex(await iam.refusal('DeletePolicy', named), /^DeleteConflict.* attached to entities/)
  await iam.call('DeleteUserPermissionsBoundary', { UserName: 'alice' })
  t.is(await iam.refusal('DeletePolicy', named), 'accepted')
})

test('a policy reports its attachments and its uses as a boundary separately', async (t) => {
  const { iam, named } = await withPolicy(t)
  await iam.call('CreateUser', { UserName: 'alice', PermissionsBoundary: named.PolicyArn })
  await iam.call('CreateGroup', { GroupName: 'team' })
  await iam.call('AttachGroupPolicy', { ...named, GroupName: 'team' })
  t.like((await iam.call('GetPolicy', named)).Policy, { AttachmentCount: 1, PermissionsBoundaryUsageCount: 1 })
  const attached = await iam.call('ListEntitiesForPolicy', { ...named, PolicyUsageFilter: 'PermissionsPolicy' })
  t.like(attached, { PolicyGroups: [{ GroupName: 'team' }] })
  t.deepEqual(attached.PolicyUsers, [])
})

test('ListPolicies filters by scope and by attachment', async (t) => {
  const { iam } = await withPolicy(t)
  const names = async (input: object) =>
    ((await iam.call('ListPolicies', input)).Policies ?? []).map(({ PolicyName }) => PolicyName)
  t.deepEqual(await names({ Scope: 'Local' }), ['keys'])
  t.true((await names({ Scope: 'AWS' })).includes('AdministratorAccess'))
  t.deepEqual(await names({ OnlyAttached: true }), [])
})

test('an AWS managed policy cannot be changed', async (t) => {
  const { iam } = await memoryIdentity(t)
  const PolicyArn = 'arn:aws:iam::aws:policy/AdministratorAccess'
  t.regex(await iam.refusal('CreatePolicyVersion', { PolicyArn, PolicyDocument: DOCUMENT }), /^AccessDenied/)
  t.regex(await iam.refusal('DeletePolicy', { PolicyArn }), /^AccessDenied/)
})
