import { type Command, InvalidArgumentError, Option } from 'commander'
import type { FindingsFlags } from '../audit/findings.ts'
import type { InventoryFlags } from '../audit/inventory.ts'
import { commandUnder, type Common, type Context } from './context.ts'

const AT =
  'use the state at an earlier time, such as yesterday, 2h or a date in UTC, or at any point that "hsmlab replay --at" accepts'

/** Collects the users of a repeated option. One value may hold several, separated by commas. */
const usersArgument = (text: string, before: ReadonlyArray<string> = []): ReadonlyArray<string> => {
  const names = text.split(',').map((name) => name.trim().toLowerCase())
  if (names.every((name) => /^\w{1,31}$/.test(name))) return [...before, ...names]
  throw new InvalidArgumentError("A crypto user's name: 1 to 31 letters, digits and underscores.")
}

const FINDINGS_HELP = `
Each line of the --accepted file is a rule, RULE/NAME, or the id of a finding,
and may end with a comment:
  extractable-key/backup-*   # these keys are exported to the second site
After the rule, * matches any text and ? one character. An unknown rule is an
error. A line that matches nothing is reported, and is "stale" in --json.

Before you run a suggested fix, load the variables of "hsmlab env", and set
PASSWORD. Some fixes also need NEW_PASSWORD, or a file in KEY_MATERIAL.
AWS commands need credentials of the account that owns the key or cluster.

SARIF leaves out accepted findings. A finding whose severity differs from its
rule's has a rule id such as once-extractable-key.low; accept it without .low.

Exit codes:
  0  no finding reaches the severity of --fail-on
  1  a log or file cannot be read, evidence is lost, or discarded history was
     not evaluated
  4  a finding reaches that severity`

const INVENTORY_HELP = `
The list has the token keys of all active clusters, and the KMS keys of all
accounts and Regions. "breaks" marks RSA and elliptic curves, including Ed25519.
The size of an ML-DSA or ML-KEM key is that of its public key. The age is
measured on the simulated clock. The last use is unknown if uses may be missing.

CycloneDX has no key material. The owner, the last use and the quantum risk are
properties with the prefix "hsmlab:".`

/** `audit findings` and `audit inventory`. */
export const addFindingsCommands = (audit: Command, context: Context): void => {
  const { printOutcome, instance } = context
  commandUnder(audit, 'findings', 'Find unsafe keys, users and clusters, and show how to fix them')
    .option('--at <PLACE>', AT)
    .option('--current', 'leave out the findings from history that resets have discarded')
    .option('--all', 'print every finding of a rule that has more than ten')
    .option('--accepted <FILE>', 'file with accepted findings, one per line')
    .option(
      '--key-manager <USER>',
      'crypto user who may own trusted keys; repeatable [users that no application uses]',
      usersArgument,
    )
    .addOption(
      new Option('--fail-on <SEVERITY>', 'exit with 4 if a finding has this severity or a higher one')
        .choices(['high', 'medium', 'low', 'never'])
        .default('low'),
    )
    .option('--sarif [FILE]', 'also write SARIF 2.1.0 to this file; without FILE, print only SARIF')
    .option(
      '--sarif-location <FILE>',
      'file on which a code host such as GitHub shows the findings [the --accepted file, else hsmlab.yaml]',
    )
    .addHelpText('after', FINDINGS_HELP)
    .action(async (options: Common & FindingsFlags) => {
      const { auditFindings } = await import('../audit/findings.ts')
      printOutcome(await auditFindings(instance(options), options, context), options)
    })
  commandUnder(audit, 'inventory', 'List all keys with their algorithm, age, owner, last use and quantum risk')
    .option('--at <PLACE>', AT)
    .option('--cyclonedx [FILE]', 'also write CycloneDX 1.6 to this file; without FILE, print only CycloneDX')
    .addHelpText('after', INVENTORY_HELP)
    .action(async (options: Common & InventoryFlags) => {
      const { auditInventory } = await import('../audit/inventory.ts')
      printOutcome(await auditInventory(instance(options), options, context), options)
    })
}
