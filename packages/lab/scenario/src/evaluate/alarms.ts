import { closest, countText } from '@hsmlab/base'
import type { AlarmView } from '@hsmlab/operator-api'
import { causeOf, healingStepOf, type Fires, firesOf, type Quiet } from '../file/alarms.ts'
import type { Scenario } from '../file/scenario.ts'
import type { Step } from '../file/steps.ts'
import type { AssertionResult } from './assertions.ts'
import { minutes } from './format.ts'

/** The alarm data that a run collected. Times are in microseconds of the Region's clock. */
export type AlarmFacts = Readonly<{
  alarms: ReadonlyArray<AlarmView>
  /** The time at which the alarms had received healthy data for all their evaluation periods. */
  fromMicros: number
  begun: ReadonlyMap<Step, number>
  /** The time at which each fault was healed. For other steps, this is their start time. */
  ended: ReadonlyMap<Step, number>
}>

export const NO_ALARM_FACTS: AlarmFacts = { alarms: [], fromMicros: 0, begun: new Map(), ended: new Map() }

type Change = AlarmView['changes'][number]

/** The alarms with this name or ARN; all without one. */
export const alarmsNamed = ({ alarms }: AlarmFacts, wanted: string | undefined): ReadonlyArray<AlarmView> =>
  alarms.filter(({ name, arn }) => wanted === undefined || wanted === name || wanted === arn)

const stateAt = ({ changes, state }: AlarmView, micros: number): AlarmView['state'] =>
  changes.find(({ atMicros }) => atMicros > micros)?.from ?? state

const firingsAfter = ({ changes }: AlarmView, micros: number): ReadonlyArray<Change> =>
  changes.filter(({ atMicros, to }) => atMicros > micros && to === 'ALARM')

/** Finds the state change that clears the ALARM of `fired`, or a later ALARM that is active when the fault is healed. */
const clearingOf = (alarm: AlarmView, fired: Change, healed: number): Change | undefined => {
  const ends = alarm.changes.filter(({ atMicros, from }) => atMicros > fired.atMicros && from === 'ALARM')
  const isOn = fired.atMicros > healed || stateAt(alarm, healed) === 'ALARM'
  return isOn ? ends.find(({ atMicros }) => atMicros > healed) : ends.findLast(({ atMicros }) => atMicros <= healed)
}

const momentsOf = (scenario: Scenario, fires: Fires, { begun, ended }: AlarmFacts) => {
  const [cause, healStep] = [causeOf(scenario, fires), healingStepOf(scenario, fires)]
  return { caused: cause && begun.get(cause), healed: healStep && ended.get(healStep) }
}

/** The time that the Region's clock must reach to decide an assertion, given the steps so far. 0: no further time is needed. */
export const undecidedUntil = (scenario: Scenario, fires: Fires, facts: AlarmFacts): number => {
  const [alarm] = alarmsNamed(facts, fires.name)
  const { caused, healed } = momentsOf(scenario, fires, facts)
  if (alarm === undefined || caused === undefined) return 0
  const [fired] = firingsAfter(alarm, caused)
  if (fired === undefined) return caused + fires.within * 1000
  if (healed === undefined || fires.clearsWithin === undefined) return 0
  return clearingOf(alarm, fired, healed) === undefined ? healed + fires.clearsWithin * 1000 : 0
}

const LISTED_NAMES_MAX = 10

const missingText = (wanted: string | undefined, { alarms }: AlarmFacts): string => {
  if (wanted === undefined || alarms.length === 0)
    return 'there are no alarms. Make them in a first step, such as { at: 0s, do: run, command: terraform apply -auto-approve }'
  const names = alarms.map(({ name }) => name)
  const near = closest(wanted, names)
  const hint =
    near === undefined ? `There are: ${names.slice(0, LISTED_NAMES_MAX).join(', ')}` : `Did you mean ${near}?`
  return `there is no alarm ${wanted}. ${hint}`
}

const problemsText = ({ flaws }: AlarmView): string => flaws.map(({ message, cure }) => ` ${message} ${cure}`).join('')

/** Appends the alarm's defects, its rule and the reason for its state at `micros`. A reason from before `since` explains nothing. */
const explained = (what: string, alarm: AlarmView, micros: number, since = -Infinity): string => {
  const change = alarm.changes.findLast(({ atMicros }) => atMicros > since && atMicros <= micros)
  const reason = change === undefined ? 'Its state did not change.' : `Its last reason: ${change.reason}`
  return `${what}.${problemsText(alarm)} Its rule: ${alarm.rule}. ${reason}`
}

