import test from 'ava'
import { INSTANCE, memoryRegion } from './support/memory-region.ts'
import { arnOfKey } from './support/neighbours.ts'

const NAMED = { DBInstanceIdentifier: 'shop' }

test('a snapshot outlives its instance, and an encrypted copy of it can be restored', async (t) => {
  const { open, files } = memoryRegion('rds')
  const { ask, until, untilSnapshot, close } = await open()
  const complete = (name: string) => untilSnapshot(name, 'available')
  await ask('CreateDBInstance', INSTANCE)
  await until('shop', 'available')
  await ask('CreateDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'first' })
  t.like(await complete('first'), { Encrypted: false, DBInstanceIdentifier: 'shop' })
  await until('shop', 'available')
  t.is(await ask('CreateDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'first' }), 'DBSnapshotAlreadyExists')
  await ask('DeleteDBInstance', { ...NAMED, FinalDBSnapshotIdentifier: 'last' })
  await until('shop', 'DBInstanceNotFound')
  await complete('last')

  const copy = { SourceDBSnapshotIdentifier: 'first', TargetDBSnapshotIdentifier: 'locked', KmsKeyId: 'mine' }
  await ask('CopyDBSnapshot', copy)
  t.like(await complete('locked'), { Encrypted: true, KmsKeyId: arnOfKey('mine') })
  await ask('RestoreDBInstanceFromDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'locked' })
  await until('shop', 'available')
  t.is([...files.values()].filter((key) => key !== 'plain').length, 2)
  t.is(await ask('RestoreDBInstanceFromDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'none' }), 'DBSnapshotNotFound')

  for (const name of ['first', 'last', 'locked']) await ask('DeleteDBSnapshot', { DBSnapshotIdentifier: name })
  t.is(files.size, 1)
  await close()
})

test('an encrypted snapshot is copied to another Region under a key of that Region', async (t) => {
  const { open, kms } = memoryRegion('rds')
  const { ask, until, untilSnapshot, clientIn, close } = await open()
  await ask('CreateDBInstance', { ...INSTANCE, StorageEncrypted: true, KmsKeyId: 'mine' })
  await until('shop', 'available')
  await ask('CreateDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'first' })
  const { DBSnapshotArn } = await untilSnapshot('first', 'available')
  const there = clientIn({ region: 'eu-west-1' })
  const copy = { SourceDBSnapshotIdentifier: DBSnapshotArn, TargetDBSnapshotIdentifier: 'far' }
  t.is(await there.ask('CopyDBSnapshot', copy), 'InvalidParameterCombination')
  await there.ask('CopyDBSnapshot', { ...copy, KmsKeyId: 'theirs' })
  t.like(await there.untilSnapshot('far', 'available'), { KmsKeyId: arnOfKey('theirs', 'eu-west-1') })

  kms.disabled.add(arnOfKey('mine'))
  await there.ask('RestoreDBInstanceFromDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'far' })
  t.like(await there.until('shop', 'available'), { KmsKeyId: arnOfKey('theirs', 'eu-west-1') })
  await close()
})

test('a snapshot that is deleted while it is restored keeps its files until the restore has ended', async (t) => {
  const { open, files, hold } = memoryRegion('rds')
  const { ask, until, close } = await open()
  await ask('CreateDBInstance', INSTANCE)
  await until('shop', 'available')
  await ask('DeleteDBInstance', { ...NAMED, FinalDBSnapshotIdentifier: 'last' })
  await until('shop', 'DBInstanceNotFound')
  const letGo = hold('copy')
  await ask('RestoreDBInstanceFromDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'last' })
  t.like(await ask('DeleteDBSnapshot', { DBSnapshotIdentifier: 'last' }), { DBSnapshot: { Status: 'deleted' } })
  letGo()
  await until('shop', 'available')
  await close()
  t.is(files.size, 1)
})

test('an instance is kept if its final snapshot cannot be written', async (t) => {
  const { open, failing, running } = memoryRegion('rds')
  const { ask, until, untilSnapshot, close } = await open()
  await ask('CreateDBInstance', INSTANCE)
  await until('shop', 'available')
  failing.add('copy')
  await ask('DeleteDBInstance', { ...NAMED, FinalDBSnapshotIdentifier: 'last' })
  await untilSnapshot('last', 'failed')
  t.like(await until('shop', 'available'), {
    StatusInfos: [{ Message: 'It was not deleted, because its final snapshot could not be written.' }],
  })
  t.is(running.size, 1)
  t.is(
    await ask('RestoreDBInstanceFromDBSnapshot', { DBInstanceIdentifier: 'new', DBSnapshotIdentifier: 'last' }),
    'InvalidDBSnapshotState',
  )
  await close()
})

test('a subnet group needs two zones, and cannot be deleted while an instance uses it', async (t) => {
  const { ask, until, close } = await memoryRegion('rds').open()
  const group = { DBSubnetGroupName: 'two', DBSubnetGroupDescription: 'Two zones' }
  const make = (...SubnetIds: ReadonlyArray<string>) => ask('CreateDBSubnetGroup', { ...group, SubnetIds })
  t.is(await make('subnet-a1', 'subnet-a2'), 'DBSubnetGroupDoesNotCoverEnoughAZs')
  await make('subnet-a1', 'subnet-b1')
  t.is(await make('subnet-a1', 'subnet-b1'), 'DBSubnetGroupAlreadyExists')
  await ask('CreateDBInstance', { ...INSTANCE, DBSubnetGroupName: 'two' })
  await until('shop', 'available')
  t.is(await ask('DeleteDBSubnetGroup', group), 'InvalidDBSubnetGroupStateFault')
  await ask('DeleteDBInstance', { ...NAMED, SkipFinalSnapshot: true })
  await until('shop', 'DBInstanceNotFound')
  t.deepEqual(await ask('DeleteDBSubnetGroup', group), {})
  await close()
})

test('tags of an instance are added, replaced and removed', async (t) => {
  const { ask, close } = await memoryRegion('rds').open()
  await ask('CreateDBInstance', { ...INSTANCE, Tags: [{ Key: 'team', Value: 'shop' }] })
  const ResourceName = 'arn:aws:rds:us-east-1:111122223333:db:shop'
  const Tags = [
    { Key: 'team', Value: 'store' },
    { Key: 'stage', Value: 'test' },
  ]
  await ask('AddTagsToResource', { ResourceName, Tags })
  t.deepEqual(await ask('ListTagsForResource', { ResourceName }), { TagList: Tags })
  await ask('RemoveTagsFromResource', { ResourceName, TagKeys: ['team'] })
  t.deepEqual(await ask('ListTagsForResource', { ResourceName }), { TagList: Tags.slice(1) })
  t.is(await ask('AddTagsToResource', { ResourceName, Tags: [{ Key: 'aws:x', Value: '' }] }), 'InvalidParameterValue')
  t.is(await ask('ListTagsForResource', { ResourceName: `${ResourceName}s` }), 'DBInstanceNotFound')
  await close()
})
