import { itemsIn, sortedMap, type SortedMap } from '@hsmlab/aws-kit'
import type { Tag } from '@hsmlab/domain/cluster'
import type { Base64 } from '@hsmlab/event-sourcing'
import type { Attachment, ConnectionErrorCode, KmsEventOf, Material } from './events.ts'
import { emptyIndexes, type KmsIndexes } from './indexes.ts'

type Created = KmsEventOf<'KeyCreated'>

/** `rotatedAt`, `rotation`: how the material became the current one; the first has none. */
export type KeptMaterial = Omit<Material, 'sealed'> &
  Readonly<{
    /** Missing: imported material that was deleted or has expired, or that a replica has not got yet. */
    sealed?: Base64 | undefined
    rotatedAt?: number | undefined
    rotation?: 'AUTOMATIC' | 'ON_DEMAND' | undefined
  }>

export type LastUse = Readonly<{ operation: string; usedAt: number; requestId: string }>

/** Moments are in microseconds since 1970. */
export type KmsKey = Omit<Created, 'type' | 'materials'> &
  Readonly<{
    createdAt: number
    isEnabled: boolean
    tags: ReadonlyArray<Tag>
    /** Oldest first. The last one that is not pending encrypts. */
    materials: ReadonlyArray<KeptMaterial>
    /** Imported for the next rotation. */
    pending?: KeptMaterial | undefined
    /** `at` is missing while a primary key waits for the deletion of its replicas. */
    deletion?: Readonly<{ days: number; at?: number }> | undefined
    rotation?: Readonly<{ days: number; nextAt: number }> | undefined
    isLost?: boolean | undefined
    lastUse?: LastUse | undefined
  }>

export type Alias = Omit<KmsEventOf<'AliasPointed'>, 'type'> & Readonly<{ createdAt: number; updatedAt: number }>
export type KmsGrant = Omit<KmsEventOf<'GrantCreated'>, 'type'> & Readonly<{ createdAt: number }>

export type ConnectionState = 'DISCONNECTED' | 'CONNECTING' | 'CONNECTED' | 'FAILED' | 'DISCONNECTING'
export type KeyStore = Omit<KmsEventOf<'KeyStoreCreated'>, 'type' | 'sealedPassword'> &
  Readonly<{
    createdAt: number
    connection: ConnectionState
    errorCode?: ConnectionErrorCode | undefined
    /** Of `kmsuser`. The newest first: a change that was cut short leaves the one before valid. */
    sealedPasswords: ReadonlyArray<Base64>
    attachment?: Attachment | undefined
  }>

/** The whole of KMS, in all accounts and Regions. One process folds it; nobody else holds its maps. */
export type KmsState = {
  readonly keys: Map<string, KmsKey>
  readonly aliases: Map<string, Alias>
  /** By key, then by grant. */
  readonly grants: Map<string, SortedMap<string, KmsGrant>>
  readonly stores: Map<string, KeyStore>
  readonly indexes: KmsIndexes
  /** The Region's time is so many microseconds ahead of the machine's clock. */
  aheadMicros: number
}

export const emptyState = (): KmsState => ({
  keys: new Map(),
  aliases: new Map(),
  grants: new Map(),
  stores: new Map(),
  indexes: emptyIndexes(),
  aheadMicros: 0,
})

export const grantsOf = (state: KmsState, keyArn: string): SortedMap<string, KmsGrant> =>
  state.grants.get(keyArn) ?? sortedMap()

/** In the order of their names. */
export const aliasesOf = ({ indexes, aliases }: KmsState, keyArn: string): ReadonlyArray<Alias> =>
  itemsIn(indexes.aliasesByKey, keyArn, aliases)

/** The same multi-Region key in all its Regions; of any other key, the key alone. */
export const relatedKeys = (state: KmsState, key: KmsKey): ReadonlyArray<KmsKey> =>
  key.primaryRegion === undefined
    ? [key]
    : itemsIn(state.indexes.relatedKeys, `${key.account} ${key.keyId}`, state.keys)

export const isPrimary = ({ primaryRegion, region }: KmsKey): boolean => primaryRegion === region

export const isReplica = (key: KmsKey): boolean => key.primaryRegion !== undefined && !isPrimary(key)
