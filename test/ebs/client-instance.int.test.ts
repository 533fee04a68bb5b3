import { createHash, createPrivateKey, createPublicKey } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { type Home, makeHome, type Running, startInstance, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { type Ask, keyOfAccount, refusal, sdkFor } from './sdk.ts'

const ends: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of ends.toReversed()) await end()
})
const owner = { teardown: (end: () => unknown) => void ends.push(end) }

let lab: Readonly<{ home: Home; instance: Running }> | undefined
test.before(async () => {
  const home = await makeHome(owner)
  lab = { home, instance: await up(owner, home, '--empty') }
})

let accounts = 0
/** Clients for an account that only this test uses. */
const open = (t: ExecutionContext) => {
  if (lab === undefined) throw new Error('hsmlab did not start')
  const sdk = sdkFor(t, lab.instance.ready.endpoint)
  accounts += 1
  const account = String(accounts).padStart(12, '1')
  if (sdk === undefined) return undefined
  const client = (service: Parameters<typeof sdk>[0], region?: string) => sdk(service, keyOfAccount(account), region)
  return { client, account, ec2: client('EC2'), folder: lab.home.data }
}

type Item = Readonly<Record<string, string>>
/** The items of a Describe operation. */
const list = async (ec2: Ask, name: string, input: object = {}): Promise<ReadonlyArray<Item>> =>
  (await ec2(`describe${name}`, input))[name] as ReadonlyArray<Item>
const by = (Name: string, ...Values: ReadonlyArray<string>) => ({ Filters: [{ Name, Values }] })
const ONE = { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1 }
const launch = async (ec2: Ask, input: object): Promise<Item> =>
  (await ec2<Readonly<{ Instances: readonly [Item] }>>('runInstances', { ...ONE, ...input })).Instances[0]

const network = async (ec2: Ask) => {
  const { Vpc } = await ec2<Readonly<{ Vpc: Item }>>('createVpc', { CidrBlock: '10.7.3.0/16' })
  const { VpcId } = Vpc
  const { Subnet } = await ec2<Readonly<{ Subnet: Item }>>('createSubnet', { VpcId, CidrBlock: '10.7.0.5/28' })
  const { GroupId } = await ec2<Item>('createSecurityGroup', { VpcId, GroupName: 'clients', Description: 'clients' })
  return { Vpc, Subnet, SubnetId: Subnet['SubnetId'], GroupId }
}

test('the usual filters find an image, whose id differs between Regions', async (t) => {
  const world = open(t)
  if (world === undefined) return
  const newest = async (owner: string, pattern: string, ec2 = world.ec2) =>
    (await list(ec2, 'Images', { Owners: [owner], ...by('name', pattern) }))
      .toSorted((a, b) => (a['CreationDate'] ?? '').localeCompare(b['CreationDate'] ?? ''))
      .at(-1)
  for (const [owner, pattern, RootDeviceName] of [
    ['amazon', 'al2023-ami-*', '/dev/xvda'],
    ['137112412989', 'al2023-ami-2023.6.20241212.0-kernel-6.1-x86_64', '/dev/xvda'],
    ['amazon', 'amzn2-ami-hvm-*-x86_64-gp2', '/dev/xvda'],
    ['amazon', 'amzn2-ami-hvm-2.0.2020*-x86_64-ebs', '/dev/xvda'],
    ['amazon', 'amzn2-ami-kernel-5.10-hvm-2.0.????????.?-x86_64-gp2', '/dev/xvda'],
    ['099720109477', 'ubuntu/images/hvm-ssd/ubuntu-focal-20.04-amd64-server-*', '/dev/sda1'],
    ['099720109477', 'ubuntu/images/*/ubuntu-noble-24.04-amd64-server-*', '/dev/sda1'],
    ['136693071363', 'debian-12-amd64-*', '/dev/xvda'],
    ['309956199498', 'RHEL-9.4*_HVM-*-x86_64-*', '/dev/sda1'],
    ['amazon', 'Windows_Server-2022-English-Full-Base-*', '/dev/sda1'],
  ] as const) {
    t.like(await newest(owner, pattern), { Architecture: 'x86_64', RootDeviceName }, pattern)
  }
  t.is(await newest('self', '*'), undefined)
  t.is(await newest('136693071363', 'ubuntu/*'), undefined)
  const there = await newest('amazon', 'al2023-*', world.client('EC2', 'eu-west-1'))
  t.regex(there?.['ImageId'] ?? '', /^ami-/)
  t.not(there?.['ImageId'], (await newest('amazon', 'al2023-*'))?.['ImageId'])
})

