import { type Acceptance, withAccepted } from '@hsmlab/audit'
import type { ProgramCall } from '@hsmlab/protocol/local'
import { type FailureMode, plainLine } from '@hsmlab/scenario/engine'
import { groupedBy } from '../compare/changes.ts'
import type { Difference } from '../compare/differences.ts'
import { type Call, callOf } from '../plan/failure-modes.ts'
import { conditionText, keyOf, type Plan, planText, testOf } from '../plan/plan.ts'
import { adviceFor } from '../search/advice.ts'
import type { Cause, FailedTrial } from '../search/findings.ts'
import { faultsOf } from '../search/plans.ts'
import type { Finding, SearchResult } from '../search/search.ts'
import { hiddenWarnings, leakWarnings, waitWarnings } from '../search/warnings.ts'
import type { Baseline } from '../trial/baseline.ts'
import type { Rank, Symptom } from '../trial/symptom.ts'

/**
 * `not-reached`: the program did not make the call in that run. `skipped`: an option or an earlier long wait excluded the fault.
 * `finding`: the number of the finding, starting at 1.
 */
export type Result = Readonly<{
  outcome: 'survived' | 'failed-cleanly' | 'not-tried' | 'not-reached' | 'skipped' | Symptom['kind']
  finding?: number
}>

export type ReportedFinding = Readonly<{
  /** The name in a file of accepted findings. */
  id: string
  /** The first two parts of the id. Findings with the same prefix often have the same fix. */
  prefix: string
  /** The test of a suite in which the finding appears. */
  test?: string
  rank: Rank
  cause: Cause
  symptom: Symptom['kind']
  sentence: string
  /** Empty if only the user's check has failed. */
  cure: string
  /** The last lines of a check that failed. */
  checkOutput?: ReadonlyArray<string>
  /** The most relevant line that the program or the check printed. */
  said?: string
  /** How the resources differ from those of the clean run. */
  differences: ReadonlyArray<Pick<Difference, 'change' | 'kind' | 'text'>>
  /** False if a second run did not fail with the same symptom. */
  repeats: boolean
  /** The number of plans that failed for this cause. */
  plans: number
  /** Path of the scenario that reproduces the finding. */
  scenario: string
  output: ReadonlyArray<string>
  /** The calls of the example run, starting shortly before the first fault. */
  calls: ReadonlyArray<Pick<ProgramCall, 'name' | 'nth' | 'result' | 'struck'>>
}>

/** The output of `hsmlab chaos explore --json`. */
export type Report = Readonly<{
  version: 1
  /** `failed`: a finding reaches `failOn`. `inconclusive`: none does, but the first round is incomplete, a test was left out, or no fault hit a call. */
  verdict: 'passed' | 'failed' | 'inconclusive'
  /** The least harmful rank that fails the search. 0: none does. */
  failOn: Rank | 0
  command: string
  seed: number
  isInterrupted: boolean
  /** The number of runs with faults, and the duration of the search in milliseconds. */
  runs: number
  millis: number
  /** The number of plans that were not run within the time budget. */
  notTried: number
  /** The number of calls of the clean run that exceeded the recording's limit. No faults are tried on them. */
  unrecorded: number
  findings: ReadonlyArray<ReportedFinding>
  accepted: ReadonlyArray<ReportedFinding & Readonly<{ acceptedBy: Acceptance }>>
  warnings: ReadonlyArray<string>
  /** The runs that failed without damage under a fault that allows this, for each test of a suite, or for the whole program. */
  allowedFailures: ReadonlyArray<Readonly<{ test?: string; faults: ReadonlyArray<string> }>>
  /** The tests of a suite that were not searched, because they fail or make no call when they run alone. */
  testsLeftOut: ReadonlyArray<string>
  /** The calls of the clean run, with the result of each failure mode. */
  calls: ReadonlyArray<Call & Readonly<{ ways: Partial<Record<FailureMode, Result>> }>>
  /** The results of outages, and of plans with several faults. */
  others: ReadonlyArray<Result & Readonly<{ faults: string }>>
  /** Path of the HTML page. */
  page: string
}>

const CALLS_BEFORE = 5
const CALLS_MAX = 30
const DIFFERENCES_MAX = 100

export const sentenceOf = ({ plan, symptom, isReached }: FailedTrial): string =>
  isReached
    ? `${conditionText(plan)}, ${symptom.text}.`
    : `In a run that did not reach its faults, ${symptom.text}. The program may be flaky.`

