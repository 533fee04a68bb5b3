import { type Base64, fromBase64, type Tagged, utf8Text } from '@hsmlab/base'
import type { KeyEntry, KeyOrigin, KeyRecord, MutableAttributes } from '@hsmlab/domain/hsm'
import type { Reference } from './reference.ts'

export type CreationMethod = 'generate' | KeyOrigin['by']

/** `through` is the unwrapping key, or the key that this key was derived or copied from. A session key has no `record`, but may have the `isExposed` of its event. */
export type KeyCreation = Tagged<
  'Made',
  { how: CreationMethod; through?: number; record?: KeyRecord; isExposed?: true }
>

export type AttributeChange = Readonly<{
  name: keyof MutableAttributes
  from: string | boolean | undefined
  to: string | boolean | undefined
}>
export type ShareChange = Readonly<{ username: string; isShared: boolean }>

/** The state that a restore or a replication gave the cluster, and the last state that the key had there before. */
export type Arrival = Readonly<{ record: KeyRecord; before: KeyRecord | undefined }>

/** The state of a key in its cluster from this time on. `record` is `undefined` while the key is deleted or lost. */
export type KeyVersion = Readonly<{ atMicros: number; record: KeyRecord | undefined }>

/** A user's operation on a key. `record` is the key's state afterwards. */
export type HsmKeyEvent =
  | KeyCreation
  /** A session key became a token key. */
  | Tagged<'Kept', { record: KeyRecord }>
  | Tagged<'Replicated', Partial<Arrival>>
  | Tagged<'Restored', { backupId: string } & Partial<Arrival>>
  | Tagged<'Changed', { changes: ReadonlyArray<AttributeChange>; record: KeyRecord }>
  | Tagged<'Shared', { shares: ReadonlyArray<ShareChange>; record: KeyRecord }>
  /** The key was exported, wrapped under another key. */
  | Tagged<'Wrapped', { under: number }>
  /** Another key was exported, wrapped under this key. */
  | Tagged<'WrappedOther', { handle: number }>
  | Tagged<'Copied', { handle: number }>
  | Tagged<'Deleted'>
  /** The last HSM that held the key, in any cluster, was zeroized. */
  | Tagged<'Zeroized'>

/** `atMicros` is in the Region's time. `by` is the logged-in user, or `credentials` if hsmlab acted by itself. `reference` points to the HSM's audit record. */
export type HsmKeyStep<Event = HsmKeyEvent> = Readonly<{
  atMicros: number
  hsmId: string
  reference: Reference
  by: string | undefined
  credentials?: string | undefined
  event: Event
}>

/** A key of one cluster, including deleted keys and session keys. Each half of a pair is a separate `HsmKey`. */
export type HsmKey = Readonly<{
  clusterId: string
  handle: number
  otherHalf: number | undefined
  /** The same in all clusters that received this key from a backup or by replication. */
  identity: string
  /** The key's creation, possibly in another cluster. `undefined` if the creating HSM's log is unreadable. */
  made: HsmKeyStep<KeyCreation> | undefined
  /** The current or last state. `undefined` for a session key. */
  record: KeyRecord | undefined
  /** Oldest first. */
  versions: ReadonlyArray<KeyVersion>
  /** The changes of each HSM's own copy, in that HSM's order. An HSM without an entry has left or was zeroized. */
  replicas: ReadonlyArray<Readonly<{ atMicros: number; hsmId: string; entry?: KeyEntry | undefined }>>
  /** The users who have no share in `record`, but have one on an HSM of the cluster. */
  staleShares: ReadonlyArray<string>
  /** The HSMs of the cluster that hold the key. */
  holders: ReadonlyArray<string>
  deletedAtMicros: number | undefined
  /** Oldest first. Automatic synchronization between HSMs has no audit record, and so adds no step. */
  steps: ReadonlyArray<HsmKeyStep>
}>

/** The sealed bytes are no part of the identity: they change when a deleted key is replicated back. */
export const identityOfRecord = ({ maskingKeyId, handle, fixed }: KeyRecord): string =>
  `${maskingKeyId} ${handle} ${(fixed.CKA_MODULUS ?? fixed.CKA_EC_POINT ?? fixed.CKA_CHECK_VALUE ?? '').slice(0, 64)}`

export const changesOf = (
  { mutable: before }: KeyRecord,
  { mutable: after }: KeyRecord,
): ReadonlyArray<AttributeChange> =>
  (Object.keys({ ...before, ...after }) as ReadonlyArray<AttributeChange['name']>)
    .filter((name) => before[name] !== after[name])
    .map((name) => ({ name, from: before[name], to: after[name] }))

export const hexOf = (bytes: Base64): string => fromBase64(bytes).toHex()

/** A label as text, or in hexadecimal where it is not UTF-8. */
export const labelText = (label: Base64): string => utf8Text(fromBase64(label)) ?? `0x${hexOf(label)}`

/** Empty for a session key. */
export const labelOf = ({ record }: Pick<HsmKey, 'record'>): string =>
  record === undefined ? '' : labelText(record.mutable.CKA_LABEL)

/** The state of a token key at that time. `undefined` if the cluster did not have it. */
export const keyAt = ({ versions }: HsmKey, atMicros: number): KeyRecord | undefined =>
  versions.findLast((version) => version.atMicros <= atMicros)?.record
