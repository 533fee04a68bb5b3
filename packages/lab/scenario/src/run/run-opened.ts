import { randomInt } from 'node:crypto'
import { cpus, release, type } from 'node:os'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isRemote, packageVersion, type InstanceAddress } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/instance/facts'
import type { AsyncResult, Problem, RunFootprint } from '@hsmlab/operator-api'
import { assertsAlarms } from '../file/alarms.ts'
import { crossCheck } from '../file/cross-check.ts'
import { hasRandomStep } from '../file/expand-random.ts'
import { type Command, commandText } from '../file/own-programs.ts'
import type { Recipe } from '../file/recipe.ts'
import type { Scenario } from '../file/scenario.ts'
import { runsCommands, testsOwnProgram } from '../file/uses.ts'
import { forOwnDeployment, withCommand } from '../file/with-command.ts'
import type { RunEvent } from '../ports/events.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Report } from '../report/report.ts'
import { admitGuest, type GuestScenario, type Visit } from './admit-guest.ts'
import { type ParseUpArguments, withFreshInstance } from './fresh-instance.ts'
import { keepLogs } from './keep-logs.ts'
import { isShipped, type ScenarioFile } from './open-scenario.ts'
import { notRun, statusOf } from './prepare.ts'
import { type InstanceConnection, withReached } from './reach.ts'
import { runScenario } from './run-scenario.ts'
import { runningInstance } from './running-instance.ts'
import type { SearchPort, SetupResult } from './search-port.ts'
import type { MeantFolder, OnComposition } from './with-composition.ts'

export type ScenarioOptions = Readonly<{
  /** Unused with `fresh` and `docker`. */
  instance: InstanceAddress
  /** Given: the instance is a composition, and docker does the faults that it can do. */
  docker?: MeantFolder | undefined
  /** `undefined`: only for a scenario that starts commands. */
  fresh: boolean | undefined
  /** A scenario that asserts alarms may move the time of an instance that it has not started. */
  moveTime?: boolean | undefined
  /** `undefined`: as the scenario says. */
  strict: boolean | undefined
  /** The user's program, which takes the place of the scenarios' clients, and its setup. */
  recipe?: Recipe | undefined
  /** `withSetup` adds these two. */
  startingState?: SetupResult
  onComposition?: OnComposition
  /** The user's deployment: the number of HSMs, and how it configures the client. */
  hsms?: number | undefined
  /** The number in the settings file. A scenario's own number has priority. */
  defaultHsms?: number | undefined
  configure?: Command | undefined
  reconfigure?: boolean | undefined
  check?: Command | undefined
  /** Further arguments of `up` for a new instance. */
  upArguments: ReadonlyArray<string>
  /** Whoever reaches the console must not be able to start commands or ask URLs with it. */
  isFromConsole: boolean
  /** By default 1, or a new seed for a scenario with random faults. */
  seed: number | undefined
  /** In milliseconds. Replaces that of a scenario with random faults. */
  duration?: number | undefined
  /** Keeps the logs of a failed run whose instance is removed. */
  keepsLogs?: boolean
  /** Folder for the reports. Each is named after its scenario. */
  reportFolder: string
  /** Paths for the reports of a single scenario, instead of `reportFolder`. */
  html?: string | undefined
  jsonReport?: string | undefined
  /** One file for all scenarios. */
  junit?: string | undefined
}>

/** Receives the events of one scenario while it runs. */
export type Progress = Readonly<{ onEvent: (event: RunEvent) => void; stop: () => void }>

/** What a run needs from its caller. */
export type RunIo = Readonly<{
  environment: Environment
  /** Prints a line of progress or a warning. */
  log: (text: string) => void
  confirm: Visit['confirm']
  onBegin?: ((footprint: RunFootprint) => void) | undefined
  progressOf: (scenario: Scenario) => Progress
  parseUpArguments: ParseUpArguments
  search: SearchPort
}>

const instanceText = ({ fresh, docker }: ScenarioOptions): string => {
  if (docker !== undefined) return 'in docker compose, with faults by docker'
  return fresh === true ? 'started for this run' : 'already running'
}

