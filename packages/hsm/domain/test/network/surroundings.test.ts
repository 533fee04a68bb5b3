import test from 'ava'
import {
  aclAssociationId,
  aclIdOfSubnet,
  associationsIn,
  type ControlPlane,
  networksWith,
  type NetworkRequest,
  reachableFrom,
} from '../../src/cluster/index.ts'
import { createCluster, withFirstHsm } from '../cluster/samples.ts'
import { customer, defaultOf, folded, mine, subnet, theirs, vpc } from './samples.ts'

const clustered = folded(withFirstHsm.map(({ event }) => event))
const { securityGroup, vpc: home } = createCluster

const gateway = (gatewayId: string, ...needs: ReadonlyArray<string>): NetworkRequest => ({
  type: 'CreateGateway',
  gatewayId,
  needs,
  facts: {},
  tags: [],
})

const associationOf = (plane: ControlPlane, subnetId: string) => {
  const networks = networksWith(plane, [defaultOf(mine)])
  const { vpcId } = networks.subnets[subnetId] ?? home
  const subnet = { subnetId, vpcId }
  return { aclId: aclIdOfSubnet(networks, subnet), associationId: aclAssociationId(networks, subnet) }
}

/** A VPC with two subnets. */
const network = () => {
  const one = customer()
  one.does(mine, vpc('a', '10.1.0.0/16'))
  one.does(mine, subnet('s', 'a', '10.1.0.0/24'))
  one.does(mine, subnet('t', 'a', '10.1.1.0/24'))
  return one
}

test('an account can tag and untag only its own resources', (t) => {
  const { does, isRefused, plane } = network()
  const tag = (...resourceIds: ReadonlyArray<string>): NetworkRequest => ({
    type: 'TagNetwork',
    resourceIds,
    tags: [{ key: 'stage', value: 'test' }],
  })
  does(mine, tag('vpc-a', 'subnet-s'))
  t.is(isRefused(theirs, tag('vpc-a')), 'ResourceNotFound')
  t.is(isRefused(mine, tag('vpc-a', 'vpc-b')), 'ResourceNotFound')
  t.deepEqual(plane().networks?.subnets['subnet-s']?.tags, [{ key: 'stage', value: 'test' }])
  does(mine, { type: 'UntagNetwork', resourceIds: ['vpc-a'], tags: [{ key: 'stage', value: 'other' }] })
  t.is(plane().networks?.vpcs['vpc-a']?.tags.length, 1)
  does(mine, { type: 'UntagNetwork', resourceIds: ['vpc-a'], tags: [{ key: 'stage' }] })
  t.is(plane().networks?.vpcs['vpc-a']?.tags.length, 0)
})

test("a subnet uses its own route table, or else its VPC's replaceable main table", (t) => {
  const { does, isRefused, plane } = network()
  does(mine, { type: 'CreateRouteTable', routeTableId: 'rtb-own', vpcId: 'vpc-a', tags: [] })
  const associate = (associationId: string): NetworkRequest => ({
    type: 'AssociateRouteTable',
    associationId,
    routeTableId: 'rtb-own',
    subnetId: 'subnet-s',
  })
  does(mine, associate('rtbassoc-1'))
  t.is(isRefused(mine, associate('rtbassoc-2')), 'AlreadyAssociated')
  const all = () => associationsIn(networksWith(plane(), []), 'vpc-a')
  const main = all().find(({ subnetId }) => subnetId === undefined)?.associationId ?? ''
  t.is(isRefused(mine, { type: 'DisassociateRouteTable', associationId: main }), 'MainAssociationStays')
  does(mine, {
    type: 'ReplaceRouteTableAssociation',
    associationId: main,
    newId: 'rtbassoc-main',
    routeTableId: 'rtb-own',
  })
  t.deepEqual(
    all().map(({ associationId, routeTableId }) => [associationId, routeTableId]),
    [
      ['rtbassoc-1', 'rtb-own'],
      ['rtbassoc-main', 'rtb-own'],
    ],
  )
  t.is(isRefused(mine, { type: 'DeleteRouteTable', routeTableId: 'rtb-own' }), 'ResourceInUse')
})

