/**
 * Reads the user's program from the file of `--scenario`. The search and the incidents bring their own faults and their own evaluation, so
 * they cannot honour most other keys of a scenario. Each function here takes the keys that it uses, and refuses the rest by name. A new key
 * of the format is therefore refused until it is used.
 */
import * as E from 'fp-ts/lib/Either.js'
import type { Command, Recipe, Scenario } from '@hsmlab/scenario'
import { type Action, commandText, isOwnClient, LONG_TIMEOUT_MILLIS } from '@hsmlab/scenario/engine'

type Client = NonNullable<Scenario['load']>[number]
type Step = NonNullable<Scenario['timeline']>[number]
type Clients = NonNullable<Recipe['clients']>

export const EMPTY_RECIPE: Omit<Recipe, 'subject'> = { setup: {}, strict: undefined, steps: [] }

export const setupStep = (command: Command): Action => ({ do: 'run', command, timeout: LONG_TIMEOUT_MILLIS })

/** The different commands of a recipe's clients. */
export const commandsIn = ({ clients, subject }: Recipe): ReadonlyArray<Command> => [
  ...new Set((clients ?? [{ subject }]).map((client) => client.subject.command)),
]

export const commandsText = (recipe: Recipe): string => commandsIn(recipe).map(commandText).join('; ')

const REQUEST_KEYS = ['command', 'url', 'method', 'headers', 'body', 'timeout']
/** A client makes one call at a time, so its `rate` decides no result. */
const CLIENT_KEYS = ['name', 'kind', 'rate', ...REQUEST_KEYS]

const stepName = (step: Step): string => {
  if (step._tag === 'action') return `do: ${step.action.do}`
  return step._tag === 'fault' ? `fault: ${String(step.fault['fault'])}` : step._tag
}

const listed = (key: string, names: ReadonlyArray<string>): ReadonlyArray<string> =>
  names.length === 0 ? [] : [`${key} (${[...new Set(names)].join(', ')})`]

const unusedOfClient = (client: Client): ReadonlyArray<string> =>
  isOwnClient(client)
    ? Object.entries(client)
        .filter(([key, value]) => !CLIENT_KEYS.includes(key) && !(key === 'connections' && value === 1))
        .map(([key]) => `${key} of the client ${client.name}`)
    : [`the built-in client ${client.name}`]

/** Without a program, each client is a command of the user's. */
const commandsOf = (load: ReadonlyArray<Client>, given: Command | undefined): E.Either<string, Clients> => {
  const http = load.find(({ command }) => command === undefined)
  if (http !== undefined)
    return E.left(`its client ${http.name} has no program to call. Add a program, or remove that client`)
  if (given !== undefined && load.length > 1)
    return E.left(
      `one command cannot replace its clients ${load.map(({ name }) => name).join(', ')}. Remove the command after --`,
    )
  return E.right(
    load.map(({ name, command = '', timeout }) => ({
      name,
      subject: { command: given ?? command, ...(timeout !== undefined && { timeout }) },
    })),
  )
}

const clientsOf = (
  program: Scenario['program'],
  load: ReadonlyArray<Client>,
  given: Command | undefined,
): E.Either<string, Clients> => {
  if (program === undefined && load.some(({ kind }) => kind === 'command')) return commandsOf(load, given)
  const command = given ?? program?.command
  if (command === undefined) {
    return E.left(
      program === undefined
        ? 'it has neither a program nor a client of the kind command. Name your command after --'
        : 'its program is a Compose service. Name its image after --, as in: -- docker run --hsmlab IMAGE (docs/explore/programs.md#containers)',
    )
  }
  if (load.length === 0 && program === undefined) return E.right([{ name: 'command', subject: { command } }])
  return E.right(
    load.map((client) => {
      const request = Object.fromEntries(Object.entries(client).filter(([key]) => REQUEST_KEYS.includes(key)))
      return { name: client.name, subject: { command, request, ...(program?.ready && { ready: program.ready }) } }
    }),
  )
}

/**
 * Takes the setup, the program and the clients from a scenario. The scenario of a finding has its program in a step `do: explore`, and
 * its setup in the actions before that. `command` replaces the program, or else built-in clients. Left: a clause that follows "because".
 */
export const recipeOf = (scenario: Scenario, command?: Command): E.Either<string, Recipe> => {
  const { name: _name, description: _description, duration: _duration, ...keys } = scenario
  const {
    setup: all = {},
    strict,
    check,
    program,
    load = [],
    timeline = [],
    assertions = [],
    convergence,
    ...rest
  } = keys
  const { command: first, configure, reconfigure, ...setup } = all
  const end = timeline.findIndex((step) => step._tag === 'action' && step.action.do === 'explore')
  const actions = timeline.slice(0, end + 1).flatMap((step) => (step._tag === 'action' ? step.action : []))
  const finding = actions.find((action) => action.do === 'explore')
  const own = command === undefined || load.some(isOwnClient) ? load : []
  const unused = [
    ...Object.keys(rest),
    ...(convergence === undefined || convergence === 'none' ? [] : ['convergence']),
    ...(finding === undefined
      ? own.flatMap(unusedOfClient)
      : [
          ...(program === undefined ? [] : ['program']),
          ...listed(
            'load',
            load.map(({ name }) => name),
          ),
        ]),
    ...listed('timeline', timeline.filter(({ _tag }, index) => index > end || _tag !== 'action').map(stepName)),
    ...listed(
      'assertions',
      assertions.map(({ _tag }) => _tag),
    ),
  ]
  if (unused.length > 0) {
    return E.left(
      `this command would not use: ${unused.join('; ')}. Move that to another file, and run it with "hsmlab chaos run FILE". To verify results here, use check`,
    )
  }
  const described = {
    ...(check && { check }),
    ...(configure && { configure }),
    ...(reconfigure !== undefined && { reconfigure }),
  }
  const base = { setup, strict, steps: [...(first === undefined ? [] : [setupStep(first)]), ...actions.slice(0, -1)] }
  if (finding !== undefined) {
    const { do: _do, faults: _faults, ...subject } = finding
    return E.right({ ...base, subject: { ...described, ...subject, command: command ?? subject.command } })
  }
  const found = clientsOf(program, own, command)
  if (E.isLeft(found)) return found
  const clients = found.right.map(({ name, subject }) => ({ name, subject: { ...described, ...subject } }))
  const [client, second] = clients
  return client === undefined
    ? E.left('it has no request for its program. Add a client of the kind http or command')
    : E.right({ ...base, subject: client.subject, ...(second !== undefined && { clients }) })
}
