import type { Assertion } from './assertions.ts'
import type { Command } from './own-programs.ts'
import type { Scenario } from './scenario.ts'
import { actionsOf, needsRows } from './uses.ts'

const NAME = 'command'

type Rate = Extract<Assertion, Readonly<{ _tag: 'successRate' }>>

/** The highest success rate that the scenario requires in each time window. By default, every run must succeed. */
const ratesOf = (assertions: ReadonlyArray<Assertion>): ReadonlyArray<Rate> => {
  const byWindow = new Map<string, Rate['params']>()
  for (const { _tag, params } of assertions) {
    if (_tag !== 'successRate') continue
    const window = `${params.from} ${params.to}`
    if (params.atLeast >= (byWindow.get(window)?.atLeast ?? 0)) byWindow.set(window, params)
  }
  const rates = byWindow.size === 0 ? [{ atLeast: 1 }] : [...byWindow.values()]
  return rates.map((params) => ({ _tag: 'successRate', params: { ...params, of: NAME } }))
}

/** These assertions are about single calls, so their limits and return codes do not apply to a whole program. */
const OF_CALLS: ReadonlySet<Assertion['_tag']> = new Set(['successRate', 'longestPause', 'slowestCall', 'errors'])

/**
 * Replaces the clients of a scenario with a command. A client is kept only if a step needs its database. `timeout`: the limit for one run
 * of the command, in milliseconds.
 */
export const withCommand = (scenario: Scenario, command: Command, timeout?: number): Scenario => {
  const { load = [], assertions = [] } = scenario
  const kept = actionsOf(scenario).some(needsRows) ? load.filter(({ kind }) => kind === 'write-rows') : []
  return {
    ...scenario,
    description: 'A command runs again and again in the place of the clients of this scenario.',
    load: [{ name: NAME, kind: 'command', command, ...(timeout !== undefined && { timeout }) }, ...kept],
    assertions: [...ratesOf(assertions), ...assertions.filter(({ _tag }) => !OF_CALLS.has(_tag))],
  }
}
