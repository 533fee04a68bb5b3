import { Command, CommanderError } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { isSystemError, packageVersion, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { finishInterruptedReset } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { describeSavedStates, readingEvidence, readsEvidence } from '../audit/reading-evidence.ts'
import { refuseBackup } from '../audit/refuse-backup.ts'
import { directHints } from '../hints/direct-hints.ts'
import { takesData } from '../hints/name-instance.ts'
import { FolderNeeded } from '../instance-address.ts'
import { EXIT, type ExitCode } from '../outcome.ts'
import { expandPathOptions } from '../path-options.ts'
import { watchSilence } from '../silent-instance.ts'
import { wrapped } from '../table.ts'
import { fitToTerminal, writeText } from '../write-text.ts'
import { addBackupCommands } from './backup-commands.ts'
import { addBenchCommand } from './bench-command.ts'
import { addCallsCommand } from './calls-command.ts'
import { addChaosCommands } from './chaos-commands.ts'
import { addClientCommands } from './client-commands.ts'
import { addClockCommands } from './clock-commands.ts'
import { COMMAND_GROUPS } from './command-groups.ts'
import { CommandRefused } from './command-refused.ts'
import { addCompletionCommand } from './completion-command.ts'
import { type Common, type Context, contextOf, type HsmlabIo, withVisibleArguments } from './context.ts'
import { addDataCommands } from './data-commands.ts'
import { groupCommands, HELP_LAYOUT } from './help.ts'
import { addHistoryCommands } from './history-commands.ts'
import { addHostCommands } from './host-commands.ts'
import { addInitCommand } from './init-command.ts'
import { addLearnCommand } from './learn-command.ts'
import { addLifecycleCommands } from './lifecycle-commands.ts'
import { manualText } from './manual.ts'
import { addMetricsCommand } from './metrics-command.ts'
import { refuseRepeats } from './refuse-repeats.ts'
import { addRunCommands } from './run-commands.ts'
import { REPORTS } from './scenario-commands.ts'
import { addShortHelp, type ShortHelp } from './short-help.ts'
import { addSimulateCommand } from './simulate-command.ts'
import { withJoinedTimes } from './split-times.ts'
import { addTemporaryCommand } from './temporary-command.ts'
import { refuseUnknownCommand } from './unknown-command.ts'
import { addVolumeCommands } from './volume-commands.ts'
import { addWhyCommand } from './why-command.ts'
import { withDataOfSettings } from './with-settings.ts'

const HELP = `
Users and keys are managed with a separate program: see "cloudhsm-cli --help".

"hsmlab COMMAND --help" lists the options of a command. To use an instance on
another host, set HSMLAB_URL and HSMLAB_API_TOKEN: see "hsmlab env --help".

Exit codes:
  0    success
  1    the command was refused or failed
  2    invalid arguments, or a scenario that cannot run
  3    hsmlab is not running on the data folder, or at HSMLAB_URL
  4    a verification found a difference, or an audit has a finding
  5    a scenario or "chaos explore" was inconclusive
  130  interrupted by a second Ctrl-C

Examples:
  hsmlab up --detach                   start a cluster of three HSMs
  hsmlab run -- pytest                 run your tests with a temporary cluster
  hsmlab chaos explore -- ./your-app   find the faults that break your program`

const SHORT_HELP: ShortHelp = {
  usage: 'hsmlab COMMAND [options]',
  items: 'up down status open env init run chaos why events replay audit backup reset'.split(' '),
  ending: (others) => `${wrapped(`More: ${others.join(', ')}`)}
A separate program manages users and keys: cloudhsm-cli --help
For details, type "hsmlab COMMAND --help", or "hsmlab help --all".`,
}

/** These commands print text for people. The others print lines for a shell or a log, or lay out their text themselves. */
const FITTED = ['up', 'status', 'events', 'replay', 'audit', 'why', 'backup', 'chaos']

const fitOutput = ({ io }: Context, group: Command): void => {
  if (FITTED.includes(group.name())) fitToTerminal(io.output)
}

const WITHOUT_REQUESTS = ['up', 'join', 'logs']

const folderOf = (context: Context, command: Command): string | undefined => {
  const instance = takesData(command) && context.instance(command.opts<Common>())
  return typeof instance === 'string' ? instance : undefined
}

/** No command may see the data folder in the middle of a reset that was killed. Readers complete it in a temporary copy. */
const finishReset = async (context: Context, command: Command): Promise<void> => {
  if (readsEvidence(command)) return
  const folder = folderOf(context, command)
  const problem = folder === undefined ? undefined : await finishInterruptedReset(folder)
  if (problem !== undefined) throw new CommandRefused(problem)
}

/** No command may fall back to the default data folder, if the settings file may name another. Those with `--config` read the file themselves. */
const refuseUnknownFolder = (context: Context, command: Command, problem: Problem | undefined): void => {
  if (problem === undefined || command.options.some(({ long }) => long === '--config')) return
  if (!command.opts<Common>().data && folderOf(context, command) !== undefined) throw new CommandRefused(problem)
}

/** Builds `hsmlab` with all its commands. `settingsProblem` says why the settings file gave no data folder. */
export const programOf = (context: Context, settingsProblem?: Problem): Command => {
  const { io, print } = context
  const program = new Command('hsmlab')
    .description('AWS CloudHSM, simulated on your own machine')
    .version(packageVersion(), '-V, --version', 'print the version')
    .helpOption('-h, --help', 'show this help')
    .configureHelp(HELP_LAYOUT)
    .exitOverride()
    .configureOutput({
      writeOut: print,
      writeErr: (text) => writeText(io.errors, withVisibleArguments(text, context.args)),
    })
    .showHelpAfterError('(add --help for more)')
    .addHelpText('after', () => `\n${manualText()}\n${HELP}`)
    .hook('preSubcommand', (_program, group) => fitOutput(context, group))
    .hook('preAction', (_program, command) => expandPathOptions(command))
    .hook('preAction', (_program, command) => refuseUnknownFolder(context, command, settingsProblem))
    .hook('preAction', (root, command) => directHints(context, root, command))
    .hook('preAction', (_program, command) => refuseBackup(context, command))
    .hook('preAction', (_program, command) => finishReset(context, command))
  const ofReaders = readingEvidence(program, context)
  addLifecycleCommands(program, context)
  addInitCommand(program, context)
  addRunCommands(program, context)
  addTemporaryCommand(program, context)
  addHostCommands(program, context)
  addClientCommands(program, context)
  addDataCommands(program, context)
  addBackupCommands(program, ofReaders)
  addClockCommands(program, context)
  addChaosCommands(program, context)
  addVolumeCommands(program, context)
  addHistoryCommands(program, ofReaders)
  addWhyCommand(program, context)
  addCallsCommand(program, context)
  addMetricsCommand(program, context)
  addLearnCommand(program, context)
  addSimulateCommand(program, context)
  addBenchCommand(program, context)
  addCompletionCommand(program, context)
  describeSavedStates(program)
  groupCommands(program, COMMAND_GROUPS)
  addShortHelp(program, SHORT_HELP, context)
  return refuseRepeats(program)
}

/** Runs `hsmlab` with `args`, and resolves to its exit code. */
export const runHsmlab = async (args: ReadonlyArray<string>, io: HsmlabIo): Promise<ExitCode> => {
  const settled = await withDataOfSettings(io.environment)
  const context = contextOf(io, E.isRight(settled) ? settled.right : io.environment, args)
  fitToTerminal(io.errors)
  let endWatch: (() => void) | undefined
  let data: string | undefined
  try {
    const program = programOf(context, E.isLeft(settled) ? settled.left : undefined).hook(
      'preAction',
      (_program, command) => {
        data = command.opts<Common>().data
        const folder = WITHOUT_REQUESTS.includes(command.name()) ? undefined : folderOf(context, command)
        if (folder !== undefined) endWatch = watchSilence(command.name(), folder, context.warn)
      },
    )
    refuseUnknownCommand(program, args)
    await program.parseAsync([...withJoinedTimes(args)], { from: 'user' })
    return context.exit()
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.done
    if (args[0] === 'chaos' && (args[1] === 'run' || args[1] === 'explore')) {
      const { removeReportsOfRefused } = await import('../chaos/earlier-reports.ts')
      // The mistake in the command line is the error to report.
      void (await removeReportsOfRefused(args.slice(1), REPORTS))
    }
    if (error instanceof CommanderError) return EXIT.usage
    const options: Common = { ...(args.includes('--json') && { json: true }), ...(data !== undefined && { data }) }
    if (error instanceof FolderNeeded) context.fail(error, options)
    else if (error instanceof CommandRefused) context.fail(error.problem, options)
    // A system error that the command did not handle, such as an unreadable file.
    else if (isSystemError(error)) context.fail({ code: error.code, message: systemErrorMessage(error) }, options)
    else throw error
    return context.exit()
  } finally {
    endWatch?.()
  }
}
