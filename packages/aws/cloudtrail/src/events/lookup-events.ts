import * as E from 'fp-ts/lib/Either.js'
import { type Caller, type Outcome, readTimestamp, refuse, refuseBecause } from '@hsmlab/aws-front'
import { decodeToken, encodeToken } from '@hsmlab/aws-kit'
import { DAY_MICROS, parseJson } from '@hsmlab/base'
import { LENIENT, type Strictness } from '@hsmlab/ports'
import type { Event, LookupAttribute, LookupEventsRequest, LookupEventsResponse, Resource } from '../model.ts'
import { eventNameOf, operationLoggedAs } from '../record/event-names.ts'
import { KMS_KEY, namedResources, shortNameOf } from '../record/named-resources.ts'
import type { TrailRecord } from '../record/trail-record.ts'
import { logUnavailable } from '../refusals.ts'
import { type EventReader, linesWith, type ReadBatch } from './event-reader.ts'

/** "Viewing events with CloudTrail event history". */
const HISTORY_DAYS = 90
const RESULTS_MAX = 50
/** A query with few matches returns after scanning about 300,000 events, with a token that clients use to continue. */
const SEARCHED_CHARACTERS = 300_000_000
/** A batch is written later than its events, and event times are truncated to whole seconds. */
const SLACK_MICROS = 10_000_000

/** The name of the IAM user, role session or service. */
const userNameIn = ({ userIdentity: identity }: TrailRecord): string | undefined => {
  const { type, userName, arn, invokedBy } = identity
  if (type === 'Root') return 'root'
  const name = type === 'AWSService' ? invokedBy : (userName ?? arn)
  return typeof name === 'string' ? name.slice(name.lastIndexOf('/') + 1) : undefined
}

const VALUES: Readonly<Record<LookupAttribute['AttributeKey'], (record: TrailRecord) => ReadonlyArray<unknown>>> = {
  EventId: ({ eventID }) => [eventID],
  EventName: (record) => [record.eventName, eventNameOf(record)],
  ReadOnly: ({ readOnly }) => [String(readOnly)],
  Username: (record) => [userNameIn(record)],
  ResourceType: (record) => namedResources(record).map(({ type }) => type),
  ResourceName: (record) => namedResources(record).flatMap(({ name }) => [name, shortNameOf(name)]),
  EventSource: ({ eventSource }) => [eventSource],
  AccessKeyId: ({ userIdentity }) => [userIdentity['accessKeyId']],
}

/** A substring that the line of every record with this attribute contains, if there is such a substring. */
const substringOf = ({ AttributeKey: key, AttributeValue: value }: LookupAttribute): string | undefined => {
  const text = JSON.stringify(value)
  if (key === 'ResourceType') return undefined
  if (key === 'ReadOnly') return `"readOnly":${value}`
  if (key === 'EventName' && operationLoggedAs(value) !== undefined) return '"s3.amazonaws.com"'
  // A name may be the end of an ARN.
  return key === 'Username' || key === 'ResourceName' ? text.slice(1) : text
}

/** Substrings that the line of every matching record contains. They let the search skip most lines without parsing them. */
const substringsOf = ({ accountRegion }: Caller, attribute: LookupAttribute | undefined): ReadonlyArray<string> => [
  ...[(attribute && substringOf(attribute)) ?? []].flat(),
  '"managementEvent":true',
  `"recipientAccountId":"${accountRegion.account}"`,
  `"awsRegion":"${accountRegion.region}"`,
]

/** Keys and roles are listed by ARN, and other resources by name or id ("Resource", AWS CloudTrail API Reference). */
const resourcesOf = (record: TrailRecord): ReadonlyArray<Resource> => {
  const named = namedResources(record)
  const hasKeyArn = named.some(({ type, name }) => type === KMS_KEY && name.startsWith('arn:'))
  const listed = new Map<string, Resource>()
  for (const { type, name } of named) {
    if (type === KMS_KEY && hasKeyArn && !name.startsWith('arn:')) continue
    const ResourceName = type === KMS_KEY || type === 'AWS::IAM::Role' ? name : shortNameOf(name)
    listed.set(`${type} ${ResourceName}`, { ResourceType: type, ResourceName })
  }
  return [...listed.values()]
}

const eventOf = (record: TrailRecord, line: string): Event => {
  const { accessKeyId } = record.userIdentity
  return {
    EventId: record.eventID,
    EventName: eventNameOf(record),
    ReadOnly: String(record.readOnly),
    ...(typeof accessKeyId === 'string' ? { AccessKeyId: accessKeyId } : {}),
    EventTime: readTimestamp(record.eventTime),
    EventSource: record.eventSource,
    Username: userNameIn(record),
    Resources: resourcesOf(record),
    CloudTrailEvent: line,
  }
}

/** The batch and the line at which a page ends. Earlier lines belong to the next page. */
type EventPosition = Readonly<{ position: number; line: number }>

/** The query that a token belongs to, without the page size. */
const queryOf = ({ accountRegion }: Caller, input: LookupEventsRequest): string => {
  const { LookupAttributes: attributes = [], StartTime: from = null, EndTime: to = null } = input
  const asked = attributes.map(({ AttributeKey: key, AttributeValue: value }) => [key, value])
  return JSON.stringify([accountRegion.account, accountRegion.region, asked, from, to])
}

const tokenOf = (query: string, { position, line }: EventPosition): string =>
  encodeToken(JSON.stringify([position, line, query]))

