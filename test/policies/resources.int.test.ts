import test from 'ava'
import { membersOf, type ServiceModel, shapeOf } from '@hsmlab/aws-front'
import { ACCOUNT, allow, deny, PARTNER, policy, roleArn, to } from '@hsmlab/aws-front/testing'
import { awsModels } from '@hsmlab/instance'
import { sampleOf } from '../aws-api/generated/sample-of.ts'
import { type Members, unsigned } from '../aws-api/generated/wire.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { type Clients, element, startLab } from './lab.ts'

const lab = await startLab(sharedOwner(test), true)
const { owner } = lab
const models = await awsModels()

/** The body of the response, or `refused: ` and the body of an error. */
const send = ({ post }: Clients, service: string, operation: string, input: Members): Promise<string> => {
  const model = models.find(({ serviceId }) => serviceId === service) as ServiceModel
  const { headers = {}, body } = unsigned(model, operation, input)
  return post(model.signingName, headers, String(body)).catch(({ message }: Error) => `refused: ${message}`)
}
const denying = (Resource: string, more = {}): Promise<Clients> =>
  lab.limitedTo(allow('*'), deny('*', { Resource, ...more }))

/** The ARN with another partition, Region, account and path. */
const misspelled = (arn: string): ReadonlyArray<string> => {
  const fields = arn.split(':')
  const changed = (index: number, value: string): string =>
    fields.map((field, i) => (i === index ? value : field)).join(':')
  return [changed(1, 'aws-us-gov'), changed(3, 'eu-west-1'), changed(4, PARTNER), arn.replace(/[^/:]+$/, 'other/$&')]
}

const ROLE = roleArn('team/passed')
await owner.iam('CreateRole', {
  RoleName: 'passed',
  Path: '/team/',
  AssumeRolePolicyDocument: policy(
    { Effect: 'Allow', Action: 'sts:AssumeRole', ...to(ACCOUNT) },
    { Effect: 'Allow', Action: 'sts:AssumeRole', Principal: { Service: 'cloudtrail.amazonaws.com' } },
  ),
})
const PROFILE = element(await owner.iam('CreateInstanceProfile', { InstanceProfileName: 'passed' }), 'Arn')
await owner.iam('AddRoleToInstanceProfile', { InstanceProfileName: 'passed', RoleName: 'passed' })

const KEY = await lab.newKey()
const POLICY = element(
  await owner.iam('CreatePolicy', { PolicyName: 'one', PolicyDocument: policy(allow('*')) }),
  'Arn',
)
const regional = (service: string, resource: string): string => `arn:aws:${service}:us-east-1:${ACCOUNT}:${resource}`
const S3BucketName = await lab.newBucket()
await lab.putPolicy(S3BucketName, allow('s3:*', { Principal: { Service: 'cloudtrail.amazonaws.com' } }))
await owner.cloudtrail('CreateTrail', { Name: 'one', S3BucketName })
const SubnetIds = (await owner.ec2('DescribeSubnets', {})).match(/(?<=<subnetId>)[^<]+/g) ?? []
const [SubnetId = ''] = SubnetIds
await send(owner, 'CloudWatch Logs', 'CreateLogGroup', { logGroupName: 'one', tags: { stage: 'live' } })
await send(owner, 'RDS', 'CreateDBSubnetGroup', {
  DBSubnetGroupName: 'one',
  DBSubnetGroupDescription: 'one',
  SubnetIds,
})
await send(owner, 'Redshift', 'CreateClusterSubnetGroup', {
  ClusterSubnetGroupName: 'one',
  Description: 'one',
  SubnetIds,
})
await send(owner, 'CloudWatch', 'PutMetricAlarm', {
  AlarmName: 'one',
  Namespace: 'Shop',
  MetricName: 'Orders',
  Statistic: 'Sum',
  Period: 60,
  EvaluationPeriods: 1,
  Threshold: 1,
  ComparisonOperator: 'LessThanThreshold',
})

const RUN = { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1 }

const idOf = async (operation: string, input: Members, name: string): Promise<string> =>
  element(await send(owner, 'EC2', operation, input), name)
