import test, { type ExecutionContext } from 'ava'
import { signedHeaders } from '@hsmlab/adapter-node/aws'
import { requireTool } from '../support/tools.ts'
import { type InstanceWithClients, refusal, startWithClients } from './with-clients.ts'

const ACCOUNT = '111122223333'

const allow = (...actions: ReadonlyArray<string>) => ({ Effect: 'Allow', Action: actions, Resource: '*' })
/** The usual guard against requests without TLS. */
const SECURE = { Effect: 'Deny', Action: '*', Resource: '*', Condition: { Bool: { 'aws:SecureTransport': 'false' } } }
const DENIED_GROUP = '/aws/cloudhsm/cluster-secret'

const STATEMENTS = {
  admin: [allow('cloudhsm:*', 'ec2:*', 'iam:CreateServiceLinkedRole'), SECURE],
  noNetworks: [allow('cloudhsm:*')],
  subnetsOnly: [{ ...allow('ec2:CreateSubnet'), Resource: 'arn:aws:ec2:*:*:subnet/*' }, allow('ec2:Describe*')],
  auditor: [
    allow('logs:*'),
    { ...allow('logs:*'), Effect: 'Deny', Resource: `arn:aws:logs:*:*:log-group:${DENIED_GROUP}:*` },
  ],
}
type Name = keyof typeof STATEMENTS
const keyOf = (name: string) => ({ accessKeyId: `AKIA${name.toUpperCase().padEnd(16, '0')}`, secretAccessKey: name })
const usersOf = (statements: Readonly<Record<string, ReadonlyArray<object>>>) =>
  Object.fromEntries(
    Object.entries(statements).map(([name, Statement]) => [
      name,
      { accessKeys: [keyOf(name)], policies: [{ Version: '2012-10-17', Statement }] },
    ]),
  )
const file = JSON.stringify({ accounts: { [ACCOUNT]: { users: usersOf(STATEMENTS) } } })

/** Signs and sends a CloudWatch Logs request, and returns the response body. */
const askerOf =
  ({ endpoint: url }: InstanceWithClients) =>
  async (name: string, target: string, input: object): Promise<string> => {
    const body = JSON.stringify(input)
    const request = {
      url,
      region: 'us-east-1',
      service: 'logs',
      credentials: keyOf(name),
      target,
      body,
      at: new Date(),
    }
    const answer = await fetch(url, { method: 'POST', headers: await signedHeaders(request), body })
    return answer.text()
  }

const startWith = async (t: ExecutionContext, iamFile: string): Promise<InstanceWithClients> => {
  const instance = await startWithClients(t, { iam: iamFile })
  return instance
}

test('the AWS CLI is denied if the caller lacks a dependent permission of CloudHSM or EC2', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWith(t, file)
  const as = (name: Name, service = 'cloudhsmv2') => instance.aws(command, service, keyOf(name))

  const { Subnets } = (await as('admin', 'ec2')('describe-subnets')) as {
    Subnets: ReadonlyArray<{ SubnetId: string; VpcId: string }>
  }
  const SubnetIds = Subnets.map(({ SubnetId }) => SubnetId)
  const create = ['create-cluster', '--hsm-type', 'hsm2m.medium', '--mode', 'FIPS', '--subnet-ids', ...SubnetIds]
  t.regex(await refusal(as('noNetworks'), ...create), /AccessDenied.* perform: ec2:CreateSecurityGroup on resource: /)
  t.regex(await refusal(as('admin'), ...create), /^accepted/)

  const VpcId = Subnets[0]?.VpcId ?? ''
  t.regex(
    await refusal(as('subnetsOnly', 'ec2'), 'create-subnet', '--vpc-id', VpcId, '--cidr-block', '172.31.200.0/24'),
    new RegExp(`UnauthorizedOperation.* ec2:CreateSubnet on resource: arn:aws:ec2:us-east-1:${ACCOUNT}:vpc/${VpcId}`),
  )
})

test('a Deny on a log group applies whether the request uses its name or its ARN', async (t) => {
  const ask = askerOf(await startWith(t, file))
  const arn = `arn:aws:logs:us-east-1:${ACCOUNT}:log-group:${DENIED_GROUP}`
  for (const [operation, input] of [
    ['DescribeLogStreams', { logGroupName: DENIED_GROUP }],
    ['DescribeLogStreams', { logGroupIdentifier: DENIED_GROUP }],
    ['DescribeLogStreams', { logGroupIdentifier: arn }],
    ['GetLogEvents', { logGroupIdentifier: arn, logStreamName: 'hsm-aaaaaaaaaaa' }],
    ['FilterLogEvents', { logGroupIdentifier: DENIED_GROUP }],
  ] as const) {
    t.regex(await ask('auditor', `Logs_20140328.${operation}`, input), /with an explicit deny/, JSON.stringify(input))
  }
  const other = { logGroupIdentifier: `${DENIED_GROUP}x` }
  t.regex(await ask('auditor', 'Logs_20140328.DescribeLogStreams', other), /does not exist/)
})
