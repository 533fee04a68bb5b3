import test from 'ava'
import { CLUSTER, memoryRegion } from './support/memory-region.ts'

const NAMED = { ClusterIdentifier: 'sales' }
const ARN = 'arn:aws:redshift:us-east-1:111122223333:cluster:sales'

const WRONG: ReadonlyArray<readonly [string, Readonly<Record<string, unknown>>, string]> = [
  ['an unknown node type', { NodeType: 'db.t4g.micro' }, 'InvalidParameterValue'],
  ['a name that ends with a hyphen', { ClusterIdentifier: 'sales-' }, 'InvalidParameterValue'],
  ['an unencrypted cluster', { Encrypted: false }, 'InvalidParameterValue'],
  ['a password without a capital', { MasterUserPassword: 'pass-word-1' }, 'InvalidParameterValue'],
  ['a password with a backslash', { MasterUserPassword: 'Pass\\word-1' }, 'InvalidParameterValue'],
  ['a missing password', { MasterUserPassword: undefined }, 'InvalidParameterValue'],
  ['a reserved user', { MasterUsername: 'public' }, 'InvalidParameterValue'],
  ['a database name with capitals', { DBName: 'Sales' }, 'InvalidParameterValue'],
  ['a port that RA3 nodes do not allow', { Port: 6000 }, 'InvalidParameterValue'],
  ['RA3 nodes without snapshots', { AutomatedSnapshotRetentionPeriod: 0 }, 'InvalidParameterValue'],
  ['a multi-node cluster without a node count', { ClusterType: 'multi-node' }, 'InvalidParameterValue'],
  [
    'a single-node cluster with two nodes',
    { ClusterType: 'single-node', NumberOfNodes: 2 },
    'InvalidParameterCombination',
  ],
  ['too many nodes', { NumberOfNodes: 101 }, 'NumberOfNodesPerClusterLimitExceeded'],
  ['a retention of zero days', { ManualSnapshotRetentionPeriod: 0 }, 'InvalidRetentionPeriodFault'],
  ['a password in Secrets Manager', { ManageMasterPassword: true }, 'InvalidParameterCombination'],
  ['a subnet group that does not exist', { ClusterSubnetGroupName: 'none' }, 'ClusterSubnetGroupNotFoundFault'],
  ['a parameter group that does not exist', { ClusterParameterGroupName: 'mine' }, 'ClusterParameterGroupNotFound'],
  ['a reserved tag', { Tags: [{ Key: 'aws:x' }] }, 'InvalidTagFault'],
]

for (const [name, changes, code] of WRONG) {
  test(`CreateCluster refuses ${name}`, async (t) => {
    const { ask, close } = await memoryRegion('redshift').open()
    t.is(await ask('CreateCluster', { ...CLUSTER, ...changes }), code)
    t.is(await ask('DescribeClusters', NAMED), 'ClusterNotFound')
    await close()
  })
}

test('a cluster is created, paused, resumed, modified and deleted', async (t) => {
  const { open, files, running, verifiers, hold } = memoryRegion('redshift')
  const { ask, until, untilSnapshot, statusOf, close } = await open()
  t.like(await ask('CreateCluster', CLUSTER), { Cluster: { ClusterStatus: 'creating', Endpoint: undefined } })
  t.is(await ask('CreateCluster', CLUSTER), 'ClusterAlreadyExists')
  t.like(await until('sales', 'available'), { DBName: 'dev', NumberOfNodes: 1, Endpoint: { Port: 5439 } })

  t.is(await ask('ResumeCluster', NAMED), 'InvalidClusterState')
  await ask('PauseCluster', NAMED)
  await until('sales', 'paused')
  t.is(running.size, 0)
  t.is(await ask('RotateEncryptionKey', NAMED), 'InvalidClusterState')
  await ask('ResumeCluster', NAMED)
  await until('sales', 'available')

  const changes = { NewClusterIdentifier: 'orders', MasterUserPassword: 'Pass-word-2', NumberOfNodes: 2, Port: 8191 }
  await ask('ModifyCluster', { ...NAMED, ...changes })
  t.like(await until('orders', 'available'), {
    NumberOfNodes: 2,
    Endpoint: { Port: 8191 },
    ClusterNodes: { length: 3 },
  })
  t.is(verifiers.at(-1), 'verifier of Pass-word-2')
  t.is(await statusOf('sales'), 'ClusterNotFound')

  const orders = { ClusterIdentifier: 'orders' }
  t.is(await ask('DeleteCluster', orders), 'InvalidParameterCombination')
  const letGo = hold('copy')
  t.like(await ask('DeleteCluster', { ...orders, FinalClusterSnapshotIdentifier: 'last' }), {
    Cluster: { ClusterStatus: 'final-snapshot' },
  })
  letGo()
  await until('orders', 'ClusterNotFound')
  t.like(await untilSnapshot('last', 'available'), { ClusterIdentifier: 'orders', SnapshotType: 'manual' })
  t.is(files.size, 1)
  await close()
})

