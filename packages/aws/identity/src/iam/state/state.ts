import type { Base64 } from '@hsmlab/base'
import type { Tag } from '@hsmlab/domain/cluster'
import type { IamEventOf, Kind } from './events.ts'

export type EntityName = Readonly<{ account: string; kind: Kind; name: string }>

export type InlinePolicy = Readonly<{ name: string; document: string }>
export type PolicyVersion = Readonly<{ number: number; document: string; createdAt: number }>
/** Keys of the IAM file have no `sealedSecret`. */
export type UserKey = Readonly<{ accessKeyId: string; sealedSecret?: Base64; isActive: boolean; createdAt: number }>

/** A role, user, group, managed policy or instance profile. Members that its kind does not have are empty. */
export type Entity = EntityName &
  Readonly<{
    path: string
    id: string
    createdAt: number
    tags: ReadonlyArray<Tag>
    description: string
    /** For roles, users and groups. `attached` and `boundary` are policy references, as in events. */
    inline: ReadonlyArray<InlinePolicy>
    attached: ReadonlyArray<string>
    boundary: string
    /** For roles only. */
    trustPolicy: string
    maxSessionSeconds: number
    /** For users only. */
    groups: ReadonlyArray<string>
    keys: ReadonlyArray<UserKey>
    /** For policies only, oldest version first. The number of a deleted version is not reused. */
    versions: ReadonlyArray<PolicyVersion>
    defaultVersion: number
    lastVersion: number
    /** For instance profiles only. */
    role: string
    /** Set if the IAM file defines the entity. Such entities are not part of the state. */
    isOfFile?: true
  }>

export type IamState = Readonly<{
  /** Keyed by `scopeKeyOf`, and then by the name in lower case, because names are case-insensitive. */
  entities: Map<string, Map<string, Entity>>
  /** The user of each access key. */
  owners: Map<string, EntityName>
}>

/** The start of the path of every service-linked role. */
export const LINKED_PATH = '/aws-service-role/'

export const emptyState = (): IamState => ({ entities: new Map(), owners: new Map() })

export const scopeKeyOf = ({ account, kind }: Omit<EntityName, 'name'>): string => `${account} ${kind}`

export const nameOf = ({ account, kind, name }: EntityName): EntityName => ({ account, kind, name })

export const isSameName = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase()

export type Creation = Omit<IamEventOf<'EntityCreated'>, 'type'>

export const newEntity = (creation: Creation): Entity => {
  const { kind, path, id, createdAt, tags, description, document, boundary, maxSessionSeconds } = creation
  const versions = kind === 'policy' ? [{ number: 1, document, createdAt }] : []
  return {
    ...nameOf(creation),
    path,
    id,
    createdAt,
    tags,
    description,
    inline: [],
    attached: [],
    boundary,
    trustPolicy: kind === 'role' ? document : '',
    maxSessionSeconds,
    groups: [],
    keys: [],
    versions,
    defaultVersion: versions.length,
    lastVersion: versions.length,
    role: '',
  }
}
