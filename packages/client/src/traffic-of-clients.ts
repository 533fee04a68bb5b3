import type { HsmId } from '@hsmlab/domain'
import { addTraffic, type HsmTraffic, type ProgramTraffic, type ProxyTraffic } from '@hsmlab/protocol/local'
import type { ClusterClient } from './face.ts'

/** Programs of the same kind and user count as one. */
const programsOf = (clients: ReadonlyArray<ClusterClient>): ReadonlyArray<ProgramTraffic> => {
  const all = new Map<string, ProgramTraffic>()
  for (const { name, username, count, done, failed } of clients.flatMap((client) => client.applications())) {
    const key = `${name} ${username}`
    const known = all.get(key) ?? { name, count: 0, done: 0, failed: 0, ...(username !== undefined && { username }) }
    all.set(key, { ...known, count: known.count + count, done: known.done + done, failed: known.failed + failed })
  }
  return [...all.values()]
}

/** The traffic of several clients. Clusters of different settings may lead to the same HSM. */
export const trafficOfClients = (clients: ReadonlyArray<ClusterClient>): ProxyTraffic => {
  const all = new Map<HsmId, HsmTraffic>()
  for (const client of clients) {
    for (const { hsmId, traffic } of client.connections()) {
      const known = all.get(hsmId)
      all.set(hsmId, known === undefined ? traffic : addTraffic(known, traffic))
    }
  }
  return { hsms: [...all].map(([hsmId, traffic]) => ({ hsmId, traffic })), programs: programsOf(clients) }
}