test('a manual snapshot is deleted at the end of its retention period', async (t) => {
  const { open, files, forward } = memoryRegion('redshift')
  const { ask, until, untilSnapshot, dueWork, close } = await open()
  await ask('CreateCluster', { ...CLUSTER, ManualSnapshotRetentionPeriod: 3 })
  await until('sales', 'available')
  await ask('CreateClusterSnapshot', { ...NAMED, SnapshotIdentifier: 'short' })
  await untilSnapshot('short', 'available')
  await ask('CreateClusterSnapshot', { ...NAMED, SnapshotIdentifier: 'long', ManualSnapshotRetentionPeriod: -1 })
  await untilSnapshot('long', 'available')
  forward(2)
  t.like(await untilSnapshot('short', 'available'), {
    ManualSnapshotRetentionPeriod: 3,
    ManualSnapshotRemainingDays: 1,
  })
  forward(1)
  t.deepEqual(await dueWork.run(), [
    'The snapshot short of the Redshift cluster sales was deleted at the end of its retention period.',
  ])
  t.is(dueWork.nextDue(), undefined)
  t.is(files.size, 2)
  await close()
})

test('HSM certificates and configurations are refused with a hint to use a key store', async (t) => {
  const { ask, refusalOf, close } = await memoryRegion('redshift').open()
  await ask('CreateCluster', CLUSTER)
  const hsm = { HsmClientCertificateIdentifier: 'mine', HsmConfigurationIdentifier: 'mine' }
  const refused = [
    'CreateHsmClientCertificate',
    'CreateHsmConfiguration',
    'DeleteHsmConfiguration',
    'DescribeHsmClientCertificates',
    'CreateCluster',
    'ModifyCluster',
  ]
  for (const operation of refused)
    t.regex(
      await refusalOf(operation, { ...CLUSTER, ...hsm }),
      /CloudHSM Classic.*KMS key in a CloudHSM key store/,
      operation,
    )
  t.deepEqual(await ask('DescribeHsmConfigurations'), { HsmConfigurations: [] })
  await close()
})

test('clusters can be filtered by tag, and a subnet group in use cannot be deleted', async (t) => {
  const { ask, until, close } = await memoryRegion('redshift').open()
  const group = { ClusterSubnetGroupName: 'one' }
  await ask('CreateClusterSubnetGroup', { ...group, Description: 'One zone', SubnetIds: ['subnet-a1'] })
  await ask('CreateCluster', { ...CLUSTER, ...group })
  t.like(await until('sales', 'available'), { ...group, VpcId: 'vpc-1' })
  t.is(await ask('DeleteClusterSubnetGroup', group), 'InvalidClusterSubnetGroupStateFault')

  const Tag = { Key: 'team', Value: 'sales' }
  await ask('CreateTags', { ResourceName: ARN, Tags: [Tag] })
  t.like(await ask('DescribeTags', { ResourceType: 'Cluster' }), {
    TaggedResources: [{ Tag, ResourceName: ARN, ResourceType: 'cluster' }],
  })
  t.like(await ask('DescribeClusters', { TagValues: ['sales'] }), { Clusters: { length: 1 } })
  await ask('DeleteTags', { ResourceName: ARN, TagKeys: ['team'] })
  t.like(await ask('DescribeClusters', { TagKeys: ['team'] }), { Clusters: { length: 0 } })
  t.is(await ask('DescribeTags', { ResourceName: `${ARN}s` }), 'ResourceNotFoundFault')
  await close()
})
