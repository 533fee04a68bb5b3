import { createHash } from 'node:crypto'
import type { ProductStatus } from '@hsmlab/protocol/local'
import type { CallFault, Outage, Plan } from './plan.ts'
import type { Trial } from './trial.ts'
import { type Call, WAYS, waysOf } from './ways.ts'

/** Keys must be on two HSMs, so a program can survive the loss of one zone only where there are three. */
const ZONES_MIN = 3
/** Every so manieth pair comes with an outage. */
const MIX_EVERY = 4

const faultsOf = ({ api, name, nth }: Call): ReadonlyArray<CallFault> => {
  const call = { api, name, nth }
  return waysOf(call).map((way) => ({ _tag: 'call', call, way }))
}

/**
 * Each call in each way, in rounds: the first call of each name, then the last, then the second and so on. So a small budget
 * reaches every kind of call, also in a program that signs a thousand times.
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
    faults.toSorted((a, b) => WAYS.indexOf(a.way) - WAYS.indexOf(b.way)).map((fault) => [fault]),
  )
}

/** The losses that the first cluster can bear: each zone, and one HSM. Scenarios number both in the order of the zones. */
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

/** The faults that can follow the one of a trial, among the calls that the program made after it. */
const followers = ({ calls }: Trial): ReadonlyArray<CallFault> =>
  calls
    .slice(calls.findIndex(({ struck }) => struck === true) + 1)
    .flatMap(faultsOf)
    .filter(({ way }) => way !== 'stall')

/** The recovery from a fault is in the first calls after it, and is the code that has been run least. */
const RECOVERY_FAULTS = 16

/**
 * Draws pair number `turn`: a fault that the program survived, and one on a later call of that run, mostly of its recovery.
 * Some come with an outage. Only faults that `isOpen` takes are drawn. The same seed and trials give the same pairs.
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
