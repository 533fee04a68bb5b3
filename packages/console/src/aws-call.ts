import { eventNameOf, KMS_KEY, namedResources, shortNameOf, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import { OWN_USER_AGENT } from '@hsmlab/protocol/local'

/** The record of an AWS call, as the list shows it. */
export type AwsCall = Pick<TrailRecord, 'eventName' | 'errorCode' | 'errorMessage'> &
  Readonly<{
    id: string
    /** What a search looks through, in lower case. */
    text: string
    /** Its time, by the Region's clock. */
    regionMicros: number
    service: string
    /** `alice through S3`. */
    caller: string
    /** Its KMS keys: their ARNs, or else the ids or aliases that the call has. */
    keys: ReadonlyArray<string>
    /** The alias by which it names its key. */
    alias: string | undefined
    /** No user sent it. */
    isOwn: boolean
    /** The whole record. */
    line: string
  }>

type Identity = Readonly<Partial<Record<'type' | 'arn' | 'userName' | 'accountId' | 'invokedBy', string>>>

const KEY_STORES = 'cks.kms.amazonaws.com'
const TITLES: Readonly<Record<string, string>> = { cks: 'KMS', cloudtrail: 'CloudTrail', redshift: 'Redshift' }

/** `S3` of `s3.amazonaws.com`. */
const titleOf = (host: string): string => {
  const [name = ''] = host.split('.')
  return host.includes('.') ? (TITLES[name] ?? name.toUpperCase()) : host
}

/** A session of a role is `role/session`. */
const callerOf = ({ type, arn, userName, accountId = '', invokedBy }: Identity): string => {
  const account = accountId === 'anonymous' ? accountId : `account ${accountId}`
  const name = userName ?? arn?.replace(/^.*:([\w-]+\/)?/, '') ?? (type === 'AWSAccount' ? account : undefined)
  if (invokedBy === undefined) return name ?? 'unknown'
  return name === undefined || invokedBy === KEY_STORES ? titleOf(invokedBy) : `${name} through ${titleOf(invokedBy)}`
}

/** The start of hsmlab, and the routine of its services. A service that is refused may need the user's help. */
const isOwn = ({ userAgent, eventName, errorCode, readOnly }: TrailRecord, { type, invokedBy }: Identity): boolean => {
  // Releases before 0.3.0 sent no user agent.
  if (userAgent === OWN_USER_AGENT || (userAgent === '-' && eventName === 'DescribeClusters')) return true
  return errorCode === undefined && (type === 'AWSService' || (invokedBy === KEY_STORES && readOnly))
}

const isAlias = (name: string): boolean => shortNameOf(name).startsWith('alias/')

/** `line`: a record of CloudTrail, as JSON. */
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
    text: args.join(' ').toLowerCase(),
    regionMicros: Date.parse(eventTime) * 1000,
    service,
    caller,
    keys,
    alias,
    // The events of a key are never hidden.
    isOwn: keys.length === 0 && isOwn(record, identity),
    eventName,
    errorCode,
    errorMessage,
    line,
  }
}

/** The aliases of keys, by their ARNs and by their ids: first those that they have now, then those that `calls` gave them. */
export const aliasesOfKeys = (
  keys: ReadonlyArray<Readonly<{ arn: string; aliases: ReadonlyArray<string> }>>,
  calls: ReadonlyArray<AwsCall>,
): ReadonlyMap<string, ReadonlyArray<string>> => {
  const known = new Map<string, ReadonlyArray<string>>()
  const add = (key: string, alias: string): void => {
    if (known.get(key)?.includes(alias) === true) return
    for (const name of new Set([key, shortNameOf(key)])) known.set(name, [...(known.get(name) ?? []), alias])
  }
  for (const { arn, aliases } of keys) for (const alias of aliases) add(arn, alias)
  for (const { keys: named, alias, errorCode } of calls) {
    const [key] = named
    if (key !== undefined && alias !== undefined && named.length === 1 && errorCode === undefined) add(key, alias)
  }
  return known
}
