import { type Command, InvalidArgumentError, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Routing } from '@hsmlab/instance'
import type { CallFilter } from '@hsmlab/operator-api'
import type { Limit } from '@hsmlab/profile'
import { colourFor } from '../colour.ts'
import { LIMIT_EXPECTED, readLimit } from '../profile/limit-argument.ts'
import { refusalObserver } from '../profile/run-refusals.ts'
import { type Observer, RUN_EXIT, runCommand, type RunEnd } from '../run-command.ts'
import { writeText } from '../write-text.ts'
import { addCallFilters, callFilterOf } from './calls-command.ts'
import { servicesOption } from './services-option.ts'
import type { Common, Context } from './context.ts'
import { addPrivateOptions, privateOptionsOf } from './private-options.ts'
import { REPORTS } from './scenario-commands.ts'
import { limitsOfSettings } from './with-settings.ts'

type RunFlags = Common &
  CallFilter &
  Readonly<{
    calls?: true
    services?: Routing['services']
    profile?: boolean
    max?: ReadonlyArray<Limit>
    report?: string
  }>

const RUN_HELP = `
The command gets the variables of "hsmlab env". The instance uses free ports and
a temporary folder, and is removed even if the command fails. Ports, addresses
and folders in hsmlab.yaml are ignored, so several runs can work in parallel.
If the command fails, its refused calls are printed, with their causes and fixes.

--profile counts the command's PKCS#11, JCE and AWS calls, and warns of patterns
that are slow or fail on AWS. It prints the result to standard error, and writes
profile.html and profile.json. --max can limit these values:
  warnings    all warnings
  a rule      repeated-search, repeated-login, session-leak, session-key-leak,
              retry-storm, kms-quota, not-strict, not-on-aws or unusable-key
  calls       all calls
  a call      such as C_Login, kms:Decrypt or 'kms:*'
  a ratio     searches-per-operation, logins-per-operation or
              sessions-per-operation
You can also set limits in hsmlab.yaml, as in "max: { warnings: 0 }". --max
overrides the limit of the same name.

The exit code is that of the command, or 128 plus the signal that stopped it, or:
  122  the command succeeded, but a limit of --max could not be checked
  123  the command succeeded, but a limit of --max was exceeded
  125  the instance did not start or crashed, or the profile could not be written
  126  the command could not be run
  127  the command was not found

Examples:
  hsmlab run -- pytest
  hsmlab run --fixtures keys.yaml -- sh -c 'npm run migrate && npm test'
  hsmlab run --max warnings=0 --max kms:Decrypt=100 -- ./your-app`

const limitArgument = (text: string, before: ReadonlyArray<Limit> = []): ReadonlyArray<Limit> => {
  const limit = readLimit(text)
  if (limit === undefined) throw new InvalidArgumentError(LIMIT_EXPECTED)
  return [...before, limit]
}

const runTyped = async (
  run: Command,
  args: ReadonlyArray<string>,
  typed: RunFlags,
  context: Context,
): Promise<RunEnd> => {
  const { services, profile, max = [], report: folder = REPORTS, json = false } = typed
  const options = await privateOptionsOf(run, { environment: context.io.environment, warn: context.warn })
  if (E.isLeft(options)) return { exit: RUN_EXIT.notStarted, problem: options.left }
  const plain = { services, warn: context.warn, launched: context.io.hostForRun }
  const observed = async (inner: Observer): Promise<RunEnd> => {
    const { errors, environment } = context.io
    const print = (text: string): void => writeText(errors, text)
    const following = {
      filter: callFilterOf(typed),
      json,
      colour: colourFor(errors.isTTY === true, environment),
      print,
    }
    const observe = typed.calls ? (await import('../calls/follow.ts')).withCalls(inner, following) : inner
    return runCommand(args, options.right, { ...plain, observe })
  }
  const ofFile = profile === false ? E.right([]) : await limitsOfSettings(run)
  if (E.isLeft(ofFile)) return { exit: RUN_EXIT.notStarted, problem: ofFile.left }
  const limits = [...ofFile.right.filter(({ name }) => !max.some((each) => each.name === name)), ...max]
  if (profile !== true && limits.length === 0) return observed(refusalObserver(json, context))
  const { profileRun } = await import('../profile/profile-run.ts')
  const observe = await profileRun({ command: args[0] ?? '', limits, folder, json }, context)
  return E.isLeft(observe) ? observe.left : observed(observe.right)
}

/** `run`. */
export const addRunCommands = (program: Command, context: Context): void => {
  const run = program
    .command('run')
    .description('Run a command with a temporary instance')
    .usage('[options] -- COMMAND...')
    .argument('<COMMAND...>', 'a program and its arguments')
    .option('--json', "print hsmlab's own errors, the calls and the profile as JSON")
    .option('--profile', 'report how the command used the HSMs and KMS')
    .option('--no-profile', 'ignore the limits in hsmlab.yaml, which imply --profile')
    .addOption(
      new Option('--max <NAME=N>', 'fail if a value in the profile exceeds N; repeatable')
        .argParser(limitArgument)
        .implies({ profile: true }),
    )
    .addOption(
      new Option('--report <DIR>', `folder for the profile's HTML and JSON files [${REPORTS}]`).implies({
        profile: true,
      }),
    )
    .addOption(servicesOption())
    .option('--calls', 'print every PKCS#11, Java, cloudhsm-cli and AWS call to standard error')
  addPrivateOptions(addCallFilters(run, 'calls'))
    .addHelpText('after', RUN_HELP)
    .action(async (args: ReadonlyArray<string>, typed: RunFlags) => {
      const { exit, problem } = await runTyped(run, args, typed, context)
      if (problem !== undefined) context.fail(problem, typed)
      context.end(E.right(exit), typed)
    })
}
