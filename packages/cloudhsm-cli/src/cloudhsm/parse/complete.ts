import { CLI_COMMANDS } from '../table.ts'
import { childrenOf } from './help.ts'

const BUILT_IN = ['help', 'quit']

const children = (path: ReadonlyArray<string>): ReadonlyArray<string> => childrenOf(path).map(([name]) => name)

const afterCommand = (words: ReadonlyArray<string>): ReadonlyArray<string> => {
  const command = CLI_COMMANDS.find(({ path }) => path.every((word, place) => words[place] === word))
  if (command === undefined) return children(words)
  const typed = words.slice(command.path.length)
  const last = typed.findLast((word) => word.startsWith('--'))
  const option = command.options.find(({ name }) => `--${name}` === last)
  const open = last === typed.at(-1) || option?.many !== undefined
  const values = open ? (option?.choices ?? option?.suggestions ?? []) : []
  const waits = last === typed.at(-1) && option !== undefined && option.flag !== true && option.optionalValue !== true
  if (waits) return values
  const names = command.options.map(({ name }) => `--${name}`).filter((name) => !typed.includes(name))
  return [...values, ...names, '--help']
}

/** The completer for readline. Returns the possible words, and the part that is already typed. */
export const complete = (line: string): [matches: string[], part: string] => {
  const words = line.split(/\s+/).filter((word) => word !== '')
  const part = /\s$/.test(line) ? '' : (words.pop() ?? '')
  const whole = words[0] === 'help' ? children(words.slice(1)) : afterCommand(words)
  const candidates = words.length === 0 ? [...whole, ...BUILT_IN].sort() : whole
  return [candidates.filter((candidate) => candidate.startsWith(part)).map(finished), part]
}

/** A complete word is followed by a space, but `attr.label=` is not. */
const finished = (word: string): string => (word.endsWith('=') ? word : `${word} `)
