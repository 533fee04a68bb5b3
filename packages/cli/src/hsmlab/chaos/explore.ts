import { mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { canStart, tryFile, withHome, writeOutput } from '@hsmlab/adapter-node/local'
import type { PrivateOptions } from '@hsmlab/instance'
import { type AsyncResult, CLI_CALLS, PKCS11_FUNCTIONS } from '@hsmlab/operator-api'
import { exploreStepOf, junitOutputs, openScenario, quotaArguments, type Recipe, removeReports } from '@hsmlab/scenario'
import {
  explore,
  exploreJunit,
  isSelector,
  pagePath,
  repeatInForeground,
  type Report,
  reportText,
  SELECTOR_NAMES,
  SYMPTOM_KINDS,
} from '@hsmlab/explore'
import { acceptedIn } from '../accepted-file.ts'
import { commandResult, EXIT, type ExitCode, type Outcome } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { parseUpArguments } from '../program/parse-up-arguments.ts'
import { watchStopSignals } from '../stop-signals.ts'
import { writeText } from '../write-text.ts'
import { commandOf, invalid, isStrictFor, type ProgramFlags, readRecipe } from './read-recipe.ts'
import { searchProgress } from './search-progress.ts'

export type ExploreFlags = ProgramFlags &
  Readonly<{
    scenario?: string
    hsms?: number
    allCalls?: true
    shard?: Report['shard']
    seconds?: number
    jobs?: number
    only?: ReadonlyArray<string>
    skip?: ReadonlyArray<string>
    seed?: number
    report: string
    junit?: string
    accepted?: string
    failOn?: Report['failOn']
    foreground?: string
  }>

/** The command line. `args`: the program and its arguments. `upArguments`: the options of the instance, as they were typed. */
type ExploreArguments = Readonly<{
  args: ReadonlyArray<string>
  upArguments: ReadonlyArray<string>
  flags: ExploreFlags
}>

const mistakeIn = (
  { flags: { only = [], skip = [], shard, seed }, upArguments }: ExploreArguments,
  { strict, setup }: Recipe,
): string | undefined => {
  if (setup.hsms !== undefined && upArguments.includes('--empty'))
    return '--empty starts without a cluster, so remove --hsms.'
  if (strict === true && upArguments.includes('--non-private-keys'))
    return '--non-private-keys has no effect in strict mode, because CloudHSM refuses such keys. Add --no-strict.'
  if (shard !== undefined && only.includes('pair'))
    return '--only pair draws from the results of all runs, so it cannot be combined with --shard.'
  if (seed !== undefined && !only.includes('pair')) return '--seed chooses pairs of faults. Add --only pair.'
  const unknown = [...only, ...skip].find((each) => !isSelector(each))
  return unknown === undefined
    ? undefined
    : `--only and --skip do not know '${unknown}'. Name a call, such as C_Sign or kms:Encrypt#2, or one of: ${SELECTOR_NAMES.join(', ')}`
}

/** `step`: the finding that `--foreground` repeats. */
type SearchSetup = Readonly<{ recipe: Recipe; step: ReturnType<typeof exploreStepOf>; instance: PrivateOptions }>

const readFinding = async (file: string): AsyncResult<SearchSetup['step']> => {
  const opened = await openScenario(file)
  if (E.isLeft(opened)) return opened
  const step = exploreStepOf(opened.right.scenario)
  return step === undefined
    ? invalid(`${file} has no step "do: explore". Use a scenario that hsmlab chaos explore has written.`)
    : E.right(step)
}

const open = async (typed: ExploreArguments, { environment, errors }: HsmlabIo): AsyncResult<SearchSetup> => {
  const { scenario, foreground, hsms } = typed.flags
  const step = foreground === undefined ? E.right(undefined) : await readFinding(foreground)
  if (E.isLeft(step)) return step
  const command = foreground === undefined ? commandOf(typed.args) : undefined
  const warn = (text: string): void => writeText(errors, `hsmlab: ${text}\n`)
  const read = await readRecipe({ ...typed, command, file: scenario ?? foreground }, warn)
  if (E.isLeft(read)) return read
  if (read.right === undefined)
    return invalid('Name the program after --, or a --scenario. For example: hsmlab chaos explore -- python3 sign.py')
  const own = { ...read.right, setup: { ...read.right.setup, ...(hsms !== undefined && { hsms }) } }
  const parsed = await parseUpArguments([...quotaArguments(own), ...(own.setup.options ?? [])], environment, true, warn)
  if (E.isLeft(parsed)) return parsed
  const { hsms: ofFile, empty } = parsed.right
  const hasCluster = !empty && own.setup.product !== 'empty'
  const recipe = {
    ...own,
    strict: isStrictFor(own.strict, typed.flags.strict, parsed.right),
    setup: { ...(ofFile !== undefined && hasCluster && { hsms: ofFile }), ...own.setup },
  }
  const mistake = mistakeIn(typed, recipe)
  return mistake === undefined ? E.right({ recipe, step: step.right, instance: parsed.right }) : invalid(mistake)
}

const inForeground = async (
  { recipe, instance }: SearchSetup,
  step: NonNullable<SearchSetup['step']>,
  { args }: ExploreArguments,
  io: HsmlabIo,
): Promise<Outcome> => {
  const [program] = args
  if (program !== undefined && !canStart(program))
    return invalid(`There is no program ${program} here. Check its name and the PATH.`)
  const stop = new AbortController()
  let hasTerminal = false
  // Ctrl-C belongs to the program or its debugger while it has the terminal.
  process.on('SIGINT', () => hasTerminal || stop.abort()).on('SIGTERM', () => stop.abort())
  const repeated = await repeatInForeground({
    recipe,
    step,
    instance,
    command: commandOf(args),
    log: (text) => writeText(io.errors, `hsmlab: ${text}\n`),
    onTerminal: (value) => void (hasTerminal = value),
    signal: stop.signal,
  })
  if (E.isLeft(repeated)) return repeated
  const { isFinding, isReached, text } = repeated.right
  const withoutFinding = isReached ? EXIT.done : EXIT.inconclusive
  return E.right(commandResult(repeated.right, text, isFinding ? EXIT.failed : withoutFinding))
}

const search = async (
  { recipe, instance }: SearchSetup,
  { flags }: ExploreArguments,
  io: HsmlabIo,
): AsyncResult<Report> => {
  const acceptances = await acceptedIn(flags.accepted, SYMPTOM_KINDS)
  if (E.isLeft(acceptances)) return acceptances
  const folder = await tryFile(`--report: cannot create ${flags.report}`, () =>
    mkdir(withHome(flags.report), { recursive: true }),
  )
  if (E.isLeft(folder)) return invalid(folder.left)
  const { only = [], skip = [], seconds, jobs, seed = 1, failOn = 5 } = flags
  const awsCalls = skip.length === 0 ? [] : await (await import('../profile/aws-actions.ts')).awsActions()
  const stop = new AbortController()
  void watchStopSignals(io.onStopSignal).first.then(() => stop.abort())
  const progress = searchProgress(io.errors)
  return explore({
    recipe,
    instance,
    selection: { only, skip },
    knownCalls: [...PKCS11_FUNCTIONS, ...CLI_CALLS, ...awsCalls],
    allCalls: flags.allCalls === true,
    shard: flags.shard,
    seconds,
    jobs,
    seed,
    failOn,
    acceptances: acceptances.right,
    reportFolder: flags.report,
    signal: stop.signal,
    log: (text) => writeText(io.errors, `${text}\n`),
    onProgress: progress.show,
  }).finally(progress.stop)
}

const exitOf = ({ verdict, isInterrupted }: Report): ExitCode => {
  if (verdict === 'failed') return EXIT.failed
  if (isInterrupted) return EXIT.interrupted
  return verdict === 'passed' ? EXIT.done : EXIT.inconclusive
}

const writeJunit = async (path: string | undefined, text: string): AsyncResult<void> => {
  if (path === undefined) return E.right(undefined)
  const folder = await tryFile(`Cannot write ${path}`, () => mkdir(dirname(withHome(path)), { recursive: true }))
  const written = E.isLeft(folder) ? folder : await writeOutput([path, 'junit'], text)
  return E.isLeft(written) ? invalid(`--junit: ${written.left}`) : written
}

/** `hsmlab chaos explore`. Left: why the search could not run. */
export const runExplore = async (typed: ExploreArguments, io: HsmlabIo): Promise<Outcome> => {
  const { junit, report, shard } = typed.flags
  const opened = await open(typed, io)
  if (E.isRight(opened) && opened.right.step !== undefined)
    return inForeground(opened.right, opened.right.step, typed, io)
  // A wrong path must fail before the search, and a killed search must not leave an earlier verdict.
  const removed = await removeReports([...junitOutputs(junit), [pagePath(report, shard), 'search-page']])
  if (E.isLeft(removed)) return invalid(removed.left.message)
  const emptied = await writeJunit(junit, '')
  if (E.isLeft(emptied)) return emptied
  const found = E.isLeft(opened) ? opened : await search(opened.right, typed, io)
  const written = await writeJunit(junit, exploreJunit(found))
  if (E.isLeft(written)) return written
  return E.isLeft(found) ? found : E.right(commandResult(found.right, reportText(found.right), exitOf(found.right)))
}
