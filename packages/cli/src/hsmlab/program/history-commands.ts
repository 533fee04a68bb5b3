import { type Command, Option } from 'commander'
import type { HsmId } from '@hsmlab/domain'
import type { Period, TimeExpression } from '@hsmlab/audit'
import type { ReplayOptions } from '../replay/replay.ts'
import { addAuditProofCommands } from './audit-proof-commands.ts'
import {
  commandUnder,
  type Common,
  type Context,
  hsmIdArgument,
  timeArgument,
  type Unfolding,
  wholeNumber,
} from './context.ts'
import { addEventsCommand, POINTS_HELP } from './events-command.ts'
import { addFindingsCommands } from './findings-commands.ts'
import { type CommandGroups, groupCommands } from './help.ts'

type Selection = Common &
  Readonly<{ hsm?: HsmId; from?: Readonly<{ from: number } | { when: TimeExpression }>; to?: TimeExpression }>
type Tail = Selection & Readonly<{ lines: number }>

const selectionOf = ({ hsm, from }: Selection) => ({
  ...(hsm === undefined ? {} : { hsmId: hsm }),
  ...(from !== undefined && 'from' in from && from),
})

const periodOf = ({ from, to }: Selection): Period => ({
  from: from !== undefined && 'when' in from ? from.when : undefined,
  to,
})

/** Longer numbers are times since 1970. */
const beginArgument = (text: string): Selection['from'] =>
  /^(?:-\d+|\d{1,9})$/.test(text)
    ? { from: wholeNumber(0, Number.MAX_SAFE_INTEGER)(text) }
    : { when: timeArgument('from')(text) }

const NEWEST_DEFAULT = 10

const AUDIT_GROUPS: CommandGroups = {
  'Review keys and users:': ['key', 'user', 'findings', 'inventory', 'report'],
  'Read the audit logs:': ['show', 'tail'],
  'Prove that the logs are intact:': ['verify', 'checkpoint', 'prove', 'check'],
}

const REPLAY_HELP = `
The state is rebuilt from the event logs, so hsmlab may be stopped. The row of
an HSM has its zone, its id with the number of events replayed, its address and
its state. All printed times are in UTC.

The exit code is 1 if a log that the result needs cannot be read, or if --verify
fails. --diff exits with 0 whether or not anything has changed.
${POINTS_HELP}

Examples:
  hsmlab replay --at 10m                the users and keys of ten minutes ago
  hsmlab replay --at 10m --key orders   one key, as it was then
  hsmlab replay --diff 1h               what has changed in the last hour
  hsmlab replay --verify                check that the logs give the live state`

const AUDIT_HELP = `
A reference such as hsm-abcdefghijk/18 names the record that an action comes
from. To see what happened in order of time, use "hsmlab events".

All times are in UTC, unless you add an offset such as +02:00. A TIME is:
  a day             2026-05-17, today, yesterday, tuesday (the most recent one)
  a time            2026-05-17T09:00:05.250Z, 09:00, "yesterday 14:00"
  relative to now   now, 2h, "3 days ago"; write a month as 30d
  Unix time         10, 13 or 16 digits: seconds, milliseconds or microseconds
  from CloudTrail   "May 17, 2026, 9:00:05 AM", 20260517T0900Z
  from an HSM       "05/17/26 09:00:05.250000", usecs:1779008405250000
--to includes the whole day, minute or second that it names. So does --at, but
a date alone means the start of that day.

After "hsmlab clock forward", times are on the simulated clock, and JSON has its
offset in aheadMicros. The signed records of "show" and "tail", and times that
you type in their format, stay on the machine's clock.

Examples:
  hsmlab audit key orders             who created, changed and used a key
  hsmlab audit user user1 --from 1d   what a user did in the last 24 hours
  hsmlab audit findings               the keys and users that are unsafe
  hsmlab audit verify                 whether any record was changed or lost`

const VERIFY_HELP = `
The last line is the verdict:
  INTACT                no record was changed or lost (exit code 0)
  UNALTERED, WITH GAPS  a service could not record for a while, as after a kill;
                        changes to keys and users are complete (exit code 0)
  NOT INTACT            records were changed or lost (exit code 4)
  NOT CHECKED           a log or file could not be read (exit code 4)

Only --json lists the empty logs of AWS services that were never used.`

