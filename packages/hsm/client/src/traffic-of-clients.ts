import { joinedTraffic, type ProxyTraffic } from '@hsmlab/operator-api'
import type { ClusterClient } from './api.ts'

/** Sums the traffic of several clients. Clients with different settings may connect to the same HSM. */
export const trafficOfClients = (clients: ReadonlyArray<ClusterClient>): ProxyTraffic =>
  joinedTraffic(clients.map((client) => ({ hsms: client.connections(), programs: client.applications() })))
