/** Made by `scripts/aws/make-aws-model cloudwatch` from @aws-sdk/client-cloudwatch 3.1183.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "CloudWatch",
  "signingName": "monitoring",
  "apiVersion": "2010-08-01",
  "endpointPrefix": "monitoring",
  "jsonVersion": "1.0",
  "protocol": "query",
  "serviceId": "CloudWatch",
  "targetPrefix": "GraniteServiceVersion20100801",
  "xmlNamespace": "http://monitoring.amazonaws.com/doc/2010-08-01/",
  "namespace": "com.amazonaws.cloudwatch",
  "isQueryCompatible": true,
  "actionPrefix": "cloudwatch",
  "operations": {
    "DeleteAlarms": {"method": "POST", "path": "/", "input": "DeleteAlarmsInput", "errors": ["ResourceNotFound", "ResourceConflict"]},
    "DescribeAlarmHistory": {"method": "POST", "path": "/", "input": "DescribeAlarmHistoryInput", "output": "DescribeAlarmHistoryOutput", "resultWrapper": "DescribeAlarmHistoryResult", "errors": ["InvalidNextToken"]},
    "DescribeAlarms": {"method": "POST", "path": "/", "input": "DescribeAlarmsInput", "output": "DescribeAlarmsOutput", "resultWrapper": "DescribeAlarmsResult", "errors": ["InvalidNextToken"]},
    "DescribeAlarmsForMetric": {"method": "POST", "path": "/", "input": "DescribeAlarmsForMetricInput", "output": "DescribeAlarmsForMetricOutput", "resultWrapper": "DescribeAlarmsForMetricResult"},
    "DisableAlarmActions": {"method": "POST", "path": "/", "input": "DisableAlarmActionsInput"},
    "EnableAlarmActions": {"method": "POST", "path": "/", "input": "EnableAlarmActionsInput"},
    "GetMetricData": {"method": "POST", "path": "/", "input": "GetMetricDataInput", "output": "GetMetricDataOutput", "resultWrapper": "GetMetricDataResult", "errors": ["InvalidNextToken"]},
    "GetMetricStatistics": {"method": "POST", "path": "/", "input": "GetMetricStatisticsInput", "output": "GetMetricStatisticsOutput", "resultWrapper": "GetMetricStatisticsResult", "errors": ["InvalidParameterValueException", "MissingRequiredParameterException", "InvalidParameterCombinationException", "InternalServiceFault"]},
    "ListMetrics": {"method": "POST", "path": "/", "input": "ListMetricsInput", "output": "ListMetricsOutput", "resultWrapper": "ListMetricsResult", "errors": ["InternalServiceFault", "InvalidParameterValueException"]},
    "ListTagsForResource": {"method": "POST", "path": "/", "input": "ListTagsForResourceInput", "output": "ListTagsForResourceOutput", "resultWrapper": "ListTagsForResourceResult", "errors": ["InvalidParameterValueException", "ResourceNotFoundException", "InternalServiceFault"]},
    "PutMetricAlarm": {"method": "POST", "path": "/", "input": "PutMetricAlarmInput", "errors": ["LimitExceededFault"]},
    "PutMetricData": {"method": "POST", "path": "/", "input": "PutMetricDataInput", "errors": ["InvalidParameterValueException", "MissingRequiredParameterException", "InvalidParameterCombinationException", "InternalServiceFault"]},
    "SetAlarmState": {"method": "POST", "path": "/", "input": "SetAlarmStateInput", "errors": ["ResourceNotFound", "InvalidFormatFault"]},
    "TagResource": {"method": "POST", "path": "/", "input": "TagResourceInput", "output": "TagResourceOutput", "resultWrapper": "TagResourceResult", "errors": ["InvalidParameterValueException", "ResourceNotFoundException", "ConcurrentModificationException", "InternalServiceFault", "ConflictException"]},
    "UntagResource": {"method": "POST", "path": "/", "input": "UntagResourceInput", "output": "UntagResourceOutput", "resultWrapper": "UntagResourceResult", "errors": ["InvalidParameterValueException", "ResourceNotFoundException", "ConcurrentModificationException", "InternalServiceFault", "ConflictException"]}
  },
  "shapes": {
    "AccountId": {"type": "string", "min": 1, "max": 255},
    "ActionConfiguration": {"type": "structure", "members": {"AlarmTagsPropagation": {"shape": "AlarmTagsPropagation"}}},
    "ActionLogLineCount": {"type": "integer"},
    "ActionLogLineRoleArn": {"type": "string"},
    "ActionPrefix": {"type": "string", "min": 1, "max": 1024},
    "ActionsEnabled": {"type": "boolean"},
    "ActionsSuppressedBy": {"type": "string", "enum": ["WaitPeriod", "ExtensionPeriod", "Alarm"]},
    "ActionsSuppressedReason": {"type": "string", "min": 0, "max": 1024},
    "AggregationExpression": {"type": "string", "min": 1, "max": 2048},
    "AlarmArn": {"type": "string", "min": 1, "max": 1600},
    "AlarmDescription": {"type": "string", "min": 0, "max": 1024},
    "AlarmHistoryItem": {"type": "structure", "members": {"AlarmName": {"shape": "AlarmName"}, "AlarmContributorId": {"shape": "ContributorId"}, "AlarmType": {"shape": "AlarmType"}, "Timestamp": {"shape": "Timestamp"}, "HistoryItemType": {"shape": "HistoryItemType"}, "HistorySummary": {"shape": "HistorySummary"}, "HistoryData": {"shape": "HistoryData"}, "AlarmContributorAttributes": {"shape": "ContributorAttributes"}}},
    "AlarmHistoryItems": {"type": "list", "member": {"shape": "AlarmHistoryItem"}},
    "AlarmName": {"type": "string", "min": 1, "max": 255},
    "AlarmNamePrefix": {"type": "string", "min": 1, "max": 255},
    "AlarmNames": {"type": "list", "max": 100, "member": {"shape": "AlarmName"}},
    "AlarmPromQLCriteria": {"type": "structure", "required": ["Query"], "members": {"Query": {"shape": "Query"}, "PendingPeriod": {"shape": "PendingPeriod"}, "RecoveryPeriod": {"shape": "RecoveryPeriod"}}},
    "AlarmRule": {"type": "string", "min": 1, "max": 10240},
    "AlarmTagsPropagation": {"type": "structure", "required": ["Enabled"], "members": {"Enabled": {"shape": "SdkBoolean"}, "IncludedTagKeys": {"shape": "SdkStringList"}, "ExcludedTagKeys": {"shape": "SdkStringList"}}},
    "AlarmType": {"type": "string", "enum": ["CompositeAlarm", "MetricAlarm", "LogAlarm"]},
    "AlarmTypes": {"type": "list", "member": {"shape": "AlarmType"}},
    "AmazonResourceName": {"type": "string", "min": 1, "max": 1024},
    "AttributeName": {"type": "string", "min": 1, "max": 255},
    "AttributeValue": {"type": "string", "min": 1, "max": 1024},
    "AwsQueryErrorMessage": {"type": "string"},
    "ComparisonOperator": {"type": "string", "enum": ["GreaterThanOrEqualToThreshold", "GreaterThanThreshold", "LessThanThreshold", "LessThanOrEqualToThreshold", "LessThanLowerOrGreaterThanUpperThreshold", "LessThanLowerThreshold", "GreaterThanUpperThreshold"]},
    "CompositeAlarm": {"type": "structure", "members": {"ActionsEnabled": {"shape": "ActionsEnabled"}, "AlarmActions": {"shape": "ResourceList"}, "AlarmArn": {"shape": "AlarmArn"}, "AlarmConfigurationUpdatedTimestamp": {"shape": "Timestamp"}, "AlarmDescription": {"shape": "AlarmDescription"}, "AlarmName": {"shape": "AlarmName"}, "AlarmRule": {"shape": "AlarmRule"}, "InsufficientDataActions": {"shape": "ResourceList"}, "OKActions": {"shape": "ResourceList"}, "StateReason": {"shape": "StateReason"}, "StateReasonData": {"shape": "StateReasonData"}, "StateUpdatedTimestamp": {"shape": "Timestamp"}, "StateValue": {"shape": "StateValue"}, "StateTransitionedTimestamp": {"shape": "Timestamp"}, "ActionsSuppressedBy": {"shape": "ActionsSuppressedBy"}, "ActionsSuppressedReason": {"shape": "ActionsSuppressedReason"}, "ActionsSuppressor": {"shape": "AlarmArn"}, "ActionsSuppressorWaitPeriod": {"shape": "SuppressorPeriod"}, "ActionsSuppressorExtensionPeriod": {"shape": "SuppressorPeriod"}, "ActionConfiguration": {"shape": "ActionConfiguration"}}},
    "CompositeAlarms": {"type": "list", "member": {"shape": "CompositeAlarm"}},
    "ConcurrentModificationException": {"type": "structure", "exception": true, "members": {}, "error": {"code": "ConcurrentModificationException", "httpStatusCode": 429}},
    "ConflictException": {"type": "structure", "exception": true, "members": {"Message": {"shape": "ErrorMessage"}}, "error": {"httpStatusCode": 409}},
    "ContributorAttributes": {"type": "map", "min": 0, "max": 150, "key": {"shape": "AttributeName"}, "value": {"shape": "AttributeValue"}},
    "ContributorId": {"type": "string", "min": 1, "max": 16},
    "Counts": {"type": "list", "member": {"shape": "DatapointValue"}},
    "Datapoint": {"type": "structure", "members": {"Timestamp": {"shape": "Timestamp"}, "SampleCount": {"shape": "DatapointValue"}, "Average": {"shape": "DatapointValue"}, "Sum": {"shape": "DatapointValue"}, "Minimum": {"shape": "DatapointValue"}, "Maximum": {"shape": "DatapointValue"}, "Unit": {"shape": "StandardUnit"}, "ExtendedStatistics": {"shape": "DatapointValueMap"}}},
    "DatapointValue": {"type": "double"},
    "DatapointValueMap": {"type": "map", "key": {"shape": "ExtendedStatistic"}, "value": {"shape": "DatapointValue"}},
    "DatapointValues": {"type": "list", "member": {"shape": "DatapointValue"}},
    "Datapoints": {"type": "list", "member": {"shape": "Datapoint"}},
    "DatapointsToAlarm": {"type": "integer", "min": 1},
    "DeleteAlarmsInput": {"type": "structure", "required": ["AlarmNames"], "members": {"AlarmNames": {"shape": "AlarmNames"}}},
    "DescribeAlarmHistoryInput": {"type": "structure", "members": {"AlarmName": {"shape": "AlarmName"}, "AlarmContributorId": {"shape": "ContributorId"}, "AlarmTypes": {"shape": "AlarmTypes"}, "HistoryItemType": {"shape": "HistoryItemType"}, "StartDate": {"shape": "Timestamp"}, "EndDate": {"shape": "Timestamp"}, "MaxRecords": {"shape": "MaxRecords"}, "NextToken": {"shape": "NextToken"}, "ScanBy": {"shape": "ScanBy"}}},
    "DescribeAlarmHistoryOutput": {"type": "structure", "members": {"AlarmHistoryItems": {"shape": "AlarmHistoryItems"}, "NextToken": {"shape": "NextToken"}}},
    "DescribeAlarmsForMetricInput": {"type": "structure", "required": ["MetricName", "Namespace"], "members": {"MetricName": {"shape": "MetricName"}, "Namespace": {"shape": "Namespace"}, "Statistic": {"shape": "Statistic"}, "ExtendedStatistic": {"shape": "ExtendedStatistic"}, "Dimensions": {"shape": "Dimensions"}, "Period": {"shape": "Period"}, "Unit": {"shape": "StandardUnit"}}},
    "DescribeAlarmsForMetricOutput": {"type": "structure", "members": {"MetricAlarms": {"shape": "MetricAlarms"}}},
    "DescribeAlarmsInput": {"type": "structure", "members": {"AlarmNames": {"shape": "AlarmNames"}, "AlarmNamePrefix": {"shape": "AlarmNamePrefix"}, "AlarmTypes": {"shape": "AlarmTypes"}, "ChildrenOfAlarmName": {"shape": "AlarmName"}, "ParentsOfAlarmName": {"shape": "AlarmName"}, "StateValue": {"shape": "StateValue"}, "ActionPrefix": {"shape": "ActionPrefix"}, "MaxRecords": {"shape": "MaxRecords"}, "NextToken": {"shape": "NextToken"}}},
    "DescribeAlarmsOutput": {"type": "structure", "members": {"CompositeAlarms": {"shape": "CompositeAlarms"}, "MetricAlarms": {"shape": "MetricAlarms"}, "LogAlarms": {"shape": "LogAlarms"}, "NextToken": {"shape": "NextToken"}}},
    "Dimension": {"type": "structure", "required": ["Name", "Value"], "members": {"Name": {"shape": "DimensionName"}, "Value": {"shape": "DimensionValue"}}},
    "DimensionFilter": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "DimensionName"}, "Value": {"shape": "DimensionValue"}}},
    "DimensionFilters": {"type": "list", "max": 10, "member": {"shape": "DimensionFilter"}},
    "DimensionName": {"type": "string", "min": 1, "max": 255},
    "DimensionValue": {"type": "string", "min": 1, "max": 1024},
    "Dimensions": {"type": "list", "max": 30, "member": {"shape": "Dimension"}},
    "DisableAlarmActionsInput": {"type": "structure", "required": ["AlarmNames"], "members": {"AlarmNames": {"shape": "AlarmNames"}}},
    "EnableAlarmActionsInput": {"type": "structure", "required": ["AlarmNames"], "members": {"AlarmNames": {"shape": "AlarmNames"}}},
    "EndTimeOffset": {"type": "long", "min": 0, "max": 2592000},
    "Entity": {"type": "structure", "members": {"KeyAttributes": {"shape": "EntityKeyAttributesMap"}, "Attributes": {"shape": "EntityAttributesMap"}}},
    "EntityAttributesMap": {"type": "map", "min": 0, "max": 10, "key": {"shape": "EntityAttributesMapKeyString"}, "value": {"shape": "EntityAttributesMapValueString"}},
    "EntityAttributesMapKeyString": {"type": "string", "min": 1, "max": 256},
    "EntityAttributesMapValueString": {"type": "string", "min": 1, "max": 2048},
    "EntityKeyAttributesMap": {"type": "map", "min": 2, "max": 4, "key": {"shape": "EntityKeyAttributesMapKeyString"}, "value": {"shape": "EntityKeyAttributesMapValueString"}},
    "EntityKeyAttributesMapKeyString": {"type": "string", "min": 1, "max": 32},
    "EntityKeyAttributesMapValueString": {"type": "string", "min": 1, "max": 2048},
    "EntityMetricData": {"type": "structure", "members": {"Entity": {"shape": "Entity"}, "MetricData": {"shape": "MetricData"}}},
    "EntityMetricDataList": {"type": "list", "member": {"shape": "EntityMetricData"}},
    "ErrorMessage": {"type": "string", "min": 1, "max": 255},
    "EvaluateLowSampleCountPercentile": {"type": "string", "min": 1, "max": 255},
    "EvaluationCriteria": {"type": "structure", "union": true, "members": {"PromQLCriteria": {"shape": "AlarmPromQLCriteria"}}},
    "EvaluationInterval": {"type": "integer", "min": 10, "max": 3600},
    "EvaluationPeriods": {"type": "integer", "min": 1},
    "EvaluationState": {"type": "string", "enum": ["PARTIAL_DATA", "EVALUATION_FAILURE", "EVALUATION_ERROR"]},
    "EvaluationWindow": {"type": "structure", "union": true, "members": {"WallClockWindow": {"shape": "WallClockWindow"}, "SlidingWindow": {"shape": "SlidingWindow"}}},
    "ExtendedStatistic": {"type": "string"},
    "ExtendedStatistics": {"type": "list", "min": 1, "max": 10, "member": {"shape": "ExtendedStatistic"}},
    "FaultDescription": {"type": "string"},
    "GetMetricDataInput": {"type": "structure", "required": ["MetricDataQueries", "StartTime", "EndTime"], "members": {"MetricDataQueries": {"shape": "MetricDataQueries"}, "StartTime": {"shape": "Timestamp"}, "EndTime": {"shape": "Timestamp"}, "NextToken": {"shape": "NextToken"}, "ScanBy": {"shape": "ScanBy"}, "MaxDatapoints": {"shape": "GetMetricDataMaxDatapoints"}, "LabelOptions": {"shape": "LabelOptions"}}},
    "GetMetricDataLabelTimezone": {"type": "string"},
    "GetMetricDataMaxDatapoints": {"type": "integer"},
    "GetMetricDataOutput": {"type": "structure", "members": {"MetricDataResults": {"shape": "MetricDataResults"}, "NextToken": {"shape": "NextToken"}, "Messages": {"shape": "MetricDataResultMessages"}}},
    "GetMetricStatisticsInput": {"type": "structure", "required": ["Namespace", "MetricName", "StartTime", "EndTime", "Period"], "members": {"Namespace": {"shape": "Namespace"}, "MetricName": {"shape": "MetricName"}, "Dimensions": {"shape": "Dimensions"}, "StartTime": {"shape": "Timestamp"}, "EndTime": {"shape": "Timestamp"}, "Period": {"shape": "Period"}, "Statistics": {"shape": "Statistics"}, "ExtendedStatistics": {"shape": "ExtendedStatistics"}, "Unit": {"shape": "StandardUnit"}}},
    "GetMetricStatisticsOutput": {"type": "structure", "members": {"Label": {"shape": "MetricLabel"}, "Datapoints": {"shape": "Datapoints"}}},
    "HistoryData": {"type": "string", "min": 1, "max": 4095},
    "HistoryItemType": {"type": "string", "enum": ["ConfigurationUpdate", "StateUpdate", "Action", "AlarmContributorStateUpdate", "AlarmContributorAction"]},
    "HistorySummary": {"type": "string", "min": 1, "max": 255},
    "IncludeLinkedAccounts": {"type": "boolean"},
    "InternalServiceFault": {"type": "structure", "exception": true, "fault": true, "members": {"Message": {"shape": "FaultDescription"}}, "error": {"code": "InternalServiceError", "httpStatusCode": 500}},
    "InvalidFormatFault": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessage"}}, "error": {"code": "InvalidFormat", "httpStatusCode": 400}},
    "InvalidNextToken": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessage"}}, "error": {"code": "InvalidNextToken", "httpStatusCode": 400}},
    "InvalidParameterCombinationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "AwsQueryErrorMessage"}}, "error": {"code": "InvalidParameterCombination", "httpStatusCode": 400}},
    "InvalidParameterValueException": {"type": "structure", "exception": true, "members": {"message": {"shape": "AwsQueryErrorMessage"}}, "error": {"code": "InvalidParameterValue", "httpStatusCode": 400}},
    "LabelOptions": {"type": "structure", "members": {"Timezone": {"shape": "GetMetricDataLabelTimezone"}}},
    "LimitExceededFault": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessage"}}, "error": {"code": "LimitExceeded", "httpStatusCode": 400}},
    "ListMetricsInput": {"type": "structure", "members": {"Namespace": {"shape": "Namespace"}, "MetricName": {"shape": "MetricName"}, "Dimensions": {"shape": "DimensionFilters"}, "NextToken": {"shape": "NextToken"}, "RecentlyActive": {"shape": "RecentlyActive"}, "IncludeLinkedAccounts": {"shape": "IncludeLinkedAccounts"}, "OwningAccount": {"shape": "AccountId"}}},
    "ListMetricsOutput": {"type": "structure", "members": {"Metrics": {"shape": "Metrics"}, "NextToken": {"shape": "NextToken"}, "OwningAccounts": {"shape": "OwningAccounts"}}},
    "ListTagsForResourceInput": {"type": "structure", "required": ["ResourceARN"], "members": {"ResourceARN": {"shape": "AmazonResourceName"}}},
    "ListTagsForResourceOutput": {"type": "structure", "members": {"Tags": {"shape": "TagList"}}},
    "LogAlarm": {"type": "structure", "members": {"AlarmName": {"shape": "AlarmName"}, "AlarmArn": {"shape": "AlarmArn"}, "AlarmDescription": {"shape": "AlarmDescription"}, "AlarmConfigurationUpdatedTimestamp": {"shape": "Timestamp"}, "ActionsEnabled": {"shape": "ActionsEnabled"}, "OKActions": {"shape": "ResourceList"}, "AlarmActions": {"shape": "ResourceList"}, "InsufficientDataActions": {"shape": "ResourceList"}, "StateValue": {"shape": "StateValue"}, "StateReason": {"shape": "StateReason"}, "StateReasonData": {"shape": "StateReasonData"}, "StateUpdatedTimestamp": {"shape": "Timestamp"}, "ScheduledQueryConfiguration": {"shape": "ScheduledQueryConfiguration"}, "QueryResultsToEvaluate": {"shape": "QueryResultsToEvaluate"}, "QueryResultsToAlarm": {"shape": "QueryResultsToAlarm"}, "Threshold": {"shape": "Threshold"}, "ComparisonOperator": {"shape": "ComparisonOperator"}, "TreatMissingData": {"shape": "TreatMissingData"}, "StateTransitionedTimestamp": {"shape": "Timestamp"}, "EvaluationState": {"shape": "EvaluationState"}, "ActionLogLineCount": {"shape": "ActionLogLineCount"}, "ActionLogLineRoleArn": {"shape": "ActionLogLineRoleArn"}, "WarmUpConfiguration": {"shape": "WarmUpConfiguration"}, "ActionConfiguration": {"shape": "ActionConfiguration"}}},
    "LogAlarms": {"type": "list", "member": {"shape": "LogAlarm"}},
    "LogGroupIdentifiers": {"type": "list", "min": 1, "max": 50, "member": {"shape": "AmazonResourceName"}},
    "MaxRecords": {"type": "integer", "min": 1, "max": 100},
    "MessageData": {"type": "structure", "members": {"Code": {"shape": "MessageDataCode"}, "Value": {"shape": "MessageDataValue"}}},
    "MessageDataCode": {"type": "string"},
    "MessageDataValue": {"type": "string"},
    "Metric": {"type": "structure", "members": {"Namespace": {"shape": "Namespace"}, "MetricName": {"shape": "MetricName"}, "Dimensions": {"shape": "Dimensions"}}},
    "MetricAlarm": {"type": "structure", "members": {"AlarmName": {"shape": "AlarmName"}, "AlarmArn": {"shape": "AlarmArn"}, "AlarmDescription": {"shape": "AlarmDescription"}, "AlarmConfigurationUpdatedTimestamp": {"shape": "Timestamp"}, "ActionsEnabled": {"shape": "ActionsEnabled"}, "OKActions": {"shape": "ResourceList"}, "AlarmActions": {"shape": "ResourceList"}, "InsufficientDataActions": {"shape": "ResourceList"}, "StateValue": {"shape": "StateValue"}, "StateReason": {"shape": "StateReason"}, "StateReasonData": {"shape": "StateReasonData"}, "StateUpdatedTimestamp": {"shape": "Timestamp"}, "MetricName": {"shape": "MetricName"}, "Namespace": {"shape": "Namespace"}, "Statistic": {"shape": "Statistic"}, "ExtendedStatistic": {"shape": "ExtendedStatistic"}, "Dimensions": {"shape": "Dimensions"}, "Period": {"shape": "Period"}, "Unit": {"shape": "StandardUnit"}, "EvaluationPeriods": {"shape": "EvaluationPeriods"}, "DatapointsToAlarm": {"shape": "DatapointsToAlarm"}, "Threshold": {"shape": "Threshold"}, "ComparisonOperator": {"shape": "ComparisonOperator"}, "TreatMissingData": {"shape": "TreatMissingData"}, "EvaluateLowSampleCountPercentile": {"shape": "EvaluateLowSampleCountPercentile"}, "Metrics": {"shape": "MetricDataQueries"}, "ThresholdMetricId": {"shape": "MetricId"}, "EvaluationState": {"shape": "EvaluationState"}, "StateTransitionedTimestamp": {"shape": "Timestamp"}, "EvaluationWindow": {"shape": "EvaluationWindow"}, "WarmUpConfiguration": {"shape": "WarmUpConfiguration"}, "EvaluationCriteria": {"shape": "EvaluationCriteria"}, "EvaluationInterval": {"shape": "EvaluationInterval"}, "ActionConfiguration": {"shape": "ActionConfiguration"}}},
    "MetricAlarms": {"type": "list", "member": {"shape": "MetricAlarm"}},
    "MetricData": {"type": "list", "member": {"shape": "MetricDatum"}},
    "MetricDataQueries": {"type": "list", "member": {"shape": "MetricDataQuery"}},
    "MetricDataQuery": {"type": "structure", "required": ["Id"], "members": {"Id": {"shape": "MetricId"}, "MetricStat": {"shape": "MetricStat"}, "Expression": {"shape": "MetricExpression"}, "Label": {"shape": "MetricLabel"}, "ReturnData": {"shape": "ReturnData"}, "Period": {"shape": "Period"}, "AccountId": {"shape": "AccountId"}}},
    "MetricDataResult": {"type": "structure", "members": {"Id": {"shape": "MetricId"}, "Label": {"shape": "MetricLabel"}, "Timestamps": {"shape": "Timestamps"}, "Values": {"shape": "DatapointValues"}, "StatusCode": {"shape": "StatusCode"}, "Messages": {"shape": "MetricDataResultMessages"}}},
    "MetricDataResultMessages": {"type": "list", "member": {"shape": "MessageData"}},
    "MetricDataResults": {"type": "list", "member": {"shape": "MetricDataResult"}},
    "MetricDatum": {"type": "structure", "required": ["MetricName"], "members": {"MetricName": {"shape": "MetricName"}, "Dimensions": {"shape": "Dimensions"}, "Timestamp": {"shape": "Timestamp"}, "Value": {"shape": "DatapointValue"}, "StatisticValues": {"shape": "StatisticSet"}, "Values": {"shape": "Values"}, "Counts": {"shape": "Counts"}, "Unit": {"shape": "StandardUnit"}, "StorageResolution": {"shape": "StorageResolution"}}},
    "MetricExpression": {"type": "string", "min": 1, "max": 2048},
    "MetricId": {"type": "string", "min": 1, "max": 255},
    "MetricLabel": {"type": "string"},
    "MetricName": {"type": "string", "min": 1, "max": 255},
    "MetricStat": {"type": "structure", "required": ["Metric", "Period", "Stat"], "members": {"Metric": {"shape": "Metric"}, "Period": {"shape": "Period"}, "Stat": {"shape": "Stat"}, "Unit": {"shape": "StandardUnit"}}},
    "Metrics": {"type": "list", "member": {"shape": "Metric"}},
    "MissingRequiredParameterException": {"type": "structure", "exception": true, "members": {"message": {"shape": "AwsQueryErrorMessage"}}, "error": {"code": "MissingParameter", "httpStatusCode": 400}},
    "Namespace": {"type": "string", "min": 1, "max": 255, "pattern": "[^:].*"},
    "NextToken": {"type": "string"},
    "OnlyStartEvaluatingAfterWarmUpPeriodEnds": {"type": "boolean"},
    "OwningAccounts": {"type": "list", "member": {"shape": "AccountId"}},
    "PendingPeriod": {"type": "integer", "min": 0, "max": 86400},
    "Period": {"type": "integer", "min": 1},
    "PutMetricAlarmInput": {"type": "structure", "required": ["AlarmName"], "members": {"AlarmName": {"shape": "AlarmName"}, "AlarmDescription": {"shape": "AlarmDescription"}, "ActionsEnabled": {"shape": "ActionsEnabled"}, "OKActions": {"shape": "ResourceList"}, "AlarmActions": {"shape": "ResourceList"}, "InsufficientDataActions": {"shape": "ResourceList"}, "MetricName": {"shape": "MetricName"}, "Namespace": {"shape": "Namespace"}, "Statistic": {"shape": "Statistic"}, "ExtendedStatistic": {"shape": "ExtendedStatistic"}, "Dimensions": {"shape": "Dimensions"}, "Period": {"shape": "Period"}, "Unit": {"shape": "StandardUnit"}, "EvaluationPeriods": {"shape": "EvaluationPeriods"}, "DatapointsToAlarm": {"shape": "DatapointsToAlarm"}, "Threshold": {"shape": "Threshold"}, "ComparisonOperator": {"shape": "ComparisonOperator"}, "TreatMissingData": {"shape": "TreatMissingData"}, "EvaluateLowSampleCountPercentile": {"shape": "EvaluateLowSampleCountPercentile"}, "Metrics": {"shape": "MetricDataQueries"}, "Tags": {"shape": "TagList"}, "ThresholdMetricId": {"shape": "MetricId"}, "EvaluationWindow": {"shape": "EvaluationWindow"}, "WarmUpConfiguration": {"shape": "WarmUpConfiguration"}, "EvaluationCriteria": {"shape": "EvaluationCriteria"}, "EvaluationInterval": {"shape": "EvaluationInterval"}, "ActionConfiguration": {"shape": "ActionConfiguration"}}},
    "PutMetricDataInput": {"type": "structure", "required": ["Namespace"], "members": {"Namespace": {"shape": "Namespace"}, "MetricData": {"shape": "MetricData"}, "EntityMetricData": {"shape": "EntityMetricDataList"}, "StrictEntityValidation": {"shape": "StrictEntityValidation"}}},
    "Query": {"type": "string", "min": 1, "max": 10000},
    "QueryResultsToAlarm": {"type": "integer", "min": 1},
    "QueryResultsToEvaluate": {"type": "integer", "min": 1},
    "QueryString": {"type": "string", "min": 0, "max": 10000},
    "RecentlyActive": {"type": "string", "enum": ["PT3H"]},
    "RecoveryPeriod": {"type": "integer", "min": 0, "max": 86400},
    "ResourceConflict": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessage"}}, "error": {"code": "ResourceConflict", "httpStatusCode": 409}},
    "ResourceId": {"type": "string"},
    "ResourceList": {"type": "list", "max": 5, "member": {"shape": "ResourceName"}},
    "ResourceName": {"type": "string", "min": 1, "max": 1024},
    "ResourceNotFound": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessage"}}, "error": {"code": "ResourceNotFound", "httpStatusCode": 404}},
    "ResourceNotFoundException": {"type": "structure", "exception": true, "members": {"ResourceType": {"shape": "ResourceType"}, "ResourceId": {"shape": "ResourceId"}, "Message": {"shape": "SdkString"}}, "error": {"code": "ResourceNotFoundException", "httpStatusCode": 404}},
    "ResourceType": {"type": "string"},
    "ReturnData": {"type": "boolean"},
    "ScanBy": {"type": "string", "enum": ["TimestampDescending", "TimestampAscending"]},
    "ScheduleConfiguration": {"type": "structure", "required": ["ScheduleExpression", "StartTimeOffset"], "members": {"ScheduleExpression": {"shape": "ScheduleExpression"}, "StartTimeOffset": {"shape": "StartTimeOffset"}, "EndTimeOffset": {"shape": "EndTimeOffset"}}},
    "ScheduleExpression": {"type": "string", "min": 1, "max": 256},
    "ScheduledQueryConfiguration": {"type": "structure", "required": ["QueryString", "ScheduledQueryRoleARN", "ScheduleConfiguration", "AggregationExpression"], "members": {"QueryString": {"shape": "QueryString"}, "LogGroupIdentifiers": {"shape": "LogGroupIdentifiers"}, "QueryARN": {"shape": "AmazonResourceName"}, "ScheduledQueryRoleARN": {"shape": "AmazonResourceName"}, "ScheduleConfiguration": {"shape": "ScheduleConfiguration"}, "AggregationExpression": {"shape": "AggregationExpression"}, "Tags": {"shape": "TagList"}}},
    "SdkBoolean": {"type": "boolean"},
    "SdkString": {"type": "string"},
    "SdkStringList": {"type": "list", "member": {"shape": "SdkString"}},
    "SetAlarmStateInput": {"type": "structure", "required": ["AlarmName", "StateValue", "StateReason"], "members": {"AlarmName": {"shape": "AlarmName"}, "StateValue": {"shape": "StateValue"}, "StateReason": {"shape": "StateReason"}, "StateReasonData": {"shape": "StateReasonData"}}},
    "SlidingWindow": {"type": "structure", "members": {}},
    "StandardUnit": {"type": "string", "enum": ["Seconds", "Microseconds", "Milliseconds", "Bytes", "Kilobytes", "Megabytes", "Gigabytes", "Terabytes", "Bits", "Kilobits", "Megabits", "Gigabits", "Terabits", "Percent", "Count", "Bytes/Second", "Kilobytes/Second", "Megabytes/Second", "Gigabytes/Second", "Terabytes/Second", "Bits/Second", "Kilobits/Second", "Megabits/Second", "Gigabits/Second", "Terabits/Second", "Count/Second", "None"]},
    "StartTimeOffset": {"type": "long", "min": 1, "max": 2592000},
    "Stat": {"type": "string"},
    "StateReason": {"type": "string", "min": 0, "max": 1023},
    "StateReasonData": {"type": "string", "min": 0, "max": 4000},
    "StateValue": {"type": "string", "enum": ["OK", "ALARM", "INSUFFICIENT_DATA"]},
    "Statistic": {"type": "string", "enum": ["SampleCount", "Average", "Sum", "Minimum", "Maximum"]},
    "StatisticSet": {"type": "structure", "required": ["SampleCount", "Sum", "Minimum", "Maximum"], "members": {"SampleCount": {"shape": "DatapointValue"}, "Sum": {"shape": "DatapointValue"}, "Minimum": {"shape": "DatapointValue"}, "Maximum": {"shape": "DatapointValue"}}},
    "Statistics": {"type": "list", "min": 1, "max": 5, "member": {"shape": "Statistic"}},
    "StatusCode": {"type": "string", "enum": ["Complete", "InternalError", "PartialData", "Forbidden"]},
    "StorageResolution": {"type": "integer", "min": 1},
    "StrictEntityValidation": {"type": "boolean"},
    "SuppressorPeriod": {"type": "integer"},
    "Tag": {"type": "structure", "required": ["Key", "Value"], "members": {"Key": {"shape": "TagKey"}, "Value": {"shape": "TagValue"}}},
    "TagKey": {"type": "string", "min": 1, "max": 128},
    "TagKeyList": {"type": "list", "member": {"shape": "TagKey"}},
    "TagList": {"type": "list", "member": {"shape": "Tag"}},
    "TagResourceInput": {"type": "structure", "required": ["ResourceARN", "Tags"], "members": {"ResourceARN": {"shape": "AmazonResourceName"}, "Tags": {"shape": "TagList"}}},
    "TagResourceOutput": {"type": "structure", "members": {}},
    "TagValue": {"type": "string", "min": 0, "max": 256},
    "Threshold": {"type": "double"},
    "Timestamp": {"type": "timestamp"},
    "Timestamps": {"type": "list", "member": {"shape": "Timestamp"}},
    "Timezone": {"type": "string", "min": 1, "max": 50},
    "TreatMissingData": {"type": "string", "min": 1, "max": 255},
    "UntagResourceInput": {"type": "structure", "required": ["ResourceARN", "TagKeys"], "members": {"ResourceARN": {"shape": "AmazonResourceName"}, "TagKeys": {"shape": "TagKeyList"}}},
    "UntagResourceOutput": {"type": "structure", "members": {}},
    "Values": {"type": "list", "member": {"shape": "DatapointValue"}},
    "WallClockWindow": {"type": "structure", "members": {"Timezone": {"shape": "Timezone"}}},
    "WarmUpConfiguration": {"type": "structure", "required": ["WarmUpPeriodDurationInMinutes"], "members": {"WarmUpPeriodDurationInMinutes": {"shape": "WarmUpPeriodDurationInMinutes"}, "OnlyStartEvaluatingAfterWarmUpPeriodEnds": {"shape": "OnlyStartEvaluatingAfterWarmUpPeriodEnds"}}},
    "WarmUpPeriodDurationInMinutes": {"type": "integer", "min": 1, "max": 2880}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  DeleteAlarms: { input: DeleteAlarmsInput; output: Record<string, unknown> }
  DescribeAlarmHistory: { input: DescribeAlarmHistoryInput; output: DescribeAlarmHistoryOutput }
  DescribeAlarms: { input: DescribeAlarmsInput; output: DescribeAlarmsOutput }
  DescribeAlarmsForMetric: { input: DescribeAlarmsForMetricInput; output: DescribeAlarmsForMetricOutput }
  DisableAlarmActions: { input: DisableAlarmActionsInput; output: Record<string, unknown> }
  EnableAlarmActions: { input: EnableAlarmActionsInput; output: Record<string, unknown> }
  GetMetricData: { input: GetMetricDataInput; output: GetMetricDataOutput }
  GetMetricStatistics: { input: GetMetricStatisticsInput; output: GetMetricStatisticsOutput }
  ListMetrics: { input: ListMetricsInput; output: ListMetricsOutput }
  ListTagsForResource: { input: ListTagsForResourceInput; output: ListTagsForResourceOutput }
  PutMetricAlarm: { input: PutMetricAlarmInput; output: Record<string, unknown> }
  PutMetricData: { input: PutMetricDataInput; output: Record<string, unknown> }
  SetAlarmState: { input: SetAlarmStateInput; output: Record<string, unknown> }
  TagResource: { input: TagResourceInput; output: TagResourceOutput }
  UntagResource: { input: UntagResourceInput; output: UntagResourceOutput }
}

export type ActionConfiguration = Readonly<{ AlarmTagsPropagation?: AlarmTagsPropagation | undefined }>
export type AlarmHistoryItem = Readonly<{ AlarmName?: string | undefined; AlarmContributorId?: string | undefined; AlarmType?: 'CompositeAlarm' | 'MetricAlarm' | 'LogAlarm' | undefined; Timestamp?: Micros | undefined; HistoryItemType?: 'ConfigurationUpdate' | 'StateUpdate' | 'Action' | 'AlarmContributorStateUpdate' | 'AlarmContributorAction' | undefined; HistorySummary?: string | undefined; HistoryData?: string | undefined; AlarmContributorAttributes?: Readonly<Record<string, string>> | undefined }>
export type AlarmPromQLCriteria = Readonly<{ Query: string; PendingPeriod?: number | undefined; RecoveryPeriod?: number | undefined }>
export type AlarmTagsPropagation = Readonly<{ Enabled: boolean; IncludedTagKeys?: ReadonlyArray<string> | undefined; ExcludedTagKeys?: ReadonlyArray<string> | undefined }>
export type CompositeAlarm = Readonly<{ ActionsEnabled?: boolean | undefined; AlarmActions?: ReadonlyArray<string> | undefined; AlarmArn?: string | undefined; AlarmConfigurationUpdatedTimestamp?: Micros | undefined; AlarmDescription?: string | undefined; AlarmName?: string | undefined; AlarmRule?: string | undefined; InsufficientDataActions?: ReadonlyArray<string> | undefined; OKActions?: ReadonlyArray<string> | undefined; StateReason?: string | undefined; StateReasonData?: string | undefined; StateUpdatedTimestamp?: Micros | undefined; StateValue?: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA' | undefined; StateTransitionedTimestamp?: Micros | undefined; ActionsSuppressedBy?: 'WaitPeriod' | 'ExtensionPeriod' | 'Alarm' | undefined; ActionsSuppressedReason?: string | undefined; ActionsSuppressor?: string | undefined; ActionsSuppressorWaitPeriod?: number | undefined; ActionsSuppressorExtensionPeriod?: number | undefined; ActionConfiguration?: ActionConfiguration | undefined }>
export type Datapoint = Readonly<{ Timestamp?: Micros | undefined; SampleCount?: number | undefined; Average?: number | undefined; Sum?: number | undefined; Minimum?: number | undefined; Maximum?: number | undefined; Unit?: string | undefined; ExtendedStatistics?: Readonly<Record<string, number>> | undefined }>
export type DeleteAlarmsInput = Readonly<{ AlarmNames: ReadonlyArray<string> }>
export type DescribeAlarmHistoryInput = Readonly<{ AlarmName?: string | undefined; AlarmContributorId?: string | undefined; AlarmTypes?: ReadonlyArray<'CompositeAlarm' | 'MetricAlarm' | 'LogAlarm'> | undefined; HistoryItemType?: 'ConfigurationUpdate' | 'StateUpdate' | 'Action' | 'AlarmContributorStateUpdate' | 'AlarmContributorAction' | undefined; StartDate?: Micros | undefined; EndDate?: Micros | undefined; MaxRecords?: number | undefined; NextToken?: string | undefined; ScanBy?: 'TimestampDescending' | 'TimestampAscending' | undefined }>
export type DescribeAlarmHistoryOutput = Readonly<{ AlarmHistoryItems?: ReadonlyArray<AlarmHistoryItem> | undefined; NextToken?: string | undefined }>
export type DescribeAlarmsForMetricInput = Readonly<{ MetricName: string; Namespace: string; Statistic?: 'SampleCount' | 'Average' | 'Sum' | 'Minimum' | 'Maximum' | undefined; ExtendedStatistic?: string | undefined; Dimensions?: ReadonlyArray<Dimension> | undefined; Period?: number | undefined; Unit?: string | undefined }>
export type DescribeAlarmsForMetricOutput = Readonly<{ MetricAlarms?: ReadonlyArray<MetricAlarm> | undefined }>
export type DescribeAlarmsInput = Readonly<{ AlarmNames?: ReadonlyArray<string> | undefined; AlarmNamePrefix?: string | undefined; AlarmTypes?: ReadonlyArray<'CompositeAlarm' | 'MetricAlarm' | 'LogAlarm'> | undefined; ChildrenOfAlarmName?: string | undefined; ParentsOfAlarmName?: string | undefined; StateValue?: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA' | undefined; ActionPrefix?: string | undefined; MaxRecords?: number | undefined; NextToken?: string | undefined }>
export type DescribeAlarmsOutput = Readonly<{ CompositeAlarms?: ReadonlyArray<CompositeAlarm> | undefined; MetricAlarms?: ReadonlyArray<MetricAlarm> | undefined; LogAlarms?: ReadonlyArray<LogAlarm> | undefined; NextToken?: string | undefined }>
export type Dimension = Readonly<{ Name: string; Value: string }>
export type DimensionFilter = Readonly<{ Name: string; Value?: string | undefined }>
export type DisableAlarmActionsInput = Readonly<{ AlarmNames: ReadonlyArray<string> }>
export type EnableAlarmActionsInput = Readonly<{ AlarmNames: ReadonlyArray<string> }>
export type Entity = Readonly<{ KeyAttributes?: Readonly<Record<string, string>> | undefined; Attributes?: Readonly<Record<string, string>> | undefined }>
export type EntityMetricData = Readonly<{ Entity?: Entity | undefined; MetricData?: ReadonlyArray<MetricDatum> | undefined }>
export type EvaluationCriteria = Readonly<{ PromQLCriteria?: AlarmPromQLCriteria | undefined }>
export type EvaluationWindow = Readonly<{ WallClockWindow?: WallClockWindow | undefined; SlidingWindow?: SlidingWindow | undefined }>
export type GetMetricDataInput = Readonly<{ MetricDataQueries: ReadonlyArray<MetricDataQuery>; StartTime: Micros; EndTime: Micros; NextToken?: string | undefined; ScanBy?: 'TimestampDescending' | 'TimestampAscending' | undefined; MaxDatapoints?: number | undefined; LabelOptions?: LabelOptions | undefined }>
export type GetMetricDataOutput = Readonly<{ MetricDataResults?: ReadonlyArray<MetricDataResult> | undefined; NextToken?: string | undefined; Messages?: ReadonlyArray<MessageData> | undefined }>
export type GetMetricStatisticsInput = Readonly<{ Namespace: string; MetricName: string; Dimensions?: ReadonlyArray<Dimension> | undefined; StartTime: Micros; EndTime: Micros; Period: number; Statistics?: ReadonlyArray<'SampleCount' | 'Average' | 'Sum' | 'Minimum' | 'Maximum'> | undefined; ExtendedStatistics?: ReadonlyArray<string> | undefined; Unit?: string | undefined }>
export type GetMetricStatisticsOutput = Readonly<{ Label?: string | undefined; Datapoints?: ReadonlyArray<Datapoint> | undefined }>
export type LabelOptions = Readonly<{ Timezone?: string | undefined }>
export type ListMetricsInput = Readonly<{ Namespace?: string | undefined; MetricName?: string | undefined; Dimensions?: ReadonlyArray<DimensionFilter> | undefined; NextToken?: string | undefined; RecentlyActive?: 'PT3H' | undefined; IncludeLinkedAccounts?: boolean | undefined; OwningAccount?: string | undefined }>
export type ListMetricsOutput = Readonly<{ Metrics?: ReadonlyArray<Metric> | undefined; NextToken?: string | undefined; OwningAccounts?: ReadonlyArray<string> | undefined }>
export type ListTagsForResourceInput = Readonly<{ ResourceARN: string }>
export type ListTagsForResourceOutput = Readonly<{ Tags?: ReadonlyArray<Tag> | undefined }>
export type LogAlarm = Readonly<{ AlarmName?: string | undefined; AlarmArn?: string | undefined; AlarmDescription?: string | undefined; AlarmConfigurationUpdatedTimestamp?: Micros | undefined; ActionsEnabled?: boolean | undefined; OKActions?: ReadonlyArray<string> | undefined; AlarmActions?: ReadonlyArray<string> | undefined; InsufficientDataActions?: ReadonlyArray<string> | undefined; StateValue?: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA' | undefined; StateReason?: string | undefined; StateReasonData?: string | undefined; StateUpdatedTimestamp?: Micros | undefined; ScheduledQueryConfiguration?: ScheduledQueryConfiguration | undefined; QueryResultsToEvaluate?: number | undefined; QueryResultsToAlarm?: number | undefined; Threshold?: number | undefined; ComparisonOperator?: 'GreaterThanOrEqualToThreshold' | 'GreaterThanThreshold' | 'LessThanThreshold' | 'LessThanOrEqualToThreshold' | 'LessThanLowerOrGreaterThanUpperThreshold' | 'LessThanLowerThreshold' | 'GreaterThanUpperThreshold' | undefined; TreatMissingData?: string | undefined; StateTransitionedTimestamp?: Micros | undefined; EvaluationState?: 'PARTIAL_DATA' | 'EVALUATION_FAILURE' | 'EVALUATION_ERROR' | undefined; ActionLogLineCount?: number | undefined; ActionLogLineRoleArn?: string | undefined; WarmUpConfiguration?: WarmUpConfiguration | undefined; ActionConfiguration?: ActionConfiguration | undefined }>
export type MessageData = Readonly<{ Code?: string | undefined; Value?: string | undefined }>
export type Metric = Readonly<{ Namespace?: string | undefined; MetricName?: string | undefined; Dimensions?: ReadonlyArray<Dimension> | undefined }>
export type MetricAlarm = Readonly<{ AlarmName?: string | undefined; AlarmArn?: string | undefined; AlarmDescription?: string | undefined; AlarmConfigurationUpdatedTimestamp?: Micros | undefined; ActionsEnabled?: boolean | undefined; OKActions?: ReadonlyArray<string> | undefined; AlarmActions?: ReadonlyArray<string> | undefined; InsufficientDataActions?: ReadonlyArray<string> | undefined; StateValue?: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA' | undefined; StateReason?: string | undefined; StateReasonData?: string | undefined; StateUpdatedTimestamp?: Micros | undefined; MetricName?: string | undefined; Namespace?: string | undefined; Statistic?: 'SampleCount' | 'Average' | 'Sum' | 'Minimum' | 'Maximum' | undefined; ExtendedStatistic?: string | undefined; Dimensions?: ReadonlyArray<Dimension> | undefined; Period?: number | undefined; Unit?: string | undefined; EvaluationPeriods?: number | undefined; DatapointsToAlarm?: number | undefined; Threshold?: number | undefined; ComparisonOperator?: 'GreaterThanOrEqualToThreshold' | 'GreaterThanThreshold' | 'LessThanThreshold' | 'LessThanOrEqualToThreshold' | 'LessThanLowerOrGreaterThanUpperThreshold' | 'LessThanLowerThreshold' | 'GreaterThanUpperThreshold' | undefined; TreatMissingData?: string | undefined; EvaluateLowSampleCountPercentile?: string | undefined; Metrics?: ReadonlyArray<MetricDataQuery> | undefined; ThresholdMetricId?: string | undefined; EvaluationState?: 'PARTIAL_DATA' | 'EVALUATION_FAILURE' | 'EVALUATION_ERROR' | undefined; StateTransitionedTimestamp?: Micros | undefined; EvaluationWindow?: EvaluationWindow | undefined; WarmUpConfiguration?: WarmUpConfiguration | undefined; EvaluationCriteria?: EvaluationCriteria | undefined; EvaluationInterval?: number | undefined; ActionConfiguration?: ActionConfiguration | undefined }>
export type MetricDataQuery = Readonly<{ Id: string; MetricStat?: MetricStat | undefined; Expression?: string | undefined; Label?: string | undefined; ReturnData?: boolean | undefined; Period?: number | undefined; AccountId?: string | undefined }>
export type MetricDataResult = Readonly<{ Id?: string | undefined; Label?: string | undefined; Timestamps?: ReadonlyArray<Micros> | undefined; Values?: ReadonlyArray<number> | undefined; StatusCode?: 'Complete' | 'InternalError' | 'PartialData' | 'Forbidden' | undefined; Messages?: ReadonlyArray<MessageData> | undefined }>
export type MetricDatum = Readonly<{ MetricName: string; Dimensions?: ReadonlyArray<Dimension> | undefined; Timestamp?: Micros | undefined; Value?: number | undefined; StatisticValues?: StatisticSet | undefined; Values?: ReadonlyArray<number> | undefined; Counts?: ReadonlyArray<number> | undefined; Unit?: string | undefined; StorageResolution?: number | undefined }>
export type MetricStat = Readonly<{ Metric: Metric; Period: number; Stat: string; Unit?: string | undefined }>
export type PutMetricAlarmInput = Readonly<{ AlarmName: string; AlarmDescription?: string | undefined; ActionsEnabled?: boolean | undefined; OKActions?: ReadonlyArray<string> | undefined; AlarmActions?: ReadonlyArray<string> | undefined; InsufficientDataActions?: ReadonlyArray<string> | undefined; MetricName?: string | undefined; Namespace?: string | undefined; Statistic?: 'SampleCount' | 'Average' | 'Sum' | 'Minimum' | 'Maximum' | undefined; ExtendedStatistic?: string | undefined; Dimensions?: ReadonlyArray<Dimension> | undefined; Period?: number | undefined; Unit?: string | undefined; EvaluationPeriods?: number | undefined; DatapointsToAlarm?: number | undefined; Threshold?: number | undefined; ComparisonOperator?: 'GreaterThanOrEqualToThreshold' | 'GreaterThanThreshold' | 'LessThanThreshold' | 'LessThanOrEqualToThreshold' | 'LessThanLowerOrGreaterThanUpperThreshold' | 'LessThanLowerThreshold' | 'GreaterThanUpperThreshold' | undefined; TreatMissingData?: string | undefined; EvaluateLowSampleCountPercentile?: string | undefined; Metrics?: ReadonlyArray<MetricDataQuery> | undefined; Tags?: ReadonlyArray<Tag> | undefined; ThresholdMetricId?: string | undefined; EvaluationWindow?: EvaluationWindow | undefined; WarmUpConfiguration?: WarmUpConfiguration | undefined; EvaluationCriteria?: EvaluationCriteria | undefined; EvaluationInterval?: number | undefined; ActionConfiguration?: ActionConfiguration | undefined }>
export type PutMetricDataInput = Readonly<{ Namespace: string; MetricData?: ReadonlyArray<MetricDatum> | undefined; EntityMetricData?: ReadonlyArray<EntityMetricData> | undefined; StrictEntityValidation?: boolean | undefined }>
export type ScheduleConfiguration = Readonly<{ ScheduleExpression: string; StartTimeOffset: number; EndTimeOffset?: number | undefined }>
export type ScheduledQueryConfiguration = Readonly<{ QueryString: string; LogGroupIdentifiers?: ReadonlyArray<string> | undefined; QueryARN?: string | undefined; ScheduledQueryRoleARN: string; ScheduleConfiguration: ScheduleConfiguration; AggregationExpression: string; Tags?: ReadonlyArray<Tag> | undefined }>
export type SetAlarmStateInput = Readonly<{ AlarmName: string; StateValue: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA'; StateReason: string; StateReasonData?: string | undefined }>
export type SlidingWindow = Readonly<Record<string, unknown>>
export type StatisticSet = Readonly<{ SampleCount: number; Sum: number; Minimum: number; Maximum: number }>
export type Tag = Readonly<{ Key: string; Value: string }>
export type TagResourceInput = Readonly<{ ResourceARN: string; Tags: ReadonlyArray<Tag> }>
export type TagResourceOutput = Readonly<Record<string, unknown>>
export type UntagResourceInput = Readonly<{ ResourceARN: string; TagKeys: ReadonlyArray<string> }>
export type UntagResourceOutput = Readonly<Record<string, unknown>>
export type WallClockWindow = Readonly<{ Timezone?: string | undefined }>
export type WarmUpConfiguration = Readonly<{ WarmUpPeriodDurationInMinutes: number; OnlyStartEvaluatingAfterWarmUpPeriodEnds?: boolean | undefined }>
