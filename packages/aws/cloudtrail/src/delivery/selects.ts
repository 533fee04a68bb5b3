import { parseJson } from '@hsmlab/base'
import type { Strictness } from '@hsmlab/ports'
import type { AdvancedEventSelector, AdvancedFieldSelector, EventSelector } from '../model.ts'
import { eventNameOf, operationLoggedAs } from '../record/event-names.ts'
import { arnOf, type TrailRecord } from '../record/trail-record.ts'
import type { Trail } from '../trails/state.ts'

type Selects = (record: TrailRecord) => boolean

const isOfType = ({ readOnly }: TrailRecord, type: EventSelector['ReadWriteType'] = 'All'): boolean =>
  type === 'All' || readOnly === (type === 'ReadOnly')

/** An event is selected if any basic selector matches it. */
const basic =
  (selectors: ReadonlyArray<EventSelector>): Selects =>
  (record) =>
    selectors.some((selector) => {
      if (!isOfType(record, selector.ReadWriteType)) return false
      if (record.managementEvent) {
        const { IncludeManagementEvents: isIncluded = true, ExcludeManagementEventSources: excluded = [] } = selector
        return isIncluded && !excluded.includes(record.eventSource)
      }
      return (selector.DataResources ?? []).some(({ Type: wanted, Values: prefixes = [] }) =>
        (record.resources ?? []).some(
          (resource) => resource.type === wanted && prefixes.some((prefix) => arnOf(resource).startsWith(prefix)),
        ),
      )
    })

/** Values of a field of advanced selectors ("AdvancedFieldSelector", AWS CloudTrail API Reference). */
const valuesOf = (record: TrailRecord, field: string, takesOperation: boolean): ReadonlyArray<string> => {
  const { resources = [], userIdentity } = record
  // The first resource is the one that the call is about.
  const [resource] = resources
  switch (field) {
    case 'eventCategory':
      return [record.eventCategory]
    case 'eventSource':
      return [record.eventSource]
    case 'eventName': {
      const name = eventNameOf(record)
      // Also match the operation's name, so that a trail that selects by that name does not silently lose events.
      const operation = takesOperation ? operationLoggedAs(name) : undefined
      return operation === undefined ? [name] : [name, operation]
    }
    case 'eventType':
      return [record.eventType]
    case 'readOnly':
      return [String(record.readOnly)]
    case 'resources.type':
      return resource === undefined ? [] : [resource.type]
    case 'resources.ARN':
      return resource === undefined ? [] : [arnOf(resource)]
    case 'userIdentity.arn':
      return typeof userIdentity['arn'] === 'string' ? [userIdentity['arn']] : []
    default:
      return []
  }
}

const holds = (field: AdvancedFieldSelector, values: ReadonlyArray<string>): boolean => {
  const any = (wanted: ReadonlyArray<string> | undefined, test: (value: string, text: string) => boolean): boolean =>
    wanted?.some((text) => values.some((value) => test(value, text))) ?? false
  const equals = (value: string, text: string): boolean => value === text
  const starts = (value: string, text: string): boolean => value.startsWith(text)
  const ends = (value: string, text: string): boolean => value.endsWith(text)
  const { Equals, StartsWith, EndsWith, NotEquals, NotStartsWith, NotEndsWith } = field
  const isAsked = [Equals, StartsWith, EndsWith].some((wanted) => wanted !== undefined && wanted.length > 0)
  return (
    (!isAsked || any(Equals, equals) || any(StartsWith, starts) || any(EndsWith, ends)) &&
    !any(NotEquals, equals) &&
    !any(NotStartsWith, starts) &&
    !any(NotEndsWith, ends)
  )
}

/** An advanced selector matches if all its field conditions hold. */
const advanced =
  (selectors: ReadonlyArray<AdvancedEventSelector>, strictness: Strictness): Selects =>
  (record) => {
    const selects = (takesOperation: boolean): boolean =>
      selectors.some(({ FieldSelectors: fields }) =>
        fields.every((field) => holds(field, valuesOf(record, field.Field, takesOperation))),
      )
    const onAws = selects(false)
    return onAws === selects(true) || strictness.refuses('selector-name') ? onAws : !onAws
  }

/** Whether a trail's selectors match an event. The caller checks the account and the Region. */
export const selectsOf = ({ selectors }: Pick<Trail, 'selectors'>, strictness: Strictness): Selects => {
  if (selectors === undefined) return ({ managementEvent }) => managementEvent
  const given = parseJson(selectors.text) as unknown
  return selectors.isAdvanced
    ? advanced(given as ReadonlyArray<AdvancedEventSelector>, strictness)
    : basic(given as ReadonlyArray<EventSelector>)
}
