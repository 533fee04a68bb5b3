import type { ProgramCall } from '@hsmlab/protocol/local'
import { type Cause, CURES, type Failed } from './causes.ts'
import { keyOf, type Plan, planText } from './plan.ts'
import type { Finding, Searched } from './search.ts'
import type { Symptom } from './symptom.ts'
import type { FullTrial, Trial } from './trial.ts'
import { type Call, type Way, waysOf } from './ways.ts'

/** `not-reached`: the program did not make the call in that run. `finding`: its number, from 1. */
export type Result = Readonly<{ outcome: 'survived' | 'not-tried' | 'not-reached' | Symptom['kind']; finding?: number }>

export type ReportedFinding = Readonly<{
  cause: Cause
  symptom: Symptom['kind']
  sentence: string
  cure: string
  /** The last line that the program or the check printed. */
  said?: string
  /** It failed alike when it was run again. */
  repeats: boolean
  /** The number of plans that failed for this cause. */
  plans: number
  /** Path of the scenario that repeats it. */
  scenario: string
  output: ReadonlyArray<string>
  /** The calls of that run, from a little before the first fault on. */
  calls: ReadonlyArray<Pick<ProgramCall, 'name' | 'nth' | 'result' | 'struck'>>
}>

/** What `hsmlab chaos explore --json` prints. */
export type Report = Readonly<{
  version: 1
  command: string
  seed: number
  isInterrupted: boolean
  /** Runs of the program under faults, and the milliseconds that they took together. */
  runs: number
  millis: number
  /** The number of plans that the budget did not reach. */
  notTried: number
  /** Calls of the clean run that were too many to record. They are not tried either. */
  unrecorded: number
  findings: ReadonlyArray<ReportedFinding>
  /** The calls of the clean run, with each way in which they can fail. */
  calls: ReadonlyArray<Call & Readonly<{ ways: Partial<Record<Way, Result>> }>>
  /** Outages, pairs and mixes. */
  others: ReadonlyArray<Result & Readonly<{ faults: string }>>
  /** Path of the HTML page. */
  page: string
}>

const HANG_CURE = 'Limit each wait and retry loop, and release locks when a call fails.'

const CALLS_BEFORE = 5
const CALLS_SHOWN = 30

export const sentenceOf = ({ example: { plan, symptom, isReached } }: Finding): string =>
  isReached
    ? `When ${planText(plan)}, ${symptom.text}.`
    : `In a run that did not reach its faults, ${symptom.text}. The program may be flaky, or its runs share a file or port: try --jobs 1.`

/** Our module names the injected fault on standard error, which says nothing about the program. */
const isOfModule = (line: string): boolean => line.startsWith('libhsmlab_pkcs11:')

const saidIn = ({ symptom: { said }, output }: Failed): string | undefined =>
  said !== undefined && isOfModule(said) ? output.findLast((line) => !isOfModule(line)) : said

const reported = (finding: Finding, scenario: string): ReportedFinding => {
  const { cause, kind, repeats, trials, example } = finding
  const said = saidIn(example)
  const from = Math.max(0, example.calls.findIndex(({ struck }) => struck === true) - CALLS_BEFORE)
  return {
    cause,
    symptom: kind,
    sentence: sentenceOf(finding),
    cure: kind === 'hangs' && cause !== 'time-out' ? `${HANG_CURE} ${CURES[cause]}` : CURES[cause],
    ...(said !== undefined && { said }),
    repeats,
    plans: trials.length,
    scenario,
    output: example.output,
    calls: example.calls
      .slice(from, from + CALLS_SHOWN)
      .map(({ name, nth, result, struck }) => ({ name, nth, ...(result && { result }), ...(struck && { struck }) })),
  }
}

type Facts = Pick<Report, 'command' | 'seed' | 'isInterrupted' | 'runs' | 'millis' | 'page'>

export const reportOf = (
  facts: Facts,
  clean: FullTrial,
  searched: Searched,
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
        ways: Object.fromEntries(waysOf(call).map((way) => [way, resultOf([{ _tag: 'call', call, way }])])),
      }
    }),
    others: [...trials.map(({ plan }) => plan), ...untried]
      .filter((plan) => plan.length > 1 || plan[0]?._tag === 'outage')
      .map((plan) => ({ faults: planText(plan), ...resultOf(plan) })),
  }
}
