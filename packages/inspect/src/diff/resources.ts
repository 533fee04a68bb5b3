import * as E from 'fp-ts/lib/Either.js'
import type { ProductAddress } from '@hsmlab/adapter-node/local'
import { foldOf } from '@hsmlab/aws-kit'
import { KMS } from '@hsmlab/aws-kms'
import { type CurrentObject, currentObjects, S3 } from '@hsmlab/aws-s3'
import { controllerFold } from '@hsmlab/controller'
import type { HsmState } from '@hsmlab/domain/hsm'
import type { StateFold } from '@hsmlab/event-store'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { withLogs } from '../logs/with-logs.ts'
import type { AsyncResult } from '../problem.ts'
import { type BrokenLog, isCurrent, withDepartures } from '../replay/departures.ts'
import { foldLog, hsmFold } from '../replay/fold.ts'
import { type History, historyIn } from '../replay/history.ts'
import { clusterItems } from './cluster-items.ts'
import { type Item, tagFields } from './item.ts'
import { bucketItems, kmsItems } from './region-items.ts'

type ResourceKind =
  | 'HSM key'
  | 'HSM user'
  | 'HSM'
  | 'cluster'
  | 'key store'
  | 'KMS key'
  | 'alias'
  | 'grant'
  | 'bucket'
  | 'S3 object'
  | 'volume'
  | 'snapshot'
  | 'database'
  | 'database snapshot'
  | 'IAM entity'
  | 'trail'
  | 'alarm'

/** Something that a program can create, change or delete, in a form that can be compared between instances. */
export type Resource = Readonly<{
  kind: ResourceKind
  /** The name that the user chose, such as a label or `bucket/key`. It may be empty, and need not be unique. */
  name: string
  /** Changes when the resource is replaced: key material, an object's content, an alias's target, or else AWS's id. */
  identity: string
  /** For messages, such as `secret key "master"`. */
  title: string
  fields: Item['fields']
}>

const resource = (kind: ResourceKind, name: string, identity: string, fields: Item['fields'] = {}): Resource => ({
  kind,
  name,
  identity,
  title: `${kind} ${name === '' ? identity : name}`,
  fields,
})

/** The part of an ARN after the account, such as `alias/orders`. */
const afterAccount = (arn: string): string => arn.split(':').slice(5).join(':')

/** Resources in these states are about to disappear, and cannot be used. */
const LEAVING = /^(?:delet|Pending(?:Replica)?Deletion)/i

const ofItem = (item: Item): Resource | undefined => {
  const { kind, id, name = '', material, policy } = item
  const fields: Item['fields'] = { ...item.fields, policy }
  if (LEAVING.test(String(fields['state']))) return undefined
  switch (kind) {
    case 'key': {
      if (material === undefined) return undefined
      const keyClass = String(fields['class']).replace('-', ' ')
      const title = name === '' ? `${keyClass} without a label` : `${keyClass} "${name}"`
      return { kind: 'HSM key', name: title, identity: `${keyClass} ${material}`, title, fields }
    }
    case 'kms-key': {
      // An alias moves from key to key, so it cannot serve as the key's name.
      const description = String(fields['description'])
      const title = `KMS key ${name || (description === '' ? 'without an alias' : `"${description}"`)}`
      return { kind: 'KMS key', name: description, identity: id, title, fields }
    }
    case 'alias':
      return { ...resource('alias', afterAccount(id), `${id} ${String(fields['key'])}`), title: afterAccount(id) }
    case 'grant':
      return { ...resource('grant', name, id, fields), title: `grant to ${String(fields['grantee'])}` }
    case 'bucket':
      return resource('bucket', id, id, fields)
    case 'key-store':
      return resource('key store', name, id)
    case 'user':
      return resource('HSM user', id, id)
    case 'hsm':
      return resource('HSM', '', id)
    case 'cluster':
      return resource('cluster', '', id)
  }
}

