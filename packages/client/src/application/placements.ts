import { isReachable } from '../cluster/reach.ts'
import { AVAILABILITY_HOLDERS, PLACEMENTS_MAX } from '../limits.ts'
import type { ApplicationState, Cluster, Link, Placement } from '../state.ts'

/** True if at least two reachable HSMs have the key ("Key availability"). */
export const isAvailable = ({ holders }: Placement): boolean => {
  let count = 0
  for (const holder of holders) if (isReachable(holder)) count += 1
  return count >= AVAILABILITY_HOLDERS
}

/** Caches which HSMs have a key. The oldest entry is evicted when the cache is full. */
export const setHolders = (application: ApplicationState, handle: number, holders: ReadonlyArray<Link>): void => {
  const { placements, cluster } = application
  placements.delete(handle)
  if (holders.length === 0 || cluster.deleted.has(handle)) return
  placements.set(handle, { holders })
  if (placements.size <= PLACEMENTS_MAX) return
  for (const oldest of placements.keys()) {
    placements.delete(oldest)
    return
  }
}

export const addHolder = (application: ApplicationState, handle: number, holder: Link): void => {
  const known = application.placements.get(handle)
  if (known === undefined) setHolders(application, handle, [holder])
  else if (!known.holders.includes(holder)) known.holders = [...known.holders, holder]
}

export const removeHolder = (application: ApplicationState, handle: number, holder: Link): void => {
  const known = application.placements.get(handle)
  if (known === undefined) return
  known.holders = known.holders.filter((other) => other !== holder)
  if (known.holders.length === 0) application.placements.delete(handle)
}

/** Removes a deleted key from the caches of all applications. An HSM that was offline may still have the key. */
export const forgetKey = ({ applications, deleted }: Cluster, handle: number): void => {
  for (const { placements } of applications) placements.delete(handle)
  deleted.add(handle)
  const [oldest] = deleted
  if (deleted.size > PLACEMENTS_MAX && oldest !== undefined) deleted.delete(oldest)
}

/** Removes an HSM that has left the cluster from all cached placements. */
export const forgetLink = (application: ApplicationState, link: Link): void => {
  for (const [handle, { holders }] of application.placements) {
    if (holders.includes(link)) removeHolder(application, handle, link)
  }
}
