import test, { type ExecutionContext } from 'ava'
import { INSTANCE, memoryRegion } from './support/memory-region.ts'

const openRds = async (t: ExecutionContext) => {
  const rds = await memoryRegion('rds').open()
  t.teardown(rds.close)
  return rds
}

test('DescribeDBEngineVersions matches a major version, and lists no other engine', async (t) => {
  const { ask } = await openRds(t)
  t.like(await ask('DescribeDBEngineVersions', { EngineVersion: '17' }), {
    DBEngineVersions: [{ EngineVersion: '17.2', DBParameterGroupFamily: 'postgres17' }],
  })
  t.deepEqual(await ask('DescribeDBEngineVersions', { EngineVersion: '1' }), { DBEngineVersions: [] })
  t.deepEqual(await ask('DescribeDBEngineVersions', { Engine: 'mysql' }), { DBEngineVersions: [] })
})

test('DescribeOrderableDBInstanceOptions offers any requested class with gp2 and gp3 storage', async (t) => {
  const { ask } = await openRds(t)
  const DBInstanceClass = 'db.x2g.large'
  t.like(await ask('DescribeOrderableDBInstanceOptions', { Engine: 'postgres', DBInstanceClass }), {
    OrderableDBInstanceOptions: ['gp2', 'gp3'].map((StorageType) => ({ DBInstanceClass, StorageType })),
  })
})

test('DescribeDBInstances applies its filters, and refuses an unknown filter', async (t) => {
  const { ask, until } = await openRds(t)
  await ask('CreateDBInstance', INSTANCE)
  await until('shop', 'available')
  const filtered = (Name: string, value: string) => ask('DescribeDBInstances', { Filters: [{ Name, Values: [value] }] })
  t.like(await filtered('db-instance-id', 'shop'), { DBInstances: { length: 1 } })
  t.like(await filtered('engine', 'mysql'), { DBInstances: { length: 0 } })
  t.is(await filtered('colour', 'blue'), 'InvalidParameterValue')
})
