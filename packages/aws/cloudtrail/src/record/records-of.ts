import * as E from 'fp-ts/lib/Either.js'
import {
  type Ask,
  type AwsError,
  type CallRecord,
  type Caller,
  type EndedCall,
  requestId,
  type Service,
  type ServiceEvent,
  type TrailResource,
  type TrailView,
  writeTimestamp,
} from '@hsmlab/aws-front'
import { parseArn } from '@hsmlab/policy'
import type { HasRandom, HttpHead } from '@hsmlab/ports'
import { eventNameOf } from './event-names.ts'
import { loggedMembers } from './members.ts'
import { EVENT_VERSION, shortened, type TrailRecord } from './trail-record.ts'
import type { IdentityOf } from './user-identity.ts'

export type RecordsEnv = HasRandom & Readonly<{ identityOf: IdentityOf }>

/** The prefixes of read-only operations. Services list further read-only operations in their `TrailRules`. */
const READ = /^(BatchGet|Describe|Filter|Get|Head|List|Lookup|Search|Select|Test|Verify)/

export const isRead = ({ trail }: Service, operation: string): boolean =>
  trail?.reads?.has(operation) === true || READ.test(operation)

let second = { at: -1, text: '' }

/** Formats the time in whole seconds. The result is cached, because consecutive events usually share it. */
export const eventTime = (atMicros: number): string => {
  const at = Math.floor(atMicros / 1_000_000)
  if (at !== second.at) second = { at, text: String(writeTimestamp(at * 1_000_000, 'iso8601')) }
  return second.text
}

const ownerOf = ({ policies, resource }: Ask): string | undefined =>
  policies?.resource?.account ?? (parseArn(resource)?.account || undefined)

const resourcesOf = ({ trail }: Service, asks: ReadonlyArray<Ask>): ReadonlyArray<TrailResource> | undefined => {
  if (trail?.typeOf === undefined) return undefined
  const resources: TrailResource[] = []
  for (const ask of asks) {
    const { resource: ARN } = ask
    const type = ARN.includes('*') ? undefined : trail.typeOf(ARN)
    if (type === undefined || resources.some((known) => known.ARN === ARN)) continue
    const accountId = ownerOf(ask)
    resources.push(accountId === undefined ? { type, ARN } : { accountId, type, ARN })
  }
  return resources
}

const viewOf = (record: CallRecord, operation: string): TrailView => {
  const { service, input, outcome, asks, noted } = record
  const output = E.isRight(outcome) ? outcome.right : undefined
  const view: TrailView = {
    requestParameters: loggedMembers(service, operation, 'input', input),
    responseElements: isRead(service, operation) ? null : loggedMembers(service, operation, 'output', output),
    resources: resourcesOf(service, asks),
    additionalEventData: undefined,
  }
  const ended: EndedCall = { input: input ?? {}, output, asks, noted }
  return input === undefined ? view : (service.trail?.shows?.[operation]?.(view, ended) ?? view)
}

/** CloudTrail has its own error code for a call that IAM denied. */
const errorOf = ({ code, message }: AwsError) => ({
  errorCode: /^(CloudHsm)?AccessDenied(Exception)?$/.test(code) ? 'AccessDenied' : code,
  errorMessage: message === '' ? undefined : shortened(message),
})

/** A dual-stack socket reports IPv4 clients as IPv4-mapped IPv6 addresses (RFC 4291 §2.5.5.2). */
const addressOf = ({ sourceIp = '127.0.0.1' }: HttpHead): string => sourceIp.replace(/^::ffff:(?=\d+\.)/, '')

type Origin = Pick<TrailRecord, 'sourceIPAddress' | 'userAgent' | 'tlsDetails'>

const originOf = ({ via, request }: CallRecord, { identity }: Caller): Origin => {
  const service = via ?? (identity.kind === 'service' ? identity.name : undefined)
  if (service !== undefined || request === undefined) {
    return { sourceIPAddress: service ?? 'AWS Internal', userAgent: service ?? 'AWS Internal' }
  }
  const { 'user-agent': userAgent = '-', host } = request.headers
  return {
    sourceIPAddress: addressOf(request),
    userAgent: shortened(userAgent),
    tlsDetails:
      host === undefined ? undefined : { ...request.tls, clientProvidedHostHeader: host.replace(/:\d+$/, '') },
  }
}

