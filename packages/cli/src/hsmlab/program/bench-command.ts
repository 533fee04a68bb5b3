import { type Command, InvalidArgumentError, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { needsLinux } from '@hsmlab/adapter-node/local'
import type { Section } from '@hsmlab/bench'
import { hideLogins, type NatsOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { commandResult, EXIT } from '../outcome.ts'
import { commandUnder, type Common, type Context, wholeNumber } from './context.ts'
import { natsOptions, natsArguments } from './nats-options.ts'
import { writeText } from '../write-text.ts'

type Bench = Common &
  NatsOptions &
  Readonly<{
    seconds?: number
    quick?: true
    only?: ReadonlyArray<Section>
    running?: true
    docker?: true
    distributed?: true
    echo?: string
  }>

const SECONDS_DEFAULT = 2
const SECONDS_QUICK = 1

const SECTIONS: Readonly<Record<Section, string>> = {
  start: 'the time from start to ready',
  idle: 'the processor time of an idle instance',
  pkcs11: 'PKCS#11 calls beside SoftHSM2, at half load and over TCP',
  client: 'hsmlab/client beside the PKCS#11 module, and its import',
  breadth: 'each family of mechanisms and each client beside a baseline',
  nats: 'signatures over NATS beside embedded mode',
  feed: 'events published to NATS',
  tls: 'TLS handshakes of nginx',
  zones: 'the pause when a zone dies or is cut off',
  kms: 'KMS calls',
  s3: 'S3 uploads and downloads',
  databases: 'pgbench on RDS',
  replay: 'the replay of logs',
  events: 'hsmlab events on a long log',
  audit: "a key's history, and the counting of its uses",
  report: 'audit report beside replay',
  keys: 'clusters with many keys',
  memory: 'the memory of 1,000 keys',
  hsms: 'a cluster of 28 HSMs',
  testing: 'hsmlab run, saved states, resets and chaos explore',
}

const sectionsHelp = (): string =>
  ['\nSections:', ...Object.entries(SECTIONS).map(([name, summary]) => `  ${name.padEnd(11)}${summary}`)].join('\n')

const sectionNamed = (name: string): Section => {
  if (Object.hasOwn(SECTIONS, name)) return name as Section
  throw new InvalidArgumentError(`There is no section "${name}". Choose from: ${Object.keys(SECTIONS).join(', ')}.`)
}

const sectionsArgument = (text: string, earlier: ReadonlyArray<Section> = []): ReadonlyArray<Section> => [
  ...earlier,
  ...text.split(',').map((name) => sectionNamed(name.trim())),
]

export const addBenchCommand = (program: Command, { printOutcome, print, end, data, dataHere, io }: Context): void => {
  const command = commandUnder(program, 'bench', 'Measure signing, start-up, replay, memory and the loss of a zone')
    .option(
      '--seconds <N>',
      `duration of each measurement [${SECONDS_DEFAULT}, with --quick ${SECONDS_QUICK}]`,
      wholeNumber(1, 600),
    )
    .option('--quick', 'take fewer measurements, each only once')
    .addOption(
      new Option('--only <SECTIONS>', 'measure only these sections, separated by commas, such as client,kms')
        .argParser(sectionsArgument)
        .conflicts(['running', 'docker', 'distributed']),
    )
    .option('--running', 'measure only the loss of a zone, on the running instance instead of a new one')
    .option('--docker', 'like --running, for an instance in containers; docker stops the zones')
    .option('--distributed', 'the same as --only nats')
    .addOption(new Option('--echo <SUBJECT>', 'answer the bare requests of another hsmlab bench').hideHelp())
    .addHelpText('after', sectionsHelp)
  for (const option of natsOptions('use this NATS server instead of a new one')) command.addOption(option)
  command.action(async (options: Bench) => {
    const message = needsLinux('hsmlab bench')
    if (message !== undefined) return printOutcome(E.left({ code: 'NeedsLinux', message }), options)
    // Imported lazily, so that other commands start quickly.
    const [{ bench, benchRunning }, texts, { readNatsAccess }] = await Promise.all([
      import('@hsmlab/bench'),
      import('../bench-text.ts'),
      import('@hsmlab/instance/nats-access'),
    ])
    const { quick = false, running = false, docker = false } = options
    const { seconds = quick ? SECONDS_QUICK : SECONDS_DEFAULT } = options
    const log = (text: string): void => writeText(io.errors, text)
    const show = <A extends object>(figures: E.Either<Problem, A>, text: (figures: A) => string): void =>
      printOutcome(E.isLeft(figures) ? figures : E.right(commandResult(figures.right, text(figures.right))), options)
    if (docker || running) {
      const stopping = new AbortController()
      io.onStopSignal(() => stopping.abort())
      const common = {
        quick,
        signal: stopping.signal,
        isDataNamed: options.data !== undefined,
        environment: io.environment,
      }
      const figures = docker
        ? await (await import('../bench-composition.ts')).benchComposition({ ...common, data: dataHere(options) }, log)
        : await benchRunning({ ...common, dataDirectory: data(options) }, log)
      show(figures, texts.runningFiguresText)
      return E.isLeft(figures) && stopping.signal.aborted ? end(E.right(EXIT.interrupted), options) : undefined
    }
    const access = await readNatsAccess(options, io.environment, [])
    if (E.isLeft(access)) return printOutcome(access, options)
    // Without servers of the user, the benchmark starts a local one.
    const own = access.right !== undefined && 'servers' in access.right ? access.right : undefined
    if (options.echo !== undefined && own !== undefined) {
      const { bareClient } = await import('@hsmlab/adapter-nats/testing')
      await (await bareClient(own)).echo(options.echo)
      print('ready\n')
      // The process exits when its command returns.
      return new Promise<void>((resolve) => io.onStopSignal(resolve))
    }
    const nats = own && {
      access: own,
      ...hideLogins(natsArguments(options), [...options.nats, ...options.natsMonitor]),
    }
    const only = options.distributed === true ? (['nats'] as const) : options.only
    show(await bench({ seconds, quick, nats, only }, log), texts.figuresText)
  })
}
