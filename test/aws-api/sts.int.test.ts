import test from 'ava'
import type { Program } from '@hsmlab/ports/programs'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { type Credentials, type InstanceWithClients, refusal, startWithClients } from './with-clients.ts'

type SessionCredentials = Readonly<{
  AccessKeyId: string
  SecretAccessKey: string
  SessionToken: string
  Expiration: string
}>
type AssumeRoleResponse = Readonly<{
  Credentials: SessionCredentials
  AssumedRoleUser: Readonly<{ AssumedRoleId: string; Arn: string }>
}>
type Identity = Readonly<{ UserId: string; Account: string; Arn: string }>

const credentialsOf = ({ AccessKeyId, SecretAccessKey, SessionToken }: SessionCredentials): Credentials => ({
  accessKeyId: AccessKeyId,
  secretAccessKey: SecretAccessKey,
  sessionToken: SessionToken,
})

/** Calls STS operations through the AWS CLI. */
const stsOf =
  (instance: InstanceWithClients, command: Program) =>
  <A>(who: Credentials | undefined, ...args: ReadonlyArray<string>): Promise<A> =>
    instance.aws(command, 'sts', who)(...args) as Promise<A>

const assume = (account: string, role: string, ...more: ReadonlyArray<string>) => [
  'assume-role',
  '--role-arn',
  `arn:aws:iam::${account}:role/${role}`,
  '--role-session-name',
  'ci',
  ...more,
]

test('the AWS CLI gets its caller identity, assumes a role in another account, and makes calls there', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t)
  const sts = stsOf(instance, command)

  t.deepEqual(await sts(undefined, 'get-caller-identity'), {
    UserId: '000000000000',
    Account: '000000000000',
    Arn: 'arn:aws:iam::000000000000:root',
  })
  const { Credentials, AssumedRoleUser } = await sts<AssumeRoleResponse>(
    undefined,
    ...assume('111122223333', 'team/deploy'),
  )
  t.regex(Credentials.AccessKeyId, /^ASIA[A-Z2-7]{16}$/)
  t.is(AssumedRoleUser.Arn, 'arn:aws:sts::111122223333:assumed-role/deploy/ci')
  const lifetime = Date.parse(Credentials.Expiration) - Date.now()
  t.true(lifetime > 3_500_000 && lifetime <= 3_600_000)

  const role = credentialsOf(Credentials)
  const { UserId, Account, Arn } = await sts<Identity>(role, 'get-caller-identity')
  t.deepEqual([UserId, Account, Arn], [AssumedRoleUser.AssumedRoleId, '111122223333', AssumedRoleUser.Arn])
  const { Vpcs } = (await instance.aws(command, 'ec2', role)('describe-vpcs')) as {
    Vpcs: ReadonlyArray<{ OwnerId: string }>
  }
  t.is(Vpcs[0]?.OwnerId, '111122223333')
  t.deepEqual(await sts(undefined, 'get-access-key-info', '--access-key-id', Credentials.AccessKeyId), {
    Account: '111122223333',
  })
  t.deepEqual(await instance.aws(command, 'iam')('list-account-aliases'), { AccountAliases: [] })
})

test("the AWS CLI shows AWS's errors for invalid STS parameters and for an altered session token", async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t)
  const sts = instance.aws(command, 'sts')
  const role = assume('111122223333', 'deploy')
  t.regex(
    await refusal(sts, ...role, '--role-session-name', 'a b'),
    /\(ValidationError\).*'a b' at 'roleSessionName' failed/,
  )
  t.regex(
    await refusal(sts, ...role, '--duration-seconds', '43201'),
    /\(ValidationError\).*less than or equal to 43200$/,
  )
  const { Credentials } = (await sts(...role)) as AssumeRoleResponse
  const sessionToken = `${Credentials.SessionToken.slice(0, -8)}AAAAAAA=`
  t.regex(
    await refusal(instance.aws(command, 'sts', { ...credentialsOf(Credentials), sessionToken }), 'get-caller-identity'),
    /\(InvalidClientTokenId\).*The security token included in the request is/,
  )
})

