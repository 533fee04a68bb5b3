// Restates the checks of `behavioral/cloudhsmv2` in the AWS Emulator Evaluation Suite (CC0-1.0).
import test from 'ava'
import { titleWithChecks } from '@hsmlab/aws-front/testing'
import { clusterIn, clustersIn, createCluster, memoryCloudhsm, newCluster, SUBNETS } from './support/memory-cloudhsm.ts'

const [SUBNET = ''] = SUBNETS
const notFound = (Message: string) => ({ status: 400, body: { __type: 'CloudHsmResourceNotFoundException', Message } })

test(
  titleWithChecks(
    'a cluster needs an existing subnet',
    'cluster-create-nonexistent-subnet-rejected-with-positive-control',
  ),
  async (t) => {
    const api = await memoryCloudhsm()
    const absent = 'subnet-fffffffffffffffff'
    t.like(
      await api.call('CreateCluster', { ...createCluster, SubnetIds: [absent] }),
      notFound(`The subnet ID '${absent}' does not exist`),
    )
    t.deepEqual(clustersIn(await api.call('DescribeClusters', {})), [])
    const { ClusterId, State } = clusterIn(await api.call('CreateCluster', { ...createCluster, SubnetIds: [SUBNET] }))
    t.is(State, 'CREATE_IN_PROGRESS')
    await api.until(() => api.cluster(ClusterId as never).phase === 'UNINITIALIZED')
    t.like(clustersIn(await api.call('DescribeClusters', {})), [
      { State: 'UNINITIALIZED', Hsms: [], SubnetMapping: { 'us-east-1a': SUBNET } },
    ])
    t.is(clusterIn(await api.call('DeleteCluster', { ClusterId })).State, 'DELETE_IN_PROGRESS')
  },
)

test(
  titleWithChecks(
    'a repeated subnet counts once, and a deleted cluster has no tags',
    'cluster-duplicate-subnet-collapses-to-one-az-then-lifecycle',
  ),
  async (t) => {
    const api = await memoryCloudhsm()
    const [team, stage] = [
      { Key: 'team', Value: 'keys' },
      { Key: 'stage', Value: 'test' },
    ]
    const ClusterId = await newCluster(api, { ...createCluster, SubnetIds: [SUBNET, SUBNET], TagList: [team] })
    const BackupRetentionPolicy = { Type: 'DAYS', Value: '200' }
    t.like(clusterIn(await api.call('ModifyCluster', { ClusterId, BackupRetentionPolicy })), { BackupRetentionPolicy })
    const [cluster] = clustersIn(await api.call('DescribeClusters', {}))
    t.like(cluster, { BackupPolicy: 'DEFAULT', BackupRetentionPolicy, TagList: [team] })
    t.deepEqual([cluster?.['SubnetMapping'], cluster?.['Certificates'] ?? {}], [{ 'us-east-1a': SUBNET }, {}])
    t.truthy(cluster?.['SecurityGroup'])
    const resource = { ResourceId: ClusterId }
    await api.call('TagResource', { ...resource, TagList: [stage] })
    await api.call('UntagResource', { ...resource, TagKeyList: ['team'] })
    t.deepEqual((await api.call('ListTags', resource)).body['TagList'], [stage])
    await api.call('DeleteCluster', { ClusterId })
    await api.until(() => api.cluster(ClusterId as never).phase === 'DELETED')
    t.like(await api.call('ListTags', resource), notFound(`The resource '${ClusterId}' was not found.`))
  },
)
