import type { ConnectedApplication } from '../face.ts'
import type { CallCount, Cluster } from '../state.ts'

/** Above this number, the counts of programs that have all ended are forgotten. */
const COUNTS_MAX = 256

/** The count that programs of one kind and user share. It outlives them: many make one call and end. */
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

/** Programs that are connected, or have made a call. */
export const countedApplications = ({ callCounts, applications }: Cluster): ReadonlyArray<ConnectedApplication> => {
  const connected = new Map<CallCount, number>()
  for (const { calls } of applications) connected.set(calls, (connected.get(calls) ?? 0) + 1)
  return [...callCounts.values()]
    .map((calls) => ({ ...calls, count: connected.get(calls) ?? 0 }))
    .filter(({ count, done, failed }) => count + done + failed > 0)
}
