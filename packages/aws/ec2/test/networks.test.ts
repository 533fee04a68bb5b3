import test from 'ava'
import { ACCOUNT, memoryNetworks, withVpc } from './support/memory-networks.ts'

const OTHER = '444455556666'

test('an account has a default VPC with one subnet in each zone', async (t) => {
  const { ec2 } = await memoryNetworks(t)
  const { Vpcs = [] } = await ec2.call('DescribeVpcs', {})
  t.deepEqual(
    Vpcs.map(({ IsDefault, OwnerId }) => [IsDefault, OwnerId]),
    [[true, ACCOUNT]],
  )
  const { Subnets = [] } = await ec2.call('DescribeSubnets', {})
  t.deepEqual(
    Subnets.map(({ AvailabilityZone }) => AvailabilityZone),
    ['us-east-1a', 'us-east-1b', 'us-east-1c'],
  )
})

const VPCS = [
  ['a request without a range', {}, /^MissingParameter/],
  ['a range larger than /16', { CidrBlock: '10.0.0.0/15' }, /^InvalidVpc\.Range/],
  ['a range smaller than /28', { CidrBlock: '10.0.0.0/29' }, /^InvalidVpc\.Range/],
  ['an IPv6 range', { CidrBlock: '10.0.0.0/16', AmazonProvidedIpv6CidrBlock: true }, /^InvalidParameterValue/],
  ['an IPAM pool', { Ipv4IpamPoolId: 'ipam-pool-1' }, /^InvalidParameterValue.* Ipv4IpamPoolId/],
] as const

for (const [name, input, expected] of VPCS) {
  test(`CreateVpc refuses ${name}`, async (t) => {
    const { ec2 } = await memoryNetworks(t)
    t.regex(await ec2.refusal('CreateVpc', input), expected)
  })
}

const SUBNETS = [
  ['a range that overlaps another subnet', { CidrBlock: '10.9.1.0/28' }, /^InvalidSubnet\.Conflict/],
  ['a range outside the VPC', { CidrBlock: '10.8.0.0/24' }, /^InvalidSubnet\.Range/],
  ['a zone of another Region', { AvailabilityZone: 'eu-west-1a' }, /^InvalidParameterValue.* us-east-1a/],
  ['a VPC that does not exist', { VpcId: 'vpc-12345678' }, /^InvalidVpcID\.NotFound/],
  ['an id that is a property of every object', { VpcId: 'constructor' }, /^InvalidParameterValue: Invalid id/],
] as const

for (const [name, input, expected] of SUBNETS) {
  test(`CreateSubnet refuses ${name}`, async (t) => {
    const { ec2, VpcId } = await withVpc(t)
    t.regex(await ec2.refusal('CreateSubnet', { VpcId, CidrBlock: '10.9.2.0/24', ...input }), expected)
  })
}

test('a VPC can be deleted only after its subnets', async (t) => {
  const { ec2, VpcId, SubnetId } = await withVpc(t)
  t.regex(await ec2.refusal('DeleteVpc', { VpcId }), /^DependencyViolation/)
  await ec2.call('DeleteSubnet', { SubnetId })
  await ec2.call('DeleteVpc', { VpcId })
  t.is(await ec2.refusal('DeleteVpc', { VpcId }), `InvalidVpcID.NotFound: The vpc ID '${VpcId}' does not exist`)
})

test('a subnet can be deleted only after its network interfaces', async (t) => {
  const { ec2, SubnetId } = await withVpc(t)
  const { NetworkInterface } = await ec2.call('CreateNetworkInterface', { SubnetId })
  t.regex(NetworkInterface?.PrivateIpAddress ?? '', /^10\.9\.1\./)
  t.regex(await ec2.refusal('DeleteSubnet', { SubnetId }), /^DependencyViolation/)
  await ec2.call('DeleteNetworkInterface', { NetworkInterfaceId: NetworkInterface?.NetworkInterfaceId ?? '' })
  t.is(await ec2.refusal('DeleteSubnet', { SubnetId }), 'accepted')
})

