import type { ResourceState } from '@hsmlab/audit'
import {
  actionsOf,
  type CheckOutput,
  type HitEvidence,
  isProgramFailure,
  NO_ANSWER,
  OK,
  type Result,
  type SeenCall,
} from '@hsmlab/scenario/engine'
import { changesOf, type Stretch } from '../compare/changes.ts'
import { resourceIds } from '../compare/resource-ids.ts'
import { isLasting } from '../search/advice.ts'
import { causeOfCall } from '../search/cluster-causes.ts'
import type { Ending } from '../trial/attempt.ts'
import type { CleanBehaviour, Outcome } from '../trial/evaluate.ts'
import { failedCallsIn, isLateExit } from '../trial/late-exit.ts'
import { RELEASES } from '../trial/leaks.ts'
import { FULL_WAIT_MILLIS } from '../trial/recovery.ts'
import { retryStormIn } from '../trial/retry-storm.ts'
import type { Interruption, ServerExit } from '../trial/symptom.ts'
import { steadyStateOf } from './steady-state.ts'

/** In milliseconds since the load began. */
type Span = Readonly<{ from: number; to: number }>

/** One run or request. `isAfterFault`: it ended after the first fault had begun. */
export type TimedResult = Span & Readonly<{ result: Result; isAfterFault: boolean; held?: Outcome['held'] }>

/** The state at one moment after the incident. The span is that of the check. */
export type Inspection = Span & Readonly<{ end: ResourceState; check: CheckOutput | undefined }>

/** What was seen of a program in an incident. */
export type Observation = Pick<CleanBehaviour, 'limits' | 'checkPassesAtStart'> &
  Readonly<{
    /** The state before the fault, and the last runs or requests that led to it. */
    start: ResourceState
    clean: ReadonlyArray<Stretch>
    /** What a server does without faults besides its requests: the work of its timers, and a start if one was needed. */
    otherWork: ReadonlyArray<Stretch>
    /** The sessions and session keys that the program holds without faults, and that a server holds after the incident. */
    usuallyHeld: Outcome['held']
    held: Outcome['held']
    watch: number | undefined
    /** Whether the runs followed each other, so that the state could be read between them. */
    isSerial: boolean
    runs: ReadonlyArray<TimedResult>
    /** A server has one. A command has one before its run without faults, and one after it. */
    inspections: ReadonlyArray<Inspection>
    interruption: Interruption | undefined
    loadEndedAt: number
    healedAt: number
  }>

/** One input of the search's evaluation. */
export type Comparison = Readonly<{ outcome: Outcome; baseline: CleanBehaviour }>

/** The other actions of a timeline may change resources, which could not be told from the program's changes. */
const LOAD_ACTIONS = ['pause-load', 'resume-load', 'restart', 'wait-until-agreed', 'create-hsm', 'delete-hsm']

export const isDuring = ({ from, to }: Span, { at }: SeenCall): boolean => at >= from && at <= to

/** The runs, requests and steps of the user that have failed, with the time at which each one ended. */
export const failuresOf = (
  { runs }: Observation,
  { events }: HitEvidence,
): ReadonlyArray<Pick<TimedResult, 'to' | 'result'>> =>
  [
    ...runs.filter(({ result }) => result.code !== OK),
    ...events
      .filter(isProgramFailure)
      .map(({ at, text }) => ({ to: at, result: { code: 'a step has failed', why: text } })),
  ].toSorted((a, b) => a.to - b.to)

const endingOfRun = (result: Result = { code: OK }): Ending => {
  if (result.code === NO_ANSWER) return { _tag: 'hung' }
  return result.code === OK ? { _tag: 'succeeded' } : { _tag: 'failed', result }
}

/** The first run that the incident has harmed, with its calls and those of a clean run. */
export const hitRunOf = ({ runs }: Observation, { calls }: HitEvidence) => {
  const callsOf = (run: Span | undefined) => calls.filter((call) => run !== undefined && isDuring(run, call))
  const struck = calls.find((call) => call.struck === true)
  const run = runs.find((each) => struck !== undefined && isDuring(each, struck))
  return { run, calls: callsOf(run), clean: callsOf(runs.findLast(({ result }) => result.code === OK)) }
}

/** The exit of a server that served again after its restart. It is not late if the server was stuck on an error that no waiting ends. */
export const exitOf = (
  { interruption, runs }: Observation,
  { events, calls }: HitEvidence,
): (ServerExit & Readonly<{ isLate: boolean }>) | undefined => {
  const exit = events.find(({ isExit }) => isExit === true)
  if (exit === undefined || interruption?._tag !== 'until-restart') return undefined
  const failed = failedCallsIn(calls.filter(({ at, struck }) => struck === true && at <= exit.at))
  const later = runs.filter(({ from }) => from > (failed[0]?.at ?? Infinity) && from <= exit.at)
  const failedBefore = failed.filter(({ at }) => at < (later[0]?.from ?? Infinity)).length
  const isStuck = failed.slice(-1).some((call) => isLasting(causeOfCall(call, false)))
  const isLate = !isStuck && isLateExit(exit, failed, { results: later.map(({ result }) => result), failedBefore })
  return { ...exit, failedCalls: failed.length, isLate }
}

