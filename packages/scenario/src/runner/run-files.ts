import { mkdir, writeFile } from 'node:fs/promises'
import { cpus, release, type } from 'node:os'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, packageVersion, type ProductAddress } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/product/facts'
import type { Problem } from '@hsmlab/protocol/local'
import { assertsAlarms } from '../file/alarms.ts'
import { type Command, commandText } from '../file/own-programs.ts'
import type { Scenario } from '../file/scenario.ts'
import { needsFresh, runsCommands, testsOwnProgram } from '../file/uses.ts'
import { withCommand } from '../file/with-command.ts'
import { junitXml } from '../report/junit.ts'
import { reportPage } from '../report/page.ts'
import type { Report } from '../report/report.ts'
import type { RunEvent } from '../run/events.ts'
import type { Product } from '../run/product.ts'
import { runScenario } from '../run/run-scenario.ts'
import { type MeantFolder, withComposition } from './composition.ts'
import { type ParseUpArguments, withFreshInstance } from './fresh-instance.ts'
import { openScenario, type ScenarioFile, warningsText } from './open-scenario.ts'
import { runningProduct } from './product.ts'
import { type Reached, withReached } from './reach.ts'

export type ScenarioOptions = Readonly<{
  files: ReadonlyArray<string>
  /** Unused with `fresh` and `docker`. */
  product: ProductAddress
  /** Given: the instance is a composition, and docker does the faults that it can do. */
  docker?: MeantFolder | undefined
  /** `undefined`: only for a scenario that starts commands. */
  fresh: boolean | undefined
  /** A scenario that asserts alarms may move the time of an instance that it has not started. */
  moveTime?: boolean | undefined
  /** A run whose faults hit no call of the user's program is an error. */
  requireHit?: boolean | undefined
  /** `undefined`: as the scenario says. */
  strict: boolean | undefined
  /** Takes the place of the scenarios' clients. `timeout`: for one run of it, in milliseconds. */
  command?: Command | undefined
  timeout?: number | undefined
  /** Further arguments of `up` for a new instance. */
  upArguments: ReadonlyArray<string>
  /** Whoever reaches the console must not be able to start commands or ask URLs with it. */
  isFromConsole: boolean
  seed: number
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
  progressOf: (scenario: Scenario) => Progress
  parseUpArguments: ParseUpArguments
}>

/** The result of one scenario file. */
export type Ran = Readonly<{ file: string; html?: string; json?: string; report?: Report; problem?: Problem }>

const productText = ({ fresh, docker }: ScenarioOptions): string => {
  if (docker !== undefined) return 'in docker compose, with faults by docker'
  return fresh === true ? 'started for this run' : 'already running'
}

const environmentOf = (options: ScenarioOptions): Readonly<Record<string, string>> => ({
  hsmlab: packageVersion(),
  node: process.versions.node,
  system: `${type()} ${release()}`,
  machine: `${cpus().length} × ${cpus()[0]?.model ?? 'unknown'}`,
  product: productText(options),
  ...(options.command !== undefined && { command: commandText(options.command) }),
})

const onProduct = async (
  { file, source, scenario }: ScenarioFile,
  options: ScenarioOptions,
  reached: Reached,
  around: (product: Product) => Product,
  io: RunIo,
  signal: AbortSignal,
): Promise<E.Either<Problem, Report>> => {
  const product = await runningProduct(reached)
  if (E.isLeft(product)) return product
  const progress = io.progressOf(scenario)
  const { admin, cryptoUser } = READY_MADE
  try {
    return await runScenario(scenario, around(product.right), {
      file,
      source,
      seed: options.seed,
      command: options.command,
      isFresh: options.fresh === true,
      environment: environmentOf(options),
      variables: reached.variables,
      pin: `${cryptoUser.username}:${cryptoUser.password}`,
      admin,
      emit: progress.onEvent,
      signal,
    })
  } finally {
    progress.stop()
  }
}

const written = async (path: string, text: string): Promise<string> => {
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, text)
  return path
}