test("an instance has its image's root volume, which stays attached and is deleted with the instance", async (t) => {
  const { ec2 } = open(t) ?? {}
  if (ec2 === undefined) return
  const [{ ImageId } = {}] = await list(ec2, 'Images', by('name', '*noble*amd64*'))
  const BlockDeviceMappings = [{ DeviceName: '/dev/sda1', Ebs: { VolumeSize: 4 } }]
  t.is(await refusal(launch(ec2, { ImageId, BlockDeviceMappings })), 'InvalidBlockDeviceMapping')
  const { InstanceId } = await launch(ec2, { ImageId })
  const volumes = await list(ec2, 'Volumes')
  t.like(volumes, [{ Size: 8, VolumeType: 'gp3', Attachments: [{ InstanceId, Device: '/dev/sda1' }] }])
  t.is(await refusal(ec2('detachVolume', { VolumeId: volumes[0]?.['VolumeId'] })), 'IncorrectState')
  const InstanceType = { Value: 't3.large' }
  t.is(await refusal(ec2('modifyInstanceAttribute', { InstanceId, InstanceType })), 'IncorrectInstanceState')
  await ec2('terminateInstances', { InstanceIds: [InstanceId] })
  t.deepEqual(await list(ec2, 'Volumes'), [])
  await t.throwsAsync(launch(ec2, { ImageId: 'resolve:ssm:/aws/service/a' }), {
    message: /describe-images --owners amazon/,
  })
})

test("ssh-keygen reads the private keys, fingerprints match AWS's, and no record contains a private key", async (t) => {
  const [world, keygen] = [open(t), requireTool(t, 'ssh-keygen')]
  if (world === undefined || keygen === undefined) return
  const { ec2, folder, client } = world
  const digest = (hash: string, bytes: Buffer): string =>
    createHash(hash)
      .update(bytes)
      .digest('hex')
      .replaceAll(/(..)(?!$)/g, '$1:')
  for (const KeyType of ['rsa', 'ed25519']) {
    const { KeyMaterial = '', KeyFingerprint } = await ec2<Item>('createKeyPair', { KeyName: KeyType, KeyType })
    const file = join(folder, KeyType)
    await writeFile(file, KeyMaterial, { mode: 0o600 })
    const ssh = async (...args: ReadonlyArray<string>) => (await run(keygen, [...args, '-f', file])).text.trim()
    const line = await ssh('-y')
    t.like(await list(ec2, 'KeyPairs', { KeyNames: [KeyType], IncludePublicKey: true }), [
      { KeyType, PublicKey: `${line} ${KeyType}\n` },
    ])
    const ofEd25519 = `${/SHA256:(\S+)/.exec(await ssh('-l'))?.[1]}=`
    const [made, imported] =
      KeyType === 'rsa'
        ? [
            digest('sha1', createPrivateKey(KeyMaterial).export({ type: 'pkcs8', format: 'der' })),
            digest('md5', createPublicKey(KeyMaterial).export({ type: 'spki', format: 'der' })),
          ]
        : [ofEd25519, ofEd25519]
    t.is(KeyFingerprint, made)
    const files = [`\ufeff${line} me@example.com\r\n`, Buffer.from(`\ufeff${line}\r\n`, 'utf16le'), await ssh('-e')]
    for (const [n, PublicKeyMaterial] of files.entries()) {
      t.like(await ec2('importKeyPair', { KeyName: `${KeyType}${n}`, PublicKeyMaterial }), { KeyFingerprint: imported })
    }
    await t.throwsAsync(ec2('importKeyPair', { KeyName: 'wrong', PublicKeyMaterial: KeyMaterial }), {
      code: 'InvalidKey.Format',
      message: /is a private key/,
    })
    const records =
      JSON.stringify(await client('CloudTrail')('lookupEvents')) + (await readFile(join(folder, 'hsmlab.log'), 'utf8'))
    t.true(records.includes(KeyFingerprint ?? '?'))
    for (const secret of [KeyMaterial.split('\n')[3] ?? '', btoa(KeyMaterial).slice(200, 240)])
      t.false(records.includes(secret))
  }
  t.is(await refusal(ec2('createKeyPair', { KeyName: 'rsa' })), 'InvalidKeyPair.Duplicate')
  t.is(
    await refusal(ec2('importKeyPair', { KeyName: 'cut', PublicKeyMaterial: 'ssh-rsa AAAAB3Nz' })),
    'InvalidKey.Format',
  )
  t.deepEqual(await list(client('EC2', 'eu-west-1'), 'KeyPairs'), [])
  await ec2('deleteKeyPair', { KeyName: 'rsa' })
  t.is(await refusal(list(ec2, 'KeyPairs', { KeyNames: ['rsa'] })), 'InvalidKeyPair.NotFound')
})

