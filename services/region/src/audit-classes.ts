import type { CloudHsmOperations } from '@hsmlab/aws-cloudhsm'
import type { CloudTrailOperations } from '@hsmlab/aws-cloudtrail'
import type { CloudWatchOperations, LogsOperations } from '@hsmlab/aws-cloudwatch'
import type { RdsOperations, RedshiftOperations } from '@hsmlab/aws-databases'
import type { EbsOperations, Ec2Operations, RamOperations } from '@hsmlab/aws-ec2'
import type { IamOperations, StsOperations } from '@hsmlab/aws-identity'
import type { Operations as KmsOperations } from '@hsmlab/aws-kit/kms-model'
import type { S3ControlOperations, S3Operations } from '@hsmlab/aws-s3'
import type { AuditClass } from '@hsmlab/protocol'

/** The groups of AWS operations, with what each means to an auditor. */
const GROUPS = {
  change: { auditClass: 'change', reason: 'creates, changes or deletes a resource' },
  use: { auditClass: 'use', reason: 'computes with a KMS key; a data key is the result, not material of that key' },
  publicKey: { auditClass: 'disclosure', reason: 'returns a public key, whose later uses KMS cannot see' },
  credentials: { auditClass: 'login', reason: 'returns temporary credentials' },
  content: { auditClass: 'none', reason: 'reads stored data; its call to KMS is an action of its own' },
  metadata: { auditClass: 'none', reason: 'reads settings, state or logs, and no key material' },
  noResource: { auditClass: 'none', reason: 'computes a result without a key or another resource' },
  unsupported: { auditClass: 'none', reason: 'is in the model, but hsmlab refuses it' },
} satisfies Record<string, Readonly<{ auditClass: AuditClass; reason: string }>>

type Group = keyof typeof GROUPS
type Groups<Name> = Readonly<Partial<Record<Group, ReadonlyArray<Name>>>>

/** Operations with these prefixes belong to `metadata` without being listed. */
const METADATA = /^(?:Describe|List)/
type ExplicitOperation<Operations> = Exclude<keyof Operations, `Describe${string}` | `List${string}`>

type MissingOperation<Operations, Table> = Exclude<
  ExplicitOperation<Operations>,
  (Table[keyof Table] & ReadonlyArray<unknown>)[number]
>
type Complete<Missing> = [Missing] extends [never] ? unknown : Readonly<{ theseOperationsNeedAGroup: Missing }>

/** The compiler refuses a table that lacks an operation of the service's model. */
const classify =
  <Operations>() =>
  <const Table extends Groups<ExplicitOperation<Operations>>>(
    table: Table & Complete<MissingOperation<Operations, Table>>,
  ): Groups<string> =>
    table as Groups<string>

