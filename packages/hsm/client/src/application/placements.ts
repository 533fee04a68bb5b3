import { isReachable } from '../cluster/reach.ts'
import { AVAILABILITY_HOLDERS, PLACEMENTS_MAX, REFRESH_MILLIS } from '../limits.ts'
import type { ApplicationState, Deletion, Link, Placement } from '../state.ts'

/** True if at least two reachable HSMs have the key ("Key availability"). */
export const isAvailable = ({ holders }: Placement): boolean => {
  let count = 0
  for (const holder of holders) if (isReachable(holder)) count += 1
  return count >= AVAILABILITY_HOLDERS
}

const evictOldest = (cache: Map<number, unknown> | Set<number>): void => {
  if (cache.size <= PLACEMENTS_MAX) return
  const [oldest] = cache.keys()
  if (oldest !== undefined) cache.delete(oldest)
}

/**
 * True if the application may use the key. CloudHSM's SDK checks the availability of a key once in each process, so a key that has passed
 * stays usable when HSMs are lost.
 */
export const passesCheck = (application: ApplicationState, handle: number, placement: Placement): boolean => {
  const { keyAvailabilityCheck, checkedKeys } = application
  if (!keyAvailabilityCheck || checkedKeys.has(handle)) return true
  if (!isAvailable(placement)) return false
  evictOldest(checkedKeys.add(handle))
  return true
}

/** Caches which HSMs have a key. The oldest entry is evicted when the cache is full. */
export const setHolders = (application: ApplicationState, handle: number, holders: ReadonlyArray<Link>): void => {
  const { placements, deletedKeys, cluster } = application
  placements.delete(handle)
  if (holders.length === 0 || deletedKeys.has(handle)) return
  // After a reset, a token key can have the handle of a lost session key.
  application.sessionKeys.delete(handle)
  const placement = { holders, refreshAt: cluster.now + REFRESH_MILLIS }
  evictOldest(placements.set(handle, placement))
  passesCheck(application, handle, placement)
}

export const addHolder = (application: ApplicationState, handle: number, holder: Link): void => {
  const holders = application.placements.get(handle)?.holders ?? []
  if (!holders.includes(holder)) setHolders(application, handle, [...holders, holder])
}

export const removeHolder = (application: ApplicationState, handle: number, holder: Link): void => {
  const known = application.placements.get(handle)
  if (known === undefined) return
  known.holders = known.holders.filter((other) => other !== holder)
  if (known.holders.length === 0) application.placements.delete(handle)
}

/** Removes a key from the application's caches, so that its next use needs a look-up and a new availability check. */
export const forgetKey = ({ placements, checkedKeys }: ApplicationState, handle: number): void => {
  placements.delete(handle)
  checkedKeys.delete(handle)
}

/** Records that the application has deleted a key on `first`. An HSM that was offline may still have the key. */
export const noteDeletion = (application: ApplicationState, handle: number, first: Link): void => {
  const { now, links } = application.cluster
  const deletion = { at: now, members: links, confirmedBy: new Set([first]) }
  application.needs?.deletedKey(application.cluster.clusterId, handle)
  forgetKey(application, handle)
  evictOldest(application.deletedKeys.set(handle, deletion))
}

/** True if the HSMs that confirmed the deletion have left the cluster, and an HSM that missed it remains. */
const isStranded = ({ members, confirmedBy }: Deletion): boolean => {
  const remaining = members.filter(({ closed }) => !closed)
  return remaining.length > 0 && !remaining.some((link) => confirmedBy.has(link))
}

/**
 * True if the application has deleted this key, which `holders` HSMs reported to a query that began at `askedAt`. If a query after the
 * deletion finds the key on every HSM, `key replicate` has restored it, unless the tombstone may not have reached these HSMs yet.
 */
export const staysDeleted = (
  application: ApplicationState,
  handle: number,
  holders: number,
  askedAt: number,
): boolean => {
  const { deletedKeys, hsmSessions } = application
  const deletion = deletedKeys.get(handle)
  if (deletion === undefined) return false
  if (askedAt <= deletion.at || holders < hsmSessions.length || isStranded(deletion)) return true
  deletedKeys.delete(handle)
  return false
}

/** Removes an HSM that has left the cluster from all cached placements. */
export const forgetLink = (application: ApplicationState, link: Link): void => {
  for (const [handle, { holders }] of application.placements) {
    if (holders.includes(link)) removeHolder(application, handle, link)
  }
}
