import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { awsError } from '@hsmlab/aws-front'
import { memoryEbs, STUB_NETWORK } from './support/memory-ebs.ts'
import { memoryEc2 } from './support/memory-ec2.ts'

const LAUNCH = { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1 }

test('RunInstances fails if IAM cannot look up the instance profile', async (t) => {
  const { ec2 } = await memoryEc2(t)
  t.regex(
    await ec2.refusal('RunInstances', { ...LAUNCH, IamInstanceProfile: { Name: 'iam-is-down' } }),
    /^ServiceUnavailable/,
  )
  t.is(await ec2.refusal('RunInstances', { ...LAUNCH, IamInstanceProfile: { Name: 'client' } }), 'accepted')
})

for (const failing of ['DescribeVpcs', 'DescribeSecurityGroups']) {
  test(`DeleteSecurityGroup by name fails if ${failing} fails, because the group may be in use`, async (t) => {
    const rows = {
      ...STUB_NETWORK.rows,
      DescribeVpcs: { run: () => E.right({ Vpcs: [{ VpcId: 'vpc-1' }] }) },
      DeleteSecurityGroup: { run: () => E.right({ Return: true }) },
      [failing]: { run: () => E.left(awsError('ServiceUnavailableException', 'The controller is unreachable.', 503)) },
    }
    const ebs = await memoryEbs(false, { ...STUB_NETWORK, rows }).open(true)
    t.teardown(ebs.close)
    t.is(await ebs.ask<unknown>('DeleteSecurityGroup', { GroupName: 'clients' }), 'ServiceUnavailableException')
  })
}
