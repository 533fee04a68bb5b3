import type { AvailabilityZone } from '@hsmlab/domain'
import { ZONES } from '../cluster/places.ts'
import { WRITE_FAILURES } from '../disk/seeded-disk.ts'
import type { Rng } from '../random/rng.ts'
import { type StepList, stepList } from './step-list.ts'
import type { Fault, Step } from './steps.ts'

/** Share of histories with single failed writes, the most failures in them, and the time for which a failure waits for a write. */
const FAILING = 0.3
const FAILURES_MAX = 3
const ARMED_MILLIS = 1500
/** Share of failures that hit the controller, and of those after which the process restarts. A restart shows what the disk has kept. */
const OF_CONTROLLER = 0.2
const RESTARTED = 0.4
/** Share of histories in which a disk stalls until its machine goes down, the stall's duration, and the slowdown. */
const STALLING = 0.2
const STALL_MILLIS = [300, 1100] as const
const STALL_FACTOR = 3000
/** The number of concurrent key creations at the start of a stall. They spread over all HSMs. */
const BURST = 3

export type FailedWritePlanOptions = Readonly<{
  durationMillis: number
  /** The only AZ that may have faults. */
  faultyZone: AvailabilityZone | undefined
  firstId: number
}>

const shutdown = (rng: Rng, zone: AvailabilityZone): Fault => {
  const millis = Math.round(rng.between(1, 300))
  return rng.pick<Fault>([
    { type: 'kill', zones: [zone], millis },
    { type: 'lose-power', zones: [zone], proxy: false, millis },
  ])
}

/** The HSM's state runs far ahead of its log, and then the writes are lost. Nobody else may have seen that state. */
const addStall = (rng: Rng, { work, fault }: StepList, zone: AvailabilityZone, at: number): void => {
  const millis = Math.round(rng.between(...STALL_MILLIS))
  fault(at, { type: 'disk-slow', zones: [zone], factor: STALL_FACTOR, millis })
  for (let i = 0; i < BURST; i += 1) work(at + 1, 'app-1', { type: 'make-aes' })
  fault(at + millis, shutdown(rng, zone))
}

/** Draws writes that do not reach the disk: single failures, and stalls that end in a crash. */
export const planFailedWrites = (
  rng: Rng,
  { durationMillis, faultyZone, firstId }: FailedWritePlanOptions,
): ReadonlyArray<Step> => {
  const list = stepList(firstId, durationMillis)
  const zone = (): AvailabilityZone => faultyZone ?? rng.pick(ZONES)
  for (let i = rng.happens(FAILING) ? 1 + rng.below(FAILURES_MAX) : 0; i > 0; i -= 1) {
    const at = rng.between(0, durationMillis * 0.9)
    const where = rng.happens(OF_CONTROLLER) ? 'controller' : zone()
    list.fault(at, { type: 'write-fails', where, how: rng.pick(WRITE_FAILURES), millis: ARMED_MILLIS })
    if (!rng.happens(RESTARTED)) continue
    const restart: Fault =
      where === 'controller' ? { type: 'kill-controller', power: false, millis: 1 } : shutdown(rng, where)
    list.fault(at + rng.between(0, ARMED_MILLIS), restart)
  }
  if (rng.happens(STALLING)) addStall(rng, list, zone(), rng.between(0, durationMillis - STALL_MILLIS[1]))
  return list.steps
}
