import { resolve } from 'node:path'
import { Command, CommanderError, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import { closest } from '@hsmlab/base'
import { differences, type OwnOptions, type PrivateOptions, type Routing, type UpOptions } from '@hsmlab/instance'
import { expandPathOptions } from './path-options.ts'
import { addPrivateOptions, privateOptionsOf } from './program/private-options.ts'
import { refuseRepeats } from './program/refuse-repeats.ts'
import { servicesOption } from './program/services-option.ts'
import { addUpCommand } from './program/up-options.ts'
import { oppositeOf } from './settings-file.ts'

export { noticesInRun } from './program/find-settings.ts'

/** `warn` gets the notices about settings files. `switchedOff`: the names of switches that no file may turn on. */
type Reading = Readonly<{ warn?: (text: string) => void; switchedOff?: ReadonlyArray<string> }>

/** `services`: the only ones that programs reach at the instance. */
export type CodeOptions = UpOptions & Pick<Routing, 'services'>

/** They concern the command, and not the instance. */
const OF_THE_COMMAND: Readonly<Record<string, string>> = {
  detach: 'the cluster always runs in the background',
  json: 'the result has the addresses',
  console: 'the console is always served, on a free port unless consolePort is given',
}

const SILENT = { writeOut: () => undefined, writeErr: () => undefined }

const commandForCode = (): Command => {
  const program = new Command().exitOverride().configureOutput(SILENT)
  addUpCommand(program)
  return addPrivateOptions(program.command('code'))
    .addOption(servicesOption().default([]))
    .addOption(new Option('--data <DIR>'))
    .option('--allow-reset')
}

/** The options of `hsmlab up` that code can give, in camel case. */
export const optionNames = (): ReadonlyArray<string> => [
  ...new Set(commandForCode().options.map((option) => option.attributeName())),
]

/** One option as command-line arguments. Left: what is expected instead. */
const argumentsOf = (
  option: Option,
  value: unknown,
  options: ReadonlyArray<Option>,
): E.Either<string, ReadonlyArray<string>> => {
  const { long = '' } = option
  if (long === '--config' && value === false) return E.right(['--no-config'])
  if (option.isBoolean()) {
    if (typeof value !== 'boolean') return E.left('true or false')
    const flag = value ? long : oppositeOf(option, options)?.long
    return E.right(flag === undefined ? [] : [flag])
  }
  const isList = Array.isArray(option.defaultValue)
  const values: ReadonlyArray<unknown> = isList && Array.isArray(value) ? value : [value]
  return values.every((each) => typeof each === 'string' || typeof each === 'number')
    ? E.right(values.map((each) => `${long}=${each}`))
    : E.left(isList ? 'a string or a list of strings' : 'a string or a number')
}

const unknownOption = (name: string, names: ReadonlyArray<string>): string => {
  if (Object.hasOwn(OF_THE_COMMAND, name)) return `the option ${name} does not apply: ${OF_THE_COMMAND[name]}`
  const near = closest(name, names)
  return `there is no option ${name}; ${near === undefined ? `there are ${names.join(', ')}` : `did you mean ${near}?`}`
}

/**
 * Reads options of `hsmlab up` from arguments, with the checks of the command. Without `--config`, only a project file is read.
 * `folder`: the data folder, unless `--data` names one. Left: the mistake.
 */
export const readArguments = async (
  args: ReadonlyArray<string>,
  folder: string,
  environment: Environment,
  { warn = () => undefined, switchedOff = [] }: Reading = {},
): Promise<E.Either<string, CodeOptions>> => {
  const command = refuseRepeats(commandForCode())
  for (const name of switchedOff) command.setOptionValueWithSource(name, undefined, 'cli')
  try {
    const { operands, unknown } = command.parseOptions([...args])
    const [unexpected] = [...operands, ...unknown]
    if (unexpected !== undefined) return E.left(`unexpected argument ${unexpected}`)
  } catch (error) {
    if (error instanceof CommanderError) return E.left(error.message.replace(/^error: /, ''))
    throw error
  }
  expandPathOptions(command)
  const options = await privateOptionsOf(command, { environment, warn, onlyProject: true })
  if (E.isLeft(options)) return E.left(options.left.message)
  const { data, services = [] } = command.opts<Readonly<{ data?: string }> & Routing>()
  return E.right({
    ...options.right,
    dataDirectory: resolve(data ?? folder),
    isTemporary: data === undefined,
    ...(services.length > 0 && { services }),
  })
}

/** The options that differ from the defaults. Under `hsmlab run`, the run supplies all others. */
export const ownOptionsOf = async (options: PrivateOptions): Promise<OwnOptions> => {
  const { HSMLAB_STRICT, HSMLAB_ALLOW_RULE, HSMLAB_MODE, HSMLAB_REGION } = options.environment
  const environment = { HSMLAB_STRICT, HSMLAB_ALLOW_RULE, HSMLAB_MODE, HSMLAB_REGION }
  const defaults = await readArguments(['--no-config'], '.', environment)
  if (E.isLeft(defaults)) throw new Error(defaults.left)
  // The run compares these options with its own environment, which may differ from this one.
  const { strict, mode, regions, requireHit } = options
  return { ...differences(options, defaults.right), strict, mode, regions, requireHit, environment }
}

/** Like `readArguments`, for options in an object, such as `{ hsmQuota: 9 }`. */
export const readOptions = async (
  given: Readonly<Record<string, unknown>>,
  folder: string,
  environment: Environment,
  reading: Pick<Reading, 'warn'> = {},
): Promise<E.Either<string, CodeOptions>> => {
  const { options } = commandForCode()
  const args: string[] = []
  for (const [name, value] of Object.entries(given)) {
    const option = options.find((each) => each.attributeName() === name)
    if (option === undefined) return E.left(unknownOption(name, optionNames()))
    const more = argumentsOf(option, value, options)
    if (E.isLeft(more)) return E.left(`the option ${name} must be ${more.left}`)
    args.push(...more.right)
  }
  const switchedOff = Object.keys(given).filter((name) => given[name] === false)
  return readArguments(args, folder, environment, { ...reading, switchedOff })
}
