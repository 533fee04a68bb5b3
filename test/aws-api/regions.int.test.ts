import test, { type ExecutionContext } from 'ava'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { startOverNats } from '../support/nats.ts'
import { type Instance, makeHome, startInstance, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

const awsIn =
  (t: ExecutionContext, { env, ready }: Instance, region: string) =>
  async (line: string): Promise<string> => {
    const where = ['--endpoint-url', ready.endpoint, '--region', region, '--output', 'text']
    return (await run(toolOf(t, 'aws'), [...where, ...line.split(' ')], { env })).text.trim()
  }

const CLUSTER = 'cloudhsmv2 create-cluster --hsm-type hsm2m.medium --mode FIPS --query Cluster.ClusterId --subnet-ids'
const subnetIn = (zone: string): string =>
  `ec2 describe-subnets --filters Name=availability-zone,Values=${zone} --query Subnets[0].SubnetId`

test('the first HSM in a zone of any Region starts an HSM node, which accepts faults and survives restarts', async (t) => {
  if (!hasTools(t, 'aws')) return
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const aws = awsIn(t, instance, 'us-west-2')
  t.is(await aws('ec2 describe-availability-zones --query length(AvailabilityZones)'), '4')
  t.regex(await aws('ec2 describe-regions --query Regions[].RegionName'), /eu-west-1\s[^]*us-east-1\s/)
  const clusterId = await aws(`${CLUSTER} ${await aws(subnetIn('us-west-2d'))}`)
  await until(instance.status, ({ clusters }) => clusters[0]?.state === 'UNINITIALIZED')
  const hsm = `cloudhsmv2 create-hsm --cluster-id ${clusterId} --availability-zone`
  t.regex(await aws(`${hsm} us-west-2a`), /has no subnet in Availability Zone us-west-2a/)
  await aws(`${hsm} us-west-2d`)
  const runs = () =>
    until(
      () => hsmsOf(instance),
      ([first]) => first?.state === 'ACTIVE' && first.digest !== undefined,
    )
  await runs()
  t.regex((await instance.hsmlab('metrics')).text, /us-west-2d/)
  t.regex((await instance.hsmlab('chaos', 'kill-az', 'us-west-2a')).text, /There is no zone us-west-2a/)
  await succeeds(t, instance, 'chaos', 'restart-az', 'us-west-2d')
  await succeeds(t, instance, 'chaos', 'restart-service', 'controller')
  await aws(`cloudhsmv2 delete-hsm --cluster-id ${clusterId} --hsm-id ${(await hsmsOf(instance))[0]?.hsmId}`)
  await until(
    () => hsmsOf(instance),
    ({ length }) => length === 0,
  )
  await aws(`${hsm} us-west-2d`)
  await runs()
  await instance.kill()
  await up(t, instance, '--empty')
  await runs()
  await succeeds(t, instance, 'replay', '--verify')
})

test('us-east-1 lists three zones, and accepts its other zones by name', async (t) => {
  if (!hasTools(t, 'aws')) return
  const aws = awsIn(t, await startInstance(t, { args: ['--empty'] }), 'us-east-1')
  t.is(await aws('ec2 describe-availability-zones --query length(AvailabilityZones)'), '3')
  const vpc = await aws('ec2 create-vpc --cidr-block 10.9.0.0/16 --query Vpc.VpcId')
  const subnet = `ec2 create-subnet --vpc-id ${vpc} --cidr-block 10.9.1.0/24 --query Subnet.AvailabilityZone --availability-zone`
  t.regex(await aws(`${subnet} us-east-1g`), /InvalidParameterValue/)
  t.is(await aws(`${subnet} us-east-1f`), 'us-east-1f')
  t.is(await aws('ec2 create-volume --size 1 --availability-zone us-east-1f --query AvailabilityZone'), 'us-east-1f')
})

test('over NATS another Region has zones too, and the error for a cluster there names the option', async (t) => {
  const instance = hasTools(t, 'aws') ? await startOverNats(t, '--empty') : undefined
  if (instance === undefined) return
  const aws = awsIn(t, instance, 'eu-west-1')
  t.regex(
    await aws(`${CLUSTER} ${await aws(subnetIn('eu-west-1b'))}`),
    /No HSM node runs in eu-west-1b.*--region eu-west-1/,
  )
})

test('the ready-made cluster and key are in the home Region, and a call elsewhere gets a hint', async (t) => {
  if (!hasTools(t, 'aws')) return
  const instance = await startInstance(t, { args: ['--region', 'ca-central-1'] })
  t.is(instance.env['AWS_REGION'], 'ca-central-1')
  const [home, other] = [awsIn(t, instance, 'ca-central-1'), awsIn(t, instance, 'us-east-1')]
  const generate = 'kms generate-data-key --key-id alias/hsmlab --key-spec AES_256 --query KeyId'
  t.notRegex(await home('ec2 describe-availability-zones'), /ca-central-1c/)
  t.regex(await home(generate), /^arn:aws:kms:ca-central-1:/)
  t.regex(await other(generate), /NotFoundException/)
  t.is(await other('cloudhsmv2 describe-clusters'), '')
  t.regex(
    (await instance.hsmlab('why')).text,
    /NotFoundException[^]*--region us-east-1[^]*EmptyList[^]*--region us-east-1/,
  )
})

test('a start in a Region without CloudHSM warns', async (t) => {
  const { hsmlab } = await makeHome(t)
  const { stderr } = await hsmlab('run', '--empty', '--region', 'ap-southeast-4', '--', 'true')
  t.is(stderr.match(/AWS does not offer CloudHSM in ap-southeast-4/g)?.length, 1)
})
