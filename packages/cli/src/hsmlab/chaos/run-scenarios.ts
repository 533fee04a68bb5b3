import * as E from 'fp-ts/lib/Either.js'
import { canStart, isRemote, NOT_RUNNING, system, withControl } from '@hsmlab/adapter-node/local'
import { type Report, searchPort, SYMPTOM_KINDS } from '@hsmlab/explore'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import {
  hasRandomStep,
  isShipped,
  openScenario,
  type ScenarioResult,
  type RunIo,
  runsCommands,
  runScenarioFiles,
  type ScenarioOptions,
} from '@hsmlab/scenario'
import { acceptedIn } from '../accepted-file.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { findSettings } from '../program/find-settings.ts'
import { parseUpArguments } from '../program/parse-up-arguments.ts'
import { isIncidents, removeEarlierReports } from './earlier-reports.ts'
import { incidentsResult } from './incidents.ts'
import { progressOn } from './progress.ts'
import { isStrictFor, readRecipe, type TypedProgram } from './read-recipe.ts'
import { resultText } from './result-text.ts'
import { replacementNotices, unusedInput } from './unused-input.ts'
import { missingFolderText } from '../missing-folder.ts'
import { writeText } from '../write-text.ts'

const problemText = (problem: Problem, { instance }: ScenarioOptions, args: ReadonlyArray<string>): string => {
  const isTyped = typeof instance === 'string' && args.some((each) => /^--data(?:=|$)/.test(each))
  return (isTyped ? missingFolderText(problem, instance, process.env) : undefined) ?? problem.message
}

const textOf = (result: ScenarioResult, options: ScenarioOptions, { args, isBrief }: ChosenOptions): string => {
  const { file, report, problem } = result
  return report === undefined
    ? `${file}: NOT RUN\n${problem === undefined ? '' : problemText(problem, options, args)}`
    : resultText({ ...result, report }, options, args, isBrief)
}

type RunOutcome = NonNullable<ScenarioResult['report']>['verdict'] | 'not run'

const outcomeOf = ({ report, problem }: ScenarioResult): RunOutcome =>
  report?.verdict ?? (problem?.code === 'Interrupted' ? 'interrupted' : 'not run')

/** The first of these outcomes that any scenario has decides the exit code. */
const EXIT_CODES: ReadonlyArray<readonly [RunOutcome, ExitCode]> = [
  ['interrupted', EXIT.interrupted],
  ['not run', EXIT.usage],
  ['failed', EXIT.failed],
  ['inconclusive', EXIT.inconclusive],
]

const exitOf = (all: ReadonlyArray<ScenarioResult>): ExitCode =>
  EXIT_CODES.find(([outcome]) => all.map(outcomeOf).includes(outcome))?.[1] ?? EXIT.done

const summary = (all: ReadonlyArray<ScenarioResult>): ReadonlyArray<string> => {
  if (all.length < 2) return []
  const count = (wanted: RunOutcome): string => `${all.filter((each) => outcomeOf(each) === wanted).length} ${wanted}`
  const rare = (['inconclusive', 'interrupted'] as const).filter((outcome) => all.map(outcomeOf).includes(outcome))
  return [`${all.length} scenarios: ${(['passed', 'failed', 'not run', ...rare] as const).map(count).join(', ')}.`]
}

const notRun = (error: Problem): Outcome =>
  E.right(
    commandResult({ runs: [], error }, error.message, error.code === 'Interrupted' ? EXIT.interrupted : EXIT.usage),
  )

/** Explains why the user's program and --docker do not go together. */
const dockerMistake = ({ recipe, docker }: ScenarioOptions): string | undefined => {
  if (recipe === undefined) return undefined
  const { service, subject, setup, steps } = recipe
  if (docker === undefined)
    return service === undefined
      ? undefined
      : `The program is the container of the service ${service}. Run this in the folder of the compose project, with --docker.`
  const member = Object.keys(setup).find((name) => name !== 'hsms')
  if (member !== undefined || steps.some((step) => step.do !== 'run'))
    return `With --docker, the setup can have only hsms and command. Remove ${member ?? 'the other steps'} from the file of --scenario.`
  if (service === undefined)
    return steps.length === 0
      ? undefined
      : 'The setup of a command needs an instance of its own. Remove --docker, or name a container with --service.'
  if (subject.request === undefined) return "A service needs a request, such as: --request 'http://127.0.0.1:$PORT/'"
  return subject.configure === undefined
    ? undefined
    : 'A configure command would run on this host, not in the container. Remove it, and configure the client in the image or its entrypoint.'
}

