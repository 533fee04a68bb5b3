import { type Command, Help, type HelpConfiguration, type Option } from 'commander'

/** The names of subcommands, under the headings of the help. */
export type CommandGroups = Readonly<Record<string, ReadonlyArray<string>>>

/** A longer option gets a line of its own, so that it does not narrow the descriptions of all others. */
const TERM_WIDTH_MAX = 26

/** Nearly all commands have these options, so the help lists them after a command's own. */
const SHARED_OPTIONS = ['--data', '--json', '--help']

/** Descriptions name a default in brackets, as the table of faults does. */
const withDefaultSpelledOut = (description: string): string =>
  description.replaceAll(/\[([^\]]+)\]/g, (_, value: string) => `(default: ${value.replaceAll('HSMLAB_', '$$$&')})`)

const optionDescription = ({ description, argChoices, defaultValue, defaultValueDescription }: Option): string => {
  const hasDefault = typeof defaultValue === 'string' || typeof defaultValue === 'number'
  return [
    argChoices === undefined ? description : description.replace(/(?= \[|$)/, ` (one of: ${argChoices.join(', ')})`),
    ...(hasDefault ? [`[${defaultValueDescription ?? defaultValue}]`] : []),
  ].join(' ')
}

/** Commander orders the groups by registration, and not by the order of the visible items. */
const inOwnOrder = <A>(visible: ReadonlyArray<A>, groupOf: (item: A) => string): Map<string, A[]> =>
  new Map(visible.map(groupOf).map((group) => [group, visible.filter((item) => groupOf(item) === group)]))

/** The layout of all help. Subcommands inherit it from the program. */
export const HELP_LAYOUT: HelpConfiguration = {
  optionDescription: (option) => withDefaultSpelledOut(optionDescription(option)),
  argumentDescription: ({ description, argChoices }) =>
    withDefaultSpelledOut(argChoices === undefined ? description : `${description} (one of: ${argChoices.join(', ')})`),
  subcommandTerm: (command) => new Help().subcommandTerm(command).replace(' [options]', ''),
  visibleOptions: (command) =>
    new Help()
      .visibleOptions(command)
      .toSorted((a, b) => SHARED_OPTIONS.indexOf(a.long ?? '') - SHARED_OPTIONS.indexOf(b.long ?? '')),
  groupItems: (_all, visible, groupOf) => inOwnOrder(visible, groupOf),
  padWidth: (command, helper) => Math.min(new Help().padWidth(command, helper), TERM_WIDTH_MAX),
  formatItem: (term, width, description, helper) => {
    const line = (start: string): string => Help.prototype.formatItem.call(helper, start, width, description, helper)
    return term.length > width ? `  ${term}\n${line('')}` : line(term)
  },
}

/** Lists the subcommands of `parent` under these headings, in this order. Call it after all subcommands are added. */
export const groupCommands = (parent: Command, groups: CommandGroups): void => {
  const commands = new Help().visibleCommands(parent)
  const grouped = Object.entries(groups).flatMap(([heading, names]) =>
    names.flatMap((name) => commands.find((each) => each.name() === name)?.helpGroup(heading) ?? []),
  )
  // The implicit command `help` repeats the option `--help`, so the list leaves it out.
  const others = parent.commands.filter((each) => commands.includes(each) && !grouped.includes(each))
  parent.configureHelp({ ...HELP_LAYOUT, visibleCommands: () => [...grouped, ...others] })
}

const OF_THE_INSTANCE = `
The instance takes the options of "hsmlab up --help" too, such as --fixtures,
--from, --mode and --iam, except for ports and NATS. It also reads hsmlab.yaml.`

/** Replaces these options of `up` in the help with a reference. They still count for completion and for suggestions. */
export const referToUp = (command: Command, options: ReadonlyArray<Option>): Command =>
  command
    .configureHelp({
      ...HELP_LAYOUT,
      groupItems: (_all, visible, groupOf) =>
        inOwnOrder(
          visible.filter((item) => !options.includes(item as Option)),
          groupOf,
        ),
    })
    .addHelpText('after', OF_THE_INSTANCE)
