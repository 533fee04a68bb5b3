import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { signedHeaders } from '@hsmlab/adapter-node/aws'
import { requireTool } from '../support/tools.ts'
import { makeHome, up } from '../support/instance.ts'
import { refusal, startWithClients } from './with-clients.ts'
import { ACCOUNT, ADMIN, COMMUTER, file, READER } from './iam-setup.ts'

test("IAM policies allow and deny calls of the AWS CLI, with AWS's error messages", async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t, { iam: file })
  const [admin, readerOf] = [instance.aws(command, 'cloudhsmv2', ADMIN), instance.aws(command, 'cloudhsmv2', READER)]

  const stranger = instance.aws(command, 'cloudhsmv2', { ...ADMIN, accessKeyId: 'AKIANOBODY0000000001' })
  t.regex(
    await refusal(stranger, 'describe-clusters'),
    /\(UnrecognizedClientException\).* The security token included in the request is invalid\.$/,
  )
  const liar = instance.aws(command, 'cloudhsmv2', { ...ADMIN, secretAccessKey: 'another secret' })
  t.regex(await refusal(liar, 'describe-clusters'), /\(InvalidSignatureException\).* does not match the signature/)
  t.regex(
    await refusal(instance.aws(command, 'ec2', { ...ADMIN, secretAccessKey: 'x' }), 'describe-vpcs'),
    /\(AuthFailure\)/,
  )

  t.deepEqual(await readerOf('describe-clusters'), { Clusters: [] })
  const { Subnets } = (await instance.aws(command, 'ec2', ADMIN)('describe-subnets')) as {
    Subnets: ReadonlyArray<{ SubnetId: string; OwnerId: string }>
  }
  t.deepEqual([...new Set(Subnets.map(({ OwnerId }) => OwnerId))], [ACCOUNT])
  const create = ['create-cluster', '--hsm-type', 'hsm2m.medium', '--mode', 'FIPS']
  const request = [...create, '--subnet-ids', ...Subnets.map(({ SubnetId }) => SubnetId)]
  t.true(
    (await refusal(readerOf, ...request)).endsWith(
      `(CloudHsmAccessDeniedException) when calling the CreateCluster operation: User: arn:aws:iam::${ACCOUNT}:user/reader is not authorized to perform: cloudhsm:CreateCluster on resource: * because no identity-based policy allows the cloudhsm:CreateCluster action`,
    ),
  )
  t.regex(await refusal(readerOf, 'describe-clusters', '--region', 'eu-west-1'), /CloudHsmAccessDeniedException/)
  t.regex(await refusal(instance.aws(command, 'ec2', READER), 'describe-vpcs'), /\(UnauthorizedOperation\)/)
  t.regex(await refusal(instance.aws(command, 'cloudhsmv2', COMMUTER), 'describe-clusters'), /AccessDeniedException/)

  const created = async (stage: string): Promise<string> => {
    const { Cluster } = (await admin(...request, '--tag-list', `Key=stage,Value=${stage}`)) as {
      Cluster: { ClusterId: string }
    }
    return Cluster.ClusterId
  }
  const [production, trial] = [await created('production'), await created('test')]
  t.regex(
    await refusal(admin, 'delete-cluster', '--cluster-id', production),
    new RegExp(`on resource: arn:aws:cloudhsm:us-east-1:${ACCOUNT}:cluster/${production} with an explicit deny`),
  )
  t.regex(await refusal(admin, 'delete-cluster', '--cluster-id', trial), /^accepted/)
})

test('a request signed an hour ago is refused as expired', async (t) => {
  const instance = await startWithClients(t, { iam: file })
  const late = {
    url: instance.endpoint,
    region: 'us-east-1',
    service: 'cloudhsm',
    credentials: ADMIN,
    target: 'BaldrApiService.DescribeClusters',
    body: '{}',
    at: new Date(Date.now() - 3_600_000),
  }
  const answer = await fetch(instance.endpoint, { method: 'POST', headers: await signedHeaders(late), body: '{}' })
  t.regex(await answer.text(), /"Message":"Signature expired: /)
})

test('hsmlab up --iam creates the default cluster, exports no credentials, and reports a bad file', async (t) => {
  const home = await makeHome(t)
  await writeFile(home.file('bad.json'), '{"accounts":{"1":{}}}')
  const refused = await home.hsmlab('up', '--iam', home.file('bad.json'), '--port', '0')
  t.regex(refused.text, /bad\.json:1: accounts\.1: must be an account of 12 digits/)

  await writeFile(home.file('iam.json'), file)
  const { ready, env } = await up(t, home, '--iam', home.file('iam.json'))
  t.is(ready.clusters[0]?.state, 'ACTIVE')
  t.is(env['AWS_SECRET_ACCESS_KEY'], process.env['AWS_SECRET_ACCESS_KEY'])
})