const reported = (finding: Finding, scenario: string): ReportedFinding => {
  const { id, prefix, cause, repeats, trials, example } = finding
  const { kind, rank, reason, checkOutput, differences = [] } = example.symptom
  const test = testOf(example.plan)
  const from = Math.max(0, example.calls.findIndex(({ struck }) => struck === true) - CALLS_BEFORE)
  return {
    id,
    prefix,
    ...(test !== undefined && { test }),
    rank,
    cause,
    symptom: kind,
    sentence: sentenceOf(example),
    cure: adviceFor(example, cause),
    ...(checkOutput !== undefined && { checkOutput }),
    ...(reason !== undefined && { said: reason }),
    differences: differences
      .slice(0, DIFFERENCES_MAX)
      .map((each) => ({ change: each.change, kind: each.kind, text: each.text })),
    repeats,
    plans: trials.length,
    scenario,
    output: example.output,
    calls: example.calls
      .slice(from, from + CALLS_MAX)
      .map(({ name, nth, result, struck }) => ({ name, nth, ...(result && { result }), ...(struck && { struck }) })),
  }
}

export type ReportOptions = Pick<
  Report,
  'command' | 'seed' | 'isInterrupted' | 'runs' | 'millis' | 'page' | 'failOn' | 'warnings'
> &
  Readonly<{
    acceptances: ReadonlyArray<Acceptance>
    /** Whether runs overlapped. A failure that does not repeat alone is then blamed on that, and is only a warning. */
    isParallel: boolean
    scenarioPath: (finding: Finding) => string
    /** Why a test was not searched, by its name. */
    leftOut: ReadonlyMap<string, string>
  }>

export const reportOf = (options: ReportOptions, baseline: Baseline, searched: SearchResult): Report => {
  const { acceptances, isParallel, scenarioPath, leftOut, ...facts } = options
  const { trials, untried, isFirstRoundComplete } = searched
  const isDisturbed = ({ repeats }: Finding): boolean => isParallel && !repeats && !facts.isInterrupted
  const named = searched.findings
    .filter((finding) => !isDisturbed(finding))
    .map((finding) => {
      const [rule = '', name = ''] = finding.prefix.split('/')
      return { finding, id: finding.id, rule, subject: { name } }
    })
  const { findings: open, accepted, stale } = withAccepted(named, acceptances)
  const numberOf = new Map(
    open
      .flatMap(({ finding }, index) => finding.trials.map(({ plan }) => [keyOf(plan), index + 1] as const))
      .toReversed(),
  )
  const untriedKeys = new Set(untried.map(keyOf))
  const resultOf = (plan: Plan): Result => {
    const [trial, finding] = [trials.get(keyOf(plan)), numberOf.get(keyOf(plan))]
    if (trial === undefined) return { outcome: untriedKeys.has(keyOf(plan)) ? 'not-tried' : 'skipped' }
    if (trial.symptom !== undefined) return { outcome: trial.symptom.kind, ...(finding !== undefined && { finding }) }
    if (!trial.isReached) return { outcome: 'not-reached' }
    return { outcome: trial.hasFailedCleanly ? 'failed-cleanly' : 'survived' }
  }
  const findings = open.map(({ finding }) => reported(finding, scenarioPath(finding)))
  const hidden = accepted.map(({ finding, acceptedBy }) => ({
    ...reported(finding, scenarioPath(finding)),
    acceptedBy,
  }))
  const all = [...trials].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })).map(([, trial]) => trial)
  const allowed = groupedBy(
    all.filter(({ hasFailedCleanly }) => hasFailedCleanly),
    ({ plan }) => testOf(plan) ?? '',
  )
  const isConclusive = isFirstRoundComplete && leftOut.size === 0 && all.some(({ isReached }) => isReached)
  const withoutFailure = isConclusive ? 'passed' : 'inconclusive'
  return {
    version: 1,
    verdict: findings.some(({ rank }) => rank <= facts.failOn) ? 'failed' : withoutFailure,
    ...facts,
    notTried: untried.length,
    unrecorded: baseline.unrecorded,
    findings,
    accepted: hidden,
    allowedFailures: [...allowed].map(([test, runs]) => ({
      ...(test !== '' && { test }),
      faults: runs.map(({ plan }) => planText(plan)),
    })),
    testsLeftOut: [...leftOut.keys()],
    warnings: [
      ...facts.warnings,
      ...baseline.warnings,
      ...[...leftOut].map(([test, reason]) => `The test ${plainLine(test)} was not searched. ${reason}`),
      ...waitWarnings(all),
      ...leakWarnings(all),
      ...hiddenWarnings(hidden),
      ...searched.findings
        .filter(isDisturbed)
        .map(
          ({ example }) =>
            `${sentenceOf(example)} This did not repeat in a run alone. If runs share a file or a port, use --jobs 1.`,
        ),
      ...(untried.length > 0 ? [] : stale).map(
        ({ line }) => `Line ${line} of the accepted file matches no finding of the faults that were tried.`,
      ),
    ],
    calls: baseline.calls.map(callOf).map((call) => {
      return { ...call, ways: Object.fromEntries(faultsOf(call).map((fault) => [fault.mode, resultOf([fault])])) }
    }),
    others: [...[...trials.values()].map(({ plan }) => plan), ...untried]
      .filter((plan) => plan.length > 1 || plan[0]?._tag === 'outage')
      .map((plan) => ({ faults: planText(plan), ...resultOf(plan) })),
  }
}
