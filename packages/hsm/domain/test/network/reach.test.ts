import test from 'ava'
import {
  CLUSTER_GROUP,
  type ClientPlace,
  type ControlPlane,
  type NetworkRequest,
  reachableFrom,
} from '../../src/cluster/index.ts'
import { createCluster, first, withFirstHsm } from '../cluster/samples.ts'
import { type Customer, customer, defaultOf, folded, mine, subnet, theirs, vpc } from './samples.ts'

const clustered = folded(withFirstHsm.map(({ event }) => event))
const { securityGroup, vpc: home } = createCluster
const subnetId = home.subnets[1]?.subnetId ?? ''
const inside: ClientPlace = { subnetId, groups: [CLUSTER_GROUP] }

const reaches = (plane: ControlPlane, place: ClientPlace): boolean =>
  reachableFrom(plane, [defaultOf(mine)], place).length > 0

const ingress = (peer: string): NetworkRequest => ({
  type: 'AuthorizeSecurityGroup',
  groupId: securityGroup,
  rules: [{ ruleId: `sgr-${peer}`, isEgress: false, protocol: 'tcp', fromPort: 2223, toPort: 2225, peer }],
})
const revokeItself: NetworkRequest = {
  type: 'RevokeSecurityGroup',
  groupId: securityGroup,
  isEgress: false,
  ruleIds: [],
  rules: [{ ruleId: '', isEgress: false, protocol: 'tcp', fromPort: 2223, toPort: 2225, peer: securityGroup }],
}

test("only a client in the cluster's security group reaches its HSMs", (t) => {
  t.deepEqual(
    reachableFrom(clustered, [defaultOf(mine)], inside).map(({ hsmId }) => hsmId),
    [first],
  )
  t.false(reaches(clustered, { ...inside, groups: [] }))
  t.false(reaches(clustered, { ...inside, subnetId: 'subnet-00000000' }))
})

test('revoking a rule cuts a client off, and authorizing it restores access', (t) => {
  const { does, plane } = customer(clustered)
  does(mine, revokeItself)
  t.false(reaches(plane(), inside))
  does(mine, ingress('10.0.2.0/24'))
  t.true(reaches(plane(), inside))
  t.false(reaches(plane(), { ...inside, subnetId: home.subnets[2]?.subnetId ?? '' }))
})

test('a rule for one address admits only that client, and an address outside its subnet is invalid', (t) => {
  const { does, plane } = customer(clustered)
  does(mine, revokeItself)
  does(mine, ingress('10.0.2.77/32'))
  t.false(reaches(plane(), inside))
  t.true(reaches(plane(), { ...inside, address: '10.0.2.77' }))
  does(mine, ingress('0.0.0.0/0'))
  t.true(reaches(plane(), { ...inside, address: '10.0.2.78' }))
  t.false(reaches(plane(), { ...inside, address: '10.0.9.78' }))
  t.false(reaches(plane(), { ...inside, address: 'ten' }))
})

/** A VPC of another account, peered with the one of the cluster. */
const peered = (): Customer => {
  const two = customer(clustered)
  two.does(theirs, vpc('b', '10.2.0.0/16'))
  two.does(theirs, subnet('b', 'b', '10.2.0.0/24'))
  const peer = { ...mine, vpcId: home.vpcId }
  two.does(theirs, { type: 'CreateVpcPeeringConnection', peeringId: 'pcx-1', vpcId: 'vpc-b', peer, tags: [] })
  two.does(mine, { type: 'AcceptVpcPeeringConnection', peeringId: 'pcx-1' })
  return two
}

test('a client in a peered VPC needs routes in both directions and a rule', (t) => {
  const { does, plane } = peered()
  const far: ClientPlace = { subnetId: 'subnet-b', groups: [CLUSTER_GROUP] }
  const tableOf = (vpcId: string): string =>
    Object.values(plane().networks?.routeTables ?? {}).find((table) => table.vpcId === vpcId)?.routeTableId ?? ''
  const route = (vpcId: string, cidr: string): NetworkRequest => ({
    type: 'CreateRoute',
    routeTableId: tableOf(vpcId),
    cidr,
    peeringId: 'pcx-1',
  })
  does(mine, ingress('10.2.0.0/16'))
  t.false(reaches(plane(), far))
  does(theirs, route('vpc-b', '10.0.0.0/16'))
  t.false(reaches(plane(), far))
  does(mine, route(home.vpcId, '10.2.0.0/16'))
  t.true(reaches(plane(), far))
  does(mine, { type: 'DeleteVpcPeeringConnection', peeringId: 'pcx-1' })
  t.false(reaches(plane(), far))
})

test('a client of another account can use a subnet only while it is shared', (t) => {
  const { does, plane } = customer(clustered)
  const guest: ClientPlace = { ...inside, account: theirs.account }
  t.false(reaches(plane(), guest))
  const resourceArns = [`arn:aws:ec2:us-east-1:${mine.account}:subnet/${subnetId}`]
  const shared = { resourceArns, principals: [theirs.account], shareArn: 'arn:share' }
  does(mine, { type: 'CreateResourceShare', name: 'network', tags: [], ...shared })
  t.true(reaches(plane(), guest))
  does(mine, { type: 'DisassociateResourceShare', ...shared, resourceArns: [] })
  t.false(reaches(plane(), guest))
})
