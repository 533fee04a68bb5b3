import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { ControlMethods, ResultOf } from '@hsmlab/protocol/local'
import type { Report } from '@hsmlab/scenario'
import type { Call } from './operator/http-calls.ts'

export type Scenario = ResultOf<ControlMethods['scenarios']>['scenarios'][number]

export const scenarios = signal<ReadonlyArray<Scenario>>([])
/** The error from listing the scenarios. */
export const scenariosProblem = signal<string | undefined>(undefined)

/** The current or last scenario run, with its output so far. */
export type Run = Readonly<{ name: string; lines: ReadonlyArray<string>; report?: Report; problem?: string }>
export const lastRun = signal<Run | undefined>(undefined)

export const isRunning = ({ report, problem }: Run): boolean => report === undefined && problem === undefined

export const listScenarios = async (call: Call): Promise<void> => {
  if (scenarios.value.length > 0) return
  const answer = await call('scenarios', {})
  scenariosProblem.value = E.isLeft(answer) ? answer.left.message : undefined
  if (E.isRight(answer)) scenarios.value = answer.right.scenarios
}

export const runScenario = async (call: Call, name: string): Promise<void> => {
  lastRun.value = { name, lines: [] }
  const add = (more: Partial<Run>): void => {
    const run = lastRun.value
    if (run?.name === name) lastRun.value = { ...run, ...more }
  }
  const answer = await call('runScenario', { name }, ({ text }) => {
    add({ lines: [...(lastRun.value?.lines ?? []), text] })
  })
  add(E.isRight(answer) ? { report: answer.right.report as Report } : { problem: answer.left.message })
}
