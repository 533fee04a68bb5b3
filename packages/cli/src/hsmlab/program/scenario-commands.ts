import { type Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { isRemote } from '@hsmlab/adapter-node/local'
import { routingNotice } from '@hsmlab/instance'
import type { GateFlags } from '../chaos/run-scenarios.ts'
import { confirmLosses } from '../confirm-losses.ts'
import { commandResult } from '../outcome.ts'
import { commandUnder, type Common, type Context, type Unfolding, wholeNumber } from './context.ts'
import { referToUp } from './help.ts'
import { addPrivateOptions, EXCLUSIVE, typedArguments } from './private-options.ts'
import {
  addDeploymentOptions,
  addGateOptions,
  addServerOptions,
  listArgument,
  shellLine,
  time,
} from './program-options.ts'

type RunCommandOptions = Common &
  GateFlags &
  Unfolding &
  Readonly<{
    fresh?: true
    yes?: true
    docker?: true
    moveTime?: true
    strict?: boolean
    timeout?: number
    setup?: string
    check?: string
    lease?: number
    watch?: number
    scenario?: string
    service?: string
    request?: string
    ready?: string
    hsms?: number
    configure?: string
    reconfigure?: true
    config?: string | boolean
    seed?: number
    duration?: number
    report: string
    html?: string
    jsonReport?: string
    junit?: string
    fromConsole?: true
  }>

export const REPORTS = 'hsmlab-reports'
export const SEED_MAX = 2 ** 32 - 1

const RUN_HELP = `
"random" injects recoverable faults at random. It passes if nothing acknowledged
is lost, no result is wrong, and every client and service works again at the
end. It uses the running instance, or else a temporary one. "random-nats
--fresh" starts three NATS servers, and kills them and the services too.

"incidents" in the place of a scenario runs COMMAND through all shipped
incidents, and prints one table: the result, the effect on your program, and the
fix. Its findings have the ranks of "hsmlab chaos explore". A lost request has
rank 5, an outage rank 3, and data loss rank 1.

A COMMAND replaces the scenario's clients, and is run repeatedly. It must first
succeed twice without faults. The result says how many calls the faults hit.
With --docker, the program can be one of your containers. Name it with
--service, or in the scenario with "program: { service: NAME }".

Exit codes:
  0  all scenarios passed
  1  an assertion, an incident or your program failed, an assertion could not
     be checked, or one of hsmlab's promises was broken
  2  a scenario could not run
  5  a scenario was inconclusive: a fault hit no call, a client never worked or
     never recovered, or a promise could not be checked

Examples:
  hsmlab chaos run az-outage --fresh
  hsmlab chaos run az-outage -- ./your-app
  hsmlab chaos run random --duration 5m --seed 7
  hsmlab chaos run incidents --hsms 2 -- ./your-app
  hsmlab chaos run incidents --scenario app.yaml --fail-on 4
  hsmlab chaos run incidents --request 'http://127.0.0.1:$PORT/sign' -- node server.js
  hsmlab chaos run incidents --docker --service app --request 'http://127.0.0.1:$PORT/'`

/** `chaos run`, `check`, `scenarios` and `schema`. */
export const addScenarioCommands = (chaos: Command, context: Context): void => {
  const { printOutcome, instance, dataHere, io, args, warn } = context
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
  const dockerOption = new Option(
    '--docker',
    'use the compose project in this folder; docker kills, pauses and disconnects its containers',
  )
  const run = commandUnder(
    chaos,
    'run',
    'Run scenarios; "run incidents" takes your program through the known incidents of AWS',
  )
    .argument('<SCENARIO...>', 'scenario files, names from "hsmlab chaos scenarios", or "incidents"')
    .usage('[options] <SCENARIO...> [-- COMMAND...]')
    .option('--timeout <TIME>', 'time limit for one run of COMMAND, or for one request [60s]', time)
    .option(
      '--setup <COMMAND>',
      'shell command that runs once, and creates the state that all scenarios start from',
      shellLine,
    )
    .option('--check <COMMAND>', 'shell command that verifies the result after the faults are healed', shellLine)
    .option('--scenario <FILE>', 'take the setup, deployment, program, clients and check from this scenario')
    .option('--service <NAME>', 'with --docker: test the container of this compose service in the place of COMMAND')
    .option('--require-hit', 'exit with 5 if no fault hit a call of your program [always on]')
    .option(
      '--seed <N>',
      'seed for random faults [a new one], and for any-zone and any-hsm [1]',
      wholeNumber(0, SEED_MAX),
    )
    .option('--duration <TIME>', 'how long a scenario with random faults runs, up to 1h [as in the scenario]', time)
  addDeploymentOptions(addServerOptions(run, 'when the request succeeds'))
  addGateOptions(run.optionsGroup('Incidents:'))
    .option('--skip <NAME>', 'leave these out of "incidents"; repeatable', listArgument)
    .option('--lease <TIME>', 'after a failed run, wait this long for its lease to expire [35s]', time)
    .optionsGroup('Instance:')
    .option(
      '--fresh',
      'start a temporary instance for each scenario [on for your own program, unless --data or HSMLAB_URL is given]',
    )
    .option('--strict', 'enforce all rules of AWS, not only the default ones [on for your own program]')
    .option('--no-strict', 'enforce none of these rules')
    .addOption(dockerOption)
    .option('--yes', 'confirm that your own scenario may destroy last copies, such as keys and users')
    .option(
      '--move-time',
      "allow a scenario with alarms to move the Region's time of a running instance, which cannot be undone",
    )
    .optionsGroup('Reports:')
    .option('--all', 'print every assertion and check of a passed scenario')
    .option('--report <DIR>', 'folder for the reports', REPORTS)
    .option('--html <FILE>', 'write the HTML report to this file')
    .option('--json-report <FILE>', 'write the JSON report to this file')
    .option('--junit <FILE>', 'write a JUnit XML report to this file')
    .addOption(new Option('--from-console').hideHelp())
    .optionsGroup('Instance:')
  const ownCount = run.options.length
  const ofInstance = addPrivateOptions(run, EXCLUSIVE)
    .options.slice(ownCount)
    .filter((option) => option.attributeName() !== 'config')
  const instanceNames = ofInstance.map((option) => option.attributeName())
  dockerOption.conflicts(['fresh', ...instanceNames.filter((name) => name !== 'requireHit')])
  const upArguments = typedArguments(run, ofInstance)
  referToUp(run, run.options.slice(ownCount))
  run.addHelpText('after', RUN_HELP).action(async (all: ReadonlyArray<string>, options: RunCommandOptions) => {
    const { runScenarios } = await import('../chaos/run-scenarios.ts')
    const behind = args.includes('--') ? args.slice(args.indexOf('--') + 1) : []
    // With nothing before it, -- only ends the options.
    const [program, ...rest] = behind.length < all.length ? behind : []
    const command = program === undefined ? undefined : ([program, ...rest] as const)
    const { fresh, docker = false, report, fromConsole = false, configure, reconfigure, check } = options
    const { strict, seed, duration, html, jsonReport, junit, hsms, moveTime } = options
    const isChosen = docker || options.data !== undefined || isRemote(instance(options))
    const chosen = {
      args,
      isBrief: context.isBrief(options),
      upArguments,
      config: options.config,
      instance: instance(options),
      docker: docker ? { path: dataHere(options), isNamed: options.data !== undefined } : undefined,
      fresh: fresh ?? (isChosen ? false : undefined),
      isFromConsole: fromConsole,
      reportFolder: report,
    }
    const notice = routingNotice(io.environment)
    if (notice !== undefined) warn(notice)
    if (fresh === true && options.data !== undefined)
      warn('--fresh starts a temporary instance, so --data is not used. The logs of a failed run are kept anyway.')
    const outcome = await runScenarios(
      all.slice(0, all.length - (command?.length ?? 0)),
      { command, file: options.scenario, upArguments, flags: options, acceptsService: true },
      {
        ...chosen,
        strict,
        seed,
        duration,
        html,
        jsonReport,
        junit,
        hsms,
        moveTime,
        configure,
        reconfigure,
        check,
      },
      options,
      io,
      (action, losses) => confirmLosses(context, options, action)(E.right({ losses })),
    )
    printOutcome(outcome, options)
  })
}
