import test, { type ExecutionContext } from 'ava'
import { allow, arnOf, memoryIdentity, newPolicy, padded, policy, trust } from './support/memory-identity.ts'

const DOCUMENT = policy(allow('kms:*'))
/** Each operation reads only the name of its own kind. */
const NAMED = { UserName: 'app', GroupName: 'app', RoleName: 'app' }

/** The defaults of "IAM and AWS STS quotas". */
const HOLDERS = [
  { Kind: 'User', kind: 'user', inlineSizeMax: 2048, attachedMax: 10 },
  { Kind: 'Group', kind: 'group', inlineSizeMax: 5120, attachedMax: 10 },
  { Kind: 'Role', kind: 'role', inlineSizeMax: 10_240, attachedMax: 20 },
] as const

for (const { Kind, kind, inlineSizeMax, attachedMax } of HOLDERS) {
  const setUp = async (t: ExecutionContext) => {
    const { iam } = await memoryIdentity(t)
    if (Kind === 'Role') await iam.call('CreateRole', { RoleName: 'app', AssumeRolePolicyDocument: trust() })
    else await iam.call(`Create${Kind}`, NAMED)
    const put = (PolicyName: string, PolicyDocument: string) =>
      iam.refusal(`Put${Kind}Policy`, { ...NAMED, PolicyName, PolicyDocument })
    return { iam, put }
  }
  const tooLarge = `LimitExceeded: Maximum policy size of ${inlineSizeMax} bytes exceeded for ${kind} app`

  test(`a ${kind} accepts an inline policy of ${inlineSizeMax} characters, but not one character more`, async (t) => {
    const { put } = await setUp(t)
    t.is(await put('only', padded(DOCUMENT, inlineSizeMax + 1)), tooLarge)
    t.is(await put('only', padded(DOCUMENT, inlineSizeMax)), 'accepted')
  })

  test(`the size limit of a ${kind} applies to the sum of its inline policies`, async (t) => {
    const { put } = await setUp(t)
    t.is(await put('first', padded(DOCUMENT, 1000)), 'accepted')
    t.is(await put('second', padded(DOCUMENT, inlineSizeMax - 999)), tooLarge)
    t.is(await put('second', padded(DOCUMENT, inlineSizeMax - 1000)), 'accepted')
  })

  test(`white space and a replaced policy do not count towards the size limit of a ${kind}`, async (t) => {
    const { put } = await setUp(t)
    const largest = padded(DOCUMENT, inlineSizeMax)
    t.is(await put('only', largest), 'accepted')
    t.is(await put('ONLY', JSON.stringify(JSON.parse(largest), undefined, 2)), 'accepted')
  })

  test(`an inline policy of a ${kind} is listed and returned URL-encoded until it is deleted`, async (t) => {
    const { iam, put } = await setUp(t)
    const input = { ...NAMED, PolicyName: 'keys' }
    await put('keys', DOCUMENT)
    t.deepEqual((await iam.call(`List${Kind}Policies`, NAMED)).PolicyNames, ['keys'])
    const { PolicyDocument } = await iam.call(`Get${Kind}Policy`, input)
    t.is(PolicyDocument, encodeURIComponent(DOCUMENT).replaceAll('*', '%2A'))
    await iam.call(`Delete${Kind}Policy`, input)
    t.regex(await iam.refusal(`Get${Kind}Policy`, input), /^NoSuchEntity/)
    t.regex(await iam.refusal(`Delete${Kind}Policy`, input), /^NoSuchEntity/)
  })

  test(`a ${kind} has at most ${attachedMax} attached policies, and a repeated attachment counts once`, async (t) => {
    const { iam } = await setUp(t)
    const attach = (PolicyArn: string) => iam.refusal(`Attach${Kind}Policy`, { ...NAMED, PolicyArn })
    for (let i = 0; i < attachedMax; i++) t.is(await attach(await newPolicy(iam, `p${i}`)), 'accepted')
    t.is(await attach(arnOf('policy/p0')), 'accepted')
    t.is(
      await attach(await newPolicy(iam, 'extra')),
      `LimitExceeded: Cannot exceed quota for PoliciesPer${Kind}: ${attachedMax}`,
    )
    t.is((await iam.call(`ListAttached${Kind}Policies`, NAMED)).AttachedPolicies?.length, attachedMax)
  })

  test(`a ${kind} can be deleted only after its attached and inline policies are removed`, async (t) => {
    const { iam, put } = await setUp(t)
    const attached = { ...NAMED, PolicyArn: await newPolicy(iam, 'managed') }
    await iam.call(`Attach${Kind}Policy`, attached)
    await put('inline', DOCUMENT)
    t.regex(await iam.refusal(`Delete${Kind}`, NAMED), /^DeleteConflict.* must detach all policies first/)
    await iam.call(`Detach${Kind}Policy`, attached)
    t.regex(await iam.refusal(`Detach${Kind}Policy`, attached), /^NoSuchEntity/)
    t.regex(await iam.refusal(`Delete${Kind}`, NAMED), /^DeleteConflict.* must delete policies first/)
    await iam.call(`Delete${Kind}Policy`, { ...NAMED, PolicyName: 'inline' })
    t.is(await iam.refusal(`Delete${Kind}`, NAMED), 'accepted')
    t.regex(await iam.refusal(`Get${Kind}`, NAMED), /^NoSuchEntity/)
  })
}

const UNATTACHABLE = [
  ['a malformed ARN', 'policy', /^ValidationError: Invalid ARN/],
  ['a policy that does not exist', arnOf('policy/none'), /^NoSuchEntity.* is not attachable\.$/],
  ['a policy of another account', 'arn:aws:iam::444455556666:policy/keys', /^NoSuchEntity/],
  [
    'an AWS managed policy that hsmlab lacks',
    'arn:aws:iam::aws:policy/None',
    /list-policies --scope AWS --endpoint-url /,
  ],
  [
    'the policy of a service-linked role',
    'arn:aws:iam::aws:policy/aws-service-role/CloudHSMServiceRolePolicy',
    /^NoSuchEntity.* is not attachable\.$/,
  ],
] as const

for (const [name, PolicyArn, expected] of UNATTACHABLE) {
  test(`AttachUserPolicy refuses ${name}`, async (t) => {
    const { iam, clientsFor } = await memoryIdentity(t)
    await newPolicy(clientsFor({ accessKeyId: '444455556666' }).iam, 'keys')
    await iam.call('CreateUser', NAMED)
    t.regex(await iam.refusal('AttachUserPolicy', { ...NAMED, PolicyArn }), expected)
  })
}
