import type {
  CallResult,
  EventsQuery,
  ClusterSummary,
  HistoryMethods,
  HostMethods,
  ParamsOf,
  ResultOf,
  ServiceApi,
  ServiceStatus,
} from '@hsmlab/operator-api'
import type { OutdatedVolume } from './diagnosis/container-hints.ts'

export type HsmSummary = ClusterSummary['hsms'][number]

/** Runs a query that reads all logs. `onGone` registers a function that cancels the query. */
export type HistoryReader = <Name extends keyof HistoryMethods>(
  method: Name,
  params: ParamsOf<HistoryMethods[Name]>,
  onGone: (stop: () => void) => void,
) => CallResult<ResultOf<HistoryMethods[Name]>>

/** Returns the JSON of a page of events. It stays text, because parsing it would delay the instance's calls. */
export type EventFeed = (query: EventsQuery) => CallResult<string>

/** Lists, invites and forgets the hosts of services that run as separate processes. */
export type Hosts = ServiceApi<HostMethods> &
  Readonly<{
    services: () => ReadonlyArray<ServiceStatus>
    forgotten: () => ReadonlyArray<string>
    outdatedVolumes: () => Promise<ReadonlyArray<OutdatedVolume>>
  }>
