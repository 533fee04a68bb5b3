import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Operation, type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import { exceedsTagLimit, fromAwsTags, tagFaults, toAwsTags } from '@hsmlab/aws-kit'
import { parseJson } from '@hsmlab/base'
import { type Tag, TAGS_MAX } from '@hsmlab/domain/cluster'
import { change, type CloudWatch, decided, settled } from '../cloudwatch.ts'
import type { DeleteAlarmsInput, Operations } from '../model.ts'
import { checkSettings } from './check-settings.ts'
import type { AlarmEvent } from './events.ts'
import { type Alarm, alarmArn, type AlarmsState } from './state.ts'

/** The limit covers all accounts and Regions together, because every alarm is evaluated each minute. */
const ALARMS_MAX = 5000

export const onAlarm = ({ log }: CloudWatch, operation: string, arn: string, more: Partial<Ask> = {}): Ask => ({
  action: `cloudwatch:${operation}`,
  resource: arn,
  resourceTags: log.state().alarms.get(arn)?.tags ?? [],
  ...more,
})

const checkTags = (before: ReadonlyArray<Tag>, tags: ReadonlyArray<Tag>): Outcome<void> => {
  if (tagFaults(tags).reserved !== undefined)
    return refuse('InvalidParameterValue', 'A tag key must not begin with aws:.')
  return exceedsTagLimit(before, tags)
    ? refuse('InvalidParameterValue', `An alarm has at most ${TAGS_MAX} tags.`)
    : E.right(undefined)
}

const byArn = ({ alarms }: AlarmsState, arn: string, { caller }: Call): Outcome<Alarm> => {
  const alarm = arn.startsWith(alarmArn(caller.accountRegion, '')) ? alarms.get(arn) : undefined
  return alarm === undefined ? refuse('ResourceNotFoundException', `There is no alarm ${arn}.`) : E.right(alarm)
}

/** As on AWS, unknown alarm names are ignored. */
const onEach = (
  cloudwatch: CloudWatch,
  operation: string,
  eventsOf: (alarm: Alarm) => ReadonlyArray<AlarmEvent>,
): Operation<DeleteAlarmsInput, Record<string, unknown>> => ({
  asks: ({ AlarmNames }, { caller }) =>
    AlarmNames.map((name) => onAlarm(cloudwatch, operation, alarmArn(caller.accountRegion, name))),
  run: ({ AlarmNames }, { caller }) =>
    change(cloudwatch, ({ alarms }) => {
      const found = [...new Set(AlarmNames)].flatMap((name) => alarms.get(alarmArn(caller.accountRegion, name)) ?? [])
      return decided(found.flatMap(eventsOf), {})
    }),
})

const switched =
  (isEnabled: boolean) =>
  ({ arn, settings }: Alarm): ReadonlyArray<AlarmEvent> =>
    settings.ActionsEnabled === isEnabled ? [] : [{ type: 'AlarmActionsSwitched', arn, isEnabled }]

/** The operations that change alarms, and the tag operations. */
export const alarmRows = (cloudwatch: CloudWatch): Table<Operations> => ({
  PutMetricAlarm: {
    asks: ({ AlarmName, Tags = [] }, { caller }) =>
      ['PutMetricAlarm', ...(Tags.length > 0 ? ['TagResource'] : [])].map((operation) =>
        onAlarm(cloudwatch, operation, alarmArn(caller.accountRegion, AlarmName), { requestTags: fromAwsTags(Tags) }),
      ),
    about: ({ AlarmName }) => ({ alarm: AlarmName }),
    run: (input, { caller }) => {
      const settings = checkSettings(input)
      if (E.isLeft(settings)) return settings
      const { account, region } = caller.accountRegion
      const [arn, tags] = [alarmArn(caller.accountRegion, input.AlarmName), fromAwsTags(input.Tags)]
      const put = { type: 'AlarmPut', arn, account, region, settings: settings.right } as const
      return change(cloudwatch, ({ alarms }) => {
        // An update ignores the tags.
        if (alarms.has(arn)) return decided([put], {})
        if (alarms.size >= ALARMS_MAX) return refuse('LimitExceeded', `hsmlab keeps at most ${ALARMS_MAX} alarms.`)
        const checked = checkTags([], tags)
        if (E.isLeft(checked)) return checked
        return decided(tags.length === 0 ? [put] : [put, { type: 'AlarmTagged', arn, tags }], {})
      })
    },
  },
  DeleteAlarms: onEach(cloudwatch, 'DeleteAlarms', ({ arn }) => [{ type: 'AlarmDeleted', arn }]),
  EnableAlarmActions: onEach(cloudwatch, 'EnableAlarmActions', switched(true)),
  DisableAlarmActions: onEach(cloudwatch, 'DisableAlarmActions', switched(false)),
  SetAlarmState: {
    asks: ({ AlarmName }, { caller }) => [
      onAlarm(cloudwatch, 'SetAlarmState', alarmArn(caller.accountRegion, AlarmName)),
    ],
    about: ({ AlarmName }) => ({ alarm: AlarmName }),
    run: ({ AlarmName, StateValue: state, StateReason: reason, StateReasonData: reasonData }, { caller }) => {
      if (reasonData !== undefined && parseJson(reasonData) === undefined)
        return refuse('InvalidFormat', 'StateReasonData must be JSON.')
      const arn = alarmArn(caller.accountRegion, AlarmName)
      const event = {
        type: 'AlarmStateChanged',
        arn,
        state,
        reason,
        ...(reasonData !== undefined && { reasonData }),
      } as const
      return change(cloudwatch, ({ alarms }) => {
        const alarm = alarms.get(arn)
        if (alarm === undefined) return refuse('ResourceNotFound', `There is no alarm ${AlarmName}.`)
        return decided(alarm.state === state ? [] : [event], {})
      })
    },
  },
  ListTagsForResource: {
    asks: ({ ResourceARN }) => [onAlarm(cloudwatch, 'ListTagsForResource', ResourceARN)],
    run: ({ ResourceARN }, call) =>
      settled(
        cloudwatch,
        E.map(({ tags }: Alarm) => ({ Tags: toAwsTags(tags) }))(byArn(cloudwatch.log.state(), ResourceARN, call)),
      ),
  },
  TagResource: {
    asks: ({ ResourceARN, Tags }) => [
      onAlarm(cloudwatch, 'TagResource', ResourceARN, { requestTags: fromAwsTags(Tags) }),
    ],
    run: ({ ResourceARN: arn, Tags }, call) =>
      change(cloudwatch, (state) => {
        const tags = fromAwsTags(Tags)
        const checked = E.flatMap(byArn(state, arn, call), (alarm) => checkTags(alarm.tags, tags))
        return E.isLeft(checked) ? checked : decided([{ type: 'AlarmTagged', arn, tags }], {})
      }),
  },
  UntagResource: {
    asks: ({ ResourceARN, TagKeys }) => [onAlarm(cloudwatch, 'UntagResource', ResourceARN, { tagKeys: TagKeys })],
    run: ({ ResourceARN: arn, TagKeys: tagKeys }, call) =>
      change(cloudwatch, (state) =>
        E.flatMap(byArn(state, arn, call), () => decided([{ type: 'AlarmUntagged', arn, tagKeys }], {})),
      ),
  },
})
