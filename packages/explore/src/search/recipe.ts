import * as E from 'fp-ts/lib/Either.js'
import { Document, isSeq, visit } from 'yaml'
import type { Command, Recipe, Scenario } from '@hsmlab/scenario'
import { type Action, actionsOf, isOwnClient, LONG_TIMEOUT_MILLIS, type Subject } from '@hsmlab/scenario/engine'
import { type Plan, stepFaultsOf, testOf } from '../plan/plan.ts'

export const EMPTY_RECIPE: Omit<Recipe, 'subject'> = { setup: {}, strict: true, steps: [] }

export const setupStep = (command: Command): Action => ({ do: 'run', command, timeout: LONG_TIMEOUT_MILLIS })

const REQUEST_MEMBERS = ['command', 'url', 'method', 'headers', 'body', 'timeout']

const subjectOf = ({ program, load = [] }: Scenario, given: Command | undefined): E.Either<string, Subject> => {
  const batch = load.find(({ kind }) => kind === 'command')
  if (program === undefined && batch?.command !== undefined)
    return E.right({ command: given ?? batch.command, ...(batch.timeout !== undefined && { timeout: batch.timeout }) })
  const [command, client] = [given ?? program?.command, load.find(isOwnClient)]
  if (command === undefined) {
    return E.left(
      program === undefined
        ? 'it has neither a program nor a client of the kind command. Name your command after --'
        : 'its program is a Compose service. Name its image after --, as in: -- docker run --hsmlab IMAGE (docs/guides/search.md#containers)',
    )
  }
  if (client === undefined) {
    return program === undefined
      ? E.right({ command })
      : E.left('it has no request for its program. Add a client of the kind http or command')
  }
  const request = Object.fromEntries(Object.entries(client).filter(([key]) => REQUEST_MEMBERS.includes(key)))
  return E.right({ command, request, ...(program?.ready !== undefined && { ready: program.ready }) })
}

/**
 * Takes the setup and the program from a scenario. Of its timeline, only the actions before a step `do: explore` count. `command` replaces
 * the program's.
 */
export const recipeOf = (scenario: Scenario, command?: Command): E.Either<string, Recipe> => {
  const { setup: { command: first, configure, reconfigure, ...setup } = {}, strict = true, requires, check } = scenario
  if (requires !== undefined) return E.left(`it requires ${requires}`)
  const described = {
    ...(check && { check }),
    ...(configure && { configure }),
    ...(reconfigure !== undefined && { reconfigure }),
  }
  const recipeWith = (subject: Subject, steps: ReadonlyArray<Action> = []): Recipe => ({
    setup,
    strict,
    steps: first === undefined ? steps : [setupStep(first), ...steps],
    subject: { ...described, ...subject },
  })
  const actions = actionsOf(scenario)
  const step = actions.find((action) => action.do === 'explore')
  if (step === undefined) return E.map((subject: Subject) => recipeWith(subject))(subjectOf(scenario, command))
  const { do: _do, faults: _faults, ...own } = step
  return E.right(recipeWith({ ...own, command: command ?? own.command }, actions.slice(0, actions.indexOf(step))))
}

const DURATIONS = ['timeout', 'stall', 'lease', 'watch', 'within']

/** Generates a scenario that repeats one run of the search. It fails until the program is fixed. */
export const scenarioOf = (name: string, description: string, plan: Plan, recipe: Recipe): string => {
  const { setup, strict, steps, subject } = recipe
  const test = testOf(plan)
  const document = new Document(
    {
      name,
      description,
      strict,
      ...(Object.keys(setup).length > 0 && { setup }),
      duration: '100ms',
      timeline: [
        ...steps,
        { do: 'explore', ...subject, ...(test !== undefined && { test }), faults: stepFaultsOf(plan) },
      ].map((step) => ({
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
