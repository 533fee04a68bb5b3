import type { Stamp } from '../identifiers.ts'
import type { VersionVector } from '../key/key-record.ts'
import { laterStamp, readStamp } from './stamp.ts'

/** Whether the version vector `seen` includes the change with this stamp. The changes of one HSM are totally ordered. */
export const knew = (seen: VersionVector, stamp: Stamp): boolean => {
  const latest = seen[readStamp(stamp).hsmId]
  return latest !== undefined && latest >= stamp
}

/** Adds the change with `stamp` to the version vector. */
export const withSeen = (seen: VersionVector, stamp: Stamp): VersionVector =>
  knew(seen, stamp) ? seen : { ...seen, [readStamp(stamp).hsmId]: stamp }

/** Merges two version vectors. */
export const joinSeen = (mine: VersionVector, theirs: VersionVector): VersionVector => {
  const joined: Record<string, Stamp> = { ...mine }
  for (const hsmId in theirs) {
    const later = laterStamp(joined[hsmId], theirs[hsmId])
    if (later !== undefined) joined[hsmId] = later
  }
  return joined
}
