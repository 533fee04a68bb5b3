import { type Command, InvalidArgumentError } from 'commander'
import { FORWARD_MILLIS_MAX } from '@hsmlab/operator-api'
import { forwardClock, showClock } from '../clock.ts'
import { confirmLosses, type Consent } from '../confirm-losses.ts'
import { commandUnder, type Common, type Context, durationArgument } from './context.ts'

const EXPECTED = 'A time with its unit, such as 90m, 12h, 8d or 2w; at most 3650d.'
const anyTime = durationArgument(FORWARD_MILLIS_MAX, EXPECTED)

/** Unlike other durations, this argument requires a unit, because `8` could mean days or seconds. */
const forwardArgument = (text: string): number => {
  if (/^[\d.]+$/.test(text)) throw new InvalidArgumentError(EXPECTED)
  return anyTime(text)
}

const NOTE = `
The Region's time is the simulated time of the AWS services. It drives key
rotation and deletion, backups and other scheduled work, and it is the time in
records and API responses. Request signatures, certificates and the Expiration
of STS sessions use the machine's clock. Only a reset moves the time back.`

/** Registers `clock` and `clock forward`. */
export const addClockCommands = (program: Command, context: Context): void => {
  const { printOutcome, instance, print } = context
  const clock = commandUnder(program, 'clock', 'Show the simulated time, or move it forward')
    .addHelpText('after', NOTE)
    .action(async (options: Common) => printOutcome(await showClock(instance(options)), options))
  commandUnder(clock, 'forward', "Move the Region's time forward, and run the scheduled work that becomes due")
    .argument('<TIME>', 'how far to move, such as 90m, 12h, 8d or 2w', forwardArgument)
    .option('--keep-sessions', 'do not count the skipped time against STS sessions, such as those of roles')
    .option('--yes', 'confirm that backups, KMS keys or other data are deleted permanently')
    .action(
      async (millis: number, { keepSessions = false }: Readonly<{ keepSessions?: boolean }>, command: Command) => {
        // The parent command `clock` declares the same options, so commander stores their values there.
        const options = command.optsWithGlobals<Common & Consent>()
        const printLine = options.json === true ? () => undefined : print
        const confirm = confirmLosses(context, options, 'This move of the clock')
        printOutcome(await forwardClock(instance(options), { millis, keepSessions }, printLine, confirm), options)
      },
    )
}