const keep = async (report: Report, options: ScenarioOptions): Promise<Pick<Ran, 'html' | 'json'>> => {
  const { reportFolder, html, jsonReport } = options
  const { name } = report.scenario
  return {
    html: await written(html ?? join(reportFolder, `${name}.html`), reportPage(report)),
    json: await written(jsonReport ?? join(reportFolder, `${name}.json`), `${JSON.stringify(report, undefined, 2)}\n`),
  }
}

/** The scenario as the command line changes it. */
const asAsked = (opened: ScenarioFile, { command, timeout, strict, upArguments }: ScenarioOptions): ScenarioFile => {
  const scenario = command === undefined ? opened.scenario : withCommand(opened.scenario, command, timeout)
  const setup = { ...scenario.setup, options: [...(scenario.setup?.options ?? []), ...upArguments] }
  return {
    ...opened,
    scenario: { ...scenario, ...(upArguments.length > 0 && { setup }), ...(strict !== undefined && { strict }) },
  }
}

/** Returns a name that no earlier scenario of the run has, and adds it to `taken`. Some file systems ignore case. */
const unusedName = (name: string, taken: Set<string>): string => {
  let unused = name
  for (let number = 2; taken.has(unused.toLowerCase()); number += 1) unused = `${name}-${number}`
  taken.add(unused.toLowerCase())
  return unused
}

const runOne = async (
  word: string,
  taken: Set<string>,
  asked: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): Promise<Ran> => {
  const opened = await openScenario(word)
  if (E.isLeft(opened)) return { file: word, problem: opened.left }
  const { scenario } = opened.right
  const name = unusedName(scenario.name, taken)
  if (name !== scenario.name)
    io.log(`warning: an earlier scenario is also named ${scenario.name}, so ${word} is reported as ${name}`)
  const one = asAsked({ ...opened.right, scenario: { ...scenario, name } }, asked)
  if (asked.isFromConsole && testsOwnProgram(one.scenario)) {
    const message = `A scenario that runs commands or asks URLs does not start from the console. Use: hsmlab chaos run ${word}`
    return { file: word, problem: { code: 'ScenarioNotRun', message } }
  }
  const warnings = await warningsText(opened.right)
  if (warnings !== undefined) io.log(warnings.replaceAll(/^/gm, 'warning: '))
  const { docker, product } = asked
  const { service } = one.scenario.program ?? {}
  if (service !== undefined && docker === undefined) {
    const message = `Its program is the container of the service ${service}. Run it in the folder of the compose project, with --docker`
    return { file: word, problem: { code: 'ScenarioNotRun', message } }
  }
  // The console has no way to add --fresh.
  const isApart = asked.isFromConsole && needsFresh(one.scenario) !== undefined
  const options = { ...asked, fresh: isApart || (asked.fresh ?? runsCommands(one.scenario)) }
  if (assertsAlarms(one.scenario) && asked.moveTime !== true && !options.fresh) {
    const message = `It asserts alarms, so it moves the Region's time forward, and that cannot be undone. Allow it with: hsmlab chaos run ${word} --move-time. Or use --fresh, and make the alarms in a step`
    return { file: word, problem: { code: 'ScenarioNotRun', message } }
  }
  const use = (address: ProductAddress, around: (product: Product) => Product = (same) => same) =>
    withReached(address, (reached) => onProduct(one, options, reached, around, io, signal))
  const onRunning = () => (docker === undefined ? use(product) : withComposition(docker, io, use))
  const ran = options.fresh ? await withFreshInstance(one.scenario, io, use) : await onRunning()
  if (E.isLeft(ran)) return { file: word, problem: ran.left }
  return { file: word, report: ran.right, ...(await keep(ran.right, options)) }
}

/** Runs scenarios one after the other, and writes their reports. After `signal`, the faults are healed and no further scenario starts. */
export const runScenarioFiles = async (
  options: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): Promise<ReadonlyArray<Ran>> => {
  const all: Ran[] = []
  const taken = new Set<string>()
  for (const file of options.files) {
    if (!signal.aborted) all.push(await runOne(file, taken, options, io, signal))
  }
  if (options.junit !== undefined) await written(options.junit, junitXml(all, options.requireHit))
  return all
}
