import type { ConnectedApplication } from '../api.ts'
import type { CallCount, Cluster } from '../state.ts'

/** Above this number of counters, those without a connected program are dropped. */
const COUNTS_MAX = 256

/** Returns the counter shared by programs of one kind and user. It outlives the programs, because many exit after one call. */
export const callCountOf = ({ callCounts, applications }: Cluster, name: string, username?: string): CallCount => {
  const key = `${name} ${username ?? ''}`
  const known = callCounts.get(key)
  if (known !== undefined) return known
  if (callCounts.size >= COUNTS_MAX) {
    const used = new Set([...applications].map(({ calls }) => calls))
    for (const [other, count] of callCounts) if (!used.has(count)) callCounts.delete(other)
  }
  const count = { name, ...(username !== undefined && { username }), done: 0, failed: 0 }
  callCounts.set(key, count)
  return count
}

/** Lists the programs that are connected or have made a call. */
export const countedApplications = ({ callCounts, applications }: Cluster): ReadonlyArray<ConnectedApplication> => {
  const connected = new Map<CallCount, number>()
  for (const { calls } of applications) connected.set(calls, (connected.get(calls) ?? 0) + 1)
  return [...callCounts.values()]
    .map((calls) => ({ ...calls, count: connected.get(calls) ?? 0 }))
    .filter(({ count, done, failed }) => count + done + failed > 0)
}
