import { joinedTraffic, type ProxyTraffic } from '@hsmlab/protocol/local'
import type { ClusterClient } from './face.ts'

/** The traffic of several clients. Clusters of different settings may lead to the same HSM. */
export const trafficOfClients = (clients: ReadonlyArray<ClusterClient>): ProxyTraffic =>
  joinedTraffic(clients.map((client) => ({ hsms: client.connections(), programs: client.applications() })))
