import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { ControlPlane } from '@hsmlab/domain/cluster'
import type { HsmState } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { LogGap } from '../actions/action.ts'
import type { Logs } from '../logs/log-source.ts'
import { stoppingEarly } from '../logs/stopping-early.ts'
import { stateLogs, withAllLogs } from '../open/with-logs.ts'
import { clockGapsAt } from '../actions/clock-watch.ts'
import { type Disruptions, disruptionsAt } from '../replay/fault-history.ts'
import type { HistoryPoint } from '../replay/history-point.ts'
import { type History, replayAll } from '../replay/history.ts'
import { shownClusters } from '../replay/restore-clones.ts'
import { shareRecords } from '../timeline/shared-records.ts'
import { type ClusterContents, clusterContents } from './cluster-contents.ts'
import { hasContents, membersOf, unknownClusters } from './cluster-items.ts'
import { stopAt } from './diff.ts'

export type ReplayedInstance = Readonly<{
  /** The moment that was used, on the Region's clock. */
  atMicros: number
  history: History
  contents: ReadonlyArray<ClusterContents>
  /** The clusters whose contents are only in logs that cannot be read. They have no entry in `contents`. */
  unknown: ReadonlyArray<string>
}>

/** Without the controller's log, every HSM that has contents counts as a member of its cluster. */
const membersByCluster = (
  plane: ControlPlane | undefined,
  states: ReadonlyMap<string, HsmState>,
): ReadonlyMap<string, ReadonlyArray<HsmState>> => {
  if (plane !== undefined) return new Map(shownClusters(plane).map((each) => [each.clusterId, membersOf(each, states)]))
  const all = [...states.values()].filter(hasContents)
  const clusterOf = ({ identity }: HsmState): string => identity?.clusterId ?? ''
  return new Map(all.map(clusterOf).map((id) => [id, all.filter((state) => clusterOf(state) === id)]))
}

/** Like `stateAt`, on logs that are already open. */
export const stateIn = async (logs: Logs, place?: HistoryPoint): AsyncResult<ReplayedInstance> => {
  const stop = await stopAt(logs, place)
  if (E.isLeft(stop)) return stop
  const [states, share] = [new Map<string, HsmState>(), shareRecords()]
  let plane: ControlPlane | undefined
  const history = await replayAll(logs, stop.right.endOf, {
    plane: (state) => (plane = state),
    hsm: (hsmId, state) => {
      // Equal replicas become one object, so that 28 HSMs need little more memory than one.
      for (const record of state.keys.values()) state.keys.set(record.handle, share(record))
      states.set(hsmId, state)
    },
  })
  const unknown = plane === undefined || history.broken.length === 0 ? [] : unknownClusters(plane, states)
  const contents = [...membersByCluster(plane, states)]
    .filter(([clusterId]) => !unknown.includes(clusterId))
    .map(([clusterId, members]) => clusterContents(clusterId, members))
  return E.right({ atMicros: stop.right.micros, history, contents, unknown })
}

/** The state at `place`, by default now, with the merged contents of each cluster, and the faults and outages. Fails if `place` is not in the logs. */
export const stateAt = (
  instance: InstanceAddress,
  place?: HistoryPoint,
): AsyncResult<ReplayedInstance & Readonly<{ disruptions: Disruptions; gaps: ReadonlyArray<LogGap> }>> =>
  withAllLogs(instance, async (logs) => {
    const state = await stateIn(stateLogs(place === undefined ? logs : stoppingEarly(logs)), place)
    if (E.isLeft(state)) return state
    const atMicros = place && state.right.atMicros
    const [disruptions, gaps] = [await disruptionsAt(logs, atMicros), await clockGapsAt(logs, [atMicros])]
    return E.right({ ...state.right, disruptions, gaps })
  })
