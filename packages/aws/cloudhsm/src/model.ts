/** Made by `scripts/aws/make-aws-model cloudhsmv2` from @aws-sdk/client-cloudhsm-v2 3.1188.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "CloudHSM V2",
  "signingName": "cloudhsm",
  "apiVersion": "2017-04-28",
  "endpointPrefix": "cloudhsmv2",
  "jsonVersion": "1.1",
  "protocol": "json",
  "serviceId": "CloudHSM V2",
  "targetPrefix": "BaldrApiService",
  "namespace": "com.amazonaws.cloudhsmv2",
  "operations": {
    "CopyBackupToRegion": {"method": "POST", "path": "/", "input": "CopyBackupToRegionRequest", "output": "CopyBackupToRegionResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "CreateCluster": {"method": "POST", "path": "/", "input": "CreateClusterRequest", "output": "CreateClusterResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "CreateHsm": {"method": "POST", "path": "/", "input": "CreateHsmRequest", "output": "CreateHsmResponse", "errors": ["CloudHsmInternalFailureException", "CloudHsmServiceException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmAccessDeniedException"]},
    "DeleteBackup": {"method": "POST", "path": "/", "input": "DeleteBackupRequest", "output": "DeleteBackupResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException"]},
    "DeleteCluster": {"method": "POST", "path": "/", "input": "DeleteClusterRequest", "output": "DeleteClusterResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "DeleteHsm": {"method": "POST", "path": "/", "input": "DeleteHsmRequest", "output": "DeleteHsmResponse", "errors": ["CloudHsmInternalFailureException", "CloudHsmServiceException", "CloudHsmResourceNotFoundException", "CloudHsmInvalidRequestException", "CloudHsmAccessDeniedException"]},
    "DeleteResourcePolicy": {"method": "POST", "path": "/", "input": "DeleteResourcePolicyRequest", "output": "DeleteResourcePolicyResponse", "errors": ["CloudHsmInternalFailureException", "CloudHsmServiceException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmAccessDeniedException"]},
    "DescribeBackups": {"method": "POST", "path": "/", "input": "DescribeBackupsRequest", "output": "DescribeBackupsResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "DescribeClusters": {"method": "POST", "path": "/", "input": "DescribeClustersRequest", "output": "DescribeClustersResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "GetResourcePolicy": {"method": "POST", "path": "/", "input": "GetResourcePolicyRequest", "output": "GetResourcePolicyResponse", "errors": ["CloudHsmInternalFailureException", "CloudHsmServiceException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmAccessDeniedException"]},
    "InitializeCluster": {"method": "POST", "path": "/", "input": "InitializeClusterRequest", "output": "InitializeClusterResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException"]},
    "ListTags": {"method": "POST", "path": "/", "input": "ListTagsRequest", "output": "ListTagsResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "ModifyBackupAttributes": {"method": "POST", "path": "/", "input": "ModifyBackupAttributesRequest", "output": "ModifyBackupAttributesResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException"]},
    "ModifyCluster": {"method": "POST", "path": "/", "input": "ModifyClusterRequest", "output": "ModifyClusterResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException"]},
    "PutResourcePolicy": {"method": "POST", "path": "/", "input": "PutResourcePolicyRequest", "output": "PutResourcePolicyResponse", "errors": ["CloudHsmInternalFailureException", "CloudHsmServiceException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmAccessDeniedException"]},
    "RestoreBackup": {"method": "POST", "path": "/", "input": "RestoreBackupRequest", "output": "RestoreBackupResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException"]},
    "TagResource": {"method": "POST", "path": "/", "input": "TagResourceRequest", "output": "TagResourceResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceLimitExceededException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]},
    "UntagResource": {"method": "POST", "path": "/", "input": "UntagResourceRequest", "output": "UntagResourceResponse", "errors": ["CloudHsmAccessDeniedException", "CloudHsmInternalFailureException", "CloudHsmInvalidRequestException", "CloudHsmResourceNotFoundException", "CloudHsmServiceException", "CloudHsmTagException"]}
  },
  "shapes": {
    "Backup": {"type": "structure", "required": ["BackupId"], "members": {"BackupId": {"shape": "BackupId"}, "BackupArn": {"shape": "BackupArn"}, "BackupState": {"shape": "BackupState"}, "ClusterId": {"shape": "ClusterId"}, "CreateTimestamp": {"shape": "Timestamp"}, "CopyTimestamp": {"shape": "Timestamp"}, "NeverExpires": {"shape": "Boolean"}, "SourceRegion": {"shape": "Region"}, "SourceBackup": {"shape": "BackupId"}, "SourceCluster": {"shape": "ClusterId"}, "DeleteTimestamp": {"shape": "Timestamp"}, "TagList": {"shape": "TagList"}, "HsmType": {"shape": "HsmType"}, "Mode": {"shape": "ClusterMode"}}},
    "BackupArn": {"type": "string", "pattern": "^(arn:aws(-(us-gov))?:cloudhsm:([a-z]{2}(-(gov|isob|iso))?-(east|west|north|south|central){1,2}-[0-9]{1}):[0-9]{12}:backup/)?backup-[2-7a-zA-Z]{11,16}"},
    "BackupId": {"type": "string", "pattern": "backup-[2-7a-zA-Z]{11,16}"},
    "BackupPolicy": {"type": "string", "enum": ["DEFAULT"]},
    "BackupRetentionPolicy": {"type": "structure", "members": {"Type": {"shape": "BackupRetentionType"}, "Value": {"shape": "BackupRetentionValue"}}},
    "BackupRetentionType": {"type": "string", "enum": ["DAYS"]},
    "BackupRetentionValue": {"type": "string", "min": 1, "max": 3, "pattern": "[0-9]+"},
    "BackupState": {"type": "string", "enum": ["CREATE_IN_PROGRESS", "READY", "DELETED", "PENDING_DELETION"]},
    "Backups": {"type": "list", "member": {"shape": "Backup"}},
    "BackupsMaxSize": {"type": "integer", "min": 1, "max": 50},
    "Boolean": {"type": "boolean"},
    "Cert": {"type": "string", "max": 20000, "pattern": "[a-zA-Z0-9+-/=\\s]*"},
    "Certificates": {"type": "structure", "members": {"ClusterCsr": {"shape": "Cert"}, "HsmCertificate": {"shape": "Cert"}, "AwsHardwareCertificate": {"shape": "Cert"}, "ManufacturerHardwareCertificate": {"shape": "Cert"}, "ClusterCertificate": {"shape": "Cert"}}},
    "CloudHsmAccessDeniedException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "errorMessage"}}},
    "CloudHsmArn": {"type": "string", "pattern": "arn:aws(-(us-gov))?:cloudhsm:([a-z]{2}(-(gov|isob|iso))?-(east|west|north|south|central){1,2}-[0-9]{1}):[0-9]{12}:(backup/backup|cluster/cluster|hsm/hsm)-[2-7a-zA-Z]{11,16}"},
    "CloudHsmInternalFailureException": {"type": "structure", "exception": true, "fault": true, "members": {"Message": {"shape": "errorMessage"}}},
    "CloudHsmInvalidRequestException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "errorMessage"}}},
    "CloudHsmResourceLimitExceededException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "errorMessage"}}},
    "CloudHsmResourceNotFoundException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "errorMessage"}}},
    "CloudHsmServiceException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "errorMessage"}}},
    "CloudHsmTagException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "errorMessage"}}},
    "Cluster": {"type": "structure", "members": {"BackupPolicy": {"shape": "BackupPolicy"}, "BackupRetentionPolicy": {"shape": "BackupRetentionPolicy"}, "ClusterId": {"shape": "ClusterId"}, "CreateTimestamp": {"shape": "Timestamp"}, "Hsms": {"shape": "Hsms"}, "HsmType": {"shape": "HsmType"}, "HsmTypeRollbackExpiration": {"shape": "Timestamp"}, "PreCoPassword": {"shape": "PreCoPassword"}, "SecurityGroup": {"shape": "SecurityGroup"}, "SourceBackupId": {"shape": "BackupId"}, "State": {"shape": "ClusterState"}, "StateMessage": {"shape": "StateMessage"}, "SubnetMapping": {"shape": "ExternalSubnetMapping"}, "VpcId": {"shape": "VpcId"}, "NetworkType": {"shape": "NetworkType"}, "Certificates": {"shape": "Certificates"}, "TagList": {"shape": "TagList"}, "Mode": {"shape": "ClusterMode"}}},
    "ClusterId": {"type": "string", "pattern": "cluster-[2-7a-zA-Z]{11,16}"},
    "ClusterMode": {"type": "string", "enum": ["FIPS", "NON_FIPS"]},
    "ClusterState": {"type": "string", "enum": ["CREATE_IN_PROGRESS", "UNINITIALIZED", "INITIALIZE_IN_PROGRESS", "INITIALIZED", "ACTIVE", "UPDATE_IN_PROGRESS", "MODIFY_IN_PROGRESS", "ROLLBACK_IN_PROGRESS", "DELETE_IN_PROGRESS", "DELETED", "DEGRADED", "PENDING_ROLLBACK"]},
    "Clusters": {"type": "list", "member": {"shape": "Cluster"}},
    "ClustersMaxSize": {"type": "integer", "min": 1, "max": 25},
    "CopyBackupToRegionRequest": {"type": "structure", "required": ["DestinationRegion", "BackupId"], "members": {"DestinationRegion": {"shape": "Region"}, "BackupId": {"shape": "BackupId"}, "TagList": {"shape": "TagList"}}},
    "CopyBackupToRegionResponse": {"type": "structure", "members": {"DestinationBackup": {"shape": "DestinationBackup"}}},
    "CreateClusterRequest": {"type": "structure", "required": ["HsmType", "SubnetIds"], "members": {"BackupRetentionPolicy": {"shape": "BackupRetentionPolicy"}, "HsmType": {"shape": "HsmType"}, "SourceBackupId": {"shape": "BackupArn"}, "SubnetIds": {"shape": "SubnetIds"}, "NetworkType": {"shape": "NetworkType"}, "TagList": {"shape": "TagList"}, "Mode": {"shape": "ClusterMode"}}},
    "CreateClusterResponse": {"type": "structure", "members": {"Cluster": {"shape": "Cluster"}}},
    "CreateHsmRequest": {"type": "structure", "required": ["ClusterId", "AvailabilityZone"], "members": {"ClusterId": {"shape": "ClusterId"}, "AvailabilityZone": {"shape": "ExternalAz"}, "IpAddress": {"shape": "IpAddress"}}},
    "CreateHsmResponse": {"type": "structure", "members": {"Hsm": {"shape": "Hsm"}}},
    "DeleteBackupRequest": {"type": "structure", "required": ["BackupId"], "members": {"BackupId": {"shape": "BackupId"}}},
    "DeleteBackupResponse": {"type": "structure", "members": {"Backup": {"shape": "Backup"}}},
    "DeleteClusterRequest": {"type": "structure", "required": ["ClusterId"], "members": {"ClusterId": {"shape": "ClusterId"}}},
    "DeleteClusterResponse": {"type": "structure", "members": {"Cluster": {"shape": "Cluster"}}},
    "DeleteHsmRequest": {"type": "structure", "required": ["ClusterId"], "members": {"ClusterId": {"shape": "ClusterId"}, "HsmId": {"shape": "HsmId"}, "EniId": {"shape": "EniId"}, "EniIp": {"shape": "IpAddress"}}},
    "DeleteHsmResponse": {"type": "structure", "members": {"HsmId": {"shape": "HsmId"}}},
    "DeleteResourcePolicyRequest": {"type": "structure", "members": {"ResourceArn": {"shape": "CloudHsmArn"}}},
    "DeleteResourcePolicyResponse": {"type": "structure", "members": {"ResourceArn": {"shape": "CloudHsmArn"}, "Policy": {"shape": "ResourcePolicy"}}},
    "DescribeBackupsRequest": {"type": "structure", "members": {"NextToken": {"shape": "NextToken"}, "MaxResults": {"shape": "BackupsMaxSize"}, "Filters": {"shape": "Filters"}, "Shared": {"shape": "Boolean"}, "SortAscending": {"shape": "Boolean"}}},
    "DescribeBackupsResponse": {"type": "structure", "members": {"Backups": {"shape": "Backups"}, "NextToken": {"shape": "NextToken"}}},
    "DescribeClustersRequest": {"type": "structure", "members": {"Filters": {"shape": "Filters"}, "NextToken": {"shape": "NextToken"}, "MaxResults": {"shape": "ClustersMaxSize"}}},
    "DescribeClustersResponse": {"type": "structure", "members": {"Clusters": {"shape": "Clusters"}, "NextToken": {"shape": "NextToken"}}},
    "DestinationBackup": {"type": "structure", "members": {"CreateTimestamp": {"shape": "Timestamp"}, "SourceRegion": {"shape": "Region"}, "SourceBackup": {"shape": "BackupId"}, "SourceCluster": {"shape": "ClusterId"}}},
    "EniId": {"type": "string", "pattern": "eni-[0-9a-fA-F]{8,17}"},
    "ExternalAz": {"type": "string", "pattern": "[a-z]{2}(-(gov))?-(east|west|north|south|central){1,2}-\\d[a-z]"},
    "ExternalSubnetMapping": {"type": "map", "key": {"shape": "ExternalAz"}, "value": {"shape": "SubnetId"}},
    "Field": {"type": "string", "pattern": "[a-zA-Z0-9_-]+"},
    "Filters": {"type": "map", "max": 30, "key": {"shape": "Field"}, "value": {"shape": "Strings"}},
    "GetResourcePolicyRequest": {"type": "structure", "members": {"ResourceArn": {"shape": "CloudHsmArn"}}},
    "GetResourcePolicyResponse": {"type": "structure", "members": {"Policy": {"shape": "ResourcePolicy"}}},
    "Hsm": {"type": "structure", "required": ["HsmId"], "members": {"AvailabilityZone": {"shape": "ExternalAz"}, "ClusterId": {"shape": "ClusterId"}, "SubnetId": {"shape": "SubnetId"}, "EniId": {"shape": "EniId"}, "EniIp": {"shape": "IpAddress"}, "EniIpV6": {"shape": "IpV6Address"}, "HsmId": {"shape": "HsmId"}, "HsmType": {"shape": "HsmType"}, "State": {"shape": "HsmState"}, "StateMessage": {"shape": "String"}}},
    "HsmId": {"type": "string", "pattern": "hsm-[2-7a-zA-Z]{11,16}"},
    "HsmState": {"type": "string", "enum": ["CREATE_IN_PROGRESS", "ACTIVE", "DEGRADED", "DELETE_IN_PROGRESS", "DELETED"]},
    "HsmType": {"type": "string", "max": 32, "pattern": "((p|)hsm[0-9][a-z.]*\\.[a-zA-Z]+)"},
    "Hsms": {"type": "list", "member": {"shape": "Hsm"}},
    "InitializeClusterRequest": {"type": "structure", "required": ["ClusterId", "SignedCert", "TrustAnchor"], "members": {"ClusterId": {"shape": "ClusterId"}, "SignedCert": {"shape": "Cert"}, "TrustAnchor": {"shape": "Cert"}}},
    "InitializeClusterResponse": {"type": "structure", "members": {"State": {"shape": "ClusterState"}, "StateMessage": {"shape": "StateMessage"}}},
    "IpAddress": {"type": "string", "pattern": "\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}"},
    "IpV6Address": {"type": "string", "max": 100},
    "ListTagsRequest": {"type": "structure", "required": ["ResourceId"], "members": {"ResourceId": {"shape": "ResourceId"}, "NextToken": {"shape": "NextToken"}, "MaxResults": {"shape": "MaxSize"}}},
    "ListTagsResponse": {"type": "structure", "required": ["TagList"], "members": {"TagList": {"shape": "TagList"}, "NextToken": {"shape": "NextToken"}}},
    "MaxSize": {"type": "integer", "min": 1, "max": 100},
    "ModifyBackupAttributesRequest": {"type": "structure", "required": ["BackupId", "NeverExpires"], "members": {"BackupId": {"shape": "BackupId"}, "NeverExpires": {"shape": "Boolean"}}},
    "ModifyBackupAttributesResponse": {"type": "structure", "members": {"Backup": {"shape": "Backup"}}},
    "ModifyClusterRequest": {"type": "structure", "required": ["ClusterId"], "members": {"HsmType": {"shape": "HsmType"}, "BackupRetentionPolicy": {"shape": "BackupRetentionPolicy"}, "ClusterId": {"shape": "ClusterId"}}},
    "ModifyClusterResponse": {"type": "structure", "members": {"Cluster": {"shape": "Cluster"}}},
    "NetworkType": {"type": "string", "enum": ["IPV4", "DUALSTACK"]},
    "NextToken": {"type": "string", "max": 256, "pattern": ".*"},
    "PreCoPassword": {"type": "string", "min": 7, "max": 32},
    "PutResourcePolicyRequest": {"type": "structure", "members": {"ResourceArn": {"shape": "CloudHsmArn"}, "Policy": {"shape": "ResourcePolicy"}}},
    "PutResourcePolicyResponse": {"type": "structure", "members": {"ResourceArn": {"shape": "CloudHsmArn"}, "Policy": {"shape": "ResourcePolicy"}}},
    "Region": {"type": "string", "pattern": "[a-z]{2}(-(gov))?-(east|west|north|south|central){1,2}-\\d"},
    "ResourceId": {"type": "string", "pattern": "(?:cluster|backup)-[2-7a-zA-Z]{11,16}"},
    "ResourcePolicy": {"type": "string", "min": 1, "max": 20000},
    "RestoreBackupRequest": {"type": "structure", "required": ["BackupId"], "members": {"BackupId": {"shape": "BackupId"}}},
    "RestoreBackupResponse": {"type": "structure", "members": {"Backup": {"shape": "Backup"}}},
    "SecurityGroup": {"type": "string", "pattern": "sg-[0-9a-fA-F]{8,17}"},
    "StateMessage": {"type": "string", "max": 300, "pattern": ".*"},
    "String": {"type": "string"},
    "Strings": {"type": "list", "member": {"shape": "String"}},
    "SubnetId": {"type": "string", "pattern": "subnet-[0-9a-fA-F]{8,17}"},
    "SubnetIds": {"type": "list", "min": 1, "max": 10, "member": {"shape": "SubnetId"}},
    "Tag": {"type": "structure", "required": ["Key", "Value"], "members": {"Key": {"shape": "TagKey"}, "Value": {"shape": "TagValue"}}},
    "TagKey": {"type": "string", "min": 1, "max": 128, "pattern": "^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$"},
    "TagKeyList": {"type": "list", "min": 1, "max": 50, "member": {"shape": "TagKey"}},
    "TagList": {"type": "list", "min": 1, "max": 50, "member": {"shape": "Tag"}},
    "TagResourceRequest": {"type": "structure", "required": ["ResourceId", "TagList"], "members": {"ResourceId": {"shape": "ResourceId"}, "TagList": {"shape": "TagList"}}},
    "TagResourceResponse": {"type": "structure", "members": {}},
    "TagValue": {"type": "string", "min": 0, "max": 256, "pattern": "^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$"},
    "Timestamp": {"type": "timestamp"},
    "UntagResourceRequest": {"type": "structure", "required": ["ResourceId", "TagKeyList"], "members": {"ResourceId": {"shape": "ResourceId"}, "TagKeyList": {"shape": "TagKeyList"}}},
    "UntagResourceResponse": {"type": "structure", "members": {}},
    "VpcId": {"type": "string", "pattern": "vpc-[0-9a-fA-F]"},
    "errorMessage": {"type": "string"}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  CopyBackupToRegion: { input: CopyBackupToRegionRequest; output: CopyBackupToRegionResponse }
  CreateCluster: { input: CreateClusterRequest; output: CreateClusterResponse }
  CreateHsm: { input: CreateHsmRequest; output: CreateHsmResponse }
  DeleteBackup: { input: DeleteBackupRequest; output: DeleteBackupResponse }
  DeleteCluster: { input: DeleteClusterRequest; output: DeleteClusterResponse }
  DeleteHsm: { input: DeleteHsmRequest; output: DeleteHsmResponse }
  DeleteResourcePolicy: { input: DeleteResourcePolicyRequest; output: DeleteResourcePolicyResponse }
  DescribeBackups: { input: DescribeBackupsRequest; output: DescribeBackupsResponse }
  DescribeClusters: { input: DescribeClustersRequest; output: DescribeClustersResponse }
  GetResourcePolicy: { input: GetResourcePolicyRequest; output: GetResourcePolicyResponse }
  InitializeCluster: { input: InitializeClusterRequest; output: InitializeClusterResponse }
  ListTags: { input: ListTagsRequest; output: ListTagsResponse }
  ModifyBackupAttributes: { input: ModifyBackupAttributesRequest; output: ModifyBackupAttributesResponse }
  ModifyCluster: { input: ModifyClusterRequest; output: ModifyClusterResponse }
  PutResourcePolicy: { input: PutResourcePolicyRequest; output: PutResourcePolicyResponse }
  RestoreBackup: { input: RestoreBackupRequest; output: RestoreBackupResponse }
  TagResource: { input: TagResourceRequest; output: TagResourceResponse }
  UntagResource: { input: UntagResourceRequest; output: UntagResourceResponse }
}

export type Backup = Readonly<{ BackupId: string; BackupArn?: string | undefined; BackupState?: 'CREATE_IN_PROGRESS' | 'READY' | 'DELETED' | 'PENDING_DELETION' | undefined; ClusterId?: string | undefined; CreateTimestamp?: Micros | undefined; CopyTimestamp?: Micros | undefined; NeverExpires?: boolean | undefined; SourceRegion?: string | undefined; SourceBackup?: string | undefined; SourceCluster?: string | undefined; DeleteTimestamp?: Micros | undefined; TagList?: ReadonlyArray<Tag> | undefined; HsmType?: string | undefined; Mode?: 'FIPS' | 'NON_FIPS' | undefined }>
export type BackupRetentionPolicy = Readonly<{ Type?: 'DAYS' | undefined; Value?: string | undefined }>
export type Certificates = Readonly<{ ClusterCsr?: string | undefined; HsmCertificate?: string | undefined; AwsHardwareCertificate?: string | undefined; ManufacturerHardwareCertificate?: string | undefined; ClusterCertificate?: string | undefined }>
export type Cluster = Readonly<{ BackupPolicy?: 'DEFAULT' | undefined; BackupRetentionPolicy?: BackupRetentionPolicy | undefined; ClusterId?: string | undefined; CreateTimestamp?: Micros | undefined; Hsms?: ReadonlyArray<Hsm> | undefined; HsmType?: string | undefined; HsmTypeRollbackExpiration?: Micros | undefined; PreCoPassword?: string | undefined; SecurityGroup?: string | undefined; SourceBackupId?: string | undefined; State?: 'CREATE_IN_PROGRESS' | 'UNINITIALIZED' | 'INITIALIZE_IN_PROGRESS' | 'INITIALIZED' | 'ACTIVE' | 'UPDATE_IN_PROGRESS' | 'MODIFY_IN_PROGRESS' | 'ROLLBACK_IN_PROGRESS' | 'DELETE_IN_PROGRESS' | 'DELETED' | 'DEGRADED' | 'PENDING_ROLLBACK' | undefined; StateMessage?: string | undefined; SubnetMapping?: Readonly<Record<string, string>> | undefined; VpcId?: string | undefined; NetworkType?: 'IPV4' | 'DUALSTACK' | undefined; Certificates?: Certificates | undefined; TagList?: ReadonlyArray<Tag> | undefined; Mode?: 'FIPS' | 'NON_FIPS' | undefined }>
export type CopyBackupToRegionRequest = Readonly<{ DestinationRegion: string; BackupId: string; TagList?: ReadonlyArray<Tag> | undefined }>
export type CopyBackupToRegionResponse = Readonly<{ DestinationBackup?: DestinationBackup | undefined }>
export type CreateClusterRequest = Readonly<{ BackupRetentionPolicy?: BackupRetentionPolicy | undefined; HsmType: string; SourceBackupId?: string | undefined; SubnetIds: ReadonlyArray<string>; NetworkType?: 'IPV4' | 'DUALSTACK' | undefined; TagList?: ReadonlyArray<Tag> | undefined; Mode?: 'FIPS' | 'NON_FIPS' | undefined }>
export type CreateClusterResponse = Readonly<{ Cluster?: Cluster | undefined }>
export type CreateHsmRequest = Readonly<{ ClusterId: string; AvailabilityZone: string; IpAddress?: string | undefined }>
export type CreateHsmResponse = Readonly<{ Hsm?: Hsm | undefined }>
export type DeleteBackupRequest = Readonly<{ BackupId: string }>
export type DeleteBackupResponse = Readonly<{ Backup?: Backup | undefined }>
export type DeleteClusterRequest = Readonly<{ ClusterId: string }>
export type DeleteClusterResponse = Readonly<{ Cluster?: Cluster | undefined }>
export type DeleteHsmRequest = Readonly<{ ClusterId: string; HsmId?: string | undefined; EniId?: string | undefined; EniIp?: string | undefined }>
export type DeleteHsmResponse = Readonly<{ HsmId?: string | undefined }>
export type DeleteResourcePolicyRequest = Readonly<{ ResourceArn?: string | undefined }>
export type DeleteResourcePolicyResponse = Readonly<{ ResourceArn?: string | undefined; Policy?: string | undefined }>
export type DescribeBackupsRequest = Readonly<{ NextToken?: string | undefined; MaxResults?: number | undefined; Filters?: Readonly<Record<string, ReadonlyArray<string>>> | undefined; Shared?: boolean | undefined; SortAscending?: boolean | undefined }>
export type DescribeBackupsResponse = Readonly<{ Backups?: ReadonlyArray<Backup> | undefined; NextToken?: string | undefined }>
export type DescribeClustersRequest = Readonly<{ Filters?: Readonly<Record<string, ReadonlyArray<string>>> | undefined; NextToken?: string | undefined; MaxResults?: number | undefined }>
export type DescribeClustersResponse = Readonly<{ Clusters?: ReadonlyArray<Cluster> | undefined; NextToken?: string | undefined }>
export type DestinationBackup = Readonly<{ CreateTimestamp?: Micros | undefined; SourceRegion?: string | undefined; SourceBackup?: string | undefined; SourceCluster?: string | undefined }>
export type GetResourcePolicyRequest = Readonly<{ ResourceArn?: string | undefined }>
export type GetResourcePolicyResponse = Readonly<{ Policy?: string | undefined }>
export type Hsm = Readonly<{ AvailabilityZone?: string | undefined; ClusterId?: string | undefined; SubnetId?: string | undefined; EniId?: string | undefined; EniIp?: string | undefined; EniIpV6?: string | undefined; HsmId: string; HsmType?: string | undefined; State?: 'CREATE_IN_PROGRESS' | 'ACTIVE' | 'DEGRADED' | 'DELETE_IN_PROGRESS' | 'DELETED' | undefined; StateMessage?: string | undefined }>
export type InitializeClusterRequest = Readonly<{ ClusterId: string; SignedCert: string; TrustAnchor: string }>
export type InitializeClusterResponse = Readonly<{ State?: 'CREATE_IN_PROGRESS' | 'UNINITIALIZED' | 'INITIALIZE_IN_PROGRESS' | 'INITIALIZED' | 'ACTIVE' | 'UPDATE_IN_PROGRESS' | 'MODIFY_IN_PROGRESS' | 'ROLLBACK_IN_PROGRESS' | 'DELETE_IN_PROGRESS' | 'DELETED' | 'DEGRADED' | 'PENDING_ROLLBACK' | undefined; StateMessage?: string | undefined }>
export type ListTagsRequest = Readonly<{ ResourceId: string; NextToken?: string | undefined; MaxResults?: number | undefined }>
export type ListTagsResponse = Readonly<{ TagList: ReadonlyArray<Tag>; NextToken?: string | undefined }>
export type ModifyBackupAttributesRequest = Readonly<{ BackupId: string; NeverExpires: boolean }>
export type ModifyBackupAttributesResponse = Readonly<{ Backup?: Backup | undefined }>
export type ModifyClusterRequest = Readonly<{ HsmType?: string | undefined; BackupRetentionPolicy?: BackupRetentionPolicy | undefined; ClusterId: string }>
export type ModifyClusterResponse = Readonly<{ Cluster?: Cluster | undefined }>
export type PutResourcePolicyRequest = Readonly<{ ResourceArn?: string | undefined; Policy?: string | undefined }>
export type PutResourcePolicyResponse = Readonly<{ ResourceArn?: string | undefined; Policy?: string | undefined }>
export type RestoreBackupRequest = Readonly<{ BackupId: string }>
export type RestoreBackupResponse = Readonly<{ Backup?: Backup | undefined }>
export type Tag = Readonly<{ Key: string; Value: string }>
export type TagResourceRequest = Readonly<{ ResourceId: string; TagList: ReadonlyArray<Tag> }>
export type TagResourceResponse = Readonly<Record<string, unknown>>
export type UntagResourceRequest = Readonly<{ ResourceId: string; TagKeyList: ReadonlyArray<string> }>
export type UntagResourceResponse = Readonly<Record<string, unknown>>