/** Every supported AWS operation, by the name with which its service signs. */
// prettier-ignore
const SERVICES: Readonly<Record<string, Groups<string>>> = {
  cloudhsm: classify<CloudHsmOperations>()({
    change: [
      'CopyBackupToRegion', 'CreateCluster', 'CreateHsm', 'DeleteBackup', 'DeleteCluster', 'DeleteHsm',
      'DeleteResourcePolicy', 'InitializeCluster', 'ModifyBackupAttributes', 'ModifyCluster', 'PutResourcePolicy',
      'RestoreBackup', 'TagResource', 'UntagResource',
    ],
    metadata: ['GetResourcePolicy'],
  }),
  cloudtrail: classify<CloudTrailOperations>()({
    change: [
      'AddTags', 'CreateTrail', 'DeleteTrail', 'PutEventSelectors', 'RemoveTags', 'StartLogging', 'StopLogging',
      'UpdateTrail',
    ],
    metadata: ['GetEventSelectors', 'GetInsightSelectors', 'GetTrail', 'GetTrailStatus', 'LookupEvents'],
  }),
  ebs: classify<EbsOperations>()({
    change: ['CompleteSnapshot', 'PutSnapshotBlock', 'StartSnapshot'],
    content: ['GetSnapshotBlock'],
  }),
  ec2: classify<Ec2Operations>()({
    change: [
      'AcceptVpcPeeringConnection', 'AllocateAddress', 'AssociateAddress', 'AssociateIamInstanceProfile',
      'AssociateRouteTable', 'AttachInternetGateway', 'AttachVolume', 'AuthorizeSecurityGroupEgress',
      'AuthorizeSecurityGroupIngress', 'CopySnapshot', 'CreateInternetGateway', 'CreateKeyPair', 'CreateNatGateway',
      'CreateNetworkAcl', 'CreateNetworkAclEntry', 'CreateNetworkInterface', 'CreateRoute', 'CreateRouteTable',
      'CreateSecurityGroup', 'CreateSnapshot', 'CreateSubnet', 'CreateTags', 'CreateVolume', 'CreateVpc',
      'CreateVpcPeeringConnection', 'DeleteInternetGateway', 'DeleteKeyPair', 'DeleteNatGateway', 'DeleteNetworkAcl',
      'DeleteNetworkAclEntry', 'DeleteNetworkInterface', 'DeleteRoute', 'DeleteRouteTable', 'DeleteSecurityGroup',
      'DeleteSnapshot', 'DeleteSubnet', 'DeleteTags', 'DeleteVolume', 'DeleteVpc', 'DeleteVpcPeeringConnection',
      'DetachInternetGateway', 'DetachNetworkInterface', 'DetachVolume', 'DisableEbsEncryptionByDefault',
      'DisassociateAddress', 'DisassociateIamInstanceProfile', 'DisassociateRouteTable', 'EnableEbsEncryptionByDefault',
      'ImportKeyPair', 'ModifyEbsDefaultKmsKeyId', 'ModifyInstanceAttribute',
      'ModifyInstanceCapacityReservationAttributes', 'ModifyInstanceCpuOptions', 'ModifyInstanceCreditSpecification',
      'ModifyInstanceMaintenanceOptions', 'ModifyInstanceMetadataOptions', 'ModifyNetworkInterfaceAttribute',
      'ModifyPrivateDnsNameOptions', 'ModifySecurityGroupRules', 'ModifySubnetAttribute', 'ModifyVolume',
      'ModifyVpcAttribute', 'ModifyVpcTenancy', 'MonitorInstances', 'ReleaseAddress',
      'ReplaceIamInstanceProfileAssociation', 'ReplaceNetworkAclAssociation', 'ReplaceNetworkAclEntry', 'ReplaceRoute',
      'ReplaceRouteTableAssociation', 'ResetEbsDefaultKmsKeyId', 'RevokeSecurityGroupEgress',
      'RevokeSecurityGroupIngress', 'RunInstances', 'StartInstances', 'StopInstances', 'TerminateInstances',
      'UnmonitorInstances', 'UpdateSecurityGroupRuleDescriptionsEgress', 'UpdateSecurityGroupRuleDescriptionsIngress',
    ],
    metadata: ['GetEbsDefaultKmsKeyId', 'GetEbsEncryptionByDefault'],
  }),
  iam: classify<IamOperations>()({
    change: [
      'AddRoleToInstanceProfile', 'AddUserToGroup', 'AttachGroupPolicy', 'AttachRolePolicy', 'AttachUserPolicy',
      'CreateAccessKey', 'CreateGroup', 'CreateInstanceProfile', 'CreatePolicy', 'CreatePolicyVersion', 'CreateRole',
      'CreateServiceLinkedRole', 'CreateUser', 'DeleteAccessKey', 'DeleteGroup', 'DeleteGroupPolicy',
      'DeleteInstanceProfile', 'DeleteLoginProfile', 'DeletePolicy', 'DeletePolicyVersion', 'DeleteRole',
      'DeleteRolePermissionsBoundary', 'DeleteRolePolicy', 'DeleteServiceLinkedRole', 'DeleteUser',
      'DeleteUserPermissionsBoundary', 'DeleteUserPolicy', 'DetachGroupPolicy', 'DetachRolePolicy', 'DetachUserPolicy',
      'PutGroupPolicy', 'PutRolePermissionsBoundary', 'PutRolePolicy', 'PutUserPermissionsBoundary', 'PutUserPolicy',
      'RemoveRoleFromInstanceProfile', 'RemoveUserFromGroup', 'SetDefaultPolicyVersion', 'TagInstanceProfile',
      'TagPolicy', 'TagRole', 'TagUser', 'UntagInstanceProfile', 'UntagPolicy', 'UntagRole', 'UntagUser',
      'UpdateAccessKey', 'UpdateAssumeRolePolicy', 'UpdateGroup', 'UpdateRole', 'UpdateRoleDescription', 'UpdateUser',
    ],
    metadata: [
      'GetAccessKeyLastUsed', 'GetGroup', 'GetGroupPolicy', 'GetInstanceProfile', 'GetLoginProfile', 'GetPolicy',
      'GetPolicyVersion', 'GetRole', 'GetRolePolicy', 'GetServiceLinkedRoleDeletionStatus', 'GetUser', 'GetUserPolicy',
    ],
  }),
  kms: classify<KmsOperations>()({
    change: [
      'CancelKeyDeletion', 'ConnectCustomKeyStore', 'CreateAlias', 'CreateCustomKeyStore', 'CreateGrant', 'CreateKey',
      'DeleteAlias', 'DeleteCustomKeyStore', 'DeleteImportedKeyMaterial', 'DisableKey', 'DisableKeyRotation',
      'DisconnectCustomKeyStore', 'EnableKey', 'EnableKeyRotation', 'ImportKeyMaterial', 'PutKeyPolicy', 'ReplicateKey',
      'RetireGrant', 'RevokeGrant', 'RotateKeyOnDemand', 'ScheduleKeyDeletion', 'TagResource', 'UntagResource',
      'UpdateAlias', 'UpdateCustomKeyStore', 'UpdateKeyDescription', 'UpdatePrimaryRegion',
    ],
    use: [
      'Decapsulate', 'Decrypt', 'DeriveSharedSecret', 'Encapsulate', 'Encrypt', 'GenerateDataKey',
      'GenerateDataKeyPair', 'GenerateDataKeyPairWithoutPlaintext', 'GenerateDataKeyWithoutPlaintext', 'GenerateMac',
      'ReEncrypt', 'Sign', 'Verify', 'VerifyMac',
    ],
    publicKey: ['GetPublicKey'],
    metadata: ['GetKeyLastUsage', 'GetKeyPolicy', 'GetKeyRotationStatus', 'GetParametersForImport'],
    noResource: ['GenerateRandom'],
  }),
  logs: classify<LogsOperations>()({
    change: [
      'AssociateKmsKey', 'CreateLogGroup', 'DeleteLogGroup', 'DeleteMetricFilter', 'DeleteRetentionPolicy',
      'DisassociateKmsKey', 'PutLogGroupDeletionProtection', 'PutMetricFilter', 'PutRetentionPolicy', 'TagLogGroup',
      'TagResource', 'UntagLogGroup', 'UntagResource',
    ],
    metadata: ['FilterLogEvents', 'GetLogEvents'],
    noResource: ['TestMetricFilter'],
  }),
  monitoring: classify<CloudWatchOperations>()({
    change: [
      'DeleteAlarms', 'DisableAlarmActions', 'EnableAlarmActions', 'PutMetricAlarm', 'PutMetricData', 'SetAlarmState',
      'TagResource', 'UntagResource',
    ],
    metadata: ['GetMetricData', 'GetMetricStatistics'],
  }),
  ram: classify<RamOperations>()({
    change: [
      'AssociateResourceShare', 'CreateResourceShare', 'DeleteResourceShare', 'DisassociateResourceShare',
      'PromoteResourceShareCreatedFromPolicy',
    ],
    metadata: ['GetResourceShareAssociations', 'GetResourceShares'],
  }),
  rds: classify<RdsOperations>()({
    change: [
      'AddTagsToResource', 'CopyDBSnapshot', 'CreateDBInstance', 'CreateDBSnapshot', 'CreateDBSubnetGroup',
      'DeleteDBInstance', 'DeleteDBSnapshot', 'DeleteDBSubnetGroup', 'ModifyDBInstance', 'ModifyDBSnapshot',
      'ModifyDBSubnetGroup', 'RebootDBInstance', 'RemoveTagsFromResource', 'RestoreDBInstanceFromDBSnapshot',
      'StartDBInstance', 'StopDBInstance',
    ],
  }),
  redshift: classify<RedshiftOperations>()({
    change: [
      'CopyClusterSnapshot', 'CreateCluster', 'CreateClusterSnapshot', 'CreateClusterSubnetGroup',
      'CreateHsmClientCertificate', 'CreateHsmConfiguration', 'CreateTags', 'DeleteCluster', 'DeleteClusterSnapshot',
      'DeleteClusterSubnetGroup', 'DeleteHsmClientCertificate', 'DeleteHsmConfiguration', 'DeleteTags', 'ModifyCluster',
      'ModifyClusterSubnetGroup', 'PauseCluster', 'RebootCluster', 'RestoreFromClusterSnapshot', 'ResumeCluster',
      'RotateEncryptionKey',
    ],
  }),
  s3: classify<S3Operations & S3ControlOperations>()({
    change: [
      'AbortMultipartUpload', 'CompleteMultipartUpload', 'CopyObject', 'CreateBucket', 'CreateMultipartUpload',
      'DeleteBucket', 'DeleteBucketCors', 'DeleteBucketEncryption', 'DeleteBucketLifecycle',
      'DeleteBucketOwnershipControls', 'DeleteBucketPolicy', 'DeleteBucketTagging', 'DeleteObject',
      'DeleteObjectTagging', 'DeleteObjects', 'DeletePublicAccessBlock', 'PutBucketAcl', 'PutBucketCors',
      'PutBucketEncryption', 'PutBucketLifecycleConfiguration', 'PutBucketOwnershipControls', 'PutBucketPolicy',
      'PutBucketTagging', 'PutBucketVersioning', 'PutObject', 'PutObjectAcl', 'PutObjectLegalHold',
      'PutObjectLockConfiguration', 'PutObjectRetention', 'PutObjectTagging', 'PutPublicAccessBlock', 'TagResource',
      'UntagResource', 'UploadPart', 'UploadPartCopy',
    ],
    content: ['GetObject'],
    metadata: [
      'GetBucketAccelerateConfiguration', 'GetBucketAcl', 'GetBucketCors', 'GetBucketEncryption',
      'GetBucketLifecycleConfiguration', 'GetBucketLocation', 'GetBucketLogging', 'GetBucketNotificationConfiguration',
      'GetBucketOwnershipControls', 'GetBucketPolicy', 'GetBucketPolicyStatus', 'GetBucketReplication',
      'GetBucketRequestPayment', 'GetBucketTagging', 'GetBucketVersioning', 'GetBucketWebsite', 'GetObjectAcl',
      'GetObjectAttributes', 'GetObjectLegalHold', 'GetObjectLockConfiguration', 'GetObjectRetention',
      'GetObjectTagging', 'GetPublicAccessBlock', 'HeadBucket', 'HeadObject',
    ],
  }),
  sts: classify<StsOperations>()({
    credentials: ['AssumeRole', 'AssumeRoleWithWebIdentity', 'GetFederationToken', 'GetSessionToken'],
    metadata: ['GetAccessKeyInfo', 'GetCallerIdentity'],
    noResource: ['DecodeAuthorizationMessage'],
    unsupported: [
      'AssumeRoleWithSAML', 'AssumeRoot', 'GetCertificate', 'GetDelegatedAccessToken', 'GetScopedCredentials',
      'GetTrustBundles', 'GetWebIdentityToken', 'IssueWorkloadIdentityContext',
    ],
  }),
}

const classes = new Map<string, AuditClass>()

/** The class of an operation. Returns `undefined` for an operation that hsmlab lacks, and for an event that a service writes by itself. */
export const auditClassOf = (signingName: string, operation: string): AuditClass | undefined => {
  if (classes.size === 0) {
    for (const [service, groups] of Object.entries(SERVICES)) {
      for (const [group, names] of Object.entries(groups)) {
        for (const name of names) classes.set(`${service}:${name}`, GROUPS[group as Group].auditClass)
      }
    }
  }
  return METADATA.test(operation) ? GROUPS.metadata.auditClass : classes.get(`${signingName}:${operation}`)
}