const ofObject = ({ bucket, key, etag, size, seal, metadata = {}, tags = [] }: CurrentObject): Resource =>
  resource('S3 object', `${bucket}/${key}`, etag, {
    size,
    content: etag,
    encryption: seal?.type ?? 'AES256',
    ...Object.fromEntries(Object.entries(metadata).map(([name, value]) => [`metadata ${name}`, value])),
    ...tagFields(tags),
  })

/** CloudTrail delivers its files on its own schedule, whatever a program does. */
const isOfCloudTrail = ({ key }: CurrentObject): boolean => /(?:^|\/)AWSLogs\//.test(key)

const ofOtherServices = ({ ebs, databases, iam, cloudtrail, cloudwatch }: History): ReadonlyArray<Resource> => [
  ...(ebs?.volumes ?? []).map(({ volumeId, size, keyArn }) => resource('volume', '', volumeId, { size, key: keyArn })),
  ...(ebs?.snapshots ?? []).map(({ snapshotId, keyArn }) => resource('snapshot', '', snapshotId, { key: keyArn })),
  ...[
    ...(databases?.instances ?? []).map((each) => ({ kind: 'database', ...each }) as const),
    ...(databases?.snapshots ?? []).map((each) => ({ kind: 'database snapshot', ...each }) as const),
  ]
    .filter(({ status }) => !LEAVING.test(status))
    .map(({ kind, identifier, keyArn }) => resource(kind, identifier, identifier, { key: keyArn })),
  ...(iam?.entities ?? []).map(({ kind, name, policies, accessKeyIds }) => ({
    ...resource('IAM entity', `${kind} ${name}`, `${kind} ${name}`, {
      policies: policies.toSorted(),
      'access keys': accessKeyIds.length,
    }),
    title: `IAM ${kind} ${name}`,
  })),
  ...(cloudtrail?.trails ?? []).map(({ arn, isLogging }) =>
    resource('trail', afterAccount(arn), arn, { logging: isLogging }),
  ),
  ...(cloudwatch?.alarms ?? []).map(({ arn, name }) => resource('alarm', name, arn)),
]

const resourcesIn = async (logs: Logs): AsyncResult<ReadonlyArray<Resource>> => {
  const broken: BrokenLog[] = []
  const stateOf = async <State, Event>(name: string, fold: StateFold<State, Event>): Promise<State | undefined> => {
    const source = logs.sources.find(({ log }) => log === name)
    if (source === undefined) return undefined
    const folded = await foldLog(fold, source)
    if (E.isRight(folded)) return folded.right.state
    broken.push({ log: name, ...folded.left })
    return undefined
  }
  const hsms = new Map<string, HsmState>()
  for (const { log } of logs.sources.filter((source) => isOfHsms(source.log))) {
    const state = await stateOf(log, hsmFold)
    if (state !== undefined) hsms.set(log, state)
  }
  const plane = await stateOf('controller', controllerFold)
  const kms = await stateOf(KMS.name, foldOf(KMS))
  const s3 = await stateOf(S3.name, foldOf(S3))
  const isRead = (log: string): boolean => isOfHsms(log) || ['controller', KMS.name, S3.name].includes(log)
  const others = await historyIn({ ...logs, sources: logs.sources.filter(({ log }) => !isRead(log)) })
  if (E.isLeft(others)) return others
  const unread = [...(await withDepartures(logs, broken)), ...others.right.broken].find(isCurrent)
  if (unread !== undefined) return E.left({ code: unread.code, message: `${unread.log}: ${unread.message}` })
  const items = [
    ...(plane === undefined ? [] : clusterItems(plane, hsms)),
    ...(kms === undefined ? [] : kmsItems(kms)),
    ...(s3 === undefined ? [] : bucketItems(s3)),
  ]
  return E.right([
    ...items.flatMap((item) => ofItem(item) ?? []),
    ...(s3 === undefined ? [] : currentObjects(s3)).filter((object) => !isOfCloudTrail(object)).map(ofObject),
    ...ofOtherServices(others.right),
  ])
}

/** Lists the resources of an instance by replaying its logs. Fails if a log that is still in use cannot be read. */
export const resourcesOf = (instance: ProductAddress): AsyncResult<ReadonlyArray<Resource>> =>
  withLogs(instance, resourcesIn)
