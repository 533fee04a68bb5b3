import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { bucketWith, s3At } from '../s3/sdk.ts'
import { until } from '../support/until.ts'
import { type PermanentInstance, up } from '../support/instance.ts'
import { callJson, callQuery, deliveryPolicy, history } from './calls.ts'

export const KINDS = [
  {
    event: 'CreateKey',
    id: /(?<=:key\/)[\da-f-]{36}/g,
    make: (at: string) => callJson(at, 'kms', 'CreateKey'),
    list: async (at: string) => JSON.stringify(await callJson(at, 'kms', 'ListKeys', { Limit: 1000 })),
  },
  {
    event: 'CreateBucket',
    id: /b-[\da-f-]{36}/g,
    make: (at: string) => bucketWith(s3At(at)),
    list: async (at: string) => JSON.stringify(await s3At(at).listBuckets()),
  },
  {
    event: 'CreateVolume',
    id: /vol-[\da-f]{17}/g,
    make: (at: string) => callQuery(at, 'ec2', { Action: 'CreateVolume', AvailabilityZone: 'us-east-1a', Size: '1' }),
    list: (at: string) => callQuery(at, 'ec2', { Action: 'DescribeVolumes' }),
  },
  {
    event: 'CreateRouteTable',
    id: /rtb-[\da-f]{17}/g,
    make: (at: string) => callQuery(at, 'ec2', { Action: 'CreateRouteTable', VpcId: 'vpc-000000000000487d0' }),
    list: (at: string) => callQuery(at, 'ec2', { Action: 'DescribeRouteTables' }),
  },
]

/** Rolls the history back to before the last change in each log. This simulates a crash between each change and its CloudTrail event. */
export const recoversEachLog = async (
  t: ExecutionContext,
  home: PermanentInstance,
  options: ReadonlyArray<string>,
): Promise<void> => {
  const at = home.ready.endpoint
  const bucket = await bucketWith(s3At(at))
  await s3At(at).putBucketPolicy({ Bucket: bucket, Policy: deliveryPolicy(bucket) })
  await home.stop()
  const [events, copy] = [join(home.data, 'cloudtrail-events'), home.file('copy')]
  await cp(events, copy, { recursive: true })

  const second = await up(t, home, ...options)
  const { endpoint } = second.ready
  const [vpc = ''] =
    /vpc-[\da-f]{17}/.exec(await callQuery(endpoint, 'ec2', { Action: 'CreateVpc', CidrBlock: '10.7.0.0/16' })) ?? []
  const { KeyMetadata: key } = await callJson<{ KeyMetadata: { Arn: string } }>(endpoint, 'kms', 'CreateKey')
  await callJson(endpoint, 'cloudtrail', 'CreateTrail', { Name: 'one', S3BucketName: bucket })
  await Promise.all(KINDS.slice(1, 3).map(({ make }) => make(endpoint)))
  const subnets = [1, 2].map((zone) => [`SubnetIds.SubnetIdentifier.${zone}`, `subnet-000000000000487d${zone}`])
  const group = { DBSubnetGroupName: 'one', DBSubnetGroupDescription: 'one', ...Object.fromEntries(subnets) }
  await callQuery(endpoint, 'rds', { Action: 'CreateDBSubnetGroup', Version: '2014-10-31', ...group })
  await second.stop()
  await rm(events, { recursive: true })
  await cp(copy, events, { recursive: true })

  const WANTED = ['CreateBucket', 'CreateDBSubnetGroup', 'CreateKey', 'CreateTrail', 'CreateVolume', 'CreateVpc']
  for (const start of ['first', 'second']) {
    const instance = await up(t, home, ...options)
    const recovered = await until(
      async () =>
        (await history(instance.ready.endpoint)).filter((record) => record.additionalEventData?.['hsmlabRecovered']),
      ({ length }) => length >= WANTED.length,
    )
    t.deepEqual(recovered.map(({ eventName }) => eventName).sort(), WANTED, `at the ${start} start`)
    t.true(JSON.stringify(recovered).includes(vpc))
    const LookupAttributes = [{ AttributeKey: 'ResourceName', AttributeValue: key.Arn }]
    t.like(await history(instance.ready.endpoint, { LookupAttributes }), [
      { eventName: 'CreateKey', userIdentity: { type: 'Root' }, responseElements: { keyMetadata: { arn: key.Arn } } },
    ])
    t.is((await home.status()).callsLost?.length, 1)
    await instance.stop()
  }
}
