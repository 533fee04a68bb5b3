import { createHash } from 'node:crypto'
import type { ProductStatus } from '@hsmlab/protocol/local'
import type { CallFault, Outage, Plan } from './plan.ts'
import type { Trial } from './trial.ts'
import { type Call, FAILURE_MODES, failureModesOf } from './failure-modes.ts'

/** A key must be on two HSMs, so a program can survive the loss of a zone only if the cluster has three zones. */
const ZONES_MIN = 3
/** Every fourth pair of faults is combined with an outage. */
const MIX_EVERY = 4

const faultsOf = ({ api, name, nth }: Call): ReadonlyArray<CallFault> => {
  const call = { api, name, nth }
  return failureModesOf(call).map((mode) => ({ _tag: 'call', call, mode }))
}

/**
 * Plans every failure mode of every call, in rounds: the first call of each name, then the last, then the second, and so on. A small budget
 * therefore covers every kind of call, even if the program signs a thousand times.
 */
export const singleRounds = (calls: ReadonlyArray<Call>): ReadonlyArray<ReadonlyArray<Plan>> => {
  const lastOf = new Map(calls.map(({ name, nth }) => [name, nth]))
  const roundOf = ({ name, nth }: Call): number => {
    if (nth === 1) return 0
    return nth === lastOf.get(name) ? 1 : nth
  }
  const rounds: Array<CallFault[] | undefined> = []
  for (const call of calls) (rounds[roundOf(call)] ??= []).push(...faultsOf(call))
  return Array.from(rounds, (faults = []) =>
    faults.toSorted((a, b) => FAILURE_MODES.indexOf(a.mode) - FAILURE_MODES.indexOf(b.mode)).map((fault) => [fault]),
  )
}

/** The outages that the first cluster tolerates: each zone, and one HSM. Scenarios number zones and HSMs in zone order. */
export const outagesOf = ({ clusters: [cluster] }: ProductStatus): ReadonlyArray<Outage> => {
  const hsms = cluster?.hsms.toSorted((a, b) => (a.availabilityZone < b.availabilityZone ? -1 : 1)) ?? []
  const [first] = hsms
  if (first === undefined || new Set(hsms.map((hsm) => hsm.availabilityZone)).size < ZONES_MIN) return []
  const zones = cluster?.availabilityZones.toSorted() ?? []
  return [
    ...zones.map((zone, index): Outage => ({ _tag: 'outage', place: `zone-${index + 1}`, zone })),
    { _tag: 'outage', place: 'hsm-1', zone: first.availabilityZone, hsmId: first.hsmId },
  ]
}

/** Candidates for a second fault: the faults on all calls that followed the trial's first fault. */
const followers = ({ calls }: Trial): ReadonlyArray<CallFault> =>
  calls
    .slice(calls.findIndex(({ struck }) => struck === true) + 1)
    .flatMap(faultsOf)
    .filter(({ mode }) => mode !== 'stall')

/** Most second faults are drawn from this many first candidates. Those calls belong to the recovery code, which is tested least. */
const RECOVERY_FAULTS = 16

/**
 * Draws pair number `turn`: a fault that the program survived, and a second fault on a later call of that run, usually during recovery.
 * Some pairs also get an outage. `isOpen` filters the second fault. The same seed and trials give the same pairs.
 */
export const drawPair = (
  seed: number,
  turn: number,
  survived: ReadonlyArray<Trial>,
  outages: ReadonlyArray<Outage>,
  isOpen: (fault: CallFault) => boolean,
): Plan | undefined => {
  const random = createHash('sha256').update(`${seed}/${turn}`).digest()
  const pick = <A>(list: ReadonlyArray<A>, draw: number): A | undefined =>
    list[random.readUInt32BE(4 * draw) % list.length]
  const first = pick(survived, 0)
  if (first === undefined) return undefined
  const later = followers(first).filter(isOpen)
  const second = pick(turn % 3 === 2 ? later : later.slice(0, RECOVERY_FAULTS), 1)
  const outage = turn % MIX_EVERY === MIX_EVERY - 1 ? pick(outages, 2) : undefined
  const plan = [...first.plan, ...[second, outage].filter((fault) => fault !== undefined)]
  return plan.length > 1 ? plan : undefined
}
