import { ACCOUNT, allow, deny, roleArn, userArn } from '@hsmlab/aws-front/testing'
import { type Clients, element, get, type Lab } from './lab.ts'
import { bySession, nothing, type Probe } from './probe.ts'

const STARTED = Math.floor(Date.now() / 1000) - 1
const SINCE = ['DateGreaterThan', String(STARTED)] as const
const TIME = { 'aws:CurrentTime': SINCE, 'aws:EpochTime': ['NumericGreaterThan', String(STARTED)] } as const

/** Puts the Deny into a bucket policy that otherwise allows everyone. */
const byBucket = (
  title: string,
  values: Probe['values'],
  call: (lab: Lab, Bucket: string) => Promise<unknown>,
): Probe => ({
  title,
  values,
  attempt: async (lab, Condition) => {
    const Bucket = await lab.newBucket()
    await lab.owner.s3.deletePublicAccessBlock({ Bucket })
    await lab.putPolicy(Bucket, allow('s3:*'), deny('s3:*', { Condition }))
    return call(lab, Bucket)
  },
})

const listAs = (title: string, values: Probe['values'], callerIn: (lab: Lab) => Promise<Clients>): Probe =>
  byBucket(title, values, async (lab, Bucket) => (await callerIn(lab)).s3.listObjectsV2({ Bucket }))

const TAGS = {
  'Tags.member.1.Key': 'floor',
  'Tags.member.1.Value': '2',
  'Tags.member.2.Key': 'job',
  'Tags.member.2.Value': 'backup',
  'TransitiveTagKeys.member.1': 'job',
  SourceIdentity: 'alice',
}

/** The probes that do not need an IAM file. */
export const OPEN_PROBES: ReadonlyArray<Probe> = [
  listAs(
    "a role's request",
    {
      ...TIME,
      'aws:PrincipalArn': roleArn('admin'),
      'aws:PrincipalType': 'AssumedRole',
      'aws:userid': ['StringLike', 'AROA*:job'],
      'aws:username': undefined,
      'aws:TokenIssueTime': SINCE,
      'aws:MultiFactorAuthPresent': 'false',
      'aws:SourceIdentity': 'alice',
      'aws:PrincipalTag/floor': '2',
    },
    (lab) => lab.assume('admin', TAGS),
  ),
  listAs(
    'the request of a role that a role assumed',
    { 'aws:SourceIdentity': 'alice', 'aws:PrincipalTag/job': 'backup', 'aws:PrincipalTag/floor': undefined },
    async (lab) => lab.assume('idle', {}, await lab.assume('admin', TAGS)),
  ),
  listAs(
    'a request with MFA',
    { 'aws:MultiFactorAuthPresent': 'true', 'aws:MultiFactorAuthAge': ['NumericLessThan', '600'] },
    async ({ owner, sessionIn }) =>
      sessionIn(await owner.sts('GetSessionToken', { SerialNumber: 'GAHT12345678', TokenCode: '123456' })),
  ),
  byBucket(
    'an anonymous request',
    {
      ...TIME,
      'aws:PrincipalAccount': 'anonymous',
      'aws:PrincipalType': 'Anonymous',
      'aws:PrincipalArn': undefined,
      'aws:userid': 'anonymous',
      'aws:Referer': 'https://example.com/',
      'aws:RequestedRegion': 'us-east-1',
      'aws:ResourceAccount': ACCOUNT,
      'aws:ViaAWSService': 'false',
      's3:authType': undefined,
      's3:signatureversion': undefined,
    },
    ({ endpoint }, Bucket) => get(`${endpoint}/${Bucket}`, { referer: 'https://example.com/' }),
  ),
  byBucket(
    "CloudTrail's request",
    {
      ...TIME,
      'aws:PrincipalIsAWSService': 'true',
      'aws:PrincipalServiceName': 'cloudtrail.amazonaws.com',
      'aws:PrincipalServiceNamesList': 'cloudtrail.amazonaws.com',
      'aws:SourceAccount': ACCOUNT,
      'aws:SourceArn': ['ArnLike', `arn:aws:cloudtrail:us-east-1:${ACCOUNT}:trail/*`],
      's3:authType': 'REST-HEADER',
    },
    async ({ owner }, Name) => {
      await owner.cloudtrail('CreateTrail', { Name, S3BucketName: Name })
      await owner.cloudtrail('DeleteTrail', { Name })
    },
  ),
]

const tagged = (type: string) => ({
  'TagSpecification.1.ResourceType': type,
  'TagSpecification.1.Tag.1.Key': 'team',
  'TagSpecification.1.Tag.1.Value': 'a',
})
const VOLUME = { AvailabilityZone: 'us-east-1a', Size: '1', VolumeType: 'gp3', Iops: '3000', ...tagged('volume') }

export const GLOBAL_PROBES: ReadonlyArray<Probe> = [
  ...OPEN_PROBES,
  listAs(
    "a user's request",
    {
      'aws:PrincipalAccount': ACCOUNT,
      'aws:PrincipalArn': userArn('owner'),
      'aws:PrincipalType': 'User',
      'aws:PrincipalIsAWSService': 'false',
      'aws:userid': ['StringLike', 'AIDA*'],
      'aws:username': 'owner',
      'aws:TokenIssueTime': undefined,
      'aws:MultiFactorAuthPresent': undefined,
      'aws:SecureTransport': 'true',
      'aws:SourceIp': ['IpAddress', '127.0.0.0/8'],
      'aws:UserAgent': ['StringLike', 'aws-sdk-js/*'],
    },
    async ({ owner }) => owner,
  ),
  listAs('the request of a role with tags in the IAM file', { 'aws:PrincipalTag/team': 'keys' }, (lab) =>
    lab.assume('admin'),
  ),
  bySession(
    'CreateVolume',
    'ec2:CreateVolume',
    {
      'ec2:Encrypted': 'false',
      'ec2:Region': 'us-east-1',
      'ec2:VolumeIops': '3000',
      'ec2:VolumeSize': '1',
      'ec2:VolumeType': 'gp3',
    },
    nothing,
    ({ ec2 }) => ec2('CreateVolume', VOLUME),
  ),
  bySession('the tags of CreateVolume', 'ec2:CreateTags', { 'ec2:CreateAction': 'CreateVolume' }, nothing, ({ ec2 }) =>
    ec2('CreateVolume', VOLUME),
  ),
  bySession(
    'DeleteVolume',
    'ec2:DeleteVolume',
    { 'ec2:ResourceTag/team': 'a' },
    async ({ owner }) => element(await owner.ec2('CreateVolume', VOLUME), 'volumeId'),
    ({ ec2 }, VolumeId) => ec2('DeleteVolume', { VolumeId }),
  ),
  {
    title: 'RunInstances',
    values: { 'ec2:InstanceType': 't3.micro' },
    attempt: async ({ limitedTo }, Condition) => {
      const { ec2 } = await limitedTo(allow('*'), deny('ec2:*', { Resource: 'arn:aws:ec2:*:*:instance/*', Condition }))
      return ec2('RunInstances', { ImageId: 'ami-12345678', InstanceType: 't3.micro', MinCount: '1', MaxCount: '1' })
    },
  },
]
