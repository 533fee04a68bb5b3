/** A note says what a run without a finding has shown, where only the program's author can tell whether that is a bug. */

import { countText } from '@hsmlab/event-sourcing'
import type { ProgramCall } from '@hsmlab/protocol/local'
import { countsBy } from '../compare/changes.ts'
import { callFaultsOf, type Plan } from '../plan/plan.ts'
import type { Baseline } from './baseline.ts'
import type { Outcome } from './evaluate.ts'
import { endingText } from './symptom.ts'

/** The end of a process does the work of these calls. */
const CLEANS_UP = /^C_(?:Close|Logout|Finalize|DestroyObject|FindObjectsFinal)/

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
  `${success}, although a call of ${name} never succeeded. Check what it used in the place of that result, and let a --check verify it.`

const serverNote = (
  name: string,
  { outage, calls, hasTimerStopped }: Outcome,
  { watch }: Baseline['limits'],
): string | undefined => {
  if (hasTimerStopped === true)
    return `the server does not call ${name} again within ${watch / 1000} s, although a clean run calls it in the background. Check that its thread or timer survives an error.`
  if (outage?.isCutShort === true)
    return `the server is so slow that the outage lasted for only ${countText(outage.sent, 'request')}. To see whether a larger pool drains, raise --watch to some minutes.`
  const isIgnored = outage?.failed === 0 && calls.filter(hasFailed).length >= outage.sent && !CLEANS_UP.test(name)
  return isIgnored ? unansweredText('every request succeeds', name) : undefined
}

/** The end of a sentence that begins with the faults of `plan`. */
export const noteOf = (plan: Plan, outcome: Outcome, { calls, limits }: Baseline): string | undefined => {
  const [fault] = callFaultsOf(plan)
  if (fault === undefined || plan.length > 1 || outcome.ending._tag !== 'succeeded') return undefined
  if (limits.server !== undefined) return serverNote(fault.call.name, outcome, limits)
  // The program may have found out that a call without an answer took effect.
  const name = ['lost-answer', 'stale', 'race'].includes(fault.mode) ? undefined : unansweredIn(outcome.calls, calls)
  return name && unansweredText(endingText(outcome.ending, limits), name)
}
