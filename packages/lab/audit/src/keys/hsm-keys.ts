import * as E from 'fp-ts/lib/Either.js'
import { AvailabilityZoneCodec, HsmIdCodec } from '@hsmlab/domain'
import { decodeHsmFact, type HsmFact, type KeyEntry } from '@hsmlab/domain/hsm'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { scanLog } from '../logs/scan-log.ts'
import { type BrokenLog, type Departure, departuresIn, isCurrent } from '../replay/departures.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { type Moment, momentAtMachineTime, type TimeMove } from '../replay/moment.ts'
import { type RemovedClones, removedClonesIn } from '../replay/restore-clones.ts'
import { type HsmKey, type HsmKeyStep, identityOfRecord, type KeyCreation } from './hsm-key.ts'
import { hsmFollower, type KeysByHandle, type Sightings } from './hsm-key-sightings.ts'
import { type KeyVersions, keyVersions, type ReplicaChange } from './key-versions.ts'

/** A period in which one HSM held a key. */
type Stay = { readonly hsmId: string; readonly fromMicros: number; toMicros: number }

type KeyDraft = {
  readonly clusterId: string
  readonly handle: number
  readonly steps: HsmKeyStep[]
  readonly holders: string[]
  readonly stays: Stay[]
  readonly changes: ReplicaChange[]
  /** By MAC, which covers all other members. Equal replicas become one object, which saves memory and merges. A session key has none. */
  entries: Map<string, KeyEntry> | undefined
  otherHalf?: number
}

const noteChange = (key: KeyDraft, { atMicros, hsmId, entry, step }: ReplicaChange): void => {
  const { changes } = key
  const entries = (key.entries ??= new Map<string, KeyEntry>())
  if (entry !== undefined && !entries.has(entry.mac)) entries.set(entry.mac, entry)
  // The changes of one HSM keep their order, even if a clock went back.
  const previous = changes.findLast((each) => each.hsmId !== hsmId || each.entry !== undefined)
  const micros = previous?.hsmId === hsmId ? Math.max(atMicros, previous.atMicros) : atMicros
  changes.push({ atMicros: micros, hsmId, entry: entry && entries.get(entry.mac), step })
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

const identityOf = ({ clusterId, handle, record }: KeyDraft & KeyVersions): string =>
  record === undefined ? `${clusterId} ${handle}` : identityOfRecord(record)

const isMade = (step: HsmKeyStep): step is HsmKeyStep<KeyCreation> => step.event._tag === 'Made'

/**
 * A key from a backup or a clone inherits the creation step of the original key. A zeroization is a step only if it removed the key from
 * the last HSM of all clusters, which is unknown while the log of an HSM in service is unreadable.
 */
const finished = (drafts: ReadonlyArray<KeyDraft>, hasAllHsms: boolean): ReadonlyArray<HsmKey> => {
  const gathered = drafts
    // A copy of each draft would be slow and large for thousands of session keys.
    .map((key) => Object.assign(key, keyVersions(key.changes, hasAllHsms)))
    // A backup also contains tombstones of keys that this cluster never held.
    .filter(({ record, steps }) => record !== undefined || steps.length > 0)
  const originals = new Map(gathered.filter(({ steps }) => steps.some(isMade)).map((key) => [identityOf(key), key]))
  const relatives = Map.groupBy(gathered, identityOf)
  return gathered.map((key) => {
    const { clusterId, handle, record, versions, holders, arrivals, steps } = key
    const identity = identityOf(key)
    const original = originals.get(identity)
    // A session key leaves no tombstone.
    const deletedAtMicros =
      record === undefined ? steps.find(({ event }) => event._tag === 'Deleted')?.atMicros : key.deletedAtMicros
    const isErasure = (step: HsmKeyStep): boolean =>
      hasAllHsms &&
      step.atMicros < (deletedAtMicros ?? Infinity) &&
      !(relatives.get(identity) ?? []).some(({ stays }) => isHeldElsewhere(stays, step))
    return {
      clusterId,
      handle,
      identity,
      record,
      versions,
      replicas: key.changes,
      staleShares: key.staleShares,
      otherHalf: original?.otherHalf,
      made: original?.steps.find(isMade),
      holders: holders.sort(),
      deletedAtMicros,
      steps: steps
        .filter((step) => step.event._tag !== 'Zeroized' || isErasure(step))
        .map((step) => (arrivals.has(step) ? { ...step, event: { ...step.event, ...arrivals.get(step) } } : step))
        .sort((a, b) => a.atMicros - b.atMicros),
    }
  })
}

export type HsmKeys = Readonly<{
  keys: ReadonlyArray<HsmKey>
  clusterOf: ReadonlyMap<string, string>
  removedClones: RemovedClones
  departures: ReadonlyMap<string, Departure>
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
    const key: KeyDraft = { clusterId, handle, steps: [], holders: [], stays: [], changes: [], entries: undefined }
    byCluster.set(clusterId, (byCluster.get(clusterId) ?? new Map<number, KeyDraft>()).set(handle, key))
    keys.push(key)
    return key
  }
  const dropEntries = (clusterId: string, hsmId: string, atMicros: number): void => {
    for (const key of byCluster.get(clusterId)?.values() ?? [])
      if (key.changes.at(-1)?.hsmId === hsmId) noteChange(key, { atMicros, hsmId })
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
      const tombstone = happened.type === 'KeyDeleted' ? happened.tombstone : undefined
      if (happened.type === 'HsmZeroized') dropEntries(clusterId, hsmId, atMicros)
      for (const { handle, event, record, otherHalf, isDeleted = false } of sightings) {
        const key = keyAt(clusterId, handle)
        if (otherHalf !== undefined) key.otherHalf = otherHalf
        if (record !== undefined || isDeleted || event?._tag === 'Zeroized')
          noteStay(key, hsmId, record !== undefined, atMicros)
        const step =
          event === undefined || reference === undefined
            ? undefined
            : { atMicros, hsmId, reference, by, ...(credentials !== undefined && { credentials }), event }
        if (step !== undefined) key.steps.push(step)
        const entry = record ?? tombstone
        if (entry !== undefined) noteChange(key, { atMicros, hsmId, entry, step })
      }
    })
    clusterOf.set(hsmId, hsm.clusterId())
    if (problem !== false) broken.push({ log: hsmId, ...problem, ...(departure && { departure }) })
    if (hasLeft) dropEntries(hsm.clusterId(), hsmId, departure.atMicros)
    for (const handle of hsm.held()) {
      const key = keyAt(hsm.clusterId(), handle)
      if (hasLeft) noteStay(key, hsmId, false, departure.atMicros)
      else key.holders.push(hsmId)
    }
  }
  const hasAllHsms = !broken.some(isCurrent) && logs.sources.every(({ log }) => !AvailabilityZoneCodec.is(log))
  const removedClones = departures.size === 0 ? new Map() : await removedClonesIn(logs, end?.regionMicros)
  // The first copy of a key gives it its name.
  keys.sort((a, b) => Number(removedClones.has(a.clusterId)) - Number(removedClones.has(b.clusterId)))
  return { keys: finished(keys, hasAllHsms), clusterOf, removedClones, departures, backedUp, broken }
}
