import { type Command, Option } from 'commander'
import type { EventsOptions } from '../events/events.ts'
import { commandUnder, type Common, type Context, wholeNumber } from './context.ts'

export const POINTS_HELP = `
A POINT is a time, a position or a reference:
  2h, yesterday, 2026-05-17T09:00   a time, in UTC unless it has an offset
  09:00+02:00                       a local time, with its offset
  hsm-abcdefghijk:120, kms:7        a position, as "hsmlab events" prints it
  hsm-abcdefghijk/18, cloudtrail/7  a reference, as "hsmlab audit" prints it
"hsmlab audit --help" lists all formats of times.`

const HELP = `
The columns are the time in UTC, the source, and what happened. The source is
the zone of an HSM, a service, FAULT for a fault that was injected, or OUTAGE
for its observed effect. In a pipe, each event is one line, which also has its
position and its type. --json prints one event per line, with its data and
its cursor. No output contains key material or a password hash.

Notes go to standard error. If a selected log is missing, outdated or damaged,
a note starts with INCOMPLETE, and the exit code is 1 unless its HSM has left
the cluster. With --follow, the exit code is 3 if hsmlab is not running.
${POINTS_HELP}

Examples:
  hsmlab events --key orders            the events of one key on all HSMs
  hsmlab events --since 10m             the last ten minutes
  hsmlab events --follow --from now     new events, as they happen
  hsmlab events --cursor-file seen      the events since the last such call
  hsmlab events --type KeyDeleted       all deletions of keys
  hsmlab events --type fault,outage     what was broken, and when

For the actions of one person, see "hsmlab audit user".`

const LINES_MAX = 100_000

const listArgument = (text: string, before: ReadonlyArray<string> = []): ReadonlyArray<string> => [
  ...before,
  ...text.split(',').map((each) => each.trim()),
]

export const addEventsCommand = (program: Command, context: Context): Command =>
  commandUnder(program, 'events', 'List or follow the events of all logs')
    .option(
      '--log <LOGS>',
      'list only these logs: controller, kms, an HSM id, a zone, hsm for all HSMs, and so on',
      listArgument,
    )
    .option('--type <TYPES>', 'list only these types, even routine ones, such as KeyGenerated,KeyDeleted', listArgument)
    .option('--key <NAME>', 'list only the events of this key: a label, a key reference, an alias or an ARN')
    .option('--from <POINT>', 'start at this point')
    .option('--to <POINT>', 'end at this point, including its whole day, minute or second')
    .addOption(
      new Option('--after-cursor <CURSOR>', 'continue after the event with this cursor').conflicts([
        'from',
        'cursorFile',
      ]),
    )
    .option('--cursor-file <FILE>', 'continue after the cursor in this file, and save the new cursor there')
    .option('-n, --lines <N>', 'list only the last N events, or the first N after a cursor', wholeNumber(0, LINES_MAX))
    .option('--all', 'include routine events, such as sessions, key uses and AWS calls')
    .addOption(new Option('-f, --follow', 'go on with new events until Ctrl-C').conflicts('to'))
    .addHelpText('after', HELP)
    .action(async (options: Common & EventsOptions) => {
      const { events } = await import('../events/events.ts')
      context.end(await events(context.instance(options), options, context), options)
    })
