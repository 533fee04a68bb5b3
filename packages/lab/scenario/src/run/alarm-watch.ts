import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { AlarmView } from '@hsmlab/operator-api'
import { type AlarmFacts, alarmsNamed, NO_ALARM_FACTS, undecidedUntil } from '../evaluate/alarms.ts'
import { minutes } from '../evaluate/format.ts'
import { assertsAlarms, firesOf, isWatched, quietOf } from '../file/alarms.ts'
import type { Scenario } from '../file/scenario.ts'
import type { Step } from '../file/steps.ts'
import type { RunEvent } from '../ports/events.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { settle } from './settle.ts'

/**
 * Gives the alarms time to react. After a step, the watch waits until the instance has settled, and then advances the Region's clock until
 * the assertions about that step are decided. It does nothing in a scenario without alarm assertions.
 */
export interface AlarmWatch {
  /** Runs a step. `take` returns whether the step lasts until it is healed, or `undefined` if the step did not happen. */
  readonly begin: (step: Step, take: () => Promise<boolean | undefined>) => Promise<void>
  /** Heals the fault of a step, after the alarms have had time to react to the fault. */
  readonly end: (step: Step, heal: () => Promise<void>) => Promise<void>
  /** Resolves when the alarms have had time to react to all steps so far. Never rejects. */
  readonly look: () => Promise<void>
  /** Like `look`, but does not wait if only healings have happened since. */
  readonly lookAtCauses: () => Promise<void>
  /** Returns the collected facts. Call it after the last fault is healed. */
  readonly finish: () => Promise<AlarmFacts>
}

export type AlarmWatchDeps = Readonly<{
  scenario: Scenario
  instance: RunningInstance
  now: () => number
  emit: (event: RunEvent) => void
  signal: AbortSignal
}>

const MINUTE_MICROS = 60_000_000
/** The clock advances in about this many steps at most, and each step is at least one minute. */
const MOVES_MAX = 20

const nextMinute = (micros: number): number => (Math.floor(micros / MINUTE_MICROS) + 1) * MINUTE_MICROS

/** The longest evaluation window among the alarms, in microseconds. */
const windowOf = (alarms: ReadonlyArray<AlarmView>): number =>
  Math.max(0, ...alarms.map(({ periodSeconds, evaluationPeriods }) => periodSeconds * evaluationPeriods * 1e6))

/** The furthest that a run moves the clock for these alarms: once to warm up, twice for each watched step, and once at its end. */
export const moveMillisMax = (scenario: Scenario, alarms: ReadonlyArray<AlarmView>): number => {
  const waits = [
    windowOf(alarms) / 1000,
    ...firesOf(scenario).flatMap(({ within, clearsWithin = 0 }) => [within, clearsWithin]),
    ...quietOf(scenario).map((quiet) => quiet.for ?? 0),
  ]
  const steps = (scenario.timeline ?? []).filter((step) => isWatched(scenario, step)).length
  return Math.ceil((2 * steps + 2) * (Math.max(...waits) + MINUTE_MICROS / 1000))
}

/** Caches the Region's time and alarms. An alarm stays in the cache after a step deletes it. */
const regionOf = ({ instance, now, emit, signal }: AlarmWatchDeps) => {
  const alarms = new Map<string, AlarmView>()
  let nowMicros = 0
  const failed = (message: string): false => {
    emit({ at: now(), kind: 'problem', text: `the alarms cannot be tested: ${message}`, isUnexpected: true })
    return false
  }
  const emitChanges = ({ arn, name, changes, state }: AlarmView): void => {
    const known = alarms.get(arn)
    const since = known?.changes.at(-1)?.atMicros ?? 0
    const states =
      known === undefined
        ? [state].filter((one) => one === 'ALARM')
        : changes.filter(({ atMicros }) => atMicros > since).map(({ to }) => to)
    for (const to of states)
      emit({
        at: now(),
        kind: 'alarm',
        text: `alarm ${name} is ${to === 'ALARM' ? 'in ALARM' : to}`,
        alarm: { name, state: to },
      })
  }
  /** This function and the next return false on failure, and emit the reason as an event. */
  const read = async (): Promise<boolean> => {
    const seen = await instance.alarms()
    if (E.isLeft(seen)) return failed(seen.left.message)
    ;({ nowMicros } = seen.right)
    for (const alarm of seen.right.alarms) {
      emitChanges(alarm)
      alarms.set(alarm.arn, alarm)
    }
    return true
  }
  const moveTo = async (micros: number): Promise<boolean> => {
    if (signal.aborted) return false
    const moved = await instance.forward(Math.max(1, Math.ceil((micros - nowMicros) / 1000)))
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

export const alarmWatch = (deps: AlarmWatchDeps): AlarmWatch => {
  const { scenario, instance, now, emit, signal } = deps
  if (!assertsAlarms(scenario)) return IDLE
  const region = regionOf(deps)
  const [inTurn, oneLook] = [mutex(), mutex()]
  const [begun, ended] = [new Map<Step, number>(), new Map<Step, number>()]
  /** Steps to which the alarms have not yet had time to react. */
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
    emit({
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

  /** Alarms are evaluated at full minutes. Each step is aligned to just after a full minute, so that every run measures the same times. */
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
      await settle(instance, () => changedAt, signal)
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
      emit({ at: now(), kind: 'phase', text: 'alarms' })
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