/** The accounts that own the keys that the call used. */
const keyOwners = ({ asks, outcome }: CallRecord): ReadonlyArray<string> => {
  const owners: string[] = []
  for (const { policies } of E.isLeft(outcome) ? [] : asks) {
    if (policies?.resource?.mustAllow === true) owners.push(policies.resource.account)
  }
  return owners
}

/**
 * The records of a call that finished at `atMicros` of the Region's time. A call that uses another account's key or object has a record for
 * each account ("Cross-account access", AWS KMS Developer Guide; "Amazon S3 CloudTrail events"). A call from an unknown caller has no
 * record.
 */
export const recordsOf = (
  { random, identityOf }: RecordsEnv,
  record: CallRecord,
  atMicros: number,
): ReadonlyArray<TrailRecord> => {
  const { service, operation, caller, outcome, via } = record
  if (operation === undefined || caller === undefined) return []
  const { sourceIPAddress, userAgent, tlsDetails } = originOf(record, caller)
  const view = viewOf(record, operation)
  const error = E.isLeft(outcome) ? errorOf(outcome.left) : undefined
  const region = view.region ?? caller.accountRegion.region
  const account = view.accountId ?? caller.accountRegion.account
  const isData = service.trail?.data?.has(operation) === true
  const eventSource = `${service.model.signingName}.amazonaws.com`
  // S3 logs the bucket and key of a denied call.
  const hidesParameters = error?.errorCode === 'AccessDenied' && service.model.signingName !== 's3'
  const own: TrailRecord = {
    eventVersion: EVENT_VERSION,
    userIdentity: view.userIdentity ?? identityOf(caller, via),
    eventTime: eventTime(atMicros),
    eventSource,
    eventName: eventNameOf({ eventSource, eventName: operation }),
    awsRegion: region,
    sourceIPAddress,
    userAgent,
    errorCode: error?.errorCode,
    errorMessage: error?.errorMessage,
    requestParameters: hidesParameters ? null : view.requestParameters,
    responseElements: view.responseElements,
    additionalEventData: view.additionalEventData,
    requestID: record.requestId,
    eventID: record.eventId ?? requestId(random),
    readOnly: isRead(service, operation),
    resources: view.resources,
    eventType: 'AwsApiCall',
    managementEvent: !isData,
    recipientAccountId: account,
    eventCategory: isData ? 'Data' : 'Management',
    tlsDetails,
  }
  const owners = (view.owners ?? keyOwners(record)).filter((owner) => owner !== account)
  if (owners.length === 0) return [own]
  const sharedEventID = requestId(random)
  const { principalId = account } = own.userIdentity
  const guest =
    caller.identity.kind === 'service' ? own.userIdentity : { type: 'AWSAccount', principalId, accountId: account }
  return [
    { ...own, sharedEventID },
    ...[...new Set(owners)].map((owner) => ({
      ...own,
      userIdentity: guest,
      eventID: requestId(random),
      recipientAccountId: owner,
      sharedEventID,
    })),
  ]
}

/** The record of an automatic action of a service. */
export const recordOfEvent = (event: ServiceEvent, eventID: string, atMicros: number): TrailRecord => ({
  eventVersion: EVENT_VERSION,
  userIdentity: { accountId: event.accountRegion.account, invokedBy: 'AWS Internal' },
  eventTime: eventTime(atMicros),
  eventSource: event.source,
  eventName: event.name,
  awsRegion: event.accountRegion.region,
  sourceIPAddress: 'AWS Internal',
  userAgent: 'AWS Internal',
  requestParameters: null,
  responseElements: event.responseElements ?? null,
  additionalEventData: event.additionalEventData,
  eventID,
  readOnly: false,
  resources: event.resources,
  eventType: 'AwsServiceEvent',
  managementEvent: true,
  recipientAccountId: event.accountRegion.account,
  eventCategory: 'Management',
})
