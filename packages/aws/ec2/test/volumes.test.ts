import test from 'ava'
import { memoryEc2 } from './support/memory-ec2.ts'

test('one CreateTags request tags a volume and a VPC, and a filter finds the volume', async (t) => {
  const { ec2, newVolume } = await memoryEc2(t)
  const [tagged] = [await newVolume(), await newVolume()]
  const { Vpcs } = await ec2.call('DescribeVpcs', {})
  await ec2.call('CreateTags', {
    Resources: [tagged, Vpcs?.[0]?.VpcId ?? ''],
    Tags: [{ Key: 'team', Value: 'storage' }],
  })
  const { Tags = [] } = await ec2.call('DescribeTags', { Filters: [{ Name: 'key', Values: ['team'] }] })
  t.deepEqual(Tags.map(({ ResourceType = '' }) => ResourceType).toSorted(), ['volume', 'vpc'])
  const { Volumes = [] } = await ec2.call('DescribeVolumes', { Filters: [{ Name: 'tag:team', Values: ['stor*'] }] })
  t.deepEqual(
    Volumes.map(({ VolumeId }) => VolumeId),
    [tagged],
  )
})

test('the pages of DescribeVolumes contain every volume once', async (t) => {
  const { ec2, newVolume } = await memoryEc2(t)
  const created: string[] = []
  for (let count = 0; count < 6; count += 1) created.push(await newVolume())
  const first = await ec2.call('DescribeVolumes', { MaxResults: 5 })
  const second = await ec2.call('DescribeVolumes', { MaxResults: 5, NextToken: first.NextToken })
  const listed = [first, second].flatMap(({ Volumes = [] }) => Volumes.map(({ VolumeId = '' }) => VolumeId))
  t.deepEqual(listed.toSorted(), created.toSorted())
  t.is(second.NextToken, undefined)
})

test('ModifyVolume grows a volume, but does not shrink it', async (t) => {
  const { ec2, newVolume } = await memoryEc2(t)
  const VolumeId = await newVolume({ Size: 2 })
  t.regex(await ec2.refusal('ModifyVolume', { VolumeId, Size: 1 }), /cannot be smaller than existing size/)
  await ec2.call('ModifyVolume', { VolumeId, Size: 3, VolumeType: 'gp3' })
  t.like(await ec2.call('DescribeVolumesModifications', { VolumeIds: [VolumeId] }), {
    VolumesModifications: [{ OriginalSize: 2, TargetSize: 3, TargetVolumeType: 'gp3' }],
  })
})

test('a volume is not visible in another account', async (t) => {
  const { ec2For, newVolume } = await memoryEc2(t)
  const VolumeId = await newVolume()
  t.regex(await ec2For('444455556666').refusal('DeleteVolume', { VolumeId }), /^InvalidVolume\.NotFound/)
})

test('new volumes are encrypted only while encryption by default is enabled', async (t) => {
  const { ec2 } = await memoryEc2(t)
  const isEncrypted = async () =>
    (await ec2.call('CreateVolume', { AvailabilityZone: 'us-east-1a', Size: 1 })).Encrypted
  t.false(await isEncrypted())
  await ec2.call('EnableEbsEncryptionByDefault', {})
  t.true(await isEncrypted())
  await ec2.call('DisableEbsEncryptionByDefault', {})
  t.false(await isEncrypted())
})

test('a subnet cannot be deleted while an instance runs in it', async (t) => {
  const { ec2 } = await memoryEc2(t)
  const SubnetId = (await ec2.call('DescribeSubnets', {})).Subnets?.[0]?.SubnetId ?? ''
  await ec2.call('RunInstances', { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1, SubnetId })
  t.regex(await ec2.refusal('DeleteSubnet', { SubnetId }), /^DependencyViolation/)
})
