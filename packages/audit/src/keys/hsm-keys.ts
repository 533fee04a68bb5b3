import * as E from 'fp-ts/lib/Either.js'
import { AvailabilityZoneCodec, HsmIdCodec } from '@hsmlab/domain'
import { decodeHsmFact, type HsmFact, type KeyRecord, latestStamp } from '@hsmlab/domain/hsm'
import { groupBy } from '../group-by.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { scanLog } from '../logs/scan-log.ts'
import { type BrokenLog, departuresIn, isCurrent } from '../replay/departures.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { type Moment, momentAtMachineTime, type TimeMove } from '../replay/moment.ts'
import { type HsmKey, type HsmKeyStep, identityOfRecord, type KeyCreation } from './hsm-key.ts'
import { hsmFollower, type KeysByHandle, type Sighting, type Sightings } from './hsm-key-sightings.ts'

/** A period in which one HSM held a key. */
type Stay = { readonly hsmId: string; readonly fromMicros: number; toMicros: number }

type KeyDraft = {
  readonly clusterId: string
  readonly handle: number
  readonly steps: HsmKeyStep[]
  readonly holders: string[]
  readonly stays: Stay[]
  otherHalf?: number
  record?: KeyRecord
  /** The first deletion of each generation. An HSM that was offline records the same deletion later. */
  deleted?: Readonly<{ atMicros: number; generation: number }>
  /** An HSM that is still in the cluster has the deletion, and will pass it on. Otherwise an older backup can undo it. */
  hasTombstone?: true
}

const isNewer = (record: KeyRecord, than: KeyRecord | undefined): boolean =>
  than === undefined ||
  record.generation > than.generation ||
  (record.generation === than.generation && (latestStamp(record) ?? '') >= (latestStamp(than) ?? ''))

const note = (key: KeyDraft, { record, otherHalf, isDeleted }: Sighting, atMicros: number, generation: number) => {
  if (otherHalf !== undefined) key.otherHalf = otherHalf
  if (record !== undefined && isNewer(record, key.record)) key.record = record
  if (isDeleted !== true) return
  const { deleted = { atMicros: Infinity, generation } } = key
  if (generation > deleted.generation || (generation === deleted.generation && atMicros < deleted.atMicros)) {
    key.deleted = { atMicros, generation }
  }
}

const noteStay = ({ stays }: KeyDraft, hsmId: string, isHeld: boolean, atMicros: number): void => {
  const open = stays.find((stay) => stay.hsmId === hsmId && stay.toMicros === Infinity)
  if (isHeld && open === undefined) stays.push({ hsmId, fromMicros: atMicros, toMicros: Infinity })
  if (!isHeld && open !== undefined) open.toMicros = atMicros
}

/** Whether another HSM still held the key after this step. Of two HSMs that lose it at once, the greater id counts as the later. */
const isHeldElsewhere = (stays: ReadonlyArray<Stay>, { atMicros, hsmId }: HsmKeyStep): boolean =>
  stays.some(
    (stay) =>
      stay.fromMicros <= atMicros && (stay.toMicros > atMicros || (stay.toMicros === atMicros && stay.hsmId > hsmId)),
  )

const identityOf = ({ clusterId, handle, record }: KeyDraft): string =>
  record === undefined ? `${clusterId} ${handle}` : identityOfRecord(record)

const isMade = (step: HsmKeyStep): step is HsmKeyStep<KeyCreation> => step.event._tag === 'Made'

/**
 * A key from a backup or a clone inherits the creation step of the original key. A zeroization is a step only if it removed the key from
 * the last HSM of all clusters, which is unknown while the log of an HSM in service is unreadable.
 */
const finished = (gathered: ReadonlyArray<KeyDraft>, hasAllHsms: boolean): ReadonlyArray<HsmKey> => {
  const originals = new Map(gathered.filter(({ steps }) => steps.some(isMade)).map((key) => [identityOf(key), key]))
  const relatives = groupBy(gathered, identityOf)
  return gathered.map((key) => {
    const { clusterId, handle, record, holders, deleted, steps } = key
    const identity = identityOf(key)
    const original = originals.get(identity)
    const hasReturned = hasAllHsms && holders.length > 0 && key.hasTombstone !== true
    const isDeleted = !hasReturned && deleted !== undefined && deleted.generation >= (record?.generation ?? 0)
    const isErasure = (step: HsmKeyStep): boolean =>
      hasAllHsms &&
      !(isDeleted && deleted.atMicros <= step.atMicros) &&
      !(relatives.get(identity) ?? []).some(({ stays }) => isHeldElsewhere(stays, step))
    return {
      clusterId,
      handle,
      identity,
      record,
      otherHalf: original?.otherHalf,
      made: original?.steps.find(isMade),
      holders: holders.sort(),
      deletedAtMicros: isDeleted ? deleted.atMicros : undefined,
      steps: steps
        .filter((step) => step.event._tag !== 'Zeroized' || isErasure(step))
        .sort((a, b) => a.atMicros - b.atMicros),
    }
  })
}

