import { readTimestamp } from '@hsmlab/aws-front'
import { type AwsCallFilter, hasWords, OWN_USER_AGENT } from '@hsmlab/operator-api'
import { eventNameOf } from './event-names.ts'
import { KMS_KEY, namedResources, shortNameOf } from './named-resources.ts'
import type { TrailRecord } from './trail-record.ts'

/** The record of an AWS call, as the console lists it. */
export type AwsCall = Pick<TrailRecord, 'eventName' | 'errorCode' | 'errorMessage'> &
  Readonly<{
    id: string
    /** The searchable text. */
    text: string
    /** The time of the call on the Region's clock. */
    regionMicros: number
    service: string
    /** For example `alice through S3`. */
    caller: string
    /** The KMS keys of the call: their ARNs if known, otherwise the ids or aliases in the request. */
    keys: ReadonlyArray<string>
    /** The alias that the request uses for its key. */
    alias: string | undefined
    /** Whether hsmlab itself sent the call. */
    isOwn: boolean
    /** The whole record. */
    line: string
  }>

type Identity = Readonly<Partial<Record<'type' | 'arn' | 'userName' | 'accountId' | 'invokedBy', string>>>

const KEY_STORES = 'cks.kms.amazonaws.com'
const TITLES: Readonly<Record<string, string>> = { cks: 'KMS', cloudtrail: 'CloudTrail', redshift: 'Redshift' }

/** Converts `s3.amazonaws.com` to `S3`. */
const titleOf = (host: string): string => {
  const [name = ''] = host.split('.')
  return host.includes('.') ? (TITLES[name] ?? name.toUpperCase()) : host
}

/** A role session is shown as `role/session`. */
const callerOf = ({ type, arn, userName, accountId = '', invokedBy }: Identity): string => {
  const account = accountId === 'anonymous' ? accountId : `account ${accountId}`
  const name = userName ?? arn?.replace(/^.*:([\w-]+\/)?/, '') ?? (type === 'AWSAccount' ? account : undefined)
  if (invokedBy === undefined) return name ?? 'unknown'
  return name === undefined || invokedBy === KEY_STORES ? titleOf(invokedBy) : `${name} through ${titleOf(invokedBy)}`
}

/**
 * Detects hsmlab's startup calls and routine calls of its services. Refused service calls stay visible, because the user may have to act.
 */
const isOwn = ({ userAgent, eventName, errorCode, readOnly }: TrailRecord, { type, invokedBy }: Identity): boolean => {
  // Releases before 0.3.0 sent no user agent.
  if (userAgent === OWN_USER_AGENT || (userAgent === '-' && eventName === 'DescribeClusters')) return true
  return errorCode === undefined && (type === 'AWSService' || (invokedBy === KEY_STORES && readOnly))
}

const isAlias = (name: string): boolean => shortNameOf(name).startsWith('alias/')

/** Parses a CloudTrail record from its JSON. */
export const callOf = (line: string): AwsCall => {
  const record = JSON.parse(line) as TrailRecord
  const { eventID, eventTime, eventSource, errorCode, errorMessage } = record
  const identity: Identity = record.userIdentity
  const [service, caller, eventName] = [
    eventSource.replace('.amazonaws.com', ''),
    callerOf(identity),
    eventNameOf(record),
  ]
  const resources = namedResources(record)
  const names = resources.flatMap(({ type, name }) => (type === KMS_KEY ? [name] : []))
  const [alias] = names.filter(isAlias).map(shortNameOf)
  const ids = names.filter((name) => !isAlias(name))
  const arns = ids.filter((name) => name.startsWith('arn:'))
  const keys = arns.length > 0 ? arns : ids.length > 0 ? ids : [alias ?? []].flat()
  const args = [
    service,
    eventName,
    caller,
    identity.arn,
    identity.invokedBy,
    errorCode,
    ...resources.map(({ name }) => name),
  ]
  return {
    id: eventID,
    text: args.join(' '),
    regionMicros: readTimestamp(eventTime) ?? 0,
    service,
    caller,
    keys,
    alias,
    // Calls that involve a key are never hidden.
    isOwn: keys.length === 0 && isOwn(record, identity),
    eventName,
    errorCode,
    errorMessage,
    line,
  }
}

/** Whether a call passes a filter. */
export const matchesFilter = ({ words, withOwn, isRefused, toMicros = Infinity }: AwsCallFilter) => {
  const terms = words.map(({ word, keyArns }) => ({ word, names: new Set([...keyArns, ...keyArns.map(shortNameOf)]) }))
  return (call: AwsCall): boolean =>
    call.regionMicros <= toMicros &&
    (withOwn === true || !call.isOwn) &&
    (isRefused !== true || call.errorCode !== undefined) &&
    terms.every(({ word, names }) => hasWords(call.text, [word]) || call.keys.some((key) => names.has(key)))
}
