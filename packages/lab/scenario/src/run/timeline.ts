import * as E from 'fp-ts/lib/Either.js'
import { seconds } from '@hsmlab/html-report'
import { type Fault, faultArguments, placesNamedBy, printedName, type Problem } from '@hsmlab/operator-api'
import { retriesText } from '../evaluate/format.ts'
import { commandText } from '../file/own-programs.ts'
import type { Action, Step } from '../file/steps.ts'
import { startsCommand } from '../file/uses.ts'
import { INTERRUPTED, OK } from '../load/samples.ts'
import { pause } from '../ports/clock.ts'
import type { InjectedFault, RunEvent, ScheduleMark } from '../ports/events.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Actions } from './actions.ts'
import type { AlarmWatch } from './alarm-watch.ts'
import type { ClusterPlaces } from './cluster-places.ts'
import { meetsExpectation, NOT_CHECKED } from './expectation.ts'
import type { HoldCall } from './hold-call.ts'

export type Timeline = Readonly<{
  /**
   * Runs the steps in order, and resolves when `durationMillis` are over. When a step or the end of a fault is late, the later steps and
   * the end of the run move by as much. Faults therefore overlap only where the scenario says so.
   */
  run: (steps: ReadonlyArray<Step>, durationMillis: number) => Promise<void>
  /** Heals the faults of this run. */
  healOwn: () => Promise<void>
  spans: () => ReadonlyArray<InjectedFault>
  schedule: () => ReadonlyArray<ScheduleMark>
}>

export type TimelineDeps = Readonly<{
  instance: RunningInstance
  places: ClusterPlaces
  actions: Actions
  alarms: AlarmWatch
  /** Given if faults wait for a call of the user's program. */
  holdCall?: HoldCall | undefined
  /** The assertion `recovers` decides whether a target is back in time, so a late one is only reported. */
  toleratesLateTargets?: boolean
  /** Runs before a fault waits for its call. */
  prepareFor?: ((fault: Fault) => Promise<void>) | undefined
  /** Runs just before each fault. */
  beforeFault?: (() => Promise<void>) | undefined
  now: () => number
  fromWall: (wallMillis: number) => number
  emit: (event: RunEvent) => void
  signal: AbortSignal
}>

type FaultStep = Step & Readonly<{ _tag: 'fault' }>
type Active = Readonly<{ id: string; span: InjectedFault; step: Step }>

/** The scheduled healing of a fault with `for`. `planned`: the time in the scenario. `done` resolves to the actual time. */
type PlannedHeal = Readonly<{ faultAt: number; planned: number; done: Promise<number> }>

/** Smaller delays do not shift the timeline, so that the usual few milliseconds of each step do not add up. */
const LATE_MILLIS = 250

const subjectOf = (action: Action): Readonly<{ subject?: string }> => {
  if ('key' in action) return { subject: action.key }
  return 'user' in action ? { subject: action.user } : {}
}

const actionText = (action: Action): string => {
  if (action.do === 'run' || action.do === 'explore') return `${action.do} ${commandText(action.command)}`
  const { do: what, ...rest } = action
  const { expect: _expect, within: _within, session, ...params } = rest as Readonly<Record<string, unknown>>
  return [what, ...Object.values(params).map(String), ...(session === true ? ['in a session'] : [])].join(' ')
}

