import * as t from 'io-ts'
import { canonicalText, type SortedMap, sortedMap } from '@hsmlab/aws-kit'
import { type Tag, withoutTags, withTags } from '@hsmlab/domain/cluster'
import { type EventOf, type Fact, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))

/** `retentionDays` is 0 and `keyArn` is empty where there is none. */
const Settings = t.strict({ retentionDays: t.number, keyArn: t.string, isProtected: t.boolean })
export type GroupSettings = t.TypeOf<typeof Settings>

/** Groups are named by their ARNs, without `:*`. */
const EVENTS = {
  /** Also for the group of a cluster, when somebody first changes it. */
  LogGroupCreated: t.strict({ arn: t.string, name: t.string, groupClass: t.string, settings: Settings, tags: Tags }),
  LogGroupChanged: t.strict({ arn: t.string, settings: Settings }),
  LogGroupTagged: t.strict({ arn: t.string, tags: Tags }),
  LogGroupUntagged: t.strict({ arn: t.string, tagKeys: t.readonlyArray(t.string) }),
  /** `records`: how many audit records the HSMs of its cluster had. */
  LogGroupDeleted: t.strict({ arn: t.string, records: t.number }),
} as const

export type GroupEvent = EventOf<typeof EVENTS, keyof typeof EVENTS>
export const groupFacts: TableFacts<GroupEvent> = tableFacts('a fact of CloudWatch Logs', EVENTS)

/** `at`: microseconds of the Region's time. */
export type MadeGroup = Readonly<{
  arn: string
  name: string
  groupClass: string
  settings: GroupSettings
  tags: ReadonlyArray<Tag>
  at: number
}>

export type GroupsState = Readonly<{
  /** By ARN, so that those of an account in a Region stand together, in the order of their names. */
  groups: SortedMap<string, MadeGroup>
  /** Deleted groups of clusters, with the audit records that they had. One more record brings a group back. */
  deleted: Map<string, number>
}>

export const noGroups = (): GroupsState => ({ groups: sortedMap(), deleted: new Map() })

export const evolveGroups = (state: GroupsState, { at, event }: Fact<GroupEvent>): GroupsState => {
  const { groups, deleted } = state
  const update = (change: (group: MadeGroup) => Partial<MadeGroup>): void => {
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
    case 'LogGroupDeleted':
      groups.delete(event.arn)
      if (event.records > 0) deleted.set(event.arn, event.records)
      break
  }
  return state
}

export const canonicalGroups = ({ groups, deleted }: GroupsState): string =>
  canonicalText({ groups: groups.valuesArray(), deleted: Object.fromEntries(deleted) })
