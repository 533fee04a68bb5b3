import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { awsOf, CUT_MILLIS_MAX, type ClusterList } from '../support/client-place.ts'
import { moreSignatures } from '../support/cluster.ts'
import { makeHome, up, type Arguments } from '../support/instance.ts'
import { wireSigners } from '../support/signers.ts'
import { requireTool } from '../support/tools.ts'

type CreateResponse = Readonly<{
  Vpc: Readonly<{ VpcId: string }>
  Subnet: Readonly<{ SubnetId: string }>
  VpcPeeringConnection: Readonly<{ VpcPeeringConnectionId: string }>
}>
type Tables = Readonly<{ RouteTables: ReadonlyArray<Readonly<{ RouteTableId: string }>> }>

test('a program in another VPC signs through a peering connection, as long as it is routed', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const home = await makeHome(t)
  const first = { ...home, ...(await up(t, home)) }
  const aws = awsOf(command, first)
  const { Clusters } = await aws<ClusterList>('cloudhsmv2', 'describe-clusters')
  const near = Clusters[0]?.VpcId ?? ''
  const far = (await aws<CreateResponse>('ec2', 'create-vpc', '--cidr-block', '10.7.0.0/16')).Vpc.VpcId
  const subnet = ['--vpc-id', far, '--cidr-block', '10.7.1.0/24']
  const { SubnetId } = (await aws<CreateResponse>('ec2', 'create-subnet', ...subnet)).Subnet
  const ask = ['create-vpc-peering-connection', '--vpc-id', far, '--peer-vpc-id', near]
  const { VpcPeeringConnectionId } = (await aws<CreateResponse>('ec2', ...ask)).VpcPeeringConnection
  const peering = ['--vpc-peering-connection-id', VpcPeeringConnectionId]
  await aws('ec2', 'accept-vpc-peering-connection', ...peering)
  const routeFrom = async (vpcId: string, cidr: string): Promise<Arguments> => {
    const tables = await aws<Tables>('ec2', 'describe-route-tables', '--filters', `Name=vpc-id,Values=${vpcId}`)
    return ['--route-table-id', tables.RouteTables[0]?.RouteTableId ?? '', '--destination-cidr-block', cidr]
  }
  await aws('ec2', 'create-route', ...(await routeFrom(far, '10.0.0.0/16')), ...peering)
  await aws('ec2', 'create-route', ...(await routeFrom(near, '10.7.0.0/16')), ...peering)
  const rule = ['--protocol', 'tcp', '--port', '2223', '--cidr', '10.7.1.0/24']
  await aws('ec2', 'authorize-security-group-ingress', '--group-id', Clusters[0]?.SecurityGroup ?? '', ...rule)
  await first.stop()

  const second = { ...home, ...(await up(t, home, '--client-subnet', SubnetId)) }
  const [signer] = await wireSigners(t, second, 1)
  if (signer === undefined) return t.fail('nobody signs')
  await moreSignatures([signer], 20)
  await awsOf(command, second)('ec2', 'delete-vpc-peering-connection', ...peering)
  await after(CUT_MILLIS_MAX)
  const before = signer.count()
  await after(CUT_MILLIS_MAX)
  t.is(signer.count(), before)
  await signer.stop()
})