const USUAL_NAMES = { from: 'since', to: 'until', lines: 'tail' }

/** Lets the commands under `parent` take the names that Docker and journalctl have for these options. */
const acceptUsualNames = (parent: Command): void => {
  for (const [name, usual] of Object.entries(USUAL_NAMES)) {
    const option = parent.options.find(({ long }) => long === `--${name}`)
    if (option === undefined) continue
    option.description += `; also --${usual}`
    const alias = new Option(`--${usual} <VALUE>`).hideHelp()
    // The alias stores its value under the option's own name.
    parent.addOption(Object.assign(alias, { attributeName: () => name, parseArg: option.parseArg }))
  }
  parent.commands.forEach(acceptUsualNames)
}

/** `events`, `replay`, and `audit show`, `tail` and `verify`. */
export const addHistoryCommands = (program: Command, context: Context): void => {
  const { printOutcome, end, instance, print, warn, io, isBrief } = context
  const eventsCommand = addEventsCommand(program, context)
  commandUnder(program, 'replay', 'Show the state at an earlier time, or what has changed')
    .addOption(
      new Option(
        '--verify',
        'verify all logs and backups, and compare their replay with the live state byte for byte',
      ).conflicts(['at', 'key']),
    )
    .option('--at <POINT>', 'show the users and keys of each cluster, with owners and shares, at this point [now]')
    .addOption(
      new Option(
        '--diff <POINTS...>',
        'show what changed between two points, FROM and TO, written as for --at; without TO, until now',
      ).conflicts(['verify', 'at', 'key']),
    )
    .option('--key <NAME>', 'with --at: show only this key; alone: the same as "hsmlab events --key"')
    .option('--all', 'with --verify: list the logs, instead of counts')
    .addHelpText('after', REPLAY_HELP)
    .action(async (options: Common & ReplayOptions & Unfolding) => {
      const { key, at, json } = options
      const { replay, replayKeyEvents } = await import('../replay/replay.ts')
      if (key === undefined || at !== undefined || json)
        printOutcome(await replay(instance(options), options, isBrief(options)), options)
      else end(await replayKeyEvents(instance(options), key, context), options)
    })

  const audit = program
    .command('audit')
    .description('Show who used a key, find unsafe keys, and verify the audit logs')
    .addHelpText('after', AUDIT_HELP)
  const printing = ({ json }: Common) => ({ print, warn, json: json === true })
  const selecting = (name: string, summary: string): Command =>
    commandUnder(audit, name, summary)
      .option('--hsm <HSM>', 'show only the records of this HSM', hsmIdArgument)
      .option('--from <TIME|N>', 'start at this time (yesterday, 2h, 2026-05-17) or sequence number', beginArgument)
  selecting('show', "Print the HSMs' audit records in CloudHSM's format; --json prints one per line")
    .option('--to <TIME>', 'end at this time, including its whole day, minute or second', timeArgument('to'))
    .action(async (options: Selection) => {
      const { auditShow } = await import('../audit/audit.ts')
      const selection = selectionOf(options)
      end(await auditShow(instance(options), selection, periodOf(options), printing(options), io.errors), options)
    })
  selecting('tail', 'Print the latest records, and follow new ones until Ctrl-C')
    .option('-n, --lines <N>', 'number of records to print first', wholeNumber(0, 1_000_000), NEWEST_DEFAULT)
    .action(async (options: Tail) => {
      const { auditTail } = await import('../audit/audit.ts')
      const selection = selectionOf(options)
      end(
        await auditTail(
          instance(options),
          selection,
          periodOf(options),
          options.lines,
          printing(options),
          io.onStopSignal,
        ),
        options,
      )
    })
  commandUnder(audit, 'verify', 'Find changed or lost records, backups, S3 objects and EBS blocks')
    .option('--all', 'list the logs and all gaps, instead of counts')
    .addHelpText('after', VERIFY_HELP)
    .action(async (options: Common & Unfolding) => {
      const { auditVerify } = await import('../audit/audit.ts')
      printOutcome(await auditVerify(instance(options), io.errors, isBrief(options)), options)
    })
  addAuditProofCommands(audit, context)
  addFindingsCommands(audit, context)
  groupCommands(audit, AUDIT_GROUPS)
  for (const each of [eventsCommand, audit]) acceptUsualNames(each)
}
