import { type Command, Option } from 'commander'
import { type Common, type Context, regionArgument } from './context.ts'

/** A project with several runners gets a test for the first. */
export const RUNNER_NAMES = ['vitest', 'jest', 'maven', 'gradle', 'pytest', 'ava', 'node:test'] as const
export type RunnerName = (typeof RUNNER_NAMES)[number]

export type InitOptions = Readonly<{ runner?: RunnerName; region?: string; ci?: true }>

const HELP = `
The command writes hsmlab.yaml and one test that injects a fault, and prints the
remaining steps. It installs nothing, and never changes an existing file.

The test uses pkcs11js, graphene-pk11, node-webcrypto-p11, PyKCS11,
python-pkcs11 or the JCE provider, if the project has one. Otherwise it uses
SunPKCS11, KMS or hsmlab/client.
Your usual command skips it under pytest (use --hsmlab), and under Maven and
Gradle (use -Phsmlab). A Node test joins your suite, and fails without hsmlab so
that it cannot call AWS. If the runner cannot run it safely, the test is
hsmlab-check.mjs instead, for "node --test".

The job of --ci fails if that test was skipped. It then runs your suite under
"hsmlab run", or alone if the suite mocks AWS. For Python, it installs only
requirements files or uv.lock.

Examples:
  hsmlab init
  hsmlab init --ci -- python3 sign.py`

/** Registers `init`. */
export const addInitCommand = (program: Command, { printOutcome, io, args }: Context): void => {
  program
    .command('init')
    .description('Set up the project in this folder, with a first test')
    .usage('[options] [-- COMMAND...]')
    .argument('[COMMAND...]', 'your program, for the scenario file of "chaos run incidents" and "chaos explore"')
    .option('--json', 'print JSON')
    .addOption(new Option('--runner <NAME>', 'the test runner, if it is not recognized').choices(RUNNER_NAMES))
    .option(
      '--region <REGION>',
      'home Region [that of your AWS settings, else us-east-1]',
      (text) => regionArgument(text, [])[0],
    )
    .option('--ci', 'also write a job for GitHub Actions')
    .addHelpText('after', HELP)
    .action(async (command: ReadonlyArray<string>, options: Common & InitOptions, self: Command) => {
      if (command.length > 0 && args.at(-command.length - 1) !== '--')
        self.error('error: put -- before your program, or --runner before the name of a test runner')
      const { init } = await import('../init/init.ts')
      printOutcome(await init(process.cwd(), command, options, io.environment), options)
    })
}
