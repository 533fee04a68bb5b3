import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Table } from '@hsmlab/aws-front'
import { type Listing, numberKey, pageOf, smallListing } from '@hsmlab/aws-kit'
import { DAY_MICROS } from '@hsmlab/base'
import { type CloudWatch, settled } from '../cloudwatch.ts'
import { dimensionsKey } from '../metrics/metric.ts'
import type { DescribeAlarmsInput, MetricAlarm, Operations } from '../model.ts'
import { WRONG_TOKEN } from '../refusals.ts'
import { onAlarm } from './alarm-rows.ts'
import { historyItem } from './history-item.ts'
import { type Alarm, alarmArn, alarmsIn } from './state.ts'

const PAGE_SIZE = 50
const HISTORY_MICROS = 30 * DAY_MICROS

const described = ({ arn, settings, putAt, state, reason, reasonData, stateAt }: Alarm): MetricAlarm => ({
  Dimensions: [],
  ...settings,
  AlarmArn: arn,
  AlarmConfigurationUpdatedTimestamp: putAt,
  StateValue: state,
  StateReason: reason,
  StateReasonData: reasonData,
  StateUpdatedTimestamp: stateAt,
  StateTransitionedTimestamp: stateAt,
})

/** hsmlab has no composite alarms, so no alarm has parents or children. */
const hasMetricAlarms = ({ AlarmTypes = [], ChildrenOfAlarmName, ParentsOfAlarmName }: DescribeAlarmsInput): boolean =>
  (AlarmTypes.length === 0 || AlarmTypes.includes('MetricAlarm')) &&
  (ChildrenOfAlarmName ?? ParentsOfAlarmName) === undefined

const fits = ({ state, settings }: Alarm, { StateValue = state, ActionPrefix }: DescribeAlarmsInput): boolean => {
  const actions = [...settings.OKActions, ...settings.AlarmActions, ...settings.InsufficientDataActions]
  return state === StateValue && (ActionPrefix === undefined || actions.some((each) => each.startsWith(ActionPrefix)))
}

export const describeRows = (cloudwatch: CloudWatch): Table<Operations> => ({
  DescribeAlarms: {
    asks: ({ AlarmNames = [] }, { caller }) =>
      (AlarmNames.length === 0 ? ['*'] : AlarmNames).map((name) =>
        onAlarm(cloudwatch, 'DescribeAlarms', alarmArn(caller.accountRegion, name)),
      ),
    run: (input, { caller: { accountRegion } }) => {
      const { AlarmNames = [], AlarmNamePrefix, MaxRecords = PAGE_SIZE, NextToken } = input
      if (AlarmNames.length > 0 && AlarmNamePrefix !== undefined)
        return refuse('ValidationError', 'AlarmNames and AlarmNamePrefix cannot be used together.')
      const state = cloudwatch.log.state()
      const named = [...new Set(AlarmNames)]
        .toSorted()
        .flatMap((name) => state.alarms.get(alarmArn(accountRegion, name)) ?? [])
      const listing: Listing<Alarm> = function* (after = '') {
        if (!hasMetricAlarms(input)) return
        const all =
          AlarmNames.length > 0 ? named : alarmsIn(state, alarmArn(accountRegion, AlarmNamePrefix ?? ''), after)
        for (const alarm of all) if (alarm.arn > after && fits(alarm, input)) yield [alarm.arn, alarm]
      }
      const page = pageOf(listing, { list: 'alarms', token: NextToken, size: MaxRecords })
      if (page === undefined) return WRONG_TOKEN
      const MetricAlarms = page.items.map(described)
      return settled(cloudwatch, E.right({ MetricAlarms, CompositeAlarms: [], NextToken: page.nextToken }))
    },
  },
  DescribeAlarmsForMetric: {
    run: (input, { caller }) => {
      const compared = ['Namespace', 'MetricName', 'Statistic', 'ExtendedStatistic', 'Period', 'Unit'] as const
      const found = [...alarmsIn(cloudwatch.log.state(), alarmArn(caller.accountRegion, ''))].filter(
        ({ settings }) =>
          compared.every((name) => input[name] === undefined || input[name] === settings[name]) &&
          dimensionsKey(input.Dimensions) === dimensionsKey(settings.Dimensions),
      )
      return settled(cloudwatch, E.right({ MetricAlarms: found.map(described) }))
    },
  },
  DescribeAlarmHistory: {
    asks: ({ AlarmName = '*' }, { caller }) => [
      onAlarm(cloudwatch, 'DescribeAlarmHistory', alarmArn(caller.accountRegion, AlarmName)),
    ],
    run: (input, { caller }) => {
      const { AlarmName, HistoryItemType, StartDate = 0, EndDate = Infinity, MaxRecords = PAGE_SIZE } = input
      const prefix = alarmArn(caller.accountRegion, '')
      const since = Math.max(StartDate, cloudwatch.now() - HISTORY_MICROS)
      const changes = (hasMetricAlarms(input) ? cloudwatch.log.state().changes.valuesArray() : []).filter(
        ({ arn, at, kind }) =>
          (AlarmName === undefined ? arn.startsWith(prefix) : arn === prefix + AlarmName) &&
          (HistoryItemType === undefined ||
            HistoryItemType === (kind === 'State' ? 'StateUpdate' : 'ConfigurationUpdate')) &&
          at >= since &&
          at <= EndDate,
      )
      const listing = smallListing(changes, ({ number }) => numberKey(number), input.ScanBy !== 'TimestampAscending')
      const page = pageOf(listing, { list: 'history', token: input.NextToken, size: MaxRecords })
      if (page === undefined) return WRONG_TOKEN
      const AlarmHistoryItems = page.items.map((change) => historyItem(change, change.arn.slice(prefix.length)))
      return settled(cloudwatch, E.right({ AlarmHistoryItems, NextToken: page.nextToken }))
    },
  },
})
