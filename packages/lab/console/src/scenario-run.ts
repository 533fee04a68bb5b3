import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import { parseJson } from '@hsmlab/base'
import type { CallResult, ControlMethods, ResultOf, ScenarioRun } from '@hsmlab/operator-api'
import type { Report } from '@hsmlab/scenario'
import type { Call } from './operator/http-calls.ts'
import { keepPolling } from './keep-polling.ts'
import { connection } from './live.ts'
import { afterFailure, type Loadable, loadable, LOADING, valueOf } from './loadable.ts'

export type Scenario = ResultOf<ControlMethods['scenarios']>['scenarios'][number]

export const scenarios = signal<Loadable<ReadonlyArray<Scenario>>>(LOADING)

/** The instance's current or last run. */
export const lastRun = signal<Loadable<{ run?: ScenarioRun }>>(LOADING)
export const lastReport = signal<Readonly<{ id: string; report: Loadable<Report> }> | undefined>(undefined)
/** Why the last click failed. It is shown until the run changes its state. */
export const clickProblem = signal<string | undefined>(undefined)

const POLL_MILLIS = 500

export const isActive = (run?: ScenarioRun): boolean => run?.state === 'running' || run?.state === 'stopping'

export const listScenarios = async (call: Call): Promise<void> => {
  if (scenarios.value._tag === 'loaded') return
  const answer = await call('scenarios', {})
  scenarios.value = E.isRight(answer)
    ? loadable(answer.right.scenarios)
    : afterFailure(scenarios.peek(), answer.left.message)
}

const readReport = async (call: Call, id: string, format: 'html' | 'json'): CallResult<string> => {
  const parts: string[] = []
  return E.map(() => parts.join(''))(await call('scenarioReport', { id, format }, ({ text }) => void parts.push(text)))
}

/** Polls the run while its view is open. Returns a function that stops polling. */
export const watchRun = (call: Call): (() => void) =>
  keepPolling(async () => {
    if (connection.peek() !== 'live') return POLL_MILLIS
    const [before, answer] = [valueOf(lastRun.peek())?.run, await call('scenarioRun', {})]
    lastRun.value = E.isRight(answer) ? loadable(answer.right) : afterFailure(lastRun.peek(), answer.left.message)
    const run = valueOf(lastRun.peek())?.run
    if (run?.id !== before?.id || run?.state !== before?.state) clickProblem.value = undefined
    const known = lastReport.peek()
    if (run?.state === 'finished' && (known?.id !== run.id || known.report._tag !== 'loaded')) {
      const text = await readReport(call, run.id, 'json')
      const report = E.isRight(text)
        ? loadable(parseJson(text.right) as Report)
        : afterFailure(LOADING, text.left.message)
      lastReport.value = { id: run.id, report }
    }
    return POLL_MILLIS
  })

/** Shows the failure of a button's call. A lost connection is reported once, above the view. */
export const onClicked = async (result: CallResult<unknown>): Promise<void> => {
  const answer = await result
  clickProblem.value = E.isLeft(answer) && connection.peek() === 'live' ? answer.left.message : undefined
}

export const saveReport = async (call: Call, { id, name }: ScenarioRun, format: 'html' | 'json'): CallResult<void> =>
  E.map((text: string) => {
    const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }))
    Object.assign(document.createElement('a'), { href, download: `${name}.${format}` }).click()
    URL.revokeObjectURL(href)
  })(await readReport(call, id, format))
