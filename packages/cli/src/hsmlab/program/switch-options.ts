import { Option } from 'commander'
import { CLIENT_SWITCHES, type ClientSwitches, switchFlag } from '@hsmlab/instance/facts'

const HEADING = 'Client switches, as in the configure tools:'

/** Options for the client switches. Each has a positive and a negative form, and the help shows only the non-default form. */
export const switchOptions = (): ReadonlyArray<Option> =>
  CLIENT_SWITCHES.flatMap(({ name, summary, choices, isInverse = false }) => {
    const flag = switchFlag(name)
    if (choices !== undefined) return [new Option(`--${flag} <VALUE>`, summary).choices(choices)]
    return [
      new Option(`--${flag}`, summary).hideHelp(isInverse),
      new Option(`--no-${flag}`, summary).hideHelp(!isInverse),
    ]
  }).map((option) => option.helpGroup(HEADING))

/** Picks the client switches from the options of a command. */
export const switchesOf = (options: ClientSwitches): ClientSwitches =>
  Object.fromEntries(CLIENT_SWITCHES.map(({ name }) => [name, options[name]]))
