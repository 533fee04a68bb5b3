/** On a terminal, a long help shows only what most people need. The terms and descriptions are those of the full help. */

import type { Command, HelpContext, Option } from 'commander'
import { wrapped } from '../table.ts'
import { writeText } from '../write-text.ts'
import type { Context } from './context.ts'

/** `items` are names of subcommands, or long flags. `ending` gets the names of the subcommands that are left out. */
export type ShortHelp = Readonly<{
  usage: string
  items: ReadonlyArray<string>
  ending: (others: ReadonlyArray<string>) => string
}>

type Row = readonly [term: string, description: string]

/** Details and defaults follow a semicolon or a bracket. */
const optionRow = ({ flags, description, argChoices }: Option): Row => [
  flags,
  description.replace(/(?:;| \[).*/, '') + (argChoices === undefined ? '' : `: ${argChoices.join(' or ')}`),
]

const shortText = (command: Command, { usage, items, ending }: ShortHelp): string => {
  const help = command.createHelp()
  const commands = help.visibleCommands(command)
  const rows = items.flatMap((name): ReadonlyArray<Row> => [
    ...command.options.filter(({ long }) => long === name).map(optionRow),
    ...commands
      .filter((each) => each.name() === name)
      .map((each): Row => [command.parent === null ? name : help.subcommandTerm(each), each.description()]),
  ])
  const width = Math.max(...rows.map(([term]) => term.length))
  return [
    `Usage: ${usage}`,
    command.description(),
    '',
    ...rows.map(([term, description]) => wrapped(`  ${term.padEnd(width)}  ${description}`)),
    '',
    ending(commands.map((each) => each.name()).filter((name) => !items.includes(name))),
    '',
  ].join('\n')
}

/** Replaces the help of `command` on a terminal, unless the command line has `--all`. */
export const addShortHelp = (command: Command, short: ShortHelp, { io, args }: Context): void => {
  const outputFullHelp = command.outputHelp.bind(command)
  const outputHelp = (options?: HelpContext): void => {
    const stream = options?.error === true ? io.errors : io.output
    if (stream.isTTY === true && !args.includes('--all')) writeText(stream, shortText(command, short))
    else outputFullHelp(options)
  }
  Object.assign(command, { outputHelp })
}
