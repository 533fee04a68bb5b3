import type { AvailabilityZone } from '@hsmlab/domain'
import { EVERYWHERE } from '../bus/network.ts'
import { CONTROL_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import type { Fault } from './steps.ts'

/** A fault and its time, before it is assigned a step id. */
export type TimedFault = Readonly<{ at: number; fault: Fault }>

/** Share of histories with controller faults, and the most faults in one history. */
const CONTROLLER_SUFFERS = 0.3
const TROUBLES_MAX = 3
/** Share of histories that add a fourth HSM, the share of those that then delete an HSM, and the delay before the deletion. */
const GROWS = 0.2
const SHRINKS = 0.7
const SHRINKS_AFTER_MILLIS = 2000

const TROUBLES: ReadonlyArray<(rng: Rng, millis: number) => Fault> = [
  (rng, millis) => ({ type: 'kill-controller', power: rng.happens(0.5), millis }),
  (rng, millis) => ({ type: 'pause', who: 'controller', slice: rng.pick([undefined, 30]), millis }),
  (rng, millis) => ({ type: 'second-controller', paused: rng.happens(0.6), millis }),
  (rng) => ({
    type: 'controller-disk',
    how: rng.pick(['full', 'error']),
    millis: Math.round(rng.between(1, 200)),
  }),
  (rng, millis) => ({
    type: 'cut',
    links: rng.pick([[[CONTROL_ZONE, EVERYWHERE]], [[EVERYWHERE, CONTROL_ZONE]]] as const),
    millis,
  }),
]

const planTroubles = (rng: Rng, durationMillis: number): ReadonlyArray<TimedFault> => {
  if (!rng.happens(CONTROLLER_SUFFERS)) return []
  return Array.from({ length: 1 + rng.below(TROUBLES_MAX) }, () => {
    const [one, ...others] = TROUBLES as [(typeof TROUBLES)[number], ...typeof TROUBLES]
    const fault = rng.pick([one, ...others])(rng, Math.round(rng.between(20, 2500)))
    return { at: Math.round(rng.between(0, durationMillis * 0.95)), fault }
  })
}

const planGrowth = (rng: Rng, durationMillis: number): ReadonlyArray<TimedFault> => {
  if (!rng.happens(GROWS)) return []
  const zone = (): AvailabilityZone => rng.pick(ZONES)
  const at = Math.round(rng.between(0, durationMillis * 0.7))
  const grown: TimedFault = { at, fault: { type: 'create-hsm', zone: zone() } }
  if (!rng.happens(SHRINKS)) return [grown]
  const later = Math.round(Math.min(at + rng.between(0, SHRINKS_AFTER_MILLIS), durationMillis * 0.95))
  return [grown, { at: later, fault: { type: 'delete-hsm', zone: zone() } }]
}

export type ControllerPlanOptions = Readonly<{
  durationMillis: number
  /** False if the history loses storage. No HSM is deleted then, because it might have the only copy of a key. */
  mayGrow: boolean
}>

/** Draws controller faults, and customer requests to the controller. */
export const planController = (
  rng: Rng,
  { durationMillis, mayGrow }: ControllerPlanOptions,
): ReadonlyArray<TimedFault> => {
  const troubles = planTroubles(rng, durationMillis)
  return [...troubles, ...(mayGrow ? planGrowth(rng, durationMillis) : [])]
}
