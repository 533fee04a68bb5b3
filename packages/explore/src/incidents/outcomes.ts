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
import type { Ending } from '../trial/attempt.ts'
import type { CleanBehaviour, Outcome } from '../trial/evaluate.ts'
import { retryStormIn } from '../trial/retry-storm.ts'
import type { Interruption } from '../trial/symptom.ts'
import { steadyStateOf } from './steady-state.ts'

/** In milliseconds since the load began. */
type Span = Readonly<{ from: number; to: number }>

/** One run or request. `isAfterFault`: it ended after the first fault had begun. */
export type TimedResult = Span & Readonly<{ result: Result; isAfterFault: boolean }>

/** The state at one moment after the incident. The span is that of the check. */
export type Inspection = Span & Readonly<{ end: ResourceState; check: CheckOutput | undefined }>

/** What was seen of a program in an incident. */
export type Observation = Pick<CleanBehaviour, 'limits' | 'checkPassesAtStart'> &
  Readonly<{
    /** The state before the fault, and the last runs or requests that led to it. */
    start: ResourceState
    clean: ReadonlyArray<Stretch>
    /** A start of the server without faults, if one was needed. */
    restart: ReadonlyArray<Stretch>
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

/** Describes the service alone, so that an accepted loss cannot hide an outage. */
const serviceOf = (observation: Observation, evidence: HitEvidence): Outcome => {
  const { runs, limits, loadEndedAt } = observation
  const isServer = limits.server !== undefined
  const all = failuresOf(observation, evidence)
  const [first] = all
  // A command that has failed runs again only to show an outage, and a lease may lock those runs out.
  const count = isServer ? all.length : Math.max(1, all.filter(({ to }) => to <= loadEndedAt).length)
  const lost = first && ({ _tag: 'lost', count, unit: isServer ? 'request' : 'run', result: first.result } as const)
  const callsOf = (run: Span | undefined) => evidence.calls.filter((call) => run !== undefined && isDuring(run, call))
  const struck = evidence.calls.find((call) => call.struck === true)
  const hit = runs.find((run) => struck !== undefined && isDuring(run, struck))
  const usual = runs.findLast(({ result }) => result.code === OK)
  return {
    ending: endingOfRun(isServer ? undefined : first?.result),
    interruption: observation.interruption ?? lost,
    storm: observation.isSerial ? retryStormIn(callsOf(hit), callsOf(usual)) : undefined,
    changes: changesOf([]),
    calls: evidence.calls,
    check: undefined,
    held: undefined,
    waited: undefined,
    copy: undefined,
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
  const isUndisturbed = service.interruption === undefined
  const { once, isPredictable } = steadyStateOf(clean, start, observation.restart)
  // A name or a content may depend on the time, which only a later run shows.
  const later =
    first && second && isUndisturbed ? steadyStateOf([{ start: first.end, end: second.end }], start).once : []
  const baseline = {
    once,
    twice: undefined,
    idOf: resourceIds(once),
    held: undefined,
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
      ? { _tag: 'not-serving', result: { code: NO_ANSWER, ...interruption.result } }
      : { _tag: 'succeeded' }
    // A check that needs a server that is down, or that the cluster refuses, says nothing about the data.
    const isVoid =
      check?.code !== OK &&
      ((isDown && limits.server !== undefined) ||
        evidence.calls.some((call) => call.struck === true && isDuring(inspection, call)))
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