const VpcId = await idOf('DescribeVpcs', {}, 'vpcId')
const GroupId = await idOf('CreateSecurityGroup', { GroupName: 'web', Description: 'web' }, 'groupId')
const InstanceId = await idOf('RunInstances', RUN, 'instanceId')
const AttachmentId = await idOf('DescribeInstances', {}, 'attachmentId')
const InterfaceId = await idOf('DescribeInstances', {}, 'networkInterfaceId')
const VolumeId = await idOf('DescribeVolumes', {}, 'volumeId')
const SnapshotId = await idOf('CreateSnapshot', { VolumeId }, 'snapshotId')
const AllocationId = await idOf('AllocateAddress', {}, 'allocationId')
const RouteTableId = await idOf('CreateRouteTable', { VpcId }, 'routeTableId')
const AssociationId = await idOf('AssociateRouteTable', { RouteTableId, SubnetId }, 'associationId')

/** The paths of all strings in a shape that name a role or an instance profile. */
const rolePaths = (
  model: ServiceModel,
  name: string,
  path: ReadonlyArray<string> = [],
): ReadonlyArray<ReadonlyArray<string>> => {
  const shape = shapeOf(model, name)
  if (shape.member !== undefined) return rolePaths(model, shape.member.shape, path)
  // RDS Custom is refused by name.
  if (shape.type === 'string') return /[Rr]ole|(?<!CustomIam)InstanceProfile/.test(path.join()) ? [path] : []
  return membersOf(shape).flatMap(([own, member]) =>
    path.includes(own) ? [] : rolePaths(model, member.shape, [...path, own]),
  )
}

// IAM and STS act on roles themselves.
const PASSING = [...new Map(models.map((model) => [model.serviceId, model])).values()]
  .filter(({ serviceId }) => !['IAM', 'STS'].includes(serviceId))
  .flatMap((model) =>
    Object.entries(model.operations).flatMap(([operation, { input }]) =>
      input === undefined ? [] : rolePaths(model, input).map((path) => ({ model, operation, input, path })),
    ),
  )

test("every request member of the models that names a role needs iam:PassRole on the role's own ARN", async (t) => {
  const caller = await denying(ROLE)
  const checked = new Set<string>()
  for (const { model, operation, input, path } of PASSING) {
    const arn = path.includes('IamInstanceProfile') ? PROFILE : ROLE
    const value = path.at(-1)?.endsWith('Name') === true ? 'passed' : arn
    const response = await send(caller, model.serviceId, operation, sampleOf(model, input, path, value) as Members)
    if (response.includes('hsmlab does not have the operation')) continue
    t.regex(
      response,
      new RegExp(`iam:PassRole on resource: ${ROLE} with an explicit deny`),
      `${operation} ${path.join('.')}`,
    )
    checked.add(model.serviceId)
  }
  t.deepEqual([...checked].sort(), ['CloudTrail', 'EC2', 'RDS', 'Redshift'])
})

const LOOKUPS: ReadonlyArray<
  readonly [service: string, operation: string, member: string, arn: string, more?: Members]
> = [
  ['KMS', 'DescribeKey', 'KeyId', KEY],
  ['IAM', 'GetPolicy', 'PolicyArn', POLICY],
  ['STS', 'AssumeRole', 'RoleArn', ROLE, { RoleSessionName: 'job' }],
  ['CloudTrail', 'GetTrail', 'Name', regional('cloudtrail', 'trail/one')],
  [
    'CloudTrail',
    'UpdateTrail',
    'CloudWatchLogsRoleArn',
    ROLE,
    { Name: 'one', CloudWatchLogsLogGroupArn: regional('logs', 'log-group:one:*') },
  ],
  ['CloudWatch', 'UntagResource', 'ResourceARN', regional('cloudwatch', 'alarm:one'), { TagKeys: ['a'] }],
  ['CloudWatch Logs', 'DescribeLogStreams', 'logGroupIdentifier', regional('logs', 'log-group:one')],
  ['RDS', 'ListTagsForResource', 'ResourceName', regional('rds', 'subgrp:one')],
  ['Redshift', 'DescribeTags', 'ResourceName', regional('redshift', 'subnetgroup:one')],
]