test('an instance gets an address in its subnet, and blocks the deletion of the subnet and its groups', async (t) => {
  const { ec2 } = open(t) ?? {}
  if (ec2 === undefined) return
  const { SubnetId, GroupId } = await network(ec2)
  const free = async () =>
    Number((await list(ec2, 'Subnets', { SubnetIds: [SubnetId] }))[0]?.['AvailableIpAddressCount'])
  const { InstanceId = '' } = await launch(ec2, {
    SubnetId,
    SecurityGroupIds: [GroupId],
    PrivateIpAddress: '10.7.0.11',
  })
  await ec2('createNetworkInterface', { SubnetId })
  t.is(await free(), 9)
  t.is(new Set((await list(ec2, 'NetworkInterfaces')).map((one) => one['PrivateIpAddress'])).size, 2)
  t.like(await list(ec2, 'NetworkInterfaces', by('attachment.instance-id', InstanceId)), [
    { PrivateIpAddress: '10.7.0.11', Status: 'in-use' },
  ])
  t.is(await refusal(launch(ec2, { SubnetId, PrivateIpAddress: '10.7.0.11' })), 'InvalidIPAddress.InUse')
  t.is(await refusal(launch(ec2, { SubnetId, PrivateIpAddress: '10.7.0.3' })), 'InvalidParameterValue')
  await t.throwsAsync(ec2('deleteSubnet', { SubnetId }), {
    code: 'DependencyViolation',
    message: new RegExp(InstanceId),
  })
  t.is(await refusal(ec2('deleteSecurityGroup', { GroupId })), 'DependencyViolation')
  await ec2('terminateInstances', { InstanceIds: [InstanceId] })
  t.is(await free(), 10)
  t.is(await refusal(ec2('deleteSecurityGroup', { GroupId })), 'accepted')
})

