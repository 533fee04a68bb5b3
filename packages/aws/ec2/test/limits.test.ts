import test from 'ava'
import { attached, memoryEbs } from './support/memory-ebs.ts'

const INVALID = 'InvalidParameterValue'
const COMBINATION = 'InvalidParameterCombination'

const VOLUMES = [
  [{ Size: 0 }, INVALID],
  [{ Size: 16_385 }, INVALID],
  [{ Size: 65_536, VolumeType: 'gp3' }, 'creating'],
  [{ Size: 65_537, VolumeType: 'gp3' }, INVALID],
  [{ Size: 3, VolumeType: 'io1', Iops: 100 }, INVALID],
  [{ Size: 4, VolumeType: 'io1' }, 'MissingParameter'],
  [{ Size: 4, VolumeType: 'io1', Iops: 201 }, INVALID],
  [{ Size: 4, VolumeType: 'io1', Iops: 200, MultiAttachEnabled: true }, 'creating'],
  [{ Size: 4, MultiAttachEnabled: true }, COMBINATION],
  [{ Size: 4, Iops: 3000 }, COMBINATION],
  [{ Size: 4, Throughput: 125 }, COMBINATION],
  [{ Size: 4, VolumeType: 'gp3', Throughput: 2001 }, INVALID],
  [{ Size: 124, VolumeType: 'st1' }, INVALID],
  [{ Size: 4, KmsKeyId: 'alias/mine' }, 'InvalidParameterDependency'],
  [{}, 'MissingParameter'],
  [{ SnapshotId: 'snap-12345678' }, 'InvalidSnapshot.NotFound'],
  [{ Size: 1, AvailabilityZone: 'us-east-1x' }, 'InvalidZone.NotFound'],
  [{ Size: 1, AvailabilityZone: undefined }, 'MissingParameter'],
] as const

test('CreateVolume enforces the limits of each volume type', async (t) => {
  const ebs = await memoryEbs().open(true)
  for (const [wanted, expected] of VOLUMES) {
    const created = await ebs.ask<string | Readonly<{ State: string }>>('CreateVolume', {
      AvailabilityZone: 'us-east-1a',
      ...wanted,
    })
    t.is(typeof created === 'string' ? created : created.State, expected, JSON.stringify(wanted))
  }
  await ebs.close()
})

test('a volume is attached once, to a free device of an instance in its zone', async (t) => {
  const ebs = await memoryEbs().open(true)
  const { VolumeId, InstanceId } = await attached(ebs)
  const volume = async (AvailabilityZone: string): Promise<string> =>
    (await ebs.ask<Readonly<{ VolumeId: string }>>('CreateVolume', { AvailabilityZone, Size: 1 })).VolumeId
  const [other, elsewhere] = [await volume('us-east-1a'), await volume('us-east-1b')]
  const attach = (id: string, Device: string) => ebs.ask<unknown>('AttachVolume', { VolumeId: id, InstanceId, Device })
  t.is(await attach(VolumeId, '/dev/sdg'), 'VolumeInUse')
  t.is(await attach(other, '/dev/sdf'), INVALID)
  t.is(await attach(other, 'floppy'), INVALID)
  t.is(await attach(elsewhere, '/dev/sdg'), 'InvalidVolume.ZoneMismatch')
  t.is(await attach('vol-12345678', '/dev/sdg'), 'InvalidVolume.NotFound')
  t.is(await ebs.ask<unknown>('DeleteVolume', { VolumeId }), 'VolumeInUse')
  t.is(await ebs.ask<unknown>('DetachVolume', { VolumeId: other }), 'IncorrectState')
  await ebs.close()
})

test('a repeated CreateVolume with the same client token creates one volume', async (t) => {
  const ebs = await memoryEbs().open(true)
  const create = (Size: number) =>
    ebs.ask<string | Readonly<{ VolumeId: string }>>('CreateVolume', {
      AvailabilityZone: 'us-east-1a',
      Size,
      ClientToken: 'once',
    })
  const [first, second] = await Promise.all([create(1), create(1)])
  t.is(typeof first === 'string' ? first : first.VolumeId, typeof second === 'string' ? second : second.VolumeId)
  t.is(await create(2), 'IdempotentParameterMismatch')
  await ebs.close()
})

test("an instance's volumes are created and deleted with it, and an invalid volume fails the launch", async (t) => {
  const world = memoryEbs()
  const ebs = await world.open(true)
  const run = (Ebs: object, DeviceName = '/dev/sdf') =>
    ebs.ask<string | Readonly<{ Instances: ReadonlyArray<Readonly<{ InstanceId: string }>> }>>('RunInstances', {
      ImageId: 'ami-12345678',
      MinCount: 1,
      MaxCount: 1,
      BlockDeviceMappings: [{ DeviceName, Ebs }],
    })
  const count = async () =>
    (await ebs.ask<Readonly<{ Volumes: ReadonlyArray<unknown> }>>('DescribeVolumes', {})).Volumes.length
  t.is(await run({ VolumeSize: 0 }), INVALID)
  t.is(await run({ VolumeSize: 1 }, 'floppy'), INVALID)
  const result = await run({ VolumeSize: 1, Encrypted: true })
  const InstanceIds = typeof result === 'string' ? [] : result.Instances.map(({ InstanceId }) => InstanceId)
  t.is(await count(), 2)
  await ebs.ask('TerminateInstances', { InstanceIds })
  t.is(await count(), 0)

  world.setKey(false)
  type Described = Readonly<{ Reservations: ReadonlyArray<Readonly<{ Instances: ReadonlyArray<object> }>> }>
  await run({ VolumeSize: 1, Encrypted: true })
  const { Reservations } = await ebs.ask<Described>('DescribeInstances', {})
  const wanted = { State: { Name: 'terminated' }, StateReason: { Code: 'Client.InvalidKMSKey.InvalidState' } }
  t.like(Reservations.at(-1)?.Instances[0], wanted)
  await ebs.close()
})

test('only strict mode refuses an instance whose key pair or profile does not exist', async (t) => {
  const run = async (strict: boolean, input: object): Promise<unknown> => {
    const ebs = await memoryEbs(strict).open(true)
    t.teardown(ebs.close)
    return ebs.ask('RunInstances', { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1, ...input })
  }
  const [key, profile] = [{ KeyName: 'elsewhere' }, { IamInstanceProfile: { Name: 'elsewhere' } }]
  t.like(await run(false, { ...key, ...profile }), {
    Instances: [{ ...key, IamInstanceProfile: { Arn: 'arn:aws:iam::111122223333:instance-profile/elsewhere' } }],
  })
  t.is(await run(true, key), 'InvalidKeyPair.NotFound')
  t.is(await run(true, profile), INVALID)
})
