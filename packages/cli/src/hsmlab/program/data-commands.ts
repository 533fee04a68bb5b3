import { type Command, Option } from 'commander'
import { callCheckpoint } from '../checkpoint.ts'
import { EXIT } from '../outcome.ts'
import { commandUnder, type Common, type Context, wholeNumber } from './context.ts'

const LINES_DEFAULT = 100
const LINES_MAX = 10_000_000

const REPAIR_HELP = `
The command shows what would be lost, and asks for confirmation. It keeps the
old log and its files in a folder damaged-TIME next to the new log. From then
on, "hsmlab status" and "hsmlab audit verify" report the repair.

A service that still runs from a snapshot has all its data. It is repaired only
if you name it, because the repair undoes the changes in the lost records.

If the log's head file is damaged or missing, the loss is reported as unknown:
the newest records may be gone.

A damaged HSM needs no repair, because the controller replaces it.`

type Logs = Common & Readonly<{ follow?: true; lines: number; tail?: number | true }>

/** Registers `logs`, `save`, `repair`, `checkpoint` and `reset`. */
export const addDataCommands = (program: Command, context: Context): void => {
  const { printOutcome, data, io, end, colour, print } = context
  commandUnder(program, 'logs', "Print hsmlab's own log")
    .argument('[SERVICE]', 'a service that has its own process, such as audit-sink [all]')
    .option('-f, --follow', 'keep printing new lines')
    .option('-n, --lines <N>', 'number of lines to print', wholeNumber(0, LINES_MAX), LINES_DEFAULT)
    .option('--tail [N]', 'the same as --lines; without N, the same as --follow', wholeNumber(0, LINES_MAX))
    .addHelpText('after', '\nhsmlab does not have to be running. --json prints the lines unchanged.')
    .action(async (service: string | undefined, options: Logs, command: Command) => {
      const { tail, follow = tail === true, json = false } = options
      if (typeof tail === 'number' && command.getOptionValueSource('lines') === 'cli')
        command.error('error: --tail N is the same as --lines. Remove one of them.')
      const lines = typeof tail === 'number' ? tail : options.lines
      // Imported lazily, so that other commands start quickly.
      const { logs } = await import('../logs/logs.ts')
      const { onStopSignal } = io
      end(
        await logs({ dataDirectory: data(options), service, follow, lines, json, colour, print, onStopSignal }),
        options,
      )
    })

  commandUnder(program, 'save', 'Save the whole state to a file')
    .argument('<FILE>', 'a new file, or a saved state to replace; it contains private keys')
    .addHelpText('after', '\nhsmlab may be running or stopped. "hsmlab up --from FILE" starts from the file.')
    .action(async (file: string, options: Common) => {
      io.onStopSignal(() => process.exit(EXIT.interrupted))
      const [{ save }, { progressBar }] = await Promise.all([import('../save.ts'), import('../progress-bar.ts')])
      const bar = progressBar(io.errors, 'Saving {bar} {percentage}% {text}')
      printOutcome(await save({ dataDirectory: data(options), file, onProgress: bar.show }).finally(bar.stop), options)
    })

  commandUnder(program, 'repair', 'Repair a damaged log, or reset one service')
    .argument(
      '[SERVICE]',
      'the log that "hsmlab status" names, such as s3 [all logs that prevent a service from starting]',
    )
    .option('--reset', "delete this service's data instead; other services keep theirs")
    .option(
      '--region-data <DIR>',
      'data folder of the region service, if it has its own; a repair of the controller is recorded there',
    )
    .option('--yes', 'do not ask for confirmation')
    .option('--stop', 'stop hsmlab first')
    .addHelpText('after', REPAIR_HELP)
    .action(
      async (
        log: string | undefined,
        options: Common & Readonly<{ reset?: true; yes?: true; stop?: true; regionData?: string }>,
      ) => {
        const { reset: isReset = false, yes = false, stop = false } = options
        const { repair } = await import('../repair.ts')
        printOutcome(
          await repair({
            dataDirectory: data(options),
            regionDirectory: options.regionData,
            log,
            isReset,
            yes,
            stop,
            ask: io.ask,
          }),
          options,
        )
      },
    )

  commandUnder(program, 'checkpoint', 'Remember the state, for "reset --to-checkpoint"')
    .addHelpText('after', '\nThe instance must be temporary, or have been started with --allow-reset.')
    .action(async (options: Common) =>
      printOutcome(await callCheckpoint(context.instance(options), 'checkpoint'), options),
    )

  commandUnder(program, 'reset', 'Delete all data, or return to a checkpoint')
    .addOption(
      new Option('--to-checkpoint', 'keep running, and return to the state of the last "hsmlab checkpoint"').conflicts(
        'stop',
      ),
    )
    .option('--yes', 'delete all clusters, users, keys, backups and logs without confirmation')
    .option('--stop', 'stop hsmlab before deleting its data')
    .action(async (options: Common & Readonly<{ yes?: true; stop?: true; toCheckpoint?: true }>) => {
      if (options.toCheckpoint === true)
        return printOutcome(await callCheckpoint(context.instance(options), 'reset'), options)
      const { yes = false, stop = false } = options
      const { reset } = await import('../reset.ts')
      printOutcome(await reset({ dataDirectory: data(options), yes, stop, ask: io.ask }), options)
    })
}
