import { itemsIn, sortedMap, type SortedMap } from '@hsmlab/aws-kit'
import type { Base64 } from '@hsmlab/base'
import type { Tag } from '@hsmlab/domain/cluster'
import type { Attachment, ConnectionErrorCode, KmsEventOf, Material } from './events.ts'
import { emptyIndexes, type KmsIndexes } from './indexes.ts'

type CreationEvent = KmsEventOf<'KeyCreated'>

/** `rotatedAt` and `rotation` describe the rotation that made the material current. A key's first material has neither. */
export type KeptMaterial = Omit<Material, 'sealed'> &
  Readonly<{
    /** Missing for imported material that was deleted, has expired, or was not yet imported into this replica. */
    sealed?: Base64 | undefined
    rotatedAt?: number | undefined
    rotation?: 'AUTOMATIC' | 'ON_DEMAND' | undefined
  }>

export type LastUse = Readonly<{ operation: string; usedAt: number; requestId: string }>

/** Timestamps are in microseconds since 1970. */
export type KmsKey = Omit<CreationEvent, 'type' | 'materials'> &
  Readonly<{
    createdAt: number
    isEnabled: boolean
    tags: ReadonlyArray<Tag>
    /** Oldest first. The last material is used for encryption. */
    materials: ReadonlyArray<KeptMaterial>
    /** Imported material that becomes current at the next rotation. */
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
    /** The passwords of `kmsuser`, newest first. After an interrupted password change, the previous password may still be valid. */
    sealedPasswords: ReadonlyArray<Base64>
    /** Some HSMs of the ready-made cluster may still lack `kmsuser`. */
    isBeingSetUp?: true | undefined
    attachment?: Attachment | undefined
  }>

/** The state of KMS in all accounts and Regions. It is mutable: only one process applies events and holds its maps. */
export type KmsState = {
  readonly keys: Map<string, KmsKey>
  readonly aliases: Map<string, Alias>
  /** By key, then by grant. */
  readonly grants: Map<string, SortedMap<string, KmsGrant>>
  readonly stores: Map<string, KeyStore>
  readonly indexes: KmsIndexes
  /** The offset of the Region's time from the machine's clock. */
  aheadMicros: number
  /** The share of `aheadMicros` that does not count against STS sessions. */
  sparedMicros?: number
  /** Role sessions with a lower serial have expired. */
  roleSerialMin?: number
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

/** The aliases of a key, sorted by name. */
export const aliasesOf = ({ indexes, aliases }: KmsState, keyArn: string): ReadonlyArray<Alias> =>
  itemsIn(indexes.aliasesByKey, keyArn, aliases)

/** A multi-Region key in all its Regions. For a single-Region key, only the key itself. */
export const relatedKeys = (state: KmsState, key: KmsKey): ReadonlyArray<KmsKey> =>
  key.primaryRegion === undefined
    ? [key]
    : itemsIn(state.indexes.relatedKeys, `${key.account} ${key.keyId}`, state.keys)

export const isPrimary = ({ primaryRegion, region }: KmsKey): boolean => primaryRegion === region

export const isReplica = (key: KmsKey): boolean => key.primaryRegion !== undefined && !isPrimary(key)
