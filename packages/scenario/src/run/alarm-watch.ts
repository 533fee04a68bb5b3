import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/event-sourcing'
import type { AlarmView } from '@hsmlab/protocol/local'
import { assertsAlarms, firesOf, isWatched, quietOf } from '../file/alarms.ts'
import type { Scenario } from '../file/scenario.ts'
import type { Step } from '../file/steps.ts'
import { type AlarmFacts, alarmsNamed, NO_ALARM_FACTS, undecidedUntil } from '../judge/alarms.ts'
import { minutes } from '../judge/words.ts'
import type { RunEvent } from './events.ts'
import type { Product } from './product.ts'
import { settle } from './settle.ts'

/**
 * Gives the alarms their time. After a step it lets the product settle, and then moves the Region's time until the assertions
 * about that step are decided. It does nothing in a scenario that asserts no alarm.
 */
export interface AlarmWatch {
  /** Takes a step. `take` answers whether the step lasts until it is healed; `undefined`: it did not happen. */
  readonly begin: (step: Step, take: () => Promise<boolean | undefined>) => Promise<void>
  /** Heals the fault of a step, but not before the alarms have had their time with it. */
  readonly end: (step: Step, heal: () => Promise<void>) => Promise<void>
  /** Resolves when the alarms have had their time with all that has happened. Never rejects. */
  readonly look: () => Promise<void>
  /** The same, unless only healings have happened since. */
  readonly lookAtCauses: () => Promise<void>
  /** After the last healing. */
  readonly finish: () => Promise<AlarmFacts>
}

export type AlarmWatchParts = Readonly<{
  scenario: Scenario
  product: Product
  now: () => number
  tell: (event: RunEvent) => void
  signal: AbortSignal
}>

const MINUTE_MICROS = 60_000_000
/** The time goes by in at most about so many moves, and in no smaller ones than minutes. */
const MOVES_MAX = 20

const nextMinute = (micros: number): number => (Math.floor(micros / MINUTE_MICROS) + 1) * MINUTE_MICROS

/** The longest time that one of the alarms looks back, in microseconds. */
const windowOf = (alarms: ReadonlyArray<AlarmView>): number =>
  Math.max(0, ...alarms.map(({ periodSeconds, evaluationPeriods }) => periodSeconds * evaluationPeriods * 1e6))

/** The Region's time and its alarms, as last read. An alarm that a step deletes is remembered. */
const regionOf = ({ product, now, tell, signal }: AlarmWatchParts) => {
  const alarms = new Map<string, AlarmView>()
  let nowMicros = 0
  const failed = (message: string): false => {
    tell({ at: now(), kind: 'problem', text: `the alarms cannot be tested: ${message}`, isUnexpected: true })
    return false
  }
  const tellChanges = ({ arn, name, changes, state }: AlarmView): void => {
    const known = alarms.get(arn)
    const since = known?.changes.at(-1)?.atMicros ?? 0
    const states =
      known === undefined
        ? [state].filter((one) => one === 'ALARM')
        : changes.filter(({ atMicros }) => atMicros > since).map(({ to }) => to)
    for (const to of states)
      tell({
        at: now(),
        kind: 'alarm',
        text: `alarm ${name} is ${to === 'ALARM' ? 'in ALARM' : to}`,
        alarm: { name, state: to },
      })
  }
  /** These two answer false when they fail, and tell why. */
  const read = async (): Promise<boolean> => {
    const seen = await product.alarms()
    if (E.isLeft(seen)) return failed(seen.left.message)
    ;({ nowMicros } = seen.right)
    for (const alarm of seen.right.alarms) {
      tellChanges(alarm)
      alarms.set(alarm.arn, alarm)
    }
    return true
  }
  const moveTo = async (micros: number): Promise<boolean> => {
    if (signal.aborted) return false
    const moved = await product.forward(Math.max(1, Math.ceil((micros - nowMicros) / 1000)))
    return E.isLeft(moved) ? failed(moved.left.message) : read()
  }
  return { read, moveTo, now: () => nowMicros, alarms: () => [...alarms.values()] }
}

