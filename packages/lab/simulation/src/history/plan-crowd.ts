import type { Rng } from '../random/rng.ts'
import type { TimedFault } from './plan-controller.ts'
import type { Fault } from './steps.ts'

/** Share of histories with overload. */
const CROWDED = 0.15

/** Draws an overload: too many programs at once, or low-bandwidth links. */
export const planCrowd = (rng: Rng, durationMillis: number): ReadonlyArray<TimedFault> => {
  if (!rng.happens(CROWDED)) return []
  return Array.from({ length: 1 + rng.below(2) }, () => {
    const millis = Math.round(rng.between(100, 2000))
    const fault = rng.pick<Fault>([
      { type: 'herd', programs: 6 + rng.below(15), millis },
      { type: 'networkFaults', faults: { bandwidth: rng.pick([5, 20, 100]) }, millis },
    ])
    return { at: Math.round(rng.between(0, durationMillis * 0.95)), fault }
  })
}
