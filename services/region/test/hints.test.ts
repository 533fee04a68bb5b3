import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { memoryCloudhsm } from '@hsmlab/aws-cloudhsm/testing'
import { type Input, serviceCaller } from '@hsmlab/aws-front'
import { ACCOUNT, hintedCall } from '@hsmlab/aws-front/testing'
import { controllerSide } from '../src/index.ts'

test('CreateCluster succeeds after the hinted command for a missing subnet', async (t) => {
  const { controller, env, close } = await memoryCloudhsm()
  t.teardown(close)
  const { services } = controllerSide({ controller: controller(), random: env.random })
  const caller = serviceCaller('test', { accountRegion: { account: ACCOUNT, region: 'us-east-1' }, sourceArn: '' })
  /** Returns the output, or the reason of the refusal. */
  const call = async <Result>(operation: string, input: Input): Promise<Result> => {
    const outcome = await services
      .find(({ rows }) => operation in rows)
      ?.rows[operation]?.run(input, { caller, requestId: 'r' })
    return (outcome && (E.isLeft(outcome) ? outcome.left.reason : outcome.right)) as Result
  }
  const create = (id: string) =>
    call<{ cure?: string }>('CreateCluster', { HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds: [id] })
  type Subnet = Readonly<{ SubnetId: string; VpcId: string; CidrBlock: string }>

  t.regex((await create('subnet-00000000')).cure ?? '', /^Use one of: subnet-\w+ \(us-east-1a\)/)
  const { Subnets } = await call<{ Subnets: Subnet[] }>('DescribeSubnets', {})
  for (const { SubnetId } of Subnets) await call('DeleteSubnet', { SubnetId })
  const { cure = '' } = await create('subnet-00000000')
  const { VpcId = '', CidrBlock = '' } = Subnets[0] ?? {}
  const { operation, input } = hintedCall(cure.replace('VPC', VpcId).replace('CIDR', CidrBlock))
  const created = await call<{ Subnet: Subnet }>(operation, input)
  t.like(await create(created.Subnet.SubnetId), { Cluster: { State: 'CREATE_IN_PROGRESS' } })
})
