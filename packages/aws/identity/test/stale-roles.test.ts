import test, { type ExecutionContext } from 'ava'
import { watchCalls } from '@hsmlab/faults'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { allow, arnOf, credentialsOf, memoryIdentity, newPolicy, policy, trust } from './support/memory-identity.ts'

const READS = 2
const APP = { RoleName: 'app' }
const SESSION = { RoleArn: arnOf('role/app'), RoleSessionName: 'job' }
const LATE = ['AccessDenied', 'AccessDenied', 'accepted']

/** IAM and STS with a new role `app`, under `hsmlab chaos aws ACTION --stale 30s --reads 2`. The clock never advances. */
const withStale = async (t: ExecutionContext, action: string, hasIam = true, AssumeRolePolicyDocument = trust()) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const { watch, set } = watchCalls('aws', { clock, random: seededRandom(1) })
  set({ faults: [{ fault: 'aws', action, stale: '30s', reads: READS }], hsms: [] })
  const { iam, sts, clientsFor } = await memoryIdentity(t, hasIam ? {} : undefined, watch)
  await iam.call('CreateRole', { ...APP, AssumeRolePolicyDocument })
  const asRole = async () => clientsFor(credentialsOf((await sts.call('AssumeRole', SESSION)).Credentials)).iam
  return { iam, sts, asRole }
}

/** The results of all stale reads and of the first read after them. An error is reduced to its code. */
const resultsOf = async (read: () => Promise<string | number>): Promise<ReadonlyArray<string | number>> => {
  const results: Array<string | number> = []
  for (let i = 0; i <= READS; i += 1) results.push(await read())
  return results.map((result) => (typeof result === 'string' ? result.replace(/(?:Exception)?:.*/s, '') : result))
}

for (const hasIam of [true, false]) {
  test(`a stale role cannot be assumed ${hasIam ? 'with' : 'without'} an IAM file, and other roles can`, async (t) => {
    const { iam, sts } = await withStale(t, 'iam:CreateRole', hasIam)
    const assume = () => sts.refusal('AssumeRole', SESSION)
    t.deepEqual(await resultsOf(assume), LATE)
    await iam.call('CreateRole', { RoleName: 'other', AssumeRolePolicyDocument: trust() })
    t.is(await assume(), 'accepted')
  })
}

test('GetRole does not find a stale role', async (t) => {
  const { iam } = await withStale(t, 'iam:CreateRole')
  t.is(await iam.refusal('ListUsers', {}), 'accepted')
  t.deepEqual(await resultsOf(() => iam.refusal('GetRole', APP)), ['NoSuchEntity', 'NoSuchEntity', 'accepted'])
})

test('ListRoles omits a stale role', async (t) => {
  const { iam } = await withStale(t, 'iam:CreateRole')
  t.deepEqual(await resultsOf(async () => (await iam.call('ListRoles', {})).Roles.length), [0, 0, 1])
})

test('a stale role cannot be created twice', async (t) => {
  const { iam } = await withStale(t, 'iam:CreateRole')
  t.regex(await iam.refusal('CreateRole', { ...APP, AssumeRolePolicyDocument: trust() }), /^EntityAlreadyExists/)
})

const DISTRUST = trust('arn:aws:iam::444455556666:root')

for (const [change, before, PolicyDocument, expected] of [
  ['adds', DISTRUST, trust(), LATE],
  ['removes', trust(), DISTRUST, ['accepted', 'accepted', 'AccessDenied']],
] as const) {
  test(`a stale trust policy that ${change} a principal applies after its reads`, async (t) => {
    const { iam, sts } = await withStale(t, 'iam:UpdateAssumeRolePolicy', true, before)
    await iam.call('UpdateAssumeRolePolicy', { ...APP, PolicyDocument })
    t.deepEqual(await resultsOf(() => sts.refusal('AssumeRole', SESSION)), [...expected])
  })
}

test('a session has the permissions of the old inline policy while the new one is stale', async (t) => {
  const { iam, asRole } = await withStale(t, 'iam:PutRolePolicy')
  const put = (action: string) =>
    iam.call('PutRolePolicy', { ...APP, PolicyName: 'own', PolicyDocument: policy(allow(action)) })
  await put('iam:ListUsers')
  const role = await asRole()
  t.deepEqual(await resultsOf(() => role.refusal('ListUsers', {})), LATE)
  await put('iam:ListGroups')
  t.deepEqual(await resultsOf(() => role.refusal('ListUsers', {})), ['accepted', 'accepted', 'AccessDenied'])
})

test('a stale attachment allows nothing, and ListAttachedRolePolicies omits it', async (t) => {
  const { iam, asRole } = await withStale(t, 'iam:AttachRolePolicy')
  const role = await asRole()
  await iam.call('AttachRolePolicy', { ...APP, PolicyArn: await newPolicy(iam, 'users', 'iam:ListUsers') })
  t.deepEqual(await resultsOf(() => role.refusal('ListUsers', {})), LATE)
  await iam.call('AttachRolePolicy', { ...APP, PolicyArn: await newPolicy(iam, 'keys') })
  const count = async () => (await iam.call('ListAttachedRolePolicies', APP)).AttachedPolicies?.length ?? 0
  t.deepEqual(await resultsOf(count), [1, 1, 2])
})

test('a trust policy cannot name a stale role', async (t) => {
  const { iam } = await withStale(t, 'iam:CreateRole')
  const create = () => iam.refusal('CreateRole', { RoleName: 'next', AssumeRolePolicyDocument: trust(SESSION.RoleArn) })
  t.deepEqual(await resultsOf(create), ['MalformedPolicyDocument', 'MalformedPolicyDocument', 'accepted'])
})
