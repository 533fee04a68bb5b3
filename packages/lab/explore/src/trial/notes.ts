/** A note says what a run without a finding has shown, where only the program's author can tell whether that is a bug. */

import { countText } from '@hsmlab/base'
import type { ProgramCall } from '@hsmlab/operator-api'
import type { ExitEvidence } from '@hsmlab/scenario/engine'
import { countsBy } from '../compare/changes.ts'
import { type CallFault, callFaultsOf, type Plan } from '../plan/plan.ts'
import type { Baseline } from './baseline.ts'
import type { Outcome } from './evaluate.ts'
import { CLEANS_UP } from './late-exit.ts'
import { endingText } from './symptom.ts'

const hasFailed = ({ struck, result }: ProgramCall): boolean => struck === true && result !== 'OK'

/** The name of a call that a fault has failed, and that no later call made up for. `clean`: the calls of a clean run. */
export const unansweredIn = (
  calls: ReadonlyArray<ProgramCall>,
  clean: ReadonlyArray<Pick<ProgramCall, 'name'>>,
): string | undefined => {
  const [answered, usual] = [calls.filter((call) => !hasFailed(call)), clean].map((some) =>
    countsBy(some, ({ name }) => name),
  )
  return calls.find(
    (call) => hasFailed(call) && !CLEANS_UP.test(call.name) && (answered?.(call.name) ?? 0) < (usual?.(call.name) ?? 0),
  )?.name
}

/** `success`: for example `the program exits 0`. */
export const unansweredText = (success: string, name: string): string =>
  `${success}, although a call of ${name} never succeeded. Check what it used in the place of that result. A --check runs after the fault, so it must read what the program stored or sent.`

const LAST_OUTPUT = ' Its last output: '

/** A sentence that follows another one about the server. It is empty if there is no output to show. */
export const lastOutputText = ({ lastOutput }: ExitEvidence = {}): string =>
  lastOutput === undefined ? '' : LAST_OUTPUT + lastOutput.map((line) => `"${line}"`).join(', ') + '.'

/** The output differs from run to run, so notes are compared without it. */
export const withoutLastOutput = (note: string): string => note.split(LAST_OUTPUT, 1).join('')

/** Follows the subject `the server`. */
export const lateExitText = (exit: ExitEvidence): string =>
  `exits after repeated failures, and serves when it is started again. If an uncaught error ended it, catch that error and keep serving. If the exit is planned, check that a supervisor restarts it in production.${lastOutputText(exit)}`

/** The program may have found out that a call without an answer took effect. */
const withholdsResult = ({ mode }: CallFault): boolean => !['lost-answer', 'stale', 'race'].includes(mode)

/** Describes the requests that have succeeded without any result of the call, if there are some. */
const successWithout = (
  { call: { name, phase, isTimed } }: CallFault,
  { outage, allCalls = [] }: Outcome,
  { idleNames }: Baseline['limits'],
): string | undefined => {
  const own = allCalls.filter((call) => call.name === name)
  if (CLEANS_UP.test(name) || !own.some(hasFailed)) return undefined
  if (phase === 'start-up') return own.every(hasFailed) ? 'the server answers requests' : undefined
  if (outage === undefined || outage.failed === outage.sent) return undefined
  // Requests do not depend at once on a background call, or on one that renews a cache.
  const [isIdle, isRare] = [idleNames.includes(name), isTimed === true]
  if (outage.failed === 0) return isIdle && isRare ? undefined : 'every request succeeds'
  return isIdle || isRare ? undefined : 'some requests succeed'
}

const serverNotes = (fault: CallFault, outcome: Outcome, limits: Baseline['limits']): ReadonlyArray<string> => {
  const [{ name }, { outage, hasTimerStopped }] = [fault.call, outcome]
  const success = withholdsResult(fault) ? successWithout(fault, outcome, limits) : undefined
  return [
    success === undefined ? [] : unansweredText(success, name),
    hasTimerStopped === true
      ? `the server does not call ${name} again within ${limits.watch / 1000} s, although a clean run calls it in the background. Check that its thread or timer survives an error.`
      : [],
    outage?.isCutShort === true
      ? `the server is so slow that the outage lasted for only ${countText(outage.sent, 'request')}. To see whether a larger pool drains, raise --watch to some minutes.`
      : [],
  ].flat()
}

const callNotes = (plan: Plan, outcome: Outcome, { calls, limits }: Baseline): ReadonlyArray<string> => {
  const [fault] = callFaultsOf(plan)
  if (fault === undefined || plan.length > 1) return []
  if (limits.server !== undefined) return serverNotes(fault, outcome, limits)
  const name = withholdsResult(fault) ? unansweredIn(outcome.calls, calls) : undefined
  return name === undefined ? [] : [unansweredText(endingText(outcome.ending, limits), name)]
}

/** The ends of sentences that begin with the faults of `plan`. They apply only if the trial has no finding. */
export const notesOf = (plan: Plan, outcome: Outcome, baseline: Baseline): ReadonlyArray<string> => {
  if (outcome.ending._tag === 'exited' && outcome.ending.isLate) return [`the server ${lateExitText(outcome.ending)}`]
  if (outcome.ending._tag !== 'succeeded') return []
  const slow = `the server needs more than ${(baseline.limits.server?.recovery ?? 0) / 1000} s to serve again. Check that it waits on purpose, as a circuit breaker does.`
  return [...callNotes(plan, outcome, baseline), ...(outcome.recovery === 'slow' ? [slow] : [])]
}
