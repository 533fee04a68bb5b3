import { type Acceptance, withAccepted } from '@hsmlab/audit'
import type { ProgramCall } from '@hsmlab/operator-api'
import { type FailureMode, plainLine } from '@hsmlab/scenario/engine'
import type { Difference } from '../compare/differences.ts'
import { type Call, callOf } from '../plan/failure-modes.ts'
import { conditionText, keyOf, type Plan, planText, testOf } from '../plan/plan.ts'
import { adviceFor } from '../search/advice.ts'
import { type Cause, sentenceOf } from '../search/findings.ts'
import { advisedCause } from '../search/cluster-causes.ts'
import { acceptableAs, INCIDENT } from '../search/ids.ts'
import { faultsOf, type Omission } from '../search/run-list.ts'
import { type Finding, needsFullWait, type SearchResult } from '../search/search.ts'
import type { Shard } from '../search/shard.ts'
import { hiddenWarnings, leakWarnings, noteSentences, waitWarnings } from '../search/warnings.ts'
import type { Baseline } from '../trial/baseline.ts'
import type { Rank, Symptom } from '../trial/symptom.ts'
import type { Trial } from '../trial/trial.ts'
import { type Check, isReached as hasReached } from '../trial/verdict.ts'
import { type MissedFault, missedFaultsOf, type OmittedRuns, omittedRunsOf } from './coverage.ts'

/**
 * `not-reached`: the fault hit nothing. `not-tried` and `skipped`: the report's `leftOut` has the reason.
 * `finding`: the number of the finding, starting at 1.
 */
export type Result = Readonly<{
  outcome: 'survived' | 'failed-cleanly' | 'possible-loss' | 'not-tried' | 'not-reached' | 'skipped' | Symptom['kind']
  finding?: number
  /** The evidence of a run without a finding: the number of calls that were hit, and what was examined. */
  hits?: number
  checks?: ReadonlyArray<Check>
}>

export type ReportedFinding = Readonly<{
  /** The name in a file of accepted findings. */
  id: string
  /** The first two parts of the id. Findings with the same prefix often have the same fix. */
  prefix: string
  /** The test of a suite, or the one of several clients, in which the finding appears. */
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
  /** The last lines of a server that has exited, unless they prove a crash. */
  lastOutput?: ReadonlyArray<string>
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
  /** `failed`: a finding reaches `failOn`. `inconclusive`: none does, but the list of runs is not done, or a fault could not be made to hit. */
  verdict: 'passed' | 'failed' | 'inconclusive'
  /** The least harmful rank that fails the search. 0: none does. */
  failOn: Rank | 0
  command: string
  /** The rules that hold by default, and were off. */
  rulesOff: ReadonlyArray<string>
  seed: number
  isInterrupted: boolean
  shard?: Shard
  /** How long a server was watched for the calls of its timers, in milliseconds. */
  watchMillis?: number
  /** The number of runs with faults, and the duration of the search in milliseconds. */
  runs: number
  millis: number
  /** The number of plans that were not run within the limits on time and runs. */
  notTried: number
  /** Without the user's check, wrong output goes unnoticed. */
  hasCheck: boolean
  leftOut: ReadonlyArray<OmittedRuns>
  notHit: ReadonlyArray<MissedFault>
  /** One sentence for each resource that may be lost. Only a check can decide that. */
  possibleLosses: ReadonlyArray<string>
  /** The number of calls of the clean run that exceeded the recording's limit. No faults are tried on them. */
  unrecorded: number
  findings: ReadonlyArray<ReportedFinding>
  accepted: ReadonlyArray<ReportedFinding & Readonly<{ acceptedBy: Acceptance }>>
  warnings: ReadonlyArray<string>
  /** What the user should look at in runs without a finding. */
  notes: ReadonlyArray<string>
  /** The runs that failed under a fault that allows this, for each test or the whole program. `checks`: what was examined after all of them. */
  allowedFailures: ReadonlyArray<
    Readonly<{ test?: string; faults: ReadonlyArray<string>; checks: ReadonlyArray<Check> }>
  >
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

const reported = (finding: Finding, scenario: string): ReportedFinding => {
  const { id, prefix, cause, repeats, trials, example } = finding
  const { kind, rank, reason, checkOutput, exit, differences = [] } = example.symptom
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
    cure: adviceFor(example.symptom, advisedCause(example, cause), example.calls),
    ...(checkOutput !== undefined && { checkOutput }),
    ...(reason !== undefined && { said: reason }),
    ...(exit?.lastOutput !== undefined && { lastOutput: exit.lastOutput }),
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
  'command' | 'seed' | 'isInterrupted' | 'runs' | 'millis' | 'page' | 'failOn' | 'warnings' | 'shard' | 'rulesOff'
> &
  Readonly<{
    acceptances: ReadonlyArray<Acceptance>
    /** Whether runs overlapped. A failure that does not repeat alone may then be due to that. */
    isParallel: boolean
    scenarioPath: (finding: Finding) => string
    /** Why a test was not searched, by its name. */
    leftOut: ReadonlyMap<string, string>
  }>

const isUntried = ({ reason }: Omission): boolean => reason === 'time' || reason === 'limit' || reason === 'test'

const resultOfTrial = (trial: Trial, finding: number | undefined): Result => {
  if (trial._tag === 'finding') return { outcome: trial.symptom.kind, ...(finding !== undefined && { finding }) }
  if (trial._tag === 'not-hit') return { outcome: 'not-reached' }
  const outcome = trial.failure === undefined ? 'survived' : 'failed-cleanly'
  return {
    outcome: trial.possibleLosses.length > 0 ? 'possible-loss' : outcome,
    hits: trial.hits.length,
    checks: trial.checks,
  }
}

const allowedFailuresOf = (trials: ReadonlyArray<Trial>): Report['allowedFailures'] => {
  const failed = trials.flatMap((trial) =>
    trial._tag === 'survived' && trial.failure !== undefined && trial.possibleLosses.length === 0 ? trial : [],
  )
  return [...Map.groupBy(failed, ({ plan }) => testOf(plan) ?? '')].map(([test, runs]) => ({
    ...(test !== '' && { test }),
    faults: runs.map(({ plan }) => planText(plan)),
    checks: runs[0]?.checks.filter((check) => runs.every(({ checks }) => checks.includes(check))) ?? [],
  }))
}

export const possibleLossSentences = (trials: ReadonlyArray<Trial>): ReadonlyArray<string> => {
  const all = trials.flatMap(({ plan, possibleLosses }) => possibleLosses.map((loss) => ({ ...loss, plan })))
  return [...Map.groupBy(all, ({ kind, id }) => `${kind} ${id}`).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ plan, text }) => `${conditionText(plan)}, ${text}.`),
  )
}