for (const [service, operation, member, arn, more] of LOOKUPS) {
  test(`${operation} of ${service} accepts only the whole ARN, and a Deny on it holds`, async (t) => {
    const call = (caller: Clients, value: string) => send(caller, service, operation, { ...more, [member]: value })
    t.notRegex(await call(owner, arn), /^refused/)
    t.regex(await call(await denying(`${arn}*`), arn), /AccessDenied/)
    for (const wrong of misspelled(arn)) t.regex(await call(owner, wrong), /^refused/, wrong)
  })
}

test('the ARN of a backup, an instance profile or a bucket is refused with another partition', async (t) => {
  const backup = (ResourceArn: string) => send(owner, 'CloudHSM V2', 'GetResourcePolicy', { ResourceArn })
  const inGovCloud = (arn: string): string => arn.replace(':aws:', ':aws-us-gov:')
  const arn = regional('cloudhsm', 'backup/backup-aaaaaaaaaaa')
  t.notRegex(await backup(arn), /AccessDenied/)
  t.regex(await backup(inGovCloud(arn)), /AccessDenied/)
  t.regex(
    await send(owner, 'EC2', 'RunInstances', { ...RUN, IamInstanceProfile: { Arn: inGovCloud(PROFILE) } }),
    /Invalid IAM Instance Profile/,
  )
  const Policy = policy(allow('s3:*', { ...to(ACCOUNT), Resource: `arn:aws-cn:s3:::${S3BucketName}` }))
  await t.throwsAsync(owner.s3.putBucketPolicy({ Bucket: S3BucketName, Policy }), { name: 'MalformedPolicy' })
})

const EC2_RESOURCES: ReadonlyArray<readonly [operation: string, input: Members, resource: string]> = [
  ['DeleteSecurityGroup', { GroupName: 'web' }, `security-group/${GroupId}`],
  ['CreateSecurityGroup', { GroupName: 'two', Description: 'two' }, `vpc/${VpcId}`],
  ['CreateNetworkInterface', { SubnetId }, `subnet/${SubnetId}`],
  ['RunInstances', { ...RUN, SecurityGroups: ['web'] }, `security-group/${GroupId}`],
  ['RunInstances', { ...RUN, NetworkInterfaces: [{ DeviceIndex: 0, SubnetId }] }, `subnet/${SubnetId}`],
  ['RunInstances', { ...RUN, BlockDeviceMappings: [{ Ebs: { SnapshotId } }] }, `snapshot/${SnapshotId}`],
  ['ModifyInstanceAttribute', { InstanceId, Groups: [GroupId] }, `security-group/${GroupId}`],
  ['DescribeInstanceAttribute', { InstanceId, Attribute: 'userData' }, `instance/${InstanceId}`],
  ['DescribeVpcAttribute', { VpcId, Attribute: 'enableDnsSupport' }, `vpc/${VpcId}`],
  ['DetachNetworkInterface', { AttachmentId }, `instance/${InstanceId}`],
  ['DetachNetworkInterface', { AttachmentId }, `network-interface/${InterfaceId}`],
  ['DetachVolume', { VolumeId }, `instance/${InstanceId}`],
  ['AssociateAddress', { InstanceId, AllocationId }, `elastic-ip/${AllocationId}`],
  ['DisassociateRouteTable', { AssociationId }, `route-table/${RouteTableId}`],
  ['ReplaceRouteTableAssociation', { AssociationId, RouteTableId }, `subnet/${SubnetId}`],
]

for (const [operation, input, resource] of EC2_RESOURCES) {
  test(`a Deny on the ${resource.split('/')[0]} refuses ${operation}, and STS decodes the reason`, async (t) => {
    const response = await send(await denying(`arn:aws:ec2:*:*:${resource}`), 'EC2', operation, input)
    const [, EncodedMessage = ''] = element(response, 'Message').split('. Encoded authorization failure message: ')
    const decode = (caller: Clients) => send(caller, 'STS', 'DecodeAuthorizationMessage', { EncodedMessage })
    t.regex(await decode(owner), new RegExp(`explicitDeny[^,]*true.*DENY.*${operation}.*${resource}`), response)
    t.regex(await decode(lab.as('guest')), /InvalidAuthorizationMessage/)
  })
}