test('EC2 normalizes ranges and protocols, and groups the peers of a rule into one permission', async (t) => {
  const { ec2 } = open(t) ?? {}
  if (ec2 === undefined) return
  const { Vpc, Subnet, GroupId } = await network(ec2)
  t.deepEqual([Vpc['CidrBlock'], Subnet['CidrBlock']], ['10.7.0.0/16', '10.7.0.0/28'])
  const rule = (IpProtocol: string, CidrIp: string) => ({
    GroupId,
    IpPermissions: [{ IpProtocol, FromPort: 2223, ToPort: 2225, IpRanges: [{ CidrIp }] }],
  })
  await ec2('authorizeSecurityGroupIngress', rule('TCP', '100.68.0.18/18'))
  await ec2('authorizeSecurityGroupIngress', rule('6', '10.2.0.0/24'))
  t.is(await refusal(ec2('authorizeSecurityGroupIngress', rule('tcp', '100.68.0.0/18'))), 'InvalidPermission.Duplicate')
  t.is(await refusal(ec2('authorizeSecurityGroupIngress', rule('tcp', '10.300.0.0/40'))), 'InvalidParameterValue')
  const IpRanges = [{ CidrIp: '100.68.0.0/18' }, { CidrIp: '10.2.0.0/24' }]
  t.like(await list(ec2, 'SecurityGroups', { GroupIds: [GroupId] }), [
    { IpPermissions: [{ IpProtocol: 'tcp', IpRanges }, undefined] },
  ])
  t.is(await refusal(ec2('revokeSecurityGroupIngress', rule('tcp', '100.68.0.18/18'))), 'accepted')
  t.is(await refusal(list(ec2, 'SecurityGroupRules', by('group-id', 'clients'))), 'InvalidGroupId.Malformed')
  const SecurityGroupRules = [{ SecurityGroupRuleId: 'sgr-1', SecurityGroupRule: { CidrIpv4: '10.0.0.0/8' } }]
  await t.throwsAsync(ec2('modifySecurityGroupRules', { GroupId, SecurityGroupRules }), {
    message: /specify protocols/,
  })
  await ec2('createTags', { Resources: [GroupId], Tags: [{ Key: 'team', Value: 'keys' }] })
  t.like(await list(ec2, 'SecurityGroups', by('tag-value', 'keys')), [{ GroupId }, undefined])
})

test('log groups are paginated by name, and accept only a key whose policy allows CloudWatch Logs', async (t) => {
  const { client, account } = open(t) ?? {}
  if (client === undefined) return
  const [logs, kms] = [client('CloudWatchLogs'), client('KMS')]
  type Page = Readonly<{ logGroups: ReadonlyArray<Item>; nextToken?: string }>
  for (const logGroupName of ['b/2', 'c', 'a', 'b/3', 'b/1']) await logs('createLogGroup', { logGroupName })
  const first = await logs<Page>('describeLogGroups', { logGroupNamePrefix: 'b/', limit: 2 })
  const second = await logs<Page>('describeLogGroups', { logGroupNamePrefix: 'b/', nextToken: first.nextToken })
  t.deepEqual(
    [...first.logGroups, ...second.logGroups].map((one) => one['logGroupName']),
    ['b/1', 'b/2', 'b/3'],
  )
  t.deepEqual(await client('CloudWatchLogs', 'eu-west-1')('describeLogGroups'), { logGroups: [] })

  const named = { logGroupName: 'a' }
  t.is(await refusal(logs('createLogGroup', named)), 'ResourceAlreadyExistsException')
  t.is(await refusal(logs('putRetentionPolicy', { ...named, retentionInDays: 2 })), 'InvalidParameterException')
  await logs('putRetentionPolicy', { ...named, retentionInDays: 7 })
  const kmsKeyId = (await kms<Readonly<{ KeyMetadata: Item }>>('createKey')).KeyMetadata['Arn']
  await t.throwsAsync(logs('associateKmsKey', { ...named, kmsKeyId }), {
    code: 'AccessDeniedException',
    message: /logs\.us-east-1\.amazonaws\.com/,
  })
  const Principal = { AWS: `arn:aws:iam::${account}:root`, Service: 'logs.us-east-1.amazonaws.com' }
  const Policy = JSON.stringify({
    Version: '2012-10-17',
    Statement: [{ Effect: 'Allow', Principal, Action: 'kms:*', Resource: '*' }],
  })
  await kms('putKeyPolicy', { KeyId: kmsKeyId, PolicyName: 'default', Policy })
  await logs('associateKmsKey', { ...named, kmsKeyId })
  t.like(await logs('describeLogGroups', { logGroupNamePrefix: 'a' }), {
    logGroups: [{ retentionInDays: 7, kmsKeyId }],
  })
  await logs('deleteLogGroup', named)
  t.is(await refusal(logs('deleteLogGroup', named)), 'ResourceNotFoundException')
})

