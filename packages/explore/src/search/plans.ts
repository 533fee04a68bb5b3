import { createHash } from 'node:crypto'
import type { InstanceStatus } from '@hsmlab/protocol/local'
import { FAILURE_MODES, type FailureMode } from '@hsmlab/scenario/engine'
import { type Call, callOf, failureModesOf, hasEffect, isPersistent, seriesOf } from '../plan/failure-modes.ts'
import type { CallFault, Outage, Plan } from '../plan/plan.ts'
import type { Trial } from '../trial/trial.ts'

/** A key must be on two HSMs, so a program can survive the loss of a zone only if the cluster has three zones. */
const ZONES_MIN = 3
/** Every fourth pair of faults is combined with an outage. */
const MIX_EVERY = 4
/** A second fault hits one of this many calls after the first. */
const FOLLOWERS_MAX = 200

/** In the later tests of a suite, these faults come early, and the others start in a late round. */
const REVEALING_MODES: ReadonlyArray<FailureMode> = ['error', 'persistent', 'lost-answer']
const LATE_ROUND = 3

/** Calls that change or use keys and data are the most likely to reveal a harmful bug. */
export const isImportant = (call: Call): boolean =>
  hasEffect(call) || /^C_(?:Sign|Verify|Encrypt|Decrypt|Wrap|FindObjectsInit)|:/.test(call.name)

/** Every failure mode of a call. */
export const faultsOf = (recorded: Call): ReadonlyArray<CallFault> => {
  const call = callOf(recorded)
  return failureModesOf(call).map((mode) => ({ _tag: 'call', call, mode }))
}

const orderOf = ({ call, mode }: CallFault): number =>
  (isImportant(call) && call.phase !== 'start-up' ? 0 : FAILURE_MODES.length) + FAILURE_MODES.indexOf(mode)

/**
 * Sorts faults into rounds: the first call of each name, then the last, then the second, and so on. A small budget therefore covers every
 * kind of call, even if the program signs a thousand times. `faults` are in the order of their calls. In a suite, only the first
 * test with a call starts in the first round, so that the size of that round does not grow with the number of tests.
 */
export const roundsOf = (faults: ReadonlyArray<CallFault>): ReadonlyArray<ReadonlyArray<CallFault>> => {
  const series = new Map<string, CallFault[]>()
  for (const fault of faults) {
    const key = `${seriesOf(fault.call)} ${fault.mode}`
    const alike = series.get(key) ?? []
    alike.push(fault)
    series.set(key, alike)
  }
  const rounds: CallFault[][] = []
  const firstTests = new Map(faults.toReversed().map(({ call }) => [call.name, call.test]))
  const delayOf = ({ call, mode }: CallFault): number => {
    if (firstTests.get(call.name) === call.test) return 0
    return isImportant(call) && REVEALING_MODES.includes(mode) ? 1 : LATE_ROUND
  }
  for (const alike of series.values()) {
    if (alike.length > 2) alike.splice(1, 0, ...alike.splice(-1))
    for (const [round, fault] of alike.entries()) (rounds[round + delayOf(fault)] ??= []).push(fault)
  }
  return Array.from(rounds, (round: CallFault[] | undefined = []) => round.toSorted((a, b) => orderOf(a) - orderOf(b)))
}

/** The outages that the first cluster tolerates: each zone, and one HSM. Scenarios number zones and HSMs in zone order. */
export const outagesOf = ({ clusters: [cluster] }: InstanceStatus): ReadonlyArray<Outage> => {
  const hsms = cluster?.hsms.toSorted((a, b) => (a.availabilityZone < b.availabilityZone ? -1 : 1)) ?? []
  const [first] = hsms
  if (first === undefined || new Set(hsms.map((hsm) => hsm.availabilityZone)).size < ZONES_MIN) return []
  const zones = cluster?.availabilityZones.toSorted() ?? []
  return [
    ...zones.map((zone, index): Outage => ({ _tag: 'outage', place: `zone-${index + 1}`, zone })),
    { _tag: 'outage', place: 'hsm-1', zone: first.availabilityZone, hsmId: first.hsmId },
  ]
}

/** Whether a fault is over after one call, so that a second fault can hit the program's recovery. */
export const isMomentary = (mode: FailureMode): boolean =>
  !isPersistent(mode) && !['stall', 'crash', 'race'].includes(mode)

/** Candidates for a second fault: the faults on the calls that followed the trial's first fault, in the same phase. */
const followers = ({ calls }: Trial): ReadonlyArray<CallFault> => {
  const first = calls.findIndex(({ struck }) => struck === true)
  return calls
    .slice(first + 1, first + 1 + FOLLOWERS_MAX)
    .filter(({ phase }) => phase === calls[first]?.phase)
    .flatMap(faultsOf)
    .filter(({ mode }) => isMomentary(mode) || mode === 'persistent')
}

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
