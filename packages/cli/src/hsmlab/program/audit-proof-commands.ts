import { type Command, Option } from 'commander'
import type { HsmId } from '@hsmlab/domain'
import type { Progress } from '@hsmlab/audit'
import type { HistoryOptions } from '../audit/history.ts'
import type { ProveOptions } from '../audit/prove.ts'
import type { ReportOptions } from '../audit/report.ts'
import type { Outcome } from '../outcome.ts'
import {
  commandUnder,
  type Common,
  type Context,
  hsmIdArgument,
  textArgument,
  timeArgument,
  wholeNumber,
} from './context.ts'

const withPeriod = (command: Command): Command =>
  command
    .option(
      '--from <TIME>',
      'start of the period in UTC, such as 2026-05-17, 09:00, yesterday, tuesday or 2h [the first record]',
      timeArgument('from'),
    )
    .option('--to <TIME>', 'end of the period, including its whole day, minute or second [now]', timeArgument('to'))

const KEY_EXAMPLES = `
Former names work too, but a current name takes precedence. NAME may also be a
snapshot, a log group, or s3://BUCKET for that bucket's default key. --from and
--to filter actions and holders; attributes and dependants are the current ones.

The exit code is 4 if a log cannot be read, or a record cannot be proved.
The log of an HSM that has left its cluster, or of an unreachable audit sink,
is only reported as INCOMPLETE.

Examples:
  hsmlab audit key alias/payroll --from tuesday --to tuesday
  hsmlab audit key s3://payroll/may
  hsmlab audit key release-signing --csv >history.csv
  hsmlab audit key alias/payroll --bundle history.json
  hsmlab audit check history.json`

const USER_EXAMPLES = `
A role selects all its sessions. The exit code is 4 if a log cannot be read,
except that of a former HSM of the cluster, or of an unreachable audit sink.

Examples:
  hsmlab audit user bob --from yesterday
  hsmlab audit user role/billing --csv >billing.csv`

const CHECKPOINT_HELP = `
Keep the checkpoints where the person who runs hsmlab cannot change them. Later,
"hsmlab audit prove --since FILE" proves that the older records are unchanged.
The export is uncompressed: about 1 KB for each CloudTrail event.`

const REPORT_HELP = `
The page lists at most 1,000 keys, 1,000 people and 100 rows in each of their
tables, and says what it leaves out. For a PDF, print it from your browser.

Beside NAME.html, the command writes:
  NAME-actions.csv  every action, except the calls that only read
  NAME-holders.csv  who could use each token key in the period
  NAME-uses.csv     the counts of uses, and the calls to KMS keys
  NAME.csv          every audit record of every HSM, with its user and key label
In a row of the kind holder, the two times are the start and end of the access.
Text that a spreadsheet would treat as a formula is prefixed with an apostrophe.`

/** Registers `audit key`, `user`, `checkpoint`, `prove`, `check` and `report`. */
export const addAuditProofCommands = (audit: Command, { printOutcome, end, instance, io }: Context): void => {
  const reading = async (work: (progress?: Progress) => Promise<Outcome>): Promise<Outcome> =>
    (await import('../audit/reading.ts')).whileReading(io.errors, work)

  withPeriod(commandUnder(audit, 'key', 'Show who created, changed and used a key, and what depends on it'))
    .argument(
      '<NAME>',
      'the label, id, handle, alias or ARN of a key, even a deleted one; or an S3 object, volume or database',
    )
    .option('--all', 'list every action with its log references, instead of totals')
    .addOption(new Option('--csv', 'print every action as CSV').conflicts(['json', 'bundle']))
    .option('--bundle <FILE>', 'write the history and its proofs to this file, for "hsmlab audit check"')
    .addHelpText('after', KEY_EXAMPLES)
    .action(async (name: string, options: Common & HistoryOptions & Readonly<{ bundle?: string }>) => {
      const { auditKey, auditKeyBundle } = await import('../audit/history.ts')
      if (options.bundle === undefined) end(await auditKey(instance(options), name, options, io), options)
      else printOutcome(await auditKeyBundle(instance(options), name, options, options.bundle, io), options)
    })
  withPeriod(
    commandUnder(audit, 'user', 'Show the changes, key uses and refused calls of an HSM user or AWS principal'),
  )
    .argument('<NAME>', 'an HSM user, or the name or ARN of an IAM user, role, session or account')
    .option('--all', 'list every action with its log references, instead of totals')
    .addOption(new Option('--csv', 'print every action as CSV').conflicts('json'))
    .addHelpText('after', USER_EXAMPLES)
    .action(async (name: string, options: Common & HistoryOptions) => {
      const { auditUser } = await import('../audit/history.ts')
      end(await auditUser(instance(options), name, options, io), options)
    })
  commandUnder(audit, 'checkpoint', 'Sign checkpoints of all audit logs, and export the logs for other verifiers')
    .option('--hsm <HSM>', 'include only the log of this HSM', hsmIdArgument)
    .option(
      '--out <DIR>',
      'folder for the exported logs [audit-log in the data folder]',
      textArgument(/./, 'A folder.'),
    )
    .addHelpText('after', CHECKPOINT_HELP)
    .action(async (options: Common & Readonly<{ hsm?: HsmId; out?: string }>) => {
      const { auditCheckpoint } = await import('../audit/prove.ts')
      printOutcome(await reading((progress) => auditCheckpoint(instance(options), options, progress)), options)
    })
  commandUnder(audit, 'prove', 'Print a proof that a record is in its log, or that a log has only grown')
    .argument('[REFERENCE]', 'a reference from "hsmlab audit key", such as cloudtrail/7 or hsm-abcdefghijk/7')
    .option('--hsm <HSM>', 'HSM that has the record, instead of a reference', hsmIdArgument)
    .option('--record <N>', 'with --hsm: sequence number of the record', wholeNumber(0, Number.MAX_SAFE_INTEGER))
    .option('--since <FILE>', 'prove that the log continues this earlier checkpoint')
    .option('--until <FILE>', 'with --since: a later checkpoint [the newest]')
    .action(async (reference: string | undefined, options: Common & ProveOptions) => {
      const { auditProve } = await import('../audit/prove.ts')
      printOutcome(
        await reading((progress) => auditProve(instance(options), { ...options, reference }, progress)),
        options,
      )
    })
  audit
    .command('check')
    .description('Check exported bundles, checkpoints, proofs and logs, without a data folder')
    .argument('<FILE...>', 'files, or folders that "hsmlab audit checkpoint" wrote')
    .option('--json', 'print JSON')
    .option('--all', 'list every action in a bundle, instead of totals')
    .option(
      '--key <KEY>',
      'public key of the log, or a file with such keys [the file named keys next to FILE, or the key in a bundle]',
    )
    .action(async (files: ReadonlyArray<string>, options: Common & Readonly<{ key?: string; all?: true }>) => {
      const { auditCheck } = await import('../audit/prove.ts')
      printOutcome(await auditCheck(files, options), options)
    })
  withPeriod(
    commandUnder(
      audit,
      'report',
      'Write an HTML report and CSV files for an auditor, with findings and the actions of each key and user',
    ),
  )
    .option('--key <NAME>', "report only this key's history")
    .option('--out <FILE>', 'file for the HTML report [audit-FROM-to-TO.html, or audit-key-NAME.html]')
    .addHelpText('after', REPORT_HELP)
    .action(async (options: Common & ReportOptions) => {
      const { auditReport } = await import('../audit/report.ts')
      printOutcome(await reading((progress) => auditReport(instance(options), options, progress)), options)
    })
}
