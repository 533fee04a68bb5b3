# The members of CloudTrail. See ../member-lists.ts.
implemented:
  AddTagsRequest: ResourceId TagsList
  AdvancedEventSelector: Name FieldSelectors
  AdvancedFieldSelector: Field Equals StartsWith EndsWith NotEquals NotStartsWith NotEndsWith
  CreateTrailRequest:
    Name S3BucketName S3KeyPrefix IncludeGlobalServiceEvents IsMultiRegionTrail EnableLogFileValidation
    CloudWatchLogsLogGroupArn CloudWatchLogsRoleArn KmsKeyId IsOrganizationTrail TagsList RecursiveLogging
  DataResource: Type Values
  DeleteTrailRequest: Name
  DescribeTrailsRequest: trailNameList includeShadowTrails
  EventCategory: insight
  EventSelector: ReadWriteType IncludeManagementEvents DataResources ExcludeManagementEventSources
  GetEventSelectorsRequest: TrailName
  GetInsightSelectorsRequest: TrailName
  GetTrailRequest: Name
  GetTrailStatusRequest: Name
  ListPublicKeysRequest: StartTime EndTime
  ListTagsRequest: ResourceIdList
  LookupAttribute: AttributeKey AttributeValue
  LookupAttributeKey: EventId EventName ReadOnly Username ResourceType ResourceName EventSource AccessKeyId
  LookupEventsRequest: LookupAttributes StartTime EndTime EventCategory MaxResults NextToken
  PutEventSelectorsRequest: TrailName EventSelectors AdvancedEventSelectors
  ReadWriteType: ReadOnly WriteOnly All
  RemoveTagsRequest: ResourceId TagsList
  StartLoggingRequest: Name
  StopLoggingRequest: Name
  Tag: Key Value
  UpdateTrailRequest:
    Name S3BucketName S3KeyPrefix IncludeGlobalServiceEvents IsMultiRegionTrail EnableLogFileValidation
    CloudWatchLogsLogGroupArn CloudWatchLogsRoleArn KmsKeyId IsOrganizationTrail RecursiveLogging
alwaysReturned:
  CreateTrailResponse: Name S3BucketName IncludeGlobalServiceEvents IsMultiRegionTrail TrailARN LogFileValidationEnabled
  Event: EventId EventName EventTime Resources CloudTrailEvent
  UpdateTrailResponse: Name S3BucketName IncludeGlobalServiceEvents IsMultiRegionTrail TrailARN LogFileValidationEnabled
