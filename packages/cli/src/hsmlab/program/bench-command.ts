import { type Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { needsLinux } from '@hsmlab/adapter-node/local'
import { hideLogins, type NatsOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/protocol/local'
import { commandResult } from '../outcome.ts'
import { commandUnder, type Common, type Context, wholeNumber } from './context.ts'
import { natsOptions, natsArguments } from './nats-options.ts'
import { writeText } from '../write-text.ts'

type Bench = Common &
  NatsOptions &
  Readonly<{
    seconds?: number
    quick?: true
    running?: true
    docker?: true
    distributed?: true
    echo?: string
  }>

const SECONDS_DEFAULT = 2
const SECONDS_QUICK = 1

export const addBenchCommand = (program: Command, { printOutcome, print, data, dataHere, io }: Context): void => {
  const command = commandUnder(program, 'bench', 'Measure signing, start-up, replay, memory and failover')
    .option(
      '--seconds <N>',
      `duration of each measurement [${SECONDS_DEFAULT}, with --quick ${SECONDS_QUICK}]`,
      wholeNumber(1, 600),
    )
    .option('--quick', 'take fewer measurements, each only once')
    .option('--running', 'measure only the loss of a zone, on the running instance instead of a new one')
    .option('--docker', 'like --running, for an instance in containers; docker stops the zones')
    .option(
      '--distributed',
      'measure only signatures over NATS, and compare them with embedded mode and a plain NATS request',
    )
    .addOption(new Option('--echo <SUBJECT>', 'answer the bare requests of another hsmlab bench').hideHelp())
  for (const option of natsOptions('use this NATS server instead of a new one')) command.addOption(option)
  command.action(async (options: Bench) => {
    const message = needsLinux('hsmlab bench')
    if (message !== undefined) return printOutcome(E.left({ code: 'NeedsLinux', message }), options)
    // Imported lazily, so that other commands start quickly.
    const [{ bench, benchDistributed, benchRunning }, texts, { readNatsAccess }] = await Promise.all([
      import('@hsmlab/bench'),
      import('../bench-text.ts'),
      import('@hsmlab/instance/nats-access'),
    ])
    const { quick = false, running = false, docker = false } = options
    const { seconds = quick ? SECONDS_QUICK : SECONDS_DEFAULT } = options
    const log = (text: string): void => writeText(io.errors, text)
    const show = <A extends object>(figures: E.Either<Problem, A>, text: (figures: A) => string): void =>
      printOutcome(E.isLeft(figures) ? figures : E.right(commandResult(figures.right, text(figures.right))), options)
    if (docker) {
      const { benchComposition } = await import('../bench-composition.ts')
      const chosen = { data: dataHere(options), isDataNamed: options.data !== undefined, environment: io.environment }
      return show(await benchComposition({ ...chosen, quick }, log), texts.runningFiguresText)
    }
    if (running) return show(await benchRunning({ dataDirectory: data(options), quick }, log), texts.runningFiguresText)
    const access = await readNatsAccess(options, io.environment, [])
    if (E.isLeft(access)) return printOutcome(access, options)
    // Without servers of the user, the benchmark starts a local one.
    const own = access.right !== undefined && 'servers' in access.right ? access.right : undefined
    if (options.echo !== undefined && own !== undefined) {
      const { bareClient } = await import('@hsmlab/adapter-nats/testing')
      await (await bareClient(own)).echo(options.echo)
      return print('ready\n')
    }
    const nats = own && {
      access: own,
      ...hideLogins(natsArguments(options), [...options.nats, ...options.natsMonitor]),
    }
    if (options.distributed === true)
      return show(await benchDistributed({ seconds, quick, nats }, log), texts.distributedFiguresText)
    show(await bench({ seconds, quick, nats }, log), texts.figuresText)
  })
}