export const timeline = (deps: TimelineDeps): Timeline => {
  const { instance, places, actions, alarms, holdCall, now, emit, signal } = deps
  const spans: InjectedFault[] = []
  let active: ReadonlyArray<Active> = []
  /** The heals that the timeline has not passed yet, in the order of their times. */
  let healings: ReadonlyArray<PlannedHeal> = []
  const schedule: ScheduleMark[] = []
  /** A heal and an injection of equal faults must not run at once, because the heal would end both. */
  const inTurn = new Map<string, Promise<unknown>>()
  /** How many milliseconds the run is behind the scenario. */
  let delay = 0
  /** Faults with the same time are one outage, and only the first of them waits for a call. */
  let lastFaultAt: number | undefined

  /** Records when an event happened, and shifts the timeline if it was late. */
  const mark = (event: Omit<ScheduleMark, 'delay'>): void => {
    const isLate = event.reached - event.planned >= delay + LATE_MILLIS
    if (isLate) delay = event.reached - event.planned
    schedule.push({ ...event, delay })
    if (!isLate) return
    emit({
      at: now(),
      kind: 'clock',
      text: `${(delay / 1000).toFixed(1)} s behind schedule, so the later steps are delayed`,
    })
  }

  /** Waits for all healings that are scheduled up to `planned`, and then for that time. */
  const until = async (planned: number): Promise<void> => {
    for (const { done, ...times } of healings.filter((each) => each.planned <= planned))
      mark({ ...times, reached: await done })
    healings = healings.filter((each) => each.planned > planned)
    await pause(planned + delay - now(), signal)
  }

  const allHealed = (): Promise<unknown> => Promise.all(healings.map(({ done }) => done))

  const problem = (text: string): undefined => {
    emit({ at: now(), kind: 'problem', text, isUnexpected: true })
  }

  const failure = (text: string, { code, message }: Problem): undefined => {
    const isUnexpected = code !== 'NotBack' || deps.toleratesLateTargets !== true
    emit({ at: now(), kind: 'problem', text: `${text}: ${message}`, ...(isUnexpected && { isUnexpected }) })
  }

  /** The fault was shorter than the scenario says, so the run has not tested it. */
  const endedElsewhere = async ({ id, span }: Active): Promise<undefined> => {
    const history = await instance.faultHistory()
    const ended = E.isRight(history) ? history.right.faults.findLast((each) => each.id === id)?.endedMicros : undefined
    span.to = ended === undefined ? span.from : deps.fromWall(ended / 1000)
    return problem(
      `${span.text} was ended from outside the scenario${ended === undefined ? '' : `, at ${seconds(span.to)}`}`,
    )
  }

  const heal = async (one: Active): Promise<void> => {
    if (!active.includes(one)) return
    active = active.filter((each) => each !== one)
    await alarms.end(one.step, async () => {
      // hsmlab has one id for equal faults, so the last of them heals it.
      if (active.some(({ id }) => id === one.id)) {
        one.span.to = now()
        return emit({
          at: now(),
          kind: 'heal',
          text: `ended: ${one.span.text}, but the same fault of another step goes on`,
        })
      }
      const healing = instance.heal(one.id)
      inTurn.set(one.span.text, healing)
      const healed = await healing
      one.span.to = now()
      if (E.isLeft(healed) && healed.left.code === 'NothingToHeal') return endedElsewhere(one)
      if (E.isLeft(healed)) return failure(`${one.span.text} cannot be healed`, healed.left)
      if (healed.right.healed?.length === 0)
        return emit({
          at: now(),
          kind: 'heal',
          text: `ended: ${one.span.text}, but your own fault of that kind goes on`,
        })
      const down = healed.right.notBack?.map(({ target }) => printedName(target)).join(', ')
      const text = down ? `ended: ${one.span.text}, but another fault keeps ${down} down` : `healed: ${one.span.text}`
      return emit({ at: now(), kind: 'heal', text })
    })
  }

  const healLater = async (one: Active, millis: number): Promise<number> => {
    await pause(millis, signal)
    await inTurn.get(one.span.text)
    await heal(one)
    void alarms.look()
    return now()
  }

  /** Returns whether the fault lasts until it is healed, or `undefined` if it was refused. */
  const inject = async (
    step: FaultStep,
    symbolic: FaultStep['fault'],
    isLast: boolean,
  ): Promise<boolean | undefined> => {
    const fault = await places.fault(symbolic)
    if (E.isLeft(fault)) return problem(fault.left.message)
    const text = faultArguments(fault.right)
    await deps.prepareFor?.(fault.right)
    // Of several HSMs, the last one gets the call. A retry would otherwise find the others still there.
    const release = isLast && step.at !== lastFaultAt ? await holdCall?.(fault.right) : undefined
    if (isLast) lastFaultAt = step.at
    await deps.beforeFault?.()
    await inTurn.get(text)
    const [zones, from] = [places.zonesAt(placesNamedBy(fault.right)), now()]
    const injecting = instance.inject(fault.right)
    inTurn.set(text, injecting)
    const injected = await injecting
    const to = now()
    const span: InjectedFault = {
      fault: fault.right,
      text: E.isRight(injected) ? injected.right.text : text,
      zones,
      from,
      ...(release && { hasHeldCall: await release() }),
    }
    if (E.isLeft(injected)) {
      if (injected.left.code !== 'NotBack') return failure(`${text} was refused`, injected.left)
      // The target of a restart was stopped, and is not back yet.
      spans.push({ ...span, to })
      emit({ at: from, kind: 'fault', text })
      return failure(`${text} has failed`, injected.left)
    }
    spans.push(span)
    emit({ at: span.from, kind: 'fault', text: span.text })
    const { id } = injected.right
    if (id === undefined) {
      span.to = to
      return false
    }
    const one = { id, span, step }
    active = [...active, one]
    const { for: lasts } = step
    if (lasts === undefined) return true
    const healing = { faultAt: step.at, planned: step.at + lasts, done: healLater(one, lasts) }
    healings = [...healings, healing].toSorted((a, b) => a.planned - b.planned)
    return true
  }

  const act = async (action: Action): Promise<void> => {
    const step = { from: now(), isCommand: startsCommand(action) }
    const { code, retried } = await actions.perform(action)
    if (code === INTERRUPTED) return
    const isUnchecked = action.do === 'explore' && code.startsWith(`${NOT_CHECKED}: `)
    const text = `${actionText(action)}: ${code === OK ? 'done' : code}${retriesText(retried)}`
    emit({
      at: now(),
      kind: 'action',
      text,
      step: { ...step, action: action.do, ...subjectOf(action), code },
      ...(isUnchecked ? { isUnchecked } : !meetsExpectation(action, code) && { isUnexpected: true }),
    })
  }

  const take = async (step: Step): Promise<boolean | undefined> => {
    switch (step._tag) {
      case 'fault': {
        let lasts: boolean | undefined
        const faults = places.expand(step.fault)
        for (const fault of faults) lasts = await inject(step, fault, fault === faults.at(-1))
        return lasts
      }
      case 'action':
        await act(step.action)
        return false
      case 'heal':
        for (const one of active) if (step.what === 'all' || one.step.name === step.what) await heal(one)
        return false
      case 'random':
        return problem('a step with random faults was not expanded')
    }
  }

  return {
    spans: () => spans,
    schedule: () => schedule,
    run: async (steps, durationMillis) => {
      for (const [i, step] of steps.entries()) {
        // The alarms treat steps with the same time as one change.
        const isLater = step.at !== steps[i - 1]?.at
        if (isLater) void alarms.look()
        await until(step.at)
        if (isLater) await alarms.look()
        if (signal.aborted) return
        const begun = now()
        await alarms.begin(step, () => take(step))
        // A fault or a healing is timed when it takes effect. An action is timed at its start, so it may run until the next step is due.
        mark({
          planned: step.at,
          reached: step._tag === 'action' ? begun : now(),
          ...(step._tag !== 'heal' && { begun }),
        })
      }
      void alarms.look()
      const end = until(durationMillis).then(() => schedule.push({ planned: durationMillis, reached: now(), delay }))
      await Promise.all([end, allHealed(), alarms.lookAtCauses()])
    },
    healOwn: async () => {
      await allHealed()
      for (const one of active) await heal(one)
    },
  }
}
