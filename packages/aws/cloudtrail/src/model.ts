/** Made by `scripts/aws/make-aws-model cloudtrail` from @aws-sdk/client-cloudtrail 3.1196.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "CloudTrail",
  "signingName": "cloudtrail",
  "apiVersion": "2013-11-01",
  "endpointPrefix": "cloudtrail",
  "jsonVersion": "1.1",
  "protocol": "json",
  "serviceId": "CloudTrail",
  "targetPrefix": "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101",
  "namespace": "com.amazonaws.cloudtrail",
  "operations": {
    "AddTags": {"method": "POST", "path": "/", "input": "AddTagsRequest", "output": "AddTagsResponse", "errors": ["ResourceNotFoundException", "CloudTrailARNInvalidException", "EventDataStoreARNInvalidException", "ChannelARNInvalidException", "ResourceTypeNotSupportedException", "TagsLimitExceededException", "InvalidTrailNameException", "InvalidTagParameterException", "InactiveEventDataStoreException", "EventDataStoreNotFoundException", "ChannelNotFoundException", "UnsupportedOperationException", "OperationNotPermittedException", "NotOrganizationMasterAccountException", "NoManagementAccountSLRExistsException", "ConflictException"]},
    "CreateTrail": {"method": "POST", "path": "/", "input": "CreateTrailRequest", "output": "CreateTrailResponse", "errors": ["MaximumNumberOfTrailsExceededException", "TrailAlreadyExistsException", "S3BucketDoesNotExistException", "InsufficientS3BucketPolicyException", "InsufficientSnsTopicPolicyException", "InsufficientEncryptionPolicyException", "InvalidS3BucketNameException", "InvalidS3PrefixException", "InvalidSnsTopicNameException", "InvalidKmsKeyIdException", "InvalidTrailNameException", "TrailNotProvidedException", "TagsLimitExceededException", "InvalidParameterCombinationException", "InvalidParameterException", "KmsKeyNotFoundException", "KmsKeyDisabledException", "KmsException", "InvalidCloudWatchLogsLogGroupArnException", "InvalidCloudWatchLogsRoleArnException", "CloudWatchLogsDeliveryUnavailableException", "InvalidTagParameterException", "UnsupportedOperationException", "OperationNotPermittedException", "CloudTrailAccessNotEnabledException", "InsufficientDependencyServiceAccessPermissionException", "NotOrganizationMasterAccountException", "OrganizationsNotInUseException", "OrganizationNotInAllFeaturesModeException", "NoManagementAccountSLRExistsException", "CloudTrailInvalidClientTokenIdException", "ConflictException", "ThrottlingException"]},
    "DeleteTrail": {"method": "POST", "path": "/", "input": "DeleteTrailRequest", "output": "DeleteTrailResponse", "errors": ["TrailNotFoundException", "InvalidTrailNameException", "CloudTrailARNInvalidException", "ConflictException", "ThrottlingException", "InvalidHomeRegionException", "UnsupportedOperationException", "OperationNotPermittedException", "NotOrganizationMasterAccountException", "NoManagementAccountSLRExistsException", "InsufficientDependencyServiceAccessPermissionException"]},
    "DescribeTrails": {"method": "POST", "path": "/", "input": "DescribeTrailsRequest", "output": "DescribeTrailsResponse", "errors": ["UnsupportedOperationException", "OperationNotPermittedException", "InvalidTrailNameException", "CloudTrailARNInvalidException", "NoManagementAccountSLRExistsException"]},
    "GetEventSelectors": {"method": "POST", "path": "/", "input": "GetEventSelectorsRequest", "output": "GetEventSelectorsResponse", "errors": ["TrailNotFoundException", "InvalidTrailNameException", "CloudTrailARNInvalidException", "UnsupportedOperationException", "OperationNotPermittedException", "NoManagementAccountSLRExistsException"]},
    "GetInsightSelectors": {"method": "POST", "path": "/", "input": "GetInsightSelectorsRequest", "output": "GetInsightSelectorsResponse", "errors": ["InvalidParameterException", "InvalidParameterCombinationException", "TrailNotFoundException", "InvalidTrailNameException", "CloudTrailARNInvalidException", "UnsupportedOperationException", "OperationNotPermittedException", "InsightNotEnabledException", "NoManagementAccountSLRExistsException", "ThrottlingException"]},
    "GetTrail": {"method": "POST", "path": "/", "input": "GetTrailRequest", "output": "GetTrailResponse", "errors": ["CloudTrailARNInvalidException", "TrailNotFoundException", "InvalidTrailNameException", "UnsupportedOperationException", "OperationNotPermittedException"]},
    "GetTrailStatus": {"method": "POST", "path": "/", "input": "GetTrailStatusRequest", "output": "GetTrailStatusResponse", "errors": ["CloudTrailARNInvalidException", "TrailNotFoundException", "InvalidTrailNameException", "UnsupportedOperationException", "OperationNotPermittedException"]},
    "ListPublicKeys": {"method": "POST", "path": "/", "input": "ListPublicKeysRequest", "output": "ListPublicKeysResponse", "errors": ["InvalidTimeRangeException", "UnsupportedOperationException", "OperationNotPermittedException", "InvalidTokenException"]},
    "ListTags": {"method": "POST", "path": "/", "input": "ListTagsRequest", "output": "ListTagsResponse", "errors": ["ResourceNotFoundException", "CloudTrailARNInvalidException", "EventDataStoreARNInvalidException", "ChannelARNInvalidException", "ResourceTypeNotSupportedException", "InvalidTrailNameException", "InactiveEventDataStoreException", "EventDataStoreNotFoundException", "UnsupportedOperationException", "OperationNotPermittedException", "InvalidTokenException", "NoManagementAccountSLRExistsException"]},
    "ListTrails": {"method": "POST", "path": "/", "input": "ListTrailsRequest", "output": "ListTrailsResponse", "errors": ["UnsupportedOperationException", "OperationNotPermittedException"]},
    "LookupEvents": {"method": "POST", "path": "/", "input": "LookupEventsRequest", "output": "LookupEventsResponse", "errors": ["InvalidLookupAttributesException", "InvalidTimeRangeException", "InvalidMaxResultsException", "InvalidNextTokenException", "InvalidEventCategoryException", "UnsupportedOperationException", "OperationNotPermittedException"]},
    "PutEventSelectors": {"method": "POST", "path": "/", "input": "PutEventSelectorsRequest", "output": "PutEventSelectorsResponse", "errors": ["TrailNotFoundException", "InvalidTrailNameException", "CloudTrailARNInvalidException", "InvalidHomeRegionException", "InvalidEventSelectorsException", "ConflictException", "ThrottlingException", "UnsupportedOperationException", "OperationNotPermittedException", "NotOrganizationMasterAccountException", "NoManagementAccountSLRExistsException", "InsufficientDependencyServiceAccessPermissionException"]},
    "RemoveTags": {"method": "POST", "path": "/", "input": "RemoveTagsRequest", "output": "RemoveTagsResponse", "errors": ["ResourceNotFoundException", "CloudTrailARNInvalidException", "EventDataStoreARNInvalidException", "ChannelARNInvalidException", "ResourceTypeNotSupportedException", "InvalidTrailNameException", "InvalidTagParameterException", "InactiveEventDataStoreException", "EventDataStoreNotFoundException", "ChannelNotFoundException", "UnsupportedOperationException", "OperationNotPermittedException", "NotOrganizationMasterAccountException", "NoManagementAccountSLRExistsException", "ConflictException"]},
    "StartLogging": {"method": "POST", "path": "/", "input": "StartLoggingRequest", "output": "StartLoggingResponse", "errors": ["CloudTrailARNInvalidException", "ConflictException", "ThrottlingException", "TrailNotFoundException", "InvalidTrailNameException", "InvalidHomeRegionException", "UnsupportedOperationException", "OperationNotPermittedException", "NotOrganizationMasterAccountException", "NoManagementAccountSLRExistsException", "InsufficientDependencyServiceAccessPermissionException"]},
    "StopLogging": {"method": "POST", "path": "/", "input": "StopLoggingRequest", "output": "StopLoggingResponse", "errors": ["TrailNotFoundException", "InvalidTrailNameException", "CloudTrailARNInvalidException", "ConflictException", "ThrottlingException", "InvalidHomeRegionException", "UnsupportedOperationException", "OperationNotPermittedException", "NotOrganizationMasterAccountException", "NoManagementAccountSLRExistsException", "InsufficientDependencyServiceAccessPermissionException"]},
    "UpdateTrail": {"method": "POST", "path": "/", "input": "UpdateTrailRequest", "output": "UpdateTrailResponse", "errors": ["S3BucketDoesNotExistException", "InsufficientS3BucketPolicyException", "InsufficientSnsTopicPolicyException", "InsufficientEncryptionPolicyException", "TrailNotFoundException", "InvalidS3BucketNameException", "InvalidS3PrefixException", "InvalidSnsTopicNameException", "InvalidKmsKeyIdException", "InvalidTrailNameException", "TrailNotProvidedException", "InvalidEventSelectorsException", "CloudTrailARNInvalidException", "ConflictException", "ThrottlingException", "InvalidParameterCombinationException", "InvalidHomeRegionException", "KmsKeyNotFoundException", "KmsKeyDisabledException", "KmsException", "InvalidCloudWatchLogsLogGroupArnException", "InvalidCloudWatchLogsRoleArnException", "CloudWatchLogsDeliveryUnavailableException", "UnsupportedOperationException", "OperationNotPermittedException", "CloudTrailAccessNotEnabledException", "InsufficientDependencyServiceAccessPermissionException", "OrganizationsNotInUseException", "NotOrganizationMasterAccountException", "OrganizationNotInAllFeaturesModeException", "NoManagementAccountSLRExistsException", "CloudTrailInvalidClientTokenIdException", "InvalidParameterException"]}
  },
  "shapes": {
    "AddTagsRequest": {"type": "structure", "required": ["ResourceId", "TagsList"], "members": {"ResourceId": {"shape": "String"}, "TagsList": {"shape": "TagsList"}}},
    "AddTagsResponse": {"type": "structure", "members": {}},
    "AdvancedEventSelector": {"type": "structure", "required": ["FieldSelectors"], "members": {"Name": {"shape": "SelectorName"}, "FieldSelectors": {"shape": "AdvancedFieldSelectors"}}},
    "AdvancedEventSelectors": {"type": "list", "member": {"shape": "AdvancedEventSelector"}},
    "AdvancedFieldSelector": {"type": "structure", "required": ["Field"], "members": {"Field": {"shape": "SelectorField"}, "Equals": {"shape": "Operator"}, "StartsWith": {"shape": "Operator"}, "EndsWith": {"shape": "Operator"}, "NotEquals": {"shape": "Operator"}, "NotStartsWith": {"shape": "Operator"}, "NotEndsWith": {"shape": "Operator"}}},
    "AdvancedFieldSelectors": {"type": "list", "min": 1, "member": {"shape": "AdvancedFieldSelector"}},
    "Boolean": {"type": "boolean"},
    "ByteBuffer": {"type": "blob"},
    "ChannelARNInvalidException": {"type": "structure", "exception": true, "members": {}},
    "ChannelNotFoundException": {"type": "structure", "exception": true, "members": {}},
    "CloudTrailARNInvalidException": {"type": "structure", "exception": true, "members": {}},
    "CloudTrailAccessNotEnabledException": {"type": "structure", "exception": true, "members": {}},
    "CloudTrailInvalidClientTokenIdException": {"type": "structure", "exception": true, "members": {}},
    "CloudWatchLogsDeliveryUnavailableException": {"type": "structure", "exception": true, "members": {}},
    "ConflictException": {"type": "structure", "exception": true, "members": {}},
    "CreateTrailRequest": {"type": "structure", "required": ["Name", "S3BucketName"], "members": {"Name": {"shape": "String"}, "S3BucketName": {"shape": "String"}, "S3KeyPrefix": {"shape": "String"}, "SnsTopicName": {"shape": "String"}, "IncludeGlobalServiceEvents": {"shape": "Boolean"}, "IsMultiRegionTrail": {"shape": "Boolean"}, "EnableLogFileValidation": {"shape": "Boolean"}, "CloudWatchLogsLogGroupArn": {"shape": "String"}, "CloudWatchLogsRoleArn": {"shape": "String"}, "KmsKeyId": {"shape": "String"}, "IsOrganizationTrail": {"shape": "Boolean"}, "TagsList": {"shape": "TagsList"}, "RecursiveLogging": {"shape": "Boolean"}}},
    "CreateTrailResponse": {"type": "structure", "members": {"Name": {"shape": "String"}, "S3BucketName": {"shape": "String"}, "S3KeyPrefix": {"shape": "String"}, "SnsTopicName": {"shape": "String"}, "SnsTopicARN": {"shape": "String"}, "IncludeGlobalServiceEvents": {"shape": "Boolean"}, "IsMultiRegionTrail": {"shape": "Boolean"}, "TrailARN": {"shape": "String"}, "LogFileValidationEnabled": {"shape": "Boolean"}, "CloudWatchLogsLogGroupArn": {"shape": "String"}, "CloudWatchLogsRoleArn": {"shape": "String"}, "KmsKeyId": {"shape": "String"}, "IsOrganizationTrail": {"shape": "Boolean"}, "RecursiveLogging": {"shape": "Boolean"}}},
    "DataResource": {"type": "structure", "members": {"Type": {"shape": "String"}, "Values": {"shape": "DataResourceValues"}}},
    "DataResourceValues": {"type": "list", "member": {"shape": "String"}},
    "DataResources": {"type": "list", "member": {"shape": "DataResource"}},
    "Date": {"type": "timestamp"},
    "DeleteTrailRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "String"}}},
    "DeleteTrailResponse": {"type": "structure", "members": {}},
    "DescribeTrailsRequest": {"type": "structure", "members": {"trailNameList": {"shape": "TrailNameList"}, "includeShadowTrails": {"shape": "Boolean"}}},
    "DescribeTrailsResponse": {"type": "structure", "members": {"trailList": {"shape": "TrailList"}}},
    "Event": {"type": "structure", "members": {"EventId": {"shape": "String"}, "EventName": {"shape": "String"}, "ReadOnly": {"shape": "String"}, "AccessKeyId": {"shape": "String"}, "EventTime": {"shape": "Date"}, "EventSource": {"shape": "String"}, "Username": {"shape": "String"}, "Resources": {"shape": "ResourceList"}, "CloudTrailEvent": {"shape": "String"}}},
    "EventCategory": {"type": "string", "enum": ["insight"]},
    "EventDataStoreARNInvalidException": {"type": "structure", "exception": true, "members": {}},
    "EventDataStoreArn": {"type": "string", "min": 3, "max": 256, "pattern": "^[a-zA-Z0-9._/\\-:]+$"},
    "EventDataStoreNotFoundException": {"type": "structure", "exception": true, "members": {}},
    "EventSelector": {"type": "structure", "members": {"ReadWriteType": {"shape": "ReadWriteType"}, "IncludeManagementEvents": {"shape": "Boolean"}, "DataResources": {"shape": "DataResources"}, "ExcludeManagementEventSources": {"shape": "ExcludeManagementEventSources"}}},
    "EventSelectors": {"type": "list", "member": {"shape": "EventSelector"}},
    "EventsList": {"type": "list", "member": {"shape": "Event"}},
    "ExcludeManagementEventSources": {"type": "list", "member": {"shape": "String"}},
    "GetEventSelectorsRequest": {"type": "structure", "required": ["TrailName"], "members": {"TrailName": {"shape": "String"}}},
    "GetEventSelectorsResponse": {"type": "structure", "members": {"TrailARN": {"shape": "String"}, "EventSelectors": {"shape": "EventSelectors"}, "AdvancedEventSelectors": {"shape": "AdvancedEventSelectors"}}},
    "GetInsightSelectorsRequest": {"type": "structure", "members": {"TrailName": {"shape": "String"}, "EventDataStore": {"shape": "EventDataStoreArn"}}},
    "GetInsightSelectorsResponse": {"type": "structure", "members": {"TrailARN": {"shape": "String"}, "InsightSelectors": {"shape": "InsightSelectors"}, "EventDataStoreArn": {"shape": "EventDataStoreArn"}, "InsightsDestination": {"shape": "EventDataStoreArn"}}},
    "GetTrailRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "String"}}},
    "GetTrailResponse": {"type": "structure", "members": {"Trail": {"shape": "Trail"}}},
    "GetTrailStatusRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "String"}}},
    "GetTrailStatusResponse": {"type": "structure", "members": {"IsLogging": {"shape": "Boolean"}, "LatestDeliveryError": {"shape": "String"}, "LatestNotificationError": {"shape": "String"}, "LatestDeliveryTime": {"shape": "Date"}, "LatestNotificationTime": {"shape": "Date"}, "StartLoggingTime": {"shape": "Date"}, "StopLoggingTime": {"shape": "Date"}, "LatestCloudWatchLogsDeliveryError": {"shape": "String"}, "LatestCloudWatchLogsDeliveryTime": {"shape": "Date"}, "LatestDigestDeliveryTime": {"shape": "Date"}, "LatestDigestDeliveryError": {"shape": "String"}, "LatestDeliveryAttemptTime": {"shape": "String"}, "LatestNotificationAttemptTime": {"shape": "String"}, "LatestNotificationAttemptSucceeded": {"shape": "String"}, "LatestDeliveryAttemptSucceeded": {"shape": "String"}, "TimeLoggingStarted": {"shape": "String"}, "TimeLoggingStopped": {"shape": "String"}}},
    "InactiveEventDataStoreException": {"type": "structure", "exception": true, "members": {}},
    "InsightNotEnabledException": {"type": "structure", "exception": true, "members": {}},
    "InsightSelector": {"type": "structure", "members": {"InsightType": {"shape": "InsightType"}, "EventCategories": {"shape": "SourceEventCategories"}}},
    "InsightSelectors": {"type": "list", "member": {"shape": "InsightSelector"}},
    "InsightType": {"type": "string", "enum": ["ApiCallRateInsight", "ApiErrorRateInsight"]},
    "InsufficientDependencyServiceAccessPermissionException": {"type": "structure", "exception": true, "members": {}},
    "InsufficientEncryptionPolicyException": {"type": "structure", "exception": true, "members": {}},
    "InsufficientS3BucketPolicyException": {"type": "structure", "exception": true, "members": {}},
    "InsufficientSnsTopicPolicyException": {"type": "structure", "exception": true, "members": {}},
    "InvalidCloudWatchLogsLogGroupArnException": {"type": "structure", "exception": true, "members": {}},
    "InvalidCloudWatchLogsRoleArnException": {"type": "structure", "exception": true, "members": {}},
    "InvalidEventCategoryException": {"type": "structure", "exception": true, "members": {}},
    "InvalidEventSelectorsException": {"type": "structure", "exception": true, "members": {}},
    "InvalidHomeRegionException": {"type": "structure", "exception": true, "members": {}},
    "InvalidKmsKeyIdException": {"type": "structure", "exception": true, "members": {}},
    "InvalidLookupAttributesException": {"type": "structure", "exception": true, "members": {}},
    "InvalidMaxResultsException": {"type": "structure", "exception": true, "members": {}},
    "InvalidNextTokenException": {"type": "structure", "exception": true, "members": {}},
    "InvalidParameterCombinationException": {"type": "structure", "exception": true, "members": {}},
    "InvalidParameterException": {"type": "structure", "exception": true, "members": {}},
    "InvalidS3BucketNameException": {"type": "structure", "exception": true, "members": {}},
    "InvalidS3PrefixException": {"type": "structure", "exception": true, "members": {}},
    "InvalidSnsTopicNameException": {"type": "structure", "exception": true, "members": {}},
    "InvalidTagParameterException": {"type": "structure", "exception": true, "members": {}},
    "InvalidTimeRangeException": {"type": "structure", "exception": true, "members": {}},
    "InvalidTokenException": {"type": "structure", "exception": true, "members": {}},
    "InvalidTrailNameException": {"type": "structure", "exception": true, "members": {}},
    "KmsException": {"type": "structure", "exception": true, "members": {}},
    "KmsKeyDisabledException": {"type": "structure", "exception": true, "members": {}},
    "KmsKeyNotFoundException": {"type": "structure", "exception": true, "members": {}},
    "ListPublicKeysRequest": {"type": "structure", "members": {"StartTime": {"shape": "Date"}, "EndTime": {"shape": "Date"}, "NextToken": {"shape": "String"}}},
    "ListPublicKeysResponse": {"type": "structure", "members": {"PublicKeyList": {"shape": "PublicKeyList"}, "NextToken": {"shape": "String"}}},
    "ListTagsRequest": {"type": "structure", "required": ["ResourceIdList"], "members": {"ResourceIdList": {"shape": "ResourceIdList"}, "NextToken": {"shape": "String"}}},
    "ListTagsResponse": {"type": "structure", "members": {"ResourceTagList": {"shape": "ResourceTagList"}, "NextToken": {"shape": "String"}}},
    "ListTrailsRequest": {"type": "structure", "members": {"NextToken": {"shape": "String"}}},
    "ListTrailsResponse": {"type": "structure", "members": {"Trails": {"shape": "Trails"}, "NextToken": {"shape": "String"}}},
    "LookupAttribute": {"type": "structure", "required": ["AttributeKey", "AttributeValue"], "members": {"AttributeKey": {"shape": "LookupAttributeKey"}, "AttributeValue": {"shape": "LookupAttributeValue"}}},
    "LookupAttributeKey": {"type": "string", "enum": ["EventId", "EventName", "ReadOnly", "Username", "ResourceType", "ResourceName", "EventSource", "AccessKeyId"]},
    "LookupAttributeValue": {"type": "string", "min": 1, "max": 2000},
    "LookupAttributesList": {"type": "list", "member": {"shape": "LookupAttribute"}},
    "LookupEventsRequest": {"type": "structure", "members": {"LookupAttributes": {"shape": "LookupAttributesList"}, "StartTime": {"shape": "Date"}, "EndTime": {"shape": "Date"}, "EventCategory": {"shape": "EventCategory"}, "MaxResults": {"shape": "MaxResults"}, "NextToken": {"shape": "NextToken"}}},
    "LookupEventsResponse": {"type": "structure", "members": {"Events": {"shape": "EventsList"}, "NextToken": {"shape": "NextToken"}}},
    "MaxResults": {"type": "integer", "min": 1, "max": 50},
    "MaximumNumberOfTrailsExceededException": {"type": "structure", "exception": true, "members": {}},
    "NextToken": {"type": "string"},
    "NoManagementAccountSLRExistsException": {"type": "structure", "exception": true, "members": {}},
    "NotOrganizationMasterAccountException": {"type": "structure", "exception": true, "members": {}},
    "OperationNotPermittedException": {"type": "structure", "exception": true, "members": {}},
    "Operator": {"type": "list", "min": 1, "member": {"shape": "OperatorValue"}},
    "OperatorValue": {"type": "string", "min": 1, "max": 2048, "pattern": ".+"},
    "OrganizationNotInAllFeaturesModeException": {"type": "structure", "exception": true, "members": {}},
    "OrganizationsNotInUseException": {"type": "structure", "exception": true, "members": {}},
    "PublicKey": {"type": "structure", "members": {"Value": {"shape": "ByteBuffer"}, "ValidityStartTime": {"shape": "Date"}, "ValidityEndTime": {"shape": "Date"}, "Fingerprint": {"shape": "String"}}},
    "PublicKeyList": {"type": "list", "member": {"shape": "PublicKey"}},
    "PutEventSelectorsRequest": {"type": "structure", "required": ["TrailName"], "members": {"TrailName": {"shape": "String"}, "EventSelectors": {"shape": "EventSelectors"}, "AdvancedEventSelectors": {"shape": "AdvancedEventSelectors"}}},
    "PutEventSelectorsResponse": {"type": "structure", "members": {"TrailARN": {"shape": "String"}, "EventSelectors": {"shape": "EventSelectors"}, "AdvancedEventSelectors": {"shape": "AdvancedEventSelectors"}}},
    "ReadWriteType": {"type": "string", "enum": ["ReadOnly", "WriteOnly", "All"]},
    "RemoveTagsRequest": {"type": "structure", "required": ["ResourceId", "TagsList"], "members": {"ResourceId": {"shape": "String"}, "TagsList": {"shape": "TagsList"}}},
    "RemoveTagsResponse": {"type": "structure", "members": {}},
    "Resource": {"type": "structure", "members": {"ResourceType": {"shape": "String"}, "ResourceName": {"shape": "String"}}},
    "ResourceIdList": {"type": "list", "member": {"shape": "String"}},
    "ResourceList": {"type": "list", "member": {"shape": "Resource"}},
    "ResourceNotFoundException": {"type": "structure", "exception": true, "members": {}},
    "ResourceTag": {"type": "structure", "members": {"ResourceId": {"shape": "String"}, "TagsList": {"shape": "TagsList"}}},
    "ResourceTagList": {"type": "list", "member": {"shape": "ResourceTag"}},
    "ResourceTypeNotSupportedException": {"type": "structure", "exception": true, "members": {}},
    "S3BucketDoesNotExistException": {"type": "structure", "exception": true, "members": {}},
    "SelectorField": {"type": "string", "min": 1, "max": 1000, "pattern": "[\\w|\\d|\\.|_]+"},
    "SelectorName": {"type": "string", "min": 0, "max": 1000, "pattern": ".*"},
    "SourceEventCategories": {"type": "list", "member": {"shape": "SourceEventCategory"}},
    "SourceEventCategory": {"type": "string", "enum": ["Management", "Data"]},
    "StartLoggingRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "String"}}},
    "StartLoggingResponse": {"type": "structure", "members": {}},
    "StopLoggingRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "String"}}},
    "StopLoggingResponse": {"type": "structure", "members": {}},
    "String": {"type": "string"},
    "Tag": {"type": "structure", "required": ["Key"], "members": {"Key": {"shape": "TagKey"}, "Value": {"shape": "TagValue"}}},
    "TagKey": {"type": "string", "min": 1, "max": 128},
    "TagValue": {"type": "string", "min": 1, "max": 256},
    "TagsLimitExceededException": {"type": "structure", "exception": true, "members": {}},
    "TagsList": {"type": "list", "max": 200, "member": {"shape": "Tag"}},
    "ThrottlingException": {"type": "structure", "exception": true, "members": {}},
    "Trail": {"type": "structure", "members": {"Name": {"shape": "String"}, "S3BucketName": {"shape": "String"}, "S3KeyPrefix": {"shape": "String"}, "SnsTopicName": {"shape": "String"}, "SnsTopicARN": {"shape": "String"}, "IncludeGlobalServiceEvents": {"shape": "Boolean"}, "IsMultiRegionTrail": {"shape": "Boolean"}, "HomeRegion": {"shape": "String"}, "TrailARN": {"shape": "String"}, "LogFileValidationEnabled": {"shape": "Boolean"}, "CloudWatchLogsLogGroupArn": {"shape": "String"}, "CloudWatchLogsRoleArn": {"shape": "String"}, "KmsKeyId": {"shape": "String"}, "HasCustomEventSelectors": {"shape": "Boolean"}, "HasInsightSelectors": {"shape": "Boolean"}, "IsOrganizationTrail": {"shape": "Boolean"}, "RecursiveLogging": {"shape": "Boolean"}}},
    "TrailAlreadyExistsException": {"type": "structure", "exception": true, "members": {}},
    "TrailInfo": {"type": "structure", "members": {"TrailARN": {"shape": "String"}, "Name": {"shape": "String"}, "HomeRegion": {"shape": "String"}}},
    "TrailList": {"type": "list", "member": {"shape": "Trail"}},
    "TrailNameList": {"type": "list", "member": {"shape": "String"}},
    "TrailNotFoundException": {"type": "structure", "exception": true, "members": {}},
    "TrailNotProvidedException": {"type": "structure", "exception": true, "members": {}},
    "Trails": {"type": "list", "member": {"shape": "TrailInfo"}},
    "UnsupportedOperationException": {"type": "structure", "exception": true, "members": {}},
    "UpdateTrailRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "String"}, "S3BucketName": {"shape": "String"}, "S3KeyPrefix": {"shape": "String"}, "SnsTopicName": {"shape": "String"}, "IncludeGlobalServiceEvents": {"shape": "Boolean"}, "IsMultiRegionTrail": {"shape": "Boolean"}, "EnableLogFileValidation": {"shape": "Boolean"}, "CloudWatchLogsLogGroupArn": {"shape": "String"}, "CloudWatchLogsRoleArn": {"shape": "String"}, "KmsKeyId": {"shape": "String"}, "IsOrganizationTrail": {"shape": "Boolean"}, "RecursiveLogging": {"shape": "Boolean"}}},
    "UpdateTrailResponse": {"type": "structure", "members": {"Name": {"shape": "String"}, "S3BucketName": {"shape": "String"}, "S3KeyPrefix": {"shape": "String"}, "SnsTopicName": {"shape": "String"}, "SnsTopicARN": {"shape": "String"}, "IncludeGlobalServiceEvents": {"shape": "Boolean"}, "IsMultiRegionTrail": {"shape": "Boolean"}, "TrailARN": {"shape": "String"}, "LogFileValidationEnabled": {"shape": "Boolean"}, "CloudWatchLogsLogGroupArn": {"shape": "String"}, "CloudWatchLogsRoleArn": {"shape": "String"}, "KmsKeyId": {"shape": "String"}, "IsOrganizationTrail": {"shape": "Boolean"}, "RecursiveLogging": {"shape": "Boolean"}}}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  AddTags: { input: AddTagsRequest; output: AddTagsResponse }
  CreateTrail: { input: CreateTrailRequest; output: CreateTrailResponse }
  DeleteTrail: { input: DeleteTrailRequest; output: DeleteTrailResponse }
  DescribeTrails: { input: DescribeTrailsRequest; output: DescribeTrailsResponse }
  GetEventSelectors: { input: GetEventSelectorsRequest; output: GetEventSelectorsResponse }
  GetInsightSelectors: { input: GetInsightSelectorsRequest; output: GetInsightSelectorsResponse }
  GetTrail: { input: GetTrailRequest; output: GetTrailResponse }
  GetTrailStatus: { input: GetTrailStatusRequest; output: GetTrailStatusResponse }
  ListPublicKeys: { input: ListPublicKeysRequest; output: ListPublicKeysResponse }
  ListTags: { input: ListTagsRequest; output: ListTagsResponse }
  ListTrails: { input: ListTrailsRequest; output: ListTrailsResponse }
  LookupEvents: { input: LookupEventsRequest; output: LookupEventsResponse }
  PutEventSelectors: { input: PutEventSelectorsRequest; output: PutEventSelectorsResponse }
  RemoveTags: { input: RemoveTagsRequest; output: RemoveTagsResponse }
  StartLogging: { input: StartLoggingRequest; output: StartLoggingResponse }
  StopLogging: { input: StopLoggingRequest; output: StopLoggingResponse }
  UpdateTrail: { input: UpdateTrailRequest; output: UpdateTrailResponse }
}

export type AddTagsRequest = Readonly<{ ResourceId: string; TagsList: ReadonlyArray<Tag> }>
export type AddTagsResponse = Readonly<Record<string, unknown>>
export type AdvancedEventSelector = Readonly<{ Name?: string | undefined; FieldSelectors: ReadonlyArray<AdvancedFieldSelector> }>
export type AdvancedFieldSelector = Readonly<{ Field: string; Equals?: ReadonlyArray<string> | undefined; StartsWith?: ReadonlyArray<string> | undefined; EndsWith?: ReadonlyArray<string> | undefined; NotEquals?: ReadonlyArray<string> | undefined; NotStartsWith?: ReadonlyArray<string> | undefined; NotEndsWith?: ReadonlyArray<string> | undefined }>
export type CreateTrailRequest = Readonly<{ Name: string; S3BucketName: string; S3KeyPrefix?: string | undefined; SnsTopicName?: string | undefined; IncludeGlobalServiceEvents?: boolean | undefined; IsMultiRegionTrail?: boolean | undefined; EnableLogFileValidation?: boolean | undefined; CloudWatchLogsLogGroupArn?: string | undefined; CloudWatchLogsRoleArn?: string | undefined; KmsKeyId?: string | undefined; IsOrganizationTrail?: boolean | undefined; TagsList?: ReadonlyArray<Tag> | undefined; RecursiveLogging?: boolean | undefined }>
export type CreateTrailResponse = Readonly<{ Name?: string | undefined; S3BucketName?: string | undefined; S3KeyPrefix?: string | undefined; SnsTopicName?: string | undefined; SnsTopicARN?: string | undefined; IncludeGlobalServiceEvents?: boolean | undefined; IsMultiRegionTrail?: boolean | undefined; TrailARN?: string | undefined; LogFileValidationEnabled?: boolean | undefined; CloudWatchLogsLogGroupArn?: string | undefined; CloudWatchLogsRoleArn?: string | undefined; KmsKeyId?: string | undefined; IsOrganizationTrail?: boolean | undefined; RecursiveLogging?: boolean | undefined }>
export type DataResource = Readonly<{ Type?: string | undefined; Values?: ReadonlyArray<string> | undefined }>
export type DeleteTrailRequest = Readonly<{ Name: string }>
export type DeleteTrailResponse = Readonly<Record<string, unknown>>
export type DescribeTrailsRequest = Readonly<{ trailNameList?: ReadonlyArray<string> | undefined; includeShadowTrails?: boolean | undefined }>
export type DescribeTrailsResponse = Readonly<{ trailList?: ReadonlyArray<Trail> | undefined }>
export type Event = Readonly<{ EventId?: string | undefined; EventName?: string | undefined; ReadOnly?: string | undefined; AccessKeyId?: string | undefined; EventTime?: Micros | undefined; EventSource?: string | undefined; Username?: string | undefined; Resources?: ReadonlyArray<Resource> | undefined; CloudTrailEvent?: string | undefined }>
export type EventSelector = Readonly<{ ReadWriteType?: 'ReadOnly' | 'WriteOnly' | 'All' | undefined; IncludeManagementEvents?: boolean | undefined; DataResources?: ReadonlyArray<DataResource> | undefined; ExcludeManagementEventSources?: ReadonlyArray<string> | undefined }>
export type GetEventSelectorsRequest = Readonly<{ TrailName: string }>
export type GetEventSelectorsResponse = Readonly<{ TrailARN?: string | undefined; EventSelectors?: ReadonlyArray<EventSelector> | undefined; AdvancedEventSelectors?: ReadonlyArray<AdvancedEventSelector> | undefined }>
export type GetInsightSelectorsRequest = Readonly<{ TrailName?: string | undefined; EventDataStore?: string | undefined }>
export type GetInsightSelectorsResponse = Readonly<{ TrailARN?: string | undefined; InsightSelectors?: ReadonlyArray<InsightSelector> | undefined; EventDataStoreArn?: string | undefined; InsightsDestination?: string | undefined }>
export type GetTrailRequest = Readonly<{ Name: string }>
export type GetTrailResponse = Readonly<{ Trail?: Trail | undefined }>
export type GetTrailStatusRequest = Readonly<{ Name: string }>
export type GetTrailStatusResponse = Readonly<{ IsLogging?: boolean | undefined; LatestDeliveryError?: string | undefined; LatestNotificationError?: string | undefined; LatestDeliveryTime?: Micros | undefined; LatestNotificationTime?: Micros | undefined; StartLoggingTime?: Micros | undefined; StopLoggingTime?: Micros | undefined; LatestCloudWatchLogsDeliveryError?: string | undefined; LatestCloudWatchLogsDeliveryTime?: Micros | undefined; LatestDigestDeliveryTime?: Micros | undefined; LatestDigestDeliveryError?: string | undefined; LatestDeliveryAttemptTime?: string | undefined; LatestNotificationAttemptTime?: string | undefined; LatestNotificationAttemptSucceeded?: string | undefined; LatestDeliveryAttemptSucceeded?: string | undefined; TimeLoggingStarted?: string | undefined; TimeLoggingStopped?: string | undefined }>
export type InsightSelector = Readonly<{ InsightType?: 'ApiCallRateInsight' | 'ApiErrorRateInsight' | undefined; EventCategories?: ReadonlyArray<'Management' | 'Data'> | undefined }>
export type ListPublicKeysRequest = Readonly<{ StartTime?: Micros | undefined; EndTime?: Micros | undefined; NextToken?: string | undefined }>
export type ListPublicKeysResponse = Readonly<{ PublicKeyList?: ReadonlyArray<PublicKey> | undefined; NextToken?: string | undefined }>
export type ListTagsRequest = Readonly<{ ResourceIdList: ReadonlyArray<string>; NextToken?: string | undefined }>
export type ListTagsResponse = Readonly<{ ResourceTagList?: ReadonlyArray<ResourceTag> | undefined; NextToken?: string | undefined }>
export type ListTrailsRequest = Readonly<{ NextToken?: string | undefined }>
export type ListTrailsResponse = Readonly<{ Trails?: ReadonlyArray<TrailInfo> | undefined; NextToken?: string | undefined }>
export type LookupAttribute = Readonly<{ AttributeKey: 'EventId' | 'EventName' | 'ReadOnly' | 'Username' | 'ResourceType' | 'ResourceName' | 'EventSource' | 'AccessKeyId'; AttributeValue: string }>
export type LookupEventsRequest = Readonly<{ LookupAttributes?: ReadonlyArray<LookupAttribute> | undefined; StartTime?: Micros | undefined; EndTime?: Micros | undefined; EventCategory?: 'insight' | undefined; MaxResults?: number | undefined; NextToken?: string | undefined }>
export type LookupEventsResponse = Readonly<{ Events?: ReadonlyArray<Event> | undefined; NextToken?: string | undefined }>
export type PublicKey = Readonly<{ Value?: Uint8Array | undefined; ValidityStartTime?: Micros | undefined; ValidityEndTime?: Micros | undefined; Fingerprint?: string | undefined }>
export type PutEventSelectorsRequest = Readonly<{ TrailName: string; EventSelectors?: ReadonlyArray<EventSelector> | undefined; AdvancedEventSelectors?: ReadonlyArray<AdvancedEventSelector> | undefined }>
export type PutEventSelectorsResponse = Readonly<{ TrailARN?: string | undefined; EventSelectors?: ReadonlyArray<EventSelector> | undefined; AdvancedEventSelectors?: ReadonlyArray<AdvancedEventSelector> | undefined }>
export type RemoveTagsRequest = Readonly<{ ResourceId: string; TagsList: ReadonlyArray<Tag> }>
export type RemoveTagsResponse = Readonly<Record<string, unknown>>
export type Resource = Readonly<{ ResourceType?: string | undefined; ResourceName?: string | undefined }>
export type ResourceTag = Readonly<{ ResourceId?: string | undefined; TagsList?: ReadonlyArray<Tag> | undefined }>
export type StartLoggingRequest = Readonly<{ Name: string }>
export type StartLoggingResponse = Readonly<Record<string, unknown>>
export type StopLoggingRequest = Readonly<{ Name: string }>
export type StopLoggingResponse = Readonly<Record<string, unknown>>
export type Tag = Readonly<{ Key: string; Value?: string | undefined }>
export type Trail = Readonly<{ Name?: string | undefined; S3BucketName?: string | undefined; S3KeyPrefix?: string | undefined; SnsTopicName?: string | undefined; SnsTopicARN?: string | undefined; IncludeGlobalServiceEvents?: boolean | undefined; IsMultiRegionTrail?: boolean | undefined; HomeRegion?: string | undefined; TrailARN?: string | undefined; LogFileValidationEnabled?: boolean | undefined; CloudWatchLogsLogGroupArn?: string | undefined; CloudWatchLogsRoleArn?: string | undefined; KmsKeyId?: string | undefined; HasCustomEventSelectors?: boolean | undefined; HasInsightSelectors?: boolean | undefined; IsOrganizationTrail?: boolean | undefined; RecursiveLogging?: boolean | undefined }>
export type TrailInfo = Readonly<{ TrailARN?: string | undefined; Name?: string | undefined; HomeRegion?: string | undefined }>
export type UpdateTrailRequest = Readonly<{ Name: string; S3BucketName?: string | undefined; S3KeyPrefix?: string | undefined; SnsTopicName?: string | undefined; IncludeGlobalServiceEvents?: boolean | undefined; IsMultiRegionTrail?: boolean | undefined; EnableLogFileValidation?: boolean | undefined; CloudWatchLogsLogGroupArn?: string | undefined; CloudWatchLogsRoleArn?: string | undefined; KmsKeyId?: string | undefined; IsOrganizationTrail?: boolean | undefined; RecursiveLogging?: boolean | undefined }>
export type UpdateTrailResponse = Readonly<{ Name?: string | undefined; S3BucketName?: string | undefined; S3KeyPrefix?: string | undefined; SnsTopicName?: string | undefined; SnsTopicARN?: string | undefined; IncludeGlobalServiceEvents?: boolean | undefined; IsMultiRegionTrail?: boolean | undefined; TrailARN?: string | undefined; LogFileValidationEnabled?: boolean | undefined; CloudWatchLogsLogGroupArn?: string | undefined; CloudWatchLogsRoleArn?: string | undefined; KmsKeyId?: string | undefined; IsOrganizationTrail?: boolean | undefined; RecursiveLogging?: boolean | undefined }>
