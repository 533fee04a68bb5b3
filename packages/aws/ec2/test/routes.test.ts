import test, { type ExecutionContext } from 'ava'
import { withVpc } from './support/memory-networks.ts'

/** A VPC with an attached internet gateway, and a route table whose default route uses that gateway. */
const withRoute = async (t: ExecutionContext) => {
  const { ec2, VpcId, SubnetId } = await withVpc(t)
  const InternetGatewayId = (await ec2.call('CreateInternetGateway', {})).InternetGateway?.InternetGatewayId ?? ''
  const attachment = { InternetGatewayId, VpcId }
  await ec2.call('AttachInternetGateway', attachment)
  const RouteTableId = (await ec2.call('CreateRouteTable', { VpcId })).RouteTable?.RouteTableId ?? ''
  const route = { RouteTableId, DestinationCidrBlock: '0.0.0.0/0', GatewayId: InternetGatewayId }
  await ec2.call('CreateRoute', route)
  return { ec2, SubnetId, RouteTableId, attachment, route }
}

test('a route becomes a blackhole when its internet gateway is detached', async (t) => {
  const { ec2, RouteTableId, attachment } = await withRoute(t)
  const states = async () => {
    const { RouteTables } = await ec2.call('DescribeRouteTables', { RouteTableIds: [RouteTableId] })
    return RouteTables?.[0]?.Routes?.map(({ State }) => State)
  }
  t.deepEqual(await states(), ['active', 'active'])
  await ec2.call('DetachInternetGateway', attachment)
  t.deepEqual(await states(), ['active', 'blackhole'])
})

test('a route table has at most one route for each destination', async (t) => {
  const { ec2, route } = await withRoute(t)
  t.regex(await ec2.refusal('CreateRoute', route), /^RouteAlreadyExists/)
  await ec2.call('DeleteRoute', route)
  t.regex(await ec2.refusal('DeleteRoute', route), /^InvalidRoute\.NotFound/)
})

test('a route table cannot be deleted while a subnet is associated with it', async (t) => {
  const { ec2, RouteTableId, SubnetId } = await withRoute(t)
  const { AssociationId = '' } = await ec2.call('AssociateRouteTable', { RouteTableId, SubnetId })
  t.regex(await ec2.refusal('DeleteRouteTable', { RouteTableId }), /^DependencyViolation/)
  await ec2.call('DisassociateRouteTable', { AssociationId })
  t.is(await ec2.refusal('DeleteRouteTable', { RouteTableId }), 'accepted')
})

test('an internet gateway can be deleted only after it is detached', async (t) => {
  const { ec2, attachment } = await withRoute(t)
  t.regex(await ec2.refusal('DeleteInternetGateway', attachment), /^DependencyViolation/)
  await ec2.call('DetachInternetGateway', attachment)
  t.regex(await ec2.refusal('DetachInternetGateway', attachment), /^Gateway\.NotAttached/)
  t.is(await ec2.refusal('DeleteInternetGateway', attachment), 'accepted')
})

test('a public NAT gateway needs an Elastic IP address, and blocks its release', async (t) => {
  const { ec2, SubnetId } = await withVpc(t)
  t.regex(await ec2.refusal('CreateNatGateway', { SubnetId }), /^InvalidParameterCombination/)
  const { AllocationId, PublicIp } = await ec2.call('AllocateAddress', {})
  const { NatGateway } = await ec2.call('CreateNatGateway', { SubnetId, AllocationId })
  t.like(NatGateway, { NatGatewayAddresses: [{ PublicIp, PrivateIp: '10.9.1.253' }] })
  t.not(await ec2.refusal('ReleaseAddress', { AllocationId }), 'accepted')
  await ec2.call('DeleteNatGateway', { NatGatewayId: NatGateway?.NatGatewayId ?? '' })
  t.is(await ec2.refusal('ReleaseAddress', { AllocationId }), 'accepted')
})

test('the rule number of a network ACL entry is unique in each direction, and at most 32766', async (t) => {
  const { ec2, VpcId } = await withVpc(t)
  const NetworkAclId = (await ec2.call('CreateNetworkAcl', { VpcId })).NetworkAcl?.NetworkAclId ?? ''
  const entry = { NetworkAclId, Protocol: '-1', RuleAction: 'allow', CidrBlock: '10.0.0.0/8' } as const
  const add = (RuleNumber: number, Egress: boolean) =>
    ec2.refusal('CreateNetworkAclEntry', { ...entry, RuleNumber, Egress })
  t.is(await add(32_766, false), 'accepted')
  t.regex(await add(32_766, false), /^NetworkAclEntryAlreadyExists/)
  t.is(await add(32_766, true), 'accepted')
  t.regex(await add(32_767, true), /^InvalidParameterValue/)
})

test('the default network ACL cannot be deleted', async (t) => {
  const { ec2, VpcId } = await withVpc(t)
  const { NetworkAcls } = await ec2.call('DescribeNetworkAcls', { Filters: [{ Name: 'vpc-id', Values: [VpcId] }] })
  const NetworkAclId = NetworkAcls?.[0]?.NetworkAclId ?? ''
  t.regex(await ec2.refusal('DeleteNetworkAcl', { NetworkAclId }), /cannot delete default network ACL/)
})

test('a request that is repeated with its ClientToken creates one resource', async (t) => {
  const { ec2, VpcId, SubnetId } = await withVpc(t)
  const creations = [
    async (ClientToken: string) =>
      (await ec2.call('CreateRouteTable', { VpcId, ClientToken })).RouteTable?.RouteTableId,
    async (ClientToken: string) =>
      (await ec2.call('CreateNetworkAcl', { VpcId, ClientToken })).NetworkAcl?.NetworkAclId,
    async (ClientToken: string) =>
      (await ec2.call('CreateNatGateway', { SubnetId, ConnectivityType: 'private', ClientToken })).NatGateway
        ?.NatGatewayId,
    async (ClientToken: string) =>
      (await ec2.call('CreateNetworkInterface', { SubnetId, ClientToken })).NetworkInterface?.NetworkInterfaceId,
  ]
  for (const create of creations) {
    const first = await create('one')
    t.is(await create('one'), first)
    t.not(await create('two'), first)
  }
})

test('a network interface gets the address in PrivateIpAddresses, and no second one', async (t) => {
  const { ec2, SubnetId } = await withVpc(t)
  const request = (...all: ReadonlyArray<string>) => ({
    SubnetId,
    PrivateIpAddresses: all.map((PrivateIpAddress) => ({ PrivateIpAddress })),
  })
  t.like(await ec2.call('CreateNetworkInterface', request('10.9.1.50')), {
    NetworkInterface: { PrivateIpAddress: '10.9.1.50' },
  })
  t.regex(await ec2.refusal('CreateNetworkInterface', request('10.9.1.51', '10.9.1.52')), /secondary IP addresses/)
})
