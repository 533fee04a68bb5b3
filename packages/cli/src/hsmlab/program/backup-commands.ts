import { type Command, Option } from 'commander'
import type { BackupOptions } from '../backup/backup.ts'
import { commandUnder, type Context, textArgument } from './context.ts'

const HELP = `
A CloudHSM backup has the users and keys of one cluster. To keep the whole
instance, with KMS and the audit logs, use "hsmlab save FILE".

Examples:
  hsmlab backup create
  hsmlab backup show latest
  hsmlab backup restore latest --key release`

const CREATE_HELP = `
AWS has no such call. It takes a backup daily, and when an HSM is added or
removed. A backup comes from one HSM, so the command warns if the HSMs disagree.`

const SHOW_HELP = `
"Access that would come back" ("access" in JSON) lists each protection that the
backup lacks. A deleted key or user is compared with its last state.

The exit code is 1 if the backup cannot be restored, or if a log that the
comparison needs cannot be read. The list may then be incomplete.`

const RESTORE_HELP = `
Without --key or --replace, the command only shows the difference.

--replace always asks. On a permanent instance, --key asks if the key would come
back less protected than it last was. A script needs --yes in both cases.

--key logs in as "cloudhsm-cli key replicate" does: as the key's owner or an
admin, with CLOUDHSM_ROLE and CLOUDHSM_PIN=USER:PASSWORD. That password is the
one at the time of the backup. If it has changed since, give the current one in
DESTINATION_CLOUDHSM_PIN. --replace needs an admin in these variables only to
move a connected key store, and only if "admin" has a password of your own.

Ctrl-C undoes the restore, unless the key is back already, or the original is
being deleted. After a crash, the same command finishes or cleans up.`

const ID = ['<ID>', 'the id of a backup, or "latest"'] as const
const USAGE_HINT = `(ID is ${ID[1]}; add --help for more)`

const clusterOption = (): Option =>
  new Option('--cluster <ID>', 'the cluster, if there are several').argParser(
    textArgument(/^cluster-[2-7a-zA-Z]{11,16}$/, 'A cluster id, such as cluster-abcdefghijk.'),
  )

/** Imported lazily, so that other commands start quickly. */
const load = () => import('../backup/backup.ts')

/** Registers `backup create`, `list`, `show` and `restore`. */
export const addBackupCommands = (program: Command, context: Context): void => {
  const { instance, printOutcome, colour, warn } = context
  const backup = program
    .command('backup')
    .description('Back up a cluster, and restore a key or all of it')
    .addHelpText('after', HELP)
  const show = async (id: string, options: BackupOptions): Promise<void> =>
    printOutcome(await (await load()).showBackup(instance(options), id, options, colour), options)

  commandUnder(backup, 'create', 'Take a backup now, and print its id')
    .addOption(clusterOption())
    .addHelpText('after', CREATE_HELP)
    .action(async (options: BackupOptions) =>
      printOutcome(await (await load()).createBackup(instance(options), options, warn), options),
    )
  commandUnder(backup, 'list', 'List the backups; hsmlab may be stopped').action(async (options: BackupOptions) =>
    printOutcome(await (await load()).showBackups(instance(options), colour), options),
  )
  commandUnder(backup, 'show', 'Show what a restore would do; hsmlab may be stopped')
    .argument(...ID)
    .addOption(clusterOption())
    .addHelpText('after', SHOW_HELP)
    .showHelpAfterError(USAGE_HINT)
    .action(show)
  commandUnder(backup, 'restore', 'Bring back a key, or replace the cluster')
    .argument(...ID)
    .addOption(new Option('--key <KEY>', 'the label or reference of a key; a pair returns whole').conflicts('replace'))
    .option('--replace', 'replace the cluster by one in the state of the backup')
    .option('--yes', 'do not ask before --replace, or before --key loosens a key')
    .addOption(clusterOption())
    .addHelpText('after', RESTORE_HELP)
    .showHelpAfterError(USAGE_HINT)
    .action(async (id: string, options: BackupOptions) =>
      options.key === undefined && options.replace === undefined
        ? show(id, options)
        : (await load()).restore(context, id, options),
    )
}
