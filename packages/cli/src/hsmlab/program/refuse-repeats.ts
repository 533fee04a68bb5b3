import type { Command, Option } from 'commander'

const repeatText = (first: Option, second: Option): string =>
  first.long === second.long
    ? `${first.long} is given twice with different values, and takes only one. Remove one of them.`
    : `${first.long} and ${second.long} set the same option to different values. Remove one of them.`

/**
 * Makes a command and its subcommands refuse a second value for an option that holds only one. Commander would keep the last value, and
 * drop the others in silence. The message has no values, because they may be secret.
 */
export const refuseRepeats = (command: Command): Command => {
  const given = new Map<string, Readonly<{ option: Option; value: unknown }>>()
  for (const option of command.options) {
    // Commander's own listener has stored the value by now.
    command.on(`option:${option.name()}`, () => {
      const name = option.attributeName()
      const [earlier, value]: [ReturnType<typeof given.get>, unknown] = [given.get(name), command.getOptionValue(name)]
      if (earlier !== undefined && !Array.isArray(value) && earlier.value !== value)
        command.error(`error: ${repeatText(earlier.option, option)}`)
      given.set(name, { option, value })
    })
  }
  command.commands.forEach(refuseRepeats)
  return command
}
