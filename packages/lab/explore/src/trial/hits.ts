import * as E from 'fp-ts/lib/Either.js'
import { reachesHsm } from '@hsmlab/scenario/engine'
import { type RecordedCall, serviceOf } from '../plan/failure-modes.ts'
import { isSameCall, type Plan, type PlannedFault } from '../plan/plan.ts'
import type { Baseline } from './baseline.ts'
import type { Outcome } from './evaluate.ts'
import { type Hits, hitsOr, type Miss } from './verdict.ts'

/** The calls that have renewed the short session, or have followed its end. hsmlab delays the session's first call until then. */
const afterExpiry = (calls: ReadonlyArray<RecordedCall>): ReadonlyArray<RecordedCall> => {
  const renewals = calls.filter(({ name }) => name.startsWith('sts:AssumeRole')).slice(1)
  const [first, ...others] = calls.filter(({ hasSession }) => hasSession === true)
  const endedAt = first?.micros === undefined ? Infinity : first.atMicros + first.micros
  return [...renewals, ...others.filter(({ atMicros }) => atMicros >= endedAt)]
}

const hitsOfFault = (fault: PlannedFault, { calls, copy }: Outcome, { isRegular }: Baseline): E.Either<Miss, Hits> => {
  if (fault._tag === 'outage') {
    const exposed = calls.filter((call) => call.phase !== 'start-up' && reachesHsm(call))
    return hitsOr(exposed, { reason: 'the program did not use the HSMs', isGap: true })
  }
  const { call, mode } = fault
  if (mode === 'expiry')
    return hitsOr(afterExpiry(calls), { reason: 'the program made no call after its session had ended', isGap: false })
  const isTarget = (each: RecordedCall): boolean =>
    mode === 'unavailable' ? serviceOf(each) === serviceOf(call) : isSameCall(each, call)
  const struck = calls.filter((each) => each.struck === true && isTarget(each))
  if (mode === 'race' && struck.length > 0 && copy?.hasOverlapped !== true)
    return E.left({ reason: 'the copies never overlapped', isGap: true })
  return hitsOr(struck, { reason: 'the program did not make that call', isGap: isRegular(call) })
}

/** The calls that the faults of a plan have reached. Left: one of the faults has reached none. */
export const hitsOf = (plan: Plan, outcome: Outcome, baseline: Baseline): E.Either<Miss, Hits> => {
  const all = E.sequenceArray(plan.map((fault) => hitsOfFault(fault, outcome, baseline)))
  return E.isLeft(all) ? all : hitsOr(all.right.flat(), { reason: 'the run has no fault', isGap: false })
}
