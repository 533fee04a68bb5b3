import type { Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { type Loan, openHost, type Routing, startLoan, surroundingRun } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { holdInstance } from '../hold-instance.ts'
import { RUN_EXIT } from '../run-command.ts'
import { servicesOption } from './services-option.ts'
import type { Common, Context } from './context.ts'
import { noticesInRun } from './find-settings.ts'
import { addPrivateOptions, privateOptionsOf } from './private-options.ts'

type TemporaryFlags = Common & Readonly<{ services?: Routing['services'] }>

const HELP = `
This command is for test suites that start their own instance. When the instance
is ready, the command prints the variables of "hsmlab env" as one line of JSON.
An empty value means that the variable must be unset. When standard input
closes, as it does when the suite exits or is killed, the instance is removed.
Ctrl-C stops it only at a terminal, so that an interrupted suite can clean up.

Under "hsmlab run" and "hsmlab chaos explore", the instance belongs to that run,
and has the run's options in place of those in hsmlab.yaml. So does that of
startCluster(). To keep a suite out of a run, unset HSMLAB_RUN. If a suite asks
for a second instance or for other options, "hsmlab run" starts a new one.
"hsmlab chaos explore" refuses other options, lets a second process wait for its
turn, and sets HSMLAB_RUN_IN_TURN so that a runner can use only one worker.
An instance with its own --fixtures, --from, --mode, --region, --hsms or --empty
does not start from the run's state.

Exit codes:
  0    standard input closed, or a signal stopped the instance
  1    the instance stopped early
  125  the instance did not start

Example:
  hsmlab temporary --strict --fixtures keys.yaml`

const obtainInstance = async (command: Command, { io, warn }: Context): Promise<E.Either<Problem, Loan>> => {
  const borrow = await surroundingRun(io.environment)
  // The run has read the settings file already, unless it was told not to.
  const hasSettingsOfRun = borrow !== undefined && command.getOptionValueSource('config') !== 'cli'
  if (hasSettingsOfRun) command.setOptionValue('config', false)
  const options = await privateOptionsOf(command, { environment: io.environment, warn })
  if (E.isLeft(options)) return options
  if (borrow === undefined) return startLoan(openHost({}, undefined, io.hostForRun), options.right)
  const { ownOptionsOf } = await import('../from-code.ts')
  const loan = await borrow(await ownOptionsOf(options.right), warn)
  if (hasSettingsOfRun && E.isRight(loan))
    for (const notice of await noticesInRun(loan.right.settingsFile)) warn(notice)
  return loan
}

/** Registers `temporary`. */
export const addTemporaryCommand = (program: Command, context: Context): void => {
  const command = program
    .command('temporary')
    .description('Start a temporary instance that stops when standard input closes')
    .option('--json', 'print errors as JSON too')
    .addOption(servicesOption())
  addPrivateOptions(command)
    .addHelpText('after', HELP)
    .action(async (typed: TemporaryFlags) => {
      const loan = await obtainInstance(command, context)
      const ended = E.isLeft(loan) ? loan : await holdInstance(loan.right, typed.services, context)
      context.end(ended, typed)
      if (E.isLeft(loan)) context.end(E.right(RUN_EXIT.notStarted), typed)
    })
}
