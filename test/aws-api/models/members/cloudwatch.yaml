# The members of CloudWatch. See ../member-lists.ts.
implemented:
  AlarmType: CompositeAlarm MetricAlarm LogAlarm
  ComparisonOperator: GreaterThanOrEqualToThreshold GreaterThanThreshold LessThanThreshold LessThanOrEqualToThreshold
  DeleteAlarmsInput: AlarmNames
  DescribeAlarmHistoryInput: AlarmName AlarmTypes HistoryItemType StartDate EndDate MaxRecords NextToken ScanBy
  DescribeAlarmsForMetricInput: MetricName Namespace Statistic ExtendedStatistic Dimensions Period Unit
  DescribeAlarmsInput:
    AlarmNames AlarmNamePrefix AlarmTypes ChildrenOfAlarmName ParentsOfAlarmName StateValue ActionPrefix MaxRecords
    NextToken
  Dimension: Name Value
  DimensionFilter: Name Value
  DisableAlarmActionsInput: AlarmNames
  EnableAlarmActionsInput: AlarmNames
  EntityMetricData: MetricData
  GetMetricDataInput: MetricDataQueries StartTime EndTime NextToken ScanBy MaxDatapoints
  GetMetricStatisticsInput: Namespace MetricName Dimensions StartTime EndTime Period Statistics ExtendedStatistics Unit
  HistoryItemType: ConfigurationUpdate StateUpdate Action AlarmContributorStateUpdate AlarmContributorAction
  ListMetricsInput: Namespace MetricName Dimensions NextToken RecentlyActive
  ListTagsForResourceInput: ResourceARN
  Metric: Namespace MetricName Dimensions
  MetricDataQuery: Id MetricStat Expression Label ReturnData Period AccountId
  MetricDatum: MetricName Dimensions Timestamp Value StatisticValues Values Counts Unit StorageResolution
  MetricStat: Metric Period Stat Unit
  PutMetricAlarmInput:
    AlarmName AlarmDescription ActionsEnabled MetricName Namespace Statistic ExtendedStatistic Dimensions Period Unit
    EvaluationPeriods DatapointsToAlarm Threshold ComparisonOperator TreatMissingData EvaluateLowSampleCountPercentile Metrics Tags
  PutMetricDataInput: Namespace MetricData EntityMetricData
  RecentlyActive: PT3H
  ScanBy: TimestampDescending TimestampAscending
  SetAlarmStateInput: AlarmName StateValue StateReason StateReasonData
  StandardUnit: '*'
  StateValue: OK ALARM INSUFFICIENT_DATA
  Statistic: SampleCount Average Sum Minimum Maximum
  StatisticSet: SampleCount Sum Minimum Maximum
  Tag: Key Value
  TagResourceInput: ResourceARN Tags
  UntagResourceInput: ResourceARN TagKeys
refusedByOperation:
  ComparisonOperator: LessThanLowerOrGreaterThanUpperThreshold LessThanLowerThreshold GreaterThanUpperThreshold
  PutMetricAlarmInput: ThresholdMetricId EvaluationCriteria
noEffect:
  No account is linked:
    ListMetricsInput: IncludeLinkedAccounts
  This applies only to PromQL alarms, which are refused:
    PutMetricAlarmInput: EvaluationInterval
  Labels contain no times:
    GetMetricDataInput: LabelOptions
  The metrics of an entity are stored without it:
    EntityMetricData: Entity
    PutMetricDataInput: StrictEntityValidation
  Actions are stored and returned, but never executed:
    PutMetricAlarmInput: OKActions AlarmActions InsufficientDataActions
alwaysReturned:
  AlarmHistoryItem: AlarmName Timestamp HistoryItemType HistorySummary HistoryData
  Datapoint: Timestamp Unit
  Metric: Namespace MetricName Dimensions
  MetricAlarm:
    AlarmName AlarmArn AlarmConfigurationUpdatedTimestamp ActionsEnabled OKActions AlarmActions InsufficientDataActions
    StateValue StateReason StateUpdatedTimestamp Dimensions EvaluationPeriods Threshold ComparisonOperator
  MetricDataResult: Id Timestamps Values StatusCode
