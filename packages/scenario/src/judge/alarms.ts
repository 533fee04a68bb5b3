import { closest } from '@hsmlab/event-sourcing'
import type { AlarmView } from '@hsmlab/protocol/local'
import { causeOf, cureOf, type Fires, firesOf, type Quiet } from '../file/alarms.ts'
import type { Scenario } from '../file/scenario.ts'
import type { Step } from '../file/steps.ts'
import type { JudgedAssertion } from './assertions.ts'
import { many, minutes } from './words.ts'

/** What a run has seen of the alarms. Moments are microseconds of the Region's time. */
export type AlarmFacts = Readonly<{
  alarms: ReadonlyArray<AlarmView>
  /** When the alarms had had their periods of healthy data. */
  fromMicros: number
  begun: ReadonlyMap<Step, number>
  /** When a fault was healed. Any other step ends as it begins. */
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

/** The change that ends the ALARM of `fired`, or a later ALARM that is on at the healing. */
const clearingOf = (alarm: AlarmView, fired: Change, healed: number): Change | undefined => {
  const ends = alarm.changes.filter(({ atMicros, from }) => atMicros > fired.atMicros && from === 'ALARM')
  const isOn = fired.atMicros > healed || stateAt(alarm, healed) === 'ALARM'
  return isOn ? ends.find(({ atMicros }) => atMicros > healed) : ends.findLast(({ atMicros }) => atMicros <= healed)
}

const momentsOf = (scenario: Scenario, fires: Fires, { begun, ended }: AlarmFacts) => {
  const [cause, cure] = [causeOf(scenario, fires), cureOf(scenario, fires)]
  return { caused: cause && begun.get(cause), healed: cure && ended.get(cure) }
}

/** Until when the Region's time must go on to decide an assertion, as far as its steps have been taken. 0: no further. */
export const undecidedUntil = (scenario: Scenario, fires: Fires, facts: AlarmFacts): number => {
  const [alarm] = alarmsNamed(facts, fires.name)
  const { caused, healed } = momentsOf(scenario, fires, facts)
  if (alarm === undefined || caused === undefined) return 0
  const [fired] = firingsAfter(alarm, caused)
  if (fired === undefined) return caused + fires.within * 1000
  if (healed === undefined || fires.clearsWithin === undefined) return 0
  return clearingOf(alarm, fired, healed) === undefined ? healed + fires.clearsWithin * 1000 : 0
}

const NAMES_SHOWN_MAX = 10

const missingText = (wanted: string | undefined, { alarms }: AlarmFacts): string => {
  if (wanted === undefined || alarms.length === 0)
    return 'there are no alarms. Make them in a first step, such as { at: 0s, do: run, command: terraform apply -auto-approve }'
  const names = alarms.map(({ name }) => name)
  const near = closest(wanted, names)
  const hint = near === undefined ? `There are: ${names.slice(0, NAMES_SHOWN_MAX).join(', ')}` : `Did you mean ${near}?`
  return `there is no alarm ${wanted}. ${hint}`
}

const flawsText = ({ flaws }: AlarmView): string => flaws.map(({ message, cure }) => ` ${message} ${cure}`).join('')

/** What happened, then the flaws, the rule and the reason for the state at that moment. */
const explained = (what: string, alarm: AlarmView, micros: number): string => {
  const { reason } = alarm.changes.findLast(({ atMicros }) => atMicros <= micros) ?? alarm.changes[0] ?? alarm
  return `${what}.${flawsText(alarm)} Its rule: ${alarm.rule}. Its last reason: ${reason}`
}

const between = (from: number, to: number): string => minutes((to - from) / 1000)

export const judgeFires = (scenario: Scenario, fires: Fires, facts: AlarmFacts): JudgedAssertion => {
  const { name, within, after = 'the fault', clearsWithin, healedBy } = fires
  const healing = healedBy ?? (causeOf(scenario, fires)?._tag === 'fault' ? 'the healing' : after)
  const clears = clearsWithin === undefined ? '' : `, and clears within ${minutes(clearsWithin)} of ${healing}`
  const text = `alarm ${name} fires within ${minutes(within)} of ${after}${clears}`
  const broken = (found: string): JudgedAssertion => ({ text, holds: false, found })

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
    return broken(explained(`it was ${stateAt(alarm, due)} after ${minutes(within)}`, alarm, due))

  const found = `it fired after ${between(caused, fired.atMicros)}`
  if (clearsWithin === undefined) return { text, holds: true, found }
  if (healed === undefined) return broken(`${found}, but ${healing} did not happen`)
  const cleared = clearingOf(alarm, fired, healed)
  const clearDue = healed + clearsWithin * 1000
  if (cleared === undefined || cleared.atMicros > clearDue)
    return broken(
      explained(`${found}, but was still in ALARM ${minutes(clearsWithin)} after ${healing}`, alarm, clearDue),
    )
  const when = cleared.atMicros > healed ? `${between(healed, cleared.atMicros)} after` : 'already before'
  return { text, holds: true, found: `${found}, and was ${cleared.to} ${when} ${healing}` }
}

/** Why an alarm was not quiet. A firing that `alarmFires` asks for does not count. */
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

export const judgeQuiet = (scenario: Scenario, { name }: Quiet, facts: AlarmFacts): JudgedAssertion => {
  const isExcepted = firesOf(scenario).some((fires) => name === undefined || fires.name === name)
  const text = `${name === undefined ? 'all alarms stay' : `alarm ${name} stays`} quiet${isExcepted ? ' otherwise' : ''}`
  const alarms = alarmsNamed(facts, name)
  if (alarms.length === 0) return { text, holds: false, found: missingText(name, facts) }
  const noise = alarms.flatMap((alarm) => noiseOf(scenario, alarm, facts))
  if (noise.length > 0) return { text, holds: false, found: noise.join(' ') }
  const flawed = alarms
    .filter(({ flaws }) => flaws.length > 0)
    .map((alarm) => `. But ${alarm.name} has a flaw:${flawsText(alarm)}`)
  return {
    text,
    holds: true,
    found: `${name === undefined ? `${many(alarms.length, 'alarm')} did` : 'it did'}${flawed.join('')}`,
  }
}
