import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { attached, memoryEbs } from './support/memory-ebs.ts'

const KEY = 'arn:aws:kms:us-east-1:111122223333:key/11111111-2222-3333-4444-555555555555'
const text = Uint8Array.of(1, 2, 3)

test('an attached volume works without its KMS key, even after a restart, until it is detached', async (t) => {
  const world = memoryEbs()
  const first = await world.open(true)
  const { VolumeId, InstanceId } = await attached(first, { Encrypted: true, KmsKeyId: KEY })
  t.deepEqual(world.asked, [
    'alice GenerateDataKeyWithoutPlaintext',
    'alice CreateGrant',
    'aws:ec2-infrastructure Decrypt',
  ])
  world.setKey(false)
  await first.volumes.write(VolumeId, 0, text)
  await first.close()

  const second = await world.open(false)
  t.deepEqual(await second.volumes.read(VolumeId, 0, 3), E.right(text))
  t.is(world.files.kept.size, 2, 'a block, and the key that the host has')
  await second.ask('DetachVolume', { VolumeId, InstanceId })
  t.is(world.files.kept.size, 1)
  t.is(
    await second.ask<unknown>('AttachVolume', { VolumeId, InstanceId, Device: '/dev/sdf' }),
    'CustomerKeyHasBeenRevoked',
  )
  world.setKey(true)
  await second.ask('AttachVolume', { VolumeId, InstanceId, Device: '/dev/sdf' })
  t.deepEqual(await second.volumes.read(VolumeId, 0, 3), E.right(text))
  await second.close()
})

test('an instance whose volume key is disabled cannot start until the key is enabled', async (t) => {
  const world = memoryEbs()
  const ebs = await world.open(true)
  const { VolumeId, InstanceId } = await attached(ebs, { Encrypted: true, KmsKeyId: KEY })
  const InstanceIds = [InstanceId]
  type Described = Readonly<{
    Reservations: ReadonlyArray<
      Readonly<{ Instances: ReadonlyArray<Readonly<{ State: object; StateReason?: object }>> }>
    >
  }>
  const described = async () =>
    (await ebs.ask<Described>('DescribeInstances', { InstanceIds })).Reservations[0]?.Instances[0]
  await ebs.ask('StopInstances', { InstanceIds })
  t.true(E.isLeft(await ebs.volumes.read(VolumeId, 0, 1)))
  t.is(world.files.kept.size, 0, 'its host has forgotten the key')

  world.setKey(false)
  await ebs.ask('StartInstances', { InstanceIds })
  t.like(await described(), { State: { Name: 'stopped' }, StateReason: { Code: 'Client.InvalidKMSKey.InvalidState' } })
  world.setKey(true)
  await ebs.ask('StartInstances', { InstanceIds })
  t.like(await described(), { State: { Name: 'running' } })
  t.true(E.isRight(await ebs.volumes.read(VolumeId, 0, 1)))
  await ebs.close()
})

test('CreateVolume with a key that KMS refuses succeeds, but the volume never appears', async (t) => {
  const world = memoryEbs()
  const ebs = await world.open(true)
  world.setKey(false)
  const wanted = { AvailabilityZone: 'us-east-1a', Size: 1, Encrypted: true, KmsKeyId: KEY }
  const created = await ebs.ask<Readonly<{ VolumeId: string; State: string }>>('CreateVolume', wanted)
  t.is(created.State, 'creating')
  t.is(await ebs.ask<unknown>('DescribeVolumes', { VolumeIds: [created.VolumeId] }), 'InvalidVolume.NotFound')
  await ebs.close()
})
