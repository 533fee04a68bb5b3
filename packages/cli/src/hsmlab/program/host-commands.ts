import type { Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { NatsCredentialOptions } from '@hsmlab/instance'
import { type ClientSwitches, DEFAULT_PORT } from '@hsmlab/instance/facts'
import { inheritedArguments, runDetached } from '../detach.ts'
import { forget, invite, joinedOn } from '../hosts.ts'
import { watchStopSignals } from '../stop-signals.ts'
import { addressArgument, commandUnder, type Common, type Context, durationArgument, wholeNumber } from './context.ts'
import { natsCredentialOptions } from './nats-options.ts'
import { switchesOf, switchOptions } from './switch-options.ts'
import { listenAddressArgument } from './up-options.ts'
import { writeText } from '../write-text.ts'

type Join = Common &
  ClientSwitches &
  NatsCredentialOptions &
  Readonly<{
    detach?: true
    restore?: true
    host?: string
    port: number
    listen?: string
    share?: string
    metricsPort?: number
  }>

const HOUR_MILLIS = 3_600_000

const INVITE_HELP = `
The token can be used once. SERVICE is one of:
  a zone, such as us-east-1b      the zone's HSMs move to the other host
  client-proxy                    the other host gets its own client proxy
  controller, audit-sink, region  the service and its logs move there

Example:
  hsmlab up --nats nats://10.0.0.1:4222 --join-at 10.0.0.1 --detach
  hsmlab invite us-east-1b    prints the token
  hsmlab join TOKEN           on the other host`

const JOIN_HELP = `
Repeating the first command with its token is harmless, so a service manager can
run it. Use --restore for one start only: the replaced folder is refused from
then on.

The service stops only if the operator refuses it. After a timeout or an error,
it keeps running and reconnects.`

const FORGET_HELP = `
The service then starts on the operator's host, unless it is a client proxy:
  a zone              the controller replaces its HSMs, and the new HSMs get the
                      keys from the other zones
  audit-sink          the audit log is rebuilt from the HSMs
  controller, region  the service starts empty. If you have a backup of its data
                      folder, use "hsmlab join --restore" instead

Without the controller's data, the old HSMs stay in their zones' folders, and
the next "hsmlab up" creates a new ready-made cluster.`

const joinHere = async (context: Context, token: string | undefined, options: Join): Promise<void> => {
  const signals = watchStopSignals(context.io.onStopSignal)
  const [{ startJoinedHere }, { runUntilStopped }] = await Promise.all([
    import('../join.ts'),
    import('../run-until-stopped.ts'),
  ])
  const { environment, errors } = context.io
  const log = (text: string): void => writeText(errors, text)
  const dataDirectory = context.dataHere(options)
  const own = { ...options, switches: switchesOf(options) }
  const started = await startJoinedHere({ ...own, dataDirectory, token, environment, log })
  if (E.isLeft(started)) return context.fail(started.left, options)
  context.printOutcome(await joinedOn(dataDirectory), options)
  const exit = await runUntilStopped(started.right, signals, log)
  const refusal = started.right.refusal()
  context.end(refusal === undefined ? E.right(exit) : E.left(refusal), options)
}

const addJoinCommand = (program: Command, context: Context): void => {
  const join = commandUnder(program, 'join', 'Run a service of another instance on this host')
    .argument('[TOKEN]', 'the token from "hsmlab invite"; only the first start needs it [HSMLAB_JOIN_TOKEN]')
    .option('-d, --detach', 'run in the background, until "hsmlab down"')
    .option('--restore', 'start from a backup of the data folder, and record that later changes are lost')
    .option('--listen <ADDRESS>', 'for a proxy: accept programs on port 2223 of this address', listenAddressArgument)
    .option(
      '--share <DIR>',
      'admit other users; a proxy puts the PKCS#11 socket and module in this folder [HSMLAB_SHARE]',
    )
    .option(
      '--host <ADDRESS>',
      'for the region service: address of the AWS endpoint [the address that reaches the operator]',
      addressArgument,
    )
    .option('--port <N>', 'for the region service: TCP port of the AWS endpoint', wholeNumber(0, 65_535), DEFAULT_PORT)
    .option(
      '--metrics-port <N>',
      'port on which an HSM node, the audit sink or a proxy serves /metrics',
      wholeNumber(1, 65_535),
    )
    .addHelpText('after', JOIN_HELP)
  for (const option of [...natsCredentialOptions(), ...switchOptions()]) join.addOption(option)
  join.action(async (typed: string | undefined, options: Join) => {
    const token = typed ?? (context.io.environment['HSMLAB_JOIN_TOKEN'] || undefined)
    if (options.detach !== true) return joinHere(context, token, options)
    const folder = context.dataHere(options)
    const args = inheritedArguments(program.args)
    context.printOutcome(await runDetached(folder, [...args, '--data', folder], () => joinedOn(folder)), options)
  })
}

/** Registers `invite`, `join` and `forget`. */
export const addHostCommands = (program: Command, context: Context): void => {
  commandUnder(program, 'invite', 'Print a token that lets another host run a service')
    .argument('<SERVICE>', 'a zone, client-proxy, controller, audit-sink or region')
    .option('--for <TIME>', 'how long the token is valid [1h]', durationArgument(24 * HOUR_MILLIS))
    .addHelpText('after', INVITE_HELP)
    .action(async (service: string, options: Common & Readonly<{ for?: number }>) => {
      const log = (text: string): void => (options.json === true ? undefined : writeText(context.io.errors, text))
      context.printOutcome(await invite(context.instance(options), service, options.for ?? HOUR_MILLIS, log), options)
    })
  addJoinCommand(program, context)
  commandUnder(program, 'forget', 'Remove a lost host, and take over its service')
    .argument('<SERVICE>', 'a zone, a proxy such as client-proxy-2, audit-sink, controller or region')
    .option(
      '--discard-data',
      'for controller and region: start the service without its data, because there is no backup',
    )
    .addHelpText('after', FORGET_HELP)
    .action(async (service: string, options: Common & Readonly<{ discardData?: true }>) =>
      context.printOutcome(await forget(context.instance(options), service, options.discardData === true), options),
    )
}