test("a gateway's dependencies cannot be deleted before the gateway", (t) => {
  const { does, isRefused } = network()
  does(mine, gateway('igw-1'))
  does(mine, { type: 'AttachGateway', gatewayId: 'igw-1', vpcId: 'vpc-a' })
  does(mine, gateway('igw-2'))
  t.is(isRefused(mine, { type: 'AttachGateway', gatewayId: 'igw-2', vpcId: 'vpc-a' }), 'AlreadyAssociated')
  does(mine, gateway('eipalloc-1'))
  does(mine, gateway('nat-1', 'subnet-s', 'eipalloc-1'))
  t.is(isRefused(mine, gateway('nat-2', 'subnet-t', 'eipalloc-1')), 'AlreadyAssociated')
  t.is(isRefused(mine, { type: 'DeleteGateway', gatewayId: 'eipalloc-1' }), 'ResourceInUse')
  t.is(isRefused(mine, { type: 'DeleteSubnet', subnetId: 'subnet-s' }), 'ResourceInUse')
  t.is(isRefused(mine, { type: 'DetachGateway', gatewayId: 'igw-1', vpcId: 'vpc-a' }), 'ResourceInUse')
  does(mine, { type: 'DeleteGateway', gatewayId: 'nat-1' })
  does(mine, { type: 'DetachGateway', gatewayId: 'igw-1', vpcId: 'vpc-a' })
  does(mine, { type: 'DeleteGateway', gatewayId: 'igw-1' })
})

test('a route must target a gateway of its own VPC, and can be replaced', (t) => {
  const { does, isRefused, plane } = network()
  does(mine, { type: 'CreateRouteTable', routeTableId: 'rtb-own', vpcId: 'vpc-a', tags: [] })
  does(mine, gateway('igw-1'))
  const route = { type: 'CreateRoute', routeTableId: 'rtb-own', cidr: '0.0.0.0/0', gatewayId: 'igw-1' } as const
  t.is(isRefused(mine, route), 'ResourceNotFound')
  does(mine, { type: 'AttachGateway', gatewayId: 'igw-1', vpcId: 'vpc-a' })
  t.is(isRefused(mine, { ...route, replaces: true }), 'RouteNotFound')
  does(mine, route)
  t.is(isRefused(mine, route), 'RouteExists')
  does(mine, gateway('nat-1', 'subnet-s'))
  does(mine, { ...route, gatewayId: 'nat-1', replaces: true })
  t.deepEqual(plane().networks?.routeTables['rtb-own']?.routes, [{ cidr: '0.0.0.0/0', gatewayId: 'nat-1' }])
})

test('a client reaches HSMs only if the network ACLs allow requests and replies', (t) => {
  const { does, plane } = customer(clustered)
  const place = { subnetId: home.subnets[1]?.subnetId ?? '', groups: [securityGroup] }
  const reaches = (): boolean => reachableFrom(plane(), [defaultOf(mine)], place).length > 0
  t.true(reaches())
  does(mine, { type: 'CreateNetworkAcl', aclId: 'acl-own', vpcId: home.vpcId, tags: [] })
  const { aclId, associationId } = associationOf(plane(), place.subnetId)
  does(mine, { type: 'ReplaceNetworkAclAssociation', associationId, aclId: 'acl-own' })
  t.false(reaches())
  const allow = (isEgress: boolean, from: number, to: number): NetworkRequest => ({
    type: 'SetNetworkAclEntry',
    aclId: 'acl-own',
    entry: { ruleNumber: 10, isEgress, isAllowed: true, protocol: '6', cidr: '10.0.0.0/16', from, to },
    isNew: true,
  })
  does(mine, allow(true, 2223, 2225))
  t.false(reaches())
  does(mine, allow(false, 1024, 65_535))
  t.true(reaches())
  does(mine, {
    type: 'SetNetworkAclEntry',
    aclId,
    entry: { ruleNumber: 1, isEgress: false, isAllowed: false, protocol: '-1', cidr: '0.0.0.0/0' },
    isNew: true,
  })
  t.false(reaches())
})
