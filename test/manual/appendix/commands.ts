import { hsmlabProgram } from '@hsmlab/cli/testing'
import { markdownOf, markdownTable } from '../markdown.ts'

type Command = ReturnType<typeof hsmlabProgram>
type Row = readonly [term: string, description: string]

const INTRODUCTION = `# Commands and options of hsmlab

This page has the text of every \`hsmlab COMMAND --help\`. The options of \`hsmlab up\` are also the settings of
[\`hsmlab.yaml\`](../reference/README.md#set-options-in-a-file). An option that a command shares with an earlier one is only named.`

const tableOf = (heading: string, rows: ReadonlyArray<Row>): ReadonlyArray<string> =>
  rows.length === 0
    ? []
    : [
        markdownTable(
          [heading.replace(/:$/, ''), 'Description'],
          rows.map(([term, text]) => [`\`${term}\``, markdownOf(text)]),
        ),
      ]

/** The subcommands in the order of the help, without the implicit `help`. */
const subcommandsOf = (command: Command): ReadonlyArray<Command> =>
  command
    .createHelp()
    .visibleCommands(command)
    .filter((each) => command.commands.includes(each))

const withDescendants = (command: Command): ReadonlyArray<Command> => [
  command,
  ...subcommandsOf(command).flatMap(withDescendants),
]

const pathOf = (command: Command): string => (command.parent ? `${pathOf(command.parent)} ` : '') + command.name()

/** `described` has the flags and descriptions of the earlier commands, and receives the new ones. */
const optionTables = (command: Command, described: Set<string>): ReadonlyArray<string> => {
  const help = command.createHelp()
  const options = help.visibleOptions(command).filter(({ long }) => long !== '--help')
  const keyOf = (option: (typeof options)[number]): string => `${option.flags} ${help.optionDescription(option)}`
  const { shared = [], own = [] } = Object.groupBy(options, (each) => (described.has(keyOf(each)) ? 'shared' : 'own'))
  for (const option of own) described.add(keyOf(option))
  return [
    ...[...help.groupItems([], own, (each) => each.helpGroupHeading ?? 'Options:')].flatMap(([heading, group]) =>
      tableOf(
        heading,
        group.map((each) => [each.flags, help.optionDescription(each)]),
      ),
    ),
    ...(shared.length === 0 ? [] : [`Shared options: ${shared.map(({ long }) => `\`${long}\``).join(', ')}.`]),
  ]
}

/** The text that the help has after its lists, without the manual's path on this machine. Commander exposes it only by printing. */
const notesOf = (command: Command): ReadonlyArray<string> => {
  let printed = ''
  command.configureOutput({ writeOut: (text) => void (printed += text) }).outputHelp()
  const notes = printed
    .slice(command.helpInformation().length)
    .replace(/^The manual starts at .*\n.*/m, '')
    .trim()
  return notes === '' ? [] : [`\`\`\`text\n${notes}\n\`\`\``]
}

const sectionOf = (command: Command, described: Set<string>): ReadonlyArray<string> => {
  const help = command.createHelp()
  return [
    `## ${pathOf(command)}`,
    `\`${help.commandUsage(command)}\`: ${markdownOf(command.description())}`,
    ...tableOf(
      'Command',
      subcommandsOf(command).map((each) => [each.name(), help.subcommandDescription(each)]),
    ),
    ...tableOf(
      'Argument',
      help.visibleArguments(command).map((each) => [each.name(), help.argumentDescription(each)]),
    ),
    ...optionTables(command, described),
    ...notesOf(command),
  ]
}

export default (): string => {
  const described = new Set<string>()
  return [INTRODUCTION, ...withDescendants(hsmlabProgram()).flatMap((each) => sectionOf(each, described))].join('\n\n')
}