export type HsmKeys = Readonly<{
  keys: ReadonlyArray<HsmKey>
  clusterOf: ReadonlyMap<string, string>
  /** The keys in each backup, by its id. */
  backedUp: ReadonlyMap<string, KeysByHandle>
  broken: ReadonlyArray<BrokenLog>
}>

/** Receives each fact of each HSM, with its audit record and its time on the Region's clock. */
export type WatchHsms = (
  hsmId: string,
  fact: HsmFact,
  ref: Readonly<{
    atMicros: number
    reference: string | undefined
    by: string | undefined
    credentials?: string | undefined
  }>,
) => void

type FollowedFact = Readonly<{ fact: HsmFact; clusterId: string; effect: Sightings }>

/** Visits the facts of one HSM with their effects on keys. They are collected first only if a bookmark is to keep them. */
const followHsm = async (source: LogSource, end: Moment | undefined, visit: (followed: FollowedFact) => void) => {
  let unreadable: number | undefined
  const { state, read } = await scanLog(source, {
    id: followHsm,
    start: () => ({ hsm: hsmFollower(source.log), facts: [] as FollowedFact[] }),
    copy: ({ hsm, facts }) => ({ hsm: hsm.copy(), facts: [...facts] }),
    step: ({ hsm, facts }, position, payload) => {
      const fact = decodeHsmFact(payload)
      if (E.isLeft(fact)) unreadable = position
      if (E.isLeft(fact) || fact.right.at > (end?.machineMicros ?? Infinity)) return false
      const followed = { fact: fact.right, effect: hsm.follow(fact.right), clusterId: hsm.clusterId() }
      if (source.bookmarks === undefined) visit(followed)
      else facts.push(followed)
      return true
    },
  })
  for (const followed of state.facts) visit(followed)
  const problem = E.isLeft(read) ? read.left : unreadable !== undefined && unreadableRecord(source.log, unreadable)
  return { hsm: state.hsm, problem }
}

/** Every key that any HSM has held, up to `end`. A damaged log is read up to the damage and listed in `broken`. */
export const hsmKeysIn = async (
  logs: Logs,
  moves: ReadonlyArray<TimeMove>,
  end?: Moment,
  watch?: WatchHsms,
): Promise<HsmKeys> => {
  const keys: KeyDraft[] = []
  const byCluster = new Map<string, Map<number, KeyDraft>>()
  const keyAt = (clusterId: string, handle: number): KeyDraft => {
    const known = byCluster.get(clusterId)?.get(handle)
    if (known !== undefined) return known
    const key: KeyDraft = { clusterId, handle, steps: [], holders: [], stays: [] }
    byCluster.set(clusterId, (byCluster.get(clusterId) ?? new Map<number, KeyDraft>()).set(handle, key))
    keys.push(key)
    return key
  }
  const departures = await departuresIn(logs)
  const broken: BrokenLog[] = []
  const clusterOf = new Map<string, string>()
  const backedUp = new Map<string, KeysByHandle>()
  for (const source of logs.sources) {
    const hsmId = source.log
    if (!HsmIdCodec.is(hsmId)) continue
    const departure = departures.get(hsmId)
    const hasLeft = departure !== undefined && departure.atMicros <= (end?.regionMicros ?? Infinity)
    const { hsm, problem } = await followHsm(source, end, ({ fact, clusterId, effect }) => {
      const { sightings, reference, by, credentials, backup } = effect
      if (backup !== undefined) backedUp.set(backup.backupId, backup.keys)
      const { at, event: happened } = fact
      const atMicros = momentAtMachineTime(moves, at).regionMicros
      watch?.(hsmId, fact, { atMicros, reference, by, credentials })
      const generation = happened.type === 'KeyDeleted' ? happened.tombstone.generation : 0
      for (const sighting of sightings) {
        const key = keyAt(clusterId, sighting.handle)
        note(key, sighting, atMicros, generation)
        const { event, record, isDeleted = false } = sighting
        if (isDeleted && !hasLeft) key.hasTombstone = true
        if (record !== undefined || isDeleted || event?._tag === 'Zeroized')
          noteStay(key, hsmId, record !== undefined, atMicros)
        if (event !== undefined && reference !== undefined)
          key.steps.push({ atMicros, hsmId, reference, by, ...(credentials !== undefined && { credentials }), event })
      }
    })
    clusterOf.set(hsmId, hsm.clusterId())
    if (problem !== false) broken.push({ log: hsmId, ...problem, ...(departure && { departure }) })
    for (const handle of hsm.held()) {
      const key = keyAt(hsm.clusterId(), handle)
      if (hasLeft) noteStay(key, hsmId, false, departure.atMicros)
      else key.holders.push(hsmId)
    }
  }
  // A backup also contains tombstones of keys that this cluster never held.
  const known = keys.filter(({ record, steps }) => record !== undefined || steps.length > 0)
  const hasAllHsms = !broken.some(isCurrent) && logs.sources.every(({ log }) => !AvailabilityZoneCodec.is(log))
  return { keys: finished(known, hasAllHsms), clusterOf, backedUp, broken }
}
