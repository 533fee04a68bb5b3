import { type Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isRemote } from '@hsmlab/adapter-node/local'
import { type ClientPlace, CLUSTER_GROUP, type ClusterMode } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import type { Leniency, LogLevel } from '@hsmlab/ports'
import { hideLogins, type NatsOptions, type UpOptions } from '@hsmlab/instance'
import { type ClientSwitches, readAddress } from '@hsmlab/instance/facts'
import { inheritedArguments, startDetached } from '../detach.ts'
import { down } from '../down.ts'
import { env, type EnvOptions } from '../env.ts'
import { ENV_FORMATS } from '../env-format.ts'
import { openConsole } from '../open-console.ts'
import { ownShell } from '../own-shell.ts'
import { runUntilStopped } from '../run-until-stopped.ts'
import { servicesOption } from './services-option.ts'
import { type StartSummary, startedJson, startText } from '../start-text.ts'
import { startedOn } from '../started-on.ts'
import { status, watchStatus } from '../status/status.ts'
import { watchStopSignals } from '../stop-signals.ts'
import { commandUnder, type Common, type Context, type Unfolding } from './context.ts'
import { natsOptionsIn } from './nats-options.ts'
import { switchesOf } from './switch-options.ts'
import { addShortHelp } from './short-help.ts'
import { addUpCommand, SHORT_UP_HELP } from './up-options.ts'
import { type ResolvedSettings, withSettings } from './with-settings.ts'
import { writeText } from '../write-text.ts'

const ASSUMED_SYNCED =
  '\nNot proven: that NATS syncs every write. If it does not, a power cut can lose audit records that only NATS had.\n'

export type Up = Common &
  Unfolding &
  ClientSwitches &
  NatsOptions &
  Readonly<{
    empty?: true
    mode?: ClusterMode
    detach?: true
    host?: string
    allowOrigin: ReadonlyArray<string>
    share?: string
    listen?: string
    port: number
    consolePort?: number
    console: boolean
    timeScale?: 'real'
    capacity?: string
    strict?: boolean
    allowRule: ReadonlyArray<Leniency>
    hsms?: number
    requireHit?: boolean
    hsmQuota?: number
    allowHsm1?: true
    allowReset?: true
    joinAt?: string
    metricsPort?: number
    otlp?: string
    logLevel?: LogLevel
    from?: string
    iam?: string
    fixtures?: string
    clientSubnet?: string
    clientAddress?: string
    clientGroup: ReadonlyArray<string>
    clientAccount?: string
    backupDay?: number
    region: ReadonlyArray<string>
  }>

const announce = (
  context: Context,
  started: E.Either<Problem, StartSummary>,
  options: Up,
  { origin }: ResolvedSettings,
): void => {
  const invocation = {
    empty: options.empty,
    mode: options.mode,
    region: options.region[0],
    hsms: options.hsms,
    settingsFile: origin?.file,
    environment: context.io.environment,
    defaultInstance: context.instance({}),
    isBrief: context.isBrief(options),
    isDetached: options.detach === true,
  }
  if (E.isLeft(started)) context.fail(started.left, options)
  else if (options.json === true) context.print(`${JSON.stringify(startedJson(started.right), undefined, 2)}\n`)
  else
    context.print(`${startText(started.right, invocation)}\n${options.natsAssumeSynced === true ? ASSUMED_SYNCED : ''}`)
}

/** Clients are in the cluster's security group unless another one is given. */
const clientPlaceOf = ({ clientSubnet, clientAddress, clientGroup, clientAccount }: Up): ClientPlace | undefined =>
  clientSubnet === undefined
    ? undefined
    : {
        subnetId: clientSubnet,
        groups: clientGroup.length === 0 ? [CLUSTER_GROUP] : clientGroup,
        ...(clientAddress === undefined ? {} : { address: clientAddress }),
        ...(clientAccount === undefined ? {} : { account: clientAccount }),
      }

