import type { CurrentObject } from '@hsmlab/aws-s3'
import { type Item, tagFields } from '../diff/item.ts'
import type { History } from '../replay/history.ts'
import { digestOf } from './contents.ts'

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
  | 'file'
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
  /** For objects, files and HSM keys: when it was written, in microseconds. Only resources of one kind and instance can be compared. */
  createdAt?: number
  /** The content of an object or a file, if it could be read. */
  bytes?: Uint8Array | undefined
}>

/** A file of the user's program. `bytes` is missing if it could not be read. */
export type UserFile = Readonly<{ size: number; modifiedMicros: number; bytes: Uint8Array | undefined }>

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
export const PENDING_DELETION = /^(?:delet|Pending(?:Replica)?Deletion)/i

/** `undefined`: a session key, or a resource that is being deleted. */
export const ofItem = (item: Item): Resource | undefined => {
  const { kind, id, name = '', material, policy } = item
  const fields: Item['fields'] = { ...item.fields, policy }
  if (PENDING_DELETION.test(String(fields['state']))) return undefined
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
      // The handle depends on the HSM that has generated the key, so a few runs can agree on it by chance.
      const { 'hsm-key': _handle, ...compared } = fields
      return { kind: 'KMS key', name: description, identity: id, title, fields: compared }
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

/** The KMS key of an object's server-side encryption. */
const sealKeyOf = ({ seal }: CurrentObject): string | undefined =>
  seal === undefined || seal.type === 'customer' ? undefined : seal.keyArn

/** `content` is equal for objects with the same bytes. */
export const ofObject = (object: CurrentObject, content: string): Resource => {
  const { bucket, key, size, at, seal, metadata = {}, tags = [] } = object
  const fields = {
    size,
    content,
    encryption: seal?.type ?? 'AES256',
    key: sealKeyOf(object),
    ...Object.fromEntries(Object.entries(metadata).map(([name, value]) => [`metadata ${name}`, value])),
    ...tagFields(tags),
  }
  return { ...resource('S3 object', `${bucket}/${key}`, content, fields), createdAt: at }
}

/** A file that could not be read is known by its size and time. */
export const ofFile = (name: string, { size, modifiedMicros, bytes }: UserFile): Resource => ({
  ...resource('file', name, bytes === undefined ? `${size} ${modifiedMicros}` : digestOf(bytes), { size }),
  createdAt: modifiedMicros,
  bytes,
})

export const ofOtherServices = ({ ebs, databases, iam, cloudtrail, cloudwatch }: History): ReadonlyArray<Resource> => [
  ...(ebs?.volumes ?? []).map(({ volumeId, size, keyArn }) => resource('volume', '', volumeId, { size, key: keyArn })),
  ...(ebs?.snapshots ?? []).map(({ snapshotId, keyArn }) => resource('snapshot', '', snapshotId, { key: keyArn })),
  ...[
    ...(databases?.instances ?? []).map((each) => ({ kind: 'database', ...each }) as const),
    ...(databases?.snapshots ?? []).map((each) => ({ kind: 'database snapshot', ...each }) as const),
  ]
    .filter(({ status }) => !PENDING_DELETION.test(status))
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
