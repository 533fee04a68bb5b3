import * as E from 'fp-ts/lib/Either.js'
import type { PrivateOptions, Warn } from '@hsmlab/instance'
import { readStrictMode } from '@hsmlab/instance/facts'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { type Command, isOwnClient, isShipped, openScenario, type Recipe, type Scenario } from '@hsmlab/scenario'
import { EMPTY_RECIPE, recipeOf, setupStep } from '@hsmlab/explore'
import { upArgumentsError } from '../program/parse-up-arguments.ts'

/** The options that describe the user's program, for `chaos explore` and `chaos run`. Times are in milliseconds. */
export type ProgramFlags = Readonly<{
  setup?: string
  check?: string
  configure?: string
  reconfigure?: true
  input?: string
  service?: string
  request?: string
  ready?: string
  timeout?: number
  stall?: number
  lease?: number
  watch?: number
  strict?: boolean
}>

/** `file`: the scenario that describes the program. `upArguments`: the options of the instance, as they were typed. */
export type TypedProgram = Readonly<{
  command: Command | undefined
  file: string | undefined
  upArguments: ReadonlyArray<string>
  flags: ProgramFlags
  /** Whether the program is for `chaos run`. Only there can it be a compose service. */
  acceptsService?: boolean
}>

export const invalid = (message: string): E.Either<Problem, never> => E.left({ code: 'InvalidArgument', message })

export const commandOf = ([program, ...rest]: ReadonlyArray<string>): Command | undefined =>
  program === undefined ? undefined : [program, ...rest]

const isUrl = (text: string): boolean => /^https?:\/\//.test(text)

const readyOf = (text: string): NonNullable<Recipe['subject']['ready']> => {
  if (isUrl(text)) return { url: text }
  return /^\d+$/.test(text) ? { port: Number(text) } : { output: text }
}

const mistakeIn = ({ request, ready }: ProgramFlags, { subject, clients }: Recipe): string | undefined => {
  if (request !== undefined && clients !== undefined)
    return `--request cannot replace the clients ${clients.map(({ name }) => name).join(', ')}. Add it to the file of --scenario.`
  if (subject.reconfigure === true && subject.configure === undefined) return '--reconfigure needs --configure COMMAND'
  if (ready !== undefined && subject.request === undefined) return '--ready is for a server. Add its --request.'
  if (subject.watch !== undefined && subject.request === undefined) return '--watch is for a server. Add its --request.'
  if ((subject.ready?.port ?? 1) > 65_535 || subject.ready?.port === 0)
    return '--ready: a port is a number from 1 to 65535.'
  // A shell replaces an unquoted $PORT with nothing.
  const isBroken = (url: string): boolean =>
    /^\w+:\/\/[^/]*:(?:\/|$)/.test(url) || !URL.canParse(url.replaceAll('$PORT', '1'))
  const broken = [request, ready].find((text) => text !== undefined && isUrl(text) && isBroken(text))
  return broken === undefined ? undefined : `${broken} is not a complete URL. Put a URL with $PORT in single quotes.`
}

const subjectWith = (subject: Recipe['subject'], flags: ProgramFlags): Recipe['subject'] => {
  const { check, configure, reconfigure, input, request, ready, timeout, stall, lease, watch } = flags
  const given = Object.entries({ check, configure, reconfigure, input, timeout, stall, lease, watch }).filter(
    ([, value]) => value !== undefined,
  )
  return {
    ...subject,
    ...Object.fromEntries(given),
    ...(request !== undefined && { request: isUrl(request) ? { url: request } : { command: request } }),
    ...(ready !== undefined && { ready: readyOf(ready) }),
  }
}

/** Options take precedence over the scenario that `base` comes from. */
const withOptions = (base: Recipe, { flags, upArguments, acceptsService = false }: TypedProgram): Recipe => {
  // The instances of scenarios get only the options of a recipe.
  const empty = acceptsService && base.setup.product === 'empty' ? ['--empty'] : []
  const options = [...(base.setup.options ?? []), ...empty, ...upArguments]
  return {
    setup: { ...base.setup, ...(options.length > 0 && { options }) },
    strict: flags.strict ?? base.strict,
    steps: [...base.steps, ...(flags.setup === undefined ? [] : [setupStep(flags.setup)])],
    subject: subjectWith(base.subject, flags),
    ...(base.clients && {
      clients: base.clients.map(({ name, subject }) => ({ name, subject: subjectWith(subject, flags) })),
    }),
  }
}

/** A run chooses these for its instances. */
const OF_THE_RUN = /^(?:-d|--(?:port|data|detach|json|all))(?==|$)/

