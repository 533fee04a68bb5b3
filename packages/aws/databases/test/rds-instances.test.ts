import test from 'ava'
import { INSTANCE, memoryRegion } from './support/memory-region.ts'
import { arnOfKey } from './support/neighbours.ts'

const ENCRYPTED = { ...INSTANCE, StorageEncrypted: true, KmsKeyId: 'mine' }
const NAMED = { DBInstanceIdentifier: 'shop' }
const RECOVERABLE = 'inaccessible-encryption-credentials-recoverable'

const WRONG: ReadonlyArray<readonly [string, Readonly<Record<string, unknown>>, string]> = [
  ['an unsupported engine', { Engine: 'oracle-ee' }, 'InvalidParameterValue'],
  ['an unsupported version', { EngineVersion: '12.1' }, 'InvalidParameterValue'],
  ['a name with two hyphens', { DBInstanceIdentifier: 'a--b' }, 'InvalidParameterValue'],
  ['an invalid instance class', { DBInstanceClass: 'large' }, 'InvalidParameterValue'],
  ['too little storage', { AllocatedStorage: 5 }, 'InvalidParameterValue'],
  ['a short password', { MasterUserPassword: 'short' }, 'InvalidParameterValue'],
  ['a password with @', { MasterUserPassword: 'pass@word' }, 'InvalidParameterValue'],
  ['a reserved user', { MasterUsername: 'rdsadmin' }, 'InvalidParameterValue'],
  ['a low port', { Port: 80 }, 'InvalidParameterValue'],
  [
    'encryption on a class that does not support it',
    { DBInstanceClass: 'db.t2.micro', StorageEncrypted: true },
    'InvalidParameterCombination',
  ],
  ['a key without encryption', { KmsKeyId: 'mine' }, 'InvalidParameterCombination'],
  ['TDE in an HSM', { TdeCredentialArn: 'arn:aws:cloudhsm:us-east-1:1:hapg-1' }, 'InvalidParameterCombination'],
  ['a subnet group that does not exist', { DBSubnetGroupName: 'none' }, 'DBSubnetGroupNotFoundFault'],
  ['a parameter group that does not exist', { DBParameterGroupName: 'mine' }, 'DBParameterGroupNotFound'],
]

for (const [name, changes, code] of WRONG) {
  test(`CreateDBInstance refuses ${name}`, async (t) => {
    const { ask, close } = await memoryRegion('rds').open()
    t.is(await ask('CreateDBInstance', { ...INSTANCE, ...changes }), code)
    t.is(await ask('DescribeDBInstances', NAMED), 'DBInstanceNotFound')
    await close()
  })
}

test('an instance is created, stopped, started, modified and deleted', async (t) => {
  const { open, files, running, verifiers } = memoryRegion('rds')
  const { ask, until, statusOf, close } = await open()
  await ask('CreateDBInstance', INSTANCE)
  t.is(await ask('CreateDBInstance', { ...INSTANCE, DBInstanceIdentifier: 'SHOP' }), 'DBInstanceAlreadyExists')
  await until('shop', 'available')
  t.deepEqual([...files.values()], ['plain'])

  t.is(await ask('StartDBInstance', NAMED), 'InvalidDBInstanceState')
  await ask('StopDBInstance', NAMED)
  await until('shop', 'stopped')
  t.is(running.size, 0)
  await ask('StartDBInstance', NAMED)
  await until('shop', 'available')

  await ask('ModifyDBInstance', { ...NAMED, MasterUserPassword: 'pass-word-2', NewDBInstanceIdentifier: 'store' })
  t.deepEqual(verifiers, ['verifier of pass-word-1', 'verifier of pass-word-2'])
  t.is(await statusOf('shop'), 'DBInstanceNotFound')
  t.is(
    await ask('ModifyDBInstance', { DBInstanceIdentifier: 'store', AllocatedStorage: 10 }),
    'InvalidParameterCombination',
  )

  const store = { DBInstanceIdentifier: 'store' }
  t.is(await ask('DeleteDBInstance', store), 'InvalidParameterCombination')
  await ask('DeleteDBInstance', { ...store, SkipFinalSnapshot: true })
  await until('store', 'DBInstanceNotFound')
  t.is(files.size, 0)
  await close()
})

test('an empty string, as Terraform sends it, counts as an omitted member', async (t) => {
  const { ask, until, close } = await memoryRegion('rds').open()
  t.is(await ask('CreateDBInstance', { ...INSTANCE, DBInstanceIdentifier: '' }), 'InvalidParameterValue')
  await ask('CreateDBInstance', { ...INSTANCE, DBName: '', KmsKeyId: '', DBSubnetGroupName: '' })
  t.like(await until('shop', 'available'), { DBName: undefined, StorageEncrypted: false })
  await close()
})