const mistakeIn = (
  files: ReadonlyArray<string>,
  { flags }: TypedProgram,
  options: ScenarioOptions,
): string | undefined => {
  const { html, jsonReport, recipe, fresh, docker } = options
  if (files.length > 1 && files.some(isIncidents))
    return 'incidents cannot run together with other scenarios. Put -- before your command.'
  if (files.length > 1 && (html !== undefined || jsonReport !== undefined))
    return '--html and --json-report work with one scenario only. For several, use --report DIR'
  if (docker !== undefined && recipe?.service === undefined && files.some(isIncidents))
    return 'With --docker, the incidents test a container. Name it with --service NAME, or remove --docker to test a command.'
  if (options.duration !== undefined && files.some(isIncidents))
    return '--duration is for a scenario with random faults.'
  if (recipe === undefined && files.some(isIncidents))
    return 'Name your program after --. For example: hsmlab chaos run incidents -- python3 sign.py'
  if (fresh === false && docker === undefined && files.some(isIncidents))
    return 'Incidents replace HSMs, so each needs an instance of its own. Remove --data or HSMLAB_URL, or add --fresh.'
  const option = (['setup', 'request', 'ready'] as const).find((name) => flags[name] !== undefined)
  return recipe === undefined && option !== undefined
    ? `--${option} is for your program. Name it ${docker === undefined ? 'after --' : 'with --service'}.`
    : undefined
}

/** The options that decide which incidents fail the command. */
export type GateFlags = Readonly<{ failOn?: Report['failOn']; accepted?: string; skip?: ReadonlyArray<string> }>

const gateMistake = async (
  files: ReadonlyArray<string>,
  { failOn, accepted, skip }: GateFlags,
): Promise<string | undefined> => {
  if (files.some(isIncidents) || (failOn ?? accepted ?? skip) === undefined) return undefined
  if (skip !== undefined) return '--skip works only with "incidents". Remove it to run a single scenario.'
  const opened = await Promise.all(files.map(openScenario))
  return opened.every(E.exists(({ scenario }) => scenario.incident === undefined))
    ? '--fail-on and --accepted are for incidents. The assertions of another scenario decide whether it passes.'
    : undefined
}

const whyNotRunnable = ({ command }: TypedProgram): string | undefined => {
  const [program] = typeof command === 'object' ? command : []
  if (program === undefined || canStart(program)) return undefined
  const hint = /\s/.test(program) ? 'Remove the quotes around the whole command' : 'Check its name and the PATH'
  return `There is no program ${program} here. ${hint}. For shell syntax, use: -- ${system.shellLine}`
}

/** `config`: the value of `--config`, or false for no settings file. `args`: the whole command line. */
type ChosenOptions = ScenarioOptions &
  Readonly<{ config: string | boolean | undefined; args: ReadonlyArray<string>; isBrief: boolean }>

const configArguments = ({ config = true }: ChosenOptions): ReadonlyArray<string> => {
  if (typeof config === 'string') return [`--config=${config}`]
  return config ? [] : ['--no-config']
}

/** Random faults need no preparation, so they get a temporary instance if none is running. */
const freshFor = async (
  files: ReadonlyArray<string>,
  { fresh, instance }: ScenarioOptions,
): Promise<boolean | undefined> => {
  if (fresh !== undefined || isRemote(instance)) return fresh
  const opened = await Promise.all(files.map(openScenario))
  if (!opened.every(E.exists(({ scenario }) => hasRandomStep(scenario)))) return undefined
  const reached = await withControl(instance, async () => E.right(undefined))
  return (E.isLeft(reached) && reached.left.code === NOT_RUNNING) || undefined
}

/** Adds the settings that concern the run itself, and not only its instances. */
const withFileSettings = async (
  files: ReadonlyArray<string>,
  options: ChosenOptions,
  { environment, errors }: Pick<HsmlabIo, 'environment' | 'errors'>,
): AsyncResult<ScenarioOptions> => {
  const warn = (text: string): void => writeText(errors, `hsmlab: ${text}\n`)
  const { recipe, fresh, config, upArguments } = options
  const opened = await Promise.all(files.map(openScenario))
  const isFresh = fresh ?? (recipe !== undefined || opened.some(E.exists(({ scenario }) => runsCommands(scenario))))
  if (!isFresh) {
    const { settings } = await findSettings(config)
    if (settings === undefined) return E.right(options)
    warn(`The running instance keeps the settings of its start, whatever ${settings.file} says now.`)
    if (!settings.isProject && typeof config !== 'string') return E.right(options)
  }
  const read = await parseUpArguments(
    [...configArguments(options), ...upArguments],
    environment,
    false,
    isFresh ? warn : undefined,
  )
  if (E.isLeft(read)) return read
  const { hsms, empty } = read.right
  // The user's program takes the place of the clients for which a shipped scenario is strict.
  const saysStrict = opened.some(
    E.exists(({ file, scenario }) => scenario.strict === true && (recipe === undefined || !isShipped(file))),
  )
  const isStrict = isStrictFor(recipe?.strict ?? (saysStrict || undefined), options.strict, read.right)
  const needsAllRules = !isFresh && recipe !== undefined && (recipe.strict ?? environment['HSMLAB_STRICT'] === 'true')
  return E.right({
    ...options,
    recipe: recipe && { ...recipe, strict: isStrict },
    strict: options.strict ?? (isStrict ? needsAllRules || undefined : false),
    defaultHsms: isFresh && !empty ? hsms : undefined,
  })
}

