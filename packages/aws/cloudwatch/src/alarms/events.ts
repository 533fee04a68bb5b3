import * as t from 'io-ts'
import { oneOf, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

const Texts = t.readonlyArray(t.string)
const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))
const Dimensions = t.readonlyArray(t.strict({ Name: t.string, Value: t.string }))
const AlarmState = oneOf('OK', 'ALARM', 'INSUFFICIENT_DATA')
export type AlarmState = t.TypeOf<typeof AlarmState>

const Query = struct(
  { Id: t.string },
  {
    MetricStat: struct(
      {
        Metric: struct({}, { Namespace: t.string, MetricName: t.string, Dimensions }),
        Period: t.number,
        Stat: t.string,
      },
      { Unit: t.string },
    ),
    Expression: t.string,
    Label: t.string,
    ReturnData: t.boolean,
    Period: t.number,
    AccountId: t.string,
  },
)

/** The input of PutMetricAlarm, with AWS's member names, because DescribeAlarms must return every member. */
export const AlarmSettings = struct(
  {
    AlarmName: t.string,
    ActionsEnabled: t.boolean,
    OKActions: Texts,
    AlarmActions: Texts,
    InsufficientDataActions: Texts,
    EvaluationPeriods: t.number,
    Threshold: t.number,
    ComparisonOperator: oneOf(
      'GreaterThanOrEqualToThreshold',
      'GreaterThanThreshold',
      'LessThanThreshold',
      'LessThanOrEqualToThreshold',
    ),
  },
  {
    AlarmDescription: t.string,
    Namespace: t.string,
    MetricName: t.string,
    Dimensions,
    Statistic: oneOf('SampleCount', 'Average', 'Sum', 'Minimum', 'Maximum'),
    ExtendedStatistic: t.string,
    Period: t.number,
    Unit: t.string,
    DatapointsToAlarm: t.number,
    TreatMissingData: oneOf('missing', 'breaching', 'notBreaching', 'ignore'),
    EvaluateLowSampleCountPercentile: oneOf('evaluate', 'ignore'),
    Metrics: t.readonlyArray(Query),
  },
)
export type AlarmSettings = t.TypeOf<typeof AlarmSettings>

const EVENTS = {
  /** Creates an alarm, or replaces its settings. */
  AlarmPut: t.strict({ arn: t.string, account: t.string, region: t.string, settings: AlarmSettings }),
  AlarmDeleted: t.strict({ arn: t.string }),
  /** Caused by an evaluation or by SetAlarmState. `reasonData` is JSON. */
  AlarmStateChanged: struct({ arn: t.string, state: AlarmState, reason: t.string }, { reasonData: t.string }),
  AlarmActionsSwitched: t.strict({ arn: t.string, isEnabled: t.boolean }),
  AlarmTagged: t.strict({ arn: t.string, tags: Tags }),
  AlarmUntagged: t.strict({ arn: t.string, tagKeys: Texts }),
} as const

export type AlarmEvent = EventOf<typeof EVENTS, keyof typeof EVENTS>

export const alarmFacts: TableFacts<AlarmEvent> = tableFacts('a fact of CloudWatch', EVENTS)
