import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { ControlMethods, ResultOf } from '@hsmlab/operator-api'
import type { Report } from '@hsmlab/scenario'
import type { Call } from './operator/http-calls.ts'
import { afterFailure, type Loadable, loadable, LOADING } from './loadable.ts'

export type Scenario = ResultOf<ControlMethods['scenarios']>['scenarios'][number]

export const scenarios = signal<Loadable<ReadonlyArray<Scenario>>>(LOADING)

/** The current or last scenario run, with its output so far. */
export type ScenarioRun = Readonly<{ name: string; lines: ReadonlyArray<string>; report?: Report; problem?: string }>
export const lastRun = signal<ScenarioRun | undefined>(undefined)

export const isRunning = ({ report, problem }: ScenarioRun): boolean => report === undefined && problem === undefined

export const listScenarios = async (call: Call): Promise<void> => {
  if (scenarios.value._tag === 'loaded') return
  const answer = await call('scenarios', {})
  scenarios.value = E.isRight(answer)
    ? loadable(answer.right.scenarios)
    : afterFailure(scenarios.peek(), answer.left.message)
}

export const runScenario = async (call: Call, name: string): Promise<void> => {
  lastRun.value = { name, lines: [] }
  const add = (more: Partial<ScenarioRun>): void => {
    const run = lastRun.value
    if (run?.name === name) lastRun.value = { ...run, ...more }
  }
  const answer = await call('runScenario', { name }, ({ text }) => {
    add({ lines: [...(lastRun.value?.lines ?? []), text] })
  })
  add(E.isRight(answer) ? { report: answer.right.report as Report } : { problem: answer.left.message })
}
