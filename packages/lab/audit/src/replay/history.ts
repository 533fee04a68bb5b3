import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, utf8Text } from '@hsmlab/base'
import { controllerFold } from '@hsmlab/controller'
import { LANE_SIZE } from '@hsmlab/domain'
import { cidrOf, type ControlPlane, hsmsOf, isClone, servingHsmIds, stateOf } from '@hsmlab/domain/cluster'
import { type HsmState, isLocked } from '@hsmlab/domain/hsm'
import type { FoldEnd, StateFold } from '@hsmlab/event-store'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type ListedService, serviceNamed } from '@hsmlab/region/services'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { type BrokenLog, withDepartures, withWitnesses } from './departures.ts'
import { foldLog, hsmFold } from './fold.ts'
import { hasRegionTime, momentOf, type HistoryPoint } from './history-point.ts'
import type { Moment } from './moment.ts'
import { type RemovedClones, removedClonesOf, shownClusters } from './restore-clones.ts'

const byText = (a: string, b: string): number => (a < b ? -1 : 1)

const usersOf = (state: HsmState) =>
  [...state.users.values()]
    .map((user) => ({ username: user.username, role: user.role, failures: user.failures, locked: isLocked(user) }))
    .sort((a, b) => byText(a.username, b.username))

const keysOf = ({ identity, keys }: HsmState) =>
  [...keys.values()]
    .sort((a, b) => a.handle - b.handle)
    .map(({ handle, generation, owner, fixed, mutable }) => ({
      handle,
      generation,
      owner,
      keyType: fixed.CKA_KEY_TYPE,
      keyClass: fixed.CKA_CLASS,
      /** Empty when it is not UTF-8. */
      label: utf8Text(fromBase64(mutable.CKA_LABEL)) ?? '',
      /** The key may leave the HSMs, wrapped in another one. */
      isExtractable: mutable.CKA_EXTRACTABLE,
      /** Whether this HSM created the key. The other HSMs hold replicas. */
      isMadeHere: Math.floor(handle / LANE_SIZE) === identity?.lane,
    }))

/** An HSM after `records` records of its log, without its sealed bytes. */
export const replayedHsm = (hsmId: string, records: number, state: HsmState) => ({
  hsmId,
  records,
  phase: state.phase,
  availabilityZone: state.identity?.availabilityZone,
  clusterId: state.identity?.clusterId,
  users: usersOf(state),
  keys: keysOf(state),
  deletedKeys: state.tombstones.size,
})
export type ReplayedHsm = ReturnType<typeof replayedHsm>

const replayedClusters = (plane: ControlPlane) =>
  shownClusters(plane).map((cluster) => ({
    clusterId: cluster.clusterId,
    state: stateOf(cluster),
    hsmType: cluster.hsmType,
    mode: cluster.mode,
    ...(isClone(cluster) && cluster.source && { restoringBackupId: cluster.source.backupId }),
    subnets: cluster.subnets.map((subnet) => ({
      subnetId: subnet.subnetId,
      availabilityZone: subnet.availabilityZone,
      cidr: cidrOf(subnet),
    })),
    hsms: hsmsOf(cluster).map(({ hsmId, state, place }) => ({
      hsmId,
      state,
      availabilityZone: place.availabilityZone,
      eniIp: place.eniIp,
    })),
    servingHsmIds: servingHsmIds(cluster),
    backups: cluster.backups.map(({ backupId, state, takenAt, hsmType }) => ({
      backupId,
      state,
      takenAtMicros: takenAt,
      hsmType,
    })),
  }))
export type ReplayedCluster = ReturnType<typeof replayedClusters>[number]

/** The state of each regional service after `records` records, by log name. A service is missing if its log was still empty. */
type ReplayedServices = {
  readonly [Service in ListedService as Service['name']]?: Readonly<{ records: number }> &
    ReturnType<Service['summary']>
}
export type ReplayedService<Name extends ListedService['name']> = NonNullable<ReplayedServices[Name]>

/** Clusters, HSMs and the Region's services at one point in history. A broken log does not affect the other logs. */
export type History = ReplayedServices &
  Readonly<{
    clusters: ReadonlyArray<ReplayedCluster>
    hsms: ReadonlyArray<ReplayedHsm>
    broken: ReadonlyArray<BrokenLog>
  }>

/** Receive the whole state of the controller and of each HSM. */
export type StateVisitors = Readonly<{
  plane?: (plane: ControlPlane) => void
  hsm?: (hsmId: string, state: HsmState) => void
}>

/** Replays one log after the other. Only one whole state is in memory at a time. */
export const replayAll = async (
  logs: Logs,
  endOf: (source: LogSource) => FoldEnd,
  visit: StateVisitors = {},
): Promise<History> => {
  const clusters: ReplayedCluster[] = []
  const hsms: ReplayedHsm[] = []
  const services: Record<string, object> = {}
  const broken: BrokenLog[] = []
  let clones: RemovedClones = new Map()
  for (const source of logs.sources) {
    const { log } = source
    /** If the log has no records yet, its owner did not exist at that time. */
    const replay = async <State, Event>(
      fold: StateFold<State, Event>,
      use: (state: State, records: number) => unknown,
    ) => {
      const folded = await foldLog(fold, source, endOf(source))
      if (E.isLeft(folded)) broken.push({ log, ...folded.left })
      else if (folded.right.length > 0) use(folded.right.state, folded.right.length)
    }
    const service = serviceNamed(log)
    if (service !== undefined)
      await replay(service, (state, records) => (services[log] = { records, ...service.summary(state) }))
    else if (log === 'controller')
      await replay(controllerFold, (plane) => {
        clusters.push(...replayedClusters(plane))
        clones = removedClonesOf(plane)
        visit.plane?.(plane)
      })
    else
      await replay(hsmFold, (state, records) => {
        hsms.push(replayedHsm(log, records, state))
        visit.hsm?.(log, state)
      })
  }
  return {
    clusters,
    hsms: hsms.filter(({ hsmId }) => !clones.has(hsmId)),
    ...services,
    broken: withWitnesses(logs, await withDepartures(logs, broken)),
  }
}

/** The log named in `place` is replayed up to that position. The other logs are replayed up to the time of that position. */
export const endAt =
  (place: HistoryPoint, { regionMicros, machineMicros }: Moment) =>
  ({ log }: LogSource): FoldEnd => {
    if (place._tag === 'position' && place.log === log) return { length: place.length }
    return { atMicros: hasRegionTime(log) ? regionMicros : machineMicros }
  }

/** Replays all logs up to `place`; without a place, to their ends. */
export const historyIn = async (logs: Logs, place?: HistoryPoint): AsyncResult<History> => {
  if (place === undefined) return E.right(await replayAll(logs, () => ({})))
  const moment = await momentOf(logs, place)
  return E.isLeft(moment) ? moment : E.right(await replayAll(logs, endAt(place, moment.right)))
}
