import { closest } from '@hsmlab/base'
import { parseCommand, refused } from '../../syntax/parse-command.ts'
import type { ParseResult, HelpOrError } from '../../syntax/syntax.ts'
import type { CliCommand } from '../command.ts'
import { CLI_COMMANDS, CLI_GROUPS } from '../table.ts'
import { childrenOf, groupHelp, groupUsage, withSubcommands } from './help.ts'

const isHelp = (word: string | undefined): boolean => word === '-h' || word === '--help'

const samePath = (a: ReadonlyArray<string>, b: ReadonlyArray<string>): boolean => a.join(' ') === b.join(' ')

const unknownWord = (program: string, path: ReadonlyArray<string>, word: string): HelpOrError => {
  if (word.startsWith('-')) return refused(`unexpected argument '${word}' found`, groupUsage(program, path))
  const near = closest(
    word,
    childrenOf(path).map(([name]) => name),
  )
  const tip = near === undefined ? undefined : `a similar subcommand exists: '${near}'`
  return refused(`unrecognized subcommand '${word}'`, groupUsage(program, path), tip)
}

/**
 * Some commands have a subcommand after their options: `login --username alice --role admin mfa-token-sign --token
 * file`.
 */
const parseVariant = (program: string, command: CliCommand, args: ReadonlyArray<string>): ParseResult<CliCommand> => {
  const variant = CLI_COMMANDS.find(
    ({ path }) => samePath(path.slice(0, -1), command.path) && args.includes(path.at(-1) ?? ''),
  )
  if (variant === undefined) {
    const parsed = parseCommand(program, command, args)
    return parsed._tag === 'help' ? { ...parsed, text: withSubcommands(parsed.text, command.path) } : parsed
  }
  return parseCommand(program, variant, args.toSpliced(args.lastIndexOf(variant.path.at(-1) ?? ''), 1))
}

/**
 * Parses the arguments of one command. `program` is the start of usage lines: `cloudhsm-cli`, or empty in interactive mode. A leading
 * `help` means the same as `--help`.
 */
export const parseArguments = (program: string, args: ReadonlyArray<string>): ParseResult<CliCommand> => {
  let path: ReadonlyArray<string> = []
  for (const [place, word] of args.entries()) {
    if (isHelp(word)) return { _tag: 'help', text: groupHelp(program, path) }
    if (word === 'help') return parseArguments(program, [...path, ...args.slice(place + 1), '--help'])
    const next = [...path, word]
    const command = CLI_COMMANDS.find((entry) => samePath(entry.path, next))
    if (command !== undefined) return parseVariant(program, command, args.slice(place + 1))
    if (!CLI_GROUPS.some((entry) => samePath(entry.path, next))) return unknownWord(program, path, word)
    path = next
  }
  return { _tag: 'refused', text: groupHelp(program, path) }
}