test('a trail accepts a log group, and reports that it delivers no events there', async (t) => {
  const { client, account } = open(t) ?? {}
  if (client === undefined) return
  const [s3, trail, Bucket] = [client('S3'), client('CloudTrail'), 'trail']
  await s3('createBucket', { Bucket })
  const Resource = [`arn:aws:s3:::${Bucket}`, `arn:aws:s3:::${Bucket}/*`]
  const Statement = [{ Effect: 'Allow', Principal: { Service: 'cloudtrail.amazonaws.com' }, Action: 's3:*', Resource }]
  await s3('putBucketPolicy', { Bucket, Policy: JSON.stringify({ Version: '2012-10-17', Statement }) })
  const group = { CloudWatchLogsLogGroupArn: `arn:aws:logs:us-east-1:${account}:log-group:trail:*` }
  const named = { ...group, CloudWatchLogsRoleArn: `arn:aws:iam::${account}:role/trail` }
  await client('CloudWatchLogs')('createLogGroup', { logGroupName: 'trail' })
  const Name = 'one'
  t.is(
    await refusal(trail('createTrail', { Name, S3BucketName: Bucket, ...group })),
    'InvalidCloudWatchLogsRoleArnException',
  )
  await trail('createTrail', { Name, S3BucketName: Bucket, ...named })
  t.like(await trail('getTrail', { Name }), { Trail: named })
  t.like(await trail('getTrailStatus', { Name }), {
    LatestCloudWatchLogsDeliveryError: 'hsmlab delivers trails to S3 only.',
  })
  t.like(await trail('updateTrail', { Name, CloudWatchLogsLogGroupArn: '' }), {
    Name,
    CloudWatchLogsRoleArn: undefined,
  })
})

test('an instance shows its IAM instance profile until the profile is removed', async (t) => {
  const { client, ec2 } = open(t) ?? {}
  if (client === undefined || ec2 === undefined) return
  const { InstanceProfile } = await client('IAM')<Readonly<{ InstanceProfile: Item }>>('createInstanceProfile', {
    InstanceProfileName: 'client',
    Path: '/keys/',
  })
  const IamInstanceProfile = { Arn: InstanceProfile['Arn'], Id: InstanceProfile['InstanceProfileId'] }
  t.like(await launch(ec2, { IamInstanceProfile: { Name: 'client' } }), { IamInstanceProfile })
  const [{ AssociationId } = {}] = await list(ec2, 'IamInstanceProfileAssociations')
  await ec2('disassociateIamInstanceProfile', { AssociationId })
  t.deepEqual(await list(ec2, 'IamInstanceProfileAssociations'), [])
})

for (const options of [['--no-strict'], ['--strict']]) {
  const isStrict = options.includes('--strict')
  test(`${isStrict ? 'strict mode refuses' : '--no-strict accepts'} unknown key pairs and profiles, and the creation of a cluster's log group`, async (t) => {
    const instance = await startInstance(t, { args: options })
    const client = sdkFor(t, instance.ready.endpoint)
    if (client === undefined) return
    const [ec2, logs] = [client('EC2'), client('CloudWatchLogs')]
    const named = { logGroupName: `/aws/cloudhsm/${(await instance.status()).clusters[0]?.clusterId}` }
    await until(
      () => refusal(logs('describeLogStreams', named)),
      (answer) => answer === 'accepted',
    )
    t.deepEqual(
      [
        await refusal(launch(ec2, { KeyName: 'elsewhere' })),
        await refusal(launch(ec2, { IamInstanceProfile: { Name: 'elsewhere' } })),
        await refusal(logs('createLogGroup', named)),
      ],
      isStrict
        ? ['InvalidKeyPair.NotFound', 'InvalidParameterValue', 'ResourceAlreadyExistsException']
        : ['accepted', 'accepted', 'accepted'],
    )
    await logs('putRetentionPolicy', { ...named, retentionInDays: 7 })
    t.like(await logs('describeLogGroups'), { logGroups: [{ ...named, retentionInDays: 7 }, undefined] })
  })
}