const environmentOf = (options: ScenarioOptions): Readonly<Record<string, string>> => ({
  hsmlab: packageVersion(),
  node: process.versions.node,
  system: `${type()} ${release()}`,
  machine: `${cpus().length} × ${cpus()[0]?.model ?? 'unknown'}`,
  product: instanceText(options),
  ...(options.recipe !== undefined && { command: commandText(options.recipe.subject.command) }),
})

/** Resolves to the scenario as it runs on this instance. `name` describes the instance. */
type Admit = (instance: RunningInstance, name: string) => AsyncResult<GuestScenario & Readonly<{ isGuest: boolean }>>

/** The token in a URL is a secret. */
const nameOf = (address: InstanceAddress): string =>
  isRemote(address) ? `the instance at ${new URL(address.url).origin}` : `the instance in ${address}`

const onInstance = async (
  { file, source, scenario: own }: ScenarioFile,
  admit: Admit,
  options: ScenarioOptions,
  reached: InstanceConnection,
  around: (instance: RunningInstance) => RunningInstance,
  io: RunIo,
  signal: AbortSignal,
): Promise<E.Either<Problem, Report>> => {
  const instance = await runningInstance(reached)
  if (E.isLeft(instance)) return instance
  const admitted = await admit(around(instance.right), nameOf(reached.address))
  if (E.isLeft(admitted)) return admitted
  const { scenario, leftOut, isGuest } = admitted.right
  const progress = io.progressOf(scenario)
  const { admin, cryptoUser } = READY_MADE
  try {
    return await runScenario(scenario, around(instance.right), {
      file,
      source,
      own,
      seed: options.seed ?? 1,
      subject: options.recipe?.subject,
      isShipped: isShipped(file),
      observeIncident: (stage) => io.search.observeIncident(stage, reached.address),
      fixOfCall: io.search.fixOfCall,
      isFresh: options.fresh === true,
      cleansUp: isGuest || (options.isFromConsole && options.fresh !== true),
      onBegin: io.onBegin,
      environment: { ...environmentOf(options), ...(leftOut && { without: leftOut }) },
      variables: { ...reached.variables, ...options.startingState?.variables },
      pin: `${cryptoUser.username}:${cryptoUser.password}`,
      admin,
      emit: progress.onEvent,
      signal,
    })
  } finally {
    progress.stop()
  }
}

/** The scenario as the command line changes it. */
const withCommandLineOptions = ({ scenario: opened, file }: ScenarioFile, options: ScenarioOptions): Scenario => {
  const { recipe, strict, upArguments, defaultHsms } = options
  const takesDefault =
    recipe !== undefined && (recipe.setup.hsms ?? opened.setup?.hsms) === undefined && opened.setup?.product !== 'empty'
  const { hsms = takesDefault ? defaultHsms : undefined } = options
  const { configure, reconfigure, check } = recipe?.subject ?? options
  const base = isShipped(file) ? forOwnDeployment(opened, hsms ?? recipe?.setup.hsms) : opened
  const scenario = recipe === undefined ? opened : withCommand(base, recipe.subject, recipe.service)
  const setup = {
    ...scenario.setup,
    ...(upArguments.length > 0 && { options: [...(scenario.setup?.options ?? []), ...upArguments] }),
    ...(hsms !== undefined && { hsms }),
    ...(configure !== undefined && { configure }),
    ...(reconfigure !== undefined && { reconfigure }),
  }
  const { duration = scenario.duration } = options
  return {
    ...scenario,
    duration,
    setup,
    ...(check !== undefined && { check }),
    ...(strict !== undefined && { strict }),
  }
}

/** A new seed is short enough to type. */
const NEW_SEED_MAX = 1_000_000

/** The code of the problem that an incident needs a server, and has got a command. */
export const NEEDS_SERVER = 'NeedsServer'

