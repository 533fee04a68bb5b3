import { availableParallelism } from 'node:os'
import type { Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { EXIT, type Outcome, commandResult } from '../outcome.ts'
import { watchStopSignals } from '../stop-signals.ts'
import { type Common, type Context, durationArgument, textArgument, wholeNumber } from './context.ts'
import { addPrivateOptions, EXCLUSIVE, privateOptionsOf, typedArguments } from './private-options.ts'
import { REPORTS, SEED_MAX } from './scenario-commands.ts'

type Explore = Common &
  Readonly<{
    setup?: string
    check?: string
    seconds: number
    jobs?: number
    seed: number
    timeout?: number
    report: string
  }>

const HOUR_MILLIS = 3_600_000
const JOBS_MAX = 64
/** Limits memory use, because each job runs its own instance. */
const JOBS_DEFAULT_MAX = 8

const HELP = `
One clean run records the program's PKCS#11 and AWS calls. Each further run starts from the same state on a private, strict
product, and fails one or two of these calls. A finding is a run that fails, hangs, crashes, fails the check, or leaves more
behind than the clean run. Each is written as a scenario for "hsmlab chaos run".

Examples:
  hsmlab chaos explore -- python3 sign.py
  hsmlab chaos explore --setup ./make-keys.sh --check ./verify.sh -- java -jar signer.jar

Exit codes: 0 no findings, 1 findings, 2 the search could not run, 130 interrupted without a finding`

const shellLine = textArgument(/\S/, 'A line for the shell.')

const runExplore = async (command: Command, typed: ReadonlyArray<string>, { io }: Context): Promise<Outcome> => {
  const {
    setup,
    check,
    seconds,
    seed,
    timeout,
    report,
    jobs = Math.min(JOBS_DEFAULT_MAX, availableParallelism()),
  } = command.opts<Explore>()
  const [program = '', ...rest] = command.args
  const product = await privateOptionsOf(command, io.environment)
  if (E.isLeft(product)) return product
  const stop = new AbortController()
  void watchStopSignals(io.onStopSignal).first.then(() => stop.abort())
  // Imported lazily, so that other commands start quickly.
  const [{ explore, reportText }, { progressBar }] = await Promise.all([
    import('@hsmlab/scenario/explore'),
    import('../progress-bar.ts'),
  ])
  const bar = progressBar(io.errors, 'Exploring')
  const found = await explore({
    command: [program, ...rest],
    setup,
    check,
    product: product.right,
    upArguments: typed,
    seconds,
    jobs,
    seed,
    timeout,
    reportFolder: report,
    signal: stop.signal,
    log: (text) => void io.errors.write(`${text}\n`),
    onProgress: ({ done, planned, findings }) =>
      bar.show(done, planned, `${done}/${planned} plans, findings: ${findings}`),
  }).finally(bar.stop)
  if (E.isLeft(found))
    return stop.signal.aborted ? E.left({ code: 'Interrupted', message: 'The search was interrupted.' }) : found
  const withoutFindings = found.right.isInterrupted ? EXIT.interrupted : EXIT.done
  return E.right(
    commandResult(
      found.right,
      reportText(found.right),
      found.right.findings.length > 0 ? EXIT.failed : withoutFindings,
    ),
  )
}

/** Registers `chaos explore`. */
export const addExploreCommand = (chaos: Command, context: Context): void => {
  const command = chaos
    .command('explore')
    .description('Find the faults that your program does not survive')
    .usage('[options] -- COMMAND...')
    .argument('<COMMAND...>', 'a program and its arguments; exit code 0 means that it did its work')
    .option('--json', 'print JSON')
    .option('--setup <COMMAND>', 'shell line that runs once, and makes the state that all runs start from', shellLine)
    .option('--check <COMMAND>', 'shell line that runs after each run, without faults, and must succeed', shellLine)
    .option(
      '--seconds <N>',
      'time budget for trying faults; findings are confirmed after that',
      wholeNumber(1, 86_400),
      120,
    )
    .option('--jobs <N>', `parallel runs [the number of cores, at most ${JOBS_DEFAULT_MAX}]`, wholeNumber(1, JOBS_MAX))
    .option(
      '--timeout <TIME>',
      'a longer run counts as a hang [10s + 5 times the clean run]',
      durationArgument(HOUR_MILLIS, 'A time from 1ms to 1h, such as 30s.'),
    )
    .option('--seed <N>', 'seed that chooses the pairs of faults', wholeNumber(0, SEED_MAX), 1)
    .option('--report <DIR>', 'folder for the page and the scenarios', REPORTS)
    .optionsGroup('Options of the product, as for "hsmlab up":')
  const own = command.options.length
  addPrivateOptions(command, [...EXCLUSIVE, '--strict']).addHelpText('after', HELP)
  const typed = typedArguments(command, command.options.slice(own))
  command.action(async (_args: unknown, options: Explore) => {
    const outcome = await runExplore(command, typed, context)
    context.printOutcome(outcome, options)
    if (E.isLeft(outcome))
      context.end(E.right(outcome.left.code === 'Interrupted' ? EXIT.interrupted : EXIT.usage), options)
  })
}
