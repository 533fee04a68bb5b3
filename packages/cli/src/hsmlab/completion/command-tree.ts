import type { Argument, Command, Option } from 'commander'

/** The possible values of an option or argument: a list of choices, file names, or anything. */
export type Value = ReadonlyArray<string> | 'file' | 'any'

export type CompletedOption = Readonly<{
  flags: ReadonlyArray<string>
  summary: string
  /** Missing when the option takes no value. */
  value?: Value
}>

/** The completions that can follow a command such as `chaos list`. `path` is empty for the program itself. */
export type CompletedCommand = Readonly<{
  path: ReadonlyArray<string>
  commands: ReadonlyArray<Readonly<{ name: string; summary: string }>>
  options: ReadonlyArray<CompletedOption>
  argument?: Value
}>

const FILES = /FILE|DIR|SCENARIO/

const valueOf = (argChoices: ReadonlyArray<string> | undefined, name: string): Value =>
  argChoices ?? (FILES.test(name) ? 'file' : 'any')

const optionOf = (option: Option): CompletedOption => {
  const { short, long, flags, description, argChoices } = option
  const base = { flags: [long, short].filter((flag) => flag !== undefined), summary: description }
  return option.isBoolean() || option.negate ? base : { ...base, value: valueOf(argChoices, flags) }
}

const argumentOf = (argument: Argument): Value => valueOf(argument.argChoices, argument.name())

/** Lists `command` and all its subcommands, in the order of the help. */
export const completedCommands = (
  command: Command,
  path: ReadonlyArray<string> = [],
): ReadonlyArray<CompletedCommand> => {
  const help = command.createHelp()
  const below = help.visibleCommands(command)
  const [argument] = command.registeredArguments
  const own = {
    path,
    commands: below.map((each) => ({ name: each.name(), summary: each.description() })),
    options: help.visibleOptions(command).map(optionOf),
    ...(argument === undefined ? {} : { argument: argumentOf(argument) }),
  }
  return [own, ...below.flatMap((each) => completedCommands(each, [...path, each.name()]))]
}

/** The key of a command in the completion scripts: each element of its path, preceded by a space. */
export const placeOf = (path: ReadonlyArray<string>): string => path.map((word) => ` ${word}`).join('')

export const placesOf = (commands: ReadonlyArray<CompletedCommand>): ReadonlyArray<string> =>
  commands.filter(({ path }) => path.length > 0).map(({ path }) => placeOf(path))

/** Groups the options that take a value by their possible values. An option is written as ` up --log-level`. */
export const valuePlaces = (
  commands: ReadonlyArray<CompletedCommand>,
): ReadonlyArray<Readonly<{ places: ReadonlyArray<string>; value: Value }>> => {
  const all = new Map<string, { places: string[]; value: Value }>()
  for (const { path, options } of commands) {
    for (const { flags, value } of options) {
      if (value === undefined) continue
      const known = all.get(String(value)) ?? { places: [], value }
      known.places.push(...flags.map((flag) => `${placeOf(path)} ${flag}`))
      all.set(String(value), known)
    }
  }
  return [...all.values()]
}
