import { type Command, InvalidArgumentError, Option } from 'commander'
import type { FindingsFlags } from '../audit/findings.ts'
import type { InventoryFlags } from '../audit/inventory.ts'
import { commandUnder, type Common, type Context } from './context.ts'

const AT = 'an earlier time, such as yesterday, 2h or a date; or a place as in replay --at'

/** Collects the users of a repeated option. One value may hold several, separated by commas. */
const usersArgument = (text: string, before: ReadonlyArray<string> = []): ReadonlyArray<string> => {
  const names = text.split(',').map((name) => name.trim().toLowerCase())
  if (names.every((name) => /^\w{1,31}$/.test(name))) return [...before, ...names]
  throw new InvalidArgumentError("A crypto user's name: 1 to 31 letters, digits and underscores.")
}

const FINDINGS_HELP = `
A line of the accepted file is a rule, RULE/NAME or a finding's id, and may end in a comment:
  extractable-key/backup-*   # these keys leave for the second site

Exit codes: 0 no finding reaches --fail-on, 4 one does, 1 a log or a file cannot be read`

/** `audit findings` and `audit inventory`. */
export const addFindingsCommands = (audit: Command, context: Context): void => {
  const { printOutcome, product } = context
  commandUnder(audit, 'findings', 'Tell which keys, users and clusters are unsafe, and how to fix them')
    .option('--at <PLACE>', AT)
    .option('--accepted <FILE>', 'findings that you accept, one on each line')
    .option(
      '--key-manager <USER>',
      'who may own trusted keys; can be repeated [users of no application]',
      usersArgument,
    )
    .addOption(
      new Option('--fail-on <SEVERITY>', 'exit with 4 for a finding of this severity, or of a higher one')
        .choices(['high', 'medium', 'low', 'never'])
        .default('low'),
    )
    .option('--sarif [FILE]', 'write SARIF 2.1.0 to a file too; without FILE, print only SARIF')
    .option('--sarif-location <FILE>', 'where a code host shows the findings [the accepted file, else hsmlab.yaml]')
    .addHelpText('after', FINDINGS_HELP)
    .action(async (options: Common & FindingsFlags) => {
      const { auditFindings } = await import('../audit/findings.ts')
      printOutcome(await auditFindings(product(options), options, context), options)
    })
  commandUnder(
    audit,
    'inventory',
    'List all keys with algorithm, age, owner, last use and the risk from quantum computers',
  )
    .option('--at <PLACE>', AT)
    .option('--cyclonedx [FILE]', 'write CycloneDX 1.6 to a file too; without FILE, print only CycloneDX')
    .action(async (options: Common & InventoryFlags) => {
      const { auditInventory } = await import('../audit/inventory.ts')
      printOutcome(await auditInventory(product(options), options, context), options)
    })
}
