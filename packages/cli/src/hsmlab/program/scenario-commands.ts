import { type Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { isRemote } from '@hsmlab/adapter-node/local'
import { commandResult } from '../outcome.ts'
import {
  commandUnder,
  type Common,
  type Context,
  durationArgument,
  modeOption,
  textArgument,
  wholeNumber,
} from './context.ts'

type RunCommandOptions = Common &
  Readonly<{
    fresh?: true
    docker?: true
    moveTime?: true
    requireHit?: true
    strict?: boolean
    timeout?: number
    setup?: string
    scenario?: string
    request?: string
    ready?: string
    hsms?: number
    configure?: string
    reconfigure?: true
    from?: string
    fixtures?: string
    mode?: string
    seed: number
    report: string
    html?: string
    jsonReport?: string
    junit?: string
    fromConsole?: true
  }>

export const REPORTS = 'hsmlab-reports'
export const SEED_MAX = 2 ** 32 - 1
const HOUR_MILLIS = 3_600_000
const HSMS_MAX = 28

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

const RUN_HELP = `
"incidents" in the place of a scenario runs COMMAND through all shipped incidents,
and prints one table: survived, failed or not hit, and the fix.

A COMMAND replaces the scenario's clients, and is run repeatedly. It must first
succeed twice without faults. The result says how many calls the faults hit.
With --docker, the program can be one of your containers. Name it in the
scenario with "program: { service: NAME }".

Exit codes:
  0  all scenarios passed
  1  an assertion or an incident failed, or one of hsmlab's promises was broken
  2  a scenario could not run
  5  with --require-hit: no fault hit a call

Examples:
  hsmlab chaos run az-outage --fresh
  hsmlab chaos run az-outage -- ./your-app
  hsmlab chaos run incidents --hsms 2 -- ./your-app
  hsmlab chaos run incidents --request 'http://127.0.0.1:$PORT/sign' -- node server.js`

/** `chaos run`, `check`, `scenarios` and `schema`. */
export const addScenarioCommands = (chaos: Command, { printOutcome, instance, dataHere, io, args }: Context): void => {
  commandUnder(chaos, 'scenarios', 'List the scenarios that come with hsmlab').action(async (options: Common) => {
    const { shippedScenarios } = await import('../chaos/scenario-files.ts')
    printOutcome(await shippedScenarios(), options)
  })
  commandUnder(chaos, 'check', 'Validate scenario files without running them')
    .argument('<SCENARIO...>', 'scenario files, or names from "hsmlab chaos scenarios"')
    .addHelpText('after', '\nThe exit code is 0 if all scenarios are valid, and 2 otherwise.')
    .action(async (files: ReadonlyArray<string>, options: Common) => {
      const { checkScenarios } = await import('../chaos/scenario-files.ts')
      printOutcome(await checkScenarios(files), options)
    })
  commandUnder(chaos, 'schema', 'Print the JSON schema of scenario files, for editors').action(
    async (options: Common) => {
      const { scenarioSchema } = await import('@hsmlab/scenario/schema')
      printOutcome(E.right(commandResult(scenarioSchema, JSON.stringify(scenarioSchema, undefined, 2))), options)
    },
  )
  const run = commandUnder(chaos, 'run', 'Run scenarios, and write a report for each')
    .argument('<SCENARIO...>', 'scenario files, names from "hsmlab chaos scenarios", or "incidents"')
    .usage('[options] <SCENARIO...> [-- COMMAND...]')
    .option(
      '--timeout <TIME>',
      'time limit for one run of COMMAND, or for one request [60s]',
      durationArgument(HOUR_MILLIS, 'A time from 1ms to 1h, such as 30s.'),
    )
    .option(
      '--setup <COMMAND>',
      'shell command that runs once, and creates the state that all scenarios start from',
      shellLine,
    )
    .option('--scenario <FILE>', 'take the setup, the program and its request from this scenario')
    .option('--require-hit', 'exit with 5 if no fault hit a call of your program')
    .option('--seed <N>', "seed that chooses a scenario's any-zone and any-hsm", wholeNumber(0, SEED_MAX), 1)
  addServerOptions(run, 'when the request succeeds')
    .optionsGroup('Your deployment:')
    .option('--hsms <N>', "number of HSMs, spread over three zones [the scenario's, or 3]", wholeNumber(1, HSMS_MAX))
    .option(
      '--configure <COMMAND>',
      'shell command that configures the client once, as when an image is built; it gets HSMLAB_CLUSTER_ID and HSMLAB_HSM_IP',
      shellLine,
    )
    .option('--reconfigure', 'run that command again before each start of your program')
    .optionsGroup('Instance:')
    .option(
      '--fresh',
      'start a temporary instance for each scenario [on for your own program, unless --data or HSMLAB_URL is given]',
    )
    .option('--fixtures <FILE>', 'create the users and keys in this file on the temporary instance')
    .option('--from <FILE>', 'start the temporary instance from a state that "hsmlab save" wrote')
    .addOption(modeOption("mode of the temporary instance's cluster [FIPS]"))
    .option('--strict', 'fail calls where AWS would fail them [on for your own program]')
    .option('--no-strict', 'turn off strict mode')
    .addOption(
      new Option(
        '--docker',
        'use the compose project in this folder; docker kills, pauses and disconnects its containers',
      ).conflicts(['fresh', 'from', 'fixtures', 'mode', 'hsms', 'setup', 'scenario']),
    )
    .option(
      '--move-time',
      "allow a scenario with alarms to move the Region's time of a running instance, which cannot be undone",
    )
    .optionsGroup('Reports:')
    .option('--report <DIR>', 'folder for the reports', REPORTS)
    .option('--html <FILE>', 'write the HTML report to this file')
    .option('--json-report <FILE>', 'write the JSON report to this file')
    .option('--junit <FILE>', 'write a JUnit XML report to this file')
    .addOption(new Option('--from-console').hideHelp())
    .addHelpText('after', RUN_HELP)
    .action(async (all: ReadonlyArray<string>, options: RunCommandOptions) => {
      const { runScenarios } = await import('../chaos/run-scenarios.ts')
      const behind = args.includes('--') ? args.slice(args.indexOf('--') + 1) : []
      // With nothing before it, -- only ends the options.
      const [program, ...rest] = behind.length < all.length ? behind : []
      const command = program === undefined ? undefined : ([program, ...rest] as const)
      const { fresh, docker = false, report, fromConsole = false, configure, reconfigure = false } = options
      const { strict, seed, html, jsonReport, junit, hsms, moveTime, requireHit } = options
      if (reconfigure && configure === undefined) run.error('error: --reconfigure needs --configure COMMAND')
      const upArguments = (['from', 'fixtures', 'mode'] as const).flatMap((name) =>
        options[name] === undefined ? [] : [`--${name}=${options[name]}`],
      )
      const isChosen = docker || options.data !== undefined || isRemote(instance(options))
      const chosen = {
        upArguments,
        instance: instance(options),
        docker: docker ? { path: dataHere(options), isNamed: options.data !== undefined } : undefined,
        fresh: fresh ?? (isChosen ? false : undefined),
        configure: configure === undefined ? undefined : { command: configure, isRepeated: reconfigure },
        isFromConsole: fromConsole,
        reportFolder: report,
      }
      const outcome = await runScenarios(
        all.slice(0, all.length - (command?.length ?? 0)),
        { command, file: options.scenario, upArguments, flags: options },
        { ...chosen, strict, seed, html, jsonReport, junit, hsms, moveTime, requireHit },
        io,
      )
      printOutcome(outcome, options)
    })
}