const IDLE: AlarmWatch = {
  begin: async (_step, take) => void (await take()),
  end: (_step, heal) => heal(),
  look: () => Promise.resolve(),
  lookAtCauses: () => Promise.resolve(),
  finish: () => Promise.resolve(NO_ALARM_FACTS),
}

export const alarmWatch = (parts: AlarmWatchParts): AlarmWatch => {
  const { scenario, product, now, tell, signal } = parts
  if (!assertsAlarms(scenario)) return IDLE
  const region = regionOf(parts)
  const [inTurn, oneLook] = [mutex(), mutex()]
  const [begun, ended] = [new Map<Step, number>(), new Map<Step, number>()]
  /** Steps with which the alarms have not had their time. */
  const unseen = new Set<Step>()
  let fromMicros: number | undefined
  let quietUntil = 0
  let changedAt = 0
  let hasNews = false

  const facts = (): AlarmFacts => ({ alarms: region.alarms(), fromMicros: fromMicros ?? 0, begun, ended })
  const quietMicros = (): number =>
    Math.max(
      0,
      ...quietOf(scenario).map((quiet) =>
        quiet.for === undefined ? windowOf(alarmsNamed(facts(), quiet.name)) : quiet.for * 1000,
      ),
    )
  const tellMove = (from: number, why: string): void =>
    tell({
      at: now(),
      kind: 'clock',
      text: `the Region's time moved ${minutes((region.now() - from) / 1000)} forward${why}`,
    })

  const warmUp = async (): Promise<void> => {
    const from = region.now()
    const asserted = [...firesOf(scenario), ...quietOf(scenario)].flatMap(({ name }) => alarmsNamed(facts(), name))
    if (await region.moveTo(nextMinute(from) + windowOf(asserted))) tellMove(from, ', to give the alarms healthy data')
    fromMicros = region.now()
  }

  /** Alarms are evaluated at full minutes. A change comes right after one, so that each run measures the same times. */
  const beforeChange = (): Promise<number> =>
    inTurn(async () => {
      const isRead = await region.read()
      if (fromMicros === undefined) await warmUp()
      else if (isRead && !hasNews) await region.moveTo(nextMinute(region.now()))
      hasNews = true
      changedAt = performance.now()
      return region.now()
    })

  const letTimePass = async (): Promise<void> => {
    hasNews = false
    unseen.clear()
    const goal = (): number =>
      Math.max(quietUntil, ...firesOf(scenario).map((fires) => undecidedUntil(scenario, fires, facts())))
    if (!(await region.read())) return
    const from = region.now()
    const stride = Math.floor(Math.max(0, goal() - from) / MOVES_MAX / MINUTE_MICROS) * MINUTE_MICROS
    while (region.now() < goal())
      if (!(await region.moveTo(Math.min(goal(), nextMinute(region.now()) + stride)))) return
    if (region.now() > from) tellMove(from, '')
  }

  const look = (): Promise<void> =>
    oneLook(async () => {
      if (!hasNews) return
      await settle(product, () => changedAt, signal)
      await inTurn(letTimePass)
    })

  return {
    look,
    lookAtCauses: () => (unseen.size === 0 ? Promise.resolve() : look()),
    begin: async (step, take) => {
      if (!isWatched(scenario, step)) return void (await take())
      const undoes = firesOf(scenario).some(({ healedBy }) => healedBy !== undefined && healedBy === step.name)
      if (undoes && unseen.size > 0) await look()
      const at = await beforeChange()
      const lasts = await take()
      if (lasts === undefined) return
      hasNews = true
      changedAt = performance.now()
      begun.set(step, at)
      if (!lasts) ended.set(step, at)
      unseen.add(step)
      quietUntil = at + quietMicros()
    },
    end: async (step, heal) => {
      if (unseen.has(step)) await look()
      const at = await beforeChange()
      await heal()
      hasNews = true
      changedAt = performance.now()
      ended.set(step, at)
    },
    finish: async () => {
      tell({ at: now(), kind: 'phase', text: 'alarms' })
      if (fromMicros === undefined) await beforeChange()
      await look()
      await inTurn(async () => {
        quietUntil = region.now() + quietMicros()
        await letTimePass()
      })
      return facts()
    },
  }
}
