import { type SortedMap, sortedMap } from '@hsmlab/aws-kit'
import type { S3EventOf } from './events.ts'

export type ObjectVersion = Omit<S3EventOf<'ObjectStored'>, 'type' | 'bucket' | 'key' | 'uploadId'> &
  Readonly<{ at: number; isMarker?: never }>

export type DeleteMarker = Readonly<{ versionId?: string; at: number; isMarker: true }>

export type Version = ObjectVersion | DeleteMarker

/** Two or more versions of one object. A newer version has a lower rank. `ranks`: by version id. */
type History = Readonly<{ byRank: SortedMap<number, Version>; ranks: Map<string, number> }>

/** Most objects have a single version, which is stored without a `History` to save memory. */
export type Versions = Version | History

export const isHistory = (versions: Versions): versions is History => 'byRank' in versions

/** The id `null` belongs to the version that was written while versioning was off. */
const idOf = ({ versionId = 'null' }: Version): string => versionId

export const newestOf = (versions: Versions | undefined): Version | undefined =>
  versions !== undefined && isHistory(versions) ? versions.byRank.get(versions.byRank.minKey() ?? 0) : versions

export const versionIn = (versions: Versions | undefined, versionId = 'null'): Version | undefined => {
  if (versions === undefined) return undefined
  if (!isHistory(versions)) return idOf(versions) === versionId ? versions : undefined
  const rank = versions.ranks.get(versionId)
  return rank === undefined ? undefined : versions.byRank.get(rank)
}

/** The versions older than `versionId`, newest first. Yields all versions if that id does not exist. */
export function* versionsAfter(versions: Versions, versionId: string | undefined): Generator<Version> {
  if (!isHistory(versions)) {
    if (idOf(versions) !== versionId) yield versions
    return
  }
  const rank = versionId === undefined ? undefined : versions.ranks.get(versionId)
  yield* versions.byRank.values(rank === undefined ? undefined : rank + 1)
}

/** A copy of all versions, the newest first. */
export const versionsOf = (versions: Versions | undefined): ReadonlyArray<Version> => {
  if (versions === undefined) return []
  return isHistory(versions) ? versions.byRank.valuesArray() : [versions]
}

/** Removes a version. Like the next two functions, it changes a history in place and returns the value to store. */
export const withoutVersion = (versions: Versions | undefined, versionId = 'null'): Versions | undefined => {
  if (versions === undefined || !isHistory(versions)) return versionIn(versions, versionId) ? undefined : versions
  const rank = versions.ranks.get(versionId)
  if (rank !== undefined) versions.byRank.delete(rank)
  versions.ranks.delete(versionId)
  return versions.ranks.size > 1 ? versions : newestOf(versions)
}

/** Adds the newest version. It replaces a version with the same id, so there is at most one `null` version. */
export const withNewest = (versions: Versions | undefined, version: Version): Versions => {
  const older = withoutVersion(versions, version.versionId)
  if (older === undefined) return version
  const history = isHistory(older)
    ? older
    : { byRank: sortedMap<number, Version>([[0, older]]), ranks: new Map([[idOf(older), 0]]) }
  const rank = (history.byRank.minKey() ?? 0) - 1
  history.byRank.set(rank, version)
  history.ranks.set(idOf(version), rank)
  return history
}

/** Replaces the version with the same id, which must be there. */
export const withChanged = (versions: Versions, version: Version): Versions => {
  if (!isHistory(versions)) return version
  const rank = versions.ranks.get(idOf(version))
  if (rank !== undefined) versions.byRank.set(rank, version)
  return versions
}
