import { ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import type { TimedFault } from './plan-controller.ts'

/** Share of histories in which programs restart, and the share of those in which only one HSM is left for a while. */
const RESTARTING = 0.3
const ONE_HSM_LEFT = 0.35
/** Longer than the second for which a silent HSM still counts for key availability. */
const OUTAGE_MILLIS = [1300, 2200] as const

/** Draws restarts of single programs. A new process has to check the availability of its keys again, which needs two HSMs. */
export const planRestarts = (rng: Rng, durationMillis: number): ReadonlyArray<TimedFault> => {
  if (!rng.happens(RESTARTING)) return []
  const restarts = Array.from({ length: 1 + rng.below(3) }, (): TimedFault => ({
    at: Math.round(rng.between(0, durationMillis * 0.95)),
    fault: {
      type: 'stop-program',
      who: rng.pick(['app-1', 'app-2'] as const),
      millis: Math.round(rng.between(1, 200)),
    },
  }))
  if (!rng.happens(ONE_HSM_LEFT)) return restarts
  const survivor = rng.pick(ZONES)
  const zones = ZONES.filter((zone) => zone !== survivor)
  const millis = Math.round(rng.between(...OUTAGE_MILLIS))
  return [
    ...restarts,
    { at: Math.round(rng.between(0.1, 0.4) * durationMillis), fault: { type: 'kill', zones, millis } },
  ]
}
