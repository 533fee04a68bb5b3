import test from 'ava'
import { visitsOfEach } from '@hsmlab/aws-kit/testing'
import { attached, memoryEbs } from './support/memory-ebs.ts'

type Instances = Readonly<{ Instances: ReadonlyArray<Readonly<{ InstanceId: string; PrivateIpAddress: string }>> }>
type Tags = Readonly<{ Tags: ReadonlyArray<object>; NextToken?: string }>

const IMAGE = { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1 }
const TagSpecifications = [{ Tags: [{ Key: 'stage' }, { Key: 'owner' }] }]
const VOLUME = { AvailabilityZone: 'us-east-1a', Size: 1, TagSpecifications }

const visitsWith = async (count: number) => {
  const ebs = await memoryEbs().open(true)
  const { ask } = ebs
  const { VolumeId, InstanceId } = await attached(ebs)
  for (let n = 0; n < count; n += 1) {
    await ask('CreateVolume', { ...VOLUME, ClientToken: `token ${n}` })
    await ask('CreateSnapshot', { VolumeId })
    const { Instances } = await ask<Instances>('RunInstances', IMAGE)
    await ask('TerminateInstances', { InstanceIds: Instances.map((one) => one.InstanceId) })
  }
  const visits = await visitsOfEach({
    DescribeVolumes: () => ask('DescribeVolumes', { MaxResults: 5 }),
    'DescribeVolumes by id': () => ask('DescribeVolumes', { VolumeIds: [VolumeId] }),
    'DescribeVolumes by instance': () =>
      ask('DescribeVolumes', { Filters: [{ Name: 'attachment.instance-id', Values: [InstanceId] }] }),
    DescribeSnapshots: () => ask('DescribeSnapshots', { MaxResults: 5 }),
    'DescribeInstances by id': () => ask('DescribeInstances', { InstanceIds: [InstanceId] }),
    DescribeTags: () => ask('DescribeTags', { MaxResults: 5 }),
    'CreateVolume and AttachVolume': () => attached(ebs, { ClientToken: 'new' }),
    RunInstances: () => ask('RunInstances', { ...IMAGE, ClientToken: 'new' }),
    TerminateInstances: () => ask('TerminateInstances', { InstanceIds: [InstanceId] }),
  })
  await ebs.close()
  return visits
}

test.serial(
  'operations read the same number of entries with ten times as many volumes, snapshots and instances',
  async (t) => {
    t.deepEqual(await visitsWith(100), await visitsWith(10))
  },
)

test.serial('an instance gets the highest free address, including a released address', async (t) => {
  const { ask, close } = await memoryEbs().open(true)
  const run = async (count: number) => (await ask<Instances>('RunInstances', { ...IMAGE, MaxCount: count })).Instances
  const [first] = await run(2)
  await ask('TerminateInstances', { InstanceIds: [first?.InstanceId] })
  t.deepEqual(
    (await run(2)).map((one) => one.PrivateIpAddress),
    ['10.0.0.14', '10.0.0.12'],
  )
  t.is(await ask<unknown>('RunInstances', { ...IMAGE, MaxCount: 9 }), 'InsufficientFreeAddressesInSubnet')
  await close()
})

test.serial('a page of tags may end between two tags of a volume', async (t) => {
  const { ask, close } = await memoryEbs().open(true)
  for (let n = 0; n < 4; n += 1) await ask('CreateVolume', VOLUME)
  const first = await ask<Tags>('DescribeTags', { MaxResults: 5 })
  const second = await ask<Tags>('DescribeTags', { MaxResults: 5, NextToken: first.NextToken })
  const texts = ({ Tags: tags }: Tags) => tags.map((tag) => JSON.stringify(tag))
  t.deepEqual([...texts(first), ...texts(second)], texts(await ask<Tags>('DescribeTags', {})).sort())
  t.is(second.Tags.length, 3)
  await close()
})

test.serial('tags are listed even if their keys contain unpaired surrogates', async (t) => {
  const { ask, close } = await memoryEbs().open(true)
  await ask('CreateVolume', { ...VOLUME, TagSpecifications: [{ Tags: [{ Key: '\ud800' }, { Key: '\ud801' }] }] })
  t.is((await ask<Tags>('DescribeTags', { MaxResults: 5 })).Tags.length, 2)
  await close()
})
