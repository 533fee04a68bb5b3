import { type Assertion, isAboutCalls } from './assertions.ts'
import { hasRandomStep } from './expand-random.ts'
import type { Subject } from './explore-step.ts'
import { placesIn } from './places.ts'
import type { LoadClient, Scenario } from './scenario.ts'
import { actionsOf, needsRows } from './uses.ts'

/** Requests per second to a server. A request that is a command starts again as soon as it exits. */
const REQUEST_RATE = 20
const HSMS_FOR_OUTAGE = 3

type Rate = Extract<Assertion, Readonly<{ _tag: 'successRate' }>>

/** The highest success rate that the scenario requires in each time window. By default, every run must succeed, unless the scenario asks only for a recovery. */
const ratesOf = (scenario: Scenario, of: string): ReadonlyArray<Rate> => {
  const { assertions = [] } = scenario
  const byWindow = new Map<string, Rate['params']>()
  for (const { _tag, params } of assertions) {
    if (_tag !== 'successRate') continue
    const window = `${params.from} ${params.to}`
    if (params.atLeast >= (byWindow.get(window)?.atLeast ?? 0)) byWindow.set(window, params)
  }
  const mayFail = hasRandomStep(scenario) || assertions.some(({ _tag }) => _tag === 'recovers')
  const rates = byWindow.size === 0 && !mayFail ? [{ atLeast: 1 }] : [...byWindow.values()]
  return rates.map((params) => ({ _tag: 'successRate', params: { ...params, of } }))
}

const clientOf = ({ command, request, timeout }: Subject): LoadClient => {
  const limit = timeout === undefined ? {} : { timeout }
  if (request === undefined) return { name: 'command', kind: 'command', command, ...limit }
  const kind =
    request.url === undefined ? ({ kind: 'command' } as const) : ({ kind: 'http', rate: REQUEST_RATE } as const)
  return { name: 'request', ...kind, ...request, ...limit }
}

/**
 * Replaces the clients of a scenario with the user's command. A command with a request is a server: it becomes the scenario's program, and
 * the request replaces the clients. A client is kept only if a step needs its database. The assertions about a replaced client apply to the command.
 */
export const withCommand = (scenario: Scenario, subject: Subject, service?: string): Scenario => {
  const { load = [], assertions = [] } = scenario
  const { command, request, ready } = subject
  const kept = actionsOf(scenario).some(needsRows) ? load.filter(({ kind }) => kind === 'write-rows') : []
  const client = clientOf(subject)
  const carriedOver = (each: Assertion): ReadonlyArray<Assertion> => {
    if (!isAboutCalls(each) || kept.some(({ name }) => name === each.params.of)) return [each]
    if (each._tag === 'successRate') return []
    return [
      each.params.of === undefined ? each : ({ ...each, params: { ...each.params, of: client.name } } as Assertion),
    ]
  }
  const what = request === undefined ? 'Your command runs in a loop' : 'Your server gets requests'
  return {
    ...scenario,
    // The description of another scenario tells what its own clients see.
    ...(scenario.incident === undefined && { description: `${what} during the faults of this scenario.` }),
    ...(request !== undefined && {
      program: { ...(service === undefined ? { command } : { service }), ...(ready !== undefined && { ready }) },
    }),
    load: [client, ...kept],
    assertions: [...ratesOf(scenario, client.name), ...assertions.flatMap(carriedOver)],
  }
}

/**
 * Removes what a shipped scenario expects only of its built-in clients and its own cluster: the durations and return codes of single calls,
 * and a key that is created during an outage just to be found afterwards. That needs three HSMs.
 */
export const forOwnDeployment = (shipped: Scenario, hsms = HSMS_FOR_OUTAGE): Scenario => {
  const { incident, timeline = [] } = shipped
  if (incident !== undefined) return { ...shipped, assertions: [] }
  const assertions = (shipped.assertions ?? []).filter((each) => !isAboutCalls(each) || each._tag === 'successRate')
  const scenario = { ...shipped, assertions }
  const [only, more] = actionsOf(scenario)
  const isNamedByFault = timeline.some(
    (step) =>
      step._tag === 'fault' &&
      Object.values(step.fault)
        .flatMap(placesIn)
        .some(({ _tag }) => _tag === 'creator'),
  )
  if (hsms >= HSMS_FOR_OUTAGE || only?.do !== 'create-key' || more !== undefined || isNamedByFault) return scenario
  return {
    ...scenario,
    timeline: timeline.filter(({ _tag }) => _tag !== 'action'),
    assertions: assertions.filter(({ _tag }) => _tag !== 'key'),
  }
}
