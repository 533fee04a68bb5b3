import { sortedMap, type SortedMap } from '@hsmlab/aws-kit'
import { invariant } from '@hsmlab/base'
import { type AccountRegion, type Tag, withoutTags, withTags } from '@hsmlab/domain/cluster'
import type { Fact } from '@hsmlab/event-sourcing'
import { partitionOf } from '@hsmlab/policy'
import type { AlarmEvent, AlarmSettings, AlarmState } from './events.ts'

/** Times are microseconds of the Region's time. */
export type Alarm = AccountRegion &
  Readonly<{
    arn: string
    settings: AlarmSettings
    tags: ReadonlyArray<Tag>
    putAt: number
    state: AlarmState
    reason: string
    reasonData?: string | undefined
    stateAt: number
  }>

/** An entry of the alarm history. `number` is a sequence number across all alarms. */
export type AlarmChange = Readonly<{ number: number; arn: string; at: number }> &
  (
    | Readonly<{
        kind: 'Create' | 'Update' | 'Delete'
        details: Readonly<{ alarm: Alarm; before?: Alarm | undefined }>
      }>
    | Readonly<{
        kind: 'State'
        from: AlarmState
        fromReason: string
        to: AlarmState
        reason: string
        details: Readonly<{ fromData?: string | undefined; toData?: string | undefined }>
      }>
  )

export type AlarmsState = {
  /** By ARN. */
  readonly alarms: SortedMap<string, Alarm>
  /** The latest `CHANGES_MAX` entries, by sequence number. */
  readonly changes: SortedMap<number, AlarmChange>
}

const CHANGES_MAX = 10_000

export const emptyState = (): AlarmsState => ({ alarms: sortedMap(), changes: sortedMap() })

export const alarmArn = ({ account, region }: AccountRegion, name: string): string =>
  `arn:${partitionOf(region)}:cloudwatch:${region}:${account}:alarm:${name}`

/** The alarms whose ARNs begin with `prefix`, from the ARN `from` on. */
export const alarmsIn = function* ({ alarms }: AlarmsState, prefix: string, from = prefix): Iterable<Alarm> {
  for (const [arn, alarm] of alarms.entries(from > prefix ? from : prefix)) {
    if (!arn.startsWith(prefix)) return
    yield alarm
  }
}

export const evolve = (state: AlarmsState, { at, event }: Fact<AlarmEvent>): AlarmsState => {
  const { alarms, changes } = state
  const { arn } = event
  const entry = { number: (changes.maxKey() ?? 0) + 1, arn, at }
  const note = (change: AlarmChange): void => {
    changes.set(change.number, change)
    changes.delete(change.number - CHANGES_MAX)
  }
  const before = alarms.get(arn)
  const configure = (alarm: Alarm): void => {
    alarms.set(arn, alarm)
    note({ ...entry, kind: before === undefined ? 'Create' : 'Update', details: { alarm, before } })
  }
  if (event.type === 'AlarmPut') {
    const { account, region, settings } = event
    const fresh = {
      tags: [],
      state: 'INSUFFICIENT_DATA',
      reason: 'Unchecked: Initial alarm creation',
      stateAt: at,
    } as const
    configure({ ...(before ?? fresh), arn, account, region, settings, putAt: at })
    return state
  }
  invariant(before !== undefined, 'an alarm is put before it changes')
  switch (event.type) {
    case 'AlarmDeleted':
      alarms.delete(arn)
      note({ ...entry, kind: 'Delete', details: { alarm: before } })
      break
    case 'AlarmStateChanged': {
      const { state: to, reason, reasonData } = event
      alarms.set(arn, { ...before, state: to, reason, reasonData, stateAt: at })
      const details = { fromData: before.reasonData, toData: reasonData }
      note({ ...entry, kind: 'State', from: before.state, fromReason: before.reason, to, reason, details })
      break
    }
    case 'AlarmActionsSwitched':
      configure({ ...before, settings: { ...before.settings, ActionsEnabled: event.isEnabled }, putAt: at })
      break
    case 'AlarmTagged':
      alarms.set(arn, { ...before, tags: withTags(before.tags, event.tags) })
      break
    case 'AlarmUntagged':
      alarms.set(arn, { ...before, tags: withoutTags(before.tags, event.tagKeys) })
  }
  return state
}
