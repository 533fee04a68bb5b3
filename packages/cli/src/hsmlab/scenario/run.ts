import { mkdir, writeFile } from 'node:fs/promises'
import { cpus, release, type } from 'node:os'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { canStart, packageVersion, type ProductAddress, system } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/product/facts'
import {
  assertsAlarms,
  type Command,
  commandText,
  junitXml,
  needsFresh,
  type Product,
  type Report,
  reportPage,
  reportText,
  runScenario,
  runsCommands,
  testsOwnProgram,
  withCommand,
} from '@hsmlab/scenario'
import { EXIT, type ExitCode, type Outcome, type Problem, told } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { type MeantFolder, withComposition } from './composition.ts'
import { doubtsText, openScenario, type ScenarioFile } from './files.ts'
import { withFreshProduct } from './fresh.ts'
import { runningProduct } from './product.ts'
import { progressOn } from './progress.ts'
import { type Reached, withReached } from './reach.ts'

export type ScenarioOptions = Readonly<{
  files: ReadonlyArray<string>
  /** Unused with `fresh` and `docker`. */
  product: ProductAddress
  /** Given: the product is a composition, and docker does the faults that it can do. */
  docker?: MeantFolder | undefined
  /** `undefined`: only for a scenario that starts commands. */
  fresh: boolean | undefined
  /** A scenario that asserts alarms may move the time of a product that it has not started. */
  moveTime?: boolean | undefined
  /** `undefined`: as the scenario says. */
  strict: boolean | undefined
  /** Takes the place of the scenarios' clients. `timeout`: for one run of it, in milliseconds. */
  command?: Command | undefined
  timeout?: number | undefined
  /** Further arguments of `up` for a new product. */
  upWords: ReadonlyArray<string>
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
  io: Pick<HsmlabIo, 'errors'>,
  signal: AbortSignal,
): Promise<E.Either<Problem, Report>> => {
  const product = await runningProduct(reached)
  if (E.isLeft(product)) return product
  const progress = progressOn(io.errors, scenario)
  const { admin, cryptoUser } = READY_MADE
  try {
    return await runScenario(scenario, around(product.right), {
      file,
      source,
      seed: options.seed,
      isFresh: options.fresh === true,
      environment: environmentOf(options),
      variables: reached.variables,
      pin: `${cryptoUser.username}:${cryptoUser.password}`,
      admin,
      tell: progress.tell,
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
const asAsked = (opened: ScenarioFile, { command, timeout, strict, upWords }: ScenarioOptions): ScenarioFile => {
  const scenario = command === undefined ? opened.scenario : withCommand(opened.scenario, command, timeout)
  const setup = { ...scenario.setup, options: [...(scenario.setup?.options ?? []), ...upWords] }
  return {
    ...opened,
    scenario: { ...scenario, ...(upWords.length > 0 && { setup }), ...(strict !== undefined && { strict }) },
  }
}

const runOne = async (
  word: string,
  asked: ScenarioOptions,
  io: Pick<HsmlabIo, 'environment' | 'errors'>,
  signal: AbortSignal,
): Promise<Ran> => {
  const opened = await openScenario(word)
  if (E.isLeft(opened)) return { file: word, problem: opened.left }
  const one = asAsked(opened.right, asked)
  if (asked.isFromConsole && testsOwnProgram(one.scenario)) {
    const message = `A scenario that runs commands or asks URLs does not start from the console. Use: hsmlab chaos run ${word}`
    return { file: word, problem: { code: 'ScenarioNotRun', message } }
  }
  const doubts = await doubtsText(opened.right)
  if (doubts !== undefined) io.errors.write(`${doubts.replaceAll(/^/gm, 'warning: ')}\n`)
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
  const ran = options.fresh ? await withFreshProduct(one.scenario, use) : await onRunning()
  if (E.isLeft(ran)) return { file: word, problem: ran.left }
  return { file: word, report: ran.right, ...(await keep(ran.right, options)) }
}

const textOf = ({ file, html, report, problem }: Ran): string =>
  report === undefined
    ? `${file}: NOT RUN\n${problem?.message ?? ''}`
    : `${reportText(report)}\n  report: ${html ?? ''}`

const exitOf = (all: ReadonlyArray<Ran>): ExitCode => {
  const verdicts = all.map(({ report }) => report?.verdict)
  if (verdicts.includes('interrupted')) return EXIT.interrupted
  if (verdicts.includes(undefined)) return EXIT.usage
  return verdicts.includes('failed') ? EXIT.failed : EXIT.done
}

const summary = (all: ReadonlyArray<Ran>): ReadonlyArray<string> => {
  if (all.length < 2) return []
  const count = (wanted: string | undefined): number => all.filter(({ report }) => report?.verdict === wanted).length
  return [`${all.length} scenarios: ${count('passed')} passed, ${count('failed')} failed, ${count(undefined)} not run.`]
}

/** Runs scenarios one after the other. Ctrl-C heals the faults and stops. */
export const runScenarios = async (
  options: ScenarioOptions,
  io: Pick<HsmlabIo, 'environment' | 'errors' | 'onStopSignal'>,
): Promise<Outcome> => {
  const { files, html, jsonReport } = options
  if (files.length > 1 && (html !== undefined || jsonReport !== undefined)) {
    const message = '--html and --json-report work with one scenario only. For several, use --report DIR'
    return E.right(told({ runs: [] }, message, EXIT.usage))
  }
  const [program] = typeof options.command === 'object' ? options.command : []
  if (program !== undefined && !canStart(program)) {
    const message = `There is no program ${program} here. Check its name and the PATH. For shell syntax, use: -- ${system.shellLine}`
    return E.right(told({ runs: [], error: { code: 'CommandNotRunnable', message } }, message, EXIT.usage))
  }
  const stopping = new AbortController()
  io.onStopSignal(() => {
    if (stopping.signal.aborted) process.exit(EXIT.interrupted)
    stopping.abort()
  })
  const all: Ran[] = []
  for (const file of files) {
    if (!stopping.signal.aborted) all.push(await runOne(file, options, io, stopping.signal))
  }
  if (options.junit !== undefined) await written(options.junit, junitXml(all))
  const text = [...all.map(textOf), ...summary(all)].join('\n\n')
  return E.right(told({ runs: all }, text, exitOf(all)))
}
