import test from 'ava'
import { requireTool } from '../support/tools.ts'
import { refusal, startWithClients } from './with-clients.ts'

type Subnet = Readonly<{ SubnetId: string; VpcId: string; CidrBlock: string; AvailabilityZone: string }>
type Group = Readonly<{
  GroupId: string
  GroupName: string
  IpPermissions: ReadonlyArray<
    Readonly<{ FromPort: number; ToPort: number; UserIdGroupPairs: ReadonlyArray<Readonly<{ GroupId: string }>> }>
  >
}>
type Cluster = Readonly<{ ClusterId: string; VpcId: string; SecurityGroup: string }>

test('the AWS CLI creates and deletes a network and a cluster in it', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t)
  const [ec2, cloudhsm] = [instance.aws(command, 'ec2'), instance.aws(command)]
  const asked = async <A>(...parts: ReadonlyArray<string>): Promise<A> => (await ec2(...parts)) as A

  const { Vpcs } = await asked<{ Vpcs: ReadonlyArray<{ VpcId: string; IsDefault: boolean }> }>('describe-vpcs')
  t.is(Vpcs.length, 1)
  t.true(Vpcs[0]?.IsDefault)
  const byDefault = await asked<{ Subnets: ReadonlyArray<Subnet> }>('describe-subnets')
  t.deepEqual(
    byDefault.Subnets.map(({ SubnetId }) => SubnetId),
    instance.subnetIds,
  )

  const { Vpc } = await asked<{ Vpc: { VpcId: string } }>(
    'create-vpc',
    '--cidr-block',
    '10.9.0.0/16',
    '--tag-specifications',
    'ResourceType=vpc,Tags=[{Key=Name,Value=hsms & more}]',
  )
  const inVpc = ['--vpc-id', Vpc.VpcId]
  const tagged = await asked<{ Vpcs: ReadonlyArray<object> }>(
    'describe-vpcs',
    '--filters',
    'Name=tag:Name,Values=hsms*',
  )
  t.like(tagged.Vpcs[0], { VpcId: Vpc.VpcId, CidrBlock: '10.9.0.0/16', Tags: [{ Key: 'Name', Value: 'hsms & more' }] })
  const subnets: string[] = []
  for (const [zone, cidr] of [
    ['us-east-1a', '10.9.1.0/28'],
    ['us-east-1b', '10.9.2.0/23'],
  ] as const) {
    const args = ['create-subnet', ...inVpc, '--availability-zone', zone, '--cidr-block', cidr]
    subnets.push((await asked<{ Subnet: Subnet }>(...args)).Subnet.SubnetId)
  }
  t.regex(
    await refusal(ec2, 'create-subnet', ...inVpc, '--cidr-block', '10.9.1.0/24'),
    /\(InvalidSubnet\.Conflict\).* The CIDR '10\.9\.1\.0\/24' conflicts with another subnet$/,
  )

  const create = ['create-cluster', '--hsm-type', 'hsm2m.medium', '--mode', 'FIPS', '--subnet-ids']
  t.regex(await refusal(cloudhsm, ...create, ...subnets, instance.subnetIds[2] ?? ''), /have to be in one VPC/)
  const { Cluster } = (await cloudhsm(...create, ...subnets)) as { Cluster: Cluster }
  t.is(Cluster.VpcId, Vpc.VpcId)
  await instance.until(Cluster.ClusterId, ({ State }) => State === 'UNINITIALIZED')
  const ofCluster = ['--cluster-id', Cluster.ClusterId]
  await cloudhsm('create-hsm', ...ofCluster, '--availability-zone', 'us-east-1a')
  const { Hsms } = await instance.until(Cluster.ClusterId, ({ Hsms: hsms }) => hsms?.[0]?.State === 'ACTIVE')
  t.is(Hsms?.[0]?.EniIp, '10.9.1.10')

  const name = `cloudhsm-cluster-${Cluster.ClusterId}-sg`
  const byName = ['describe-security-groups', '--filters', `Name=group-name,Values=${name}`]
  const { SecurityGroups } = await asked<{ SecurityGroups: ReadonlyArray<Group> }>(...byName)
  t.like(SecurityGroups[0], { GroupId: Cluster.SecurityGroup, GroupName: name })
  t.like(SecurityGroups[0]?.IpPermissions[0], { FromPort: 2223, ToPort: 2225, IpProtocol: 'tcp' })
  t.is(SecurityGroups[0]?.IpPermissions[0]?.UserIdGroupPairs[0]?.GroupId, Cluster.SecurityGroup)
  const { NetworkInterfaces } = await asked<{ NetworkInterfaces: ReadonlyArray<object> }>(
    'describe-network-interfaces',
    '--filters',
    `Name=group-id,Values=${Cluster.SecurityGroup}`,
  )
  t.is(NetworkInterfaces.length, 1)
  t.like(NetworkInterfaces[0], {
    NetworkInterfaceId: Hsms?.[0]?.EniId,
    PrivateIpAddress: '10.9.1.10',
    VpcId: Vpc.VpcId,
  })

  const remove = async (): Promise<string> => refusal(ec2, 'delete-vpc', ...inVpc)
  t.regex(await remove(), /\(DependencyViolation\)/)
  t.regex(await refusal(ec2, 'delete-subnet', '--subnet-id', subnets[0] ?? ''), /\(DependencyViolation\)/)
  await cloudhsm('delete-hsm', ...ofCluster, '--hsm-id', Hsms?.[0]?.HsmId ?? '')
  await instance.until(Cluster.ClusterId, ({ Hsms: hsms }) => hsms?.length === 0)
  await cloudhsm('delete-cluster', ...ofCluster)
  await instance.until(Cluster.ClusterId, ({ State }) => State === 'DELETED')
  for (const subnetId of subnets) await ec2('delete-subnet', '--subnet-id', subnetId)
  t.is(await remove(), 'accepted: undefined')
  t.regex(await remove(), /\(InvalidVpcID\.NotFound\).* The vpc ID 'vpc-[0-9a-f]{17}' does not exist$/)
})
