import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import { type Command, openScenario, type Recipe } from '@hsmlab/scenario'
import { EMPTY_RECIPE, recipeOf, setupStep } from '@hsmlab/explore'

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
  /** Whether the program may be a compose service. */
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

const mistakeIn = ({ request, ready }: ProgramFlags, { subject }: Recipe): string | undefined => {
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

/** Options take precedence over the scenario that `base` comes from. */
const withOptions = (
  base: Omit<Recipe, 'subject'>,
  subject: Recipe['subject'],
  { flags, upArguments }: TypedProgram,
): Recipe => {
  const { setup, check, configure, reconfigure, input, request, ready, timeout, stall, lease, watch } = flags
  const options = [...(base.setup.options ?? []), ...upArguments]
  const given = Object.entries({ check, configure, reconfigure, input, timeout, stall, lease, watch }).filter(
    ([, value]) => value !== undefined,
  )
  return {
    setup: { ...base.setup, ...(options.length > 0 && { options }) },
    strict: base.strict && flags.strict !== false,
    steps: [...base.steps, ...(setup === undefined ? [] : [setupStep(setup)])],
    subject: {
      ...subject,
      ...Object.fromEntries(given),
      ...(request !== undefined && { request: isUrl(request) ? { url: request } : { command: request } }),
      ...(ready !== undefined && { ready: readyOf(ready) }),
    },
  }
}

const readUnchecked = async (typed: TypedProgram): AsyncResult<Recipe | undefined> => {
  const { file, flags, acceptsService = false } = typed
  if (typed.command !== undefined && flags.service !== undefined)
    return invalid('--service names your program. Remove the command after --.')
  const opened = file === undefined ? undefined : await openScenario(file)
  if (opened !== undefined && E.isLeft(opened)) return opened
  const scenario = opened?.right.scenario
  const service =
    acceptsService && typed.command === undefined ? (flags.service ?? scenario?.program?.service) : undefined
  const command: Command | undefined = service === undefined ? typed.command : ['docker', 'compose', 'start', service]
  const base = scenario === undefined ? undefined : recipeOf(scenario, command)
  if (base !== undefined && E.isLeft(base))
    return invalid(`${file} cannot describe your program, because ${base.left}.`)
  const subject = base?.right.subject ?? (command === undefined ? undefined : { command })
  return E.right(
    subject && {
      ...withOptions(base?.right ?? EMPTY_RECIPE, subject, typed),
      ...(service !== undefined && { service }),
    },
  )
}

/** Reads the user's program and its setup from the command line. `undefined`: neither a command nor a scenario is named. */
export const readRecipe = async (typed: TypedProgram): AsyncResult<Recipe | undefined> => {
  const recipe = await readUnchecked(typed)
  const mistake = E.isRight(recipe) && recipe.right !== undefined ? mistakeIn(typed.flags, recipe.right) : undefined
  return mistake === undefined ? recipe : invalid(mistake)
}
