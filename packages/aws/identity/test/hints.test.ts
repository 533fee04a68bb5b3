import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Input, serviceCalls } from '@hsmlab/aws-front'
import type { TestCredentials } from '@hsmlab/aws-kit/memory-client'
import { ADMIN, allow, arnOf, credentialsOf, memoryIdentity, policy, trust } from './support/memory-identity.ts'

const ALICE = { UserName: 'alice' }
const TEAM = { GroupName: 'team' }
const OWN = { PolicyArn: arnOf('policy/own') }
const ALLOW = { PolicyDocument: policy(allow('*')) }
const DENY = { PolicyName: 'own', PolicyDocument: policy({ ...allow('*'), Effect: 'Deny' }) }
const FOR_ALICE = trust(arnOf('user/alice'))
const ADMINISTRATOR = 'arn:aws:iam::aws:policy/AdministratorAccess'

type Request = readonly [service: string, operation: string, input: Input]
const LIST: Request = ['IAM', 'ListUsers', {}]
const assuming = (name: string): Request => [
  'STS',
  'AssumeRole',
  { RoleArn: arnOf(`role/${name}`), RoleSessionName: 'ci' },
]

const pascalCase = (name = ''): string => name.replaceAll(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase())

/** The request of the AWS CLI command in a hint. `more` has the members that the user must supply. */
const commandIn = (hint: string, more: Input = {}): Request => {
  const [, service = '', command] = /aws (iam|sts) ([a-z-]+)/.exec(hint) ?? []
  const options = [...hint.matchAll(/--([a-z-]+)(?: ([\w/]+))?/g)].map(
    ([, name, value]) => [pascalCase(name), value ?? true] as const,
  )
  return [service.toUpperCase(), pascalCase(command), { ...Object.fromEntries(options), ...more }]
}

const start = async (t: ExecutionContext) => {
  const filed = { policies: [], trustPolicy: JSON.parse(FOR_ALICE) as unknown }
  const { iam, sts, access, services, logger } = await memoryIdentity(t, { roles: { filed } })
  const callService = serviceCalls({ logger }, () => Object.values(services))
  const send = ({ accessKeyId, sessionToken }: TestCredentials, request: Request) => {
    const holder = access.holderOf(
      { accessKeyId, sessionToken, region: 'us-east-1' },
      { method: 'POST', path: '/', headers: {} },
    )
    return E.isLeft(holder) ? holder : callService(...request, { caller: holder.right.caller, requestId: 'test' })
  }
  const hintOf = async (credentials: TestCredentials, request: Request): Promise<string> => {
    const outcome = await send(credentials, request)
    return E.isLeft(outcome) ? (outcome.left.reason?.cure ?? outcome.left.message) : 'accepted'
  }
  await iam.call('CreateUser', ALICE)
  return { sts, hintOf, alice: { accessKeyId: (await iam.call('CreateAccessKey', ALICE)).AccessKey.AccessKeyId } }
}

const CASES: ReadonlyArray<
  readonly [name: string, setup: Readonly<Record<string, Input>>, refused: Request, more: Input]
> = [
  ['a missing Allow', {}, LIST, { ...ALICE, PolicyName: 'own', ...ALLOW }],
  ['a Deny in an inline policy', { PutUserPolicy: { ...ALICE, ...DENY } }, LIST, ALLOW],
  [
    "a Deny in a group's policy",
    { CreateGroup: TEAM, AddUserToGroup: { ...TEAM, ...ALICE }, PutGroupPolicy: { ...TEAM, ...DENY } },
    LIST,
    ALLOW,
  ],
  [
    'a Deny in a managed policy',
    { CreatePolicy: DENY, AttachUserPolicy: { ...ALICE, ...OWN } },
    LIST,
    { ...OWN, ...ALLOW },
  ],
  [
    'a boundary that AWS manages',
    {
      AttachUserPolicy: { ...ALICE, PolicyArn: ADMINISTRATOR },
      PutUserPermissionsBoundary: { ...ALICE, PermissionsBoundary: 'arn:aws:iam::aws:policy/AmazonS3FullAccess' },
    },
    LIST,
    { ...ALICE, PermissionsBoundary: ADMINISTRATOR },
  ],
  ['a missing role', {}, assuming('team/app'), { AssumeRolePolicyDocument: FOR_ALICE }],
  [
    'a trust policy',
    { CreateRole: { RoleName: 'app', AssumeRolePolicyDocument: trust(arnOf('user/admin')) } },
    assuming('app'),
    { RoleName: 'app', PolicyDocument: FOR_ALICE },
  ],
]

for (const [name, setup, refused, more] of CASES) {
  test(`the command in the hint for ${name} lets the call succeed`, async (t) => {
    const { hintOf, alice } = await start(t)
    for (const step of Object.entries(setup)) t.is(await hintOf(ADMIN, ['IAM', ...step]), 'accepted')
    t.is(await hintOf(ADMIN, commandIn(await hintOf(alice, refused), more)), 'accepted')
    t.is(await hintOf(alice, refused), 'accepted')
  })
}

test('the command in the hint for a session without MFA gives credentials that can call IAM', async (t) => {
  const { sts, hintOf } = await start(t)
  const listWith = async (input: Input) =>
    hintOf(credentialsOf((await sts.call('GetSessionToken', input)).Credentials), LIST)
  const [, operation, input] = commandIn(await listWith({}))
  t.is(operation, 'GetSessionToken')
  t.is(await listWith(input), 'accepted')
})

test('hints about a role of the IAM file suggest no command that the API would refuse', async (t) => {
  const { hintOf } = await start(t)
  t.regex(await hintOf(ADMIN, assuming('filed')), /trustPolicy in the file/)
  t.is(await hintOf(ADMIN, assuming('team/FILED')), `Use ${arnOf('role/filed')}.`)
})
