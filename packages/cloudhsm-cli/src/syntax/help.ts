import type { CliOption, CommandSyntax } from './syntax.ts'

/** An entry of a help page: name, description, and in the long help the meaning of its values. */
export type HelpRow = readonly [left: string, right: string, values?: string]

export const HELP_ROW: HelpRow = ['-h, --help', 'Print help']

/** Width of a help page without a terminal, as in AWS's tools, which use clap (Rust). */
const PAGE_WIDTH = 100
/**
 * When a name is wider than this share of the page, and a description does not fit beside it, all descriptions go
 * below.
 */
const NAMES_SHARE_MAX = 0.4
const BELOW = ' '.repeat(10)

/** Two columns. The left one is as wide as its widest entry. */
export const columns = (rows: ReadonlyArray<HelpRow>): string => {
  const width = Math.max(...rows.map(([left]) => left.length))
  return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`.trimEnd()).join('\n')
}

/** Each description below its name. `between` separates the entries. */
const lines = (rows: ReadonlyArray<HelpRow>, between: string): string =>
  rows
    .map(([left, ...texts]) =>
      [`  ${left}`, ...texts.filter((text) => text !== undefined && text !== '').map((text) => BELOW + text)].join(
        '\n',
      ),
    )
    .join(between)

const table = (rows: ReadonlyArray<HelpRow>): string => {
  const taken = 4 + Math.max(...rows.map(([left]) => left.length))
  const isNarrow = taken / PAGE_WIDTH > NAMES_SHARE_MAX && rows.some(([, right]) => right.length > PAGE_WIDTH - taken)
  return isNarrow ? lines(rows, '\n') : columns(rows)
}

/** Joins words with a space. */
export const joined = (...parts: ReadonlyArray<string>): string => parts.filter((part) => part !== '').join(' ')

/** The form of an option in usage lines and errors: `--username <USERNAME>`. */
export const optionSyntax = ({ name, value, flag, optionalValue, many }: CliOption): string => {
  if (flag) return `--${name}`
  if (optionalValue) return `--${name} [<${value}>]`
  if (many === 'any') return `--${name} [<${value}>...]`
  return many === 'some' ? `--${name} <${value}>...` : `--${name} <${value}>`
}

const leftOf = (option: CliOption): string =>
  `${option.short === undefined ? '    ' : `-${option.short}, `}${optionSyntax(option)}`

const optionRow = (option: CliOption): HelpRow => {
  const choices = option.choices === undefined ? '' : `[possible values: ${option.choices.join(', ')}]`
  return [leftOf(option), joined(option.summary, choices)]
}

const meaningsOf = (meanings: Readonly<Record<string, string>>): string => {
  const width = 1 + Math.max(...Object.keys(meanings).map((name) => name.length))
  const values = Object.entries(meanings).map(([name, text]) => `${BELOW}- ${`${name}:`.padEnd(width)} ${text}`)
  return ['Possible values:', ...values].join('\n')
}

const longRow = (option: CliOption): HelpRow =>
  option.meanings === undefined
    ? optionRow(option)
    : [leftOf(option), `${option.summary}\n`, meaningsOf(option.meanings)]

/** A group of options of which exactly one is given: `<--data-path <DATA_PATH>|--data <DATA>>`. */
export const groupSyntax = ({ options }: CommandSyntax, group: string): string =>
  `<${options
    .filter((option) => option.group === group)
    .map(optionSyntax)
    .join('|')}>`

/** The names of the option groups. */
export const groupsOf = ({ options }: CommandSyntax): ReadonlyArray<string> => [
  ...new Set(options.flatMap(({ group }) => (group === undefined ? [] : [group]))),
]

export const commandUsage = (program: string, command: CommandSyntax): string => {
  const { path, options } = command
  const required = options.filter((option) => option.required)
  const grouped = groupsOf(command).map((group) => groupSyntax(command, group))
  const rest = options.some((option) => option.required !== true && option.group === undefined) ? '[OPTIONS]' : ''
  return `Usage: ${joined(program, ...path, rest, ...required.map(optionSyntax), ...grouped)}`
}

/** `--help` also explains the values of options, `-h` does not. */
export const commandHelp = (program: string, command: CommandSyntax, wanted: '-h' | '--help'): string => {
  const { summary, options } = command
  const hasMore = options.some(({ meanings }) => meanings !== undefined)
  const [name] = HELP_ROW
  const body =
    hasMore && wanted === '--help'
      ? lines([...options.map(longRow), [name, "Print help (see a summary with '-h')"]], '\n\n')
      : table([...options.map(optionRow), hasMore ? [name, "Print help (see more with '--help')"] : HELP_ROW])
  return `${summary}\n\n${commandUsage(program, command)}\n\nOptions:\n${body}\n`
}
