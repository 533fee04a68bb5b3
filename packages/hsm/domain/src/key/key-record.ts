import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { KeyHandleCodec, StampCodec, UsernameCodec } from '../identifiers.ts'
import { FixedAttributes, MutableAttributes } from './attributes.ts'
import { namedRecord } from './named-record.ts'

/** The users other than the owner who may use the key. A revoked share stays in the record with its stamp. */
export const Shares = namedRecord(t.strict({ shared: t.boolean, stamp: StampCodec }))
export type Shares = t.TypeOf<typeof Shares>

/** The stamp of each mutable attribute's last change. An attribute that was never changed has none. */
export const Stamps = t.record(t.string, StampCodec)
export type Stamps = t.TypeOf<typeof Stamps>

/** A version vector: for each HSM, the stamp of its latest change that this replica includes. */
export const VersionVector = t.record(t.string, StampCodec)
export type VersionVector = t.TypeOf<typeof VersionVector>

/**
 * A key as HSMs replicate it. `sealed` is the masked object: the key bytes encrypted under the cluster's masking key, with `fixed`, the
 * handle, the generation and the masking key's id as associated data. The owner, shares and mutable attributes are stored beside it, with
 * their stamps. `mac` is an HMAC-SHA-256 under the masking key, over the canonical JSON of all other members.
 */
export const KeyRecord = t.strict({
  handle: KeyHandleCodec,
  generation: t.number,
  maskingKeyId: t.string,
  owner: UsernameCodec,
  fixed: FixedAttributes,
  sealed: Base64Codec,
  mutable: MutableAttributes,
  stamps: Stamps,
  shares: Shares,
  seen: VersionVector,
  mac: Base64Codec,
})
export type KeyRecord = t.TypeOf<typeof KeyRecord>

/** The marker of a deleted key. It wins over inserts of its own and older generations, and is never garbage-collected. */
export const Tombstone = t.strict({
  handle: KeyHandleCodec,
  generation: t.number,
  stamp: StampCodec,
  maskingKeyId: t.string,
  mac: Base64Codec,
})
export type Tombstone = t.TypeOf<typeof Tombstone>
