import type { Stamp, Username } from '../identifiers.ts'
import type { MutableAttributes } from '../key/attributes.ts'
import type { KeyRecord, Tombstone } from '../key/key-record.ts'
import { type Hmac, signed } from './entry.ts'
import { withSeen } from './seen.ts'
import { laterStamp } from './stamp.ts'

/** Returns `record` with new attribute values, all stamped with `stamp`. */
export const changeAttributes = (
  hmac: Hmac,
  record: KeyRecord,
  values: Partial<MutableAttributes>,
  stamp: Stamp,
): KeyRecord => {
  const stamps = { ...record.stamps }
  for (const name in values) stamps[name] = stamp
  const mutable = { ...record.mutable, ...values }
  return signed<KeyRecord>(hmac, { ...record, mutable, stamps, seen: withSeen(record.seen, stamp) })
}

/** Returns `record` shared with or unshared from `username`. */
export const changeShare = (
  hmac: Hmac,
  record: KeyRecord,
  username: Username,
  shared: boolean,
  stamp: Stamp,
): KeyRecord =>
  signed<KeyRecord>(hmac, {
    ...record,
    shares: { ...record.shares, [username]: { shared, stamp } },
    seen: withSeen(record.seen, stamp),
  })

/** The tombstone that replaces a deleted key. */
export const tombstoneOf = (hmac: Hmac, { handle, generation, maskingKeyId }: KeyRecord, stamp: Stamp): Tombstone =>
  signed<Tombstone>(hmac, { handle, generation, stamp, maskingKeyId })

/** The highest stamp in a record. The next change must have a higher one. */
export const latestStamp = ({ stamps, shares, seen }: KeyRecord): Stamp | undefined => {
  let latest: Stamp | undefined
  for (const name in stamps) latest = laterStamp(latest, stamps[name])
  for (const username in shares) latest = laterStamp(latest, shares[username]?.stamp)
  for (const hsmId in seen) latest = laterStamp(latest, seen[hsmId])
  return latest
}
