import * as t from 'io-ts'
import { canonicalText, type SortedMap, sortedMap } from '@hsmlab/aws-kit'
import { struct } from '@hsmlab/base'
import { type Tag, withoutTags, withTags } from '@hsmlab/domain/cluster'
import { type EventOf, type Fact, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))

/** `retentionDays` is 0 and `keyArn` is empty if unset. */
const Settings = t.strict({ retentionDays: t.number, keyArn: t.string, isProtected: t.boolean })
export type GroupSettings = t.TypeOf<typeof Settings>

/** The input of PutMetricFilter, with AWS's member names. */
const FilterSettings = struct(
  {
    filterName: t.string,
    filterPattern: t.string,
    metricTransformations: t.readonlyArray(
      struct(
        { metricName: t.string, metricNamespace: t.string, metricValue: t.string },
        { defaultValue: t.number, dimensions: t.readonly(t.record(t.string, t.string)), unit: t.string },
      ),
    ),
  },
  { applyOnTransformedLogs: t.boolean },
)
/** The number of audit records that each HSM had when the filter was put. The filter skips those records. */
const Places = t.readonly(t.record(t.string, t.number))

/** `at`: microseconds of the Region's time. */
export type MetricFilter = Readonly<{
  settings: t.TypeOf<typeof FilterSettings>
  from: t.TypeOf<typeof Places>
  at: number
}>

/** Groups are named by their ARNs, without `:*`. */
const EVENTS = {
  /** Also written for a cluster's group, when a user first changes it. */
  LogGroupCreated: t.strict({ arn: t.string, name: t.string, groupClass: t.string, settings: Settings, tags: Tags }),
  LogGroupChanged: t.strict({ arn: t.string, settings: Settings }),
  LogGroupTagged: t.strict({ arn: t.string, tags: Tags }),
  LogGroupUntagged: t.strict({ arn: t.string, tagKeys: t.readonlyArray(t.string) }),
  /** Replaces a filter of the same name. */
  MetricFilterPut: t.strict({ arn: t.string, settings: FilterSettings, from: Places }),
  MetricFilterDeleted: t.strict({ arn: t.string, name: t.string }),
  /** `records`: how many audit records the HSMs of its cluster had. */
  LogGroupDeleted: t.strict({ arn: t.string, records: t.number }),
} as const

export type GroupEvent = EventOf<typeof EVENTS, keyof typeof EVENTS>
export const groupFacts: TableFacts<GroupEvent> = tableFacts('a fact of CloudWatch Logs', EVENTS)

/** `at`: microseconds of the Region's time. */
export type CreatedGroup = Readonly<{
  arn: string
  name: string
  groupClass: string
  settings: GroupSettings
  tags: ReadonlyArray<Tag>
  filters?: ReadonlyArray<MetricFilter>
  at: number
}>

export type GroupsState = Readonly<{
  /** By ARN, so that the groups of one account and Region are adjacent and sorted by name. */
  groups: SortedMap<string, CreatedGroup>
  /** The deleted groups of clusters, with their number of audit records at deletion. A new record recreates the group. */
  deleted: Map<string, number>
}>

export const noGroups = (): GroupsState => ({ groups: sortedMap(), deleted: new Map() })

export const filtersBut = (
  { filters = [] }: Pick<CreatedGroup, 'filters'>,
  name: string,
): ReadonlyArray<MetricFilter> => filters.filter(({ settings }) => settings.filterName !== name)

export const evolveGroups = (state: GroupsState, { at, event }: Fact<GroupEvent>): GroupsState => {
  const { groups, deleted } = state
  const update = (change: (group: CreatedGroup) => Partial<CreatedGroup>): void => {
    const group = groups.get(event.arn)
    if (group !== undefined) groups.set(event.arn, { ...group, ...change(group) })
  }
  switch (event.type) {
    case 'LogGroupCreated': {
      const { type: _type, ...group } = event
      groups.set(event.arn, { ...group, at })
      break
    }
    case 'LogGroupChanged':
      update(() => ({ settings: event.settings }))
      break
    case 'LogGroupTagged':
      update(({ tags }) => ({ tags: withTags(tags, event.tags) }))
      break
    case 'LogGroupUntagged':
      update(({ tags }) => ({ tags: withoutTags(tags, event.tagKeys) }))
      break
    case 'MetricFilterPut': {
      const { settings, from } = event
      update((group) => ({ filters: [...filtersBut(group, settings.filterName), { settings, from, at }] }))
      break
    }
    case 'MetricFilterDeleted':
      update((group) => ({ filters: filtersBut(group, event.name) }))
      break
    case 'LogGroupDeleted':
      groups.delete(event.arn)
      if (event.records > 0) deleted.set(event.arn, event.records)
      break
  }
  return state
}

export const canonicalGroups = ({ groups, deleted }: GroupsState): string =>
  canonicalText({ groups: groups.valuesArray(), deleted: Object.fromEntries(deleted) })
