import { SECOND_CLIENT_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import type { TimedFault } from './plan-controller.ts'
import type { Fault, Step } from './steps.ts'

/** Share of histories with a second proxy, and its share of the work. */
const SECOND_PROXY = 0.3
const SECOND_SHARE = 0.35
const SUFFERS = 0.5

/** In some histories, assigns some of the steps to the program that has its own proxy. */
export const withSecondProxy = (rng: Rng, steps: ReadonlyArray<Step>): ReadonlyArray<Step> => {
  if (!rng.happens(SECOND_PROXY)) return steps
  return steps.map((step) => (step.kind === 'work' && rng.happens(SECOND_SHARE) ? { ...step, program: 'app-3' } : step))
}

/** Draws faults that affect only the second proxy. The first proxy still reaches all HSMs. */
export const planSecondProxyFaults = (rng: Rng, durationMillis: number): ReadonlyArray<TimedFault> => {
  if (!rng.happens(SUFFERS)) return []
  return Array.from({ length: 1 + rng.below(2) }, () => {
    const millis = Math.round(rng.between(20, 2500))
    const zone = rng.pick(ZONES)
    const fault = rng.pick<Fault>([
      { type: 'kill-proxy', who: 'proxy-2', millis },
      { type: 'pause', who: 'proxy-2', slice: undefined, millis },
      { type: 'cut', links: [[SECOND_CLIENT_ZONE, zone]], millis },
      {
        type: 'cut',
        links: [
          [SECOND_CLIENT_ZONE, zone],
          [zone, SECOND_CLIENT_ZONE],
        ],
        millis,
      },
    ])
    return { at: Math.round(rng.between(0, durationMillis * 0.95)), fault }
  })
}
