/**
 * Derives the runs of a search from the calls of the clean run. The list depends on nothing else, so it is the same on every machine.
 *
 * It has one run for each fault on each call. A program that signs a thousand times would get thousands of runs that all test the same code,
 * so each fault has a depth: 0 for the first call of a name, 1 for the last, 2 for the second, and so on. The depth grows faster for the
 * faults that rarely do harm. The list has all faults up to `DEPTH_ALWAYS`, and deeper ones while it is shorter than `RUNS_MAX`.
 */

import type { InstanceStatus } from '@hsmlab/operator-api'
import { FAILURE_MODES, type FailureMode } from '@hsmlab/scenario/engine'
import { type Call, callOf, failureModesOf, hasEffect, seriesOf } from '../plan/failure-modes.ts'
import type { CallFault, Outage, Plan, PlannedFault } from '../plan/plan.ts'
import { isSelected, type Selection } from '../plan/selection.ts'
import { isInShard, type Shard } from './shard.ts'

/** Faults that a search does not try, and the reason. */
export type Omission = Readonly<{
  reason: 'options' | 'limit' | 'suite' | 'fixed-port' | 'long-wait' | 'test' | 'time' | 'shard'
  plan: Plan
}>

export type RunList = Readonly<{ plans: ReadonlyArray<Plan>; omitted: ReadonlyArray<Omission> }>

export type ListOptions = Readonly<{
  /** The calls of the clean run. */
  calls: ReadonlyArray<Call>
  outages: ReadonlyArray<Outage>
  selection: Selection
  /** Lifts the limit on the length of the list. */
  allCalls?: boolean | undefined
  shard?: Shard | undefined
  /** A suite expects a fresh state, so it cannot run again after a crash, or beside a copy. A server with a fixed port has no copy either. */
  restriction?: 'suite' | 'fixed-port' | undefined
}>

export const RUNS_MAX = 400
const DEPTH_ALWAYS = 2
const HARMLESS_DEPTH_FACTOR = 4
/** Swallowed errors, duplicates and half-done work show under these faults. */
const HARMFUL_MODES: ReadonlyArray<FailureMode> = ['persistent', 'crash', 'race', 'lost-answer', 'error']
/** A key must be on two HSMs before a program can use it. */
const HSMS_MIN = 2

/** Calls that change or use keys and data are the most likely to reveal a harmful bug. */
export const isImportant = (call: Call): boolean =>
  hasEffect(call) || /^C_(?:Sign|Verify|Encrypt|Decrypt|Wrap|FindObjectsInit)|:/.test(call.name)

/** Every failure mode of a call. */
export const faultsOf = (recorded: Call): ReadonlyArray<CallFault> => {
  const call = callOf(recorded)
  return failureModesOf(call).map((mode) => ({ _tag: 'call', call, mode }))
}

/** The outages of the run's cluster that leave it an HSM: each zone, and one HSM. Scenarios number zones and HSMs in zone order. */
export const outagesOf = ({ clusters: [cluster] }: InstanceStatus): ReadonlyArray<Outage> => {
  const hsms = cluster?.hsms.toSorted((a, b) => (a.availabilityZone < b.availabilityZone ? -1 : 1)) ?? []
  const outage = (lost: number, place: Omit<Outage, '_tag'>): ReadonlyArray<Outage> =>
    lost === 0 || lost === hsms.length
      ? []
      : [{ _tag: 'outage', ...place, ...(hsms.length - lost < HSMS_MIN && { isFatal: true }) }]
  return [
    ...(cluster?.availabilityZones.toSorted() ?? []).flatMap((zone, index) =>
      outage(hsms.filter((hsm) => hsm.availabilityZone === zone).length, { place: `zone-${index + 1}`, zone }),
    ),
    ...hsms.slice(0, 1).flatMap(({ availabilityZone: zone, hsmId }) => outage(1, { place: 'hsm-1', zone, hsmId })),
  ]
}

type RankedFault = Readonly<{ fault: CallFault; depth: number }>

/** In a suite, a call is one step deeper in each test but the first that makes it. */
const withDepths = (faults: ReadonlyArray<CallFault>): ReadonlyArray<RankedFault> => {
  const firstTests = new Map(faults.toReversed().map(({ call }) => [call.name, call.test]))
  return [...Map.groupBy(faults, ({ call, mode }) => `${seriesOf(call)} ${mode}`).values()].flatMap((alike) => {
    if (alike.length > 2) alike.splice(1, 0, ...alike.splice(-1))
    return alike.map((fault, index) => {
      const { call, mode } = fault
      const factor = isImportant(call) && HARMFUL_MODES.includes(mode) ? 1 : HARMLESS_DEPTH_FACTOR
      return { fault, depth: factor * (index + Number(firstTests.get(call.name) !== call.test)) }
    })
  })
}

/** A session expires once in a run, whichever of its calls the fault is named after. */
const withOneExpiry = (faults: ReadonlyArray<CallFault>): ReadonlyArray<CallFault> => {
  const firsts = new Map(
    faults
      .filter(({ mode }) => mode === 'expiry')
      .toReversed()
      .map((fault) => [fault.call.test, fault]),
  )
  return faults.filter((fault) => fault.mode !== 'expiry' || firsts.get(fault.call.test) === fault)
}

/** The single faults that a search tries, with the most harmful kinds first, and those that it leaves out. */
export const runListOf = ({
  calls,
  outages,
  selection,
  allCalls = false,
  restriction,
  shard,
}: ListOptions): RunList => {
  const omitted: Omission[] = []
  const isKept = (fault: PlannedFault): boolean => {
    const isRestricted =
      fault._tag === 'call' && (fault.mode === 'race' || (fault.mode === 'crash' && restriction === 'suite'))
    const ofProgram = isRestricted ? restriction : undefined
    const reason = isSelected(selection, fault) ? ofProgram : 'options'
    if (reason !== undefined) omitted.push({ reason, plan: [fault] })
    return reason === undefined
  }
  const ranked = withDepths(withOneExpiry(calls.flatMap(faultsOf).filter(isKept))).toSorted((a, b) => a.depth - b.depth)
  const length = allCalls
    ? Infinity
    : Math.max(RUNS_MAX, ranked.findLastIndex(({ depth }) => depth <= DEPTH_ALWAYS) + 1)
  for (const { fault } of ranked.slice(length)) omitted.push({ reason: 'limit', plan: [fault] })
  const orderOf = ({ call, mode }: CallFault): number => 2 * FAILURE_MODES.indexOf(mode) + Number(!isImportant(call))
  const faults = ranked
    .slice(0, length)
    .map(({ fault }) => fault)
    .toSorted((a, b) => orderOf(a) - orderOf(b))
  const plans: Plan[] = []
  for (const fault of [...faults, ...outages.filter(isKept)]) {
    if (isInShard(shard, fault)) plans.push([fault])
    else omitted.push({ reason: 'shard', plan: [fault] })
  }
  return { plans, omitted }
}
