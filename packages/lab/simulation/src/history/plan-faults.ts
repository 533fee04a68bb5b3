import type { AvailabilityZone } from '@hsmlab/domain'
import { EVERYWHERE, type LinkFaults, type Zone } from '../bus/network.ts'
import type { Damage } from '../cluster/machine.ts'
import { CLIENT_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import type { Fault, FaultStep } from './steps.ts'

export type FaultPlanOptions = Readonly<{
  durationMillis: number
  /** Times of the programs' operations. Faults near them find the most defects. */
  workAt: ReadonlyArray<number>
  /** The only AZ that may have faults. */
  faultyZone: AvailabilityZone | undefined
  firstId: number
  mayLoseStorage: boolean
}>

const COUNT = [1, 6] as const
/** Share of faults that start soon after an operation begins, and the longest delay between the two. */
const AIMED = 0.6
const AIM_MILLIS = 60
/** The probability that one AZ permanently loses its storage, in a history that allows it. */
const STORAGE_LOST = 0.22
/** Clock jumps in microseconds: a few seconds, or more days than the skew that HSMs tolerate. */
const CLOCK_JUMPS: readonly [number, ...number[]] = [5_000_000, 5_000_000, 3 * 86_400_000_000]
const DAMAGES: readonly [Damage | 'zeroised', ...Damage[]] = [
  'zeroised',
  'gone',
  'emptied',
  'deleted',
  'rotten',
  'holed',
  'rolled-back',
]

/** The probability that a history enables a given kind of fault. A history with few kinds tests each kind more often. */
const ENABLED = 0.5

type Draw = (rng: Rng, zone: AvailabilityZone) => Fault

const outage = (rng: Rng): number => Math.round(rng.happens(0.3) ? rng.between(20, 300) : rng.between(300, 3000))

type Links = ReadonlyArray<readonly [Zone, Zone]>

const isolation = (rng: Rng, zone: Zone): Links =>
  rng.pick<Links>([
    [
      [zone, EVERYWHERE],
      [EVERYWHERE, zone],
    ],
    [[EVERYWHERE, zone]],
    [[zone, EVERYWHERE]],
    [
      [zone, CLIENT_ZONE],
      [CLIENT_ZONE, zone],
    ],
    [[CLIENT_ZONE, zone]],
  ])

/** Faults of one AZ. */
const LOCAL: ReadonlyArray<Draw> = [
  (rng, zone) => ({ type: 'kill', zones: [zone], millis: outage(rng) }),
  (rng, zone) => ({ type: 'lose-power', zones: [zone], proxy: false, millis: outage(rng) }),
  (rng, zone) => ({ type: 'crash-hsm', zone, millis: outage(rng) }),
  (rng, zone) => ({ type: 'cut', links: isolation(rng, zone), millis: outage(rng) }),
  (rng, zone) => ({
    type: 'flap',
    links: isolation(rng, zone),
    slice: rng.pick([40, 100, 200]),
    millis: outage(rng),
  }),
  (rng, zone) => ({ type: 'pause', who: zone, slice: rng.pick([undefined, 20, 60]), millis: outage(rng) }),
  (rng, zone) => ({ type: 'freeze-clock', zone, millis: outage(rng) }),
  (rng, zone) => ({ type: 'disk-full', zone, millis: Math.round(rng.between(1, 400)) }),
  (rng, zone) => ({ type: 'disk-error', zone, millis: Math.round(rng.between(1, 100)) }),
  (rng, zone) => ({ type: 'disk-slow', zones: [zone], factor: rng.pick([10, 50, 300]), millis: outage(rng) }),
  (rng, zone) => ({ type: 'shift-clock', zone, micros: Math.round(rng.between(-1, 1) * rng.pick(CLOCK_JUMPS)) }),
]

const networkFaults = (rng: Rng): Fault => ({
  type: 'networkFaults',
  faults: rng.pick<Partial<LinkFaults>>([
    { loss: rng.between(0.02, 0.4) },
    { duplicate: rng.between(0.05, 0.6) },
    { reorder: rng.between(0.1, 0.8), delayMax: 20 },
    { delayMin: 1, delayMax: rng.pick([10, 80, 400]) },
    { loss: 0.1, duplicate: 0.1, reorder: 0.3, delayMax: 40 },
    { replay: rng.between(0.02, 0.5) },
    { alter: rng.between(0.01, 0.3) },
    { alter: 0.05, replay: 0.2, loss: 0.05 },
  ]),
  millis: outage(rng),
})

const otherThan = (rng: Rng, zone: AvailabilityZone): AvailabilityZone => {
  const others = ZONES.filter((other) => other !== zone)
  return others[rng.below(others.length)] ?? zone
}

/** Faults of several AZs, or of processes outside of them. */
const GLOBAL: ReadonlyArray<Draw> = [
  networkFaults,
  (rng) => ({ type: 'lose-power', zones: ZONES, proxy: rng.happens(0.5), millis: outage(rng) }),
  (rng) => ({ type: 'kill', zones: ZONES, millis: outage(rng) }),
  (rng) => ({ type: 'disk-slow', zones: ZONES, factor: rng.pick([20, 100]), millis: outage(rng) }),
  (rng, zone) => ({ type: 'lose-power', zones: [zone, otherThan(rng, zone)], proxy: false, millis: outage(rng) }),
  (rng, zone) => {
    const other = otherThan(rng, zone)
    const links = rng.pick<Links>([
      [
        [zone, other],
        [other, zone],
      ],
      [[zone, other]],
    ])
    return { type: 'cut', links, millis: outage(rng) }
  },
  (rng) => ({ type: 'cut', links: [[CLIENT_ZONE, EVERYWHERE]], millis: outage(rng) }),
  (rng) => ({ type: 'kill-proxy', who: 'proxy', millis: Math.round(rng.between(1, 800)) }),
  (rng) => ({ type: 'pause', who: 'proxy', slice: rng.pick([undefined, 30]), millis: outage(rng) }),
  (rng) => ({ type: 'kill-audit', millis: outage(rng) }),
  () => ({ type: 'lose-feed' }),
  // The long outage matches the time that JetStream may need to elect a new leader.
  (rng) => ({ type: 'feed-down', millis: rng.happens(0.3) ? Math.round(rng.between(4000, 9000)) : outage(rng) }),
]

/** Share of machines that have another fault while they boot. */
const AFTERSHOCK = 0.35
const BOOT_MILLIS = 15

/** Draws a fault of a machine that is booting. */
const aftershocks = (rng: Rng, at: number, fault: Fault): ReadonlyArray<Readonly<{ at: number; fault: Fault }>> => {
  if (fault.type !== 'kill' && fault.type !== 'lose-power') return []
  return fault.zones.flatMap((zone) => {
    if (!rng.happens(AFTERSHOCK)) return []
    const millis = Math.round(rng.between(1, 40))
    const again = rng.pick<Fault>([
      { type: 'disk-full', zone, millis },
      { type: 'disk-error', zone, millis },
      { type: 'kill', zones: [zone], millis },
      { type: 'lose-power', zones: [zone], proxy: false, millis },
    ])
    return [{ at: Math.round(at + fault.millis + rng.between(0, BOOT_MILLIS)), fault: again }]
  })
}

const momentOf = (rng: Rng, durationMillis: number, workAt: ReadonlyArray<number>): number => {
  const aim = workAt[rng.below(workAt.length)]
  const isAimed = aim !== undefined && rng.happens(AIMED)
  const at = isAimed ? aim + rng.between(0, AIM_MILLIS) : rng.between(0, durationMillis)
  return Math.round(Math.min(at, durationMillis * 0.95))
}

/** Draws the kinds of faults, then the time and place of each. At most one AZ loses its storage. */
export const planFaults = (
  rng: Rng,
  { durationMillis, faultyZone, workAt, firstId, mayLoseStorage }: FaultPlanOptions,
): ReadonlyArray<FaultStep> => {
  const kinds = faultyZone === undefined ? [...LOCAL, ...GLOBAL] : LOCAL
  const enabled = kinds.filter(() => rng.happens(ENABLED))
  const [one = networkFaults, ...others] = enabled.length > 0 ? enabled : kinds
  const zoneOf = (): AvailabilityZone => faultyZone ?? rng.pick(ZONES)
  const faults = Array.from({ length: Math.round(rng.between(COUNT[0], COUNT[1])) }, () =>
    rng.pick([one, ...others])(rng, zoneOf()),
  )
  if (mayLoseStorage && rng.happens(STORAGE_LOST)) {
    faults.push({ type: 'lose-storage', zone: zoneOf(), how: rng.pick(DAMAGES), millis: outage(rng) })
  }
  const first = faults.map((fault) => ({ at: momentOf(rng, durationMillis, workAt), fault }))
  const struck = [...first, ...first.flatMap(({ at, fault }) => aftershocks(rng, at, fault))]
  return struck
    .filter(({ at }) => at < durationMillis)
    .map(({ at, fault }, i) => ({ kind: 'fault', id: firstId + i, at, fault }))
}
