import * as E from 'fp-ts/lib/Either.js'
import { Document, isSeq, visit } from 'yaml'
import type { ExploreStep, Subject } from '../file/explore-step.ts'
import type { Command } from '../file/own-programs.ts'
import type { Scenario } from '../file/scenario.ts'
import type { Action } from '../file/steps.ts'
import { actionsOf, isOwnClient } from '../file/uses.ts'
import { DEFAULT_TIMEOUT_MILLIS } from './attempt.ts'
import { type Plan, stepFaultsOf } from './plan.ts'

/** Everything that a run needs besides its faults: the instance, the steps that create the starting state, and the program. */
export type Recipe = Readonly<{
  setup: NonNullable<Scenario['setup']>
  strict: boolean
  steps: ReadonlyArray<Action>
  subject: Subject
}>

export const EMPTY_RECIPE: Omit<Recipe, 'subject'> = { setup: {}, strict: true, steps: [] }

export const setupStep = (command: Command): Action => ({ do: 'run', command, timeout: DEFAULT_TIMEOUT_MILLIS })

/** The first step `do: explore`, which the scenario of a finding has. */
export const exploreStepOf = (scenario: Scenario): ExploreStep | undefined =>
  actionsOf(scenario).find((action) => action.do === 'explore')

const subjectOf = ({ program, load = [] }: Scenario): E.Either<string, Subject> => {
  const client = load.find(isOwnClient)
  if (program === undefined) {
    return client?.command === undefined
      ? E.left('it has neither a program nor a client of the kind command')
      : E.right({ command: client.command })
  }
  if (program.command === undefined) return E.left('its program is a container. Give the program a command')
  if (client === undefined) return E.left('it has no request for its program. Add a client of the kind http or command')
  const members = ['command', 'url', 'method', 'headers', 'body', 'timeout']
  const request = Object.fromEntries(Object.entries(client).filter(([key]) => members.includes(key)))
  return E.right({ command: program.command, request, ...(program.ready !== undefined && { ready: program.ready }) })
}

/** Takes the setup and the program from a scenario. Of its timeline, only the actions before a step `do: explore` count. */
export const recipeOf = (scenario: Scenario): E.Either<string, Recipe> => {
  const { setup = {}, strict = true, requires } = scenario
  if (requires !== undefined) return E.left(`it requires ${requires}`)
  const actions = actionsOf(scenario)
  const step = actions.find((action) => action.do === 'explore')
  if (step === undefined)
    return E.map((subject: Subject) => ({ setup, strict, steps: [], subject }))(subjectOf(scenario))
  const { do: _do, faults: _faults, ...subject } = step
  return E.right({ setup, strict, steps: actions.slice(0, actions.indexOf(step)), subject })
}

const DURATIONS = ['timeout', 'stall', 'within']

/** The name of the scenario for the finding with this id. */
export const scenarioName = (id: string): string => `explore-${id.replace('/', '-')}`

/** Generates a scenario that repeats one run of the search. It fails until the program is fixed. */
export const scenarioOf = (id: string, description: string, plan: Plan, recipe: Recipe): string => {
  const { setup, strict, steps, subject } = recipe
  const document = new Document(
    {
      name: scenarioName(id),
      description,
      strict,
      ...(Object.keys(setup).length > 0 && { setup }),
      duration: '100ms',
      timeline: [...steps, { do: 'explore', ...subject, faults: stepFaultsOf(plan) }].map((step) => ({
        at: '0s',
        ...step,
      })),
      convergence: 'none',
    },
    (key: unknown, value: unknown) =>
      DURATIONS.includes(String(key)) && typeof value === 'number' ? `${value / 1000}s` : value,
  )
  // Writes each command and each fault on one line.
  visit(document, {
    Seq: (_key, seq) => void (seq.flow = seq.items.every((item) => !Object.hasOwn(item as object, 'items'))),
    Map: (_key, map, path) => void (map.flow = isSeq(path.at(-1)) && !map.has('do')),
  })
  return document.toString({ lineWidth: 0 })
}
