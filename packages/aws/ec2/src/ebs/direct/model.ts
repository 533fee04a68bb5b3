/** Made by `scripts/aws/make-aws-model ebs` from @aws-sdk/client-ebs 3.1188.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "Amazon EBS",
  "signingName": "ebs",
  "apiVersion": "2019-11-02",
  "endpointPrefix": "ebs",
  "jsonVersion": "1.1",
  "protocol": "rest-json",
  "serviceId": "EBS",
  "namespace": "com.amazonaws.ebs",
  "operations": {
    "CompleteSnapshot": {"method": "POST", "path": "/snapshots/completion/{snapshotId}", "status": 202, "input": "CompleteSnapshotRequest", "output": "CompleteSnapshotResponse", "errors": ["AccessDeniedException", "ValidationException", "ResourceNotFoundException", "RequestThrottledException", "ServiceQuotaExceededException", "InternalServerException"]},
    "GetSnapshotBlock": {"method": "GET", "path": "/snapshots/{snapshotId}/blocks/{blockIndex}", "input": "GetSnapshotBlockRequest", "output": "GetSnapshotBlockResponse", "errors": ["AccessDeniedException", "ValidationException", "ResourceNotFoundException", "RequestThrottledException", "ServiceQuotaExceededException", "InternalServerException"]},
    "ListChangedBlocks": {"method": "GET", "path": "/snapshots/{secondSnapshotId}/changedblocks", "input": "ListChangedBlocksRequest", "output": "ListChangedBlocksResponse", "errors": ["AccessDeniedException", "ValidationException", "ResourceNotFoundException", "RequestThrottledException", "ServiceQuotaExceededException", "InternalServerException"]},
    "ListSnapshotBlocks": {"method": "GET", "path": "/snapshots/{snapshotId}/blocks", "input": "ListSnapshotBlocksRequest", "output": "ListSnapshotBlocksResponse", "errors": ["AccessDeniedException", "ValidationException", "ResourceNotFoundException", "RequestThrottledException", "ServiceQuotaExceededException", "InternalServerException"]},
    "PutSnapshotBlock": {"method": "PUT", "path": "/snapshots/{snapshotId}/blocks/{blockIndex}", "status": 201, "input": "PutSnapshotBlockRequest", "output": "PutSnapshotBlockResponse", "errors": ["AccessDeniedException", "ValidationException", "ResourceNotFoundException", "RequestThrottledException", "ServiceQuotaExceededException", "InternalServerException"]},
    "StartSnapshot": {"method": "POST", "path": "/snapshots", "status": 201, "input": "StartSnapshotRequest", "output": "StartSnapshotResponse", "errors": ["AccessDeniedException", "ValidationException", "RequestThrottledException", "ResourceNotFoundException", "ServiceQuotaExceededException", "InternalServerException", "ConcurrentLimitExceededException", "ConflictException"]}
  },
  "shapes": {
    "AccessDeniedException": {"type": "structure", "required": ["Reason"], "exception": true, "members": {"Message": {"shape": "ErrorMessage"}, "Reason": {"shape": "AccessDeniedExceptionReason"}}, "error": {"httpStatusCode": 403}},
    "AccessDeniedExceptionReason": {"type": "string", "enum": ["UNAUTHORIZED_ACCOUNT", "DEPENDENCY_ACCESS_DENIED"]},
    "Block": {"type": "structure", "members": {"BlockIndex": {"shape": "BlockIndex"}, "BlockToken": {"shape": "BlockToken"}}},
    "BlockData": {"type": "blob", "sensitive": true, "streaming": true},
    "BlockIndex": {"type": "integer", "min": 0},
    "BlockSize": {"type": "integer"},
    "BlockToken": {"type": "string", "max": 256, "pattern": "^[A-Za-z0-9+/=]+$"},
    "Blocks": {"type": "list", "sensitive": true, "member": {"shape": "Block"}},
    "Boolean": {"type": "boolean"},
    "ChangedBlock": {"type": "structure", "sensitive": true, "members": {"BlockIndex": {"shape": "BlockIndex"}, "FirstBlockToken": {"shape": "BlockToken"}, "SecondBlockToken": {"shape": "BlockToken"}}},
    "ChangedBlocks": {"type": "list", "member": {"shape": "ChangedBlock"}},
    "ChangedBlocksCount": {"type": "integer", "min": 0},
    "Checksum": {"type": "string", "max": 64, "pattern": "^[A-Za-z0-9+/=]+$"},
    "ChecksumAggregationMethod": {"type": "string", "enum": ["LINEAR"], "max": 32, "pattern": "^[A-Za-z0-9]+$"},
    "ChecksumAlgorithm": {"type": "string", "enum": ["SHA256"], "max": 32, "pattern": "^[A-Za-z0-9]+$"},
    "CompleteSnapshotRequest": {"type": "structure", "required": ["SnapshotId", "ChangedBlocksCount"], "members": {"SnapshotId": {"shape": "SnapshotId", "locationName": "snapshotId", "location": "uri"}, "ChangedBlocksCount": {"shape": "ChangedBlocksCount", "locationName": "x-amz-ChangedBlocksCount", "location": "header"}, "Checksum": {"shape": "Checksum", "locationName": "x-amz-Checksum", "location": "header"}, "ChecksumAlgorithm": {"shape": "ChecksumAlgorithm", "locationName": "x-amz-Checksum-Algorithm", "location": "header"}, "ChecksumAggregationMethod": {"shape": "ChecksumAggregationMethod", "locationName": "x-amz-Checksum-Aggregation-Method", "location": "header"}}},
    "CompleteSnapshotResponse": {"type": "structure", "members": {"Status": {"shape": "Status"}}},
    "ConcurrentLimitExceededException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}}, "error": {"httpStatusCode": 400}},
    "ConflictException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}}, "error": {"httpStatusCode": 409}},
    "DataLength": {"type": "integer"},
    "Description": {"type": "string", "max": 255, "pattern": "^[\\S\\s]+$"},
    "ErrorMessage": {"type": "string", "max": 256},
    "GetSnapshotBlockRequest": {"type": "structure", "required": ["SnapshotId", "BlockIndex", "BlockToken"], "members": {"SnapshotId": {"shape": "SnapshotId", "locationName": "snapshotId", "location": "uri"}, "BlockIndex": {"shape": "BlockIndex", "locationName": "blockIndex", "location": "uri"}, "BlockToken": {"shape": "BlockToken", "locationName": "blockToken", "location": "querystring"}}},
    "GetSnapshotBlockResponse": {"type": "structure", "payload": "BlockData", "members": {"DataLength": {"shape": "DataLength", "locationName": "x-amz-Data-Length", "location": "header"}, "BlockData": {"shape": "BlockData"}, "Checksum": {"shape": "Checksum", "locationName": "x-amz-Checksum", "location": "header"}, "ChecksumAlgorithm": {"shape": "ChecksumAlgorithm", "locationName": "x-amz-Checksum-Algorithm", "location": "header"}}},
    "IdempotencyToken": {"type": "string", "max": 255, "pattern": "^[\\S]+$"},
    "InternalServerException": {"type": "structure", "exception": true, "fault": true, "members": {"Message": {"shape": "ErrorMessage"}}, "error": {"httpStatusCode": 500}},
    "KmsKeyArn": {"type": "string", "min": 1, "max": 2048, "pattern": "arn:aws[a-z\\-]*:kms:.*:[0-9]{12}:key/.*", "sensitive": true},
    "ListChangedBlocksRequest": {"type": "structure", "required": ["SecondSnapshotId"], "members": {"FirstSnapshotId": {"shape": "SnapshotId", "locationName": "firstSnapshotId", "location": "querystring"}, "SecondSnapshotId": {"shape": "SnapshotId", "locationName": "secondSnapshotId", "location": "uri"}, "NextToken": {"shape": "PageToken", "locationName": "pageToken", "location": "querystring"}, "MaxResults": {"shape": "MaxResults", "locationName": "maxResults", "location": "querystring"}, "StartingBlockIndex": {"shape": "BlockIndex", "locationName": "startingBlockIndex", "location": "querystring"}}},
    "ListChangedBlocksResponse": {"type": "structure", "members": {"ChangedBlocks": {"shape": "ChangedBlocks"}, "ExpiryTime": {"shape": "TimeStamp"}, "VolumeSize": {"shape": "VolumeSize"}, "BlockSize": {"shape": "BlockSize"}, "NextToken": {"shape": "PageToken"}}},
    "ListSnapshotBlocksRequest": {"type": "structure", "required": ["SnapshotId"], "members": {"SnapshotId": {"shape": "SnapshotId", "locationName": "snapshotId", "location": "uri"}, "NextToken": {"shape": "PageToken", "locationName": "pageToken", "location": "querystring"}, "MaxResults": {"shape": "MaxResults", "locationName": "maxResults", "location": "querystring"}, "StartingBlockIndex": {"shape": "BlockIndex", "locationName": "startingBlockIndex", "location": "querystring"}}},
    "ListSnapshotBlocksResponse": {"type": "structure", "members": {"Blocks": {"shape": "Blocks"}, "ExpiryTime": {"shape": "TimeStamp"}, "VolumeSize": {"shape": "VolumeSize"}, "BlockSize": {"shape": "BlockSize"}, "NextToken": {"shape": "PageToken"}}},
    "MaxResults": {"type": "integer", "min": 100, "max": 10000},
    "OwnerId": {"type": "string", "min": 1, "max": 24, "pattern": "\\S+"},
    "PageToken": {"type": "string", "max": 256, "pattern": "^[A-Za-z0-9+/=]+$"},
    "Progress": {"type": "integer", "min": 0, "max": 100},
    "PutSnapshotBlockRequest": {"type": "structure", "required": ["SnapshotId", "BlockIndex", "BlockData", "DataLength", "Checksum", "ChecksumAlgorithm"], "payload": "BlockData", "members": {"SnapshotId": {"shape": "SnapshotId", "locationName": "snapshotId", "location": "uri"}, "BlockIndex": {"shape": "BlockIndex", "locationName": "blockIndex", "location": "uri"}, "BlockData": {"shape": "BlockData"}, "DataLength": {"shape": "DataLength", "locationName": "x-amz-Data-Length", "location": "header"}, "Progress": {"shape": "Progress", "locationName": "x-amz-Progress", "location": "header"}, "Checksum": {"shape": "Checksum", "locationName": "x-amz-Checksum", "location": "header"}, "ChecksumAlgorithm": {"shape": "ChecksumAlgorithm", "locationName": "x-amz-Checksum-Algorithm", "location": "header"}}},
    "PutSnapshotBlockResponse": {"type": "structure", "members": {"Checksum": {"shape": "Checksum", "locationName": "x-amz-Checksum", "location": "header"}, "ChecksumAlgorithm": {"shape": "ChecksumAlgorithm", "locationName": "x-amz-Checksum-Algorithm", "location": "header"}}},
    "RequestThrottledException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}, "Reason": {"shape": "RequestThrottledExceptionReason"}}, "error": {"httpStatusCode": 400}},
    "RequestThrottledExceptionReason": {"type": "string", "enum": ["ACCOUNT_THROTTLED", "DEPENDENCY_REQUEST_THROTTLED", "RESOURCE_LEVEL_THROTTLE"]},
    "ResourceNotFoundException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}, "Reason": {"shape": "ResourceNotFoundExceptionReason"}}, "error": {"httpStatusCode": 404}},
    "ResourceNotFoundExceptionReason": {"type": "string", "enum": ["SNAPSHOT_NOT_FOUND", "GRANT_NOT_FOUND", "DEPENDENCY_RESOURCE_NOT_FOUND", "IMAGE_NOT_FOUND"]},
    "SSEType": {"type": "string", "enum": ["sse-ebs", "sse-kms", "none"]},
    "ServiceQuotaExceededException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}, "Reason": {"shape": "ServiceQuotaExceededExceptionReason"}}, "error": {"httpStatusCode": 402}},
    "ServiceQuotaExceededExceptionReason": {"type": "string", "enum": ["DEPENDENCY_SERVICE_QUOTA_EXCEEDED"]},
    "SnapshotId": {"type": "string", "min": 1, "max": 64, "pattern": "^snap-[0-9a-f]+$"},
    "StartSnapshotRequest": {"type": "structure", "required": ["VolumeSize"], "members": {"VolumeSize": {"shape": "VolumeSize"}, "ParentSnapshotId": {"shape": "SnapshotId"}, "Tags": {"shape": "Tags"}, "Description": {"shape": "Description"}, "ClientToken": {"shape": "IdempotencyToken", "idempotencyToken": true}, "Encrypted": {"shape": "Boolean"}, "KmsKeyArn": {"shape": "KmsKeyArn"}, "Timeout": {"shape": "Timeout"}}},
    "StartSnapshotResponse": {"type": "structure", "members": {"Description": {"shape": "Description"}, "SnapshotId": {"shape": "SnapshotId"}, "OwnerId": {"shape": "OwnerId"}, "Status": {"shape": "Status"}, "StartTime": {"shape": "TimeStamp"}, "VolumeSize": {"shape": "VolumeSize"}, "BlockSize": {"shape": "BlockSize"}, "Tags": {"shape": "Tags"}, "ParentSnapshotId": {"shape": "SnapshotId"}, "KmsKeyArn": {"shape": "KmsKeyArn"}, "SseType": {"shape": "SSEType"}}},
    "Status": {"type": "string", "enum": ["completed", "pending", "error"], "max": 32},
    "Tag": {"type": "structure", "members": {"Key": {"shape": "TagKey"}, "Value": {"shape": "TagValue"}}},
    "TagKey": {"type": "string", "max": 127, "pattern": "^[\\S\\s]+$"},
    "TagValue": {"type": "string", "max": 255, "pattern": "^[\\S\\s]*$"},
    "Tags": {"type": "list", "member": {"shape": "Tag"}},
    "TimeStamp": {"type": "timestamp"},
    "Timeout": {"type": "integer", "min": 10, "max": 4320},
    "ValidationException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}, "Reason": {"shape": "ValidationExceptionReason"}}, "error": {"httpStatusCode": 400}},
    "ValidationExceptionReason": {"type": "string", "enum": ["INVALID_CUSTOMER_KEY", "INVALID_PAGE_TOKEN", "INVALID_BLOCK_TOKEN", "INVALID_GRANT_TOKEN", "INVALID_SNAPSHOT_ID", "UNRELATED_SNAPSHOTS", "INVALID_BLOCK", "INVALID_CONTENT_ENCODING", "INVALID_TAG", "INVALID_DEPENDENCY_REQUEST", "INVALID_PARAMETER_VALUE", "INVALID_VOLUME_SIZE", "CONFLICTING_BLOCK_UPDATE", "INVALID_IMAGE_ID", "WRITE_REQUEST_TIMEOUT"]},
    "VolumeSize": {"type": "long", "min": 1}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  CompleteSnapshot: { input: CompleteSnapshotRequest; output: CompleteSnapshotResponse }
  GetSnapshotBlock: { input: GetSnapshotBlockRequest; output: GetSnapshotBlockResponse }
  ListChangedBlocks: { input: ListChangedBlocksRequest; output: ListChangedBlocksResponse }
  ListSnapshotBlocks: { input: ListSnapshotBlocksRequest; output: ListSnapshotBlocksResponse }
  PutSnapshotBlock: { input: PutSnapshotBlockRequest; output: PutSnapshotBlockResponse }
  StartSnapshot: { input: StartSnapshotRequest; output: StartSnapshotResponse }
}

export type Block = Readonly<{ BlockIndex?: number | undefined; BlockToken?: string | undefined }>
export type ChangedBlock = Readonly<{ BlockIndex?: number | undefined; FirstBlockToken?: string | undefined; SecondBlockToken?: string | undefined }>
export type CompleteSnapshotRequest = Readonly<{ SnapshotId: string; ChangedBlocksCount: number; Checksum?: string | undefined; ChecksumAlgorithm?: 'SHA256' | undefined; ChecksumAggregationMethod?: 'LINEAR' | undefined }>
export type CompleteSnapshotResponse = Readonly<{ Status?: 'completed' | 'pending' | 'error' | undefined }>
export type GetSnapshotBlockRequest = Readonly<{ SnapshotId: string; BlockIndex: number; BlockToken: string }>
export type GetSnapshotBlockResponse = Readonly<{ DataLength?: number | undefined; BlockData?: AsyncIterable<Uint8Array> | undefined; Checksum?: string | undefined; ChecksumAlgorithm?: 'SHA256' | undefined }>
export type ListChangedBlocksRequest = Readonly<{ FirstSnapshotId?: string | undefined; SecondSnapshotId: string; NextToken?: string | undefined; MaxResults?: number | undefined; StartingBlockIndex?: number | undefined }>
export type ListChangedBlocksResponse = Readonly<{ ChangedBlocks?: ReadonlyArray<ChangedBlock> | undefined; ExpiryTime?: Micros | undefined; VolumeSize?: number | undefined; BlockSize?: number | undefined; NextToken?: string | undefined }>
export type ListSnapshotBlocksRequest = Readonly<{ SnapshotId: string; NextToken?: string | undefined; MaxResults?: number | undefined; StartingBlockIndex?: number | undefined }>
export type ListSnapshotBlocksResponse = Readonly<{ Blocks?: ReadonlyArray<Block> | undefined; ExpiryTime?: Micros | undefined; VolumeSize?: number | undefined; BlockSize?: number | undefined; NextToken?: string | undefined }>
export type PutSnapshotBlockRequest = Readonly<{ SnapshotId: string; BlockIndex: number; BlockData: AsyncIterable<Uint8Array>; DataLength: number; Progress?: number | undefined; Checksum: string; ChecksumAlgorithm: 'SHA256' }>
export type PutSnapshotBlockResponse = Readonly<{ Checksum?: string | undefined; ChecksumAlgorithm?: 'SHA256' | undefined }>
export type StartSnapshotRequest = Readonly<{ VolumeSize: number; ParentSnapshotId?: string | undefined; Tags?: ReadonlyArray<Tag> | undefined; Description?: string | undefined; ClientToken?: string | undefined; Encrypted?: boolean | undefined; KmsKeyArn?: string | undefined; Timeout?: number | undefined }>
export type StartSnapshotResponse = Readonly<{ Description?: string | undefined; SnapshotId?: string | undefined; OwnerId?: string | undefined; Status?: 'completed' | 'pending' | 'error' | undefined; StartTime?: Micros | undefined; VolumeSize?: number | undefined; BlockSize?: number | undefined; Tags?: ReadonlyArray<Tag> | undefined; ParentSnapshotId?: string | undefined; KmsKeyArn?: string | undefined; SseType?: 'sse-ebs' | 'sse-kms' | 'none' | undefined }>
export type Tag = Readonly<{ Key?: string | undefined; Value?: string | undefined }>
