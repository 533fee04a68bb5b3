/**
 * Splits the cluster, and changes the same keys and users on both sides.
 *
 * Independent random faults seldom produce a conflict, because a client carries each change to every HSM that it reaches. A conflict needs
 * an HSM that is cut off from its peers, and clients that reach first one side and then the other. A split therefore has these parts:
 *
 * 1. Keys and users are created while the cluster is whole.
 * 2. One zone is cut off from the other two. In each phase, the clients reach only one side, and change those keys and users.
 * 3. The sides still differ when the ending begins: an HSM is deleted, created or replaced, or it restarts. Only then does the cut heal.
 */

import type { AvailabilityZone } from '@hsmlab/domain'
import type { Zone } from '../bus/network.ts'
import { CLIENT_ZONE, CONTROL_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import { type StepList, stepList } from './step-list.ts'
import { type Fault, type Operation, PROBE_CALLS, type Step } from './steps.ts'

/** The probability of a split, in a history whose faults are not confined to one zone. */
const SPLIT = 0.5
/** The share of splits whose phases meet no other fault. Most other faults end a phase early, or make its changes fail. */
const UNDISTURBED = 0.65
const KEYS = 5
const BEGIN_MILLIS = [150, 600] as const
/** A client resends a change to a silent HSM for one second. Most first phases are longer, so that the other side really misses it. */
const FIRST_PHASE_MILLIS = [950, 1400] as const
const SECOND_PHASE_MILLIS = [600, 1100] as const
/** Clients need this long to notice which side responds. */
const SWITCH_MILLIS = 250
/** The share of changes that are the key's own conflict, and of changes that come from `app-2`, which may waive the availability check. */
const CONFLICTING = 0.7
const BY_APP_2 = 0.8
/** The share of splits in which the side of the second phase has a slow clock, and how many microseconds it is behind. */
const SKEWED = 0.7
const SKEW_MICROS = 5_000_000
/** Longer than the second for which a leaving HSM waits for its peers, so that its handover is refused at least once. */
const ENDING_MILLIS = [1200, 1800] as const
const REPLACE_AFTER_MILLIS = 500

export type Split = Readonly<{
  steps: ReadonlyArray<Step>
  endsAt: number
  /** The history has no other faults before this time. */
  undisturbedUntil: number
  /** Defined if the split needs a controller that replaces unresponsive HSMs. */
  replaceAfterMillis: number | undefined
}>

type Subjects = Readonly<{ keys: ReadonlyArray<number>; user: number }>
type Phase = Readonly<{ at: number; millis: number; isFirst: boolean }>

const cutBetween = (one: Zone, others: ReadonlyArray<Zone>, millis: number): Fault => ({
  type: 'cut',
  links: others.flatMap((other) => [[one, other] as const, [other, one] as const]),
  millis,
})

const peersOf = (zone: AvailabilityZone): ReadonlyArray<AvailabilityZone> => ZONES.filter((other) => other !== zone)

/** Each key has its own conflict between the first phase and the later ones. Sometimes a key gets another change instead. */
const keyChange = (rng: Rng, key: number, index: number, isFirst: boolean): Operation => {
  const conflicts: readonly [Operation, ...Operation[]] = [
    { type: 'share', key, shared: isFirst },
    { type: 'share', key, shared: !isFirst },
    { type: 'label', key },
    { type: 'set-extractable', key, extractable: !isFirst },
    { type: isFirst ? 'delete' : 'label', key },
  ]
  const other = rng.pick<Operation>([...conflicts, { type: 'delete', key }])
  return (rng.happens(CONFLICTING) ? conflicts[index] : undefined) ?? other
}

const addChanges = (rng: Rng, { work }: StepList, { keys, user }: Subjects, { at, millis, isFirst }: Phase): void => {
  const moment = (): number => at + rng.between(SWITCH_MILLIS, millis - SWITCH_MILLIS / 2)
  const owner = (): 'app-1' | 'app-2' => (rng.happens(BY_APP_2) ? 'app-2' : 'app-1')
  for (const [index, key] of keys.entries()) {
    work(moment(), owner(), keyChange(rng, key, index, isFirst))
  }
  work(moment(), owner(), { type: 'make-aes' })
  work(moment(), 'friend', { type: 'probe-share', target: keys[0] ?? 0, call: rng.pick(PROBE_CALLS) })
  const userChange = rng.pick<Operation>([
    { type: 'create-user' },
    { type: 'change-password', user },
    { type: 'delete-user', user },
  ])
  work(moment(), 'admin', userChange)
}

const ENDINGS = [
  'heal',
  'restart',
  'create',
  'delete',
  'delete',
  'delete',
  'delete-and-fail',
  'replace',
  'replace',
] as const

/** Adds the faults of the ending. Returns the time for which it keeps the split. */
const addEnding = (
  rng: Rng,
  list: StepList,
  subjects: Subjects,
  { ending, zone, at }: Readonly<{ ending: (typeof ENDINGS)[number]; zone: AvailabilityZone; at: number }>,
): number => {
  const { fault } = list
  const millis = Math.round(rng.between(...ENDING_MILLIS))
  switch (ending) {
    case 'heal':
      return 0
    case 'restart':
      fault(at, { type: 'lose-power', zones: [zone], proxy: rng.happens(0.5), millis: SWITCH_MILLIS })
      return rng.pick([0, 2 * SWITCH_MILLIS])
    case 'create':
      fault(at, { type: 'create-hsm', zone: rng.pick(ZONES) })
      return SWITCH_MILLIS
    case 'delete':
      fault(at, { type: 'delete-hsm', zone })
      if (rng.happens(0.5)) fault(at + rng.between(0, millis), { type: 'create-hsm', zone })
      return millis
    case 'delete-and-fail':
      // The peers respond to the handover, but cannot store the keys.
      fault(at, { type: 'delete-hsm', zone })
      for (const where of peersOf(zone)) fault(at, { type: 'write-fails', where, how: 'full', millis: SWITCH_MILLIS })
      return 0
    case 'replace':
      // The HSM keeps serving the clients after the controller has replaced it.
      fault(at, cutBetween(CONTROL_ZONE, [zone], millis))
      fault(at, cutBetween(CLIENT_ZONE, peersOf(zone), millis))
      addChanges(rng, list, subjects, { at, millis, isFirst: false })
      return millis
  }
}

export const planSplit = (rng: Rng, firstId: number): Split | undefined => {
  if (!rng.happens(SPLIT)) return undefined
  const list = stepList(firstId, Infinity)
  const zone = rng.pick(ZONES)
  const subjects: Subjects = {
    keys: Array.from({ length: KEYS }, (_, i) =>
      list.work(i, 'app-2', { type: 'make-aes', isShared: rng.happens(0.5) }),
    ),
    user: list.work(0, 'admin', { type: 'create-user' }),
  }
  const beginsAt = Math.round(rng.between(...BEGIN_MILLIS))
  const isZoneFirst = rng.happens(0.5)
  const micros = isZoneFirst ? SKEW_MICROS : -SKEW_MICROS
  if (rng.happens(SKEWED)) list.fault(beginsAt, { type: 'shift-clock', zone, micros })

  let at = beginsAt
  for (const isFirst of [true, false]) {
    const [least, most] = isFirst ? FIRST_PHASE_MILLIS : SECOND_PHASE_MILLIS
    const millis = Math.round(rng.between(least, most))
    const unreachable = isFirst === isZoneFirst ? peersOf(zone) : [zone]
    list.fault(at, cutBetween(CLIENT_ZONE, unreachable, millis))
    addChanges(rng, list, subjects, { at, millis, isFirst })
    at += millis
  }
  const ending = rng.pick(ENDINGS)
  const healsAt = at + addEnding(rng, list, subjects, { ending, zone, at })
  list.fault(beginsAt, cutBetween(zone, peersOf(zone), healsAt - beginsAt))
  const undisturbedUntil = rng.happens(UNDISTURBED) ? at : 0
  const replaceAfterMillis = ending === 'replace' ? REPLACE_AFTER_MILLIS : undefined
  return { steps: list.steps, endsAt: healsAt + SWITCH_MILLIS, undisturbedUntil, replaceAfterMillis }
}
