import { type Command, InvalidArgumentError } from 'commander'
import { durationArgument, textArgument } from './context.ts'
import { hsmsOption } from './up-options.ts'

/** The options that `chaos run` and `chaos explore` share. */

const HOUR_MILLIS = 3_600_000

export const time = durationArgument(HOUR_MILLIS, 'A time from 1ms to 1h, such as 30s.')

export const shellLine = textArgument(/\S/, 'A line for the shell.')

/** Adds the options that make the user's command a server. `readyDefault` says when it is ready without `--ready`. */
export const addServerOptions = (command: Command, readyDefault: string): Command =>
  command
    .optionsGroup('If the program is a server:')
    .option(
      '--request <URL|COMMAND>',
      'request to send to the server, which gets a free port in the variable PORT',
      shellLine,
    )
    .option(
      '--ready <URL|PORT|TEXT>',
      `the server is ready when this URL succeeds, this port is open, or it prints this text [${readyDefault}]`,
      textArgument(/\S/, 'A URL, a port, or text that the server prints.'),
    )
    .option(
      '--watch <TIME>',
      'watch the server this long before, during and after an outage, to test its timers and caches [a few seconds]',
      time,
    )

/** Collects the values of a repeated option. One value may hold several, separated by commas. */
export const listArgument = (text: string, before: ReadonlyArray<string> = []): ReadonlyArray<string> => [
  ...before,
  ...text.split(',').map((each) => each.trim().replace(/\s+#/, '#')),
]

const rankArgument = (text: string): number => {
  if (/^[1-5]$|^never$/.test(text)) return Number(text) || 0
  throw new InvalidArgumentError('A rank from 1 (data loss) to 5 (clean failure), or never.')
}

export const addDeploymentOptions = (command: Command): Command =>
  command
    .optionsGroup('Your deployment:')
    .addOption(hsmsOption("number of HSMs, spread over three zones [the scenario's, that of hsmlab.yaml, or 3]"))
    .option(
      '--configure <COMMAND>',
      'shell command that configures the client once for each instance, as when an image is built; it gets HSMLAB_CLUSTER_ID and HSMLAB_HSM_IP',
      shellLine,
    )
    .option('--reconfigure', 'run that command again before each start of your program')

/** Adds the options that decide which findings fail the command. */
export const addGateOptions = (command: Command): Command =>
  command
    .option('--accepted <FILE>', 'file with the ids of accepted findings, one per line')
    .option(
      '--fail-on <RANK>',
      'exit with 1 if a finding has this rank or a more harmful one; RANK is 1 to 5, or never [5]',
      rankArgument,
    )
