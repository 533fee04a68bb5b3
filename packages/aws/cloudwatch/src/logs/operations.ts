import * as E from 'fp-ts/lib/Either.js'
import { type Refusal, refuse } from '@hsmlab/aws-front'
import { filteredListing, numberKey, smallListing } from '@hsmlab/aws-kit'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import type { Delivery } from './delivery.ts'
import { searchStreams } from './filter-log-events.ts'
import { readFilterPattern } from './filter-pattern.ts'
import { readPage } from './get-log-events.ts'
import type { LogEvent } from './log-event.ts'
import { chooseLogGroup, type LogGroup, type OwnGroups } from './log-group.ts'
import type { LogGroup as AwsLogGroup, LogStream, Operations } from './model.ts'
import { logsPage } from './page.ts'
import type { Outcome } from './read-events.ts'

/** The handler of an operation. Its input has been validated against the model. */
export type OperationHandler<Name extends keyof Operations> = (
  audit: AuditReader,
  groups: OwnGroups,
  input: Operations[Name]['input'],
  delivery: Delivery,
) => Outcome<Operations[Name]['output']>

const invalid = (message: string): Refusal => refuse('InvalidParameterException', message)

const millis = (micros: number): number => Math.floor(micros / 1000)

const creationTimeOf = ({ streams, made }: LogGroup): number =>
  millis(Math.min(made?.at ?? Infinity, ...streams.map(({ firstMicros }) => firstMicros)))

const classOf = ({ made }: LogGroup): AwsLogGroup['logGroupClass'] => (made?.groupClass ?? 'STANDARD') as 'STANDARD'

const describeGroup = (group: LogGroup): AwsLogGroup => ({
  logGroupName: group.name,
  arn: `${group.arn}:*`,
  logGroupArn: group.arn,
  logGroupClass: classOf(group),
  retentionInDays: group.made?.settings.retentionDays || undefined,
  kmsKeyId: group.made?.settings.keyArn || undefined,
  deletionProtectionEnabled: group.made?.settings.isProtected,
  creationTime: creationTimeOf(group),
  metricFilterCount: group.made?.filters?.length ?? 0,
  storedBytes: group.streams.reduce((sum, { textBytes }) => sum + textBytes, 0),
})

export const describeLogGroups: OperationHandler<'DescribeLogGroups'> = async (_audit, groups, input) => {
  if (input.includeLinkedAccounts === true) return invalid('hsmlab does not offer includeLinkedAccounts.')
  const prefix = input.logGroupNamePrefix
  const pattern = input.logGroupNamePattern
  const identifiers = input.logGroupIdentifiers
  if ([prefix, pattern, identifiers].filter((each) => each !== undefined).length > 1) {
    return invalid('Specify one of logGroupNamePrefix, logGroupNamePattern and logGroupIdentifiers.')
  }
  const named = identifiers?.flatMap((identifier) => groups.find(identifier) ?? [])
  const all =
    named === undefined
      ? groups.startingWith(prefix ?? '')
      : smallListing([...new Map(named.map((group) => [group.arn, group])).values()], ({ name }) => name)
  const isWanted = (group: LogGroup): boolean =>
    group.name.includes(pattern ?? '') && (input.logGroupClass ?? classOf(group)) === classOf(group)
  const page = logsPage('groups', filteredListing(all, isWanted), input)
  if (E.isLeft(page)) return page
  const { items, nextToken } = page.right
  const brief = (group: LogGroup): AwsLogGroup => ({
    logGroupName: group.name,
    arn: `${group.arn}:*`,
    creationTime: creationTimeOf(group),
  })
  return E.right({ logGroups: items.map(pattern === undefined ? describeGroup : brief), nextToken })
}

export const describeLogStreams: OperationHandler<'DescribeLogStreams'> = async (_audit, groups, input) => {
  const group = chooseLogGroup(groups, input)
  if (E.isLeft(group)) return group
  const prefix = input.logStreamNamePrefix
  const byTime = input.orderBy === 'LastEventTime'
  if (byTime && prefix !== undefined) return invalid('Cannot order by LastEventTime with a logStreamNamePrefix.')
  const chosen = group.right.streams.filter(({ hsmId }) => hsmId.startsWith(prefix ?? ''))
  const sortKeyOf = ({ hsmId, lastMicros }: AuditStream): string =>
    byTime ? `${numberKey(lastMicros)} ${hsmId}` : hsmId
  const page = logsPage(group.right.name, smallListing(chosen, sortKeyOf, input.descending), input)
  if (E.isLeft(page)) return page
  const describe = ({ hsmId, firstMicros, lastMicros }: AuditStream): LogStream => ({
    logStreamName: hsmId,
    arn: `${group.right.arn}:log-stream:${hsmId}`,
    creationTime: millis(firstMicros),
    firstEventTimestamp: millis(firstMicros),
    lastEventTimestamp: millis(lastMicros),
    lastIngestionTime: millis(lastMicros),
    // AWS has not counted the bytes of streams since 2019.
    storedBytes: 0,
  })
  return E.right({ logStreams: page.right.items.map(describe), nextToken: page.right.nextToken })
}

const outputEvent = ({ timestamp, message }: LogEvent, { delayMillis }: Delivery) => ({
  timestamp,
  message,
  ingestionTime: timestamp + delayMillis,
})

export const getLogEvents: OperationHandler<'GetLogEvents'> = async (audit, groups, input, delivery) => {
  const group = chooseLogGroup(groups, input)
  if (E.isLeft(group)) return group
  const stream = group.right.streams.find(({ hsmId }) => hsmId === input.logStreamName)
  if (stream === undefined) {
    return refuse('ResourceNotFoundException', 'The specified log stream does not exist.')
  }
  const delivered = await delivery.delivered(stream)
  if (E.isLeft(delivered)) return delivered
  const page = await readPage(audit, delivered.right, input)
  if (E.isLeft(page)) return page
  const { events, forward, backward } = page.right
  delivery.report(events)
  return E.right({
    events: events.map((event) => outputEvent(event, delivery)),
    nextForwardToken: forward,
    nextBackwardToken: backward,
  })
}

export const filterLogEvents: OperationHandler<'FilterLogEvents'> = async (audit, groups, input, delivery) => {
  const group = chooseLogGroup(groups, input)
  if (E.isLeft(group)) return group
  const names = input.logStreamNames
  const prefix = input.logStreamNamePrefix
  if (names !== undefined && prefix !== undefined) {
    return invalid('Specify either logStreamNames or logStreamNamePrefix.')
  }
  const { streams } = group.right
  if (names?.some((name) => !streams.some(({ hsmId }) => hsmId === name)) === true) {
    return refuse('ResourceNotFoundException', 'The specified log stream does not exist.')
  }
  const matches = readFilterPattern(input.filterPattern ?? '')
  if (E.isLeft(matches)) return matches
  const chosen = streams.filter(({ hsmId }) => names?.includes(hsmId) ?? hsmId.startsWith(prefix ?? ''))
  const delivered = E.sequenceArray(await Promise.all(chosen.map(delivery.delivered)))
  if (E.isLeft(delivered)) return delivered
  const page = await searchStreams(audit, delivered.right, matches.right, input)
  if (E.isLeft(page)) return page
  const { events, nextToken } = page.right
  delivery.report(events)
  return E.right({
    events: events.map((event) => ({
      ...outputEvent(event, delivery),
      eventId: event.eventId,
      logStreamName: event.hsmId,
    })),
    searchedLogStreams: [],
    nextToken,
  })
}
