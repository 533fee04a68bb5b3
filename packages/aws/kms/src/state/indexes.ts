import { type Index, type IndexEntry, numberKey, scopeOf } from '@hsmlab/aws-kit'
import { normalName } from '@hsmlab/policy'
import { firstExpiryOf, nextWorkOn } from './due.ts'
import type { Alias, KmsGrant, KmsKey } from './state.ts'

/** Indexes for lists and lookups. They are derived from the rest of the state. */
export type KmsIndexes = Readonly<{
  /** ARNs of keys by account and Region, in the order of their ids. */
  keysByScope: Index
  /** ARNs of keys by key store. */
  keysByStore: Index
  /** ARNs of the keys with scheduled tasks, in a single group, ordered by the date of the next task. */
  keysByDueDate: Index
  /** ARNs of the keys whose imported material will expire, in a single group. */
  expiringKeys: Index
  /** ARNs of multi-Region keys by account and key id, the oldest first. */
  relatedKeys: Index
  /** ARNs of aliases by account and Region, in the order of their names. */
  aliasesByScope: Index
  /** ARNs of aliases by the ARN of their key, in the order of their names. */
  aliasesByKey: Index
  /** Ids of grants by the ARN of their key and `granteeName`. */
  grantsByGrantee: Index
  /** Ids of grants by the ARN of their key and their name. */
  grantsByName: Index
  /** ARNs of keys by retiring principal, with the ids of the grants as sort keys. */
  grantsByRetirer: Index
}>

export const emptyIndexes = (): KmsIndexes => ({
  keysByScope: new Map(),
  keysByStore: new Map(),
  keysByDueDate: new Map(),
  expiringKeys: new Map(),
  relatedKeys: new Map(),
  aliasesByScope: new Map(),
  aliasesByKey: new Map(),
  grantsByGrantee: new Map(),
  grantsByName: new Map(),
  grantsByRetirer: new Map(),
})

/** EC2 identifies a host by its instance: `111122223333:aws:ec2-infrastructure:i-0123456789abcdef0`. */
const HOST = /^(\d{12}):(aws:[\w-]+):(.+)$/

/** The name of a grantee in the form that policies use. */
export const granteePrincipal = (grantee: string): string => grantee.replace(HOST, 'arn:aws:sts::$1:assumed-role/$2/$3')

/** The key of a grantee in the index. */
export const granteeName = (grantee: string): string => normalName(granteePrincipal(grantee))

export const keyEntries = (indexes: KmsIndexes, key: KmsKey): ReadonlyArray<IndexEntry> => {
  const { arn, account, keyId, backing, primaryRegion, createdAt } = key
  const entries: IndexEntry[] = [[indexes.keysByScope, scopeOf(key), arn, keyId]]
  if (backing !== undefined) entries.push([indexes.keysByStore, backing.storeId, arn])
  const due = nextWorkOn(key)
  if (due !== undefined) entries.push([indexes.keysByDueDate, '', arn, `${numberKey(Math.floor(due.at))} ${arn}`])
  if (due !== undefined && firstExpiryOf(key) !== undefined) entries.push([indexes.expiringKeys, '', arn])
  if (primaryRegion !== undefined) {
    entries.push([indexes.relatedKeys, `${account} ${keyId}`, arn, `${numberKey(createdAt)} ${arn}`])
  }
  return entries
}

export const aliasEntries = (indexes: KmsIndexes, alias: Alias): ReadonlyArray<IndexEntry> => [
  [indexes.aliasesByScope, scopeOf(alias), alias.aliasArn, alias.name],
  [indexes.aliasesByKey, alias.keyArn, alias.aliasArn, alias.name],
]

export const grantEntries = (indexes: KmsIndexes, grant: KmsGrant): ReadonlyArray<IndexEntry> => {
  const { keyArn, grantId, grantee, name, retiring } = grant
  const entries: IndexEntry[] = [[indexes.grantsByGrantee, `${keyArn} ${granteeName(grantee)}`, grantId]]
  if (name !== undefined) entries.push([indexes.grantsByName, `${keyArn} ${name}`, grantId])
  if (retiring !== undefined) entries.push([indexes.grantsByRetirer, retiring, keyArn, grantId])
  return entries
}
