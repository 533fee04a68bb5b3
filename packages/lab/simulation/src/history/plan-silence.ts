import type { AvailabilityZone } from '@hsmlab/domain'
import { EVERYWHERE } from '../bus/network.ts'
import { CLIENT_ZONE, CONTROL_ZONE, SECOND_CLIENT_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import type { TimedFault } from './plan-controller.ts'
import type { Fault } from './steps.ts'

/** Share of histories in which the controller replaces unresponsive HSMs, and its timeout for them. */
const REPLACING = 0.12
const REPLACE_AFTER_MILLIS = [300, 900] as const
/** An HSM stays unresponsive for this much longer than the controller's timeout. */
const SILENT_LONGER_MILLIS = [400, 2500] as const
const AGAIN = 0.3
/** Before an HSM becomes unresponsive, clients reach only that HSM for this long, so no other HSM has their latest changes. */
const ALONE_MILLIS = 700

export type Silence = Readonly<{ replaceAfterMillis: number | undefined; happenings: ReadonlyArray<TimedFault> }>

/** Draws a fault that makes an HSM unreachable for the controller. If `isAlone` is false, clients may still reach it. */
const silence = (rng: Rng, zone: AvailabilityZone, millis: number, isAlone: boolean): Fault => {
  const cutFromController: Fault = {
    type: 'cut',
    links: [
      [CONTROL_ZONE, zone],
      [zone, CONTROL_ZONE],
    ],
    millis,
  }
  const killed: Fault = { type: 'kill', zones: [zone], millis }
  // The clients lose power too. Otherwise they would replicate their changes as soon as they reach the other HSMs.
  const lostWithClients: Fault = { type: 'lose-power', zones: [zone], proxy: true, millis }
  return rng.pick<Fault>([
    isAlone ? lostWithClients : cutFromController,
    {
      type: 'cut',
      links: [
        [EVERYWHERE, zone],
        [zone, EVERYWHERE],
      ],
      millis,
    },
    isAlone ? lostWithClients : killed,
    { type: 'pause', who: zone, slice: undefined, millis },
    { type: 'crash-hsm', zone, millis },
  ])
}

/** Cuts clients and the HSM in `zone` off from the other HSMs. The controller still reaches all of them. */
const alone = (zone: AvailabilityZone): Fault => ({
  type: 'cut',
  links: ZONES.filter((other) => other !== zone).flatMap((other) =>
    [zone, CLIENT_ZONE, SECOND_CLIENT_ZONE].flatMap((from) => [[from, other] as const, [other, from] as const]),
  ),
  millis: ALONE_MILLIS,
})

export type SilencePlanOptions = Readonly<{
  durationMillis: number
  /** The only AZ that may have faults. */
  faultyZone: AvailabilityZone | undefined
  mayBeReplaced: boolean
}>

/** In some histories, an HSM is unresponsive until it is replaced, and then returns. */
export const planSilence = (rng: Rng, { durationMillis, faultyZone, mayBeReplaced }: SilencePlanOptions): Silence => {
  if (!mayBeReplaced || !rng.happens(REPLACING)) return { replaceAfterMillis: undefined, happenings: [] }
  const replaceAfterMillis = Math.round(rng.between(REPLACE_AFTER_MILLIS[0], REPLACE_AFTER_MILLIS[1]))
  const happenings = Array.from({ length: rng.happens(AGAIN) ? 2 : 1 }, (): ReadonlyArray<TimedFault> => {
    const millis = Math.round(replaceAfterMillis + rng.between(SILENT_LONGER_MILLIS[0], SILENT_LONGER_MILLIS[1]))
    const zone = faultyZone ?? rng.pick(ZONES)
    const isAlone = faultyZone === undefined
    const fault = silence(rng, zone, millis, isAlone)
    const at = Math.round(rng.between(0, durationMillis * 0.6))
    if (!isAlone) return [{ at, fault }]
    return [
      { at, fault: alone(zone) },
      { at: at + ALONE_MILLIS, fault },
    ]
  })
  return { replaceAfterMillis, happenings: happenings.flat() }
}