/** Starts a background process with the same options, and prints its result. */
const upInBackground = async (
  context: Context,
  options: Up,
  typed: ReadonlyArray<string>,
  settled: ResolvedSettings,
): Promise<void> => {
  const folder = context.dataHere(options)
  const others = inheritedArguments([...typed, ...settled.args])
  const { args, variables } = hideLogins(
    [...others, '--no-config', '--data', folder],
    [...options.nats, ...options.natsMonitor],
  )
  // Ctrl-C does not reach a background process, which would complete the restore.
  const interrupted = options.from === undefined ? undefined : watchStopSignals(context.io.onStopSignal).first
  announce(context, await startDetached(folder, args, variables, interrupted), options, settled)
}

/** Converts the command-line options to the options of an instance. */
export const upOptionsOf = (options: Up, environment: Environment): Omit<UpOptions, 'dataDirectory'> => {
  const {
    port,
    empty = false,
    timeScale,
    capacity,
    hsmQuota,
    allowHsm1,
    backupDay,
    metricsPort,
    otlp,
    logLevel,
  } = options
  return {
    host: options.host,
    allowedOrigins: options.allowOrigin,
    sharedFolder: options.share,
    listen: options.listen,
    port,
    console: options.console && options.consolePort,
    empty,
    mode: options.mode,
    hsms: options.hsms,
    requireHit: options.requireHit,
    switches: switchesOf(options),
    realTime: timeScale === 'real',
    capacity,
    strict: options.strict,
    allowedRules: options.allowRule,
    hsmQuota,
    allowHsm1,
    metricsPort,
    otlpUrl: otlp,
    logLevel,
    joinAt: options.joinAt === undefined ? undefined : readAddress(options.joinAt),
    allowReset: options.allowReset,
    stateFile: options.from,
    iamFile: options.iam,
    fixturesFile: options.fixtures,
    clientPlace: clientPlaceOf(options),
    backupDay,
    regions: options.region,
    nats: natsOptionsIn(options),
    environment,
  }
}

const upHere = async (context: Context, options: Up, settled: ResolvedSettings): Promise<void> => {
  const signals = watchStopSignals(context.io.onStopSignal)
  // Imported lazily, because loading all services takes longer than most other commands take to run.
  const { startHere } = await import('@hsmlab/instance/start')
  const dataDirectory = context.dataHere(options)
  const { environment, errors } = context.io
  const embedded = await startHere({ ...upOptionsOf(options, environment), dataDirectory }, signals.isStopping)
  if (E.isLeft(embedded)) return context.fail(embedded.left, options)
  const started = await startedOn(dataDirectory, performance.now())
  if (!signals.isStopping()) announce(context, started, options, settled)
  // The start was reported as failed, so the instance must not keep running.
  if (E.isLeft(started)) return embedded.right.stop()
  const ended = await runUntilStopped(embedded.right, signals, (text) => writeText(errors, text))
  context.end(E.right(ended), options)
}

const STATUS_HELP = `
The last lines name each outage with its fix, or say that none was found. The
exit code is 0 in both cases.
A time such as "up 5 min" is the time that has passed since.

Columns of an HSM; a terminal gets RECORDS, LAG and DIGEST only with --all:
  ADDRESS  its simulated IP address, as the CloudHSM API reports it
  RECORDS  the number of events in its log
  KEYS     the number of keys that it stores; session keys are not counted
  LAG      the events of other HSMs that it has not yet checked for new keys
  DIGEST   a hash of its keys; HSMs with the same digest hold the same keys

--all also lists the connected programs ("namedPrograms" and "awsPrograms" in
JSON). RESTART says whether a new process would work: it checks the settings,
the connection quota and the last 32 keys used, but not the password. FAILED
leaves out expected errors, such as NotFound from an existence check. An AWS
client is named after its SDK, unless you set AWS_SDK_UA_APP_ID. A program
stays listed for five minutes after a failed call.

Examples:
  hsmlab status           find out what is broken, and how to fix it
  hsmlab status --watch   follow an outage and its recovery`

