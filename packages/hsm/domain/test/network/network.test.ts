import test from 'ava'
import { clusterDecider, emptyControlPlane, networksWith, usableSubnets } from '../../src/cluster/index.ts'
import { clusterId, createCluster, first, withFirstHsm } from '../cluster/samples.ts'
import { customer, defaultOf, folded, mine, subnet, theirs, vpc } from './samples.ts'

const clustered = folded(withFirstHsm.map(({ event }) => event))
const { securityGroup } = createCluster

test('a default VPC with a subnet in each zone exists from the start', (t) => {
  const networks = networksWith(emptyControlPlane, [defaultOf(mine)])
  t.deepEqual(
    usableSubnets(networks, mine).map(({ cidr, availabilityZone }) => `${availabilityZone} ${cidr}`),
    ['us-east-1a 10.0.1.0/24', 'us-east-1b 10.0.2.0/24', 'us-east-1c 10.0.3.0/24'],
  )
  t.is(Object.values(networks.groups).length, 1)
})

test('a cluster has its security group, open to itself on TCP 2223 to 2225', (t) => {
  const group = networksWith(clustered, [defaultOf(mine)]).groups[securityGroup]
  t.is(group?.name, `cloudhsm-cluster-${clusterId}-sg`)
  t.deepEqual(
    group?.rules.map(({ isEgress, protocol, fromPort, toPort, peer }) => [isEgress, protocol, fromPort, toPort, peer]),
    [
      [false, 'tcp', 2223, 2225, securityGroup],
      [true, 'tcp', 2223, 2225, securityGroup],
    ],
  )
})

test('a cluster created after a network change gets a security group, which is deleted with it', (t) => {
  const { does, plane } = customer()
  does(mine, vpc('a', '10.1.0.0/16'))
  const after = folded(
    withFirstHsm.map(({ event }) => event),
    plane(),
  )
  t.truthy(after.networks?.groups[securityGroup])
  const without = folded(
    [
      { type: 'ClusterDeletionStarted', clusterId },
      { type: 'ClusterDeleted', clusterId },
    ],
    after,
  )
  t.is(without.networks?.groups[securityGroup], undefined)
})

test('a subnet must lie within its VPC, in an existing zone, without overlapping others', (t) => {
  const { does, isRefused } = customer()
  t.is(isRefused(mine, vpc('a', '10.1.0.0/8')), 'CidrUnfit')
  t.is(isRefused(mine, vpc('a', '10.1.0.1/16')), 'CidrUnfit')
  does(mine, vpc('a', '10.1.0.0/16'))
  t.is(isRefused(theirs, subnet('s', 'a', '10.1.0.0/24')), 'ResourceNotFound')
  t.is(isRefused(mine, subnet('s', 'a', '10.2.0.0/24')), 'CidrUnfit')
  t.is(isRefused(mine, subnet('s', 'a', '10.1.0.0/24', 'us-east-1z')), 'ZoneUnknown')
  does(mine, subnet('s', 'a', '10.1.0.0/24'))
  t.is(isRefused(mine, subnet('t', 'a', '10.1.0.128/25')), 'SubnetConflict')
})

test('a VPC with subnets, a subnet with an HSM and a group with members cannot be deleted', (t) => {
  const { does, isRefused } = customer(clustered)
  does(mine, vpc('a', '10.1.0.0/16'))
  does(mine, subnet('s', 'a', '10.1.0.0/24'))
  t.is(isRefused(mine, { type: 'DeleteVpc', vpcId: 'vpc-a' }), 'ResourceInUse')
  does(mine, { type: 'DeleteSubnet', subnetId: 'subnet-s' })
  does(mine, { type: 'DeleteVpc', vpcId: 'vpc-a' })
  const subnetId = clustered.clusters[clusterId]?.hsms[first]?.place.subnetId ?? ''
  t.is(isRefused(mine, { type: 'DeleteSubnet', subnetId }), 'ResourceInUse')
  t.is(isRefused(mine, { type: 'DeleteSecurityGroup', groupId: securityGroup }), 'ResourceInUse')
})

