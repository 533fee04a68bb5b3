import type { ParamsOf } from './assertions.ts'
import { type Mistake, mistakeIf, unknown } from './mistake.ts'
import type { Scenario } from './scenario.ts'
import type { Step } from './steps.ts'

export type Fires = ParamsOf<'alarmFires'>
export type Quiet = ParamsOf<'alarmQuiet'>

/**
 * The controller polls each HSM once per second, and detects a failure after three polls. A run waits for that before it advances the
 * clock.
 */
export const SETTLE_MILLIS = 4000

export const firesOf = ({ assertions = [] }: Scenario): ReadonlyArray<Fires> =>
  assertions.flatMap(({ _tag, params }) => (_tag === 'alarmFires' ? [params] : []))

export const quietOf = ({ assertions = [] }: Scenario): ReadonlyArray<Quiet> =>
  assertions.flatMap(({ _tag, params }) => (_tag === 'alarmQuiet' ? [params] : []))

/** Whether a scenario has assertions about alarms. Its run then advances the Region's clock. */
export const assertsAlarms = (scenario: Scenario): boolean => firesOf(scenario).length + quietOf(scenario).length > 0

/** The step that should make the alarm fire. */
export const causeOf = ({ timeline = [] }: Scenario, { after }: Fires): Step | undefined =>
  timeline.find((step) => (after === undefined ? step._tag === 'fault' : step.name === after))

/** The step after which the alarm should clear. For a lasting fault, the time of its healing counts. */
export const healingStepOf = (scenario: Scenario, fires: Fires): Step | undefined =>
  fires.healedBy === undefined
    ? causeOf(scenario, fires)
    : scenario.timeline?.find(({ name }) => name === fires.healedBy)

/** Whether the run waits for the alarms to react to a step. */
export const isWatched = (scenario: Scenario, step: Step): boolean =>
  assertsAlarms(scenario) &&
  (step._tag === 'fault' ||
    firesOf(scenario).some((fires) => [causeOf(scenario, fires), healingStepOf(scenario, fires)].includes(step)))

export const checkFires = (scenario: Scenario, fires: Fires, path: Mistake['path']): Mistake[] => {
  const { timeline = [] } = scenario
  const names = timeline.flatMap(({ name }) => name ?? [])
  const unknownSteps = (['after', 'healedBy'] as const).flatMap((key) =>
    fires[key] === undefined ? [] : unknown([...path, key], 'step named', fires[key], names),
  )
  if (unknownSteps.length > 0) return unknownSteps
  const [cause, healing] = [causeOf(scenario, fires), healingStepOf(scenario, fires)]
  if (cause === undefined || healing === undefined)
    return [{ path, message: 'the timeline has no fault; add one, or name the step that causes the alarm in after' }]
  return [
    ...mistakeIf(timeline.indexOf(healing) < timeline.indexOf(cause), path, 'healedBy names a step before the cause'),
    ...mistakeIf(fires.healedBy !== undefined && fires.clearsWithin === undefined, path, 'healedBy needs clearsWithin'),
  ]
}

/** Warns about timing: steps wait for the alarms, but `start` and `stop` of the clients do not shift. */
export const paceWarnings = (scenario: Scenario): Mistake[] => {
  const { timeline = [], load = [] } = scenario
  const hasTimes = load.some(({ start, stop }) => (start ?? stop) !== undefined)
  if (!hasTimes || !assertsAlarms(scenario)) return []
  const needed = SETTLE_MILLIS + 1000
  const message = `the alarms need ${needed / 1000}s after this step, and after its healing; what follows sooner will be late for start and stop`
  return timeline.flatMap((step, i) => {
    if (step._tag !== 'heal' && !isWatched(scenario, step)) return []
    const lasts = step._tag === 'fault' ? step.for : undefined
    const isCrowded = [step.at, step.at + (lasts ?? 0)].some((from) =>
      timeline.some(({ at }) => at > from && at < from + needed),
    )
    return mistakeIf(isCrowded || (lasts ?? needed) < needed, ['timeline', String(i)], message)
  })
}