const placeIn = (query: string, token: string): EventPosition | undefined => {
  const read = parseJson(decodeToken(token))
  const [position, line, of] = Array.isArray(read) ? (read as ReadonlyArray<unknown>) : []
  const isPlace = [position, line].every((part) => Number.isSafeInteger(part) && Number(part) >= 0)
  return of === query && isPlace ? { position: Number(position), line: Number(line) } : undefined
}

const INVALID_ATTRIBUTE = 'InvalidLookupAttributesException'

const checkAttribute = ({ AttributeKey: key, AttributeValue: value }: LookupAttribute): Outcome<void> => {
  if (!Object.hasOwn(VALUES, key)) {
    return refuseBecause(
      INVALID_ATTRIBUTE,
      'Lookup attribute key cannot be null or empty.',
      `AttributeKey must be one of ${Object.keys(VALUES).join(', ')}.`,
    )
  }
  if (key === 'ReadOnly' && !/^(true|false)$/i.test(value)) {
    return refuseBecause(INVALID_ATTRIBUTE, 'Lookup attribute key is invalid.', 'ReadOnly must be true or false.')
  }
  return value.length < 1 || value.length > 2000
    ? refuse(INVALID_ATTRIBUTE, 'The value of a lookup attribute has 1 to 2000 characters.')
    : E.right(undefined)
}

/** Like AWS, this ignores all attributes but the first, and accepts a MaxResults above the maximum. */
const refusalOf = (input: LookupEventsRequest): Outcome<void> => {
  const { LookupAttributes: [attribute] = [], StartTime: from = 0, EndTime: to = Infinity, MaxResults: max = 1 } = input
  if (from > to) {
    return refuseBecause(
      'InvalidTimeRangeException',
      'The start time precedes the end time.',
      'StartTime is after EndTime.',
    )
  }
  if (max < 1) return refuse('InvalidMaxResultsException', `MaxResults must be between 1 and ${RESULTS_MAX}.`)
  if (![undefined, 'insight'].includes(input.EventCategory)) {
    return refuse('InvalidEventCategoryException', 'Invalid event category specified.')
  }
  return attribute === undefined ? E.right(undefined) : checkAttribute(attribute)
}

/** `now`: the Region's time. */
export const lookupEvents = async (
  {
    events: reader,
    now,
    lookupDelayMicros = 0,
    strictness = LENIENT,
  }: Readonly<{ events: EventReader; now: () => number; lookupDelayMicros?: number; strictness?: Strictness }>,
  input: LookupEventsRequest,
  caller: Caller,
): Promise<Outcome<LookupEventsResponse>> => {
  const refusal = refusalOf(input)
  if (E.isLeft(refusal)) return refusal
  const { LookupAttributes: [attribute] = [], EndTime: end = Infinity } = input
  const max = Math.min(input.MaxResults ?? RESULTS_MAX, RESULTS_MAX)
  const newestOnAws = lookupDelayMicros === 0 ? Infinity : now() - lookupDelayMicros
  const to = strictness.enforces('recent-event') ? Math.min(end, newestOnAws) : end
  // hsmlab has no Insights events.
  if (input.EventCategory === 'insight') return E.right({ Events: [] })
  const from = Math.max(input.StartTime ?? 0, now() - HISTORY_DAYS * DAY_MICROS)
  const query = queryOf(caller, input)
  const after = input.NextToken === undefined ? undefined : placeIn(query, input.NextToken)
  if (input.NextToken !== undefined && after === undefined) {
    return refuseBecause(
      'InvalidNextTokenException',
      "Can't decrypt marker",
      'The token is not valid, or it belongs to another query.',
    )
  }
  const [first, last] = [await reader.firstSince(from), await reader.firstSince(to + SLACK_MICROS)]
  if (E.isLeft(first) || E.isLeft(last)) return logUnavailable

  const events: Event[] = []
  let next: EventPosition | undefined
  let searched = 0
  const substrings = substringsOf(caller, attribute)
  const wanted = (line: string): Event | undefined => {
    if (!substrings.every((substring) => line.includes(substring))) return undefined
    const record = parseJson(line) as unknown as TrailRecord
    const at = readTimestamp(record.eventTime) ?? 0
    if (!record.managementEvent || at + 1_000_000 <= from || at > to) return undefined
    if (attribute !== undefined && !VALUES[attribute.AttributeKey](record).includes(attribute.AttributeValue)) {
      return undefined
    }
    return at > newestOnAws && strictness.refuses('recent-event') ? undefined : eventOf(record, line)
  }
  const visit = (batch: ReadBatch): boolean => {
    const { position } = batch
    if (position < first.right) return false
    const lines = linesWith(batch, substrings)
    const end = position === after?.position ? Math.min(after.line, lines.length) : lines.length
    for (let at = end - 1; at >= 0; at -= 1) {
      const event = wanted(lines[at] ?? '')
      if (event === undefined) continue
      if (events.length === max) {
        next = { position, line: at + 1 }
        return false
      }
      events.push(event)
    }
    searched += batch.text.length
    if (searched < SEARCHED_CHARACTERS || position === first.right) return true
    next = { position, line: 0 }
    return false
  }
  const read = await reader.backwards(after === undefined ? last.right : after.position + 1, visit)
  if (E.isLeft(read)) return logUnavailable
  return E.right({ Events: events, ...(next === undefined ? {} : { NextToken: tokenOf(query, next) }) })
}