test('a VPC is not visible in another account or Region', async (t) => {
  const { clientsFor, VpcId } = await withVpc(t)
  for (const { ec2 } of [clientsFor(OTHER), clientsFor(ACCOUNT, 'eu-west-1')]) {
    t.regex(await ec2.refusal('DescribeVpcs', { VpcIds: [VpcId] }), /^InvalidVpcID\.NotFound/)
    t.regex(await ec2.refusal('DeleteVpc', { VpcId }), /^InvalidVpcID\.NotFound/)
  }
})

test('a wildcard filter finds a VPC by its tag until the tag is deleted', async (t) => {
  const { ec2, VpcId } = await withVpc(t)
  const found = async () =>
    (await ec2.call('DescribeVpcs', { Filters: [{ Name: 'tag:Name', Values: ['hsm*'] }] })).Vpcs?.map(
      (vpc) => vpc.VpcId,
    )
  await ec2.call('CreateTags', { Resources: [VpcId], Tags: [{ Key: 'Name', Value: 'hsms' }] })
  t.deepEqual(await found(), [VpcId])
  await ec2.call('DeleteTags', { Resources: [VpcId], Tags: [{ Key: 'Name' }] })
  t.deepEqual(await found(), [])
})

test('a request with DryRun creates nothing', async (t) => {
  const { ec2 } = await memoryNetworks(t)
  t.regex(await ec2.refusal('CreateVpc', { CidrBlock: '10.9.0.0/16', DryRun: true }), /^DryRunOperation/)
  t.is((await ec2.call('DescribeVpcs', {})).Vpcs?.length, 1)
})

test('only the account of the peer VPC can accept a peering connection', async (t) => {
  const { ec2, clientsFor, VpcId } = await withVpc(t)
  const peer = clientsFor(OTHER).ec2
  const PeerVpcId = (await peer.call('CreateVpc', { CidrBlock: '10.8.0.0/16' })).Vpc?.VpcId
  const { VpcPeeringConnection } = await ec2.call('CreateVpcPeeringConnection', {
    VpcId,
    PeerVpcId,
    PeerOwnerId: OTHER,
  })
  const input = { VpcPeeringConnectionId: VpcPeeringConnection?.VpcPeeringConnectionId ?? '' }
  t.not(await ec2.refusal('AcceptVpcPeeringConnection', input), 'accepted')
  t.like(await peer.call('AcceptVpcPeeringConnection', input), { VpcPeeringConnection: { Status: { Code: 'active' } } })
})

test('a resource share is visible to its principal until it is deleted', async (t) => {
  const { ram, clientsFor } = await memoryNetworks(t)
  const { resourceShare } = await ram.call('CreateResourceShare', { name: 'backups', principals: [OTHER] })
  const countFor = async (account: string) =>
    (await clientsFor(account).ram.call('GetResourceShares', { resourceOwner: 'OTHER-ACCOUNTS' })).resourceShares
      ?.length
  t.deepEqual([await countFor(OTHER), await countFor('777788889999')], [1, 0])
  await ram.call('DeleteResourceShare', { resourceShareArn: resourceShare?.resourceShareArn ?? '' })
  t.is(await countFor(OTHER), 0)
})

test('CreateResourceShare refuses a malformed ARN or principal', async (t) => {
  const { ram } = await memoryNetworks(t)
  t.regex(await ram.refusal('CreateResourceShare', { name: 'a', resourceArns: ['x'] }), /^MalformedArnException/)
  t.regex(await ram.refusal('CreateResourceShare', { name: 'a', principals: ['x'] }), /^InvalidParameterException/)
})

test('resource shares are filtered by their tags and status', async (t) => {
  const { ram } = await withVpc(t)
  for (const value of ['blue', 'red']) {
    await ram.call('CreateResourceShare', { name: value, tags: [{ key: 'team', value }], principals: ['444455556666'] })
  }
  const namesFor = async (filter: object) =>
    (await ram.call('GetResourceShares', { resourceOwner: 'SELF', ...filter })).resourceShares?.map(({ name }) => name)
  t.deepEqual(await namesFor({ tagFilters: [{ tagKey: 'team', tagValues: ['red'] }] }), ['red'])
  t.deepEqual(await namesFor({ resourceShareStatus: 'PENDING' }), [])
  const failed = { associationType: 'PRINCIPAL', associationStatus: 'FAILED' } as const
  t.deepEqual((await ram.call('GetResourceShareAssociations', failed)).resourceShareAssociations, [])
})