export const reportOf = (options: ReportOptions, baseline: Baseline, searched: SearchResult): Report => {
  const { acceptances, isParallel, scenarioPath, leftOut, ...facts } = options
  const { trials, omitted } = searched
  const untried = omitted.filter(isUntried).map(({ plan }) => plan)
  // A busy machine can cause a hang, and another run can cause a failure. Neither can destroy this run's resources, or keep a server down
  // for the full wait.
  const isDisturbed = ({ repeats, example: { symptom, recovery } }: Finding): boolean =>
    !repeats &&
    recovery !== 'not-in-full-wait' &&
    !facts.isInterrupted &&
    (symptom.kind === 'hangs' || (isParallel && symptom.kind !== 'loses-data'))
  const isUnconfirmed = ({ example }: Finding): boolean => needsFullWait(example)
  const named = searched.findings
    .filter((finding) => !isDisturbed(finding) && !isUnconfirmed(finding))
    .map((finding) => ({ finding, ...acceptableAs(finding) }))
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
    return resultOfTrial(trial, finding)
  }
  const findings = open.map(({ finding }) => reported(finding, scenarioPath(finding)))
  const hidden = accepted.map(({ finding, acceptedBy }) => ({
    ...reported(finding, scenarioPath(finding)),
    acceptedBy,
  }))
  const all = [...trials].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })).map(([, trial]) => trial)
  const notHit = missedFaultsOf(all)
  const isDone =
    omitted.every(({ reason }) => reason !== 'time' && reason !== 'test') && !searched.findings.some(isUnconfirmed)
  const isConclusive = isDone && all.some(hasReached) && !notHit.some(({ isGap }) => isGap)
  const withoutFailure = isConclusive ? 'passed' : 'inconclusive'
  return {
    version: 1,
    verdict: findings.some(({ rank }) => rank <= facts.failOn) ? 'failed' : withoutFailure,
    ...facts,
    notTried: untried.length,
    leftOut: omittedRunsOf(omitted),
    notHit,
    ...(baseline.limits.server && { watchMillis: baseline.limits.watch }),
    notes: noteSentences(all),
    hasCheck: baseline.hasCheck,
    possibleLosses: possibleLossSentences(all),
    unrecorded: baseline.unrecorded,
    findings,
    accepted: hidden,
    allowedFailures: allowedFailuresOf(all),
    testsLeftOut: [...leftOut.keys()],
    warnings: [
      ...facts.warnings,
      ...(facts.shard !== undefined && isDone && !all.some(hasReached)
        ? ['No fault of this shard hit a call, so it has checked nothing. Use fewer shards.']
        : []),
      ...baseline.warnings,
      ...[...leftOut].map(([test, reason]) => `The test ${plainLine(test)} was not searched. ${reason}`),
      ...waitWarnings(all),
      ...leakWarnings(all),
      ...hiddenWarnings(hidden),
      ...searched.findings
        .filter(isUnconfirmed)
        .map(({ example }) => `${sentenceOf(example)} hsmlab stopped before it could wait longer.`),
      ...searched.findings
        .filter(isDisturbed)
        .map(
          ({ example }) =>
            `${sentenceOf(example)} This did not repeat in a run alone.${isParallel ? ' If runs share a file or a port, use --jobs 1.' : ''}`,
        ),
      ...(untried.length > 0 || facts.shard !== undefined ? [] : stale)
        .filter(({ pattern }) => !pattern.includes(`/${INCIDENT}`))
        .map(({ line }) => `Line ${line} of the accepted file matches no finding of the faults that were tried.`),
    ],
    calls: baseline.calls.map(callOf).map((call) => {
      return { ...call, ways: Object.fromEntries(faultsOf(call).map((fault) => [fault.mode, resultOf([fault])])) }
    }),
    others: [...[...trials.values()].map(({ plan }) => plan), ...untried]
      .filter((plan) => plan.length > 1 || plan[0]?._tag === 'outage')
      .map((plan) => ({ faults: planText(plan), ...resultOf(plan) })),
  }
}