/** Describes the service alone, so that an accepted loss cannot hide an outage. */
const serviceOf = (observation: Observation, evidence: HitEvidence): Outcome => {
  const { limits, loadEndedAt } = observation
  const isServer = limits.server !== undefined
  const exit = exitOf(observation, evidence)
  // An exit is no request.
  const events = evidence.events.filter(({ isExit }) => isExit !== true || exit === undefined)
  const all = failuresOf(observation, { ...evidence, events })
  const outage = observation.interruption && {
    ...observation.interruption,
    ...(exit && { exit }),
  }
  const [first] = all
  // A command that has failed runs again only to show an outage, and a lease may lock those runs out.
  const count = isServer ? all.length : Math.max(1, all.filter(({ to }) => to <= loadEndedAt).length)
  const lost = first && ({ _tag: 'lost', count, unit: isServer ? 'request' : 'run', result: first.result } as const)
  const hit = hitRunOf(observation, evidence)
  return {
    ending: endingOfRun(isServer ? undefined : first?.result),
    interruption: exit?.isLate === true ? (lost ?? outage) : (outage ?? lost),
    storm: observation.isSerial ? retryStormIn(hit.calls, hit.clean) : undefined,
    changes: changesOf([]),
    calls: evidence.calls,
    check: undefined,
    held: undefined,
    waited: undefined,
    copy: undefined,
  }
}

/** Describes only what the program holds. As in a search, a program that could not release something, or that started over, is excused. */
export const holdingsOf = (
  observation: Observation,
  evidence: HitEvidence,
  { outcome, baseline }: Comparison,
): Comparison => {
  const { run, calls, clean } = hitRunOf(observation, evidence)
  const isExcused = evidence.calls.some(
    (call) =>
      call.struck === true && (RELEASES.test(call.name) || ['login', 'session-key'].includes(causeOfCall(call, false))),
  )
  const isServer = observation.limits.server !== undefined
  const held = run === undefined || isExcused ? undefined : (isServer ? observation : run).held
  return {
    outcome: { ...outcome, held, calls, interruption: undefined, storm: undefined },
    baseline: { ...baseline, calls: clean },
  }
}

/**
 * Translates an incident for the search's evaluation: the service, and the data at each inspection. The calls that the incident has harmed
 * must be marked as struck.
 */
export const comparisonsOf = (
  observation: Observation,
  evidence: HitEvidence,
): readonly [Comparison, ...Comparison[]] => {
  const { start, clean, isSerial, runs, inspections, interruption, limits, checkPassesAtStart } = observation
  const service = serviceOf(observation, evidence)
  const [first, second] = inspections
  const isCompared = actionsOf(evidence.scenario).every((action) => LOAD_ACTIONS.includes(action.do))
  const next = { start, end: first?.end ?? start }
  const isUndisturbed = service.interruption === undefined
  // A name or a content may depend on the time, which only a later run shows.
  const after = first && second && isUndisturbed ? [{ start: first.end, end: second.end }] : []
  const { once, later, isPredictable } = steadyStateOf(clean, next, observation.otherWork, after)
  const baseline = {
    once,
    twice: undefined,
    idOf: resourceIds(once),
    held: observation.usuallyHeld,
    checkPassesAtStart,
    hasFixedWork: false,
    isSteadyState: true,
    calls: evidence.calls,
    limits,
  }
  const ofData = inspections.map((inspection): Comparison => {
    const { end, from, check } = inspection
    const before = runs.filter(({ isAfterFault, to }) => isAfterFault && to <= from)
    const isSingleRun = limits.server === undefined && isSerial && before.length === 1
    const isDown = interruption?._tag === 'for-good'
    const ofServer: Ending = isDown
      ? {
          _tag: 'not-serving',
          result: { code: NO_ANSWER, ...interruption.result },
          millis: Math.max(FULL_WAIT_MILLIS, limits.server?.recovery ?? 0),
        }
      : { _tag: 'succeeded' }
    // A check that needs a server that is down, or whose own client has stale addresses, says nothing about the data.
    const isVoid =
      check?.code !== OK &&
      ((isDown && limits.server !== undefined) ||
        evidence.calls.some((call) => call.reasonCode === 'stale-address' && isDuring(inspection, call)))
    return {
      outcome: {
        ...service,
        ending: limits.server === undefined ? endingOfRun(before.at(-1)?.result) : ofServer,
        changes: changesOf(isCompared ? [{ start, end }] : []),
        calls: evidence.calls.filter(({ at }) => at >= (before[0]?.from ?? 0) && at < from),
        check: isVoid ? undefined : check,
      },
      baseline:
        isSingleRun && isPredictable && isCompared
          ? { ...baseline, once: [...once, ...later], hasFixedWork: true }
          : baseline,
    }
  })
  return [{ outcome: service, baseline }, ...ofData]
}