/** Explains why these options cannot run a scenario. `own` is the scenario as its file has it. */
const whyNotRun = (own: ScenarioFile, scenario: Scenario, options: ScenarioOptions): string | undefined => {
  const { isFromConsole, docker, fresh, moveTime, startingState, hsms } = options
  const { service } = scenario.program ?? {}
  const { product: initialState, options: upArguments } = own.scenario.setup ?? {}
  const run = `hsmlab chaos run ${own.word}`
  if (options.duration !== undefined) {
    if (!hasRandomStep(scenario)) return '--duration is for a scenario with random faults. Change duration in its file'
    const [mistake] = crossCheck({ ...own.scenario, duration: options.duration })
    if (mistake !== undefined) return `This --duration does not fit the times in ${own.word}: ${mistake.message}`
  }
  if (isFromConsole && testsOwnProgram(scenario))
    return `A scenario that runs commands or asks URLs does not start from the console. Use: ${run}`
  if (service !== undefined && docker === undefined)
    return `Its program is the container of the service ${service}. Run it in the folder of the compose project, with --docker`
  if (assertsAlarms(scenario) && moveTime !== true && fresh !== true)
    return `It asserts alarms, so it moves the Region's time forward, and that cannot be undone. Allow it with: ${run} --move-time. Or use --fresh, and make the alarms in a step`
  if (scenario.setup?.reconfigure === true && scenario.setup.configure === undefined)
    return '--reconfigure needs --configure COMMAND, or configure in the setup of the scenario'
  if (hsms !== undefined && initialState === 'empty') return 'It starts without a cluster, so remove --hsms'
  if (startingState === undefined) return undefined
  if (fresh !== true) return 'The setup of your program needs an instance of its own. Add --fresh'
  return initialState === 'empty' || upArguments !== undefined
    ? 'It chooses the options of its instance, so it cannot start from the setup of your program. Remove --setup and --scenario'
    : undefined
}

/** Runs one scenario as the command line asks, on a new instance or on a running one. Left: why it could not run. */
export const runOpened = async (
  opened: ScenarioFile,
  asked: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): AsyncResult<Report> => {
  const scenario = withCommandLineOptions(opened, asked)
  const seed = asked.seed ?? (hasRandomStep(scenario) ? randomInt(1, NEW_SEED_MAX) : 1)
  const options = { ...asked, seed, fresh: asked.fresh ?? runsCommands(scenario) }
  const why = whyNotRun(opened, scenario, options)
  if (why !== undefined) return notRun(why)
  if (scenario.incident?.needs === 'server' && asked.recipe !== undefined && scenario.program === undefined) {
    const message = 'This incident affects only a program that keeps running. If yours is a server, add its --request.'
    return E.left({ code: NEEDS_SERVER, message })
  }
  const { onComposition, instance, startingState } = asked
  const visit = { isShipped: isShipped(opened.file), seed, log: io.log, confirm: io.confirm, signal }
  const admitOnce: Admit = async (running, name) => {
    if (options.fresh || (await statusOf(running))?.isTemporary === true) return E.right({ scenario, isGuest: false })
    return E.map((guest: GuestScenario) => ({ ...guest, isGuest: true }))(
      await admitGuest(scenario, running, { ...visit, name }),
    )
  }
  // A composition is checked before it is rearranged, and a run that is repeated asks only once.
  let admitted: ReturnType<Admit> | undefined
  const admit: Admit = (running, name) => (admitted ??= admitOnce(running, name))
  const use = (address: InstanceAddress, around: (instance: RunningInstance) => RunningInstance = (same) => same) =>
    withReached(address, (reached) => onInstance(opened, admit, options, reached, around, io, signal))
  const useFresh = async (folder: string, around: Parameters<typeof use>[1]): AsyncResult<Report> => {
    const result = await use(folder, around)
    if (E.isLeft(result) || result.right.verdict !== 'failed' || asked.keepsLogs !== true) return result
    const kept = await keepLogs(folder, io.environment)
    if (E.isLeft(kept)) io.log(`warning: ${kept.left}`)
    return E.isLeft(kept) ? result : E.right({ ...result.right, keptLogs: kept.right })
  }
  if (!options.fresh && onComposition === undefined) return use(instance)
  const run = () =>
    options.fresh || onComposition === undefined
      ? withFreshInstance(scenario, startingState, io, useFresh)
      : onComposition(scenario, admit, use)
  const first = await run()
  // The steps of the user's own incident may not be repeatable on one cluster.
  const isRepeatable = options.fresh || isShipped(opened.file)
  if (E.isLeft(first) || first.right.incident?.isMissed !== true || !isRepeatable) return first
  io.log(`${scenario.name} found no call in flight, so it runs again.`)
  return run()
}