test("KMS is called on the customer's behalf at creation, and as RDS afterwards", async (t) => {
  const { open, kms } = memoryRegion('rds')
  const { ask, until, close } = await open()
  await ask('CreateDBInstance', ENCRYPTED)
  await until('shop', 'available')
  const [rds, alice] = ['rds.us-east-1.amazonaws.com', 'alice']
  t.deepEqual(
    kms.asked.slice(0, 4).map(({ operation, by, via }) => [operation, by, via]),
    [
      ['DescribeKey', alice, 'rds.amazonaws.com'],
      ['CreateGrant', alice, 'rds.amazonaws.com'],
      ['GenerateDataKeyWithoutPlaintext', rds, undefined],
      ['Decrypt', rds, undefined],
    ],
  )
  const context = kms.asked[2]?.input['EncryptionContext'] as Readonly<Record<string, string>>
  t.regex(context['aws:rds:db-id'] ?? '', /^db-[A-Z2-7]{26}$/)
  t.regex(context['aws:ebs:id'] ?? '', /^vol-[0-9a-f]{17}$/)
  t.is(kms.grants.size, 1)
  await ask('DeleteDBInstance', { ...NAMED, SkipFinalSnapshot: true })
  await until('shop', 'DBInstanceNotFound')
  t.is(kms.grants.size, 0)
  await close()
})

test('without its key a database is recoverable for seven days', async (t) => {
  const { open, kms, running, forward } = memoryRegion('rds')
  const { ask, until, statusOf, close, dueWork } = await open()
  await ask('CreateDBInstance', ENCRYPTED)
  await until('shop', 'available')

  kms.disabled.add(arnOfKey('mine'))
  t.like(await until('shop', RECOVERABLE), {
    StatusInfos: [{ Message: `The KMS key ${arnOfKey('mine')} cannot be used: ${arnOfKey('mine')} is disabled.` }],
  })
  t.is(running.size, 0)
  t.is(await ask('StartDBInstance', NAMED), 'KMSKeyNotAccessibleFault')
  kms.disabled.clear()
  forward(6)
  t.deepEqual(await dueWork.run(), [])
  await ask('StartDBInstance', NAMED)
  await until('shop', 'available')

  kms.disabled.add(arnOfKey('mine'))
  await until('shop', RECOVERABLE)
  forward(7)
  t.deepEqual(await dueWork.run(), [
    'The DB instance shop was without its KMS key for 7 days, and can no longer be started.',
  ])
  kms.disabled.clear()
  t.is(await statusOf('shop'), 'inaccessible-encryption-credentials')
  t.is(await ask('StartDBInstance', NAMED), 'InvalidDBInstanceState')
  await close()
})

test('a database without backups keeps running without its key', async (t) => {
  const { open, kms, running, tick } = memoryRegion('rds')
  const { ask, until, statusOf, close } = await open()
  await ask('CreateDBInstance', { ...ENCRYPTED, BackupRetentionPeriod: 0 })
  await until('shop', 'available')
  kms.disabled.add(arnOfKey('mine'))
  for (let ticks = 0; ticks < 5; ticks += 1) await tick()
  t.is(await statusOf('shop'), 'available')
  t.is(running.size, 1)
  await close()
})

test('a restart of hsmlab starts the databases that were running, but not stopped databases', async (t) => {
  const { open, running, tick } = memoryRegion('rds')
  const first = await open()
  for (const name of ['shop', 'archive']) {
    await first.ask('CreateDBInstance', { ...ENCRYPTED, DBInstanceIdentifier: name })
    await first.until(name, 'available')
  }
  await first.ask('StopDBInstance', { DBInstanceIdentifier: 'archive' })
  await first.until('archive', 'stopped')
  await first.close()
  t.is(running.size, 0)
  const second = await open()
  await second.until('shop', 'available')
  t.is(await second.statusOf('archive'), 'stopped')
  t.is(running.size, 1)
  // A crashed server is restarted too.
  await [...running.values()][0]?.kill()
  t.is(running.size, 0)
  for (let tries = 0; running.size === 0 && tries < 50; tries += 1) await tick()
  t.is(running.size, 1)
  await second.close()
})

test('instances get distinct addresses, even if they are created concurrently or are stopped', async (t) => {
  const { open } = memoryRegion('rds')
  const { ask, until, close } = await open()
  const make = (name: string) => ask('CreateDBInstance', { ...INSTANCE, DBInstanceIdentifier: name })
  await Promise.all([make('one'), make('two')])
  await until('one', 'available')
  await until('two', 'available')
  await ask('StopDBInstance', { DBInstanceIdentifier: 'one' })
  await until('one', 'stopped')
  await make('three')
  await until('three', 'available')
  const { DBInstances } = (await ask('DescribeDBInstances')) as Readonly<{
    DBInstances: ReadonlyArray<Readonly<{ Endpoint: Readonly<{ Address: string }> }>>
  }>
  t.is(new Set(DBInstances.map(({ Endpoint }) => Endpoint.Address)).size, 3)
  await close()
})