const ACCOUNT = '111122223333'
const ALICE = { accessKeyId: 'AKIAALICE00000000001', secretAccessKey: 'the secret of alice' }
const BOB = { accessKeyId: 'AKIABOB0000000000001', secretAccessKey: 'the secret of bob' }
const allow = (Action: string | ReadonlyArray<string>, Resource: string) => ({
  Statement: { Effect: 'Allow', Action, Resource },
})
const IAM_FILE = JSON.stringify({
  accounts: {
    [ACCOUNT]: {
      users: {
        alice: { accessKeys: [ALICE], policies: [allow(['sts:AssumeRole'], `arn:aws:iam::${ACCOUNT}:role/auditor`)] },
        bob: { accessKeys: [BOB], policies: [allow('cloudhsm:*', '*')] },
      },
      roles: { auditor: { policies: [allow('cloudhsm:Describe*', '*')] } },
    },
  },
})

test("with IAM, assuming a role needs permission, and the session then has the role's policies", async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t, { iam: IAM_FILE })
  const sts = stsOf(instance, command)
  t.is((await sts<Identity>(ALICE, 'get-caller-identity')).Arn, `arn:aws:iam::${ACCOUNT}:user/alice`)

  t.regex(
    await refusal(instance.aws(command, 'sts', BOB), ...assume(ACCOUNT, 'auditor')),
    /\(AccessDenied\).*user\/bob is not authorized to perform: sts:AssumeRole/,
  )

  const { Credentials } = await sts<AssumeRoleResponse>(ALICE, ...assume(ACCOUNT, 'auditor'))
  const auditor = credentialsOf(Credentials)
  const hsm = instance.aws(command, 'cloudhsmv2', auditor)
  t.deepEqual(await hsm('describe-clusters'), { Clusters: [] })
  t.regex(
    await refusal(hsm, 'delete-cluster', '--cluster-id', 'cluster-aaaaaaaaaaa'),
    /assumed-role\/auditor\/ci is not/,
  )
  const liar = instance.aws(command, 'cloudhsmv2', { ...auditor, secretAccessKey: 'x' })
  t.regex(await refusal(liar, 'describe-clusters'), /\(InvalidSignatureException\)/)

  const federated = await sts<AssumeRoleResponse>({ ...BOB }, 'get-session-token')
  const bob = instance.aws(command, 'cloudhsmv2', credentialsOf(federated.Credentials))
  t.deepEqual(await bob('describe-clusters'), { Clusters: [] })
})

const PYTHON = `from botocore import session
import sys
client = session.get_session().create_client('sts', region_name='eu-west-1', endpoint_url=sys.argv[1],
  aws_access_key_id='000000000000', aws_secret_access_key='anything')
claims = 'eyJzdWIiOiJyZXBvOm9yZy9hcHAiLCJpc3MiOiJodHRwczovL2lkcC5leGFtcGxlIiwiYXVkIjoic3RzIn0'
answer = client.assume_role_with_web_identity(RoleArn='arn:aws:iam::111122223333:role/ci', RoleSessionName='build',
  WebIdentityToken='eyJhbGciOiJSUzI1NiJ9.' + claims + '.c2ln')
print(answer['SubjectFromWebIdentityToken'], answer['Provider'], answer['AssumedRoleUser']['Arn'])`

test("boto3's library exchanges the token of an OpenID Connect provider without a signature", async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const instance = await startWithClients(t)
  const { stdout, stderr } = await run(python, ['-c', PYTHON, instance.endpoint])
  t.is(stderr, '')
  t.is(stdout.toString().trim(), 'repo:org/app https://idp.example arn:aws:sts::111122223333:assumed-role/ci/build')
})
