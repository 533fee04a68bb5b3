import { entriesIn, type HsmEvent, type HsmFact, isKey, isTombstone, type KeyEntry } from '@hsmlab/domain/hsm'
import { type HsmId, LANE_SIZE } from '@hsmlab/domain'
import { isWellFormed } from '@hsmlab/event-store'
import { type Cluster, placementsOf } from '../cluster/cluster.ts'
import type { SeededDisk } from '../disk/seeded-disk.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { deletesHsm, losesStorage, type Plan } from '../history/steps.ts'
import type { Violation } from './violation.ts'

/** The log of one HSM. */
export type HsmLogFacts = Readonly<{ hsmId: HsmId; facts: ReadonlyArray<HsmFact> }>

const NEEDED = 2
const NEEDED_WAIVED = 1

const makes = (event: HsmEvent, handle: number): boolean =>
  entriesIn(event).some((entry) => !isTombstone(entry) && entry.handle === handle)

const deletes = (event: HsmEvent, handle: number): boolean =>
  (event.type === 'KeyDeleted' || event.type === 'CertificateDeleted') && event.tombstone.handle === handle

/** The handles that an acknowledged step created or deleted, and the events that prove it. */
const changeOf = ({ step: { id, operation } }: WorkRecord, { keys }: Journal) => {
  const isDeletion = operation.type === 'delete'
  const views = keys.get(isDeletion ? operation.key : id)?.views ?? []
  return { handles: views.map(({ handle }) => handle), isSeenIn: isDeletion ? deletes : makes }
}

/**
 * P1 and P2: each acknowledged change was on the disks of as many HSMs as the availability check requires. HSMs that later lost their
 * storage or were deleted are not counted.
 */
export const checkDurability = (
  plan: Plan,
  journal: Journal,
  logs: ReadonlyArray<HsmLogFacts>,
): ReadonlyArray<Violation> => {
  if (losesStorage(plan) || deletesHsm(plan)) return []
  return journal.records.flatMap((record): ReadonlyArray<Violation> => {
    const { step, outcome, durableHeads } = record
    if (outcome._tag !== 'ok' || durableHeads === undefined) return []
    const needed = plan.waived && step.program === 'app-2' ? NEEDED_WAIVED : NEEDED
    const { handles, isSeenIn } = changeOf(record, journal)
    return handles.flatMap((handle): ReadonlyArray<Violation> => {
      const holders = logs.filter(({ hsmId, facts }) => {
        const position = facts.findIndex(({ event }) => isSeenIn(event, handle))
        return position >= 0 && position < (durableHeads.get(hsmId) ?? Infinity)
      })
      if (holders.length >= needed) return []
      const what =
        `step ${step.id} (key 0x${handle.toString(16)}) was acknowledged when it was on the disks of ` +
        `${holders.length} HSMs; ${needed} are needed`
      return [{ promise: 'P1', what }]
    })
  })
}

const lacksRecords = (owner: string, disk: SeededDisk | undefined, durable = 0): ReadonlyArray<Violation> => {
  const stored = disk?.stored().filter(({ value }) => isWellFormed(value)).length ?? 0
  if (stored >= durable) return []
  return [{ promise: 'P1', what: `${owner} has acknowledged ${durable} records, but its disk has ${stored}` }]
}

/** P1: the disks have every record that counts as durable. A running store may still return records that its next start would lose. */
export const checkStored = (cluster: Cluster): ReadonlyArray<Violation> => {
  const { controller } = cluster
  return [
    ...placementsOf(cluster).flatMap(({ machine, place: { hsmId }, hsm }) =>
      lacksRecords(hsmId, machine.disks().get(hsmId), hsm()?.store.durableHead().revision),
    ),
    ...lacksRecords('the controller', controller.disks()[0], controller.controller()?.state().position),
  ]
}

/** The stamp of the HSM's latest change in the entry, or an empty string. */
const ownStamp = (entry: KeyEntry, hsmId: HsmId): string => {
  if (isKey(entry)) return entry.seen[hsmId] ?? ''
  const stamp = isTombstone(entry) ? entry.stamp : entry.changed
  return stamp.endsWith(hsmId) ? stamp : ''
}

/** P1: an HSM passes on only durable changes. It therefore never gets one of its own keys or changes back from a peer. */
export const checkOrigins = ({ hsmId, facts }: HsmLogFacts): ReadonlyArray<Violation> => {
  const stamps = new Map<number, string>()
  let lane: number | undefined
  return facts.flatMap(({ event }) => {
    if (event.type === 'HsmProvisioned') lane = event.lane
    const isFromPeer = 'source' in event && event.source === 'peer'
    return entriesIn(event).flatMap((entry): ReadonlyArray<Violation> => {
      const [known, stamp] = [stamps.get(entry.handle), ownStamp(entry, hsmId)]
      const isNewChange = stamp > (known ?? '')
      const isNewKey = known === undefined && Math.floor(entry.handle / LANE_SIZE) === lane
      if (known === undefined || isNewChange) stamps.set(entry.handle, stamp)
      if (!isFromPeer || !(isNewKey || isNewChange)) return []
      const what = `${hsmId} has lost its own ${isNewKey ? 'key' : 'change of key'} 0x${entry.handle.toString(16)}`
      return [{ promise: 'P1', what: `${what} after a peer had replicated it` }]
    })
  })
}
