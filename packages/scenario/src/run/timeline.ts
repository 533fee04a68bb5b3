import * as E from 'fp-ts/lib/Either.js'
import { faultWords } from '@hsmlab/protocol/local'
import { commandText } from '../file/own-programs.ts'
import type { Action, Expected, Step } from '../file/steps.ts'
import { INTERRUPTED, OK } from '../load/samples.ts'
import type { Actions } from './actions.ts'
import type { AlarmWatch } from './alarm-watch.ts'
import { pause } from './clock.ts'
import type { ClusterPlaces } from './cluster-places.ts'
import type { InjectedFault, RunEvent } from './events.ts'
import type { Product } from './product.ts'

export type Timeline = Readonly<{
  /** Runs the steps in order, each at its time or as soon as the previous one is done. */
  run: (steps: ReadonlyArray<Step>) => Promise<void>
  /** Heals the faults of this run. */
  healOwn: () => Promise<void>
  spans: () => ReadonlyArray<InjectedFault>
}>

export type TimelineParts = Readonly<{
  product: Product
  places: ClusterPlaces
  actions: Actions
  alarms: AlarmWatch
  now: () => number
  tell: (event: RunEvent) => void
  signal: AbortSignal
}>

type Active = Readonly<{ id: string; span: InjectedFault; step: Step }>

const meets = (expected: Expected, code: string): boolean => {
  if (expected === 'anything') return true
  if (expected === 'failure') return code !== OK
  return expected === 'ok' ? code === OK : code === expected
}

const expectedOf = (action: Action): Expected => ('expect' in action ? (action.expect ?? 'ok') : 'ok')

const wordsOf = (action: Action): string => {
  if (action.do === 'run') return `run ${commandText(action.command)}`
  const { do: what, ...rest } = action
  const { expect: _expect, within: _within, session, ...params } = rest as Readonly<Record<string, unknown>>
  return [what, ...Object.values(params).map(String), ...(session === true ? ['in a session'] : [])].join(' ')
}

export const timeline = (parts: TimelineParts): Timeline => {
  const { product, places, actions, alarms, now, tell, signal } = parts
  const spans: InjectedFault[] = []
  let active: ReadonlyArray<Active> = []
  const healings: Promise<void>[] = []

  const problem = (text: string): undefined => {
    tell({ at: now(), kind: 'problem', text, isUnexpected: true })
  }

  const heal = async (one: Active): Promise<void> => {
    if (!active.includes(one)) return
    active = active.filter((each) => each !== one)
    await alarms.end(one.step, async () => {
      const healed = await product.heal(one.id)
      one.span.to = now()
      if (E.isLeft(healed)) return problem(`${one.span.text} cannot be healed: ${healed.left.message}`)
      return tell({ at: now(), kind: 'heal', text: `healed: ${one.span.text}` })
    })
  }

  const healLater = async (one: Active, millis: number): Promise<void> => {
    await pause(millis, signal)
    await heal(one)
    void alarms.look()
  }

  /** Answers whether the fault lasts. `undefined`: it was refused. */
  const inject = async (step: Step & Readonly<{ _tag: 'fault' }>): Promise<boolean | undefined> => {
    const fault = await places.fault(step.fault)
    if (E.isLeft(fault)) return problem(fault.left.message)
    const text = faultWords(fault.right)
    const span: InjectedFault = { fault: fault.right, text, zones: places.zonesOf(fault.right), from: now() }
    const injected = await product.inject(fault.right)
    if (E.isLeft(injected)) return problem(`${text} was refused: ${injected.left.message}`)
    spans.push(span)
    tell({ at: now(), kind: 'fault', text })
    const { id } = injected.right
    if (id === undefined) {
      span.to = now()
      return false
    }
    const one = { id, span, step }
    active = [...active, one]
    const { for: lasts } = step
    if (lasts !== undefined) healings.push(healLater(one, lasts))
    return true
  }

  const act = async (action: Action): Promise<void> => {
    const code = await actions.run(action)
    if (code === INTERRUPTED) return
    const isExpected = meets(expectedOf(action), code)
    const text = `${wordsOf(action)}: ${code === OK ? 'done' : code}`
    tell({ at: now(), kind: 'action', text, ...(isExpected ? {} : { isUnexpected: true }) })
  }

  const take = async (step: Step): Promise<boolean | undefined> => {
    switch (step._tag) {
      case 'fault':
        return inject(step)
      case 'action':
        await act(step.action)
        return false
      case 'heal':
        for (const one of active) if (step.what === 'all' || one.step.name === step.what) await heal(one)
        return false
    }
  }

  return {
    spans: () => spans,
    run: async (steps) => {
      for (const [i, step] of steps.entries()) {
        // Steps with the same time are one change for the alarms.
        const isLater = step.at !== steps[i - 1]?.at
        if (isLater) void alarms.look()
        await pause(step.at - now(), signal)
        if (isLater) await alarms.look()
        if (signal.aborted) return
        await alarms.begin(step, () => take(step))
      }
      void alarms.look()
      await Promise.all([...healings, alarms.lookAtCauses()])
    },
    healOwn: async () => {
      await Promise.all(healings)
      for (const one of active) await heal(one)
    },
  }
}
