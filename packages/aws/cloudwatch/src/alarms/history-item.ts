import { parseJson } from '@hsmlab/base'
import type { AlarmHistoryItem } from '../model.ts'
import { dateText } from './reason-data.ts'
import type { Alarm, AlarmChange } from './state.ts'

type Members = Readonly<Record<string, unknown>>

/** The history spells members in camel case, and `OKActions` as `okactions`. */
const camelCased = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(camelCased)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name.replace(/^[A-Z]+/, (start) => start.toLowerCase()),
      camelCased(member),
    ]),
  )
}

const snapshotOf = ({ arn, settings, putAt, state, stateAt }: Alarm): Members => ({
  ...(camelCased(settings) as Members),
  alarmArn: arn,
  alarmConfigurationUpdatedTimestamp: dateText(putAt),
  stateValue: state,
  stateUpdatedTimestamp: dateText(stateAt),
})

/** The old values of the members that an update has changed. */
const changedIn = (before: Members, after: Members): Members =>
  Object.fromEntries(
    Object.keys({ ...before, ...after })
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]))
      .map((name) => [name, before[name] ?? null]),
  )

const stateOf = (stateValue: string, stateReason: string, json: string | undefined): Members => ({
  stateValue,
  stateReason,
  stateReasonData: json === undefined ? undefined : parseJson(json),
})

export const historyItem = (change: AlarmChange, AlarmName: string): AlarmHistoryItem => {
  const item = { AlarmName, AlarmType: 'MetricAlarm', Timestamp: change.at } as const
  if (change.kind !== 'State') {
    const { alarm, before } = change.details
    const done = `${change.kind.toLowerCase()}d`
    const HistoryData = JSON.stringify({
      version: '1.0',
      type: change.kind,
      [`${done}Alarm`]: snapshotOf(alarm),
      originalUpdatedFields: before && changedIn(snapshotOf(before), snapshotOf(alarm)),
    })
    return {
      ...item,
      HistoryItemType: 'ConfigurationUpdate',
      HistorySummary: `Alarm "${AlarmName}" ${done}`,
      HistoryData,
    }
  }
  const { from, fromReason, to, reason, details } = change
  return {
    ...item,
    HistoryItemType: 'StateUpdate',
    HistorySummary: `Alarm updated from ${from} to ${to}`,
    HistoryData: JSON.stringify({
      version: '1.0',
      oldState: stateOf(from, fromReason, details.fromData),
      newState: stateOf(to, reason, details.toData),
    }),
  }
}