const ENV_EXAMPLES = `
Set the variables in your shell:
  eval "$(hsmlab env --format shell)"
  hsmlab env --format fish | source
  hsmlab env --format powershell | Invoke-Expression
  for /f "tokens=1,*" %i in ('hsmlab env --format cmd') do @set %j

Pass them to later steps in CI:
  hsmlab env --format github >> "$GITHUB_ENV"   GitHub Actions
  hsmlab env --format dotenv > hsmlab.env       GitLab, docker --env-file

AWS_ENDPOINT_URL_S3_CONTROL may contain the words "is not authorized". This is
intended: it makes Terraform read the tags of a bucket from hsmlab's S3.

On another host, commands find the instance through three variables instead of
a data folder. They override HSMLAB_DATA, and --data overrides them. Start
hsmlab with HSMLAB_CONSOLE_HOST=0.0.0.0 to accept such commands.
  HSMLAB_URL        https://HOST:4581; http:// works only on loopback
  HSMLAB_API_TOKEN  the API token; set it when hsmlab starts to choose your own
  HSMLAB_CA         the file consoleCA.crt from the data folder, or its pin`

/** Registers `up`, `open`, `down`, `status` and `env`. */
export const addLifecycleCommands = (program: Command, context: Context): void => {
  const up = addUpCommand(program)
  addShortHelp(up, SHORT_UP_HELP, context)
  up.action(async (typed: Up, command: Command) => {
    const settled = await withSettings(command, { environment: context.io.environment, warn: context.warn })
    if (E.isLeft(settled)) return context.fail(settled.left, typed)
    const options = command.opts<Up>()
    if (isRemote(context.instance(command.getOptionValueSource('data') === 'cli' ? options : {}))) {
      context.warn(
        'HSMLAB_URL is set. This starts hsmlab here, but other commands go to that URL unless you give --data.',
      )
    }
    if (options.detach === true) await upInBackground(context, options, program.args.slice(1), settled.right)
    else await upHere(context, options, settled.right)
  })

  commandUnder(program, 'open', 'Open the web console in your browser')
    .option('--print', "print the console's address instead, with its lasting token")
    .action(async (options: Common & Readonly<{ print?: true }>) =>
      context.printOutcome(await openConsole(context.instance(options), options.print === true), options),
    )
  commandUnder(program, 'down', 'Stop hsmlab').action(async (options: Common) =>
    context.printOutcome(await down(context.data(options)), options),
  )
  commandUnder(program, 'status', 'Show HSMs, services, and the cause of an outage')
    .option('--watch', 'keep showing changes until Ctrl-C; --json prints one status per line')
    .option('--all', 'show all columns, and list every HSM, service and program')
    .addHelpText('after', STATUS_HELP)
    .action(async (options: Common & Unfolding & Readonly<{ watch?: true }>) => {
      const { print, colour, io } = context
      const isBrief = context.isBrief(options)
      if (options.watch !== true)
        return context.printOutcome(await status(context.instance(options), colour, isBrief), options)
      const watching = { print, colour, json: options.json === true, onStop: io.onStopSignal }
      context.end(await watchStatus(context.instance(options), watching, io.output.isTTY === true, isBrief), options)
    })
  commandUnder(program, 'env', 'Print the environment variables that programs need')
    .addOption(
      new Option('--format <FORMAT>', 'output format')
        .choices(ENV_FORMATS)
        .default(ownShell().format, 'shell, or powershell on Windows'),
    )
    .option('--https', 'use HTTPS for the AWS endpoint, and add its CA to the CAs that programs trust')
    .addOption(servicesOption().conflicts('remote'))
    .option(
      '--remote [HOST]',
      'print the URL, token and CA that another host needs; HOST is the name by which it reaches this host [the hostname]',
    )
    .addOption(
      new Option('-u, --unset', 'restore the variables as they were before this command first changed them').conflicts([
        'https',
        'remote',
        'services',
      ]),
    )
    .addHelpText('after', ENV_EXAMPLES)
    .action(async (options: Common & EnvOptions) =>
      context.printOutcome(
        await env(
          context.instance(options),
          { ...options, isExplained: context.isBrief({}) },
          context.io.environment,
          context.warn,
        ),
        options,
      ),
    )
}
