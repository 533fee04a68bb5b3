import test from 'ava'
import { CLUSTER, memoryRegion } from './support/memory-region.ts'
import { arnOfKey } from './support/neighbours.ts'

const NAMED = { ClusterIdentifier: 'sales' }
const WITHOUT_KEY = 'inaccessible-kms-key'

/** A running cluster under the key `mine`. */
const withCluster = async () => {
  const region = memoryRegion('redshift')
  const redshift = await region.open()
  await redshift.ask('CreateCluster', { ...CLUSTER, KmsKeyId: 'mine' })
  await redshift.until('sales', 'available')
  const snapshot = async (SnapshotIdentifier: string) => {
    await redshift.ask('CreateClusterSnapshot', { ...NAMED, SnapshotIdentifier })
    return redshift.untilSnapshot(SnapshotIdentifier, 'available')
  }
  return { ...region, ...redshift, snapshot }
}

test('the cluster key comes from KMS, with the context that AWS documents', async (t) => {
  const { kms, ask, until, close } = await withCluster()
  const via = 'redshift.amazonaws.com'
  t.deepEqual(
    kms.asked.slice(0, 4).map(({ operation, by, via: service }) => [operation, by, service]),
    [
      ['DescribeKey', 'alice', via],
      ['CreateGrant', 'alice', via],
      ['GenerateDataKey', 'alice', via],
      ['Decrypt', 'redshift.us-east-1.amazonaws.com', undefined],
    ],
  )
  t.deepEqual(kms.asked[2]?.input['EncryptionContext'], {
    'aws:redshift:arn': 'arn:aws:redshift:us-east-1:111122223333:cluster:sales',
    'aws:redshift:createtime': '20261223T0426Z',
  })
  await ask('DeleteCluster', { ...NAMED, SkipFinalClusterSnapshot: true })
  await until('sales', 'ClusterNotFound')
  t.is(kms.grants.size, 0)
  await close()
})

test('a cluster without a customer key is encrypted without calling KMS', async (t) => {
  const { open, files, kms } = memoryRegion('redshift')
  const { ask, until, close } = await open()
  await ask('CreateCluster', CLUSTER)
  await until('sales', 'available')
  await ask('RotateEncryptionKey', NAMED)
  await until('sales', 'available')
  await close()
  const again = await open()
  t.like(await again.until('sales', 'available'), { Encrypted: true, KmsKeyId: 'AWS_OWNED_KMS_KEY' })
  t.notDeepEqual([...files.values()], ['plain'])
  t.deepEqual(kms.asked, [])
  await again.close()
})

test('a rotation replaces the keys of a cluster and its snapshots, and all of them stay readable', async (t) => {
  const { ask, until, state, snapshot, files, killAndOpen } = await withCluster()
  await snapshot('first')
  const seals = async () => {
    const { instances, snapshots } = await state()
    return [instances[0]?.seal, snapshots[0]?.seal] as const
  }
  const [[cluster, first], blocks] = [await seals(), new Map(files)]
  t.like(await ask('RotateEncryptionKey', NAMED), { Cluster: { ClusterStatus: 'rotating-keys' } })
  await until('sales', 'available')
  const [newCluster, newFirst] = await seals()
  t.not(newCluster?.dataKey, cluster?.dataKey)
  t.is(newFirst?.dataKey, newCluster?.dataKey)
  t.not(newCluster?.tiers?.blockKey, cluster?.tiers?.blockKey, 'the cluster has a new database key')
  t.is(newFirst?.tiers?.blockKey, first?.tiers?.blockKey, 'the snapshot keeps its database key')
  t.deepEqual(files, blocks, 'no block is encrypted anew')

  const again = await killAndOpen()
  await again.until('sales', 'available')
  await again.ask('RestoreFromClusterSnapshot', { ClusterIdentifier: 'back', SnapshotIdentifier: 'first' })
  t.like(await again.until('back', 'available'), { KmsKeyId: arnOfKey('mine'), RestoreStatus: { Status: 'completed' } })
  await again.close()
})

test('a snapshot is listed and restored only if OwnerAccount names its account', async (t) => {
  const { ask, state, snapshot, close } = await withCluster()
  await snapshot('first')
  const [own, other] = [{ OwnerAccount: (await state()).snapshots[0]?.account ?? '' }, { OwnerAccount: '999999999999' }]
  const manual = { SnapshotType: 'manual' }
  t.like(await ask('DescribeClusterSnapshots', { ...manual, ...own }), {
    Snapshots: [{ SnapshotIdentifier: 'first', ...own }],
  })
  t.notRegex(JSON.stringify(await ask('DescribeClusterSnapshots', { ...manual, ...other })), /first|NotFound|Invalid/)
  const restore = { ClusterIdentifier: 'back', SnapshotIdentifier: 'first' }
  t.is(await ask('RestoreFromClusterSnapshot', { ...restore, ...other }), 'ClusterSnapshotNotFound')
  t.like(await ask('RestoreFromClusterSnapshot', { ...restore, ...own }), { Cluster: { ClusterIdentifier: 'back' } })
  await close()
})