const between = (from: number, to: number): string => minutes((to - from) / 1000)

export const evaluateFires = (scenario: Scenario, fires: Fires, facts: AlarmFacts): AssertionResult => {
  const { name, within, after = 'the fault', clearsWithin, healedBy } = fires
  const healing = healedBy ?? (causeOf(scenario, fires)?._tag === 'fault' ? 'the healing' : after)
  const clears = clearsWithin === undefined ? '' : `, and clears within ${minutes(clearsWithin)} of ${healing}`
  const text = `alarm ${name} fires within ${minutes(within)} of ${after}${clears}`
  const broken = (found: string): AssertionResult => ({ text, holds: false, found })

  const [alarm, ...others] = alarmsNamed(facts, name)
  if (alarm === undefined) return broken(missingText(name, facts))
  if (others.length > 0)
    return broken(
      `several alarms have this name. Name one by its ARN: ${[alarm, ...others].map(({ arn }) => arn).join(', ')}`,
    )
  const { caused, healed } = momentsOf(scenario, fires, facts)
  if (caused === undefined) return broken(`${after} did not happen`)
  if (stateAt(alarm, caused) === 'ALARM') return broken(explained(`it was in ALARM before ${after}`, alarm, caused))
  const [fired] = firingsAfter(alarm, caused)
  const due = caused + within * 1000
  if (fired === undefined || fired.atMicros > due)
    return broken(explained(`it was ${stateAt(alarm, due)} after ${minutes(within)}`, alarm, due, caused))

  const found = `it fired after ${between(caused, fired.atMicros)}`
  if (clearsWithin === undefined) return { text, holds: true, found }
  if (healed === undefined) return broken(`${found}, but ${healing} did not happen`)
  const cleared = clearingOf(alarm, fired, healed)
  const clearDue = healed + clearsWithin * 1000
  if (cleared === undefined || cleared.atMicros > clearDue)
    return broken(
      explained(`${found}, but was still in ALARM ${minutes(clearsWithin)} after ${healing}`, alarm, clearDue, healed),
    )
  const when = cleared.atMicros > healed ? `${between(healed, cleared.atMicros)} after` : 'already before'
  return { text, holds: true, found: `${found}, and was ${cleared.to} ${when} ${healing}` }
}

/** Explains why an alarm was not quiet. Firings that an `alarmFires` assertion expects are ignored. */
const noiseOf = (scenario: Scenario, alarm: AlarmView, facts: AlarmFacts): ReadonlyArray<string> => {
  const { fromMicros, begun } = facts
  if (stateAt(alarm, fromMicros) === 'ALARM')
    return [explained(`${alarm.name} was in ALARM before any fault`, alarm, fromMicros)]
  const wanted = firesOf(scenario)
    .filter(({ name }) => alarmsNamed(facts, name).includes(alarm))
    .map((fires) => firingsAfter(alarm, momentsOf(scenario, fires, facts).caused ?? Infinity)[0])
  const fired = firingsAfter(alarm, fromMicros).find((change) => !wanted.includes(change))
  if (fired === undefined) return []
  const [step, at] = [...begun].findLast(([, micros]) => micros < fired.atMicros) ?? []
  const cause = step?.name ?? (step?._tag === 'fault' ? String(step.fault['fault']) : 'a step')
  const when = at === undefined ? '' : ` ${between(at, fired.atMicros)} after ${cause}`
  return [explained(`${alarm.name} fired${when}`, alarm, fired.atMicros)]
}

export const evaluateQuiet = (scenario: Scenario, { name }: Quiet, facts: AlarmFacts): AssertionResult => {
  const isExcepted = firesOf(scenario).some((fires) => name === undefined || fires.name === name)
  const text = `${name === undefined ? 'all alarms stay' : `alarm ${name} stays`} quiet${isExcepted ? ' otherwise' : ''}`
  const alarms = alarmsNamed(facts, name)
  if (alarms.length === 0) return { text, holds: false, found: missingText(name, facts) }
  const noise = alarms.flatMap((alarm) => noiseOf(scenario, alarm, facts))
  if (noise.length > 0) return { text, holds: false, found: noise.join(' ') }
  const problems = alarms
    .filter(({ flaws }) => flaws.length > 0)
    .map((alarm) => `. But ${alarm.name} has a defect:${problemsText(alarm)}`)
  return {
    text,
    holds: true,
    found: `${name === undefined ? `${countText(alarms.length, 'alarm')} did` : 'it did'}${problems.join('')}`,
  }
}
