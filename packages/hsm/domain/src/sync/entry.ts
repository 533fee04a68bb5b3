import * as t from 'io-ts'
import { type Base64, canonicalJson, equalBytes, fromBase64, toBase64, utf8Bytes } from '@hsmlab/base'
import { CertificateRecord } from '../certificate/certificate-record.ts'
import type { Username } from '../identifiers.ts'
import { KeyRecord, type VersionVector, type Shares, Tombstone } from '../key/key-record.ts'
import { withSeen } from './seen.ts'

/** The object stored for a handle: a key, a certificate, or the tombstone of either. */
export type KeyEntry = KeyRecord | CertificateRecord | Tombstone
/** Tombstone comes last in the union, because the other types have all of its members. */
export const KeyEntryCodec: t.Type<KeyEntry, unknown> = t.union([KeyRecord, CertificateRecord, Tombstone])
export type UnsignedEntry<Entry extends KeyEntry = KeyEntry> = Entry extends KeyEntry ? Omit<Entry, 'mac'> : never

/** HMAC-SHA-256 under one key: `hmacOf` of the lineage or of the peers. */
export type Hmac = (message: Uint8Array) => Uint8Array

export const isKey = (entry: KeyEntry): entry is KeyRecord => 'sealed' in entry
export const isCertificate = (entry: KeyEntry): entry is CertificateRecord => 'certificate' in entry
export const isTombstone = (entry: KeyEntry): entry is Tombstone => !isKey(entry) && !isCertificate(entry)

const MAC_CONTEXT = 'hsmlab key entry 1\n'

/**
 * The bytes that the MAC covers and that HSMs compare: a context string for domain separation, and the canonical JSON without the MAC. Two
 * HSMs have the same key if and only if these bytes are equal.
 */
export const entryBytes = (entry: UnsignedEntry): Uint8Array =>
  utf8Bytes(MAC_CONTEXT + canonicalJson({ ...entry, mac: undefined }))

export const entryMac = (hmac: Hmac, entry: UnsignedEntry): Base64 => toBase64(hmac(entryBytes(entry)))

/** `entry` with its MAC. */
export const signed = <Entry extends KeyEntry>(hmac: Hmac, entry: Omit<Entry, 'mac'>): Entry =>
  ({ ...entry, mac: entryMac(hmac, entry as UnsignedEntry) }) as Entry

/** Whether the entry's MAC is valid, which proves that its author has the masking key. */
export const macHolds = (hmac: Hmac, entry: KeyEntry): boolean =>
  equalBytes(fromBase64(entry.mac), hmac(entryBytes(entry)))

/** The record of a new key. No attribute has a stamp yet, and initial shares have the creation stamp. */
export const newKeyRecord = (
  hmac: Hmac,
  created: Omit<KeyRecord, 'stamps' | 'shares' | 'seen' | 'mac'>,
  shares: Shares = {},
): KeyRecord => {
  const seen = Object.values(shares).reduce<VersionVector>((soFar, { stamp }) => withSeen(soFar, stamp), {})
  return signed<KeyRecord>(hmac, { ...created, stamps: {}, shares, seen })
}

/** Users with whom the key is shared, sorted by name. */
export const sharedWith = ({ shares }: Pick<KeyRecord, 'shares'>): ReadonlyArray<Username> =>
  Object.keys(shares)
    .filter((username) => shares[username]?.shared === true)
    .sort()
    .map((username) => username as Username)