test("a Deny on a log group's tag or on a subnet group holds", async (t) => {
  const byTag = await denying('*', { Condition: { StringEquals: { 'aws:ResourceTag/stage': 'live' } } })
  t.regex(await send(byTag, 'CloudWatch Logs', 'FilterLogEvents', { logGroupName: 'one' }), /explicit deny/)
  const instance = { DBInstanceIdentifier: 'a', DBInstanceClass: 'a', Engine: 'a', DBSubnetGroupName: 'ONE' }
  t.regex(
    await send(await denying(regional('rds', 'subgrp:one')), 'RDS', 'CreateDBInstance', instance),
    /explicit deny/,
  )
})

for (const [service, action, count] of [
  ['RDS', 'rds:AddTagsToResource', 5],
  ['Redshift', 'redshift:CreateTags', 5],
  ['CloudTrail', 'cloudtrail:AddTags', 1],
] as const) {
  test(`every operation of ${service} that creates a resource needs ${action}, but only for tags`, async (t) => {
    const caller = await lab.limitedTo(
      allow('*'),
      deny(action, { Condition: { StringEqualsIfExists: { 'aws:RequestTag/a': 'b' } } }),
    )
    const model = models.find(({ serviceId }) => serviceId === service) as ServiceModel
    t.plan(2 * count)
    for (const [operation, { input }] of Object.entries(model.operations)) {
      if (input === undefined || !/^(?:Create(?!Tags)|Copy|Restore)/.test(operation)) continue
      const [member] = membersOf(shapeOf(model, input)).find(([name]) => /^Tags(?:List)?$/.test(name)) ?? []
      if (member === undefined) continue
      const sample = sampleOf(model, input, [member, 'Key'], 'a') as Members
      const response = await send(caller, service, operation, { ...sample, [member]: [{ Key: 'a', Value: 'b' }] })
      if (response.includes('hsmlab does not have the operation')) continue
      t.regex(response, new RegExp(`${action} on resource: arn:`), operation)
      t.notRegex(await send(caller, service, operation, { ...sample, [member]: [] }), /explicit deny/, operation)
    }
  })
}

test('tags on a new log group need either tag action', async (t) => {
  const create = async (action: string, tags: Members) =>
    send(
      await lab.limitedTo(allow('logs:CreateLogGroup'), allow(`logs:${action}`)),
      'CloudWatch Logs',
      'CreateLogGroup',
      { logGroupName: action, ...tags },
    )
  const tagged = { tags: { a: 'b' } }
  t.regex(await create('GetLogEvents', tagged), /perform: logs:TagResource/)
  t.notRegex(await create('GetLogEvents', {}), /^refused/)
  for (const action of ['TagResource', 'TagLogGroup']) t.notRegex(await create(action, tagged), /^refused/)
})

test('an Allow on one log group does not allow DescribeLogGroups', async (t) => {
  const describe = async (resource: string) =>
    send(
      await lab.limitedTo(allow('logs:*', { Resource: regional('logs', resource) })),
      'CloudWatch Logs',
      'DescribeLogGroups',
      { logGroupIdentifiers: ['one'] },
    )
  t.regex(await describe('log-group:one:*'), /AccessDenied/)
  t.notRegex(await describe('log-group::log-stream:'), /^refused/)
})

for (const type of ['HsmClientCertificate', 'HsmConfiguration']) {
  test(`a Deny on the ARN of an ${type} refuses its deletion`, async (t) => {
    const caller = await denying(regional('redshift', `${type.toLowerCase()}:one`))
    t.regex(await send(caller, 'Redshift', `Delete${type}`, { [`${type}Identifier`]: 'one' }), /explicit deny/)
  })
}

for (const [service, type, snapshot] of [
  ['RDS', 'DBInstance', 'DBSnapshot'],
  ['Redshift', 'Cluster', 'ClusterSnapshot'],
] as const) {
  test(`Delete${type} needs Create${snapshot} only for a final snapshot`, async (t) => {
    const caller = await lab.limitedTo(allow(`${service.toLowerCase()}:Delete${type}`))
    const remove = (more: Members) => send(caller, service, `Delete${type}`, { [`${type}Identifier`]: 'none', ...more })
    t.regex(await remove({ [`Final${snapshot}Identifier`]: 'last' }), new RegExp(`:Create${snapshot} on resource`))
    t.regex(await remove({}), /NotFound/)
  })
}
