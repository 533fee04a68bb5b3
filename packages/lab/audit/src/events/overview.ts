import * as E from 'fp-ts/lib/Either.js'
import { decodeControlFact } from '@hsmlab/domain/cluster'
import type { Logs } from '../logs/log-source.ts'
import type { TimeMove } from '../replay/moment.ts'
import { checksumOf } from './cursor.ts'
import { type RestoreSteps, restoreSteps } from './restore-steps.ts'

type Period = { fromMicros: number; toMicros: number }

/** The facts of the controller's log that the other logs need. `length` is that of the log, if it was running. */
export type Overview = Readonly<{
  length: number | undefined
  isComplete: boolean
  /** See `Cursor`. */
  origin: number
  moves: ReadonlyArray<TimeMove>
  /** The zone and the cluster of each HSM. */
  zones: ReadonlyMap<string, string>
  clusters: ReadonlyMap<string, string>
  departed: ReadonlySet<string>
  /** The periods in which more than one cluster existed, on the Region's clock. */
  overlaps: ReadonlyArray<Period>
  restores: RestoreSteps
}>

export const overviewOf = async ({ sources }: Logs): Promise<Overview> => {
  const source = sources.find(({ log }) => log === 'controller')
  const moves: TimeMove[] = []
  const [zones, clusters, departed] = [new Map<string, string>(), new Map<string, string>(), new Set<string>()]
  const overlaps: Period[] = []
  const restores = restoreSteps()
  let [isDecoded, clusterCount, origin] = [true, 0, 0]
  const addHsm = (hsmId: string, clusterId: string, zone = ''): void => {
    zones.set(hsmId, zone)
    clusters.set(hsmId, clusterId)
  }
  const read = await source?.read(undefined, (position, payload, _mac, record) => {
    if (position === 0) origin = checksumOf(payload, record)
    const fact = decodeControlFact(payload)
    if (E.isLeft(fact)) return (isDecoded = false)
    const { at: atMicros, event } = fact.right
    restores.watch(fact.right)
    if (event.type === 'TimeMoved') moves.push({ atMicros, aheadMicros: event.aheadMicros })
    if (event.type === 'HsmCreationStarted') addHsm(event.hsmId, event.clusterId, event.availabilityZone)
    if (event.type === 'HsmReplacementStarted') addHsm(event.replacementId, event.clusterId, zones.get(event.hsmId))
    if (event.type === 'HsmReplacementStarted' || event.type === 'HsmDeleted') departed.add(event.hsmId)
    if (event.type === 'ClusterCreationStarted' && ++clusterCount === 2)
      overlaps.push({ fromMicros: atMicros, toMicros: Infinity })
    if (event.type === 'ClusterDeleted' && --clusterCount === 1)
      Object.assign(overlaps.at(-1) ?? {}, { toMicros: atMicros })
    return true
  })
  const isComplete = isDecoded && (read === undefined || E.isRight(read))
  return { length: source?.length, isComplete, origin, moves, zones, clusters, departed, overlaps, restores }
}
