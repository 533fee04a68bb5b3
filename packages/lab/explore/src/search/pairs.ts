import { createHash } from 'node:crypto'
import type { FailureMode } from '@hsmlab/scenario/engine'
import { isPersistent } from '../plan/failure-modes.ts'
import type { CallFault, Outage, Plan } from '../plan/plan.ts'
import type { Trial } from '../trial/trial.ts'
import { faultsOf } from './run-list.ts'

/** Every fourth pair of faults is combined with an outage. */
const MIX_EVERY = 4
/** A second fault hits one of this many calls after the first. */
const FOLLOWERS_MAX = 200

/** Whether a fault is over after one call, so that a second fault can hit the program's recovery. */
export const isMomentary = (mode: FailureMode): boolean =>
  !isPersistent(mode) && !['stall', 'crash', 'race', 'expiry'].includes(mode)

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
