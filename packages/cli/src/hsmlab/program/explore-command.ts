import { type Command, InvalidArgumentError, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { routingNotice } from '@hsmlab/instance'
import type { ExploreFlags } from '../chaos/explore.ts'
import { EXIT } from '../outcome.ts'
import { type Common, type Context, wholeNumber } from './context.ts'
import { referToUp } from './help.ts'
import { addPrivateOptions, EXCLUSIVE, typedArguments } from './private-options.ts'
import {
  addDeploymentOptions,
  addGateOptions,
  addServerOptions,
  listArgument,
  shellLine,
  time,
} from './program-options.ts'
import { REPORTS, SEED_MAX } from './scenario-commands.ts'

const JOBS_MAX = 64

const HELP = `
hsmlab first runs the program without faults, and records its PKCS#11 and AWS
calls and the keys and objects that it changes. Each further run starts from
the same state on a temporary, strict instance, gets a fault, and is compared
with the clean runs. Findings are ranked by harm:
  1  data loss
  2  silent failure
  3  no recovery, hang, crash or retry storm
  4  leftover keys or objects, or leaked sessions
  5  clean failure

--only and --skip accept these names:
  calls   such as C_Sign, 'kms:*', or 'kms:Encrypt#2' for the second such call
  phases  start-up and serving, for a server
  faults  error, throttled, lost-answer, stall, sessions, login, handles, stale,
          persistent, unavailable, crash, race, expiry and outage
--only pair adds up to 200 random pairs: a fault that the program survived, and
a second one during its recovery.

Exit codes:
  0    no finding reaches the rank of --fail-on
  1    a finding reaches that rank
  2    the command could not run
  5    the result is inconclusive
  130  the command was interrupted before it had such a finding

Examples:
  hsmlab chaos explore --check ./verify.sh -- ./your-app
  hsmlab chaos explore -- pytest
  hsmlab chaos explore --setup ./make-keys.sh --check ./verify.sh -- java -jar signer.jar
  hsmlab chaos explore --request 'http://127.0.0.1:$PORT/sign' -- node server.js
  hsmlab chaos explore --foreground hsmlab-reports/explore-hangs-error.yaml -- gdb -return-child-result --args ./signer`

const shardArgument = (text: string): NonNullable<ExploreFlags['shard']> => {
  const [index = 0, count = 0] = /^(\d{1,3})\/(\d{1,3})$/.exec(text)?.slice(1).map(Number) ?? []
  if (index >= 1 && index <= count) return { index, count }
  throw new InvalidArgumentError('A share from 1/N to N/N, such as 2/4. N is at most 999.')
}

const addProgramOptions = (command: Command): Command =>
  command
    .option(
      '--setup <COMMAND>',
      'shell command that runs once, and creates the state that all runs start from',
      shellLine,
    )
    .option('--check <COMMAND>', 'shell command that verifies the result after each run, without faults', shellLine)
    .option('--input <FILE>', "file for the program's standard input [none]")
    .option('--scenario <FILE>', 'take the setup, deployment, program, clients and check from this scenario')
    .option(
      '--timeout <TIME>',
      'a run that takes longer counts as a hang; a server gets at least 65s to recover [10s plus 5 times the clean run]',
      time,
    )
    .option('--stall <TIME>', 'report a missing timeout if the program waits this long for one response [65s]', time)
    .option('--lease <TIME>', 'after a crash, wait this long for a lease of the killed run to expire [35s]', time)

const addSearchOptions = (command: Command): Command =>
  command
    .optionsGroup('Faults to try:')
    .option(
      '--seconds <N>',
      'time limit for trying faults; reaching it makes the result inconclusive [none]',
      wholeNumber(1, 86_400),
    )
    .option(
      '--jobs <N>',
      'number of parallel runs [two per core, at most 8; 1 if runs share a file or port]',
      wholeNumber(1, JOBS_MAX),
    )
    .option('--only <NAME>', 'try only these calls, faults or phases; repeatable', listArgument)
    .option('--skip <NAME>', 'skip these calls, faults or phases; repeatable', listArgument)
    .option(
      '--shard <I/N>',
      'try only share I of N of the faults, for example 2/4 in the second of four CI jobs',
      shardArgument,
    )
    .option('--all-calls', 'try every fault on every repetition of a call, even if that takes more than 400 runs')
    .option('--seed <N>', 'seed that chooses the pairs of faults for --only pair [1]', wholeNumber(0, SEED_MAX))
    .addOption(new Option('--strict').hideHelp())
    .option('--no-strict', 'turn off all rules, so that calls succeed that fail on AWS')
    .optionsGroup('Results:')
    .option('--json', 'print JSON')
    .option('--report <DIR>', 'folder for the HTML report and the scenarios that repeat the findings', REPORTS)
    .option('--junit <FILE>', 'write a JUnit XML report to this file')
    .addOption(
      new Option(
        '--foreground <FILE>',
        'repeat the finding in this scenario file with the program in the foreground; a COMMAND, such as a debugger, replaces the program',
      ).conflicts([
        'scenario',
        'setup',
        'check',
        'input',
        'request',
        'ready',
        'shard',
        'only',
        'skip',
        'junit',
        'accepted',
        'configure',
        'reconfigure',
        'seconds',
        'jobs',
        'allCalls',
        'seed',
        'failOn',
      ]),
    )

/** Registers `chaos explore`. */
export const addExploreCommand = (chaos: Command, context: Context): void => {
  const command = chaos
    .command('explore')
    .description('Search for the faults that break your program')
    .usage('[options] -- COMMAND...')
    .argument('[COMMAND...]', 'a program and its arguments; exit code 0 means success')
  addServerOptions(addProgramOptions(command), "when the request's port is open, or the request succeeds")
  addGateOptions(addSearchOptions(addDeploymentOptions(command))).optionsGroup('Options:')
  const own = command.options.length
  const ofInstance = addPrivateOptions(command, EXCLUSIVE).options.slice(own)
  referToUp(command, ofInstance).addHelpText('after', HELP)
  const upArguments = typedArguments(command, ofInstance)
  command.action(async (args: ReadonlyArray<string>, options: Common & ExploreFlags) => {
    // Imported lazily, so that other commands start quickly.
    const { runExplore } = await import('../chaos/explore.ts')
    const notice = routingNotice(context.io.environment)
    if (notice !== undefined) context.warn(notice)
    const outcome = await runExplore({ args, upArguments, flags: options }, context.io)
    context.printOutcome(outcome, options)
    if (E.isLeft(outcome))
      context.end(E.right(outcome.left.code === 'Interrupted' ? EXIT.interrupted : EXIT.usage), options)
  })
}
