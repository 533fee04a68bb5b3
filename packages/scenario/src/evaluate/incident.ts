import { countText } from '@hsmlab/event-sourcing'
import type { FixPlace } from '../file/incident.ts'
import { OK, reportedAt } from '../load/samples.ts'
import type { RunEvent } from '../ports/events.ts'
import type { Evidence } from './evidence.ts'
import { callText, codeText, INJECTED } from './format.ts'
import { harmedCalls, type Hits, SLACK_MILLIS } from './hits.ts'
import type { PromiseResult } from './promises.ts'

export type Fix = Readonly<{ in: FixPlace; text: string }>

/** `not run`: the run says nothing about the program, because it was interrupted or hsmlab could not stage the incident. */
export type IncidentOutcome = 'survived' | 'failed' | 'not hit' | 'not run'

/**
 * What an incident did to the user's program. A failure has a `fix` only if the run shows that the incident caused it.
 * `cause` is the call that failed.
 */
export type IncidentResult = Readonly<{ outcome: IncidentOutcome; found: string; cause?: string; fix?: Fix }>

/** Causes whose fix is not the incident's usual one. `cause` matches the failed call, and `only` limits the entry to one incident. */
const FIXES_BY_CAUSE: ReadonlyArray<Readonly<{ cause: RegExp; only?: string; fix: Fix }>> = [
  {
    cause: /configured address/,
    fix: {
      in: 'deployment',
      text: 'Configure before each start. Run the configure tool with --cluster-id, which writes the current address of every HSM. To try that here, use it in --configure, and add --reconfigure.',
    },
  },
  {
    cause: /session key/i,
    fix: {
      in: 'program',
      text: 'Replace a lost session key. It exists on one HSM only, so create it again, or unwrap it again from its wrapped form.',
    },
  },
  {
    cause: /at least 2 HSMs.*Nothing was created/,
    only: 'one-hsm-left',
    fix: {
      in: 'program',
      text: 'Create token keys ahead of time. A new token key needs two HSMs, so use a session key if a request needs a key of its own.',
    },
  },
]

const isProgramFailure = ({ isUnexpected, isExit, step }: RunEvent): boolean =>
  isUnexpected === true && (isExit === true || step?.isCommand === true)

/** The calls of `cloudhsm-cli` are not recorded, but the HSMs count them. */
const usesOnlyUnrecordedCalls = ({ calls, observations }: Evidence): boolean => {
  const served = observations.map(({ hsms }) => hsms.reduce((sum, hsm) => sum + (hsm.served ?? 0), 0))
  return calls.length === 0 && served.some((count, i) => count > (served[i - 1] ?? Infinity))
}

const failureText = ({ scenario, samples, events }: Evidence): string | undefined => {
  const event = events.find(isProgramFailure)
  if (event !== undefined)
    return event.text.replace(/^(restart: )?the/, (_, restart) => (restart === undefined ? 'The' : 'At a restart, the'))
  const failed = samples.filter(({ code }) => code !== OK)
  const [first] = failed
  if (first === undefined) return undefined
  const all = countText(samples.length, scenario.program === undefined ? 'run' : 'request')
  return `${failed.length} of ${all} failed, the first with ${codeText(first.code)}${first.why === undefined ? '' : `: ${first.why}`}`
}

/** When the program first failed, in milliseconds from the start of the load. */
const failedAt = ({ samples, events }: Evidence): number =>
  Math.min(
    samples.reduce((first, sample) => (sample.code === OK ? first : Math.min(first, reportedAt(sample))), Infinity),
    ...events.filter(isProgramFailure).map(({ at }) => at),
  )

/** Chooses the fix by the last harmed call before the first failure, because the program has survived the earlier ones. */
const remedyOf = (evidence: Evidence, usual: Fix): Pick<IncidentResult, 'cause' | 'fix'> => {
  const { scenario, spans, output } = evidence
  const until = failedAt(evidence)
  if (spans.every(({ from }) => from > until)) return {}
  const harmed = harmedCalls(evidence).findLast((call) => call.at <= until + SLACK_MILLIS)
  const fixFor = (text: string): Fix =>
    FIXES_BY_CAUSE.find(({ cause, only = scenario.name }) => cause.test(text) && only === scenario.name)?.fix ?? usual
  if (harmed === undefined) {
    if (usesOnlyUnrecordedCalls(evidence)) return { fix: fixFor(output.lines.map(({ text }) => text).join('\n')) }
    return spans.some(({ hasHeldCall }) => hasHeldCall) ? { fix: usual } : {}
  }
  // The reason of an injected error only names the fault.
  const cause =
    harmed.reason?.includes(INJECTED) === true ? `${harmed.name} returned ${harmed.result}` : callText(harmed)
  return { cause, fix: fixFor(cause) }
}

/** Evaluates the user's program in an incident. `undefined`: the scenario is no incident, or its subject is not the user's program. */
export const evaluateIncident = (
  evidence: Evidence,
  checks: Readonly<{ hits: Hits | undefined; promises: ReadonlyArray<PromiseResult>; isInterrupted: boolean }>,
): IncidentResult | undefined => {
  const { incident } = evidence.scenario
  const { hits, promises, isInterrupted } = checks
  if (incident === undefined || hits === undefined) return undefined
  if (isInterrupted) return { outcome: 'not run', found: 'The run was interrupted.' }
  const ownProblem =
    evidence.events.find((event) => event.isUnexpected === true && !isProgramFailure(event))?.text ??
    promises.find(({ verdict }) => verdict === 'broken')?.found ??
    evidence.recordingFailure
  if (ownProblem !== undefined)
    return { outcome: 'not run', found: `hsmlab has failed, so the run says nothing about the program: ${ownProblem}` }
  const failure = failureText(evidence)
  if (failure === undefined) return { outcome: hits.calls === 0 ? 'not hit' : 'survived', found: hits.text }
  const remedy = remedyOf(evidence, { in: incident.fixIn, text: incident.fix.trim().replaceAll(/\s+/g, ' ') })
  const unexplained =
    remedy.fix === undefined ? " Nothing shows that the incident is the cause, so read the program's output." : ''
  return { outcome: 'failed', found: `${failure.replace(/\.$/, '')}.${unexplained}`, ...remedy }
}
