import * as E from 'fp-ts/lib/Either.js'
import { isWellFormed, payloadOf } from '@hsmlab/event-store'
import { blankHsm, decodeHsmFact, evolveHsm, type HsmFact, type HsmState } from '@hsmlab/domain/hsm'
import type { HsmId, KeyHandle } from '@hsmlab/domain'
import { hsmsOf } from '@hsmlab/domain/cluster'
import type { Cluster } from '../cluster/cluster.ts'
import type { SeededDisk } from '../disk/seeded-disk.ts'
import { createsHsm, deletesHsm, losesStorage, type Plan, replacesSilent } from '../history/steps.ts'
import type { HsmLogFacts } from './durability.ts'
import type { Holdings } from './holdings.ts'
import type { Violation } from './violation.ts'

/** The locations of the HSMs. An address is not part of it, because a replacement gets a new one. */
export const addressesOf = ({ controller }: Pick<Cluster, 'controller'>): ReadonlyArray<string> => {
  const cluster = controller.cluster()
  const hsms = cluster === undefined ? [] : hsmsOf(cluster)
  return hsms.map(({ place: { availabilityZone, subnetId } }) => `${availabilityZone} ${subnetId}`).sort()
}

/** P2: a replacement HSM is in the zone and subnet of the old one. */
export const checkAddresses = (
  plan: Plan,
  before: ReadonlyArray<string>,
  after: ReadonlyArray<string>,
): ReadonlyArray<Violation> => {
  if (createsHsm(plan) || deletesHsm(plan) || losesStorage(plan) || before.join() === after.join()) return []
  return [{ promise: 'P2', what: `HSMs were at ${before.join(', ')}, and are at ${after.join(', ')}` }]
}

/** P1: an active HSM survives every crash and failed write. Only a deletion, lost storage or a long silence removes it. */
export const checkLosses = (plan: Plan, { controller, firstHsms }: Cluster): ReadonlyArray<Violation> => {
  if (deletesHsm(plan) || losesStorage(plan) || replacesSilent(plan)) return []
  const { gone = {} } = controller.cluster() ?? {}
  return firstHsms
    .filter(({ hsmId }) => hsmId in gone)
    .map(({ hsmId }) => ({ promise: 'P1', what: `${hsmId} was replaced, although its storage was not damaged` }))
}

/** The records on a disk that no HSM has open, up to the first unreadable record. */
const factsOn = (disk: SeededDisk): ReadonlyArray<HsmFact> => {
  const facts: HsmFact[] = []
  for (const { value } of disk.stored()) {
    const fact = isWellFormed(value) ? decodeHsmFact(payloadOf(value)) : undefined
    if (fact !== undefined && E.isRight(fact)) facts.push(fact.right)
  }
  return facts
}

/** The logs of HSMs that are no longer members. */
export const remainsOf = ({ machines, controller }: Cluster): ReadonlyArray<HsmLogFacts> => {
  const { gone = {} } = controller.cluster() ?? {}
  return machines.flatMap((machine) =>
    [...machine.disks()].flatMap(([name, disk]) =>
      name in gone ? [{ hsmId: name as HsmId, facts: factsOn(disk) }] : [],
    ),
  )
}

/** The content of an HSM before its keys were destroyed. */
const lastHeld = ({ facts }: HsmLogFacts): HsmState => {
  const state = blankHsm()
  for (const fact of facts) {
    if (fact.event.type === 'HsmZeroized') break
    evolveHsm(state, fact)
  }
  return state
}

/** Whether a copy of a key includes all changes of another copy. */
const isKnown = (older: Readonly<Record<string, string>>, newer: Readonly<Record<string, string>>): boolean =>
  Object.entries(older).every(([hsmId, stamp]) => (newer[hsmId] ?? '') >= stamp)

/** The content of a former member that is missing on this HSM. */
const lostBy = (held: HsmState, { state }: Holdings): ReadonlyArray<string> => {
  const isDeleted = (handle: KeyHandle): boolean => state.tombstones.has(handle)
  const lost: string[] = []
  for (const [handle, { seen }] of held.keys) {
    const standing = state.keys.get(handle)
    const isKept = standing === undefined ? isDeleted(handle) : isKnown(seen, standing.seen)
    if (!isKept) lost.push(`key 0x${handle.toString(16)}`)
  }
  for (const [handle, { changed }] of held.certificates) {
    const standing = state.certificates.get(handle)
    const isKept = standing === undefined ? isDeleted(handle) : standing.changed >= changed
    if (!isKept) lost.push(`certificate 0x${handle.toString(16)}`)
  }
  for (const handle of held.tombstones.keys()) {
    if (!isDeleted(handle)) lost.push(`the deletion of 0x${handle.toString(16)}`)
  }
  return lost
}

/**
 * P1: before a former member's keys were destroyed, the other HSMs replicated all its content, and it accepted no changes after that. HSMs
 * that lost their storage are exempt.
 */
export const checkRemains = (
  plan: Plan,
  remains: ReadonlyArray<HsmLogFacts>,
  holdings: ReadonlyArray<Holdings>,
): ReadonlyArray<Violation> => {
  const [heir] = holdings
  if (losesStorage(plan) || heir === undefined) return []
  return remains.flatMap((log): ReadonlyArray<Violation> => {
    const lost = lostBy(lastHeld(log), heir)
    if (lost.length === 0) return []
    return [{ promise: 'P1', what: `${log.hsmId} is gone, and with it ${lost.join(', ')}` }]
  })
}