test('a deleted instance is listed until its files and its grant are removed', async (t) => {
  const { open, files, kms, hold, tick } = memoryRegion('rds')
  const { ask, until, statusOf, close } = await open()
  await ask('CreateDBInstance', ENCRYPTED)
  await until('shop', 'available')
  const letGo = hold('remove')
  await ask('DeleteDBInstance', { ...NAMED, SkipFinalSnapshot: true })
  await tick()
  t.is(await statusOf('shop'), 'deleting')
  t.is(await ask('DeleteDBInstance', { ...NAMED, SkipFinalSnapshot: true }), 'InvalidDBInstanceState')
  letGo()
  await until('shop', 'DBInstanceNotFound')
  t.deepEqual([files.size, kms.grants.size], [0, 0])
  await close()
})

test('one of two concurrent starts is refused', async (t) => {
  const { open, running } = memoryRegion('rds')
  const { ask, until, close } = await open()
  await ask('CreateDBInstance', ENCRYPTED)
  await until('shop', 'available')
  await ask('StopDBInstance', NAMED)
  await until('shop', 'stopped')
  const answers = await Promise.all([ask('StartDBInstance', NAMED), ask('StartDBInstance', NAMED)])
  t.deepEqual(
    answers.filter((answer) => typeof answer === 'string'),
    ['InvalidDBInstanceState'],
  )
  await until('shop', 'available')
  t.is(running.size, 1)
  await close()
})

test('an instance that cannot be created or started reports the cause', async (t) => {
  const { open, failing } = memoryRegion('rds')
  const { ask, until, close } = await open()
  await ask('CreateDBInstance', INSTANCE)
  await until('shop', 'available')
  failing.add('make').add('start')
  await ask('CreateDBInstance', { ...INSTANCE, DBInstanceIdentifier: 'other' })
  t.like(await until('other', 'failed'), { StatusInfos: [{ Message: 'no space left on the disk' }] })
  await ask('RebootDBInstance', NAMED)
  t.like(await until('shop', 'stopped'), { StatusInfos: [{ Message: 'the port is taken' }] })
  failing.clear()
  await ask('StartDBInstance', NAMED)
  t.is((await until('shop', 'available'))['StatusInfos'], undefined)
  await close()
})

test('other accounts and Regions do not find an instance or a snapshot, not even by its ARN', async (t) => {
  const { ask, until, untilSnapshot, clientIn, close } = await memoryRegion('rds').open()
  await ask('CreateDBInstance', INSTANCE)
  const { DBInstanceArn: arn } = await until('shop', 'available')
  await ask('CreateDBSnapshot', { ...NAMED, DBSnapshotIdentifier: 'first' })
  const { DBSnapshotArn: snapshot } = await untilSnapshot('first', 'available')
  const stranger = clientIn({ account: '444455556666' })
  for (const other of [stranger, clientIn({ region: 'eu-west-1' })]) {
    t.is(
      await other.ask('DeleteDBInstance', { DBInstanceIdentifier: arn, SkipFinalSnapshot: true }),
      'DBInstanceNotFound',
    )
    t.is(await other.ask('ListTagsForResource', { ResourceName: arn }), 'DBInstanceNotFound')
    t.is(
      await other.ask('RestoreDBInstanceFromDBSnapshot', { ...NAMED, DBSnapshotIdentifier: snapshot }),
      'DBSnapshotNotFound',
    )
  }
  const copy = { SourceDBSnapshotIdentifier: snapshot, TargetDBSnapshotIdentifier: 'mine' }
  t.is(await stranger.ask('CopyDBSnapshot', copy), 'DBSnapshotNotFound')
  await close()
})

test('DescribeDBInstances paginates, and refuses an invalid marker', async (t) => {
  const { ask, close } = await memoryRegion('rds').open()
  for (let number = 10; number < 31; number += 1)
    await ask('CreateDBInstance', { ...INSTANCE, DBInstanceIdentifier: `db${number}` })
  const first = (await ask('DescribeDBInstances', { MaxRecords: 20 })) as Readonly<{
    DBInstances: unknown[]
    Marker: string
  }>
  t.is(first.DBInstances.length, 20)
  t.like(await ask('DescribeDBInstances', { Marker: first.Marker }), {
    DBInstances: [{ DBInstanceIdentifier: 'db30' }],
    Marker: undefined,
  })
  t.is(await ask('DescribeDBInstances', { Marker: 'garbage' }), 'InvalidParameterValue')
  t.is(await ask('DescribeDBInstances', { Filters: [{ Name: 'constructor', Values: [] }] }), 'InvalidParameterValue')
  await close()
})