test("a cluster's key can be changed, removed and added again, while its snapshots keep their keys", async (t) => {
  const { ask, until, snapshot, files, kms, close } = await withCluster()
  await snapshot('old')
  t.like(await ask('ModifyCluster', { ...NAMED, KmsKeyId: arnOfKey('mine') }), {
    Cluster: { ClusterStatus: 'available' },
  })
  t.like(await ask('ModifyCluster', { ...NAMED, Encrypted: true, KmsKeyId: 'other' }), {
    Cluster: { ClusterStatus: 'resizing' },
  })
  t.like(await until('sales', 'available'), { KmsKeyId: arnOfKey('other') })
  t.deepEqual([files.size, new Set(files.values()).size, kms.grants.size], [2, 2, 1])
  await ask('RotateEncryptionKey', NAMED)
  await until('sales', 'available')

  t.is(await ask('ModifyCluster', { ...NAMED, Encrypted: false, KmsKeyId: 'mine' }), 'InvalidParameterCombination')
  await ask('ModifyCluster', { ...NAMED, Encrypted: false })
  t.like(await until('sales', 'available'), { Encrypted: false, KmsKeyId: undefined })
  t.is(kms.grants.size, 0)
  t.is(await ask('RotateEncryptionKey', NAMED), 'UnsupportedOperation')
  await snapshot('plain')
  await ask('ModifyCluster', { ...NAMED, Encrypted: true })
  t.like(await until('sales', 'available'), { KmsKeyId: 'AWS_OWNED_KMS_KEY' })

  for (const name of ['old', 'plain']) {
    await ask('RestoreFromClusterSnapshot', { ClusterIdentifier: name, SnapshotIdentifier: name, KmsKeyId: 'third' })
    t.like(await until(name, 'available'), { KmsKeyId: arnOfKey('third') })
  }
  await close()
})

test('a failed migration leaves the cluster under its old key, and reports the cause', async (t) => {
  const { ask, until, failing, files, kms, close } = await withCluster()
  kms.disabled.add(arnOfKey('off'))
  t.is(await ask('ModifyCluster', { ...NAMED, KmsKeyId: 'off' }), 'InvalidParameterValue')
  failing.add('copy')
  await ask('ModifyCluster', { ...NAMED, KmsKeyId: 'other' })
  t.like(await until('sales', 'available'), {
    KmsKeyId: arnOfKey('mine'),
    ModifyStatus: 'Its encryption was not changed: no space left on the disk',
  })
  t.deepEqual([files.size, kms.grants.size], [1, 1])
  await close()
})

test('a cluster that loses its key is backed up, and recovers automatically when the key is usable again', async (t) => {
  const { ask, until, kms, running, forward, dueWork, close } = await withCluster()
  kms.disabled.add(arnOfKey('mine'))
  t.like(await until('sales', WITHOUT_KEY), { ClusterAvailabilityStatus: 'Unavailable' })
  t.is(running.size, 0)
  t.like(await ask('DescribeClusterSnapshots', { SnapshotType: 'automated' }), { Snapshots: [NAMED] })
  for (const operation of ['RotateEncryptionKey', 'RebootCluster', 'ResumeCluster'])
    t.is(await ask(operation, NAMED), 'InvalidClusterState')
  forward(13)
  t.deepEqual(await dueWork.run(), [])
  kms.disabled.clear()
  t.like(await until('sales', 'available'), { ModifyStatus: undefined })
  t.is(running.size, 1)
  await close()
})

test('a cluster survives if its key becomes usable just before the fourteenth day', async (t) => {
  const { until, kms, forward, dueWork, running, close } = await withCluster()
  kms.disabled.add(arnOfKey('mine'))
  await until('sales', WITHOUT_KEY)
  kms.disabled.clear()
  forward(14)
  await dueWork.run()
  await until('sales', 'available')
  t.is(running.size, 1)
  await close()
})

test('after fourteen days without its key a cluster is deleted, and a copy of its backup stays', async (t) => {
  const { ask, until, untilSnapshot, statusOf, state, kms, files, forward, dueWork, endingIn, close } =
    await withCluster()
  t.deepEqual(endingIn(99), [])
  kms.disabled.add(arnOfKey('mine'))
  await until('sales', WITHOUT_KEY)
  const backup = (await state()).snapshots[0]?.identifier ?? ''
  t.regex(backup, /^rs:sales-2026-12-23-\d\d-\d\d-\d\d$/)
  await untilSnapshot(backup, 'available')
  t.is(await ask('DeleteClusterSnapshot', { SnapshotIdentifier: backup }), 'InvalidClusterSnapshotState')
  await ask('CopyClusterSnapshot', { SourceSnapshotIdentifier: backup, TargetSnapshotIdentifier: 'kept' })
  await untilSnapshot('kept', 'available')
  t.deepEqual(endingIn(13), [])
  t.deepEqual(
    endingIn(14).map(({ kind, id }) => [kind, id.endsWith(kind === 'database' ? 'sales' : backup)]),
    [
      ['database', true],
      ['database-snapshot', true],
    ],
  )

  forward(14)
  t.deepEqual(await dueWork.run(), ['The Redshift cluster sales was without its KMS key for 14 days, and was deleted.'])
  t.is(await statusOf('sales'), 'ClusterNotFound')
  t.deepEqual([files.size, kms.grants.size], [1, 0])
  const restore = () => ask('RestoreFromClusterSnapshot', { ...NAMED, SnapshotIdentifier: 'kept' })
  t.is(await restore(), 'InvalidParameterValue')
  kms.disabled.clear()
  await restore()
  await until('sales', 'available')
  await close()
})
