import { type Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { PrivateOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { wholeNumber } from './context.ts'
import { type Up, upOptionsOf } from './lifecycle-commands.ts'
import { natsOptions } from './nats-options.ts'
import { PORTS_GROUP } from './up-options.ts'
import { type SettingsReader, withSettings } from './with-settings.ts'

/** Options of `up` that a private instance does not have, or has in another form. */
const NOT_TAKEN = ['--json', '--all', '--data', '--detach', '--port', '--console-port', '--no-console', '--allow-reset']

/** Two instances cannot share these, so a private one takes them only from the command line. */
export const EXCLUSIVE = [
  '--port',
  '--console-port',
  '--metrics-port',
  '--listen',
  '--share',
  ...natsOptions('').map(({ long = '' }) => long),
]

/** The settings that a private instance does not read from a file. */
export const ONLY_FOR_UP = [...NOT_TAKEN, ...EXCLUSIVE]

const optionsOfUp = (command: Command): ReadonlyArray<Option> =>
  command.parent === null
    ? (command.commands.find((each) => each.name() === 'up')?.options ?? [])
    : optionsOfUp(command.parent)

/** Gives a command the options of `up` for a private instance, except those named in `without` and those that it describes itself. */
export const addPrivateOptions = (command: Command, without: ReadonlyArray<string> = []): Command => {
  const port = wholeNumber(0, 65_535)
  const freePorts = [
    new Option('--port <N>', 'TCP port of the AWS endpoint [a free port]'),
    new Option('--console-port <N>', 'TCP port of the web console and the HTTP API [a free port]'),
  ].map((option) => option.argParser(port).helpGroup(PORTS_GROUP))
  const options = optionsOfUp(command).flatMap((option) =>
    NOT_TAKEN.includes(option.long ?? '') ? freePorts.filter(({ long }) => long === option.long) : [option],
  )
  const leftOut = [...without, ...command.options.map(({ long }) => long)]
  for (const option of options) if (!leftOut.includes(option.long)) command.addOption(option)
  return command
}

/** The options of the private instance of a command, from its command line and the settings file. */
export const privateOptionsOf = async (
  command: Command,
  reader: Pick<SettingsReader, 'environment' | 'warn' | 'onlyProject'>,
): Promise<E.Either<Problem, PrivateOptions>> => {
  const settled = await withSettings(command, { ...reader, options: optionsOfUp(command), ignored: () => ONLY_FOR_UP })
  if (E.isLeft(settled)) return settled
  const options = command.opts<Omit<Up, 'port' | 'console'> & Readonly<{ port?: number }>>()
  if (options.hsms !== undefined && (options.from ?? options.empty) !== undefined)
    reader.warn(`--hsms ${options.hsms} is not used, because --${options.empty ? 'empty' : 'from'} creates no cluster.`)
  if (options.mode !== undefined && options.empty === true)
    reader.warn(`--mode ${options.mode} is not used, because --empty creates no cluster.`)
  const ofUp = upOptionsOf({ port: 0, consolePort: 0, ...options, console: true }, reader.environment)
  return E.right({ ...ofUp, origin: settled.right.origin })
}

/** A list that is filled with these options of a command as they were typed, while its command line is parsed. */
export const typedArguments = (command: Command, options: ReadonlyArray<Option>): ReadonlyArray<string> => {
  const args: string[] = []
  for (const option of options) {
    const flag = option.long ?? ''
    command.on(`option:${option.name()}`, (value?: string) =>
      args.push(value === undefined ? flag : `${flag}=${value}`),
    )
  }
  return args
}
