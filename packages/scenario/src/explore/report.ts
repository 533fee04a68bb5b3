import type { ProgramCall } from '@hsmlab/protocol/local'
import { type Cause, FIXES, type Failed } from './causes.ts'
import { keyOf, type Plan, planText } from './plan.ts'
import type { Finding, SearchResult } from './search.ts'
import type { Symptom } from './symptom.ts'
import type { FullTrial, Trial } from './trial.ts'
import { type Call, type FailureMode, failureModesOf } from './failure-modes.ts'

/** `not-reached`: the program did not make the call in that run. `finding`: the number of the finding, starting at 1. */
export type Result = Readonly<{ outcome: 'survived' | 'not-tried' | 'not-reached' | Symptom['kind']; finding?: number }>

export type ReportedFinding = Readonly<{
  cause: Cause
  symptom: Symptom['kind']
  sentence: string
  cure: string
  /** The last line that the program or the check printed. */
  said?: string
  /** Whether a second run failed with the same symptom. */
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
  /** The calls of the clean run, with the result of each failure mode. */
  calls: ReadonlyArray<Call & Readonly<{ ways: Partial<Record<FailureMode, Result>> }>>
  /** The results of outages, and of plans with several faults. */
  others: ReadonlyArray<Result & Readonly<{ faults: string }>>
  /** Path of the HTML page. */
  page: string
}>

const HANG_FIX = 'Limit each wait and retry loop, and release locks when a call fails.'

const CALLS_BEFORE = 5
const CALLS_MAX = 30

export const sentenceOf = ({ example: { plan, symptom, isReached } }: Finding): string =>
  isReached
    ? `When ${planText(plan)}, ${symptom.text}.`
    : `In a run that did not reach its faults, ${symptom.text}. The program may be flaky, or its runs share a file or port: try --jobs 1.`

/** Our PKCS#11 module logs the injected fault on standard error. That line does not explain the program's failure. */
const isOfModule = (line: string): boolean => line.startsWith('libhsmlab_pkcs11:')

const lastLineOf = ({ symptom: { said }, output }: Failed): string | undefined =>
  said !== undefined && isOfModule(said) ? output.findLast((line) => !isOfModule(line)) : said

const reported = (finding: Finding, scenario: string): ReportedFinding => {
  const { cause, kind, repeats, trials, example } = finding
  const said = lastLineOf(example)
  const from = Math.max(0, example.calls.findIndex(({ struck }) => struck === true) - CALLS_BEFORE)
  return {
    cause,
    symptom: kind,
    sentence: sentenceOf(finding),
    cure: kind === 'hangs' && cause !== 'time-out' ? `${HANG_FIX} ${FIXES[cause]}` : FIXES[cause],
    ...(said !== undefined && { said }),
    repeats,
    plans: trials.length,
    scenario,
    output: example.output,
    calls: example.calls
      .slice(from, from + CALLS_MAX)
      .map(({ name, nth, result, struck }) => ({ name, nth, ...(result && { result }), ...(struck && { struck }) })),
  }
}

type Facts = Pick<Report, 'command' | 'seed' | 'isInterrupted' | 'runs' | 'millis' | 'page'>

export const reportOf = (
  facts: Facts,
  clean: FullTrial,
  searched: SearchResult,
  scenarioPath: (finding: Finding) => string,
): Report => {
  const { trials, findings, untried } = searched
  const trialOf = new Map<string, Trial>(trials.map((trial) => [keyOf(trial.plan), trial]))
  const numberOf = new Map(
    findings.flatMap((each, index) => each.trials.map(({ plan }) => [keyOf(plan), index + 1] as const)),
  )
  const resultOf = (plan: Plan): Result => {
    const [trial, finding] = [trialOf.get(keyOf(plan)), numberOf.get(keyOf(plan))]
    if (trial === undefined) return { outcome: 'not-tried' }
    if (trial.symptom === undefined) return { outcome: trial.isReached ? 'survived' : 'not-reached' }
    return { outcome: trial.symptom.kind, ...(finding !== undefined && { finding }) }
  }
  return {
    version: 1,
    ...facts,
    notTried: untried.length,
    unrecorded: clean.unrecorded,
    findings: findings.map((finding) => reported(finding, scenarioPath(finding))),
    calls: clean.calls.map(({ api, name, nth }) => {
      const call = { api, name, nth }
      return {
        ...call,
        ways: Object.fromEntries(failureModesOf(call).map((mode) => [mode, resultOf([{ _tag: 'call', call, mode }])])),
      }
    }),
    others: [...trials.map(({ plan }) => plan), ...untried]
      .filter((plan) => plan.length > 1 || plan[0]?._tag === 'outage')
      .map((plan) => ({ faults: planText(plan), ...resultOf(plan) })),
  }
}