/** Explains why a run cannot use the options in the setup of a scenario. */
export const setupOptionsError = (file: string, { setup: { options = [] } = {} }: Scenario): string | undefined => {
  const [flag] = options.flatMap((each) => OF_THE_RUN.exec(each) ?? [])
  const error =
    flag === undefined ? upArgumentsError(options) : `a temporary instance does not take ${flag}. Remove it.`
  return error && `${file}: setup.options: ${error}`
}

/** The faults and assertions of a shipped scenario are not the user's, so it gives only its setup. */
const readDescription = async (word: string): AsyncResult<Scenario> => {
  const opened = await openScenario(word)
  if (E.isLeft(opened)) return opened
  const { file, scenario } = opened.right
  const { name, duration, setup, requires } = scenario
  const error = setupOptionsError(word, scenario)
  if (error !== undefined) return invalid(error)
  return E.right(
    isShipped(file) ? { name, duration, ...(setup && { setup }), ...(requires && { requires }) } : scenario,
  )
}

/** These keys of a step `do: explore` mean something only to the search. */
const OF_THE_SEARCH = ['input', 'stall', 'test'] as const

/** These options replace a command or a condition of the file. `--setup` runs in addition to the file's setup. */
const REPLACING = ['check', 'configure', 'request', 'ready'] as const

const recipeIn = (
  scenario: Scenario,
  command: Command | undefined,
  { file, flags, acceptsService = false }: TypedProgram,
  warn: Warn,
): E.Either<Problem, Recipe> => {
  const recipe = recipeOf(scenario, command)
  if (E.isLeft(recipe)) return invalid(`${file} cannot describe your program, because ${recipe.left}.`)
  const key = OF_THE_SEARCH.find((each) => acceptsService && each in recipe.right.subject)
  if (key !== undefined) return invalid(`${file}: only "hsmlab chaos explore" uses ${key}. Remove it.`)
  for (const option of REPLACING) {
    if (flags[option] !== undefined && recipe.right.subject[option] !== undefined)
      warn(`${file}: --${option} replaces the ${option === 'configure' ? 'setup.configure' : option} of this file.`)
  }
  for (const client of scenario.load ?? []) {
    if (!isOwnClient(client)) warn(`${file}: your command replaces the client ${client.name}.`)
    else if (client.rate !== undefined)
      warn(`${file}: the rate of the client ${client.name} is not used, because this command sets its own pace.`)
  }
  return recipe
}

/** A container configures its own client. One file can therefore describe a command on this host, and the same program in an image. */
const withoutConfigure = (scenario: Scenario, { file }: TypedProgram, warn: Warn): Scenario => {
  const { configure, reconfigure: _, ...setup } = scenario.setup ?? {}
  if (configure === undefined || scenario.program?.command === undefined) return scenario
  warn(`${file}: --service replaces the program of this file, and its setup.configure.`)
  return { ...scenario, setup }
}

/** Reads the user's program and its setup from the command line. `undefined`: neither a command nor a scenario is named. */
export const readRecipe = async (typed: TypedProgram, warn: Warn): AsyncResult<Recipe | undefined> => {
  const { file, flags, acceptsService = false } = typed
  if (typed.command !== undefined && flags.service !== undefined)
    return invalid('--service names your program. Remove the command after --.')
  const read = file === undefined ? E.right(undefined) : await readDescription(file)
  if (E.isLeft(read)) return read
  const scenario = read.right && flags.service !== undefined ? withoutConfigure(read.right, typed, warn) : read.right
  const service =
    acceptsService && typed.command === undefined ? (flags.service ?? scenario?.program?.service) : undefined
  const command: Command | undefined = service === undefined ? typed.command : ['docker', 'compose', 'start', service]
  const plain = command === undefined ? undefined : { ...EMPTY_RECIPE, subject: { command } }
  const base = scenario === undefined ? E.right(plain) : recipeIn(scenario, command, typed, warn)
  if (E.isLeft(base) || base.right === undefined) return base
  const recipe = { ...withOptions(base.right, typed), ...(service !== undefined && { service }) }
  const mistake = mistakeIn(flags, recipe)
  return mistake === undefined ? E.right(recipe) : invalid(mistake)
}

/**
 * Whether the user's program gets all rules, or none. An option decides first, then `false` in a file, then `true` in a file, and then
 * HSMLAB_STRICT. `instance`: the options of the instance, with its settings.
 */
export const isStrictFor = (
  ofScenario: boolean | undefined,
  typed: boolean | undefined,
  instance: PrivateOptions,
): boolean => {
  if (typed !== undefined || instance.strict === false) return typed ?? false
  const mode = readStrictMode(instance.environment, instance)
  // The start refuses an invalid variable.
  return ofScenario ?? (E.isLeft(mode) || mode.right.strict !== false)
}
