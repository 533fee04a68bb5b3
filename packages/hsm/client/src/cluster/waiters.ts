import type { Cluster } from '../state.ts'

/** Resolves at the next tick, or as soon as a link or a session has changed. */
const nextChange = (cluster: Cluster): Promise<void> => new Promise((resolve) => void cluster.waiters.push(resolve))

/** Wakes all waiting callers after a change. */
export const notifyWaiters = (cluster: Cluster): void => {
  const { waiters } = cluster
  cluster.waiters = []
  for (const wake of waiters) wake()
}

/** Waits until `holds` is true. Resolves to false if the deadline (monotonic milliseconds) passes or the client is closed first. */
export const waitUntil = async (cluster: Cluster, holds: () => boolean, deadline: number): Promise<boolean> => {
  while (!holds()) {
    if (cluster.closed || cluster.now >= deadline) return false
    await nextChange(cluster)
  }
  return true
}
