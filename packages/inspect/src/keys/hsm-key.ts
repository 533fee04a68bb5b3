import type { KeyOrigin, KeyRecord, MutableAttributes } from '@hsmlab/domain/hsm'
import { type Base64, fromBase64, type Tagged, utf8Text } from '@hsmlab/event-sourcing'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { Reference } from './reference.ts'

export type HowMade = 'generate' | KeyOrigin['by']

/** `through`: the key that unwrapped it, or that it was derived or copied from. A session key has no `record`. */
export type Made = Tagged<'Made', { how: HowMade; through?: number; record?: KeyRecord }>

export type AttributeChange = Readonly<{
  name: keyof MutableAttributes
  from: string | boolean | undefined
  to: string | boolean | undefined
}>
export type ShareChange = Readonly<{ username: string; isShared: boolean }>

/** What a user did to a key. `record`: the key afterwards. */
export type HsmKeyEvent =
  | Made
  /** A session key became a token key. */
  | Tagged<'Kept', { record: KeyRecord }>
  | Tagged<'Replicated'>
  | Tagged<'Restored', { backupId: string }>
  | Tagged<'Changed', { changes: ReadonlyArray<AttributeChange>; record: KeyRecord }>
  | Tagged<'Shared', { shares: ReadonlyArray<ShareChange>; record: KeyRecord }>
  /** It left the HSM under another key. */
  | Tagged<'Wrapped', { under: number }>
  /** Another key left the HSM under this one. */
  | Tagged<'WrappedOther', { handle: number }>
  | Tagged<'Copied', { handle: number }>
  | Tagged<'Deleted'>
  | Tagged<'Zeroized'>

/** `atMicros`: the Region's time. `by`: who was logged in. `reference`: the HSM's audit record. */
export type HsmKeyStep<Event = HsmKeyEvent> = Readonly<{
  atMicros: number
  hsmId: string
  reference: Reference
  by: string | undefined
  event: Event
}>

/** A key of one cluster, also a deleted one or a session key. Each half of a pair is one. */
export type HsmKey = Readonly<{
  clusterId: string
  handle: number
  otherHalf: number | undefined
  /** The same in all clusters that have this key from one backup, or by replication. */
  identity: string
  /** How it came to be, maybe in another cluster. `undefined`: the log of that HSM cannot be read. */
  made: HsmKeyStep<Made> | undefined
  /** As it is now, or was last. `undefined`: a session key. */
  record: KeyRecord | undefined
  /** The HSMs of the cluster that have it. */
  holders: ReadonlyArray<string>
  deletedAtMicros: number | undefined
  /** Oldest first. What HSMs synchronize by themselves has no audit record, and no step. */
  steps: ReadonlyArray<HsmKeyStep>
}>

/** A handle as CloudHSM CLI prints it. */
export const handleText = (handle: number): string => `0x${handle.toString(16).padStart(16, '0')}`

export const hexOf = (bytes: Base64): string => bytesToHex(fromBase64(bytes))

/** A label as text, or in hexadecimal where it is not UTF-8. */
export const labelText = (label: Base64): string => utf8Text(fromBase64(label)) ?? `0x${hexOf(label)}`

/** Empty for a session key. */
export const labelOf = ({ record }: Pick<HsmKey, 'record'>): string =>
  record === undefined ? '' : labelText(record.mutable.CKA_LABEL)
