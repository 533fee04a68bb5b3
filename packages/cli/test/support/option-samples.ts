import type { Command, Option } from 'commander'

/** Each command that has an action, with its path. */
export const leavesOf = (command: Command, path: ReadonlyArray<string> = []): Array<[string, Command]> =>
  command.commands.length === 0
    ? [[path.join(' '), command]]
    : command.commands.flatMap((each) => leavesOf(each, [...path, each.name()]))

export const takesValue = ({ required, optional }: Option): boolean => required || optional

const CANDIDATES = [
  ['2', '3'],
  ['2s', '3s'],
  ['2h', '3h'],
  ['1/2', '2/2'],
  ['10.0.1.77', '10.0.1.78'],
  ['http://127.0.0.1:1', 'http://127.0.0.1:2'],
  ['nats://127.0.0.1:1', 'nats://127.0.0.1:2'],
  ['eu-west-1', 'eu-west-2'],
  ['subnet-0123456789abcdef0', 'subnet-0123456789abcdef1'],
  ['sg-0123456789abcdef0', 'sg-0123456789abcdef1'],
  ['111111111111', '222222222222'],
  ['hsm-abcdefghijk', 'hsm-bbcdefghijk'],
  ['cluster-abcdefghijk', 'cluster-bbcdefghijk'],
  ['calls=1', 'warnings=1'],
  ['client', 'kms'],
  ['kms', 's3'],
  ['failover', 'cluster-ca'],
]

export const accepts = (option: Option, text: string): boolean => {
  try {
    option.parseArg?.(text, option.defaultValue)
    return true
  } catch {
    return false
  }
}

/** Different valid values of an option: two, unless it has only one choice. Throws for an option of a new kind. */
export const samplesOf = (option: Option): ReadonlyArray<string> => {
  const samples =
    option.argChoices?.slice(0, 2) ?? CANDIDATES.find((pair) => pair.every((each) => accepts(option, each)))
  if (samples === undefined) throw new Error(`Add two values of ${option.flags} to CANDIDATES.`)
  return samples
}
