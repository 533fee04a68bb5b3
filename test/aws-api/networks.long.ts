import test from 'ava'
import { requireTool } from '../support/tools.ts'
import { refusal, startWithClients } from './with-clients.ts'

const OTHER = { accessKeyId: '111111111111', secretAccessKey: 'anything' }

test('two accounts peer their VPCs with the AWS CLI', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t)
  const [mine, theirs] = [instance.aws(command, 'ec2'), instance.aws(command, 'ec2', OTHER)]
  const vpcOf = async (aws: typeof mine, ...args: ReadonlyArray<string>): Promise<string> =>
    ((await aws('create-vpc', ...args)) as { Vpc: { VpcId: string } }).Vpc.VpcId
  const [own, other] = [
    await vpcOf(mine, '--cidr-block', '10.1.0.0/16'),
    await vpcOf(theirs, '--cidr-block', '10.2.0.0/16'),
  ]

  const ask = ['create-vpc-peering-connection', '--vpc-id', own, '--peer-vpc-id', other]
  const { VpcPeeringConnection } = (await mine(...ask, '--peer-owner-id', OTHER.accessKeyId)) as {
    VpcPeeringConnection: { VpcPeeringConnectionId: string; Status: { Code: string } }
  }
  t.is(VpcPeeringConnection.Status.Code, 'pending-acceptance')
  const peering = ['--vpc-peering-connection-id', VpcPeeringConnection.VpcPeeringConnectionId]
  t.regex(await refusal(mine, 'accept-vpc-peering-connection', ...peering), /NotFound/)
  t.like(await theirs('accept-vpc-peering-connection', ...peering), {
    VpcPeeringConnection: { Status: { Code: 'active' } },
  })

  const tables = (await mine('describe-route-tables', '--filters', `Name=vpc-id,Values=${own}`)) as {
    RouteTables: ReadonlyArray<{ RouteTableId: string; Routes: ReadonlyArray<object> }>
  }
  t.like(tables.RouteTables[0]?.Routes[0], { DestinationCidrBlock: '10.1.0.0/16', GatewayId: 'local' })
  const route = [
    '--route-table-id',
    tables.RouteTables[0]?.RouteTableId ?? '',
    '--destination-cidr-block',
    '10.2.0.0/16',
  ]
  t.deepEqual(await mine('create-route', ...route, ...peering), { Return: true })
  t.regex(await refusal(mine, 'create-route', ...route, ...peering), /\(RouteAlreadyExists\)/)
  await mine('delete-route', ...route)
  t.deepEqual(await theirs('delete-vpc-peering-connection', ...peering), { Return: true })
  const ended = (await mine('describe-vpc-peering-connections')) as { VpcPeeringConnections: ReadonlyArray<object> }
  t.like(ended.VpcPeeringConnections[0], { Status: { Code: 'deleted' } })
})

test('an account shares a subnet through the AWS CLI, and the other account creates a cluster in it', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t)
  const theirs = instance.aws(command, 'ec2', OTHER)
  const ram = instance.aws(command, 'ram')
  const subnetArn = `arn:aws:ec2:us-east-1:000000000000:subnet/${instance.subnetIds[0] ?? ''}`
  const { resourceShare } = (await ram('create-resource-share', '--name', 'hsms', '--resource-arns', subnetArn)) as {
    resourceShare: { resourceShareArn: string; status: string }
  }
  t.is(resourceShare.status, 'ACTIVE')
  const share = ['--resource-share-arn', resourceShare.resourceShareArn]
  const seen = async (): Promise<boolean> =>
    JSON.stringify(await theirs('describe-subnets')).includes(instance.subnetIds[0] ?? 'none')
  t.false(await seen())
  t.like(await ram('associate-resource-share', ...share, '--principals', OTHER.accessKeyId), {
    resourceShareAssociations: [{ associatedEntity: OTHER.accessKeyId, status: 'ASSOCIATED' }],
  })
  t.true(await seen())
  const received = await instance.aws(command, 'ram', OTHER)(
    'get-resource-shares',
    '--resource-owner',
    'OTHER-ACCOUNTS',
  )
  t.like(received, { resourceShares: [{ name: 'hsms', owningAccountId: '000000000000' }] })

  // A cluster of one account in the subnet of the other.
  const create = ['create-cluster', '--hsm-type', 'hsm2m.medium', '--mode', 'FIPS', '--subnet-ids']
  const guest = instance.aws(command, 'cloudhsmv2', OTHER)
  t.regex(await refusal(guest, ...create, instance.subnetIds[0] ?? ''), /^accepted/)
  t.regex(await refusal(guest, ...create, instance.subnetIds[1] ?? ''), /does not exist/)

  t.like(await ram('get-resource-share-associations', '--association-type', 'RESOURCE'), {
    resourceShareAssociations: [{ associatedEntity: subnetArn }],
  })
  await ram('disassociate-resource-share', ...share, '--principals', OTHER.accessKeyId)
  t.false(await seen())
  t.like(await ram('delete-resource-share', ...share), { returnValue: true })
})
