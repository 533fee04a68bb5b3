import type { Members } from './wire.ts'

const BUCKET = { Bucket: 'bucket-one' }
const OBJECT = { ...BUCKET, Key: 'one' }
const YEARS = { StartTime: '2020-01-01T00:00:00Z', EndTime: '2999-01-01T00:00:00Z' }
const ZEROS = '\0'.repeat(524_288)

const policyFor = (Principal: object, Action: string, Resource: string | ReadonlyArray<string>): string =>
  JSON.stringify({ Version: '2012-10-17', Statement: [{ Effect: 'Allow', Principal, Action, Resource }] })

/**
 * Calls that random generation would rarely get right. They create one resource of each kind, and are mutated later. `$keyid` stands for
 * the latest value of the response member with this name.
 */
export const VALID_CALLS: ReadonlyArray<readonly [service: string, operation: string, input: Members]> = [
  ['KMS', 'CreateKey', { KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' }],
  ['KMS', 'Sign', { KeyId: '$keyid', Message: 'AA==', SigningAlgorithm: 'ECDSA_SHA_256' }],
  ['KMS', 'Verify', { KeyId: '$keyid', Message: 'AA==', SigningAlgorithm: 'ECDSA_SHA_256', Signature: '$signature' }],
  ['KMS', 'CreateKey', { KeySpec: 'ECC_NIST_P256', KeyUsage: 'KEY_AGREEMENT' }],
  ['KMS', 'GetPublicKey', { KeyId: '$keyid' }],
  ['KMS', 'DeriveSharedSecret', { KeyId: '$keyid', KeyAgreementAlgorithm: 'ECDH', PublicKey: '$publickey' }],
  ['KMS', 'CreateKey', { KeySpec: 'HMAC_256', KeyUsage: 'GENERATE_VERIFY_MAC' }],
  ['KMS', 'GenerateMac', { KeyId: '$keyid', Message: 'AA==', MacAlgorithm: 'HMAC_SHA_256' }],
  ['KMS', 'VerifyMac', { KeyId: '$keyid', Message: 'AA==', MacAlgorithm: 'HMAC_SHA_256', Mac: '$mac' }],
  ['KMS', 'CreateKey', { Origin: 'EXTERNAL' }],
  [
    'KMS',
    'GetParametersForImport',
    { KeyId: '$keyid', WrappingAlgorithm: 'RSAES_OAEP_SHA_256', WrappingKeySpec: 'RSA_2048' },
  ],
  ['KMS', 'CreateKey', { MultiRegion: true }],
  ['KMS', 'ReplicateKey', { KeyId: '$keyid', ReplicaRegion: 'eu-west-1' }],
  [
    'KMS',
    'CreateGrant',
    { KeyId: '$keyid', GranteePrincipal: 'arn:aws:iam::000000000000:root', Operations: ['Decrypt'] },
  ],
  ['KMS', 'Encrypt', { KeyId: '$keyid', Plaintext: 'AA==', EncryptionContext: { one: 'two' } }],
  ['KMS', 'Decrypt', { CiphertextBlob: '$ciphertextblob', EncryptionContext: { one: 'two' } }],
  ['S3', 'CreateBucket', { ...BUCKET, ObjectLockEnabledForBucket: true }],
  ['S3 Control', 'ListTagsForResource', { AccountId: '000000000000', ResourceArn: `arn:aws:s3:::${BUCKET.Bucket}` }],
  ['S3', 'PutObject', { ...OBJECT, Body: 'one', ServerSideEncryption: 'aws:kms', SSEKMSKeyId: '$keyid' }],
  [
    'S3',
    'PutObjectRetention',
    { ...OBJECT, Retention: { Mode: 'GOVERNANCE', RetainUntilDate: '2999-01-01T00:00:00Z' } },
  ],
  [
    'S3',
    'PutObjectLockConfiguration',
    {
      ...BUCKET,
      ObjectLockConfiguration: {
        ObjectLockEnabled: 'Enabled',
        Rule: { DefaultRetention: { Mode: 'GOVERNANCE', Days: 1 } },
      },
    },
  ],
  [
    'S3',
    'PutBucketLifecycleConfiguration',
    {
      ...BUCKET,
      LifecycleConfiguration: { Rules: [{ Status: 'Enabled', Filter: { Prefix: 'o' }, Expiration: { Days: 1 } }] },
    },
  ],
  [
    'S3',
    'PutBucketCors',
    {
      ...BUCKET,
      CORSConfiguration: { CORSRules: [{ AllowedMethods: ['GET'], AllowedOrigins: ['*'], ExposeHeaders: ['ETag'] }] },
    },
  ],
  [
    'S3',
    'PutBucketPolicy',
    {
      ...BUCKET,
      Policy: policyFor({ Service: 'cloudtrail.amazonaws.com' }, 's3:*', [
        'arn:aws:s3:::bucket-one',
        'arn:aws:s3:::bucket-one/*',
      ]),
    },
  ],
  ['S3', 'CreateMultipartUpload', OBJECT],
  [
    'S3',
    'UploadPartCopy',
    { ...OBJECT, UploadId: '$uploadid', PartNumber: 1, CopySource: 'bucket-one/one', CopySourceRange: 'bytes=0-1' },
  ],
  [
    'S3',
    'CompleteMultipartUpload',
    { ...OBJECT, UploadId: '$uploadid', MultipartUpload: { Parts: [{ PartNumber: 1, ETag: '$etag' }] } },
  ],
  ['S3', 'CreateMultipartUpload', OBJECT],
  ['CloudTrail', 'CreateTrail', { Name: 'one', S3BucketName: 'bucket-one' }],
  [
    'CloudTrail',
    'PutEventSelectors',
    { TrailName: 'one', EventSelectors: [{ DataResources: [{ Type: 'AWS::S3::Object', Values: ['arn:aws:s3'] }] }] },
  ],
  ['CloudTrail', 'AddTags', { ResourceId: '$trailarn', TagsList: [{ Key: 'one', Value: 'two' }] }],
  ['CloudTrail', 'StartLogging', { Name: 'one' }],
  ['EC2', 'CreateVpc', { CidrBlock: '10.7.0.0/16' }],
  ['EC2', 'CreateSubnet', { VpcId: '$vpcid', CidrBlock: '10.7.1.0/24', AvailabilityZone: 'us-east-1a' }],
  ['EC2', 'CreateSecurityGroup', { VpcId: '$vpcid', GroupName: 'one', Description: 'one' }],
  [
    'EC2',
    'AuthorizeSecurityGroupIngress',
    {
      GroupId: '$groupid',
      IpPermissions: [{ IpProtocol: 'tcp', FromPort: 1, ToPort: 2, IpRanges: [{ CidrIp: '10.0.0.0/8' }] }],
    },
  ],
  [
    'EC2',
    'ModifySecurityGroupRules',
    {
      GroupId: '$groupid',
      SecurityGroupRules: [
        {
          SecurityGroupRuleId: '$securitygroupruleid',
          SecurityGroupRule: { IpProtocol: 'tcp', FromPort: 1, ToPort: 3, CidrIpv4: '10.0.0.0/8' },
        },
      ],
    },
  ],
  ['EC2', 'CreateNetworkAcl', { VpcId: '$vpcid' }],
  [
    'EC2',
    'CreateNetworkAclEntry',
    {
      NetworkAclId: '$networkaclid',
      RuleNumber: 1,
      Protocol: '6',
      PortRange: { From: 1, To: 2 },
      RuleAction: 'allow',
      Egress: false,
      CidrBlock: '10.0.0.0/8',
    },
  ],
  ['EC2', 'CreateInternetGateway', {}],
  ['EC2', 'AttachInternetGateway', { InternetGatewayId: '$internetgatewayid', VpcId: '$vpcid' }],
  ['EC2', 'CreateRouteTable', { VpcId: '$vpcid' }],
  [
    'EC2',
    'CreateRoute',
    { RouteTableId: '$routetableid', DestinationCidrBlock: '0.0.0.0/0', GatewayId: '$internetgatewayid' },
  ],
  ['EC2', 'RunInstances', { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1, SubnetId: '$subnetid' }],
  ['EC2', 'CreateVolume', { AvailabilityZone: 'us-east-1a', Size: 1, Encrypted: true }],
  ['EC2', 'AttachVolume', { VolumeId: '$volumeid', InstanceId: '$instanceid', Device: '/dev/sdf' }],
  ['EC2', 'CreateSnapshot', { VolumeId: '$volumeid' }],
  ['EC2', 'CopySnapshot', { SourceSnapshotId: '$snapshotid', SourceRegion: 'us-east-1' }],
  ['EBS', 'StartSnapshot', { VolumeSize: 1 }],
  [
    'EBS',
    'PutSnapshotBlock',
    {
      SnapshotId: '$snapshotid',
      BlockIndex: 0,
      BlockData: ZEROS,
      DataLength: ZEROS.length,
      ChecksumAlgorithm: 'SHA256',
      Checksum: 'B4VNL+8pega6gWheZgwzLeNtXRjVRpJ9MNqtbX/aFUE=',
    },
  ],
  ['EBS', 'CompleteSnapshot', { SnapshotId: '$snapshotid', ChangedBlocksCount: 1 }],
  ['EBS', 'ListSnapshotBlocks', { SnapshotId: '$snapshotid' }],
  ['EBS', 'GetSnapshotBlock', { SnapshotId: '$snapshotid', BlockIndex: 0, BlockToken: '$blocktoken' }],
  ['CloudWatch', 'PutMetricData', { Namespace: 'Shop', MetricData: [{ MetricName: 'Orders', Value: 1 }] }],
  [
    'CloudWatch',
    'PutMetricAlarm',
    {
      AlarmName: 'one',
      Namespace: 'Shop',
      MetricName: 'Orders',
      Statistic: 'Sum',
      Period: 60,
      EvaluationPeriods: 1,
      Threshold: 1,
      ComparisonOperator: 'LessThanThreshold',
    },
  ],
  ['CloudWatch', 'DescribeAlarms', {}],
  ['CloudWatch', 'SetAlarmState', { AlarmName: 'one', StateValue: 'OK', StateReason: 'one' }],
  ['CloudWatch', 'TagResource', { ResourceARN: '$alarmarn', Tags: [{ Key: 'one', Value: 'two' }] }],
  ['CloudWatch', 'UntagResource', { ResourceARN: '$alarmarn', TagKeys: ['one'] }],
  ['CloudWatch', 'ListTagsForResource', { ResourceARN: '$alarmarn' }],
  [
    'CloudWatch',
    'GetMetricStatistics',
    { Namespace: 'Shop', MetricName: 'Orders', ...YEARS, Period: 86_400_000, Statistics: ['Sum'] },
  ],
  [
    'CloudWatch',
    'GetMetricData',
    {
      ...YEARS,
      MetricDataQueries: [
        { Id: 'm', MetricStat: { Metric: { Namespace: 'Shop', MetricName: 'Orders' }, Period: 60, Stat: 'p50' } },
        { Id: 'e', Expression: 'm * 2' },
      ],
    },
  ],
  ['CloudWatch Logs', 'DescribeLogGroups', {}],
  [
    'CloudWatch Logs',
    'PutMetricFilter',
    {
      logGroupName: '$loggroupname',
      filterName: 'one',
      filterPattern: 'CN_LOGIN',
      metricTransformations: [{ metricName: 'one', metricNamespace: 'one', metricValue: '1' }],
    },
  ],
  ['CloudWatch Logs', 'DescribeMetricFilters', {}],
  ['CloudWatch Logs', 'DeleteMetricFilter', { logGroupName: '$loggroupname', filterName: 'one' }],
  ['CloudWatch Logs', 'DescribeLogStreams', { logGroupName: '$loggroupname' }],
  ['CloudWatch Logs', 'GetLogEvents', { logGroupName: '$loggroupname', logStreamName: '$logstreamname' }],
]