/** The instance that has started this process gets the run's footprint. When that instance dies, nothing is left to heal or to report to. */
const reportToParent = (): RunIo['onBegin'] => {
  const exit = (): never => process.exit(EXIT.interrupted)
  if (process.send === undefined) return undefined
  if (!process.connected) exit()
  process.once('disconnect', exit)
  return (footprint) => void process.send?.(footprint, () => undefined)
}

/** Runs scenarios one after the other. Ctrl-C heals the faults and stops. */
export const runScenarios = async (
  files: ReadonlyArray<string>,
  typed: TypedProgram,
  chosen: ChosenOptions,
  gate: GateFlags,
  io: Pick<HsmlabIo, 'environment' | 'errors' | 'onStopSignal'>,
  confirm: RunIo['confirm'],
): Promise<Outcome> => {
  const warn = (text: string): void => writeText(io.errors, `hsmlab: ${text}\n`)
  const removed = await removeEarlierReports(files, chosen)
  if (E.isLeft(removed)) return notRun(removed.left)
  const read = await readRecipe(typed, warn)
  if (E.isLeft(read)) return notRun(read.left)
  const strict = read.right?.strict === false ? (chosen.strict ?? false) : chosen.strict
  const upArguments = read.right?.setup.options ?? chosen.upArguments
  const settled = await withFileSettings(
    files,
    { ...chosen, fresh: await freshFor(files, chosen), recipe: read.right, strict, upArguments },
    io,
  )
  if (E.isLeft(settled)) return notRun(settled.left)
  const options = settled.right
  const { recipe } = options
  const valid = (await Promise.all(files.map(openScenario))).filter(E.isRight).map(({ right }) => right)
  const hasIncident = files.some(isIncidents) || valid.some(({ scenario }) => scenario.incident !== undefined)
  const input = { files: valid, hasIncident, flags: typed.flags, options }
  const mistake =
    dockerMistake(options) ?? mistakeIn(files, typed, options) ?? (await gateMistake(files, gate)) ?? unusedInput(input)
  if (mistake !== undefined) return notRun({ code: 'InvalidArgument', message: mistake })
  replacementNotices(input).forEach(warn)
  const missing = whyNotRunnable(typed)
  if (missing !== undefined) return notRun({ code: 'CommandNotRunnable', message: missing })
  const acceptances = await acceptedIn(gate.accepted, SYMPTOM_KINDS)
  if (E.isLeft(acceptances)) return notRun(acceptances.left)
  const stopping = new AbortController()
  io.onStopSignal(() => {
    if (stopping.signal.aborted) process.exit(EXIT.interrupted)
    stopping.abort()
  })
  const runIo: RunIo = {
    environment: io.environment,
    search: searchPort({ failOn: gate.failOn ?? 5, acceptances: acceptances.right }),
    log: (text) => writeText(io.errors, `${text}\n`),
    confirm,
    onBegin: chosen.isFromConsole ? reportToParent() : undefined,
    progressOf: (scenario) => progressOn(io.errors, scenario),
    parseUpArguments: (args, hasCopies) =>
      parseUpArguments([...configArguments(chosen), ...args], io.environment, hasCopies),
  }
  if (recipe !== undefined && files.some(isIncidents)) {
    const result = await incidentsResult({ ...options, recipe, skip: gate.skip ?? [] }, runIo, stopping.signal)
    return E.isLeft(result) ? notRun(result.left) : result
  }
  const ran = await runScenarioFiles(files, options, runIo, stopping.signal)
  if (E.isLeft(ran)) return notRun(ran.left)
  const all = ran.right
  const text = [...all.map((each) => textOf(each, options, chosen)), ...summary(all)].join('\n\n')
  return E.right(commandResult({ runs: all }, text, exitOf(all)))
}
