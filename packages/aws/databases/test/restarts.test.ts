import test from 'ava'
import { CLUSTER, INSTANCE, memoryRegion } from './support/memory-region.ts'
import { arnOfKey } from './support/neighbours.ts'

/** Acknowledged work is completed after kill -9, and after a full disk. */

const NAMED = { DBInstanceIdentifier: 'shop' }
const ENCRYPTED = { ...INSTANCE, StorageEncrypted: true, KmsKeyId: 'mine' }

const withInstance = async () => {
  const region = memoryRegion('rds')
  const rds = await region.open()
  await rds.ask('CreateDBInstance', ENCRYPTED)
  await rds.until('shop', 'available')
  return { ...region, ...rds }
}

test('a creation resumes after kill -9, and the log does not contain the password', async (t) => {
  const { open, hold, killAndOpen, verifiers } = memoryRegion('rds')
  hold('make')
  await (await open()).ask('CreateDBInstance', ENCRYPTED)
  const { until, state, close } = await killAndOpen()
  await until('shop', 'available')
  t.deepEqual(verifiers, ['verifier of pass-word-1'])
  const origin = (await state()).instances[0]?.origin
  t.false(
    origin === undefined || !('verifier' in origin) || Buffer.from(origin.verifier, 'base64').includes('pass-word-1'),
  )
  await close()
})

test('a stop and a start resume after kill -9', async (t) => {
  const { ask, hold, killAndOpen, running } = await withInstance()
  hold('stop')
  await ask('StopDBInstance', NAMED)
  const second = await killAndOpen()
  t.is(await second.statusOf('shop'), 'stopped')
  hold('start')
  await second.ask('StartDBInstance', NAMED)
  await second.until('shop', 'starting')
  const third = await killAndOpen()
  await third.until('shop', 'available')
  t.is(running.size, 1)
  await third.close()
})

test('a deletion with a final snapshot and a restore of that snapshot resume after kill -9', async (t) => {
  const { ask, hold, killAndOpen, files, kms, tick } = await withInstance()
  hold('copy')
  await ask('DeleteDBInstance', { ...NAMED, FinalDBSnapshotIdentifier: 'last' })
  await tick()
  const second = await killAndOpen()
  await second.until('shop', 'DBInstanceNotFound')
  t.deepEqual([files.size, kms.grants.size], [1, 0])
  hold('copy')
  await second.ask('RestoreDBInstanceFromDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'last' })
  await tick()
  const third = await killAndOpen()
  t.like(await third.until('shop', 'available'), { KmsKeyId: arnOfKey('mine') })
  await third.close()
})

test('a snapshot resumes after kill -9, but an interrupted snapshot copy fails', async (t) => {
  const { ask, hold, killAndOpen, files, tick } = await withInstance()
  hold('copy')
  await ask('CreateDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'first' })
  await tick()
  const second = await killAndOpen()
  await second.untilSnapshot('first', 'available')
  await second.until('shop', 'available')
  hold('copy')
  await second.ask('CopyDBSnapshot', {
    SourceDBSnapshotIdentifier: 'first',
    TargetDBSnapshotIdentifier: 'copy',
    KmsKeyId: 'other',
  })
  await tick()
  const third = await killAndOpen()
  await third.untilSnapshot('copy', 'failed')
  t.like(await third.ask('DeleteDBSnapshot', { DBSnapshotIdentifier: 'copy' }), { DBSnapshot: { Status: 'deleted' } })
  t.is(files.size, 2)
  await third.close()
})

test("a cluster's migration to a new key resumes after kill -9", async (t) => {
  const { open, hold, killAndOpen, files, kms, tick } = memoryRegion('redshift')
  const first = await open()
  await first.ask('CreateCluster', { ...CLUSTER, KmsKeyId: 'mine' })
  await first.until('sales', 'available')
  hold('copy')
  await first.ask('ModifyCluster', { ClusterIdentifier: 'sales', KmsKeyId: 'other' })
  await tick()
  t.is(
    await first.ask('DeleteCluster', { ClusterIdentifier: 'sales', SkipFinalClusterSnapshot: true }),
    'InvalidClusterState',
  )
  const { until, close } = await killAndOpen()
  t.like(await until('sales', 'available'), { KmsKeyId: arnOfKey('other') })
  t.deepEqual([files.size, kms.grants.size], [1, 1])
  await close()
})

test('a deletion that a full disk interrupted completes when the disk has space again', async (t) => {
  const { ask, until, statusOf, hold, fillDisk, tick, files, close } = await withInstance()
  const letGo = hold('remove')
  await ask('DeleteDBInstance', { ...NAMED, SkipFinalSnapshot: true })
  fillDisk(true)
  letGo()
  await tick()
  await tick()
  t.not(await statusOf('shop'), 'DBInstanceNotFound')
  fillDisk(false)
  await until('shop', 'DBInstanceNotFound')
  t.is(files.size, 0)
  await close()
})
