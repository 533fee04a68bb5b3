/** Made by `scripts/aws/make-aws-model logs` from @aws-sdk/client-cloudwatch-logs 3.1197.0 and botocore 1.43.107 (see NOTICE). */
import type { ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "Amazon CloudWatch Logs",
  "signingName": "logs",
  "apiVersion": "2014-03-28",
  "endpointPrefix": "logs",
  "jsonVersion": "1.1",
  "protocol": "json",
  "serviceId": "CloudWatch Logs",
  "targetPrefix": "Logs_20140328",
  "namespace": "com.amazonaws.cloudwatchlogs",
  "operations": {
    "AssociateKmsKey": {"method": "POST", "path": "/", "input": "AssociateKmsKeyRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "ServiceUnavailableException"]},
    "CreateLogGroup": {"method": "POST", "path": "/", "input": "CreateLogGroupRequest", "errors": ["InvalidParameterException", "ResourceAlreadyExistsException", "LimitExceededException", "OperationAbortedException", "ServiceUnavailableException"]},
    "DeleteLogGroup": {"method": "POST", "path": "/", "input": "DeleteLogGroupRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "ServiceUnavailableException", "ValidationException"]},
    "DeleteMetricFilter": {"method": "POST", "path": "/", "input": "DeleteMetricFilterRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "ServiceUnavailableException"]},
    "DeleteRetentionPolicy": {"method": "POST", "path": "/", "input": "DeleteRetentionPolicyRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "ServiceUnavailableException"]},
    "DescribeLogGroups": {"method": "POST", "path": "/", "input": "DescribeLogGroupsRequest", "output": "DescribeLogGroupsResponse", "errors": ["InvalidParameterException", "ServiceUnavailableException"]},
    "DescribeLogStreams": {"method": "POST", "path": "/", "input": "DescribeLogStreamsRequest", "output": "DescribeLogStreamsResponse", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException"]},
    "DescribeMetricFilters": {"method": "POST", "path": "/", "input": "DescribeMetricFiltersRequest", "output": "DescribeMetricFiltersResponse", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException"]},
    "DisassociateKmsKey": {"method": "POST", "path": "/", "input": "DisassociateKmsKeyRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "ServiceUnavailableException"]},
    "FilterLogEvents": {"method": "POST", "path": "/", "input": "FilterLogEventsRequest", "output": "FilterLogEventsResponse", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException"]},
    "GetLogEvents": {"method": "POST", "path": "/", "input": "GetLogEventsRequest", "output": "GetLogEventsResponse", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException"]},
    "ListTagsForResource": {"method": "POST", "path": "/", "input": "ListTagsForResourceRequest", "output": "ListTagsForResourceResponse", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException"]},
    "ListTagsLogGroup": {"method": "POST", "path": "/", "input": "ListTagsLogGroupRequest", "output": "ListTagsLogGroupResponse", "errors": ["ResourceNotFoundException", "ServiceUnavailableException"]},
    "PutLogGroupDeletionProtection": {"method": "POST", "path": "/", "input": "PutLogGroupDeletionProtectionRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "AccessDeniedException", "OperationAbortedException", "ServiceUnavailableException", "InvalidOperationException"]},
    "PutMetricFilter": {"method": "POST", "path": "/", "input": "PutMetricFilterRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "LimitExceededException", "ServiceUnavailableException", "InvalidOperationException"]},
    "PutRetentionPolicy": {"method": "POST", "path": "/", "input": "PutRetentionPolicyRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "OperationAbortedException", "ServiceUnavailableException"]},
    "TagLogGroup": {"method": "POST", "path": "/", "input": "TagLogGroupRequest", "errors": ["ResourceNotFoundException", "InvalidParameterException"]},
    "TagResource": {"method": "POST", "path": "/", "input": "TagResourceRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException", "TooManyTagsException"]},
    "TestMetricFilter": {"method": "POST", "path": "/", "input": "TestMetricFilterRequest", "output": "TestMetricFilterResponse", "errors": ["InvalidParameterException", "ServiceUnavailableException"]},
    "UntagLogGroup": {"method": "POST", "path": "/", "input": "UntagLogGroupRequest", "errors": ["ResourceNotFoundException"]},
    "UntagResource": {"method": "POST", "path": "/", "input": "UntagResourceRequest", "errors": ["InvalidParameterException", "ResourceNotFoundException", "ServiceUnavailableException"]}
  },
  "shapes": {
    "AccessDeniedException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}},
    "AccountId": {"type": "string", "min": 12, "max": 12, "pattern": "^\\d{12}$"},
    "AccountIds": {"type": "list", "min": 0, "max": 20, "member": {"shape": "AccountId"}},
    "AmazonResourceName": {"type": "string", "min": 1, "max": 1011, "pattern": "[\\w+=/:,.@-]*"},
    "ApplyOnTransformedLogs": {"type": "boolean"},
    "Arn": {"type": "string"},
    "AssociateKmsKeyRequest": {"type": "structure", "required": ["kmsKeyId"], "members": {"logGroupName": {"shape": "LogGroupName"}, "kmsKeyId": {"shape": "KmsKeyId"}, "resourceIdentifier": {"shape": "ResourceIdentifier"}}},
    "BearerTokenAuthenticationEnabled": {"type": "boolean"},
    "CreateLogGroupRequest": {"type": "structure", "required": ["logGroupName"], "members": {"logGroupName": {"shape": "LogGroupName"}, "kmsKeyId": {"shape": "KmsKeyId"}, "tags": {"shape": "Tags"}, "logGroupClass": {"shape": "LogGroupClass"}, "deletionProtectionEnabled": {"shape": "DeletionProtectionEnabled"}}},
    "DataProtectionStatus": {"type": "string", "enum": ["ACTIVATED", "DELETED", "ARCHIVED", "DISABLED"]},
    "Days": {"type": "integer"},
    "DefaultValue": {"type": "double"},
    "DeleteLogGroupRequest": {"type": "structure", "required": ["logGroupName"], "members": {"logGroupName": {"shape": "LogGroupName"}}},
    "DeleteMetricFilterRequest": {"type": "structure", "required": ["logGroupName", "filterName"], "members": {"logGroupName": {"shape": "LogGroupName"}, "filterName": {"shape": "FilterName"}}},
    "DeleteRetentionPolicyRequest": {"type": "structure", "required": ["logGroupName"], "members": {"logGroupName": {"shape": "LogGroupName"}}},
    "DeletionProtectionEnabled": {"type": "boolean"},
    "Descending": {"type": "boolean"},
    "DescribeLimit": {"type": "integer", "min": 1, "max": 50},
    "DescribeLogGroupsLogGroupIdentifiers": {"type": "list", "min": 1, "max": 50, "member": {"shape": "LogGroupIdentifier"}},
    "DescribeLogGroupsRequest": {"type": "structure", "members": {"accountIdentifiers": {"shape": "AccountIds"}, "logGroupNamePrefix": {"shape": "LogGroupName"}, "logGroupNamePattern": {"shape": "LogGroupNamePattern"}, "nextToken": {"shape": "NextToken"}, "limit": {"shape": "DescribeLimit"}, "includeLinkedAccounts": {"shape": "IncludeLinkedAccounts"}, "logGroupClass": {"shape": "LogGroupClass"}, "logGroupIdentifiers": {"shape": "DescribeLogGroupsLogGroupIdentifiers"}}},
    "DescribeLogGroupsResponse": {"type": "structure", "members": {"logGroups": {"shape": "LogGroups"}, "nextToken": {"shape": "NextToken"}}},
    "DescribeLogStreamsRequest": {"type": "structure", "members": {"logGroupName": {"shape": "LogGroupName"}, "logGroupIdentifier": {"shape": "LogGroupIdentifier"}, "logStreamNamePrefix": {"shape": "LogStreamName"}, "orderBy": {"shape": "OrderBy"}, "descending": {"shape": "Descending"}, "nextToken": {"shape": "NextToken"}, "limit": {"shape": "DescribeLimit"}}},
    "DescribeLogStreamsResponse": {"type": "structure", "members": {"logStreams": {"shape": "LogStreams"}, "nextToken": {"shape": "NextToken"}}},
    "DescribeMetricFiltersRequest": {"type": "structure", "members": {"logGroupName": {"shape": "LogGroupName"}, "filterNamePrefix": {"shape": "FilterName"}, "nextToken": {"shape": "NextToken"}, "limit": {"shape": "DescribeLimit"}, "metricName": {"shape": "MetricName"}, "metricNamespace": {"shape": "MetricNamespace"}}},
    "DescribeMetricFiltersResponse": {"type": "structure", "members": {"metricFilters": {"shape": "MetricFilters"}, "nextToken": {"shape": "NextToken"}}},
    "Dimensions": {"type": "map", "key": {"shape": "DimensionsKey"}, "value": {"shape": "DimensionsValue"}},
    "DimensionsKey": {"type": "string", "max": 255},
    "DimensionsValue": {"type": "string", "max": 255},
    "DisassociateKmsKeyRequest": {"type": "structure", "members": {"logGroupName": {"shape": "LogGroupName"}, "resourceIdentifier": {"shape": "ResourceIdentifier"}}},
    "EmitSystemFields": {"type": "list", "member": {"shape": "SystemField"}},
    "EventId": {"type": "string"},
    "EventMessage": {"type": "string", "min": 1},
    "EventNumber": {"type": "long"},
    "EventsLimit": {"type": "integer", "min": 1, "max": 10000},
    "ExtractedValues": {"type": "map", "key": {"shape": "Token"}, "value": {"shape": "Value"}},
    "FieldSelectionCriteria": {"type": "string", "min": 0, "max": 2000},
    "FilterCount": {"type": "integer"},
    "FilterLogEventsRequest": {"type": "structure", "members": {"logGroupName": {"shape": "LogGroupName"}, "logGroupIdentifier": {"shape": "LogGroupIdentifier"}, "logStreamNames": {"shape": "InputLogStreamNames"}, "logStreamNamePrefix": {"shape": "LogStreamName"}, "startTime": {"shape": "Timestamp"}, "endTime": {"shape": "Timestamp"}, "filterPattern": {"shape": "FilterPattern"}, "nextToken": {"shape": "NextToken"}, "limit": {"shape": "EventsLimit"}, "startFromHead": {"shape": "StartFromHead"}, "interleaved": {"shape": "Interleaved"}, "unmask": {"shape": "Unmask"}}},
    "FilterLogEventsResponse": {"type": "structure", "members": {"events": {"shape": "FilteredLogEvents"}, "searchedLogStreams": {"shape": "SearchedLogStreams"}, "nextToken": {"shape": "NextToken"}}},
    "FilterName": {"type": "string", "min": 1, "max": 512, "pattern": "[^:*]*"},
    "FilterPattern": {"type": "string", "min": 0, "max": 1024},
    "FilteredLogEvent": {"type": "structure", "members": {"logStreamName": {"shape": "LogStreamName"}, "timestamp": {"shape": "Timestamp"}, "message": {"shape": "EventMessage"}, "ingestionTime": {"shape": "Timestamp"}, "eventId": {"shape": "EventId"}}},
    "FilteredLogEvents": {"type": "list", "member": {"shape": "FilteredLogEvent"}},
    "GetLogEventsRequest": {"type": "structure", "required": ["logStreamName"], "members": {"logGroupName": {"shape": "LogGroupName"}, "logGroupIdentifier": {"shape": "LogGroupIdentifier"}, "logStreamName": {"shape": "LogStreamName"}, "startTime": {"shape": "Timestamp"}, "endTime": {"shape": "Timestamp"}, "nextToken": {"shape": "NextToken"}, "limit": {"shape": "EventsLimit"}, "startFromHead": {"shape": "StartFromHead"}, "unmask": {"shape": "Unmask"}}},
    "GetLogEventsResponse": {"type": "structure", "members": {"events": {"shape": "OutputLogEvents"}, "nextForwardToken": {"shape": "NextToken"}, "nextBackwardToken": {"shape": "NextToken"}}},
    "IncludeLinkedAccounts": {"type": "boolean"},
    "InheritedProperties": {"type": "list", "member": {"shape": "InheritedProperty"}},
    "InheritedProperty": {"type": "string", "enum": ["ACCOUNT_DATA_PROTECTION"]},
    "InputLogStreamNames": {"type": "list", "min": 1, "max": 100, "member": {"shape": "LogStreamName"}},
    "Interleaved": {"type": "boolean"},
    "InvalidOperationException": {"type": "structure", "exception": true, "members": {}},
    "InvalidParameterException": {"type": "structure", "exception": true, "members": {}},
    "KmsKeyId": {"type": "string", "max": 256},
    "LimitExceededException": {"type": "structure", "exception": true, "members": {}},
    "ListTagsForResourceRequest": {"type": "structure", "required": ["resourceArn"], "members": {"resourceArn": {"shape": "AmazonResourceName"}}},
    "ListTagsForResourceResponse": {"type": "structure", "members": {"tags": {"shape": "Tags"}}},
    "ListTagsLogGroupRequest": {"type": "structure", "required": ["logGroupName"], "members": {"logGroupName": {"shape": "LogGroupName"}}},
    "ListTagsLogGroupResponse": {"type": "structure", "members": {"tags": {"shape": "Tags"}}},
    "LogGroup": {"type": "structure", "members": {"logGroupName": {"shape": "LogGroupName"}, "creationTime": {"shape": "Timestamp"}, "retentionInDays": {"shape": "Days"}, "metricFilterCount": {"shape": "FilterCount"}, "arn": {"shape": "Arn"}, "storedBytes": {"shape": "StoredBytes"}, "kmsKeyId": {"shape": "KmsKeyId"}, "dataProtectionStatus": {"shape": "DataProtectionStatus"}, "inheritedProperties": {"shape": "InheritedProperties"}, "logGroupClass": {"shape": "LogGroupClass"}, "logGroupArn": {"shape": "Arn"}, "deletionProtectionEnabled": {"shape": "DeletionProtectionEnabled"}, "bearerTokenAuthenticationEnabled": {"shape": "BearerTokenAuthenticationEnabled"}, "retentionPolicyName": {"shape": "SdkString"}}},
    "LogGroupClass": {"type": "string", "enum": ["STANDARD", "INFREQUENT_ACCESS", "DELIVERY", "ESSENTIALS"]},
    "LogGroupIdentifier": {"type": "string", "min": 1, "max": 2048, "pattern": "[\\w#+=/:,.@-]*"},
    "LogGroupName": {"type": "string", "min": 1, "max": 512, "pattern": "[\\.\\-_/#A-Za-z0-9]+"},
    "LogGroupNamePattern": {"type": "string", "min": 0, "max": 512, "pattern": "[\\.\\-_/#A-Za-z0-9]*"},
    "LogGroups": {"type": "list", "member": {"shape": "LogGroup"}},
    "LogStream": {"type": "structure", "members": {"logStreamName": {"shape": "LogStreamName"}, "creationTime": {"shape": "Timestamp"}, "firstEventTimestamp": {"shape": "Timestamp"}, "lastEventTimestamp": {"shape": "Timestamp"}, "lastIngestionTime": {"shape": "Timestamp"}, "uploadSequenceToken": {"shape": "SequenceToken"}, "arn": {"shape": "Arn"}, "storedBytes": {"shape": "StoredBytes"}}},
    "LogStreamName": {"type": "string", "min": 1, "max": 512, "pattern": "[^:*]*"},
    "LogStreamSearchedCompletely": {"type": "boolean"},
    "LogStreams": {"type": "list", "member": {"shape": "LogStream"}},
    "Message": {"type": "string"},
    "MetricFilter": {"type": "structure", "members": {"filterName": {"shape": "FilterName"}, "filterPattern": {"shape": "FilterPattern"}, "metricTransformations": {"shape": "MetricTransformations"}, "creationTime": {"shape": "Timestamp"}, "logGroupName": {"shape": "LogGroupName"}, "applyOnTransformedLogs": {"shape": "ApplyOnTransformedLogs"}, "fieldSelectionCriteria": {"shape": "FieldSelectionCriteria"}, "emitSystemFieldDimensions": {"shape": "EmitSystemFields"}}},
    "MetricFilterMatchRecord": {"type": "structure", "members": {"eventNumber": {"shape": "EventNumber"}, "eventMessage": {"shape": "EventMessage"}, "extractedValues": {"shape": "ExtractedValues"}}},
    "MetricFilterMatches": {"type": "list", "member": {"shape": "MetricFilterMatchRecord"}},
    "MetricFilters": {"type": "list", "member": {"shape": "MetricFilter"}},
    "MetricName": {"type": "string", "max": 255, "pattern": "[^:*$]*"},
    "MetricNamespace": {"type": "string", "max": 255, "pattern": "[^:*$]*"},
    "MetricTransformation": {"type": "structure", "required": ["metricName", "metricNamespace", "metricValue"], "members": {"metricName": {"shape": "MetricName"}, "metricNamespace": {"shape": "MetricNamespace"}, "metricValue": {"shape": "MetricValue"}, "defaultValue": {"shape": "DefaultValue"}, "dimensions": {"shape": "Dimensions"}, "unit": {"shape": "StandardUnit"}}},
    "MetricTransformations": {"type": "list", "min": 1, "max": 1, "member": {"shape": "MetricTransformation"}},
    "MetricValue": {"type": "string", "max": 100},
    "NextToken": {"type": "string", "min": 1},
    "OperationAbortedException": {"type": "structure", "exception": true, "members": {}},
    "OrderBy": {"type": "string", "enum": ["LogStreamName", "LastEventTime"]},
    "OutputLogEvent": {"type": "structure", "members": {"timestamp": {"shape": "Timestamp"}, "message": {"shape": "EventMessage"}, "ingestionTime": {"shape": "Timestamp"}}},
    "OutputLogEvents": {"type": "list", "member": {"shape": "OutputLogEvent"}},
    "PutLogGroupDeletionProtectionRequest": {"type": "structure", "required": ["logGroupIdentifier", "deletionProtectionEnabled"], "members": {"logGroupIdentifier": {"shape": "LogGroupIdentifier"}, "deletionProtectionEnabled": {"shape": "DeletionProtectionEnabled"}}},
    "PutMetricFilterRequest": {"type": "structure", "required": ["logGroupName", "filterName", "filterPattern", "metricTransformations"], "members": {"logGroupName": {"shape": "LogGroupName"}, "filterName": {"shape": "FilterName"}, "filterPattern": {"shape": "FilterPattern"}, "metricTransformations": {"shape": "MetricTransformations"}, "applyOnTransformedLogs": {"shape": "ApplyOnTransformedLogs"}, "fieldSelectionCriteria": {"shape": "FieldSelectionCriteria"}, "emitSystemFieldDimensions": {"shape": "EmitSystemFields"}}},
    "PutRetentionPolicyRequest": {"type": "structure", "required": ["logGroupName", "retentionInDays"], "members": {"logGroupName": {"shape": "LogGroupName"}, "retentionInDays": {"shape": "Days"}}},
    "ResourceAlreadyExistsException": {"type": "structure", "exception": true, "members": {}},
    "ResourceIdentifier": {"type": "string", "min": 1, "max": 2048, "pattern": "[\\w+=/:,.@\\-\\*]*"},
    "ResourceNotFoundException": {"type": "structure", "exception": true, "members": {}},
    "SdkString": {"type": "string"},
    "SearchedLogStream": {"type": "structure", "members": {"logStreamName": {"shape": "LogStreamName"}, "searchedCompletely": {"shape": "LogStreamSearchedCompletely"}}},
    "SearchedLogStreams": {"type": "list", "member": {"shape": "SearchedLogStream"}},
    "SequenceToken": {"type": "string", "min": 1},
    "ServiceUnavailableException": {"type": "structure", "exception": true, "fault": true, "members": {}},
    "StandardUnit": {"type": "string", "enum": ["Seconds", "Microseconds", "Milliseconds", "Bytes", "Kilobytes", "Megabytes", "Gigabytes", "Terabytes", "Bits", "Kilobits", "Megabits", "Gigabits", "Terabits", "Percent", "Count", "Bytes/Second", "Kilobytes/Second", "Megabytes/Second", "Gigabytes/Second", "Terabytes/Second", "Bits/Second", "Kilobits/Second", "Megabits/Second", "Gigabits/Second", "Terabits/Second", "Count/Second", "None"]},
    "StartFromHead": {"type": "boolean"},
    "StoredBytes": {"type": "long", "min": 0},
    "SystemField": {"type": "string"},
    "TagKey": {"type": "string", "min": 1, "max": 128, "pattern": "^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]+)$"},
    "TagKeyList": {"type": "list", "min": 0, "max": 50, "member": {"shape": "TagKey"}},
    "TagList": {"type": "list", "min": 1, "member": {"shape": "TagKey"}},
    "TagLogGroupRequest": {"type": "structure", "required": ["logGroupName", "tags"], "members": {"logGroupName": {"shape": "LogGroupName"}, "tags": {"shape": "Tags"}}},
    "TagResourceRequest": {"type": "structure", "required": ["resourceArn", "tags"], "members": {"resourceArn": {"shape": "AmazonResourceName"}, "tags": {"shape": "Tags"}}},
    "TagValue": {"type": "string", "max": 256, "pattern": "^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$"},
    "Tags": {"type": "map", "min": 1, "max": 50, "key": {"shape": "TagKey"}, "value": {"shape": "TagValue"}},
    "TestEventMessages": {"type": "list", "min": 1, "max": 50, "member": {"shape": "EventMessage"}},
    "TestMetricFilterRequest": {"type": "structure", "required": ["filterPattern", "logEventMessages"], "members": {"filterPattern": {"shape": "FilterPattern"}, "logEventMessages": {"shape": "TestEventMessages"}}},
    "TestMetricFilterResponse": {"type": "structure", "members": {"matches": {"shape": "MetricFilterMatches"}}},
    "Timestamp": {"type": "long", "min": 0},
    "Token": {"type": "string"},
    "TooManyTagsException": {"type": "structure", "exception": true, "members": {"message": {"shape": "Message"}, "resourceName": {"shape": "AmazonResourceName"}}},
    "Unmask": {"type": "boolean"},
    "UntagLogGroupRequest": {"type": "structure", "required": ["logGroupName", "tags"], "members": {"logGroupName": {"shape": "LogGroupName"}, "tags": {"shape": "TagList"}}},
    "UntagResourceRequest": {"type": "structure", "required": ["resourceArn", "tagKeys"], "members": {"resourceArn": {"shape": "AmazonResourceName"}, "tagKeys": {"shape": "TagKeyList"}}},
    "ValidationException": {"type": "structure", "exception": true, "members": {}},
    "Value": {"type": "string"}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  AssociateKmsKey: { input: AssociateKmsKeyRequest; output: Record<string, unknown> }
  CreateLogGroup: { input: CreateLogGroupRequest; output: Record<string, unknown> }
  DeleteLogGroup: { input: DeleteLogGroupRequest; output: Record<string, unknown> }
  DeleteMetricFilter: { input: DeleteMetricFilterRequest; output: Record<string, unknown> }
  DeleteRetentionPolicy: { input: DeleteRetentionPolicyRequest; output: Record<string, unknown> }
  DescribeLogGroups: { input: DescribeLogGroupsRequest; output: DescribeLogGroupsResponse }
  DescribeLogStreams: { input: DescribeLogStreamsRequest; output: DescribeLogStreamsResponse }
  DescribeMetricFilters: { input: DescribeMetricFiltersRequest; output: DescribeMetricFiltersResponse }
  DisassociateKmsKey: { input: DisassociateKmsKeyRequest; output: Record<string, unknown> }
  FilterLogEvents: { input: FilterLogEventsRequest; output: FilterLogEventsResponse }
  GetLogEvents: { input: GetLogEventsRequest; output: GetLogEventsResponse }
  ListTagsForResource: { input: ListTagsForResourceRequest; output: ListTagsForResourceResponse }
  ListTagsLogGroup: { input: ListTagsLogGroupRequest; output: ListTagsLogGroupResponse }
  PutLogGroupDeletionProtection: { input: PutLogGroupDeletionProtectionRequest; output: Record<string, unknown> }
  PutMetricFilter: { input: PutMetricFilterRequest; output: Record<string, unknown> }
  PutRetentionPolicy: { input: PutRetentionPolicyRequest; output: Record<string, unknown> }
  TagLogGroup: { input: TagLogGroupRequest; output: Record<string, unknown> }
  TagResource: { input: TagResourceRequest; output: Record<string, unknown> }
  TestMetricFilter: { input: TestMetricFilterRequest; output: TestMetricFilterResponse }
  UntagLogGroup: { input: UntagLogGroupRequest; output: Record<string, unknown> }
  UntagResource: { input: UntagResourceRequest; output: Record<string, unknown> }
}

export type AssociateKmsKeyRequest = Readonly<{ logGroupName?: string | undefined; kmsKeyId: string; resourceIdentifier?: string | undefined }>
export type CreateLogGroupRequest = Readonly<{ logGroupName: string; kmsKeyId?: string | undefined; tags?: Readonly<Record<string, string>> | undefined; logGroupClass?: 'STANDARD' | 'INFREQUENT_ACCESS' | 'DELIVERY' | 'ESSENTIALS' | undefined; deletionProtectionEnabled?: boolean | undefined }>
export type DeleteLogGroupRequest = Readonly<{ logGroupName: string }>
export type DeleteMetricFilterRequest = Readonly<{ logGroupName: string; filterName: string }>
export type DeleteRetentionPolicyRequest = Readonly<{ logGroupName: string }>
export type DescribeLogGroupsRequest = Readonly<{ accountIdentifiers?: ReadonlyArray<string> | undefined; logGroupNamePrefix?: string | undefined; logGroupNamePattern?: string | undefined; nextToken?: string | undefined; limit?: number | undefined; includeLinkedAccounts?: boolean | undefined; logGroupClass?: 'STANDARD' | 'INFREQUENT_ACCESS' | 'DELIVERY' | 'ESSENTIALS' | undefined; logGroupIdentifiers?: ReadonlyArray<string> | undefined }>
export type DescribeLogGroupsResponse = Readonly<{ logGroups?: ReadonlyArray<LogGroup> | undefined; nextToken?: string | undefined }>
export type DescribeLogStreamsRequest = Readonly<{ logGroupName?: string | undefined; logGroupIdentifier?: string | undefined; logStreamNamePrefix?: string | undefined; orderBy?: 'LogStreamName' | 'LastEventTime' | undefined; descending?: boolean | undefined; nextToken?: string | undefined; limit?: number | undefined }>
export type DescribeLogStreamsResponse = Readonly<{ logStreams?: ReadonlyArray<LogStream> | undefined; nextToken?: string | undefined }>
export type DescribeMetricFiltersRequest = Readonly<{ logGroupName?: string | undefined; filterNamePrefix?: string | undefined; nextToken?: string | undefined; limit?: number | undefined; metricName?: string | undefined; metricNamespace?: string | undefined }>
export type DescribeMetricFiltersResponse = Readonly<{ metricFilters?: ReadonlyArray<MetricFilter> | undefined; nextToken?: string | undefined }>
export type DisassociateKmsKeyRequest = Readonly<{ logGroupName?: string | undefined; resourceIdentifier?: string | undefined }>
export type FilterLogEventsRequest = Readonly<{ logGroupName?: string | undefined; logGroupIdentifier?: string | undefined; logStreamNames?: ReadonlyArray<string> | undefined; logStreamNamePrefix?: string | undefined; startTime?: number | undefined; endTime?: number | undefined; filterPattern?: string | undefined; nextToken?: string | undefined; limit?: number | undefined; startFromHead?: boolean | undefined; interleaved?: boolean | undefined; unmask?: boolean | undefined }>
export type FilterLogEventsResponse = Readonly<{ events?: ReadonlyArray<FilteredLogEvent> | undefined; searchedLogStreams?: ReadonlyArray<SearchedLogStream> | undefined; nextToken?: string | undefined }>
export type FilteredLogEvent = Readonly<{ logStreamName?: string | undefined; timestamp?: number | undefined; message?: string | undefined; ingestionTime?: number | undefined; eventId?: string | undefined }>
export type GetLogEventsRequest = Readonly<{ logGroupName?: string | undefined; logGroupIdentifier?: string | undefined; logStreamName: string; startTime?: number | undefined; endTime?: number | undefined; nextToken?: string | undefined; limit?: number | undefined; startFromHead?: boolean | undefined; unmask?: boolean | undefined }>
export type GetLogEventsResponse = Readonly<{ events?: ReadonlyArray<OutputLogEvent> | undefined; nextForwardToken?: string | undefined; nextBackwardToken?: string | undefined }>
export type ListTagsForResourceRequest = Readonly<{ resourceArn: string }>
export type ListTagsForResourceResponse = Readonly<{ tags?: Readonly<Record<string, string>> | undefined }>
export type ListTagsLogGroupRequest = Readonly<{ logGroupName: string }>
export type ListTagsLogGroupResponse = Readonly<{ tags?: Readonly<Record<string, string>> | undefined }>
export type LogGroup = Readonly<{ logGroupName?: string | undefined; creationTime?: number | undefined; retentionInDays?: number | undefined; metricFilterCount?: number | undefined; arn?: string | undefined; storedBytes?: number | undefined; kmsKeyId?: string | undefined; dataProtectionStatus?: 'ACTIVATED' | 'DELETED' | 'ARCHIVED' | 'DISABLED' | undefined; inheritedProperties?: ReadonlyArray<'ACCOUNT_DATA_PROTECTION'> | undefined; logGroupClass?: 'STANDARD' | 'INFREQUENT_ACCESS' | 'DELIVERY' | 'ESSENTIALS' | undefined; logGroupArn?: string | undefined; deletionProtectionEnabled?: boolean | undefined; bearerTokenAuthenticationEnabled?: boolean | undefined; retentionPolicyName?: string | undefined }>
export type LogStream = Readonly<{ logStreamName?: string | undefined; creationTime?: number | undefined; firstEventTimestamp?: number | undefined; lastEventTimestamp?: number | undefined; lastIngestionTime?: number | undefined; uploadSequenceToken?: string | undefined; arn?: string | undefined; storedBytes?: number | undefined }>
export type MetricFilter = Readonly<{ filterName?: string | undefined; filterPattern?: string | undefined; metricTransformations?: ReadonlyArray<MetricTransformation> | undefined; creationTime?: number | undefined; logGroupName?: string | undefined; applyOnTransformedLogs?: boolean | undefined; fieldSelectionCriteria?: string | undefined; emitSystemFieldDimensions?: ReadonlyArray<string> | undefined }>
export type MetricFilterMatchRecord = Readonly<{ eventNumber?: number | undefined; eventMessage?: string | undefined; extractedValues?: Readonly<Record<string, string>> | undefined }>
export type MetricTransformation = Readonly<{ metricName: string; metricNamespace: string; metricValue: string; defaultValue?: number | undefined; dimensions?: Readonly<Record<string, string>> | undefined; unit?: string | undefined }>
export type OutputLogEvent = Readonly<{ timestamp?: number | undefined; message?: string | undefined; ingestionTime?: number | undefined }>
export type PutLogGroupDeletionProtectionRequest = Readonly<{ logGroupIdentifier: string; deletionProtectionEnabled: boolean }>
export type PutMetricFilterRequest = Readonly<{ logGroupName: string; filterName: string; filterPattern: string; metricTransformations: ReadonlyArray<MetricTransformation>; applyOnTransformedLogs?: boolean | undefined; fieldSelectionCriteria?: string | undefined; emitSystemFieldDimensions?: ReadonlyArray<string> | undefined }>
export type PutRetentionPolicyRequest = Readonly<{ logGroupName: string; retentionInDays: number }>
export type SearchedLogStream = Readonly<{ logStreamName?: string | undefined; searchedCompletely?: boolean | undefined }>
export type TagLogGroupRequest = Readonly<{ logGroupName: string; tags: Readonly<Record<string, string>> }>
export type TagResourceRequest = Readonly<{ resourceArn: string; tags: Readonly<Record<string, string>> }>
export type TestMetricFilterRequest = Readonly<{ filterPattern: string; logEventMessages: ReadonlyArray<string> }>
export type TestMetricFilterResponse = Readonly<{ matches?: ReadonlyArray<MetricFilterMatchRecord> | undefined }>
export type UntagLogGroupRequest = Readonly<{ logGroupName: string; tags: ReadonlyArray<string> }>
export type UntagResourceRequest = Readonly<{ resourceArn: string; tagKeys: ReadonlyArray<string> }>
