import type { AvailabilityZone } from '@hsmlab/domain'
import { EVERYWHERE } from '../bus/network.ts'
import { CONTROL_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import { stepList } from './step-list.ts'
import type { Fault, Step } from './steps.ts'

const STARTS_PER_HSM = 2
/** A program starts up to this long after the fault that removes its HSM has ended. */
const AFTER_MILLIS = 300

export type StartPlanOptions = Readonly<{
  /** All other steps of the history. */
  steps: ReadonlyArray<Step>
  durationMillis: number
  replaceAfterMillis: number | undefined
  firstId: number
}>

/** The zones whose HSMs the controller does not reach during the fault. */
const silencedBy = (fault: Fault): ReadonlyArray<AvailabilityZone> => {
  if (fault.type === 'kill' || fault.type === 'lose-power') return fault.zones
  if (fault.type === 'crash-hsm') return [fault.zone]
  if (fault.type === 'pause') return ZONES.filter((zone) => zone === fault.who)
  if (fault.type !== 'cut') return []
  return ZONES.filter((zone) =>
    fault.links.some(([from, to]) => to === zone && (from === CONTROL_ZONE || from === EVERYWHERE)),
  )
}

/** Draws programs that start with the address of an HSM while it leaves the cluster, or soon afterwards. */
export const planStarts = (
  rng: Rng,
  { steps, durationMillis, replaceAfterMillis = Infinity, firstId }: StartPlanOptions,
): ReadonlyArray<Step> => {
  const list = stepList(firstId, durationMillis)
  const add = (zone: AvailabilityZone, from: number, until: number): void => {
    for (let i = 0; i < STARTS_PER_HSM; i += 1) {
      list.work(rng.between(from, until + AFTER_MILLIS), rng.pick(['app-1', 'app-2']), { type: 'start-program', zone })
    }
  }
  for (const step of steps) {
    if (step.kind !== 'fault') continue
    const { at, fault } = step
    const end = at + ('millis' in fault ? fault.millis : 0)
    if (fault.type === 'delete-hsm' || fault.type === 'lose-storage') add(fault.zone, at, end)
    else if (end - at > replaceAfterMillis)
      for (const zone of silencedBy(fault)) add(zone, at + replaceAfterMillis, end)
  }
  return list.steps
}