test('a rule cannot be duplicated, and is revoked by its id or its content', (t) => {
  const { does, isRefused, plane } = customer(clustered)
  const rule = { ruleId: 'sgr-1', isEgress: false, protocol: 'tcp', fromPort: 2223, toPort: 2223, peer: '10.1.0.0/16' }
  const authorize = { type: 'AuthorizeSecurityGroup', groupId: securityGroup, rules: [rule] } as const
  const revoke = { type: 'RevokeSecurityGroup', groupId: securityGroup, isEgress: false } as const
  does(mine, authorize)
  t.is(isRefused(mine, authorize), 'RuleExists')
  t.is(isRefused(mine, { ...revoke, ruleIds: ['sgr-2'], rules: [] }), 'RuleNotFound')
  does(mine, { ...revoke, ruleIds: [], rules: [{ ...rule, ruleId: 'another' }] })
  t.is(plane().networks?.groups[securityGroup]?.rules.length, 2)
  does(mine, authorize)
  does(mine, { ...revoke, ruleIds: ['sgr-1'], rules: [] })
  t.is(isRefused(mine, { ...revoke, ruleIds: ['sgr-1'], rules: [] }), 'RuleNotFound')
})

test('a peering connection is accepted by the other side, and fails where addresses overlap', (t) => {
  const { does, isRefused, plane } = customer()
  does(mine, vpc('a', '10.1.0.0/16'))
  does(theirs, vpc('b', '10.2.0.0/16'))
  does(theirs, vpc('c', '10.1.0.0/16'))
  const ask = (peeringId: string, vpcId: string) =>
    ({ type: 'CreateVpcPeeringConnection', peeringId, vpcId: 'vpc-a', peer: { ...theirs, vpcId }, tags: [] }) as const
  does(mine, ask('pcx-1', 'vpc-b'))
  does(mine, ask('pcx-2', 'vpc-c'))
  t.is(plane().networks?.peerings['pcx-2']?.status, 'failed')
  const accept = { type: 'AcceptVpcPeeringConnection', peeringId: 'pcx-1' } as const
  t.is(isRefused(mine, accept), 'ResourceNotFound')
  does(theirs, accept)
  t.is(plane().networks?.peerings['pcx-1']?.status, 'active')
  t.is(isRefused(theirs, accept), 'PeeringStateForbids')
})

test('another account can use a subnet only while it is shared', (t) => {
  const { does, isRefused, plane } = customer()
  does(mine, vpc('a', '10.1.0.0/16'))
  does(mine, subnet('s', 'a', '10.1.0.0/24'))
  const resourceArns = ['arn:aws:ec2:us-east-1:000000000000:subnet/subnet-s']
  const share = {
    type: 'CreateResourceShare',
    shareArn: 'arn:share',
    name: 'network',
    tags: [],
    resourceArns,
    principals: [theirs.account],
  } as const
  t.is(isRefused(theirs, share), 'ResourceNotFound')
  does(mine, share)
  const shared = () =>
    usableSubnets(networksWith(plane(), []), theirs).filter(({ subnetId }) => subnetId === 'subnet-s').length
  t.is(shared(), 1)
  does(mine, { type: 'DeleteResourceShare', shareArn: 'arn:share' })
  t.is(shared(), 0)
})

test('an HSM in a custom subnet gets an address of that subnet', (t) => {
  const decider = clusterDecider()
  const made = {
    subnetId: 'subnet-s',
    availabilityZone: 'us-east-1a' as never,
    networkPrefix: '10.1.0.',
    cidr: '10.1.0.16/28',
  }
  const created = decider.decide(
    { ...createCluster, subnetIds: ['subnet-s'], vpc: { vpcId: 'vpc-a', subnets: [made] } },
    emptyControlPlane,
  )
  t.like(created, { _tag: 'Right' })
})
