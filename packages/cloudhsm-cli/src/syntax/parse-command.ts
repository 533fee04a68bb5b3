import { Command, CommanderError, Option } from 'commander'
import { closest } from '@hsmlab/base'
import { commandHelp, commandUsage, groupsOf, groupSyntax, optionSyntax } from './help.ts'
import type { CliArguments, CliOption, CommandSyntax, ParseResult, HelpOrError } from './syntax.ts'

export const refused = (problem: string, usage: string, tip?: string): HelpOrError => ({
  _tag: 'refused',
  text: `error: ${problem}\n${tip === undefined ? '' : `\n  tip: ${tip}\n`}\n${usage}\n\nFor more information, try '--help'.\n`,
})

/** Converts an option for Commander. */
const commanderOption = (option: CliOption): Option => {
  const flags = option.short === undefined ? `--${option.name}` : `-${option.short}, --${option.name}`
  if (option.flag) return new Option(flags)
  if (option.optionalValue) return new Option(`${flags} [value]`)
  if (option.many === 'any') return new Option(`${flags} [values...]`)
  return new Option(option.many === 'some' ? `${flags} <values...>` : `${flags} <value>`)
}

const optionParser = ({ options }: CommandSyntax): Command => {
  const parser = new Command().exitOverride().allowExcessArguments(true).helpOption('-h, --help')
  parser.configureOutput({ writeOut: () => undefined, writeErr: () => undefined })
  for (const option of options) parser.addOption(commanderOption(option))
  return parser
}

const UNKNOWN_OPTION = /unknown option '([^']*)'(?:\s*\(Did you mean ([^?]*)\?\))?/
const MISSING_VALUE = /option '(?:-\w, )?--([a-z0-9-]+)/

/** Replaces Commander's errors by those of AWS's tools. */
const explained = (
  program: string,
  command: CommandSyntax,
  args: ReadonlyArray<string>,
  error: CommanderError,
): HelpOrError => {
  const usage = commandUsage(program, command)
  if (error.code === 'commander.helpDisplayed') {
    return { _tag: 'help', text: commandHelp(program, command, args.includes('--help') ? '--help' : '-h') }
  }
  const unknown = UNKNOWN_OPTION.exec(error.message)
  if (unknown !== null) {
    const tip = unknown[2] === undefined ? undefined : `a similar argument exists: '${unknown[2]}'`
    return refused(`unexpected argument '${unknown[1]}' found`, usage, tip)
  }
  const named = MISSING_VALUE.exec(error.message)?.[1]
  const option = command.options.find(({ name }) => name === named)
  if (option === undefined) return refused('the arguments cannot be read', usage)
  return refused(`a value is required for '${optionSyntax(option)}' but none was supplied`, usage)
}

const wrongChoice = (program: string, command: CommandSyntax, args: CliArguments): HelpOrError | undefined => {
  for (const option of command.options) {
    const value = args[option.name]
    if (option.choices === undefined || typeof value !== 'string' || option.choices.includes(value)) continue
    const problem = `invalid value '${value}' for '${optionSyntax(option)}'\n  [possible values: ${option.choices.join(', ')}]`
    const near = closest(value, option.choices)
    const tip = near === undefined ? undefined : `a similar value exists: '${near}'`
    return refused(problem, commandUsage(program, command), tip)
  }
  return undefined
}

/** Finds missing options, and options that exclude each other. */
const wrongPresence = (program: string, command: CommandSyntax, args: CliArguments): HelpOrError | undefined => {
  const isGiven = ({ name }: CliOption): boolean => args[name] !== undefined
  const missing = command.options.filter((option) => option.required && !isGiven(option)).map(optionSyntax)
  for (const group of groupsOf(command)) {
    const [one, other] = command.options.filter((option) => option.group === group && isGiven(option))
    if (one === undefined) missing.push(groupSyntax(command, group))
    if (one === undefined || other === undefined) continue
    const problem = `the argument '${optionSyntax(one)}' cannot be used with '${optionSyntax(other)}'`
    return refused(problem, commandUsage(program, command))
  }
  if (missing.length === 0) return undefined
  const names = missing.map((name) => `\n  ${name}`).join('')
  return refused(`the following required arguments were not provided:${names}`, commandUsage(program, command))
}

/** Reads the options of `command`. `program` is the start of its usage line; it is empty in interactive mode. */
export const parseCommand = <C extends CommandSyntax>(
  program: string,
  command: C,
  args: ReadonlyArray<string>,
): ParseResult<C> => {
  const parser = optionParser(command)
  try {
    parser.parse([...args], { from: 'user' })
  } catch (error) {
    if (error instanceof CommanderError) return explained(program, command, args, error)
    throw error
  }
  const [excess] = parser.args
  if (excess !== undefined) return refused(`unexpected argument '${excess}' found`, commandUsage(program, command))
  const values: Readonly<Record<string, string | string[] | true | undefined>> = parser.opts()
  const given = Object.fromEntries(
    command.options.map((option) => [option.name, values[commanderOption(option).attributeName()]]),
  )
  return (
    wrongPresence(program, command, given) ?? wrongChoice(program, command, given) ?? { _tag: 'run', command, given }
  )
}
