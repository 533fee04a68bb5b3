# The members of Amazon CloudWatch Logs. See ../member-lists.ts.
implemented:
  AssociateKmsKeyRequest: logGroupName kmsKeyId
  CreateLogGroupRequest: logGroupName kmsKeyId tags logGroupClass deletionProtectionEnabled
  DeleteLogGroupRequest: logGroupName
  DeleteMetricFilterRequest: logGroupName filterName
  DeleteRetentionPolicyRequest: logGroupName
  DescribeLogGroupsRequest: logGroupNamePrefix logGroupNamePattern nextToken limit logGroupClass logGroupIdentifiers
  DescribeLogStreamsRequest: logGroupName logGroupIdentifier logStreamNamePrefix orderBy descending nextToken limit
  DescribeMetricFiltersRequest: logGroupName filterNamePrefix nextToken limit metricName metricNamespace
  DisassociateKmsKeyRequest: logGroupName
  FilterLogEventsRequest:
    logGroupName logGroupIdentifier logStreamNames logStreamNamePrefix startTime endTime filterPattern nextToken
    limit startFromHead
  GetLogEventsRequest: logGroupName logGroupIdentifier logStreamName startTime endTime nextToken limit startFromHead
  ListTagsForResourceRequest: resourceArn
  ListTagsLogGroupRequest: logGroupName
  LogGroupClass: STANDARD INFREQUENT_ACCESS DELIVERY ESSENTIALS
  MetricTransformation: metricName metricNamespace metricValue defaultValue dimensions unit
  OrderBy: LogStreamName LastEventTime
  PutLogGroupDeletionProtectionRequest: logGroupIdentifier deletionProtectionEnabled
  PutMetricFilterRequest: logGroupName filterName filterPattern metricTransformations
  PutRetentionPolicyRequest: logGroupName retentionInDays
  StandardUnit: '*'
  TagLogGroupRequest: logGroupName tags
  TagResourceRequest: resourceArn tags
  TestMetricFilterRequest: filterPattern logEventMessages
  UntagLogGroupRequest: logGroupName tags
  UntagResourceRequest: resourceArn tagKeys
refusedByOperation:
  DescribeLogGroupsRequest: includeLinkedAccounts
noEffect:
  This applies only together with includeLinkedAccounts:
    DescribeLogGroupsRequest: accountIdentifiers
  Events are always interleaved, as on AWS, and never masked:
    FilterLogEventsRequest: interleaved unmask
    GetLogEventsRequest: unmask
  No group has a transformer, so this is only stored and returned:
    PutMetricFilterRequest: applyOnTransformedLogs
alwaysReturned:
  GetLogEventsResponse: events nextForwardToken nextBackwardToken
  # With logGroupNamePattern, a group has only these members.
  LogGroup: logGroupName creationTime arn
  LogStream: logStreamName creationTime arn storedBytes
  OutputLogEvent: timestamp message ingestionTime
